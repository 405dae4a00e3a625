/** Copies a notebook into the folder `backups` beside it, before its file is replaced or deleted. */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

/**
 * Identifies one version of a file. Only a Jupyter server gives a hash.
 * @typedef {{ last_modified: string, hash?: string | null | undefined }} Version
 */

const IN_BACKUPS = /(^|\/)backups(\/[^/]*)?$/;

/** @type {Promise<unknown>} */
let lastTask = Promise.resolve();

/**
 * Runs one task on the files at a time: in this tab, and in all tabs of the browser unless the page is served over plain HTTP
 * from another machine, where it has no locks.
 * @template T
 * @param {() => Promise<T>} task
 * @returns {Promise<T>}
 */
export function runExclusively(task) {
  const result = lastTask.then(() => navigator.locks?.request('quorumlab:files', task) ?? task());
  lastTask = result.catch(() => {});
  return result;
}

/**
 * Returns a file's version without its content, or undefined if there is no such file. A server refuses this for a folder.
 * @param {Lab} contents
 * @param {string} path
 * @returns {Promise<Version | undefined>}
 */
export async function findFile(contents, path) {
  try {
    return await contents.get(path, { content: false, hash: true });
  } catch (/** @type {Lab} */ error) {
    if (error.response?.status === 404) return undefined;
    throw error;
  }
}

/**
 * Names a backup after its version, so that no version is kept twice. The hash tells versions apart on a disk with a coarse clock.
 * @param {string} path
 * @param {Version} version
 */
export function getBackupPath(path, { last_modified, hash }) {
  const time = new Date(last_modified).toISOString().replaceAll(':', '-');
  const suffix = hash ? `${time}.${hash.slice(0, 6)}` : time;
  return path.replace(/([^/]*?)(\.ipynb)?$/, (_, stem) => `backups/${stem}.${suffix}.ipynb`);
}

/**
 * Copies a notebook's file as it is, which also keeps it trusted. The name of a damaged one ends in `.bak`.
 * @param {Lab} contents
 * @param {string} path
 * @returns {Promise<string | undefined>} the copy's path, or undefined if the notebook is missing or blank
 */
export async function backUp(contents, path) {
  if ((await findFile(contents, path)) === undefined) return undefined;
  const read = (/** @type {string} */ format) =>
    contents.get(path, { type: 'file', format, content: true, hash: true });
  // A server refuses to read a file as text unless it is UTF-8.
  const file = await read('text').catch(() => read('base64'));
  const sources = tryReadSources(file.content);
  if (sources === '') return undefined;
  const backup = getBackupPath(path, file) + (sources === undefined ? '.bak' : '');
  await saveBackup(contents, backup, { type: 'file', format: file.format, content: file.content });
  return backup;
}

/**
 * Writes a backup, and creates its folder if necessary.
 * @param {Lab} contents
 * @param {string} backup
 * @param {object} file
 */
export async function saveBackup(contents, backup, file) {
  await contents.save(backup.slice(0, backup.lastIndexOf('/')), { type: 'directory', format: 'json' });
  await contents.save(backup, file);
}

/**
 * Returns the text of all cells, or undefined if the file is not a notebook.
 * @param {string} text
 * @returns {string | undefined}
 */
function tryReadSources(text) {
  try {
    return JSON.parse(text)
      .cells.flatMap((/** @type {Lab} */ { source }) => source)
      .join('');
  } catch {
    return undefined;
  }
}

/**
 * Deletes a backup for good. A server moves a deleted file to the trash, where its content would still fill the disk.
 * @param {Lab} contents
 * @param {string} backup
 */
export async function discardBackup(contents, backup) {
  await contents.save(backup, { type: 'file', format: 'text', content: '' });
  await contents.delete(backup);
}

/**
 * Keeps a backup when a notebook is deleted, or is replaced by an upload or a checkpoint. Save As and renaming delete the file
 * that they replace. If the backup fails, so does the operation.
 * @param {Lab} contents
 */
export function guardFiles(contents) {
  /** @type {(method: string, destroysFile: (argument: Lab) => boolean) => void} */
  const guard = (method, destroysFile) => {
    const operate = contents[method].bind(contents);
    contents[method] = (/** @type {string} */ path, /** @type {Lab} */ argument) => {
      if (!path.endsWith('.ipynb') || IN_BACKUPS.test(path) || !destroysFile(argument))
        return operate(path, argument);
      return runExclusively(async () => {
        await backUp(contents, path);
        return operate(path, argument);
      });
    };
  };
  guard('delete', () => true);
  guard('restoreCheckpoint', () => true);
  // An upload is base64, and a large one comes in chunks.
  guard('save', ({ format, chunk = 1 } = {}) => format === 'base64' && chunk === 1);

  // A save that is under way would otherwise write to the old name.
  const rename = contents.rename.bind(contents);
  contents.rename = (/** @type {string} */ from, /** @type {string} */ to) =>
    runExclusively(() => rename(from, to));

  // Save As opens the first file whose save is announced, which would be the backup.
  const { fileChanged } = contents;
  const emit = fileChanged.emit.bind(fileChanged);
  fileChanged.emit = (/** @type {Lab} */ change) => {
    if (change.type !== 'save' || !IN_BACKUPS.test(change.newValue.path)) emit(change);
  };
}
