import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/**
 * Validates the option `names`, which defaults to `node 0`, `node 1`, …
 *
 * @throws ArgumentError unless there is one string per node
 */
export function resolveNodeNames(nodes: number, names: readonly string[] | undefined): readonly string[] {
  if (names === undefined) return Array.from({ length: nodes }, (_, node) => `node ${node}`);
  if (Array.isArray(names) && names.length === nodes && names.every((name) => typeof name === 'string')) {
    return names;
  }
  throw new ArgumentError(
    `\`names\` must be an array of ${nodes} strings, one per node, but is ${formatValue(names)}.`,
  );
}
