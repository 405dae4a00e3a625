/* Names rows of `compare` in a caption. */

import { findExperiment } from '../../../engines/built-ins/specification.js';
import type { RowDetails } from '../../../engines/compare/rows/rows.js';
import { distinct } from '../../../util/algorithms/collections.js';
import { formatList, quoteLabel } from '../../../util/text/format-text.js';
import { formatSettings } from '../../core/format-text.js';
import { OWN_SYSTEM } from '../axis-titles.js';
import { nameProtocol } from '../describe-subject.js';

/** Returns the name of a row's built-in experiment, or `OWN_SYSTEM`. */
export const identifyRow = ({ setup }: RowDetails): string => findExperiment(setup.system) ?? OWN_SYSTEM;

/** Names a protocol in a sentence, in quotes if the name is the user's. Empty if it has none. */
export function nameCompared(row: RowDetails): string {
  const experiment = identifyRow(row);
  const name = nameProtocol(row.subject, experiment);
  return name === '' || row.subject === experiment ? name : quoteLabel(name);
}

export const listLabels = (rows: readonly RowDetails[]): string =>
  formatList(distinct(rows.map((row) => nameCompared(row) || quoteLabel(row.label))));

/** Names a row by what tells it from the others, such as 'Paxos, 5 nodes'. */
export function namePoint(
  { label, point }: RowDetails,
  all: readonly RowDetails[],
  omitted?: string,
): string {
  const varies = (read: (row: RowDetails) => unknown): boolean => distinct(all.map(read)).length > 1;
  const settings = Object.entries(point).filter(
    ([name]) => name !== omitted && varies((row) => row.point[name]),
  );
  return [varies((row) => row.label) && label, formatSettings(Object.fromEntries(settings))]
    .filter(Boolean)
    .join(', ');
}
