import { deepEqual } from '../../model/value.js';
import type { Violation } from '../refutation.js';
import type { Configuration, Configurations } from './configurations.js';

/** Checks a configuration for a violation of agreement or validity. */
export function findViolation(all: Configurations, configuration: Configuration): Violation | null {
  const { inputs } = all.system;
  const decided = inputs.flatMap((_, node) =>
    all.decisions(configuration, node).map((value) => ({ node, value })),
  );
  const [first] = decided;
  if (first === undefined) return null;
  const text = JSON.stringify;
  const other = decided.find(({ value }) => !deepEqual(value, first.value));
  if (other) {
    const [one, two] = [text(first.value), text(other.value)];
    const why =
      first.node === other.node
        ? `Node ${first.node} decides ${one}, and then ${two}.`
        : `Nodes ${first.node} and ${other.node} decide ${one} and ${two}.`;
    return { condition: 'agreement', why };
  }
  if (inputs.some((input) => deepEqual(input, first.value))) return null;
  const why = `The inputs are ${inputs.join(', ')}, and node ${first.node} decides ${text(first.value)}.`;
  return { condition: 'validity', why };
}
