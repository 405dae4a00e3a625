import { isMuted } from '../side-effects/mute-console.js';

/** Warnings printed since the cell last yielded, so that a loop or a sweep prints each once. */
const printed = new Set<string>();

/**
 * Prints a warning under the running notebook cell, and returns it. A cell usually shows one verdict or a plot, so the
 * result's `warning` alone would go unseen. Outside a notebook, nothing is printed.
 */
export function warnInCell(warning: string | null): string | null {
  const isInNotebook = Reflect.get(globalThis, Symbol.for('quorumlab.kernel')) !== undefined;
  if (warning !== null && isInNotebook) printWarning(warning);
  return warning;
}

/** Prints a warning in a cell or a script, once for a loop. */
export function printWarning(warning: string): void {
  if (isMuted() || printed.has(warning)) return;
  printed.add(warning);
  void Promise.resolve().then(() => printed.clear());
  console.warn(`Warning: ${warning}`);
  collected?.add(`Warning: ${warning}`);
}

/**
 * Returns a function that gives the running cell's own value, which `create` makes at its first use. In a script, a value lasts until the
 * program next yields, so that it spans a loop, but not the life of a server.
 */
export function keepPerCell<Value>(create: () => Value): () => Value {
  const values = new WeakMap<object, Value>();
  return () => {
    const cell = Reflect.get(globalThis, Symbol.for('quorumlab.kernel'))?.getCell?.() ?? globalThis;
    if (!values.has(cell)) {
      values.set(cell, create());
      if (cell === globalThis) void Promise.resolve().then(() => values.delete(cell));
    }
    return values.get(cell) as Value;
  };
}

let collected: Set<string> | null = null;

/** Runs `work`, and adds the warnings that it prints to `lines`. */
export function collectWarnings<Result>(lines: Set<string>, work: () => Result): Result {
  collected = lines;
  try {
    return work();
  } finally {
    collected = null;
  }
}
