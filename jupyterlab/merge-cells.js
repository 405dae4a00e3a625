/** Applies a file's changes to an open notebook. Other cells are not touched, so they keep their cursor, undo history and game. */
import { findChange, listChanges, mergeText } from './merge-text.js';
import { isPlayedGame } from './stored-widget-plugin.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

/**
 * A cell and a notebook as a file has them, after `normalizeNotebook`.
 * @typedef {object} Cell
 * @property {string} id
 * @property {string} cell_type
 * @property {string} source
 * @property {Record<string, Lab>} metadata
 * @property {Lab[] | undefined} [outputs]
 * @property {number | null | undefined} [execution_count]
 * @property {object | undefined} [attachments]
 * @typedef {{ cells: Cell[], metadata: Record<string, Lab> }} Notebook
 */

/**
 * A cell with two versions of some lines, and the lines of both.
 * @typedef {{ id: string, lines: string[] }} DoubledCell
 */

/**
 * Gives the cells of an older file the same ids in every tab, and their text as one string.
 * @param {Lab} notebook
 * @returns {Notebook}
 * @throws {SyntaxError} if it is not a notebook
 */
export function normalizeNotebook(notebook) {
  if (!Array.isArray(notebook?.cells)) throw new SyntaxError('The file is not a notebook: it has no cells.');
  const ids = new Set();
  const cells = notebook.cells.map((/** @type {Lab} */ cell, /** @type {number} */ index) => {
    let id = cell.id ?? `position-${index}`;
    while (ids.has(id)) id += '-2';
    ids.add(id);
    return { metadata: {}, ...cell, id, source: [cell.source].flat().join('') };
  });
  // JupyterLab drops the ids of a version before 4.5.
  return { metadata: {}, ...notebook, cells, nbformat_minor: Math.max(notebook.nbformat_minor ?? 0, 5) };
}

/** @param {Cell[]} cells */
export const indexCells = (cells) => new Map(cells.map((cell) => [cell.id, cell]));

/** @type {(model: Lab, id: string | undefined) => number} */
export const findCell = (model, id) =>
  model.sharedModel.cells.findIndex((/** @type {Lab} */ cell) => cell.id === id);

/** @param {{ outputs?: Lab[] | undefined } | undefined} cell */
export const hasPlayedGame = (cell) => cell?.outputs?.some(isPlayedGame) === true;

/**
 * Compares two JSON values, whatever the order of their keys. A key whose value is undefined counts as missing.
 * @type {(a: Lab, b: Lab) => boolean}
 */
export const isEqual = (a, b) =>
  a === b ||
  (a instanceof Object &&
    b instanceof Object &&
    Object.keys({ ...a, ...b }).every((key) => isEqual(a[key], b[key])));

/**
 * @param {Lab} model
 * @param {Notebook} base the file as this tab last read or wrote it
 * @param {Notebook} file the file as it is now
 * @param {(id: string) => void} beforeRemoval is told of each cell that is about to be deleted, or replaced by a moved or converted copy
 * @returns {DoubledCell[]}
 */
