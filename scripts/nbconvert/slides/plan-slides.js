/*
 * Turns a notebook into the plan of a lecture. Figures, games, tables, guesses and statements get a titled slide each, and the
 * prose becomes the speaker's notes.
 */

/**
 * A paragraph, an output, a code cell's source or the like.
 * @typedef {object} Part
 * @property {'heading' | 'text' | 'output' | 'code' | 'figure' | 'widget'} kind
 * @property {HTMLElement} element
 * @property {Element} cell
 * @property {string} type the slide type of its cell
 */

/**
 * @typedef {object} PlannedSlide
 * @property {'title' | 'text' | 'figure' | 'widget'} kind
 * @property {Node[]} title
 * @property {string} section the heading that it stands under
 * @property {HTMLElement[]} content of a figure or game, the first element is that, and the others are remarks
 * @property {Element[]} notes
 * @property {Element[]} code the sources of the cells that lead to it
 */

const WIDGET =
  '.ql-page, [data-ql-saved], [data-ql-generals], [data-ql-rounds], [data-ql-sliders], [data-ql-reserved]';
const CAPTION = /^Fig(?:ure|\.) \w+(?:\.\w+)*[.:]\s/;
/** The bold words that give a paragraph a slide of its own. */
const LEAD = /^(Guess|Claim \d+|(Learning o|O)bjectives|(System m|M)odel)\b/;
/** These sections are worked through in the notebook. */
const OMITTED_SECTION = /^[\d.\s]*(Assignments|Further exercises)$/;
/** The summary of the fold that hides the result of a guess in a student's copy. */
const SPOILER_LABEL = 'Run the cell above, then open this';
/** An output with up to this many characters, such as the result of a guess, stays with its figure or table. */
const MAX_REMARK = 200;

/** @param {Node | undefined} node */
const getText = (node) => node?.textContent?.trim() ?? '';

/**
 * Leaves out the paths that `save` returns, by the same rule as reports.
 * @param {Element} cell
 */
function removeSavedPaths(cell) {
  /** @type {typeof import('../../../export/src/saved-paths.js')} */
  const { isSavedPath, removePrintedPaths } = /** @type {any} */ (globalThis).savedPaths;
  const source = cell.getAttribute('data-source') ?? '';
  for (const text of cell.querySelectorAll('.jp-RenderedText > pre')) {
    const output = text.closest('.jp-OutputArea-child');
    if (output?.matches('.jp-OutputArea-executeResult')) {
      if (isSavedPath(getText(text), source)) output.remove();
      continue;
    }
    const rest = removePrintedPaths(text.textContent ?? '', source);
    if (rest === text.textContent) continue;
    if (rest.trim() === '') output?.remove();
    else text.textContent = rest;
  }
}

/**
 * @param {Element} cell
 * @returns {Part[]}
 */
