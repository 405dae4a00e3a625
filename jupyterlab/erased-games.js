/** Keeps a game's moves when its cell is run again or its output is cleared. Unlike an edit, that cannot be undone. */
import { getBackupPath, saveBackup } from './backups.js';
import { isPlayedGame } from './stored-widget-plugin.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

/** The played games of one open notebook that have been erased since its last save. */
export class ErasedGames {
  /** Each game's cell as it was, with the moves that no save has seen yet. @type {object[]} */
  cells = [];

  /** @param {Lab} context */
  constructor(context) {
    this.context = context;
    const watched = new WeakSet();
    const watchNewCells = () => {
      for (const cell of context.model.cells) {
        if (cell.type === 'code' && !watched.has(cell)) this.watchCell(cell);
        watched.add(cell);
      }
    };
    watchNewCells();
    context.model.cells.changed.connect(watchNewCells);
  }

  /** @param {Lab} cell */
  watchCell(cell) {
    const clearExecution = cell.clearExecution.bind(cell);
    cell.clearExecution = () => {
      const before = cell.toJSON();
      // The server signs the backup only if all of its cells were trusted.
      if (before.outputs.some(isPlayedGame))
        this.cells.push({ ...before, metadata: { trusted: cell.trusted } });
      clearExecution();
    };
  }

  /**
   * Writes the games into a notebook of their own. A copy of the whole notebook for each attempt would fill the storage.
   * @param {Lab} contents
   * @returns {Promise<string | undefined>} the backup's path, or undefined if no game has been erased
   */
  async backUp(contents) {
    const { model, path } = this.context;
    // One cell may have been played and erased twice.
    const cells = this.cells.map((cell, index) => ({ ...cell, id: `game-${index + 1}` }));
    if (cells.length === 0) return undefined;
    const metadata = { kernelspec: model.getMetadata('kernelspec') };
    const content = { cells, metadata, nbformat: 4, nbformat_minor: 5 };
    const name = path.replace(/(\.ipynb)?$/, '.games.ipynb');
    const backup = getBackupPath(name, { last_modified: new Date().toISOString() });
    await saveBackup(contents, backup, { type: 'notebook', format: 'json', content });
    this.cells.splice(0, cells.length);
    return backup;
  }
}
