/**
 * Opens the tab of File > Save and Export Notebook As, which downloads the file and shows the export's warnings or error.
 * WebKit blocks a tab that is opened after waiting for a save, and JupyterLab does not notice. While a cell runs, no report is exported.
 */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {{ format: string, path: string, exporterOptions?: { download?: boolean, sanitizeHtml?: boolean } }} ExportOptions */

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 * @returns {Promise<object>}
 */
export async function createExportPlugin(name, getSharedModule) {
  const { Dialog, showDialog } = await getSharedModule('@jupyterlab/apputils');
  const { PageConfig } = await getSharedModule('@jupyterlab/coreutils');
  const { NbConvertManager } = await getSharedModule('@jupyterlab/services');

  /** @type {Lab} */
  let shell;

  /** @param {ExportOptions} options */
  async function exportAs({ format, path, exporterOptions: { download, sanitizeHtml } = {} }) {
    if (await refuseWhileRunning(shell, path, getSharedModule)) return;
    const url = new URL(PageConfig.getNBConvertURL({ format, path, download }), location.href);
    if (sanitizeHtml) url.searchParams.set('sanitize_html', 'true');
    while (!openTab(url)) {
      const { button } = await showDialog({
        title: `Export ${path.split('/').at(-1)}`,
        body: 'The browser blocked the tab that downloads the file. Choose Export to open it. To skip this step, allow pop-ups for this page.',
        buttons: [Dialog.cancelButton(), Dialog.okButton({ label: 'Export' })],
        // A stray click beside the dialog would otherwise cancel the export.
        hasClose: false,
      });
      if (!button.accept) return;
    }
  }

  return {
    id: `${name}:export`,
    description:
      "Refuses an export while a cell runs, and offers a button when the browser blocks an export's tab.",
    autoStart: true,
    activate(/** @type {Lab} */ app) {
      shell = app.shell;
      // The site's subclass, which needs no tab, keeps its own method.
      NbConvertManager.prototype.exportAs = exportAs;
    },
  };
}

/**
 * Says so and returns true if a cell of the notebook at `path` is running or queued, because a report would lack its output.
 * @param {Lab} shell
 * @param {string} path
 * @param {(name: string) => Promise<Lab>} getSharedModule
 */
export async function refuseWhileRunning(shell, path, getSharedModule) {
  const isRunning = (/** @type {Lab} */ { context }) =>
    context?.path === path &&
    [...(context.model.cells ?? [])].some((cell) => cell.executionState === 'running');
  if (![...shell.widgets('main')].some(isRunning)) return false;
  const { Dialog, showDialog } = await getSharedModule('@jupyterlab/apputils');
  await showDialog({
    title: `${path.split('/').at(-1)} was not exported`,
    body: 'A cell is still running, so its output would be incomplete. Wait until no cell shows [*], or choose Kernel > Interrupt Kernel. Then export again.',
    buttons: [Dialog.okButton()],
  });
  return true;
}

/**
 * Opens a tab, and returns whether the browser allowed it.
 * @param {URL} url
 */
function openTab(url) {
  // With `noopener`, the result would be null even for a tab that opens.
  const tab = window.open(url, '_blank');
  if (tab) tab.opener = null;
  return tab !== null;
}
