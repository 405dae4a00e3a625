/** Leads the cursor to a cell, and keeps it there when a merge moves, converts or deletes that cell. */
import { findCell } from './merge-cells.js';
import { findChange } from './merge-text.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

/**
 * Scrolls to a cell, and returns its widget, if it still exists.
 * @param {Lab} notebook
 * @param {string | undefined} id
 * @param {{ movesCursor: boolean }} options
 */
export async function revealCell(notebook, id, { movesCursor }) {
  const index = findCell(notebook.model, id);
  if (index < 0) return undefined;
  if (movesCursor) {
    notebook.deselectAll();
    notebook.activeCellIndex = index;
  }
  const cell = notebook.widgets[index];
  await notebook.scrollToItem(index).catch(console.warn);
  // A cell that is far from the window has no editor yet.
  await cell.ready;
  return cell.isDisposed ? undefined : cell;
}

/**
 * @param {Lab} notebook
 * @param {Lab} cell a widget that `revealCell` has returned
 */
export function editCell(notebook, cell) {
  notebook.activeCellIndex = notebook.widgets.indexOf(cell);
  notebook.mode = 'edit';
  cell.editor.focus();
}

/**
 * Prepares a view for the removal of its active cell, after which JupyterLab would give the keys to the cell above.
 * @param {Lab} panel
 * @returns {() => Promise<void>} to be called after the merge, which may have inserted the cell again
 */
export function holdCursor(panel) {
  const { content: notebook } = panel;
  const { activeCell, mode } = notebook;
  const { id } = activeCell.model;
  const hasFocus = activeCell.node.contains(document.activeElement);
  if (hasFocus && mode === 'edit') return holdTyping(panel);
  notebook.mode = 'command';
  return async () => {
    const index = findCell(notebook.model, id);
    if (index >= 0) notebook.activeCellIndex = index;
    const cell = notebook.activeCell;
    await cell?.ready;
    if (hasFocus && document.activeElement === document.body) cell?.node.focus({ preventScroll: true });
  };
}

/**
 * Collects the keys until the edited cell has an editor again. If the cell was deleted, the first key brings it back.
 * @param {Lab} panel
 */
function holdTyping({ content: notebook, node }) {
  const { model, activeCell, activeCellIndex } = notebook;
  const { id, cell_type, metadata, attachments } = activeCell.model.toJSON();
  const { source } = activeCell.model.sharedModel;
  const { anchor, head } = activeCell.editor.editor.state.selection.main;
  const above = model.sharedModel.cells[activeCellIndex - 1]?.id;

  // Outside the notebook's node, where letters are no shortcuts.
  const keys = Object.assign(document.createElement('textarea'), {
    className: 'ql-held-keys',
    ariaLabel: 'The cell that you were editing was removed in another tab. Type to bring it back.',
  });
  notebook.mode = 'command';
  node.append(keys);
  keys.focus({ preventScroll: true });

  let isResuming = false;
  async function resume() {
    if (isResuming || (findCell(model, id) < 0 && keys.value === '')) return;
    isResuming = true;
    if (findCell(model, id) < 0) {
      const index = findCell(model, above) + 1 || Math.min(activeCellIndex, model.cells.length);
      model.sharedModel.insertCell(index, { id, cell_type, source, metadata, attachments });
    }
    const cell = await revealCell(notebook, id, { movesCursor: document.activeElement === keys });
    isResuming = false;
    // Another merge has replaced the cell meanwhile.
    if (!cell) return resume();
    const view = cell.editor.editor;
    const locate = createOffsetMap(source, cell.model.sharedModel.source);
    view.dispatch({ selection: { anchor: locate(anchor), head: locate(head) } });
    if (keys.value !== '') view.dispatch(view.state.replaceSelection(keys.value));
    if (document.activeElement === keys) editCell(notebook, cell);
    keys.remove();
  }
  keys.addEventListener('input', resume);
  keys.addEventListener('keydown', ({ key }) => key === 'Escape' && notebook.activate());
  // A switch to another tab or window leaves the element active.
  keys.addEventListener('blur', () => setTimeout(() => document.activeElement === keys || keys.remove()));
  return resume;
}

/**
 * Returns a function that finds a position of `before` in `after`.
 * @param {string} before
 * @param {string} after
 */
function createOffsetMap(before, after) {
  const { start, end, items } = findChange(before.split(''), after.split(''));
  return (/** @type {number} */ offset) =>
    offset < start ? offset : Math.max(offset, end) + items.length - (end - start);
}
