/* Lets the results of engines display themselves in a cell, although the engines cannot import the figures. */
import { markAsCache } from '../algorithms/memoize.js';

export type ResultKind =
  | 'attack'
  | 'compare'
  | 'defeat'
  | 'error'
  | 'evidence'
  | 'explore'
  | 'fuzz'
  | 'tolerance';

/** Returns the MIME bundle of a result. `context` is whatever the engine passed to `attachDisplay`. */
type Renderer = (result: never, context: never) => unknown;

let renderers: Readonly<Record<ResultKind, Renderer>> | undefined;

export function setResultRenderers(given: Readonly<Record<ResultKind, Renderer>>): void {
  renderers = given;
}

interface Search {
  readonly kind: 'explore' | 'fuzz';
  readonly result: object;
  readonly context: unknown;
}

/** The search behind each verdict, whose scope and warnings a cell shows with the verdict. */
export const searchesByVerdict = markAsCache(new WeakMap<object, Search>());

/** Gives `result` a display method, if renderers are set. It is not enumerable, so the result stays plain data. */
export function attachDisplay<Result extends object>(
  kind: ResultKind,
  result: Result,
  context?: unknown,
): Result {
  const render = renderers?.[kind];
  if (!render) return result;
  if (kind === 'explore' || kind === 'fuzz') {
    const search = { kind, result, context };
    for (const verdict of Reflect.get(result, 'properties') as object[])
      searchesByVerdict.set(verdict, search);
  }
  return Object.defineProperty(result, Symbol.for('Jupyter.display'), {
    value: () => render(result as never, context as never),
  });
}

/** The rows of `compare` behind a figure or table, and the columns that it shows. Each row of a figure is a key too. */
export const evidenceRows = markAsCache(new WeakMap<object, readonly object[]>());
export const evidenceColumns = markAsCache(new WeakMap<object, readonly string[]>());

/** Makes a cell show below `result` what was run for the rows of `compare` that it is made of. */
export function attachEvidence<Result extends object>(
  result: Result,
  rows: readonly object[],
  shown: readonly string[] = ['success'],
): Result {
  for (const key of [result, ...((result as { rows?: object[] }).rows ?? [])]) {
    evidenceRows.set(key, rows);
    evidenceColumns.set(key, shown);
  }
  return attachBelow('evidence', result, rows, shown);
}

/** Makes a cell show a further output below `result`, if renderers are set. */
export function attachBelow<Result extends object>(
  kind: ResultKind,
  result: Result,
  subject: unknown,
  context?: unknown,
): Result {
  const render = renderers?.[kind];
  if (!render) return result;
  return Object.defineProperty(result, Symbol.for('quorumlab.display.below'), {
    value: () => render(subject as never, context as never),
    configurable: true,
  });
}
