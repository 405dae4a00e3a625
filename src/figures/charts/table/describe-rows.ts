/* Says where a chart's rows come from. */

import { distinct } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { decapitalize } from '../../core/format-text.js';
import { describeRowSources, isSimulated } from '../../core/provenance.js';
import { formatCutoffNote, nameSystem } from '../captions.js';
import { describeMethod, formatSampleNotes } from '../comparison/describe-method.js';
import type { PointRow } from '../heat-map/cells.js';
import type { Table } from './table.js';

/** @param drawn the results that the figure shows */
export function describeRows(
  rows: readonly PointRow[],
  drawn: readonly unknown[],
  isCumulative = false,
): Pick<Table, 'subject' | 'remarks' | 'sources' | 'fixed'> {
  const sources = describeRowSources(rows);
  const isShared = ([name, value]: [string, unknown]): boolean =>
    /string|number/.test(typeof value) && rows.every((row) => row[name] === value);
  const isAllSimulated = rows.every(isSimulated);
  const method =
    `${formatCutoffNote(rows)}${formatSampleNotes(rows)} ${describeMethod(rows, drawn, isCumulative)}`.trim();
  return {
    sources,
    fixed: Object.fromEntries(Object.entries(rows[0] ?? {}).filter(isShared)),
    subject: isAllSimulated
      ? formatList(distinct(sources.map(({ system }) => nameSystem(system))).filter(Boolean))
      : '',
    remarks: isAllSimulated ? method : method && `In the simulation, ${decapitalize(method)}`,
  };
}
