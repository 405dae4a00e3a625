/* Divides a notebook's cells into slides. A heading starts one, a figure or a game has its own, and text flows. */

/**
 * Globals defined by the scripts loaded before this one.
 * @typedef {{ initialize(options: object): void }} Slides
 * @typedef {{ createSlideSlider(picture: HTMLElement, row: number | null): HTMLElement | '', listRowTops(picture: HTMLElement): number[] }} Plots
 * @type {Plots & { Reveal: Slides, renderMathInElement(element: Element, options: object): void }}
 */
const page = /** @type {any} */ (globalThis);

/**
 * A paragraph, an output, a code cell's source or the like.
 * @typedef {object} Part
 * @property {'heading' | 'text' | 'output' | 'code' | 'figure' | 'widget'} kind
 * @property {HTMLElement} element
 * @property {Element} cell
 * @property {string} starts the slide type of its cell, if it is the cell's first part
 */

/** The size of a slide without its margins, in pixels. */
const [WIDTH, HEIGHT] = [1192, 660];
const WIDGET = '.ql-page, [data-ql-saved], [data-ql-generals], [data-ql-sliders]';
const CAPTION = /^Fig(?:ure|\.) \w+(?:\.\w+)*[.:]\s/;
/** Text up to this height shares the slide of the figure that it introduces. A game needs all the room. */
const MAX_INTRODUCTION = { figure: 200, widget: 0 };
/** An output with up to this many characters, such as the result of a guess, stays with its figure. */
const MAX_REMARK = 200;

/** @param {string} className */
const createDiv = (className) => Object.assign(document.createElement('div'), { className });

/**
 * @param {Element} cell
 * @returns {Part[]}
 */
function listParts(cell) {
  const type = cell.getAttribute('data-slide-type') ?? '';
  const selector = '.jp-RenderedMarkdown:not(.jp-OutputArea *) > *, details.code, .jp-OutputArea-child';
  const elements = /** @type {HTMLElement[]} */ ([...cell.querySelectorAll(selector)]);
  return elements.map((element, index) => {
    if (type === 'fragment') element.classList.add('fragment');
    return { kind: classify(element), element, cell, starts: index === 0 ? type : '' };
  });
}

/**
 * @param {HTMLElement} element
 * @returns {Part['kind']}
 */
function classify(element) {
  if (element.matches('h1, h2, h3')) return 'heading';
  if (element.matches('details.code')) return 'code';
  if (element.querySelector(WIDGET)) return 'widget';
  if (element.querySelector('.picture')) return 'figure';
  return element.matches('.jp-OutputArea-child') ? 'output' : 'text';
}

/**
 * Assignments are solved in the notebook.
 * @param {Part[]} parts
 */
function omitAssignments(parts) {
  /** @type {string | undefined} */
  let omittedLevel;
  return parts.filter(({ kind, element }) => {
    if (kind === 'heading' && element.tagName <= (omittedLevel ?? 'H3'))
      omittedLevel = /^[\d.\s]*Assignments¶?$/.test(element.textContent ?? '') ? element.tagName : undefined;
    return omittedLevel === undefined;
  });
}

/**
 * Removes and returns what belongs to a figure: its caption, which opens the next cell, and short outputs after it.
 * @param {Part} figure
 * @param {Part[]} rest the parts after the figure
 */
function takeCaption(figure, rest) {
  const outputs = rest.filter(({ cell }) => cell === figure.cell);
  const laterFigures = outputs.filter(({ kind }) => kind === 'figure').length;
  const following = rest.slice(outputs.length);
  const count = following.findIndex(
    ({ kind, element }) => kind !== 'text' || !CAPTION.test(element.textContent ?? ''),
  );
  // If there are fewer captions than figures, they belong to the last figures.
  const captions = following.slice(0, count === -1 ? undefined : count);
  const caption = captions.length > laterFigures ? captions.slice(0, 1) : [];
  const [next] = outputs;
  const isRemark =
    next?.kind === 'output' &&
    next.element.querySelector('table, img') === null &&
    (next.element.textContent ?? '').trim().length <= MAX_REMARK;
  const taken = isRemark ? [...caption, next] : caption;
  for (const part of taken) rest.splice(rest.indexOf(part), 1);
  return taken.map(({ element }) => element);
}

/**
 * Moves the source in one fold to the end of another.
 * @param {Element} fold
 * @param {Element} other
 */
