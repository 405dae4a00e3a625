/* The sentence of a caption that says which nodes `compare` had to spare, or to pick first. */

import type { RowDetails } from '../../../engines/compare/rows/rows.js';
import { type Restriction, readRestriction } from '../../../engines/faults/suspects.js';
import { deepEqual } from '../../../model/values/value.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { capitalize } from '../../core/format-text.js';
import { describeRestriction, RESTRICTION_WORDS } from '../../narration/describe-restriction.js';
import { namePoint } from './name-rows.js';

const readRow = ({ setup }: RowDetails): Restriction => readRestriction(setup.system);

/** Empty if any node may fail in every row. If the rows differ, it says which have which lists. */
export function describeRestrictions(all: readonly RowDetails[]): string {
  const rows = all.filter((row) => row.traitors > 0 || row.setup.added?.includes('down'));
  const groups = groupBy(rows, (row) => describeRestriction(readRow(row)));
  const clauses =
    groups.size <= 1
      ? [...groups.keys()]
      : (describeAxis(rows) ??
        [...groups].map(([text, own]) => text && `for ${nameGroup(own, rows)}, ${text}`));
  const sentence = clauses.filter(Boolean).join('; ');
  return sentence && `${capitalize(sentence)}.`;
}

/** Returns one clause for all rows if a parameter of the grid is the only node in one of the lists, and the other list is fixed. */
function describeAxis(rows: readonly RowDetails[]): string[] | undefined {
  const first = rows[0] as RowDetails;
  for (const [list, other] of [
    ['loyal', 'faulty'],
    ['faulty', 'loyal'],
  ] as const) {
    const fixed = readRow(first)[other];
    const axis = Object.keys(first.point).find((name) =>
      rows.every(
        (row) => deepEqual(readRow(row)[list], [row.point[name]]) && deepEqual(readRow(row)[other], fixed),
      ),
    );
    if (axis)
      return [
        `the node that “${axis}” names is ${RESTRICTION_WORDS[list]}`,
        describeRestriction({ [other]: fixed }),
      ];
  }
  return undefined;
}

/** Names some rows by the one setting that tells them from the others, or else one by one. */
function nameGroup(own: readonly RowDetails[], all: readonly RowDetails[]): string {
  const others = all.filter((row) => !own.includes(row));
  const list = (rows: readonly RowDetails[], name: string): unknown[] =>
    distinct(rows.map((row) => (name === 'protocol' ? row.label : row.point[name])));
  const name = ['protocol', ...Object.keys(own[0]?.point ?? {})].find((one) =>
    list(own, one).every((value) => !list(others, one).includes(value)),
  );
  if (name === undefined) return formatList(distinct(own.map((row) => `(${namePoint(row, all, 'loss')})`)));
  const values = `“${list(own, name).join('” or “')}”`;
  return name === 'protocol' ? values : `${name} ${values}`;
}
