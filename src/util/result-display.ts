/* Lets the results of engines display themselves in a cell, although the engines cannot import the figures. */

export type ResultKind = 'compare' | 'defeat' | 'error' | 'explore' | 'fuzz' | 'tolerance';

/** Returns the MIME bundle of a result. `context` is whatever the engine passed to `attachDisplay`. */
type Renderer = (result: never, context: never) => unknown;

let renderers: Readonly<Record<ResultKind, Renderer>> | undefined;

export function setResultRenderers(given: Readonly<Record<ResultKind, Renderer>>): void {
  renderers = given;
}

/** Gives `result` a display method, if renderers are set. It is not enumerable, so the result stays plain data. */
export function attachDisplay<Result extends object>(
  kind: ResultKind,
  result: Result,
  context?: unknown,
): Result {
  const render = renderers?.[kind];
  if (!render) return result;
  return Object.defineProperty(result, Symbol.for('Jupyter.display'), {
    value: () => render(result as never, context as never),
  });
}
