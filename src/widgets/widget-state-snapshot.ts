import type { Figure } from '../figures/core/figure.js';
import { displaySymbol, type MimeBundle } from '../jupyter/display.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import { type Widget, type WidgetOptions, widget } from './widget.js';

/** How the current state of a widget appears without a kernel. */
export interface StaticView<State> {
  /** The part of the state that the reader changes. */
  readonly input: keyof State & string;
  /** The caption in a report. */
  describe(state: State): string;
  /** The picture in a report; null if there is nothing to draw yet. */
  draw(state: State): Figure | null;
  /** The interactive version for slides and web pages. */
  html(state: State): string;
}

export type SnapshotWidget<State extends object> = Pick<
  Widget<State>,
  'get' | 'set' | 'on' | typeof displaySymbol
>;

/** A dragged slider or a held key is drawn once, when it has rested for this long. */
const DEBOUNCE_MS = 100;

/**
 * A widget whose output also holds a caption, an SVG and standalone HTML of its current state. The front-end module
 * must use `storeSnapshots`, which writes each new version into the notebook.
 */
export function snapshotWidget<State extends object>(
  options: WidgetOptions<State>,
  view: StaticView<State>,
): SnapshotWidget<State> {
  const live = widget<Record<string, unknown>>({ ...options, state: { ...options.state, snapshot: null } });
  const readState = (): State =>
    Object.fromEntries(Object.keys(options.state).map((key) => [key, live.get(key)])) as State;

  let revision = 0;

  async function renderCaption(state: State): Promise<MimeBundle> {
    return { ...(await live[displaySymbol]()), 'text/plain': view.describe(state) };
  }

  async function render(state: State): Promise<MimeBundle> {
    const bundle: MimeBundle = { ...(await renderCaption(state)), 'text/html': view.html(state) };
    if (!getKernel()?.comms) return bundle;
    try {
      const svg = await view.draw(state)?.svg();
      return svg === undefined ? bundle : { ...bundle, 'image/svg+xml': svg };
    } catch (error) {
      // The widget must stay usable, for example where quorumlab-export is not installed.
      return { ...bundle, 'text/plain': `${bundle['text/plain']} (No diagram: ${(error as Error).message})` };
    }
  }

  live.on(view.input, async () => {
    const current = ++revision;
    // Drawing takes time. A save in between gets the new caption, never an outdated picture.
    live.set({ snapshot: await renderCaption(readState()) });
    await new Promise((resolve) => setTimeout(resolve, DEBOUNCE_MS));
    if (current !== revision) return;
    const snapshot = await render(readState());
    if (current === revision) live.set({ snapshot });
  });

  const typed = live as unknown as Widget<State>;
  return {
    get: typed.get.bind(typed),
    set: typed.set.bind(typed),
    on: typed.on.bind(typed),
    [displaySymbol]: () => render(readState()),
  };
}