function mergeCode(fold, other) {
  fold.append(...other.querySelectorAll(':scope > :not(summary)'));
  other.remove();
}

class Deck {
  root = /** @type {HTMLElement} */ (document.querySelector('.slides'));
  body = this.addSlide();

  /** Returns the element that holds the new slide's content. */
  addSlide() {
    const slide = document.createElement('section');
    const body = createDiv('body jp-RenderedHTMLCommon');
    slide.append(body);
    this.root.append(slide);
    return body;
  }

  /** Whether the current slide has more than a heading and folded code. */
  get hasContent() {
    return this.body.querySelector(':scope > :not(h1, h2, h3, .code)') !== null;
  }

  /** A guess must not appear together with its answer. */
  get asksForGuess() {
    return [...this.body.querySelectorAll('strong')].some(({ textContent }) => textContent === 'Guess.');
  }

  startSlide() {
    if (this.body.children.length === 0) return;
    const isSparse =
      this.body.offsetHeight < HEIGHT / 2 &&
      !this.body.querySelector('figure, .widget, table, pre:not(.code *)');
    this.body.parentElement?.classList.toggle('sparse', isSparse);
    this.body = this.addSlide();
  }

  /** @param {Part} part */
  addText({ kind, element, starts }) {
    const previous = this.body.lastElementChild;
    if (kind === 'code' && previous?.matches('.code')) {
      mergeCode(previous, element);
      return;
    }
    if (kind === 'output' && this.asksForGuess) this.startSlide();
    // The subslides stored in a notebook come from estimated heights, so they do not end a slide that is half empty.
    const isBreak = starts === 'slide' || (starts === 'subslide' && this.body.offsetHeight > 0.6 * HEIGHT);
    if (kind === 'heading' && this.body.querySelector(':scope > :not(.code)') === null)
      this.body.prepend(element);
    else {
      if (kind === 'heading' || (isBreak && this.hasContent)) this.startSlide();
      const canBreak = this.hasContent;
      this.body.append(element);
      if (canBreak && this.body.offsetHeight > HEIGHT) {
        this.startSlide();
        this.body.append(element);
      }
    }
    for (let size = 27; size >= 20 && this.overflows(); size--)
      this.body.style.setProperty('--text', `${size}px`);
  }

  overflows() {
    return this.body.offsetHeight > HEIGHT || this.body.scrollWidth > WIDTH;
  }

  /**
   * Makes the current slide that of a figure or game, or starts one. Returns the text that introduces it.
   * @param {'figure' | 'widget'} kind
   * @param {Part | undefined} code the source of its cell
   */
  startExhibit(kind, code) {
    const isShort = this.body.offsetHeight <= MAX_INTRODUCTION[kind] && !this.body.querySelector('table');
    if (this.hasContent && (this.asksForGuess || !isShort)) this.startSlide();
    const sources = [...this.body.querySelectorAll(':scope > .code'), ...(code ? [code.element] : [])];
    const [fold, ...others] = sources;
    for (const other of others) mergeCode(/** @type {Element} */ (fold), other);
    if (fold) this.body.after(fold);
    return [...this.body.querySelectorAll(':scope > :not(h1, h2, h3)')];
  }

  /**
   * @param {Part} figure
   * @param {Part | undefined} code
   * @param {Element[]} caption
   */
  addFigure({ element }, code, caption) {
    const picture = /** @type {HTMLElement} */ (element.querySelector('.picture'));
    const { naturalWidth: width, naturalHeight } = /** @type {HTMLImageElement} */ (
      picture.querySelector('img')
    );
    const tops = page.listRowTops(picture);
    // All rows of a long diagram on one slide would be too small to read.
    for (const [row, top] of tops.entries()) {
      const copy = /** @type {HTMLElement} */ (picture.cloneNode(true));
      copy.style.setProperty('--top', `${top}px`);
      const text = document.createElement('figcaption');
      text.append(...this.startExhibit('figure', row === 0 ? code : undefined));
      text.append(...caption.map((part) => part.cloneNode(true)));
      if (tops.length > 1)
        text.append(
          Object.assign(document.createElement('p'), { textContent: `Part ${row + 1} of ${tops.length}.` }),
        );
      if (copy.dataset.plot !== undefined)
        text.append(page.createSlideSlider(copy, tops.length > 1 ? row : null));
      const frame = createDiv('frame');
      frame.append(copy);
      const figure = document.createElement('figure');
      figure.classList.toggle('fragment', element.matches('.fragment'));
      figure.append(frame, text);
      frame.addEventListener('click', () => figure.classList.toggle('enlarged'));
      const room = HEIGHT - this.body.offsetHeight;
      this.body.append(figure);
      fitFigure(figure, text, { width, height: (tops[row + 1] ?? naturalHeight) - top }, room);
      this.startSlide();
    }
  }

