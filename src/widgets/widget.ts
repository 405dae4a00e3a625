import { type Displayable, displaySymbol, type MimeBundle } from '../jupyter/display.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import {
  checkFunction,
  checkOptionNames,
  checkString,
  formatValue,
  isRecord,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { requireOwnCell } from '../util/cells/require-own-cell.js';
import { withErrorBoundary } from './error-boundary.js';
import { isSamePacked, type Packed, pack, unpack } from './serialize-state.js';
import { WidgetComm } from './widget-protocol.js';

/** Options of {@link widget}. */
export interface WidgetOptions<State extends object> {
  /** The source of an ES module whose default export has `render({ model, el })`: https://anywidget.dev/en/afm */
  readonly esm: string;
  /** The initial state, shared by the kernel and the page: JSON values and Uint8Arrays, by key. */
  readonly state: State;
  /** The widget's style sheet. */
  readonly css?: string;
  /** The text shown where the widget cannot be rendered. Default: a summary of the state. */
  readonly about?: string;
}

/** An interactive cell output. A module in the page renders it and shares its state with the kernel. */
export interface Widget<State extends object> extends Displayable {
  /** Returns the current value of `key`. The value is frozen; use `set` to change it. */
  get<Key extends keyof State & string>(key: Key): State[Key];
  /** Updates the state in both the kernel and the page. */
  set(changes: Partial<State>): void;
  /** Calls `changed` when either side changes `key`. Returns a function that removes the listener. */
  on<Key extends keyof State & string>(key: Key, changed: (value: State[Key]) => void): () => void;
  /** Calls `changed` once per update, with all changed keys. Returns a function that removes the listener. */
  on(changed: (changes: Partial<State>) => void): () => void;
  /** Sends a JSON value to the module's `model.on('msg:custom', …)`. Does nothing unless the widget is displayed. */
  send(content: unknown, buffers?: readonly Uint8Array[]): void;
  /** Calls `listener` for each `model.send(content)` in the module. Returns a function that removes the listener. */
  onMessage(listener: (content: unknown, buffers: readonly Uint8Array[]) => void): () => void;
  /** Removes the widget from the page. Displaying it again creates a new view with the same state. */
  close(): void;
}

/**
 * Creates an interactive widget. A module in the page renders it and handles input, and the cell does the computing.
 * Both share `state` and are notified of changes. Display it as a cell's last expression or with `show`. Outside a live
 * notebook, it appears as text.
 *
 * The module follows the anywidget specification, so it also works in other pages: `model.get('loss')`,
 * `model.set('loss', 0.3)` followed by `model.save_changes()`, and `model.on('change:svg', …)`. Binary values arrive
 * there as DataViews.
 *
 * @throws ArgumentError if `esm` has no default export, or `state` has a reserved key or a value that is neither JSON
 *   nor a Uint8Array
 * @example
 * import { paxosRound, show, widget } from 'quorumlab';
 * const round = widget({
 *   esm: `export default { render({ model, el }) {
 *     const slider = Object.assign(document.createElement('input'), { type: 'range', max: 1, step: 0.01 });
 *     const text = document.createElement('p');
 *     const draw = () => {
 *       slider.value = model.get('loss');
 *       text.textContent = 'success: ' + model.get('success').toFixed(3);
 *     };
 *     slider.oninput = () => { model.set('loss', Number(slider.value)); model.save_changes(); };
 *     for (const key of ['loss', 'success']) model.on('change:' + key, draw);
 *     el.append(slider, text);
 *     draw();
 *   } }`,
 *   state: { loss: 0, success: 1 },
 * });
 * round.on('loss', (loss) => round.set({ success: paxosRound({ loss }).exact.success }));
 * show(round);
 * round.set({ loss: 1 });
 * round.get('success')   // 0
 */
