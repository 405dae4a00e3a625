/** File > Print and the export menu. The notebook's own view scrolls, so a browser would print only one screen of it. */
import { refuseWhileRunning } from '../../../jupyterlab/export-plugin.js';
import { base } from '../page/base-urls.js';
import type {
  Application,
  Contents,
  Exporters,
  MainMenu,
  NotebookPanel,
  Notifications,
} from '../page/jupyterlab.js';
import { getSharedModule } from '../page/shared-modules.js';
import type { Notebook } from './html-report.js';
import { draw } from './render-figure.js';

const PRINT_COMMAND = 'apputils:print';

type Deliver = (html: string, name: string) => void;

export async function createPrintPlugin(id: string): Promise<object> {
  const { INbConvertExporters } = await getSharedModule<Record<string, unknown>>('@jupyterlite/services');
  const { IMainMenu } = await getSharedModule<Record<string, unknown>>('@jupyterlab/mainmenu');
  const { NotebookPanel: Panel } = await getSharedModule<{ NotebookPanel: new () => NotebookPanel }>(
    '@jupyterlab/notebook',
  );
  const { Printing } = await getSharedModule<{ Printing: { symbol: symbol } }>('@jupyterlab/apputils');
  return {
    id,
    autoStart: true,
    requires: [INbConvertExporters, IMainMenu],
    activate(application: Application, exporters: Exporters, menu: MainMenu): void {
      const { commands, shell } = application;
      for (const [label, deliver] of Object.entries({
        'PDF (Print)': printPage,
        'Printable Page (HTML)': downloadPage,
      })) {
        exporters.register(label, {
          mimeType: 'text/html',
          export: ({ content }, path) => exportReport(content, path, application, deliver),
        });
      }

      const print = ({ context }: NotebookPanel): Promise<void> =>
        exportReport(context.model.toJSON(), context.path, application, printPage);
      // JupyterLab's own implementation asks a server for nbconvert's HTML.
      Panel.prototype[Printing.symbol] = function (this: NotebookPanel) {
        return () => print(this);
      };

      // The single-notebook view has no print command.
      if (application.hasPlugin('@jupyterlab/apputils-extension:print')) return;
      const isNotebook = (): boolean => shell.currentWidget instanceof Panel;
      commands.addCommand(PRINT_COMMAND, {
        label: 'Print…',
        isEnabled: isNotebook,
        isVisible: isNotebook,
        execute: () => print(shell.currentWidget as NotebookPanel),
      });
      commands.addKeyBinding({
        command: PRINT_COMMAND,
        keys: ['Accel P'],
        selector: 'body[data-notebook="notebooks"]',
      });
      menu.fileMenu.addGroup([{ command: PRINT_COMMAND }], 10);
    },
  };
}

async function exportReport(
  notebook: unknown,
  path: string,
  { shell, serviceManager: { contents } }: Application,
  deliver: Deliver,
): Promise<void> {
  if (await refuseWhileRunning(shell, path, getSharedModule)) return;
  const { Notification } = await getSharedModule<Notifications>('@jupyterlab/apputils');
  const name = path.replace(/^.*\/|\.ipynb$/g, '');
  const progress = Notification.emit('Preparing the report…', 'in-progress', { autoClose: false });
  try {
    const { createReport } = (await import(
      new URL('report.js', base).href
    )) as typeof import('./html-report.js');
    const { content, warnings } = await createReport(notebook as Notebook, {
      name,
      draw,
      readImage: (image) => readImage(contents, path, image),
    });
    deliver(content, name);
    if (warnings.length > 0) void showMessages(`${name} was exported with warnings`, warnings);
  } catch (error) {
    void showMessages(`${name} could not be exported`, [(error as Error).message]);
  } finally {
    Notification.dismiss(progress);
  }
}

/** Uses a dialog, because a notification cuts its text short. */
async function showMessages(title: string, messages: readonly string[]): Promise<void> {
  const { Dialog, showDialog } = await getSharedModule<Notifications>('@jupyterlab/apputils');
  const { Widget } = await getSharedModule<{ Widget: new (options: object) => object }>('@lumino/widgets');
  const node = document.createElement('div');
  node.append(...messages.map((textContent) => Object.assign(document.createElement('p'), { textContent })));
  await showDialog({ title, body: new Widget({ node }), buttons: [Dialog.okButton()] });
}

async function readImage(contents: Contents, notebookPath: string, image: string): Promise<Uint8Array> {
  const path = contents.resolvePath(notebookPath.replace(/[^/]*$/, ''), image);
  const { format, content } = await contents.get(path, { content: true });
  if (format !== 'base64') return new TextEncoder().encode(String(content));
  return Uint8Array.from(atob(content as string), (character) => character.charCodeAt(0));
}

/** Prints from a hidden frame, which unlike a new tab is not subject to pop-up blocking. */
function printPage(html: string): void {
  // Browsers differ in when printing ends, so a frame stays until the next one replaces it.
  const id = 'quorumlab-print';
  document.getElementById(id)?.remove();
  const frame = Object.assign(document.createElement('iframe'), { id, srcdoc: html });
  frame.sandbox.add('allow-modals', 'allow-same-origin');
  frame.style.cssText = 'position:absolute;visibility:hidden;width:0;height:0;border:0';
  frame.onload = () => frame.contentWindow?.print();
  document.body.append(frame);
}

function downloadPage(html: string, name: string): void {
  const href = URL.createObjectURL(new Blob([html], { type: 'text/html' }));
  Object.assign(document.createElement('a'), { href, download: `${name}.html` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
