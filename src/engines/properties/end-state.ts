/*
 * Calls the user's predicates for the engines, and turns their mistakes into clear errors. A predicate sees an `End`,
 * which has each node's state and decisions, but no messages. An *outcome* is a named predicate of a system, which is
 * evaluated when a run is over. A property (`properties.ts`) gets an `End` too, despite the name, for states in the
 * middle of a run.
 */

import type { Local } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatThrown } from '../../util/arguments/user-values.js';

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
 * Calls an outcome with the system as its second argument. A helper such as `(end, quorum?: number) => …` has that parameter for
 * another purpose, so the answer of a function that reads no field of the system is the one that it gives without it.
 */
export function callOutcome(system: System, name: string, end: End): unknown {
  const holds = system.outcomes[name];
  if (holds === undefined || holds.length === 1) return holds?.(end);
  let isRead = false;
  const get = (target: System, field: string | symbol): unknown => {
    isRead ||= Object.hasOwn(target, field);
    return Reflect.get(target, field);
  };
  try {
    const answer = holds(end, new Proxy(system, { get }));
    return isRead ? answer : holds(end);
  } catch (error) {
    try {
      if (!isRead) return holds(end);
    } catch {
      // The first error says more, as when `inputs` is misspelt.
    }
    throw error;
  }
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
  const answers = Object.keys(system.outcomes).map((name) => [
    name,
    callPredicate(`The outcome '${name}'`, callOutcome, system, name, end),
  ]);
  return Object.fromEntries(answers);
}

const NULL_STATE_ADVICE =
  ' The `state` of a node that has not started is null, so read its fields with `?.`, as in node.state?.leader.';

function hasUnstartedNode(argument: unknown): boolean {
  const nodes = (argument as Partial<End> | null | undefined)?.nodes;
  return Array.isArray(nodes) && nodes.some(({ state }) => state === null);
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
    const advice =
      error instanceof TypeError && /null/.test(error.message) && args.some(hasUnstartedNode)
        ? NULL_STATE_ADVICE
        : '';
    throw new ArgumentError(`${what} threw ${formatThrown(error)}.${advice}`, { cause: error });
  }
  if (typeof answer === 'boolean') return answer;
  throw new ArgumentError(`${what} must return true or false, but returned ${formatValue(answer)}.`);
}
