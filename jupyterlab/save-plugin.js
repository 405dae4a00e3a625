/**
 * Saves a notebook within seconds of every change. A save that replaces a version which its tab has not seen keeps a backup.
 *
 * JupyterLab's own autosave cannot do this. Its interval also applies to text files, and grows with a notebook's size. It reports
 * a conflict or a failure in a dialog, which the next typed space accepts.
 */
import { backUp, discardBackup, findFile, getBackupPath, guardFiles, runExclusively } from './backups.js';
import { ErasedGames } from './erased-games.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {import('./backups.js').Version & { content?: object }} SeenVersion */

/** A save waits for this pause in the changes, so that it does not hold up typing. */
const PAUSE_MS = 1000;
/** The longest wait for a pause, and the wait before a failed save is tried again. */
const MAX_DELAY_MS = 5000;

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 * @returns {Promise<object>}
 */
export async function createSavePlugin(name, getSharedModule) {
  const { Notification } = await getSharedModule('@jupyterlab/apputils');
  return {
    id: `${name}:save`,
    description: 'Saves a notebook within seconds, and keeps a backup of a version that is replaced.',
    autoStart: true,
    activate(/** @type {Lab} */ app) {
      guardFiles(app.serviceManager.contents);
      /** A notebook may have several views. */
      const contexts = new WeakSet();
      app.docRegistry.addWidgetExtension('Notebook', {
        createNew(/** @type {Lab} */ panel) {
          const { context } = panel;
          // With real-time collaboration, the server saves the notebook.
          if (context.model.collaborative) return;
          // This would delete a pasted image while its link is cut out. `omitUnusedAttachments` takes its place.
          context.saveState.disconnect(panel._onSave, panel);
          if (!contexts.has(context)) new NotebookSaver(context, app, Notification);
          contexts.add(context);
        },
      });
    },
  };
}

/** Saves one open notebook. */
class NotebookSaver {
  /** The version that this tab last loaded or saved. @type {SeenVersion | undefined} */
  seen;
  /** Whether a cell has changed since the last save read the notebook. */
  hasChanged = false;
  /** Whether the student made such a change in this tab. Outputs and another tab's moves also reach a tab in the background. */
  hasOwnChange = false;
  isWriting = false;
  /** When the next save is due, even without a pause. */
  deadline = Number.POSITIVE_INFINITY;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer;

  /**
   * @param {Lab} context
   * @param {Lab} app
   * @param {Lab} Notification
   */
  constructor(context, { commands, serviceManager }, Notification) {
    this.context = context;
    this.commands = commands;
    this.contents = serviceManager.contents;
    this.failure = new Notice(Notification, 'error');
    this.backupNotice = new Notice(Notification, 'warning');
    this.staleNotice = new Notice(Notification, 'warning');
    this.gamesNotice = new Notice(Notification, 'info');
    this.erasedGames = new ErasedGames(context);
    this.takeOverSaving();
    this.watchNotebook();
  }

  get name() {
    return this.context.path.split('/').at(-1);
  }

  takeOverSaving() {
    const { context } = this;
    const { model } = context;
    const [save, revert] = [context.save.bind(context), context.revert.bind(context)];
    context.save = async () => {
      await context.ready;
      await runExclusively(async () => {
        if (context.isDisposed) return;
        await save();
        // JupyterLab overlooks some changes that are made during a save, such as a move in a game.
        if (this.hasChanged && !context.isDisposed) model.dirty = true;
      });
    };
    context.revert = () => context.ready.then(() => runExclusively(revert));
    // JupyterLab would download the file, which may lack the last keys or hold another tab's version.
    context.download = async () => downloadNotebook(model, this.name);
    context._maybeSave = (/** @type {Lab} */ file) => this.write(file);
    // Opening a notebook creates its first checkpoint. If a full storage refuses that, JupyterLite 0.8.8 closes the notebook.
    const createCheckpoint = context._maybeCheckpoint.bind(context);
    context._maybeCheckpoint = (/** @type {boolean} */ force) => createCheckpoint(force).catch(console.warn);

    // `contentsModel` cannot serve as the version: after a rename, it describes a file that this tab may never have read.
    const fromJSON = model.fromJSON.bind(model);
    model.fromJSON = (/** @type {object} */ content) => {
      fromJSON(content);
      // The context records the file's version right after this call.
      queueMicrotask(() => {
        this.seen = { ...context.contentsModel, content };
        this.hasOwnChange = false;
        this.staleNotice.hide();
        this.failure.hide();
      });
    };
  }

