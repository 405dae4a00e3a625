import { deepEqual, type Value } from '../../model/values/value.js';
import type { Violation } from '../refutation.js';
import type { Form } from './problem-parameters.js';

export interface Loyal {
  readonly id: number;
  readonly input: 0 | 1;
  readonly decisions: readonly Value[];
}

/**
 * Returns the condition that the loyal nodes violate, or null. `CoveringOptions.form` lists the conditions.
 *
 * @param isOver whether an undecided node will never decide
 * @param traitors the number of traitors
 */
export function findViolation(
  form: Form,
  loyal: readonly Loyal[],
  isOver: boolean,
  traitors: number,
): Violation | null {
  const isCommander = form === 'commander';
  const judged = loyal.filter(({ id }) => !isCommander || id !== 0);
  const agreement = isCommander ? 'IC1' : 'agreement';
  const decidedTwice = judged.find(({ decisions }) => decisions.length > 1);
  if (decidedTwice) {
    const all = decidedTwice.decisions.map(formatDecision).join(' and then ');
    return { condition: agreement, why: `Node ${decidedTwice.id} decides ${all}.` };
  }
  const decided = judged.filter(({ decisions }) => decisions.length > 0);
  const [first] = decided;
  const other = decided.find(({ decisions }) => !deepEqual(decisions[0], first?.decisions[0]));
  if (first && other) {
    const [one, two] = [first, other].map(({ decisions }) => formatDecision(decisions[0]));
    const why = `Nodes ${first.id} and ${other.id} are loyal, and decide ${one} and ${two}.`;
    return { condition: agreement, why };
  }
  const binding = isCommander ? loyal.filter(({ id }) => id === 0) : loyal;
  const inputs = new Set(binding.map(({ input }) => input));
  const [input] = inputs;
  const wrong = decided.find(({ decisions }) => decisions[0] !== input);
  if (inputs.size === 1 && wrong && (form !== 'weak' || traitors === 0)) {
    const given = isCommander
      ? `The loyal commander orders ${input}`
      : `All loyal nodes have the input ${input}`;
    const why = `${given}, and node ${wrong.id} decides ${formatDecision(wrong.decisions[0])}.`;
    return { condition: isCommander ? 'IC2' : 'validity', why };
  }
  const silent = judged.find(({ decisions }) => decisions.length === 0);
  return silent && isOver
    ? { condition: 'termination', why: `Node ${silent.id} is loyal and never decides.` }
    : null;
}

const formatDecision = (value: Value | undefined): string => JSON.stringify(value);
