import type { Model } from './model.js';

/*
 * Writes a widget's current state into the notebook's stored output. `update_display_data` cannot do this: it rebuilds
 * the widget under the player's pointer, and no longer reaches the cell once the page has been reloaded.
 */

const WIDGET_VIEW = 'application/vnd.jupyter.widget-view+json';

/** The MIME bundle of a widget's output. */
interface Snapshot {
  readonly [type: string]: unknown;
  readonly [WIDGET_VIEW]?: { readonly model_id: string };
}

interface Output {
  readonly data?: Snapshot;
  readonly metadata?: object;
}

/** The parts of JupyterLab's `INotebookModel` that are used here. Only code cells have the two methods. */
interface NotebookModel {
  dirty: boolean;
  readonly sharedModel: {
    readonly cells: readonly {
      getOutputs?(): Output[];
      updateOutputs?(start: number, end: number, outputs: Output[], origin: string): void;
    }[];
  };
}

interface LabModel extends Model<{ snapshot: Snapshot | null }> {
  readonly widget_manager?: {
    readonly context?: { readonly ready: Promise<void>; readonly model: NotebookModel };
  };
}

/** An anywidget `initialize` hook. It does nothing in a front end that is not built on JupyterLab. */
export function storeSnapshots({ model }: { readonly model: LabModel }): void {
  const context = model.widget_manager?.context;
  if (!context?.ready) return;
  const store = (): void => {
    const snapshot = model.get('snapshot');
    if (snapshot) replaceOutputs(context.model, snapshot);
  };
  model.on('change:snapshot', store);
  // After a reload, the kernel may have moves that were never saved.
  void context.ready.then(store);
}

function replaceOutputs(notebook: NotebookModel, snapshot: Snapshot): void {
  const id = snapshot[WIDGET_VIEW]?.model_id;
  if (id === undefined) return;
  for (const cell of notebook.sharedModel.cells) {
    for (const [index, output] of (cell.getOutputs?.() ?? []).entries()) {
      const { data, metadata } = output;
      if (data?.[WIDGET_VIEW]?.model_id !== id) continue;
      // Until the kernel has drawn the new state, the previous one keeps the output playable.
      const next: Snapshot = { 'text/html': data['text/html'], ...snapshot };
      if (['text/plain', 'text/html', 'image/svg+xml'].every((type) => data[type] === next[type])) continue;
      const played = { ...output, data: next, metadata: { ...metadata, quorumlab_played: true } };
      // With this origin JupyterLab changes the document without rendering the output again.
      cell.updateOutputs?.(index, index + 1, [played], 'silent-change');
      notebook.dirty = true;
    }
  }
}

/**
 * Announces a move in a game without a kernel. jupyterlab/stored-widget-plugin.js writes it into the output, and other pages ignore it.
 *
 * @param el the element into which the game is rendered
 * @param state the new value of its attribute `data-ql-KIND`
 */
export function dispatchMove(el: HTMLElement, state: object, caption: string): void {
  el.dispatchEvent(new CustomEvent('quorumlab:move', { bubbles: true, detail: { state, caption } }));
}
