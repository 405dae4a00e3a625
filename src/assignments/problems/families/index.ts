import { formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import { isProblemFamily, type ProblemFamily } from '../family.js';
import { broadcastFamily } from './consistent-broadcast.js';
import { paxosFamily } from './paxos.js';
import { commitFamily } from './two-phase-commit.js';

export const BUILT_IN_FAMILIES: readonly ProblemFamily[] = [paxosFamily, commitFamily, broadcastFamily];

/**
 * Finds a family by name.
 *
 * @param exported the exports of a course's files
 * @throws ArgumentError unless exactly one family has the name
 */
export function findFamily(name: unknown, exported: readonly unknown[] = []): ProblemFamily {
  const families = [...BUILT_IN_FAMILIES, ...exported.filter(isProblemFamily)];
  const [family, another] = families.filter((one) => one.name === name);
  if (another !== undefined)
    throw new ArgumentError(`Two families of problems are named '${name}'. Give yours a different \`name\`.`);
  if (family !== undefined) return family;
  const names = formatList(families.map((one) => `'${one.name}'`));
  throw new ArgumentError(
    `There is no family of problems named ${formatValue(name)}. The families are ${names}.`,
  );
}
