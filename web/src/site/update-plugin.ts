/** Updates the reader's notebooks when the page loads, and adds the commands to reset or correct one. */

import { tryParseNotebook } from '../../../dist/jupyter/parse-ipynb.js';
import { compareIdentities, normalizeName, readIdentity } from '../../../dist/updates/identify-copies.js';
import type { UpdateRequest } from '../../../dist/updates/plan-update.js';
import {
  isOlderRelease,
  readStamp,
  stampReceivedFile,
  stampRelease,
} from '../../../dist/updates/release-stamp.js';
import { decodeUnicode } from '../../../dist/util/text/decode-text.js';
import type { Application, Contents, MainMenu, NotebookPanel, Notifications } from '../page/jupyterlab.js';
import { getSharedModule } from '../page/shared-modules.js';
import { readText } from './browser-storage.js';
import {
  fetchOriginal,
  getName,
  recoverUploads,
  trackSavedNotebooks,
  updateNotebook,
  updateSavedNotebooks,
} from './notebook-updates.js';

type Request = Pick<UpdateRequest, 'release' | 'reset' | 'name' | 'allowOlder'>;

export async function createUpdatePlugin(id: string): Promise<object> {
  const { IMainMenu } = await getSharedModule<Record<string, unknown>>('@jupyterlab/mainmenu');
  const { NotebookPanel: Panel } = await getSharedModule<{ NotebookPanel: new () => NotebookPanel }>(
    '@jupyterlab/notebook',
  );
  const { Notification, Dialog, showDialog } = await getSharedModule<Notifications>('@jupyterlab/apputils');
  const notify = (text: string, actions: readonly object[] = []): void =>
    void Notification.emit(text, 'info', { autoClose: false, actions });

  async function confirm(title: string, body: string, label: string): Promise<boolean> {
    const buttons = [Dialog.cancelButton(), Dialog.warnButton({ label })];
    return (await showDialog({ title, body, buttons })).button.accept;
  }

  /** Lets the reader choose a teacher's corrected notebook. */
  async function askForRelease(path: string, contents: Contents): Promise<Request | undefined> {
    const file = await chooseFile();
    if (file === undefined) return undefined;
    const { name } = file;
    const notebook = tryParseNotebook(decodeUnicode(new Uint8Array(await file.arrayBuffer())));
    if (notebook === undefined) throw new Error(`${name} is not a valid notebook. Download it again`);
    // Otherwise the site would merge its own version back in at the next load.
    const release = stampReceivedFile(notebook, { course: true });
    const copy = tryParseNotebook(await readText(contents, path)) ?? { cells: [] };
    const likeness =
      normalizeName(name) === normalizeName(getName(path))
        ? 'same'
        : compareIdentities(readIdentity(getName(path), copy), readIdentity(name, stampRelease(release)));
    if (likeness === 'different')
      throw new Error(`${name} is another notebook. Choose the new version of this one`);
    const doubt = isOlderRelease(readStamp(release), readStamp(copy))
      ? `${name} is older than your notebook. Merging it undoes the later corrections.`
      : likeness === 'similar' &&
        `${name} may be another notebook. Merging it replaces the text of this one.`;
    if (doubt && !(await confirm('Merge this file?', `${doubt} Your answers stay.`, 'Merge')))
      return undefined;
    return { name, release, allowOlder: true };
  }

  async function askToReset(path: string): Promise<Request | undefined> {
    const release = await fetchOriginal(path);
    if (release === undefined) throw new Error('the site has no notebook of that name');
    const body = 'Your answers and cells will be removed from it. The folder backups will keep a copy.';
    return (await confirm('Reset this notebook?', body, 'Reset')) ? { release, reset: true } : undefined;
  }

  return {
    id,
    autoStart: true,
    requires: [IMainMenu],
    // The application opens no notebook until this has finished.
    async activate({ commands, shell, serviceManager: { contents } }: Application, menu: MainMenu) {
      const addCommand = (
        command: string,
        label: string,
        ask: (path: string, contents: Contents) => Promise<Request | undefined>,
      ) => {
        const execute = async (): Promise<void> => {
          const { context } = shell.currentWidget as NotebookPanel;
          try {
            const request = await ask(context.path, contents);
            if (request === undefined) return;
            await context.save();
            const message = await updateNotebook(contents, context.path, request);
            await context.revert();
            notify(message ?? 'Your notebook is already up to date.');
          } catch (error) {
            notify(`${context.path} was not changed: ${(error as Error).message}.`);
          }
        };
        commands.addCommand(command, {
          label,
          isEnabled: () => shell.currentWidget instanceof Panel,
          execute,
        });
        return { command };
      };
      const items = [
        addCommand('quorumlab:update-notebook', 'Update Notebook from File…', askForRelease),
        addCommand('quorumlab:reset-notebook', 'Reset Notebook to Original…', askToReset),
      ];
      menu.fileMenu.addGroup(items, 5);
      trackSavedNotebooks(contents);
      // If the storage is full, the next load tries again.
      for (const path of await recoverUploads(contents).catch(() => [])) {
        const actions = [{ label: 'Open', callback: () => commands.execute('docmanager:open', { path }) }];
        notify(`A notebook that you once uploaded has been recovered: ${path}`, actions);
      }
      for (const message of await updateSavedNotebooks(contents)) notify(message);
    },
  };
}

async function chooseFile(): Promise<File | undefined> {
  const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.ipynb' });
  await new Promise((resolve) => {
    for (const event of ['change', 'cancel']) input.addEventListener(event, resolve);
    input.click();
  });
  return input.files?.[0];
}
