/* Names the inputs that a proof or an exhaustive search covers, in the same words wherever it is claimed. */

import { findBuilder } from '../../engines/built-ins/changed-copies.js';
import { formatInput, formatInputs } from '../../engines/compare/rows/facts.js';
import type { RowDetails } from '../../engines/compare/rows/rows.js';
import type { Value } from '../../model/values/value.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { formatList, quoteLabel } from '../../util/text/format-text.js';

/** The values of which every combination was tried, or else the one assignment that was. */
export interface Scope {
  readonly values: readonly Value[] | null;
  readonly inputs: readonly Value[];
}

export const isOneAssignment = ({ values }: Scope): boolean => (values?.length ?? 0) < 2;

/** A grid has an assignment for each size, of which the first few show the pattern. */
const MAX_LISTED = 3;

export const formatAssignments = (texts: readonly string[]): string =>
  (texts.length > MAX_LISTED ? [...texts.slice(0, MAX_LISTED), '…'] : texts).join('; ');

/** Completes "proved …". Several scopes are those of one protocol at different points. */
export function describeScope(...scopes: readonly Scope[]): string {
  const varied = scopes.filter((scope) => !isOneAssignment(scope));
  const lists = distinct(varied.map(({ values }) => formatList((values ?? []).map(formatInput))));
  const fixed = distinct(
    scopes
      .filter(isOneAssignment)
      .map(({ values, inputs }) =>
        values?.length ? `all ${formatInput(values[0] as Value)}` : formatInputs(inputs),
      ),
  );
  const parts = [
    lists.length > 0 && `for all inputs among ${lists.join(' or, at other points, ')}`,
    fixed.length > 0 &&
      (fixed.join() === 'none' ? 'without inputs' : `only for fixed inputs (${formatAssignments(fixed)})`),
  ];
  return parts.filter(Boolean).join(' or, at other points, ');
}

/** The nodes of a built-in commit vote yes unless told otherwise, so "without inputs" would mislead. */
const hasImplicitInputs = ({ setup: { system, values } }: RowDetails): boolean =>
  values === null && findBuilder(system) !== undefined && system.inputs.every((input) => input === null);

/** Ends a claim with a comma and the scope of some rows of `compare`, if they have one. It names their protocols if those differ in it. */
export function appendComparedScope(rows: readonly RowDetails[]): string {
  const protocols = groupBy(rows, ({ label }) => label);
  const scopes = groupBy(protocols, ([, own]) =>
    own.every(hasImplicitInputs)
      ? ''
      : describeScope(...own.map(({ setup }) => ({ values: setup.values, inputs: setup.system.inputs }))),
  );
  const parts = [...scopes]
    .filter(([scope]) => scope !== '')
    .map(([scope, own]) =>
      scopes.size > 1 ? `${scope} in ${formatList(own.map(([label]) => quoteLabel(label)))}` : scope,
    );
  return parts.length > 0 ? `, ${parts.join(', and ')}` : '';
}
