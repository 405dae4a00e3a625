import { deepEqual, type Value } from '../../model/value.js';
import type { Violation } from '../refutation.js';
import type { Form } from './problem.js';

/** What has become of a loyal node. */
export interface Loyal {
  readonly id: number;
  readonly input: 0 | 1;
  readonly decisions: readonly Value[];
}

/**
 * Which condition the loyal nodes break, if they do.
 *
 * - `consensus`: all decide the same, and where all have the same input, that.
 * - `commander`: all lieutenants obey the same order (IC1), and that of the commander, where it is loyal (IC2).
 * - `weak`: as consensus, but where there is a traitor it does not matter what they agree on.
 *
 * @param isOver whether who has not decided never will
 * @param traitors how many there are
 */
export function findViolation(
  form: Form,
  loyal: readonly Loyal[],
  isOver: boolean,
  traitors: number,
): Violation | null {
  const isCommander = form === 'commander';
  const judged = loyal.filter(({ id }) => !isCommander || id !== 0);
  const same = isCommander ? 'IC1' : 'agreement';
  const fickle = judged.find(({ decisions }) => decisions.length > 1);
  if (fickle) {
    const all = fickle.decisions.map(text).join(' and then ');
    return { condition: same, why: `Node ${fickle.id} decides ${all}.` };
  }
  const decided = judged.filter(({ decisions }) => decisions.length > 0);
  const [first] = decided;
  const other = decided.find(({ decisions }) => !deepEqual(decisions[0], first?.decisions[0]));
  if (first && other) {
    const [one, two] = [first, other].map(({ decisions }) => text(decisions[0]));
    const why = `Nodes ${first.id} and ${other.id} are loyal, and decide ${one} and ${two}.`;
    return { condition: same, why };
  }
  const binding = isCommander ? loyal.filter(({ id }) => id === 0) : loyal;
  const inputs = new Set(binding.map(({ input }) => input));
  const [input] = inputs;
  const wrong = decided.find(({ decisions }) => decisions[0] !== input);
  if (inputs.size === 1 && wrong && (form !== 'weak' || traitors === 0)) {
    const given = isCommander
      ? `The loyal commander orders ${input}`
      : `All loyal nodes have the input ${input}`;
    const why = `${given}, and node ${wrong.id} decides ${text(wrong.decisions[0])}.`;
    return { condition: isCommander ? 'IC2' : 'validity', why };
  }
  const silent = judged.find(({ decisions }) => decisions.length === 0);
  return silent && isOver
    ? { condition: 'termination', why: `Node ${silent.id} is loyal and never decides.` }
    : null;
}

const text = (value: Value | undefined): string => JSON.stringify(value);
