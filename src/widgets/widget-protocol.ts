import { getKernel } from '../jupyter/kernel-bridge.js';
import type { Comm, CommBridge, CommMessage } from '../jupyter/kernel-contract.js';
import { type Packed, pack, putBytes, type StateMessage, toStateMessage } from './serialize-state.js';

/*
 * The kernel's end of the Jupyter widget protocol: a comm with the target `jupyter.widget` that carries state updates.
 * https://github.com/jupyter-widgets/ipywidgets/blob/main/packages/schema/messages.md
 */

/** Callbacks for messages from the page. */
export interface PageListener {
  onUpdate(values: ReadonlyMap<string, Packed>): void;
  onMessage(content: unknown, buffers: readonly Uint8Array[]): void;
  onUnknownKey(key: string): void;
}

/** The open widgets by model id. A reloaded page requests their state. */
const live = new Map<string, WidgetComm>();
const controlled = new WeakSet<CommBridge>();

/** The supported versions of the anywidget front end. requirements.txt pins one. */
const ANYWIDGET = '~0.11.0';

/** Updates are coalesced for this long, so that a fast loop sends about 50 messages a second. */
const WINDOW_MS = 20;

export class WidgetComm {
  readonly #fixed: readonly (readonly [string, Packed])[];
  readonly #values: ReadonlyMap<string, Packed>;
  readonly #page: PageListener;
  readonly #pending = new Set<string>();
  #comm: Comm | undefined;
  #sentAt = Number.NEGATIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param values the widget's state, which this class reads but never changes */
  constructor(esm: string, css: string, values: ReadonlyMap<string, Packed>, page: PageListener) {
    this.#values = values;
    this.#page = page;
    this.#fixed = Object.entries({
      _model_module: 'anywidget',
      _model_name: 'AnyModel',
      _model_module_version: ANYWIDGET,
      _view_module: 'anywidget',
      _view_name: 'AnyView',
      _view_module_version: ANYWIDGET,
      _view_count: null,
      // The page keeps one style sheet per id.
      _anywidget_id: `quorumlab-${crypto.randomUUID()}`,
      _esm: esm,
      _css: css,
    }).map(([key, value]) => [key, pack(key, 'widget', value)]);
  }

  /** Opens the comm if necessary and returns its model id, or undefined outside a notebook. */
  open(): string | undefined {
    const comms = getKernel()?.comms;
    if (this.#comm?.isOpen || !comms) return this.#comm?.id;
    registerControlComm(comms);
    const { buffers, ...data } = this.serialize();
    const comm = comms.open('jupyter.widget', { data, metadata: { version: '2.1.0' }, buffers });
    comm.onMessage((received) => this.#receive(received));
    comm.onClose(() => live.delete(comm.id));
    live.set(comm.id, this);
    this.#pending.clear();
    this.#comm = comm;
    return comm.id;
  }

  /** Sends the values of `keys` to the page, immediately or with the next batch. */
  queueUpdate(keys: Iterable<string>): void {
    if (!this.#comm?.isOpen) return;
    for (const key of keys) this.#pending.add(key);
    const early = this.#sentAt + WINDOW_MS - performance.now();
    if (early <= 0) this.#flush();
    else this.#timer ??= setTimeout(() => this.#flush(), early);
  }

  /** Sends a custom message to the module, if the comm is open. */
  send(content: unknown, buffers: readonly Uint8Array[]): void {
    if (!this.#comm?.isOpen) return;
    this.#flush();
    this.#comm.send({ method: 'custom', content }, { buffers });
  }

  close(): void {
    if (this.#comm) live.delete(this.#comm.id);
    this.#comm?.close();
  }

  /** Returns the full state, from which a page can recreate the model. */
  serialize(): StateMessage {
    return toStateMessage([...this.#fixed, ...this.#values]);
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const keys = [...this.#pending];
    this.#pending.clear();
    if (keys.length === 0) return;
    this.#update('update', toStateMessage(keys.map((key) => [key, this.#values.get(key) as Packed])));
  }

  #update(method: string, { buffers, ...rest }: StateMessage): void {
    if (!this.#comm?.isOpen) return;
    this.#sentAt = performance.now();
    this.#comm.send({ method, ...rest }, { buffers });
  }

  #receive({ data, buffers = [] }: CommMessage): void {
    const { method, state, buffer_paths, content } = Object(data);
    if (method === 'request_state') this.#update('update', this.serialize());
    else if (method === 'custom') this.#page.onMessage(content, buffers);
    else if (method === 'update') this.#applyUpdate(Object(state), buffer_paths, buffers);
  }

  #applyUpdate(state: Record<string, unknown>, paths: unknown, buffers: readonly Uint8Array[]): void {
    putBytes(state, paths, buffers);
    const set = new Map<string, Packed>();
    for (const [key, value] of Object.entries(state)) {
      if (this.#values.has(key)) set.set(key, pack(key, 'widget', value));
      else if (!key.startsWith('_')) this.#page.onUnknownKey(key);
    }
    if (set.size === 0) return;
    // Echo before any listener runs: the page ignores conflicting updates until it receives the echo.
    this.#update('echo_update', toStateMessage(set));
    // The page's values supersede unsent ones.
    for (const key of set.keys()) this.#pending.delete(key);
    this.#page.onUpdate(set);
  }
}

/** Registers the control comm, through which a reloaded page requests the state of all widgets. */
function registerControlComm(comms: CommBridge): void {
  if (controlled.has(comms)) return;
  controlled.add(comms);
  comms.register('jupyter.widget.control', (comm) => {
    comm.onMessage(({ data }) => {
      if (Object(data).method !== 'request_states') return;
      const all = [...live].map(([id, model]) => ({ id, ...model.serialize() }));
      const states = all.map(({ id, state }) => [
        id,
        { model_name: 'AnyModel', model_module: 'anywidget', model_module_version: ANYWIDGET, state },
      ]);
      comm.send(
        {
          method: 'update_states',
          states: Object.fromEntries(states),
          buffer_paths: all.flatMap(({ id, buffer_paths }) =>
            buffer_paths.map((path) => [id, 'state', ...path]),
          ),
        },
        { buffers: all.flatMap(({ buffers }) => buffers) },
      );
    });
  });
}
