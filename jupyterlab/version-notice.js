/** Tells the student of the cells that have two versions of some lines, for as long as they have them. */
import { editCell, revealCell } from './cursor.js';
import { findCell } from './merge-cells.js';
import { hasLines } from './merge-text.js';
import { Notice } from './save-notices.js';

/** @typedef {import('./merge-cells.js').DoubledCell} DoubledCell */

export class VersionNotice {
  /** The cells to which the notice has not led yet. @type {DoubledCell[]} */
  cells = [];

  /** @param {import('./notebook-saver.js').NotebookSaver} saver */
  constructor(saver) {
    this.saver = saver;
    this.notice = new Notice(saver.lab.Notification, 'warning');
  }

  /** @param {DoubledCell[]} cells */
  add(cells) {
    const added = cells.filter((cell) => this.isDoubled(cell));
    if (added.length === 0) return this.update();
    const earlier = this.notice.isShown ? this.cells : [];
    this.cells = [...added, ...earlier.filter(({ id }) => !added.some((cell) => cell.id === id))];
    this.show();
    // The keys of a student who is typing must not end up in another cell.
    for (const { content: notebook } of this.saver.listViews())
      void revealCell(notebook, added[0]?.id, { movesCursor: notebook.mode !== 'edit' });
  }

  /** Leaves out the cells in which the student has removed a version. */
  update() {
    if (this.notice.isShown) this.show();
  }

  hide() {
    this.notice.hide();
  }

  /** @param {DoubledCell} cell */
  isDoubled({ id, lines }) {
    const { model } = this.saver.context;
    return hasLines(model.sharedModel.cells[findCell(model, id)]?.source ?? '', lines);
  }

  show() {
    this.cells = this.cells.filter((cell) => this.isDoubled(cell));
    const { length } = this.cells;
    if (length === 0) return this.hide();
    const { name } = this.saver;
    const subject = length > 1 ? `${length} cells in ${name} now have` : `A cell in ${name} now has`;
    this.notice.show(
      `${subject} two versions of some lines. Keep what you need, and delete the rest.`,
      'Edit the cell',
      () => this.editNextCell(),
    );
  }

  async editNextCell() {
    const notebook = this.saver.activateView();
    const id = this.cells.shift()?.id;
    // The click closes the notice after this call.
    setTimeout(() => this.show());
    const cell = await revealCell(notebook, id, { movesCursor: true });
    if (cell) editCell(notebook, cell);
  }
}
