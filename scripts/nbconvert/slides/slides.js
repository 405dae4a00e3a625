/* Lays out the slides that plan-slides.js has planned. Text that does not fit continues on another slide. */

/**
 * Globals defined by the scripts loaded before this one.
 * @typedef {{ kind: string, title: Node[], section: string, content: HTMLElement[], notes: Element[], code: Element[] }} Plan
 * @typedef {{ Reveal: { initialize(options: object): void }, RevealNotes: object }} Slides
 * @typedef {{ createSlideSlider(picture: HTMLElement, row: number | null): HTMLElement | '', listRowTops(picture: HTMLElement): number[] }} Plots
 * @type {Plots & Slides & { planSlides(cells: Element[]): Plan[], renderMathInElement(element: Element, options: object): void }}
 */
const page = /** @type {any} */ (globalThis);

/** The size of a slide without its margins, in pixels. */
const [WIDTH, HEIGHT] = [1192, 660];
/** Text continues on the next slide rather than exceed this many words. */
const MAX_WORDS = 110;
/** The width of a step slider that stands beside its figure. */
const COLUMN = 280;

/**
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} children
 */
function create(tag, className, children = []) {
  const element = Object.assign(document.createElement(tag), { className });
  element.append(...children);
  return element;
}

/** @param {Node[]} nodes */
const copyNodes = (nodes) => nodes.map((node) => node.cloneNode(true));

/**
 * Adds a slide with the title, notes and code of `plan`, and returns the element that holds its content.
 * @param {Plan} plan
 * @param {string} suffix of the title
 */
function addSlide({ kind, title, section, notes, code }, suffix = '') {
  const heading = create(kind === 'title' ? 'h1' : 'h2', '', [...copyNodes(title), suffix]);
  const body = create('div', 'body jp-RenderedHTMLCommon', [create('div', 'section', [section]), heading]);
  const slide = create('section', kind === 'title' ? 'title' : '', [body]);
  if (code.length > 0) {
    const sources = code.flatMap((fold) => [...fold.querySelectorAll(':scope > :not(summary)')]);
    slide.append(create('details', 'code', [create('summary', '', ['Code']), ...copyNodes(sources)]));
  }
  slide.append(create('aside', 'notes', copyNodes(notes)));
  document.querySelector('.slides')?.append(slide);
  return body;
}

/**
 * Splits a quotation into its paragraphs, and a list into lists of one item. A slide can end between any of them.
 * @param {Element} element
 * @returns {Element[]}
 */
function splitText(element) {
  if (element.matches('blockquote:not(.fragment)')) return [...element.children].flatMap(splitText);
  if (!element.matches('ul, ol')) return [element];
  return [...element.children].map((item, index) => {
    const list = /** @type {HTMLElement} */ (element.cloneNode());
    if (element instanceof HTMLOListElement) list.setAttribute('start', String(element.start + index));
    list.append(item);
    return list;
  });
}

/**
 * Moves the last rows of a table into a copy of it, until `overflows` is false. Returns the copy, if it has any rows.
 * @param {Element} element a table, or an output with one
 * @param {() => boolean} overflows
 */
function splitTable(element, overflows) {
  const rest = /** @type {Element} */ (element.cloneNode(true));
  const [rows, moved] = [element.querySelector('tbody'), rest.querySelector('tbody')];
  if (!rows || !moved) return [];
  moved.replaceChildren();
  while (rows.children.length > 1 && overflows())
    moved.prepend(/** @type {Element} */ (rows.lastElementChild));
  return moved.children.length > 0 ? [rest] : [];
}

/** @param {Plan} plan */
function addText(plan) {
  let body = addSlide(plan);
  const overflows = () => body.offsetHeight > HEIGHT || body.scrollWidth > WIDTH;
  const isFull = () => body.offsetHeight > HEIGHT || (body.textContent ?? '').split(/\s+/).length > MAX_WORDS;
  const elements = plan.content.flatMap(splitText);
  let wasSplit = false;
  for (const [index, element] of elements.entries()) {
    body.append(element);
    if (index > 0 && (wasSplit || isFull())) {
      body = addSlide(plan, ' (continued)');
      body.append(element);
    }
    const rest = splitTable(element, isFull);
    elements.splice(index + 1, 0, ...rest);
    wasSplit = rest.length > 0;
    for (let size = 29; size >= 20 && overflows(); size--) body.style.setProperty('--text', `${size}px`);
  }
}

/** @param {Plan} plan */
function addFigure(plan) {
  const [element, ...remarks] = plan.content;
  const picture = /** @type {HTMLElement} */ (element?.querySelector('.picture'));
  const { naturalWidth: width, naturalHeight } = /** @type {HTMLImageElement} */ (
    picture.querySelector('img')
  );
  const tops = page.listRowTops(picture);
  // All rows of a long diagram on one slide would be too small to read.
  for (const [row, top] of tops.entries()) {
    const body = addSlide(plan, tops.length > 1 ? ` (${row + 1} of ${tops.length})` : '');
    const copy = /** @type {HTMLElement} */ (picture.cloneNode(true));
    const below = create('figcaption', '', copyNodes(remarks));
    if (copy.dataset.plot !== undefined)
      below.append(page.createSlideSlider(copy, tops.length > 1 ? row : null));
    const frame = create('div', 'frame', [copy]);
    const figure = create('figure', '', [frame, below]);
    frame.addEventListener('click', () => figure.classList.toggle('enlarged'));
    const room = HEIGHT - body.offsetHeight;
    body.append(figure);
    const height = (tops[row + 1] ?? naturalHeight) - top;
    const lengths = { top, width, height, room, column: COLUMN };
    for (const [name, length] of Object.entries(lengths))
      figure.style.setProperty(`--${name}`, `${length}px`);
    figure.style.setProperty('--large', String(WIDTH / width));
    const above = Math.min(WIDTH / width, (room - below.offsetHeight) / height);
    const beside = Math.min((WIDTH - COLUMN) / width, room / height);
    figure.classList.toggle('beside', beside > above);
    figure.style.setProperty('--fit', String(Math.max(above, beside)));
  }
}

/** @param {Plan} plan */
function addWidget(plan) {
  const [element, ...remarks] = /** @type {[HTMLElement, ...HTMLElement[]]} */ (plan.content);
  const body = addSlide(plan);
  const frame = create('div', 'widget');
  // Dragging inside a widget must not swipe to the next slide.
  frame.toggleAttribute('data-prevent-swipe');
  body.append(frame, ...remarks);
  const room = HEIGHT - body.offsetHeight;
  frame.style.height = `${room}px`;
  // The game's own lanes may be lower here than where they were first drawn.
  for (const node of element.querySelectorAll('.node')) node.removeAttribute('style');
  frame.append(element);
  fitWidget(frame, element, room);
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
    if (scale <= 0.8 || scale * widget.offsetHeight <= room) return;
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
    ignoredClasses: ['mathjax_ignore'],
    output: 'mathml',
    throwOnError: false,
  });
  for (const plan of page.planSlides([...cells.children])) {
    if (plan.kind === 'figure') addFigure(plan);
    else if (plan.kind === 'widget') addWidget(plan);
    else addText(plan);
  }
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
    plugins: [page.RevealNotes],
  });
}

// By then the pictures have their sizes, and the games are drawn.
addEventListener('load', buildSlides);
