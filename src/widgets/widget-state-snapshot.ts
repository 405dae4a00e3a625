import { escapeMarkup } from '../figures/core/format-text.js';
import type { Figure } from '../figures/figure/figure.js';
import { displaySymbol, type MimeBundle } from '../jupyter/display.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import { toSvgUrl } from '../util/text/svg-url.js';
import { type Widget, type WidgetOptions, widget } from './widget.js';

/** How the current state of a widget appears without a kernel. */
export interface StaticView<State> {
  /** The part of the state that the reader changes. */
  readonly input: keyof State & string;
  /** The caption in a report. */
  describe(state: State): string;
  /** The picture in a report, and wherever scripts do not run. */
  draw(state: State): Figure;
  /** The interactive version for slides and web pages. */
  html(state: State): string;
  /** Whether the player has won. JupyterLab copies such an output before "Start again", so its HTML must not lag. */
  isWon?(state: State): boolean;
}

export type SnapshotWidget<State extends object> = Pick<
  Widget<State>,
  'get' | 'set' | 'on' | typeof displaySymbol
>;

/** A dragged slider or a held key is drawn once, when it has rested for this long. */
const DEBOUNCE_MS = 100;

/**
 * Returns the last line of a widget's HTML: its picture, which removes itself where scripts run. Viewers prefer an output's HTML
 * to its SVG even if they run no scripts, so the HTML needs a copy.
 */
const embedPicture = (svg: string, alt: string): string => `
<img class="ql-still" alt="${escapeMarkup(alt)}" style="max-width:100%" src="${toSvgUrl(svg)}"><script>document.currentScript.previousElementSibling.remove()</script>`;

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

  async function renderPlayable(state: State): Promise<MimeBundle> {
    return { ...(await renderCaption(state)), 'text/html': view.html(state) };
  }

  async function addPicture(bundle: MimeBundle, state: State): Promise<MimeBundle> {
    if (!getKernel()?.comms) return bundle;
    try {
      const figure = view.draw(state);
      const svg = await figure.svg();
      const html = `${bundle['text/html']}${embedPicture(svg, figure.alt)}`;
      return { ...bundle, 'text/html': html, 'image/svg+xml': svg };
    } catch (error) {
      // The widget must stay usable, for example where quorumlab-export is not installed.
      return { ...bundle, 'text/plain': `${bundle['text/plain']} (No diagram: ${(error as Error).message})` };
    }
  }

  live.on(view.input, async () => {
    const current = ++revision;
    // Drawing takes time. A save in between gets the new caption, never an outdated picture.
    const renderAtOnce = view.isWon?.(readState()) ? renderPlayable : renderCaption;
    live.set({ snapshot: await renderAtOnce(readState()) });
    await new Promise((resolve) => setTimeout(resolve, DEBOUNCE_MS));
    if (current !== revision) return;
    const state = readState();
    const playable = await renderPlayable(state);
    if (current !== revision) return;
    // The first picture can take seconds, and a save in between must not lose the moves.
    live.set({ snapshot: playable });
    const snapshot = await addPicture(playable, state);
    if (current === revision && snapshot !== playable) live.set({ snapshot });
  });

  const typed = live as unknown as Widget<State>;
  return {
    get: typed.get.bind(typed),
    set: typed.set.bind(typed),
    on: typed.on.bind(typed),
    async [displaySymbol]() {
      const state = readState();
      return addPicture(await renderPlayable(state), state);
    },
  };
}