export function mergeFile(model, base, file, beforeRemoval) {
  const { sharedModel } = model;
  // Ctrl+Z must not take back another tab's work.
  const apply = (/** @type {() => void} */ change) => sharedModel.transact(change, false);
  const deleteCell = (/** @type {number} */ index) => {
    beforeRemoval(sharedModel.cells[index].id);
    apply(() => sharedModel.deleteCell(index));
  };
  const [before, after] = [indexCells(base.cells), indexCells(file.cells)];
  const moved = new Set(listChanges([...before.keys()], [...after.keys()]).flatMap(({ items }) => items));

  for (const { id, source } of base.cells) {
    const index = after.has(id) ? -1 : findCell(model, id);
    if (sharedModel.cells[index]?.source === source) deleteCell(index);
  }
  const doubled = [];
  let next = 0;
  for (const theirs of file.cells) {
    const { id, cell_type } = theirs;
    let old = before.get(id);
    let index = findCell(model, id);
    const ours = sharedModel.cells[index];
    // This tab has deleted the cell.
    if (!ours && old?.source === theirs.source && !(hasPlayedGame(theirs) && !hasPlayedGame(old))) continue;
    const { text, doubled: lines } = mergeText(
      old?.source ?? '',
      ours?.source ?? old?.source ?? '',
      theirs.source,
    );
    if (lines.length > 0) doubled.push({ id, lines });

    if (!ours || ![old?.cell_type, ours.cell_type].includes(cell_type)) {
      if (ours) deleteCell(index);
      else index = next;
      const metadata = { ...theirs.metadata, trusted: cell_type === 'code' ? true : undefined };
      apply(() => sharedModel.insertCell(index, { id, cell_type, source: text, metadata }));
      old = undefined;
    }
    const place = index < next ? next - 1 : next;
    if (moved.has(id) && index !== place) {
      beforeRemoval(id);
      apply(() => sharedModel.moveCell(index, place));
      index = place;
    }
    next = index + 1;

    const cell = model.cells.get(index);
    // In trusted text, a button runs JupyterLab's commands without asking.
    if (cell.type !== 'code' && old?.source !== theirs.source) cell.trusted = false;
    apply(() => editText(cell.sharedModel, text));
    mergeMetadata(cell, old?.metadata ?? {}, theirs.metadata, 'trusted');
    if (theirs.attachments && !isEqual(old?.attachments, theirs.attachments))
      cell.attachments?.fromJSON({ ...cell.toJSON().attachments, ...theirs.attachments });
    if (takesOutputs(cell, old, theirs)) setOutputs(cell, theirs);
  }
  // The state of widgets includes their scripts, which this tab's next save would sign.
  const isTrusted = file.cells.some(({ cell_type, metadata }) => cell_type === 'code' && metadata.trusted);
  mergeMetadata(model, base.metadata, file.metadata, isTrusted ? undefined : 'widgets');
  return doubled;
}

/**
 * Whether the file's outputs replace those of this tab. A run in this tab wins, except against a played game.
 * @param {Lab} cell
 * @param {Cell | undefined} old
 * @param {Cell} theirs
 */
function takesOutputs(cell, old, theirs) {
  if (cell.type !== 'code' || cell.executionState === 'running') return false;
  const count = old?.execution_count ?? null;
  if (count === (theirs.execution_count ?? null) && isEqual(old?.outputs ?? [], theirs.outputs ?? []))
    return false;
  return [null, count].includes(cell.executionCount) || hasPlayedGame(theirs);
}

/**
 * @param {Lab} target the model of a notebook or a cell
 * @param {Record<string, unknown>} from
 * @param {Record<string, unknown>} to
 * @param {string | undefined} ignoredKey
 */
function mergeMetadata(target, from, to, ignoredKey) {
  for (const key of Object.keys({ ...from, ...to }))
    if (key !== ignoredKey && !isEqual(from[key], to[key])) target.setMetadata(key, to[key]);
}

/**
 * Replaces only the characters that differ, so that the cursor stays where it is.
 * @param {Lab} sharedCell
 * @param {string} text
 */
export function editText(sharedCell, text) {
  if (sharedCell.source === text) return;
  const splitLines = (/** @type {string} */ whole) => whole.match(/[^\n]*\n|[^\n]+/g) ?? [];
  const lines = splitLines(sharedCell.source);
  for (const change of listChanges(lines, splitLines(text)).reverse()) {
    // By code point, because Yjs destroys an emoji that is cut in half.
    const old = [...lines.slice(change.start, change.end).join('')];
    const { start, end, items } = findChange(old, [...change.items.join('')]);
    const offset = lines.slice(0, change.start).join('').length;
    const locate = (/** @type {number} */ index) => offset + old.slice(0, index).join('').length;
    sharedCell.updateSource(locate(start), locate(end), items.join(''));
  }
}

/**
 * Outputs from a file are trusted only if that file is.
 * @param {Lab} cell
 * @param {Cell} stored
 */
export function setOutputs(cell, { outputs = [], execution_count = null, metadata }) {
  cell.clearExecution();
  cell.trusted = metadata.trusted === true;
  cell.setMetadata('trusted', cell.trusted);
  cell.outputs.fromJSON(outputs);
  cell.executionCount = execution_count;
}
