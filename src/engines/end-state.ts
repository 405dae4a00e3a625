import type { Local } from '../model/local-step.js';
import type { End, System } from '../model/system.js';
import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/** The end of a run, made from each node's last local state: outcomes are asked about this. */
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
 * Which outcomes an end belongs to.
 *
 * @throws ArgumentError where an outcome throws or does not answer true or false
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
 * Asks a user's function.
 *
 * @param what the name of the function in errors
 * @throws ArgumentError where it throws or does not answer true or false
 */
export function callPredicate<Asked extends readonly unknown[]>(
  what: string,
  question: (...asked: Asked) => unknown,
  ...asked: Asked
): boolean {
  let answer: unknown;
  try {
    answer = question(...asked);
  } catch (error) {
    throw new ArgumentError(`${what} threw ${String(error)}.`, { cause: error });
  }
  if (typeof answer === 'boolean') return answer;
  throw new ArgumentError(`${what} must answer true or false, but answered ${formatValue(answer)}.`);
}