  watchNotebook() {
    const { context } = this;
    context.model.sharedModel.ydoc.getArray('cells').observeDeep((/** @type {Lab[]} */ changes) => {
      this.hasChanged = true;
      this.hasOwnChange ||= document.hasFocus() || changes.some(({ path }) => path.at(-1) === 'source');
      this.scheduleSave(PAUSE_MS);
    });
    context.model.metadataChanged.connect(() => this.scheduleSave(PAUSE_MS));
    context.model.stateChanged.connect((/** @type {Lab} */ _, /** @type {Lab} */ { name, newValue }) => {
      if (name === 'dirty' && newValue) this.scheduleSave(PAUSE_MS);
    });

    const listening = new AbortController();
    const { signal } = listening;
    // The student may be about to close the tab, or to open the notebook in another.
    const saveNow = () => this.scheduleSave(0);
    addEventListener('blur', saveNow, { signal });
    document.addEventListener('visibilitychange', saveNow, { signal });
    document.documentElement.addEventListener('mouseleave', saveNow, { signal });

    const checkFile = () => void this.offerNewVersion().catch(console.warn);
    const checkUpload = (/** @type {Lab} */ _, /** @type {Lab} */ { type, newValue }) => {
      if (type === 'save' && newValue.path === context.path && !this.isWriting) checkFile();
    };
    addEventListener('focus', checkFile, { signal });
    this.contents.fileChanged.connect(checkUpload);

    context.disposed.connect(() => {
      listening.abort();
      this.contents.fileChanged.disconnect(checkUpload);
      clearTimeout(this.timer);
      this.staleNotice.hide();
      this.failure.hide();
    });
  }

  /** @param {number} delay in milliseconds */
  scheduleSave(delay) {
    const now = performance.now();
    this.deadline = Math.min(this.deadline, now + MAX_DELAY_MS);
    clearTimeout(this.timer);
    // A failed save reports itself.
    const save = () => this.saveChanges().catch(console.warn);
    this.timer = setTimeout(save, Math.min(delay, this.deadline - now));
  }

  async saveChanges() {
    const { context } = this;
    this.deadline = Number.POSITIVE_INFINITY;
    if (context.isDisposed || !context.model.dirty || !context.canSave) return;
    if (!this.commands.isToggled('docmanager:toggle-autosave')) return;
    // On a slow connection, saves would otherwise pile up.
    if (this.isWriting) return this.scheduleSave(PAUSE_MS);
    // A tab in the background must not displace the one in which the student works.
    if (!this.hasOwnChange && (await this.isStale().catch(() => false))) return;
    await context.save();
  }

  /**
   * Takes the place of JupyterLab's check for conflicts and its write.
   * @param {{ content: Lab }} file
   * @returns {Promise<object>} the saved file's model
   */
  async write(file) {
    const { context, contents, hasOwnChange } = this;
    this.hasChanged = false;
    this.hasOwnChange = false;
    this.isWriting = true;
    try {
      const saved = await this.replaceFile({ ...file, content: omitUnusedAttachments(file.content) });
      this.failure.hide();
      this.staleNotice.hide();
      return saved;
    } catch (/** @type {Lab} */ error) {
      this.hasOwnChange ||= hasOwnChange;
      // A full disk can leave the file cut off. Reading it makes the server restore the previous version, which the next
      // attempt would overwrite.
      await contents.get(context.path, { content: true }).catch(() => {});
      this.reportFailure(error);
      // After an error of this name, JupyterLab opens no dialog.
      throw Object.assign(new Error(error.message, { cause: error }), { name: 'ModalCancelError' });
    } finally {
      this.isWriting = false;
    }
  }

  /** @param {{ content: object }} file */
  async replaceFile(file) {
    const { contents, seen: previous } = this;
    const { path } = this.context;
    const isConflict = await this.isStale();
    const open = (/** @type {string} */ file) => this.commands.execute('docmanager:open', { path: file });
    const backup = isConflict ? await backUp(contents, path) : undefined;
    if (backup !== undefined) {
      const text = `${this.name} was also changed elsewhere. That version is now in the folder backups.`;
      this.backupNotice.show(text, 'Open that version', () => open(backup));
    }
    const games = await this.erasedGames.backUp(contents);
    if (games !== undefined) {
      const text = `A game in ${this.name} was reset. Your moves are in the folder backups.`;
      this.gamesNotice.show(text, 'Open the played game', () => open(games));
    }
    const saved = await contents.save(path, file);
    this.seen = { last_modified: saved.last_modified, content: file.content };
    // The reply has no hash. A later time means that the hash is that of somebody else's save.
    const stored = await findFile(contents, path);
    if (stored?.last_modified === saved.last_modified) this.seen.hash = stored?.hash;

    // Whoever replaced this tab's previous version made a backup, which this save supersedes. So tabs that take turns leave one each.
    if (isConflict && previous) await this.discardOwnBackup(previous).catch(console.warn);
    return { ...saved, hash: this.seen.hash };
  }

