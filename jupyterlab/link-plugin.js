/**
 * A JupyterLab plugin that makes a link arrive at its heading, in a notebook and in the Markdown preview. JupyterLab knows only its
 * own spelling of an anchor, looks for it in all open documents, and scrolls by the estimated heights of unseen cells.
 */
import { findTarget } from '../export/src/link-targets.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {import('../export/src/link-targets.js').Target & { element: Element }} Target */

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
  // A link from another file arrives here.
  const setFragment = notebook.setFragment.bind(notebook);
  notebook.setFragment = async (/** @type {string} */ fragment) => {
    const targets = await Promise.all(
      notebook.widgets.map((/** @type {Lab} */ cell) => listCellTargets(notebook, cell)),
    );
    const target = findTarget(targets.flat(), fragment);
    if (!target) return setFragment(fragment);
    const { cell, root, element: parsed } = target;
    await setFragment(`#cell-id=${cell.model.id}`);
    // The reader may have chosen another cell meanwhile.
    if (notebook.activeCell !== cell) return;
    // The sanitizer has removed any `name` from the page, so the element is found by its position.
    const index = listLike(parsed, root).indexOf(parsed);
    const element = cell.model.type === 'markdown' ? listLike(parsed, cell.renderer.node)[index] : parsed;
    if (element?.matches(':not(.jp-MarkdownOutput > :first-child)')) reveal(element);
    // The keyboard and a screen reader go on from the heading.
    cell.node.focus({ preventScroll: true });
  };
  interceptClicks(notebook);
}

/** @param {Lab} renderer */
function followPreviewLinks(renderer) {
  renderer.setFragment = (/** @type {string} */ fragment) => {
    const target = findTarget(listTargets(renderer.node), fragment);
    if (target) reveal(target.element);
  };
  interceptClicks(renderer);
}

/**
 * Sends a click on a link within a document to its `setFragment`.
 * @param {Lab} widget
 */
function interceptClicks(widget) {
  const follow = (/** @type {Lab} */ event) => {
    const fragment = event.target.closest('.jp-RenderedMarkdown a[href^="#"]')?.getAttribute('href');
    if (!fragment) return;
    event.preventDefault();
    event.stopPropagation();
    void widget.setFragment(fragment);
  };
  widget.node.addEventListener('click', follow, true);
}

/**
 * Opens the folds around an element, and scrolls to it.
 * @param {Element} element
 */
function reveal(element) {
  for (let fold = element.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null)
    fold.open = true;
  element.scrollIntoView();
}

/**
 * A text cell that is far from the window is not on the page yet, so JupyterLab's parser renders it apart. Nothing runs or loads
 * in the document of a `DOMParser`.
 * @param {Lab} notebook
 * @param {Lab} cell
 * @returns {Promise<(Target & { cell: Lab, root: Element })[]>}
 */
async function listCellTargets({ rendermime }, cell) {
  const { type, sharedModel } = cell.model;
  const html = type === 'markdown' && (await rendermime.markdownParser.render(sharedModel.getSource()));
  const roots = html
    ? [new DOMParser().parseFromString(html, 'text/html').body]
    : [...cell.node.querySelectorAll('.jp-RenderedMarkdown')];
  return roots.flatMap((root) => listTargets(root).map((target) => ({ ...target, cell, root })));
}

/** @type {(element: Element, root: Element) => Element[]} */
const listLike = ({ localName }, root) =>
  [...root.getElementsByTagName(localName)].filter((one) => !one.matches('.jp-InternalAnchorLink'));

/** On the page, JupyterLab renames `id`, unless its sanitizer is set to allow it. */
const NAMES = ['data-jupyter-id', 'id', 'name'];

/**
 * Lists the headings of rendered Markdown, and the elements that have an id or a name.
 * @param {Element} root
 * @returns {Target[]}
 */
function listTargets(root) {
  const selector = `h1, h2, h3, h4, h5, h6, ${NAMES.map((name) => `[${name}]`).join(', ')}`;
  return [...root.querySelectorAll(selector)].flatMap((element) => {
    const isHeading = /^H\d$/.test(element.tagName);
    const names = NAMES.flatMap((name) => element.getAttribute(name) ?? []);
    return [
      ...(isHeading ? [{ id: spellHeading(element), isHeading, element }] : []),
      ...names.map((id) => ({ id, isHeading: false, element })),
    ];
  });
}

/** On the page, a heading ends with a link to itself. */
const spellHeading = (/** @type {Element} */ { textContent }) =>
  (textContent ?? '').replace(/¶$/, '').replaceAll(' ', '-');
