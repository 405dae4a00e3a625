/** The part of anywidget's model that the front ends use: https://anywidget.dev/en/afm */
export interface Model<State> {
  get<Key extends keyof State>(key: Key): State[Key];
  set<Key extends keyof State>(key: Key, value: State[Key]): void;
  save_changes(): void;
  on(event: `change:${keyof State & string}`, listener: () => void): void;
  off(event: `change:${keyof State & string}`, listener: () => void): void;
}

/** The argument of a front end's `render` function. */
export interface RenderContext<State> {
  readonly model: Model<State>;
  readonly el: HTMLElement;
}

/** Creates a model for a page without a kernel. It updates `state` in place. */
export function createLocalModel<State>(state: State): Model<State> {
  const listeners = new Map<string, Set<() => void>>();
  return {
    get: (key) => state[key],
    set(key, value) {
      state[key] = value;
      for (const listener of listeners.get(`change:${String(key)}`) ?? []) listener();
    },
    save_changes() {},
    on: (event, listener) => void listeners.set(event, (listeners.get(event) ?? new Set()).add(listener)),
    off: (event, listener) => void listeners.get(event)?.delete(listener),
  };
}
