import { html, setText } from './dom.js';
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
      const { data } = output;
      if (data?.[WIDGET_VIEW]?.model_id !== id) continue;
      // Until the kernel has drawn the new state, the previous one keeps the output playable.
      const next: Snapshot = { 'text/html': data['text/html'], ...snapshot };
      if (['text/plain', 'text/html', 'image/svg+xml'].every((type) => data[type] === next[type])) continue;
      // With this origin JupyterLab changes the document without rendering the output again.
      cell.updateOutputs?.(index, index + 1, [{ ...output, data: next }], 'silent-change');
      notebook.dirty = true;
    }
  }
}

const UNSAVED_MOVES = 'These moves are not saved. To keep a game, run this cell first, and then play.';

/**
 * Makes a game that is played from its stored output say, once it has ended, that the notebook does not keep it. A page
 * that is not an open notebook has no cell to run, and shows nothing.
 *
 * @param el the element into which the game is rendered
 * @param input the part of the state that a move changes
 */
export function warnOfUnsavedMoves<State>(
  el: HTMLElement,
  model: Model<State>,
  input: keyof State & string,
): void {
  if (!el.closest('.jp-NotebookPanel')) return;
  const warning = html('div', 'ql-unsaved');
  warning.setAttribute('role', 'status');
  warning.style.cssText = 'padding: 0 8px; font: italic 14px / 21px var(--jp-content-font-family)';
  el.after(warning);
  model.on(`change:${input}`, () => {
    if (el.querySelector('.won, .over')) setText(warning, UNSAVED_MOVES);
  });
}