export function widget<State extends object>(options: WidgetOptions<State>): Widget<State> {
  checkOptionNames('widget()', options, ['esm', 'state', 'css', 'about']);
  const { esm, state, css, about } = options;
  checkString('esm of widget()', esm);
  if (!/\bexport\s+default\b|\bas\s+default\b|\bexport\s*\{\s*default\b/.test(esm)) {
    throw new ArgumentError(
      `\`esm\` of widget() must be the source of an ES module with \`export default { render({ model, el }) { … } }\`, but is ${formatValue(esm)}.`,
    );
  }
  for (const [name, given] of Object.entries({ css, about })) {
    if (given !== undefined) checkString(`${name} of widget()`, given);
  }
  requireOwnCell('creates a game or another widget');
  const values = packAll('`state` of widget()', state);
  return new SharedState(esm, css ?? '', about, values) as unknown as Widget<State>;
}

/** State keys that the front end reserves. */
const RESERVED_KEYS = ['layout', 'tabbable', 'tooltip'];

type Handler = (...given: never[]) => void;

/** The untyped implementation of `Widget`. */
class SharedState implements Displayable {
  readonly #values: Map<string, Packed>;
  readonly #about: string | undefined;
  readonly #comm: WidgetComm;
  readonly #byKey = new Map<string, Set<Handler>>();
  readonly #onAnyChange = new Set<Handler>();
  readonly #messages = new Set<Handler>();

  constructor(esm: string, css: string, about: string | undefined, values: Map<string, Packed>) {
    this.#values = values;
    this.#about = about;
    this.#comm = new WidgetComm(withErrorBoundary(esm), css, values, {
      onUpdate: (given) => this.#notify(this.#store(given)),
      onMessage: (content, buffers) => emit(this.#messages, content, buffers),
      onUnknownKey: (key) =>
        console.warn(this.#unknownKeyMessage(key, 'The page tried to set it, and the update was ignored.')),
    });
  }

  get(key: string): unknown {
    return unpack(this.#values.get(this.#checkKey(key)) as Packed);
  }

  set(changes: object): void {
    const given = packAll('The argument of widget.set', changes);
    for (const key of given.keys()) this.#checkKey(key);
    const changed = this.#store(given);
    this.#comm.queueUpdate(changed);
    this.#notify(changed);
  }

  on(...given: [key: string, changed: Handler] | [changed: Handler]): () => void {
    const changed = given.at(-1);
    checkFunction('The listener of widget.on', changed, "('loss', (loss) => …)");
    if (given.length < 2) return listen(this.#onAnyChange, changed as Handler);
    const key = this.#checkKey(given[0] as string);
    const listeners = this.#byKey.get(key) ?? new Set();
    this.#byKey.set(key, listeners);
    return listen(listeners, changed as Handler);
  }

  send(content: unknown, buffers: readonly Uint8Array[] = []): void {
    this.#comm.send(pack('content', 'widget.send', content).data, buffers);
  }

  onMessage(listener: Handler): () => void {
    checkFunction('The listener of widget.onMessage', listener, '(content) => …');
    return listen(this.#messages, listener);
  }

  close(): void {
    this.#comm.close();
  }

  [displaySymbol](): MimeBundle {
    const model_id = this.#comm.open();
    const plainText = { 'text/plain': this.#about ?? this.#summarize() };
    if (model_id === undefined) return plainText;
    const view = { version_major: 2, version_minor: 0, model_id };
    return { 'application/vnd.jupyter.widget-view+json': view, ...plainText };
  }

  /** Stores the values that differ from the current ones, and returns their keys. */
  #store(given: ReadonlyMap<string, Packed>): string[] {
    const changed = [...given].filter(
      ([key, value]) => !isSamePacked(value, this.#values.get(key) as Packed),
    );
    for (const [key, value] of changed) this.#values.set(key, value);
    return changed.map(([key]) => key);
  }

  #notify(keys: readonly string[]): void {
    if (keys.length === 0) return;
    for (const key of keys) emit(this.#byKey.get(key) ?? [], this.get(key));
    emit(this.#onAnyChange, Object.fromEntries(keys.map((key) => [key, this.get(key)])));
  }

  #checkKey(key: string): string {
    if (this.#values.has(key)) return key;
    throw new ArgumentError(this.#unknownKeyMessage(key, ''));
  }

  #unknownKeyMessage(key: string, more: string): string {
    const names =
      this.#values.size > 0 ? `Its keys are ${[...this.#values.keys()].join(', ')}` : 'It is empty';
    return `The state of this widget has no key ${formatValue(key)}. ${names}. ${more}`.trim();
  }

  #summarize(): string {
    const pairs = [...this.#values.keys()].map((key) => `${key}: ${formatValue(this.get(key))}`);
    return `A widget with ${pairs.length > 0 ? pairs.join(', ') : 'no state'}`;
  }
}

function packAll(what: string, values: unknown): Map<string, Packed> {
  if (!isRecord(values) || ArrayBuffer.isView(values)) {
    throw new ArgumentError(
      `${what} must be an object such as { loss: 0.2 }, but is ${formatValue(values)}.`,
    );
  }
  return new Map(
    Object.entries(values).map(([key, value]) => {
      if (key.startsWith('_') || RESERVED_KEYS.includes(key)) {
        throw new ArgumentError(
          `A widget's state cannot have the key '${key}'. The front end reserves ${RESERVED_KEYS.join(', ')} and keys that begin with _, so choose another name.`,
        );
      }
      return [key, pack(key, 'widget', value)];
    }),
  );
}

/** Adds a listener, bound to the running cell, and returns a function that removes it. */
function listen(handlers: Set<Handler>, handler: Handler): () => void {
  const own = getKernel()?.comms?.guarded(handler) ?? ((...given: never[]) => handler(...given));
  handlers.add(own);
  return () => void handlers.delete(own);
}

function emit(handlers: Iterable<Handler>, ...given: unknown[]): void {
  // Iterate over a copy, since a handler may remove listeners.
  for (const handler of [...handlers]) (handler as (...all: unknown[]) => void)(...given);
}
