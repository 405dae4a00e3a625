/** Saves the open notebooks when a cell is about to read their files, as `myPoints()` does. See kernel/src/protocol/save-requests.ts. */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 * @returns {Promise<object>}
 */
export async function createSaveRequestPlugin(name, getSharedModule) {
  const { KernelMessage } = await getSharedModule('@jupyterlab/services');
  /** The contexts of the open notebooks. @type {Set<Lab>} */
  const contexts = new Set();

  /**
   * @param {Lab} sessionContext
   * @param {Lab} message
   */
  async function answer(sessionContext, { header, parent_header, content }) {
    const kernel = sessionContext.session?.kernel;
    // Another tab on the same kernel hears the request too, but does not have the cell's outputs.
    if (header.msg_type !== 'save_request' || parent_header.session !== kernel?.clientId) return;
    // A save that is under way clears `dirty`, even if outputs have arrived since it began.
    const isDue = (/** @type {Lab} */ context) =>
      context.model.dirty || context.sessionContext === sessionContext;
    const due = [...contexts].filter((context) => context.contentsModel?.writable && isDue(context));
    // A save reports its own failure.
    await Promise.allSettled(due.map((context) => context.save()));
    if (kernel.isDisposed) return;
    const reply = { msgType: 'save_reply', channel: 'shell', session: kernel.clientId, content };
    // The kernel sends nothing back, so the future is disposed of at once.
    kernel.sendShellMessage(KernelMessage.createMessage(reply)).dispose();
  }

  return {
    id: `${name}:save-requests`,
    description: 'Saves the open notebooks when the kernel asks for it.',
    autoStart: true,
    activate(/** @type {Lab} */ app) {
      app.docRegistry.addWidgetExtension('Notebook', {
        createNew(/** @type {Lab} */ { context }) {
          // A notebook may have several views.
          if (contexts.has(context)) return;
          contexts.add(context);
          context.disposed.connect(() => contexts.delete(context));
          context.sessionContext.iopubMessage.connect(answer);
        },
      });
    },
  };
}
