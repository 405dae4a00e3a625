/** File > Restore Removed Cells…: lists what a notebook has lost, and puts the chosen part back. Later work stays. */
import { editText, findCell, indexCells, isEqual, setOutputs } from './merge-cells.js';
import { findChange, hasLostText, mergeText } from './merge-text.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {import('./removal-finder.js').Removal} Removal */
/** @typedef {[Removal, ...Removal[]]} Entry the removals that happened together */

const TITLE = 'Restore Removed Cells';
const KINDS = {
  cell: ['Deleted cell', 'Deleted cells'],
  text: ['Text', 'Texts'],
  game: ['Played game', 'Played games'],
  output: ['Output', 'Outputs'],
};

/**
 * Asks what to restore, and restores it.
 * @param {Lab} model
 * @param {Removal[]} removals
 * @param {{ Dialog: Lab, showDialog: Lab, Widget: Lab }} lab
 * @returns {Promise<{ restored: string[], doubled: string[] }>} the ids of the changed cells, and of those with two versions of some lines
 */
export async function restoreCells(model, removals, { Dialog, showDialog, Widget }) {
  const entries = listEntries(model, removals);
  if (entries.length === 0) {
    const body =
      'Nothing that was removed from this notebook is missing from it. Replaced files are in the folder backups.';
    await showDialog({ title: TITLE, body, buttons: [Dialog.okButton()] });
    return { restored: [], doubled: [] };
  }
  const { node, list } = createChooser(entries);
  const buttons = [Dialog.cancelButton(), Dialog.okButton({ label: 'Restore' })];
  const { button } = await showDialog({
    title: TITLE,
    body: new Widget({ node }),
    buttons,
    focusNodeSelector: 'select',
  });
  /** @type {Removal[]} */
  const entry = (button.accept && !model.isDisposed && entries[list.selectedIndex]) || [];

  const doubled = entry.filter((removal) => restore(model, removal, removals)).map(({ cell }) => cell.id);
  // A deleted cell's output is kept apart from its text.
  for (const { cell, time } of entry.filter(({ lost }) => lost === 'cell')) {
    const output = removals.find(
      (one) => one.cell.id === cell.id && one.time === time && one.cell.outputs?.length,
    );
    if (output) restore(model, output, removals);
  }
  return { restored: entry.map(({ cell }) => cell.id), doubled };
}

/**
 * Groups the removals that the notebook still lacks, newest first. Each appears once, although several tabs may have kept it.
 * @param {Lab} model
 * @param {Removal[]} removals
 * @returns {Entry[]}
 */
function listEntries(model, removals) {
  const present = indexCells(model.toJSON().cells);
  const isMissing = (/** @type {Removal} */ { cell, lost }) => {
    const now = present.get(cell.id);
    if (lost === 'output') return now?.outputs?.length === 0;
    if (lost === 'game') return !isEqual(now?.outputs, cell.outputs);
    return hasLostText(cell.source, now?.source ?? '');
  };
  /** @type {Map<string, Entry>} */
  const groups = new Map();
  for (const removal of removals.filter(isMissing).sort((a, b) => b.time.localeCompare(a.time))) {
    const key = `${removal.time} ${removal.lost}`;
    groups.set(key, [.../** @type {Entry} */ (groups.get(key) ?? []), removal]);
  }
  /** @type {Map<string, Entry[]>} */
  const repeats = new Map();
  for (const entry of groups.values()) {
    const key = JSON.stringify(
      entry.map(({ lost, cell }) => [lost, cell.id, cell.source, describeGame(cell)]),
    );
    repeats.set(key, [...(repeats.get(key) ?? []), entry]);
  }
  // What a restore has replaced comes last. Otherwise restoring the first entry twice would undo the first restore.
  const rank = (/** @type {Entry[]} */ entries) => Number(entries.some(([{ byRestoring }]) => byRestoring));
  return [...repeats.values()].sort((a, b) => rank(a) - rank(b)).flatMap((entries) => entries.slice(0, 1));
}

/** @param {import('./merge-cells.js').Cell} cell */
const describeGame = ({ outputs = [] }) =>
  outputs.flatMap(({ data, metadata }) => (metadata?.quorumlab_played && data['text/plain']) || []).join('');

/**
 * Returns a list of the entries, above the whole text of the selected one.
 * @param {Entry[]} entries
 */
function createChooser(entries) {
  const list = Object.assign(document.createElement('select'), {
    size: 8,
    ariaLabel: 'What was removed, newest first',
  });
  list.append(...entries.map((entry) => new Option(summarize(entry))));
  const preview = Object.assign(document.createElement('pre'), { tabIndex: 0 });
  const showSelected = () => {
    const cells = entries[list.selectedIndex] ?? [];
    preview.textContent = cells
      .map(({ cell }) => `${cell.source}\n${describeGame(cell)}`.trim())
      .join('\n\n');
  };
  list.addEventListener('change', showSelected);
  list.selectedIndex = 0;
  showSelected();
  const node = Object.assign(document.createElement('div'), { className: 'ql-removed-cells' });
  node.append('Choose what to put back. Your later work stays.', list, preview);
  return { node, list };
}

/** @param {Entry} entry */
function summarize(entry) {
  const [{ cell, lost, rest, time }] = entry;
  const when = new Date(time).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
  const [one, several] = KINDS[lost];
  // The first line of a cell rarely tells its versions apart.
  const lines = cell.source.split('\n');
  const start = lost === 'text' ? findChange(lines, rest.split('\n')).start : 0;
  const text = lines.slice(start).join(' ').trim().slice(0, 100);
  return `${when} · ${entry.length > 1 ? `${several} (${entry.length})` : one}: ${text}`;
}

/**
 * @param {Lab} model
 * @param {Removal} removal
 * @param {Removal[]} all
 * @returns {boolean} whether the cell now has two versions of some lines
 */
function restore(model, { cell: stored, above, lost, rest }, all) {
  const { id, cell_type, source, metadata, attachments } = stored;
  if (findCell(model, id) < 0)
    model.sharedModel.insertCell(findPlace(model, above, all), {
      id,
      cell_type,
      source,
      metadata,
      attachments,
    });
  const cell = model.cells.get(findCell(model, id));
  if (lost === 'output' || lost === 'game') {
    if (cell.type === 'code') setOutputs(cell, stored);
    return false;
  }
  // Restoring takes the removal back, and is merged with what has been typed since.
  const { text, hasBothVersions } = mergeText(rest, cell.sharedModel.source, source);
  cell.sharedModel.transact(() => editText(cell.sharedModel, text));
  if (attachments) cell.attachments?.fromJSON({ ...attachments, ...cell.toJSON().attachments });
  return hasBothVersions;
}

/**
 * Returns the index below the cell `above`. If that was deleted too, its own place counts.
 * @param {Lab} model
 * @param {string | undefined} above
 * @param {Removal[]} removals
 * @returns {number}
 */
function findPlace(model, above, removals) {
  const index = findCell(model, above);
  if (index >= 0 || above === undefined) return index + 1;
  const deleted = removals.findLast(({ cell }) => cell.id === above);
  const others = removals.filter(({ cell }) => cell.id !== above);
  return deleted ? findPlace(model, deleted.above, others) : model.sharedModel.cells.length;
}
