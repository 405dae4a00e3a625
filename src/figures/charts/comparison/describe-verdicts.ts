/* Puts the columns `unsafe` and `undecided` into words. Each function follows the rules of `judgeEnd`. */
import type { RowDetails } from '../../../engines/compare/rows/rows.js';
import { canBeUndecided, hasOwnOutcome, successOutcome } from '../../../engines/question/criterion.js';
import { specifications } from '../../../engines/specification.js';
import type { Property } from '../../../engines/state-space/properties.js';

const formatNames = (properties: readonly Property[]): string =>
  properties.map(({ name }) => `“${name}”`).join(' or ');

const formatCondition = (...clauses: (string | false | undefined)[]): string =>
  clauses
    .filter(Boolean)
    .map((clause) => `if ${clause}`)
    .join(', or ');

/** Completes "A run is unsafe …". Empty if no run could be. */
export function describeUnsafe({ setup: { system, criterion } }: RowDetails): string {
  const safety = criterion.properties.filter(({ kind }) => kind === 'always');
  const own = hasOwnOutcome(system, 'unsafe') && 'the system’s own outcome “unsafe” holds';
  switch (criterion.source) {
    case 'built-in':
      return formatCondition(specifications.get(system.outcomes)?.unsafe);
    case 'properties':
      return formatCondition(safety.length > 0 && `it violates ${formatNames(safety)}`, own);
    case 'consensus':
      return formatCondition(own || `it violates agreement${safety.length > 1 ? ' or validity' : ''}`);
    case 'outcome':
      if (!own && criterion.allowsDisagreement) return 'only if a node changes its decision';
      return formatCondition(own || 'two decisions differ');
  }
}

export const lacksUndecided = ({ setup }: RowDetails): boolean =>
  !canBeUndecided(setup.criterion, setup.system);

/** Completes "A run is undecided …". Empty if no run could be. */
export function describeUndecided(row: RowDetails): string {
  if (lacksUndecided(row)) return '';
  const { system, criterion } = row.setup;
  const { source, properties, passiveNodes = [] } = criterion;
  const own = hasOwnOutcome(system, 'undecided') && 'the system’s own outcome “undecided” holds';
  if (own && source !== 'properties') return formatCondition(own);
  if (source === 'built-in' || source === 'consensus')
    return `if it is safe, but ${specifications.get(system.outcomes)?.undecided ?? 'a correct node has not decided'}`;
  const liveness = properties.filter(
    ({ kind, holds }) => kind !== 'always' && holds !== successOutcome.holds,
  );
  const awaitsDecision = hasOwnOutcome(system, 'success') && passiveNodes.length < system.nodes;
  const failures = [
    liveness.length > 0 && `violates ${formatNames(liveness)}`,
    awaitsDecision && 'fails while a decision is missing',
  ].filter(Boolean);
  return formatCondition(failures.length > 0 && `it is safe, but ${failures.join(' or ')}`, own);
}

/** Says what to write so that a row which lacks `undecided` gets it. */
export function formatUndecidedWarning({ setup: { system, criterion } }: RowDetails): string {
  const problem =
    '`undecided` has no value, because no decision is awaited and there is no liveness property.';
  if (criterion.source === 'built-in')
    return `${problem} Every run that fails is unsafe, so plot \`unsafe\`.`;
  if (!hasOwnOutcome(system, 'success'))
    return `${problem} Say what a run must achieve, with \`termination\` or a property such as atEnd('served', ({ nodes }) => nodes.every((node) => node.crashed || node.state.served)) in the option \`properties\` of compare().`;
  const property = "atEnd('completion', (end, { outcomes }) => outcomes.success(end))";
  const remedy =
    criterion.source === 'properties'
      ? `add this to the option \`properties\` of compare(): ${property}`
      : `give compare() this option: { properties: [${property}] }`;
  return `${problem} To count the safe runs that never succeed, ${remedy}`;
}
