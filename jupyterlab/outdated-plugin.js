/** Labels the outputs that were made from other lines than those on the page. The kernel finds them, and runs nothing. */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {import('../src/jupyter/kernel-contract.js').StampedCell} StampedCell */

const TITLE = 'Out of date.';
const ADVICE =
  ' This cell, or code above that it uses, has changed. Run this cell again. If it then warns you about a value, do what the warning says.';

/** Lets a burst of changes, such as a cell's outputs, end before the page is read. */
const DELAY_MS = 50;

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 */
export async function createOutdatedPlugin(name, getSharedModule) {
  const { KernelMessage } = await getSharedModule('@jupyterlab/services');
  const { Widget } = await getSharedModule('@lumino/widgets');
  /** @type {(kernel: Lab, cells: StampedCell[]) => Promise<{ ids?: string[] }>} */
  const ask = async (kernel, cells) => {
    // Another kernel may never reply.
    if ((await kernel.info).implementation !== 'quorumlab') return { ids: [] };
    const header = { msgType: 'outdated_request', channel: 'shell', session: kernel.clientId };
    const request = KernelMessage.createMessage({ ...header, content: { cells } });
    return (await kernel.sendShellMessage(request, true).done).content;
  };
  return {
    id: `${name}:outdated-outputs`,
    description: 'Labels the outputs that are out of date.',
    autoStart: true,
    activate(/** @type {Lab} */ app) {
      const setLabel = createLabeller(Widget);
      app.docRegistry.addWidgetExtension('Notebook', {
        createNew: (/** @type {Lab} */ panel) => keepLabelsCurrent(panel, ask, setLabel),
      });
    },
  };
}

/**
 * @param {Lab} panel
 * @param {(kernel: Lab, cells: StampedCell[]) => Promise<{ ids?: string[] }>} ask returns the cells to label, unless the kernel cannot tell
 * @param {(cell: Lab, isOutdated: boolean) => void} setLabel
 */
function keepLabelsCurrent({ content: notebook, context, sessionContext }, ask, setLabel) {
  /** @type {StampedCell[]} */
  let page = [];
  /** The page that the kernel judged last, as JSON, and its cells that were out of date. */
  let judged = { text: '', outdated: /** @type {StampedCell[]} */ ([]) };

  const showLabels = () => {
    const outdated = new Map(judged.outdated.map(({ id, stamps }) => [id, `${stamps}`]));
    // A cell that runs again loses its label at once, although the kernel is busy.
    for (const cell of notebook.widgets)
      setLabel(cell, outdated.get(cell.model.id) === `${listStamps(cell.model)}`);
  };

  const refresh = async () => {
    if (notebook.isDisposed) return;
    const cells = readPage(notebook, page);
    page = cells;
    showLabels();
    const text = JSON.stringify(cells);
    const kernel = sessionContext.session?.kernel;
    if (text === judged.text || !kernel || kernel.status === 'busy') return;
    const hasStamps = cells.some(({ stamps }) => stamps.length > 0);
    // A restart cancels the request. The new kernel's status then brings another refresh.
    const reply = hasStamps ? await ask(kernel, cells).catch(() => undefined) : { ids: [] };
    if (!reply || notebook.isDisposed || text !== JSON.stringify(page)) return;
    /** @type {string[] | undefined} */
    const ids = reply.ids;
    judged = { text, outdated: ids ? cells.filter(({ id }) => ids.includes(id)) : judged.outdated };
    showLabels();
  };

  let isScheduled = false;
  const schedule = () => {
    if (isScheduled) return;
    isScheduled = true;
    setTimeout(() => {
      isScheduled = false;
      void refresh();
    }, DELAY_MS);
  };
  for (const signal of [
    context.model.contentChanged,
    notebook.stateChanged,
    notebook.activeCellChanged,
    sessionContext.kernelChanged,
    sessionContext.statusChanged,
  ])
    signal.connect(schedule, notebook);
}

/**
 * Lists the code cells. The one that is being edited keeps its earlier text until the user leaves it, because half a line
 * would label all that depends on it.
 * @param {Lab} notebook
 * @param {StampedCell[]} earlier
 * @returns {StampedCell[]}
 */
function readPage({ model, mode, activeCell }, earlier) {
  const edited = earlier.find(({ id }) => mode === 'edit' && id === activeCell?.model.id);
  return [...model.cells]
    .filter(({ type }) => type === 'code')
    .map((cell) => {
      const stamps = listStamps(cell);
      // New outputs come from the present text.
      const isHeld = edited && edited.id === cell.id && `${edited.stamps}` === `${stamps}`;
      return { id: cell.id, source: isHeld ? edited.source : cell.sharedModel.getSource(), stamps };
    });
}

/**
 * @param {Lab} cell a cell's model
 * @returns {string[]}
 */
function listStamps({ outputs }) {
  const stamps = Array.from(
    { length: outputs?.length ?? 0 },
    (_, i) => outputs.get(i).metadata?.quorumlab_stamp,
  );
  return [...new Set(stamps.filter((stamp) => typeof stamp === 'string'))];
}

/**
 * Returns a function that adds or removes a cell's label. The label stands above the outputs, where it is seen even if a
 * figure fills the window. It is no output, so it is not saved.
 * @param {Lab} Widget Lumino's class
 */
function createLabeller(Widget) {
  /** @type {WeakMap<object, Lab>} */
  const labels = new WeakMap();
  return (/** @type {Lab} */ cell, /** @type {boolean} */ isOutdated) => {
    if (isOutdated === labels.has(cell)) return;
    if (!isOutdated) {
      labels.get(cell).dispose();
      labels.delete(cell);
      return;
    }
    const label = new Widget();
    label.addClass('ql-outdated');
    label.node.setAttribute('role', 'note');
    label.node.append(Object.assign(document.createElement('strong'), { textContent: TITLE }), ADVICE);
    labels.set(cell, label);
    // A cell that is far from the window has no output area yet.
    void cell.ready.then(() => {
      if (label.isDisposed || cell.isDisposed) return;
      const isOutput = (/** @type {Lab} */ part) => part.hasClass('jp-Cell-outputWrapper');
      cell.layout.insertWidget(cell.layout.widgets.findIndex(isOutput), label);
    });
  };
}
