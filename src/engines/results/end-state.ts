import type { Local } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { formatThrown } from '../../util/user-values.js';

/** Builds the value that outcomes are evaluated on, from each node's final local state. */
export function buildEnd(system: System, locals: readonly Local[]): End {
  return {
    nodes: locals.map(({ state, decisions, up }, node) => ({
      state,
      decided: decisions[0],
      decisions,
      crashed: !up,
      byzantine: node in system.faults.byzantine,
    })),
  };
}

/**
 * Evaluates every outcome of the system.
 *
 * @throws ArgumentError if an outcome throws or does not return a boolean
 */
export function evaluateOutcomes<Outcome extends string>(
  system: System<Outcome>,
  end: End,
): { [name in Outcome]: boolean } {
  const answers = Object.entries(system.outcomes).map(([name, holds]) => [
    name,
    callPredicate(`The outcome '${name}'`, holds as (end: End) => unknown, end),
  ]);
  return Object.fromEntries(answers);
}

/**
 * Calls a user's predicate.
 *
 * @param what names the predicate in error messages
 * @throws ArgumentError if it throws or does not return a boolean
 */
export function callPredicate<Args extends readonly unknown[]>(
  what: string,
  predicate: (...args: Args) => unknown,
  ...args: Args
): boolean {
  let answer: unknown;
  try {
    answer = predicate(...args);
  } catch (error) {
    throw new ArgumentError(`${what} threw ${formatThrown(error)}.`, { cause: error });
  }
  if (typeof answer === 'boolean') return answer;
  throw new ArgumentError(`${what} must return true or false, but returned ${formatValue(answer)}.`);
}
