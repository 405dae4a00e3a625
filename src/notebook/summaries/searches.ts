/* The summaries of a search's verdicts, and of the rows of `tolerance`. */

import { findRecordedChange } from '../../engines/built-ins/changed-copies.js';
import type { FuzzVerdict } from '../../engines/fuzz/fuzz.js';
import { nameProperty } from '../../engines/question/criterion.js';
import type { ToleranceRow } from '../../engines/tolerance/tolerance-rows.js';
import { listTableNames } from '../../figures/diagrams/round-table/round-table.js';
import {
  describeDoubts,
  describeEffort,
  describeParameters,
  describeSearched,
  describeSize,
  nameResult,
  summarizeDoubts,
} from '../../figures/narration/format-tolerance.js';
import { tellAttack } from '../../figures/narration/tell-attack.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { searchesByVerdict } from '../../util/cells/result-display.js';
import { formatSearch, selectDrawn } from '../format-search.js';
import { formatChange, formatWarning, nameSystem, type Summary } from './summary.js';

/** A verdict alone does not say what was searched, so it is told as its search is. Undefined if that is not known. */
export function summarizeVerdicts(verdicts: readonly FuzzVerdict[], isList: boolean): Summary | undefined {
  const searches = [...groupBy(verdicts, (verdict) => searchesByVerdict.get(verdict))];
  const lines = searches.map(([search, properties]) =>
    search
      ? formatSearch(search.kind, { ...search.result, properties }, search.context)
      : tellAttacks(properties),
  );
  if (lines.includes(undefined)) return undefined;
  const drawn = selectDrawn(verdicts);
  const path = isList ? `[${Math.max(verdicts.indexOf(drawn as FuzzVerdict), 0)}]` : '';
  return {
    lines: [lines.join('\n\n'), isList && drawn !== undefined && `\nThe run for ${drawn.name}:`],
    caveats: verdicts.map(({ doubt }) => formatWarning(doubt)),
    ...(drawn?.run && { drawn: { run: drawn.run, code: `x${path}.run!` } }),
    next: drawn
      ? `\`explain(x${path}.run!)\` tells the run step by step.`
      : `\`x${path}.verdict\` is the verdict as a string. To cover more, repeat \`explore(…)\` or \`fuzz(…)\` with more \`faults\`.`,
  };
}

/** The attack in a row of `tolerance` speaks for itself. */
function tellAttacks(verdicts: readonly FuzzVerdict[]): string | undefined {
  if (!verdicts.every(({ run, times }) => run && times)) return undefined;
  return verdicts
    .map((one) => {
      const told = tellAttack(one, one.run ? listTableNames(one.run) : undefined);
      return [...told, formatChange(findRecordedChange(one))].filter((line) => line !== false).join('\n');
    })
    .join('\n\n');
}

export function summarizeToleranceRow(row: ToleranceRow): Summary {
  const { attack, property, run } = row;
  const rows = [{ ...row, protocol: '' }];
  const parameters = describeParameters(row);
  // The remedies for weak evidence would repeat the row's warning, if it has one.
  const doubts = row.withoutTraitors || row.warning === undefined ? summarizeDoubts(row) : '';
  return {
    lines: [
      `The tolerance of ${nameSystem(row.system, {})} with ${describeSize(row)}${parameters && ` (${parameters})`}: ${nameResult(row)}.`,
      property !== null && `The attack violates ${nameProperty(property)}.`,
    ],
    caveats: [
      formatChange(findRecordedChange(row)),
      ...describeSearched(rows),
      ...describeEffort(rows),
      ...describeDoubts(rows),
      doubts !== '' && `Note: ${doubts}.`,
      formatWarning(attack?.doubt),
      attack?.cause !== undefined && !row.warning?.includes(attack.cause) && attack.cause,
      formatWarning(row.warning),
    ],
    ...(run && { drawn: { run, code: 'x.run!' } }),
    next: attack
      ? '`attackIn([x])` tells the attack, and `attackIn([x]).play()` lets you change it.'
      : '`toleranceTable([x])` makes a table that you can save.',
  };
}