  /**
   * @param {Part} widget
   * @param {Part | undefined} code
   * @param {Element[]} caption
   */
  addWidget({ element }, code, caption) {
    this.startExhibit('widget', code);
    const frame = createDiv('widget');
    // Dragging inside a widget must not swipe to the next slide.
    frame.toggleAttribute('data-prevent-swipe');
    this.body.append(frame, ...caption);
    const room = HEIGHT - this.body.offsetHeight;
    frame.style.height = `${room}px`;
    // The game's own lanes may be lower here than where they were first drawn.
    for (const node of element.querySelectorAll('.node')) node.removeAttribute('style');
    frame.append(element);
    fitWidget(frame, element, room);
    this.startSlide();
  }
}

/**
 * Puts the caption below the picture or beside it, whichever leaves the picture larger. A click enlarges it further.
 * @param {HTMLElement} figure
 * @param {HTMLElement} text
 * @param {{ width: number, height: number }} size of the picture
 * @param {number} room the height of the figure
 */
function fitFigure(figure, text, { width, height }, room) {
  const measure = (/** @type {number} */ column) => {
    figure.classList.toggle('beside', column > 0);
    figure.style.setProperty('--column', `${column}px`);
    if (text.offsetHeight > room) return 0;
    return Math.min((WIDTH - column) / width, (room - (column > 0 ? 0 : text.offsetHeight)) / height);
  };
  // Of equally good columns, the widest is the easiest to read.
  const columns = [0, 640, 560, 480, 420, 360];
  const scales = columns.map(measure);
  const best = Math.max(...scales);
  // A caption that is too long for any layout makes the slide scroll.
  const scale = measure(columns[scales.indexOf(best)] ?? 0) || Math.min(WIDTH / width, room / height);
  const properties = {
    width: `${width}px`,
    height: `${height}px`,
    room: `${room}px`,
    fit: scale,
    large: WIDTH / width,
  };
  for (const [name, value] of Object.entries(properties))
    figure.style.setProperty(`--${name}`, String(value));
}

/**
 * Scales a game to fill its slide. It only ever shrinks, so that its controls do not jump back and forth.
 * @param {HTMLElement} frame
 * @param {HTMLElement} widget
 * @param {number} room the height of the frame
 */
function fitWidget(frame, widget, room) {
  // Any larger, and a game would switch to its layout for phones.
  let scale = 1.6;
  const shrink = () => {
    frame.style.setProperty('--scale', String(scale));
    if (scale <= 1 || scale * widget.offsetHeight <= room) return;
    scale -= 0.05;
    shrink();
  };
  shrink();
  new ResizeObserver(() => requestAnimationFrame(shrink)).observe(widget);
}

function buildSlides() {
  const cells = /** @type {HTMLElement} */ (document.querySelector('#cells'));
  // Browsers render MathML natively, so no fonts need to be embedded.
  page.renderMathInElement(cells, {
    delimiters: [
      { left: '$$', right: '$$', display: true },
      { left: '$', right: '$', display: false },
    ],
    output: 'mathml',
    throwOnError: false,
  });
  const parts = omitAssignments([...cells.children].flatMap(listParts));
  const deck = new Deck();
  const isExhibit = (/** @type {Part | undefined} */ part) =>
    part?.kind === 'figure' || part?.kind === 'widget';
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
    const code = part.kind === 'code' && isExhibit(parts[0]) ? part : undefined;
    if (code) part = /** @type {Part} */ (parts.shift());
    if (part.kind === 'figure') deck.addFigure(part, code, takeCaption(part, parts));
    else if (part.kind === 'widget') deck.addWidget(part, code, takeCaption(part, parts));
    else deck.addText(part);
  }
  if (deck.body.children.length === 0) deck.body.parentElement?.remove();
  cells.remove();
  page.Reveal.initialize({
    width: 1280,
    height: 720,
    margin: 0,
    center: false,
    hash: true,
    slideNumber: 'c/t',
    transition: 'none',
    controlsLayout: 'edges',
  });
}

// By then the pictures have their sizes, and the games are drawn.
addEventListener('load', buildSlides);