  /** @param {SeenVersion} version */
  async discardOwnBackup(version) {
    const backup = getBackupPath(this.context.path, version);
    // The student may have worked in it.
    if ((await this.compareFile(backup, version)) === 'same') await discardBackup(this.contents, backup);
  }

  /** Whether the file has a version that this tab has not seen. */
  async isStale() {
    return (await this.compareFile(this.context.path, this.seen)) === 'different';
  }

  /**
   * @param {string} path
   * @param {SeenVersion | undefined} version
   * @returns {Promise<'same' | 'different' | 'missing'>}
   */
  async compareFile(path, version) {
    const stored = await findFile(this.contents, path);
    if (stored === undefined) return 'missing';
    if (stored.hash && version?.hash) return stored.hash === version.hash ? 'same' : 'different';
    if (stored.last_modified === version?.last_modified) return 'same';
    // On the site, renaming or copying a file changes its time.
    const file = await this.contents.get(path, { content: true }).catch(() => undefined);
    return file && JSON.stringify(file.content) === JSON.stringify(version?.content) ? 'same' : 'different';
  }

  /** Loading the new version unasked would replace the cell in which the student is about to type. */
  async offerNewVersion() {
    const { context } = this;
    const isUnchanged = () => !context.isDisposed && !(context.model.dirty && this.hasOwnChange);
    if (!context.isReady || !(await runExclusively(() => this.isStale())) || !isUnchanged()) return;
    const text = `${this.name} was changed elsewhere, and this tab shows an earlier version.`;
    this.staleNotice.show(text, 'Load the new version', () => isUnchanged() && context.revert());
  }

  /** @param {Error} error */
  reportFailure(error) {
    const { context } = this;
    if (context.isDisposed) return;
    context.saveState.emit('failed');
    const download = () => downloadNotebook(context.model, this.name);
    this.failure.show(`${this.name} is not saved. ${explainFailure(error)}`, 'Download a copy', download);
    this.deadline = Number.POSITIVE_INFINITY;
    this.scheduleSave(MAX_DELAY_MS);
  }
}

/** A notification with one button. It takes no keys, and stays until it is closed or hidden. */
class Notice {
  id = '';
  text = '';

  /**
   * @param {Lab} Notification
   * @param {'error' | 'warning' | 'info'} type
   */
  constructor(Notification, type) {
    this.Notification = Notification;
    this.type = type;
  }

  /**
   * @param {string} text JupyterLab cuts it off after 140 characters
   * @param {string} label
   * @param {() => unknown} callback
   */
  show(text, label, callback) {
    this.callback = callback;
    if (text === this.text && this.Notification.manager.has(this.id)) return;
    this.hide();
    this.text = text;
    const actions = [{ label, callback: () => this.callback?.() }];
    this.id = this.Notification.emit(text, this.type, { autoClose: false, actions });
  }

  hide() {
    // Without an id, JupyterLab would dismiss all notifications.
    if (this.id !== '') this.Notification.dismiss(this.id);
    this.id = '';
  }
}

/** @param {Error & { response?: Response }} error */
function explainFailure({ name, message, response }) {
  if (name === 'QuotaExceededError' || /No space left|quota exceeded/i.test(message))
    return 'The storage is full. Delete files that you do not need, such as old backups.';
  if (name === 'TypeError' || response?.status === 503 || response?.status === 424)
    return 'The server does not answer. Keep this tab open, and start the server again.';
  if (message === 'Forbidden') return 'You are logged out. Keep this tab open, and log in again in another.';
  // A server's message starts with the file's path, which would push the cause out of view.
  return message.replace(/^Unexpected error while saving file: .*?(?=\[)/, '');
}

/**
 * Leaves out the pasted images to which their cell no longer links.
 * @param {{ cells: Lab[] }} notebook
 */
function omitUnusedAttachments(notebook) {
  const cells = notebook.cells.map((cell) => {
    if (cell.cell_type !== 'markdown' || !cell.attachments) return cell;
    const used = Object.entries(cell.attachments).filter(([name]) => cell.source.includes(name));
    return { ...cell, attachments: Object.fromEntries(used) };
  });
  return { ...notebook, cells };
}

/**
 * @param {Lab} model
 * @param {string} name
 */
function downloadNotebook(model, name) {
  const text = JSON.stringify(omitUnusedAttachments(model.toJSON()), null, 1);
  const file = new Blob([text], { type: 'application/x-ipynb+json' });
  Object.assign(document.createElement('a'), { href: URL.createObjectURL(file), download: name }).click();
}
