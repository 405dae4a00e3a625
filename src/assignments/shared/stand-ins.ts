/** Lets `todo()` return a value for one call of an answer, so that a check can see the parts around it. */

export interface StandIns {
  /** How many calls of `todo()` return. Later ones throw as usual, which also ends a loop around one. */
  readonly count: number;
  /** Whether they return undefined instead of a symbol. A symbol throws in arithmetic, so nothing is computed from it. */
  readonly isBlank: boolean;
}

let current: StandIns | null = null;

/** Returns the stand-ins in force, which the grader passes on to an answer in the sandbox. */
export const getStandIns = (): StandIns | null => current;

export function withStandIns<Result>(standIns: StandIns | null, call: () => Result): Result {
  const before = current;
  current = standIns;
  try {
    return call();
  } finally {
    current = before;
  }
}

/** Uses up one stand-in. Returns null if there is none. */
export function takeStandIn(): { readonly value: unknown } | null {
  if (current === null || current.count === 0) return null;
  current = { ...current, count: current.count - 1 };
  return { value: current.isBlank ? undefined : Symbol('todo()') };
}
