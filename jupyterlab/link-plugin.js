/**
 * A JupyterLab plugin that makes a link arrive at its heading, in a notebook and in the Markdown preview. JupyterLab knows only its
 * own spelling of an anchor, looks for it in all open documents, and scrolls by the estimated heights of unseen cells.
 */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

/**
 * A place that a link can name.
 * @typedef {object} Target
 * @property {string} id an explicit id, or a heading's text with hyphens for spaces, which is JupyterLab's anchor
 * @property {boolean} isHeading
 */

/** @param {string} name the extension's name */
export function createLinkPlugin(name) {
  return {
    id: `${name}:links`,
    description: 'Makes a link to a heading arrive there.',
    autoStart: true,
    activate(/** @type {Lab} */ { docRegistry }) {
      docRegistry.addWidgetExtension('Notebook', {
        createNew: (/** @type {Lab} */ panel) => followNotebookLinks(panel.content),
      });
      docRegistry.addWidgetExtension('Markdown Preview', {
        createNew: (/** @type {Lab} */ preview) => followPreviewLinks(preview.content.renderer),
      });
    },
  };
}

/** @param {Lab} notebook */
function followNotebookLinks(notebook) {
  /** @type {(fragment: string) => (Target & { cell: Lab }) | undefined} */
  const find = (fragment) => findTarget(notebook.widgets.flatMap(listCellTargets), fragment);
  // A link from another file arrives here.
  const setFragment = notebook.setFragment.bind(notebook);
  notebook.setFragment = async (/** @type {string} */ fragment) => {
    const target = find(fragment);
    if (!target) return setFragment(fragment);
    const { cell, id } = target;
    await setFragment(`#cell-id=${cell.model.id}`);
    // The reader may have chosen another cell meanwhile.
    if (notebook.activeCell !== cell) return;
    const { element } = findTarget(listRenderedTargets(cell.node), `#${encodeURIComponent(id)}`) ?? {};
    if (element?.matches(':not(.jp-MarkdownOutput > :first-child)')) element.scrollIntoView();
    // The keyboard and a screen reader go on from the heading.
    cell.node.focus({ preventScroll: true });
  };
  interceptClicks(notebook, find);
}

/** @param {Lab} renderer */
function followPreviewLinks(renderer) {
  const find = (/** @type {string} */ fragment) => findTarget(listRenderedTargets(renderer.node), fragment);
  renderer.setFragment = (/** @type {string} */ fragment) => find(fragment)?.element.scrollIntoView();
  interceptClicks(renderer, find);
}

/**
 * Sends a click on a link within a document to its `setFragment`, if the document has the target.
 * @param {Lab} widget
 * @param {(fragment: string) => Target | undefined} find
 */
function interceptClicks(widget, find) {
  const follow = (/** @type {Lab} */ event) => {
    const fragment = event.target.closest('.jp-RenderedMarkdown a[href^="#"]')?.getAttribute('href');
    if (!fragment || !find(fragment)) return;
    event.preventDefault();
    event.stopPropagation();
    void widget.setFragment(fragment);
  };
  widget.node.addEventListener('click', follow, true);
}

/**
 * Finds the target with exactly this anchor, or else the heading to which GitHub gives it, or else the first heading with the
 * same letters and digits.
 * @template {Target} T
 * @param {readonly T[]} targets
 * @param {string} fragment as in a link, with its `#`
 * @returns {T | undefined}
 */
export function findTarget(targets, fragment) {
  const anchor = decodeFragment(fragment);
  const letters = keepLettersAndDigits(anchor);
  const headings = letters === '' ? [] : targets.filter(({ isHeading }) => isHeading);
  return (
    targets.find(({ id }) => id === anchor) ??
    headings.find(({ id }) => spellAsGitHub(id) === anchor) ??
    headings.find(({ id }) => keepLettersAndDigits(id) === letters)
  );
}

/** @param {string} fragment */
function decodeFragment(fragment) {
  try {
    return decodeURIComponent(fragment.slice(1));
  } catch {
    // The percent sign is part of the heading.
    return fragment.slice(1);
  }
}

const spellAsGitHub = (/** @type {string} */ id) => id.toLowerCase().replace(/[^\p{L}\p{N}_-]/gu, '');

const keepLettersAndDigits = (/** @type {string} */ text) => spellAsGitHub(text).replace(/[_-]/g, '');

/**
 * A text cell is read from its source, because it may not be rendered yet.
 * @param {Lab} cell
 */
function listCellTargets(cell) {
  const { type, sharedModel } = cell.model;
  const targets =
    type === 'markdown' ? listSourceTargets(sharedModel.getSource()) : listRenderedTargets(cell.node);
  return targets.map((target) => ({ ...target, cell }));
}

/**
 * @param {string} markdown
 * @returns {Target[]}
 */
export function listSourceTargets(markdown) {
  const prose = markdown.replace(/^(```|~~~).*?^\1/gms, '');
  const headings = Array.from(prose.matchAll(/^ {0,3}#{1,6} +(.*\S)/gm), ([, heading = '']) => {
    const text = heading.replace(/ +#+$|\]\([^)]*\)|<\/?[a-z][^>]*>|[[`*]/g, '');
    return { id: text.replaceAll(' ', '-'), isHeading: true };
  });
  const ids = prose.matchAll(/<[a-z][^>]*\sid=["']([^"']+)/g);
  return [...Array.from(ids, ([, id = '']) => ({ id, isHeading: false })), ...headings];
}

/**
 * JupyterLab renames the attribute `id`, unless its sanitizer is set to allow it.
 * @param {Element} node
 */
function listRenderedTargets(node) {
  return Array.from(
    node.querySelectorAll('.jp-RenderedMarkdown :is([data-jupyter-id], [id])'),
    (element) => ({
      id: element.getAttribute('data-jupyter-id') ?? element.id,
      isHeading: /^H\d$/.test(element.tagName),
      element,
    }),
  );
}