function listParts(cell) {
  removeSavedPaths(cell);
  for (const link of cell.querySelectorAll('.anchor-link')) link.remove();
  for (const summary of cell.querySelectorAll('details > summary')) {
    if (getText(summary) !== SPOILER_LABEL) continue;
    const fold = /** @type {Element} */ (summary.parentElement);
    summary.remove();
    fold.replaceWith(...fold.children);
  }
  const type = cell.getAttribute('data-slide-type') ?? '';
  const selector = '.jp-RenderedMarkdown:not(.jp-OutputArea *) > *, details.code, .jp-OutputArea-child';
  const elements = /** @type {HTMLElement[]} */ ([...cell.querySelectorAll(selector)]);
  return elements.map((element) => ({ kind: classify(element), element, cell, type }));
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

/** @param {Part[]} parts */
function omitAssignments(parts) {
  /** @type {string | undefined} */
  let omittedLevel;
  return parts.filter(({ kind, element }) => {
    if (kind === 'heading' && element.tagName <= (omittedLevel ?? 'H3'))
      omittedLevel = OMITTED_SECTION.test(getText(element)) ? element.tagName : undefined;
    return omittedLevel === undefined;
  });
}

/** @param {Part} part */
const isCaption = ({ kind, element }) => kind === 'text' && CAPTION.test(getText(element));

/** @param {Part | undefined} part */
const isRemark = (part) =>
  part?.kind === 'output' &&
  part.element.querySelector('table, img') === null &&
  getText(part.element).length <= MAX_REMARK;

/**
 * Removes and returns the caption of a figure, which opens the next cell.
 * @param {Part} figure
 * @param {Part[]} rest the parts after the figure
 */
function takeCaption(figure, rest) {
  const outputs = rest.filter(({ cell }) => cell === figure.cell);
  const laterFigures = outputs.filter(({ kind }) => kind === 'figure').length;
  const count = rest.slice(outputs.length).findIndex((part) => !isCaption(part));
  // If there are fewer captions than figures, they belong to the last figures.
  const captions = count === -1 ? rest.length - outputs.length : count;
  return captions > laterFigures ? rest.splice(outputs.length, 1)[0]?.element : undefined;
}

/**
 * Copies a caption's first sentence, with its formulas, and without the figure's number and the full stop.
 * @param {Element} caption
 */
function copyFirstSentence(caption) {
  const nodes = [...caption.cloneNode(true).childNodes];
  const [first] = nodes;
  if (first instanceof Text) first.data = first.data.replace(CAPTION, '');
  else nodes.shift();
  const sentence = [];
  for (const node of nodes) {
    sentence.push(node);
    const end = node instanceof Text ? node.data.search(/(?<!\b(?:e\.g|i\.e|vs))\.(\s|$)/) : -1;
    if (end === -1) continue;
    node.textContent = node.textContent?.slice(0, end) ?? '';
    break;
  }
  return sentence;
}

/**
 * Returns the bold words that open a paragraph or a quotation.
 * @param {Element} element
 */
function findLead(element) {
  const first = (element.matches('blockquote') ? element.firstElementChild : element)?.firstChild;
  return first instanceof HTMLElement && first.matches('strong') ? first : undefined;
}

/**
 * Removes the bold words that open a statement, and returns them as its title.
 * @param {HTMLElement} lead
 */
function takeLead(lead) {
  lead.remove();
  const last = lead.lastChild;
  if (last instanceof Text) last.data = last.data.replace(/[.:]$/, '');
  return [...lead.childNodes];
}

class Lecture {
  /** @type {PlannedSlide[]} */
  slides = [];
  /** @type {Element} */
  heading = document.createElement('h2');
  /** @type {PlannedSlide | undefined} The last slide of the current section. */
  current;
  /** @type {Element[]} The prose since the last exhibit's discussion, which introduces the next slide. */
  notes = [];
  /** @type {Element[]} */
  code = [];
  /** @type {HTMLElement | undefined} The question of a guess that still waits for its result. */
  guess;

  /** @param {boolean} showsProse whether the prose stays on the slides */
  constructor(showsProse) {
    this.showsProse = showsProse;
  }

  /**
   * @param {PlannedSlide['kind']} kind
   * @param {HTMLElement[]} content
   * @param {Node[]} title
   */
  addSlide(kind, content, title = []) {
    this.current = {
      kind,
      content,
      title: title.length > 0 ? title : [...this.heading.cloneNode(true).childNodes],
      section: title.length > 0 ? getText(this.heading) : '',
      notes: this.notes.splice(0),
      code: this.code.splice(0),
    };
    this.slides.push(this.current);
    return this.current;
  }

  /** A section that has only prose gets a slide with its heading, so that its notes are not lost. */
  endSection() {
    if (this.current === undefined && this.notes.length > 0) this.addSlide('title', []);
    this.current?.notes.push(...this.notes.splice(0));
    this.current?.code.push(...this.code.splice(0));
    this.current = this.guess = undefined;
  }

  /**
   * @param {Part} heading
   * @param {Part[]} rest
   */
  startSection({ element }, rest) {
    this.endSection();
    this.heading = element;
    if (element.tagName !== 'H1') return;
    const next = rest[0]?.element;
    const isQuestion = next !== undefined && getText(next) === getText(findLead(next));
    this.addSlide('title', isQuestion ? takeElements(rest, 1) : []);
  }

  /**
   * @param {Part} exhibit a figure or a game
   * @param {Part[]} rest
   */
  addExhibit(exhibit, rest) {
    const caption = takeCaption(exhibit, rest);
    const remarks = takeElements(rest, isRemark(rest[0]) && rest[0]?.cell === exhibit.cell ? 1 : 0);
    const kind = exhibit.kind === 'figure' ? 'figure' : 'widget';
    const slide = this.addSlide(kind, [exhibit.element, ...remarks], caption && copyFirstSentence(caption));
    if (caption) slide.notes.push(caption);
    this.guess = undefined;
  }

  /**
   * Continues the current slide if that has text, and no guess that the new text could answer.
   * @param {Part} part
   */
  addText({ element, cell, type }) {
    const startsSlide = /slide$/.test(type) && !this.current?.content.some((one) => cell.contains(one));
    if (type === 'fragment') element.classList.add('fragment');
    if (this.current?.kind === 'text' && !startsSlide && !this.guess) this.current.content.push(element);
    else this.addSlide('text', [element]);
  }

  /**
   * @param {Part} part
   * @param {Part[]} rest the parts after it, from which it takes those that belong to it
   */
  add(part, rest) {
    const { kind, element, cell, type } = part;
    const lead = kind === 'text' ? findLead(element) : undefined;
    const exhibit = element.matches('details') ? null : element.querySelector('img, table');
    if (kind === 'heading') this.startSection(part, rest);
    else if (kind === 'code') this.code.push(element);
    else if (type === 'notes') this.addNote(part);
    else if (kind === 'figure' || kind === 'widget') this.addExhibit(part, rest);
    else if (lead && (element.matches('blockquote') || LEAD.test(getText(lead)))) {
      // A statement may go on in a list, a table or a formula.
      const more = rest.findIndex((next) => next.cell !== cell || !continuesStatement(next.element));
      const content = [element, ...takeElements(rest, more === -1 ? rest.length : more)];
      this.guess = getText(lead).startsWith('Guess') ? element : undefined;
      this.addSlide('text', content, takeLead(lead));
    } else if (exhibit?.matches('img') && !this.showsProse) {
      // The text around a picture, such as the story of an attack, is for the speaker.
      this.addSlide('text', [/** @type {HTMLElement} */ (exhibit)]).notes.push(element);
      exhibit.remove();
    } else if ((exhibit || element.matches('table')) && !this.showsProse) {
      this.addSlide('text', [element]);
    } else if (kind === 'output' && this.guess) {
      if (this.current?.content.some((one) => cell.contains(one))) this.current.content.push(element);
      else this.addSlide('text', [copyElement(this.guess), element], [new Text('Guess')]);
      this.guess = undefined;
    } else if (this.showsProse || type === 'fragment' || this.isSummary(element)) this.addText(part);
    else this.addNote(part);
  }

  /** @param {Element} element */
  isSummary(element) {
    if (getText(element.previousElementSibling ?? undefined).startsWith('Further reading')) return false;
    return /^[\d.\s]*Summary$/.test(getText(this.heading)) && element.matches('ul, ol');
  }

  /**
   * Prose belongs to the slide before it, unless code comes between them. Then it discusses something else.
   * @param {Part} part
   */
  addNote({ element }) {
    (this.current && this.code.length === 0 ? this.current.notes : this.notes).push(element);
  }
}

/** @param {HTMLElement} element */
const copyElement = (element) => /** @type {HTMLElement} */ (element.cloneNode(true));

/** @param {Element} element */
const continuesStatement = (element) =>
  element.matches('ul, ol, table') || element.querySelector('math[display="block"]') !== null;

/**
 * @param {Part[]} parts
 * @param {number} count how many to remove from the start
 */
const takeElements = (parts, count) => parts.splice(0, count).map(({ element }) => element);

/**
 * @param {Element[]} cells
 * @returns {PlannedSlide[]}
 */
function planSlides(cells) {
  const parts = omitAssignments(cells.flatMap(listParts));
  // Without captioned figures, the text is what there is to present.
  const lecture = new Lecture(!parts.some(isCaption));
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) lecture.add(part, parts);
  lecture.endSection();
  return lecture.slides;
}

Object.assign(globalThis, { planSlides });
