import { isMuted } from './mute-console.js';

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
