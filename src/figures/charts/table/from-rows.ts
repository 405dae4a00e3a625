/* Converts a user's rows to the table of a line chart. */
import { isComparison, listRowDetails } from '../../../engines/compare/rows.js';
import { findHiddenFailures, markRow, removeNotice } from '../../../engines/results/unproven-results.js';
import { type Estimate, isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../../../stats/histogram.js';
import { formatValue } from '../../../util/argument-checks.js';
import { distinct } from '../../../util/collections.js';
import { ArgumentError } from '../../../util/errors.js';
import { formatList } from '../../../util/format-text.js';
import type { Row } from '../../core/figure-types.js';
import {
  capitalize,
  formatAxisTitle,
  formatRateTitle,
  isShare,
  slugify,
  stripTitle,
} from '../../core/format-text.js';
import { describeRowSources } from '../../core/provenance.js';
import { formatCutoffNote, formatSpan, nameSystem } from '../captions.js';
import { describeMethod } from '../comparison/describe-method.js';
import type { PointRow } from '../heat-map/cells.js';
import { complementEstimate, nameFailure } from '../line-chart/series.js';
import {
  type Drawn,
  isKnownRate,
  nameQuantity,
  readNumber,
  readQuantity,
  rejectValue,
  type Value,
} from '../row-formula.js';
import { findKeys } from './find-keys.js';
import { type Entry, QUANTITY, type Table } from './table.js';

/** The options of `curve` that choose what to take from the rows. */
interface Selection {
  readonly x: string;
  readonly drawn: readonly Drawn<PointRow>[];
  readonly failure: boolean;
}

/** @throws ArgumentError if a row is not an object, or has the wrong kind of value in a column that is plotted */
export function tabulateRows(rows: readonly PointRow[], { x, drawn, failure }: Selection): Table {
  checkRows(rows, x);
  const labels = labelQuantities(drawn);
  const values = drawn.map((y) => readQuantity(rows, y));
  const keys = findKeys(rows, x, drawn, values[0] ?? []);
  const isRate = drawn.every((y, i) => isKnownRate(rows, y, values[i] ?? []));
  const sources = describeRowSources(rows);
  const tabulated = rows.map((row) => tabulateRow(row, []));
  const plotted = values.map((own) => (failure ? own.map(complementValue) : own));
  // The quantities that the rows do not already have as a column of that name.
  const derived = labels
    .map((label, i) => [failure ? nameFailure(label) : label, plotted[i] ?? []] as const)
    .filter(([label, own]) =>
      own.some((value, i) => value !== null && tabulated[i]?.[label] !== readNumber(value)),
    );
  return {
    x,
    entries: labels.flatMap((label, quantity) =>
      rows.map(
        (row, i): Entry => ({
          key: { ...keys[i], [QUANTITY]: label },
          x: row[x],
          value: values[quantity]?.[i] ?? null,
          source: row,
        }),
      ),
    ),
    isRate,
    xTitle: formatAxisTitle(x, sources.length > 0),
    yTitle: formatTitle(drawn, labels, isRate, values.flat()),
    subject: formatList(distinct(sources.map(({ system }) => nameSystem(system))).filter(Boolean)),
    sampling:
      drawn.some((y) => typeof y === 'function') ||
      values.flat().some((value) => value !== null && typeof value === 'object')
        ? describeSampling(rows, sources)
        : '',
    remarks:
      formatCutoffNote(rows) +
      (isComparison(rows) || listRowDetails(rows).length > 0 ? ` ${describeMethod(rows, drawn)}` : ''),
    name: slugify(`${drawn.map((y) => (typeof y === 'string' ? y : 'formula')).join(' ')} by ${x}`),
    rows: rows.map((row, i) =>
      markRow(
        tabulateRow(
          row,
          derived.map(([label, own]) => [label, own[i] ?? null]),
        ),
        findHiddenFailures(
          row,
          values.map((own) => own[i]),
        ),
      ),
    ),
    sources,
  };
}

/** Numbers the quantities that would have the same label, such as two long formulas. */
function labelQuantities(drawn: readonly Drawn<PointRow>[]): string[] {
  const names = drawn.map(nameQuantity);
  return names.map((name, i) =>
    names.indexOf(name) === i
      ? name
      : `${name} (${names.slice(0, i + 1).filter((other) => other === name).length})`,
  );
}

const complementValue = (value: Value): Value =>
  value === null ? null : isEstimate(value) ? complementEstimate(value) : 1 - readNumber(value);

function formatTitle(
  [first]: readonly Drawn<PointRow>[],
  labels: readonly string[],
  isRate: boolean,
  values: readonly Value[],
): string {
  const areEstimates = values.every((value) => value === null || isEstimate(value));
  if (labels.length > 1) return isRate ? (areEstimates ? formatRateTitle(labels) : 'Rate (%)') : 'Value';
  if (typeof first === 'string' && isRate && areEstimates) return formatRateTitle(labels);
  if (typeof first === 'string' && !isRate && !isShare(first)) {
    const title = formatAxisTitle(first, values.some(isMeasured));
    return values.some(isMeasured) && !/^mean/i.test(title) ? `Mean ${stripTitle(title)}` : title;
  }
  const name = (labels[0] as string).replace(/\.(mean|rate)\b/g, '').replace(/\.(p95|median)\b/g, ' $1');
  return `${capitalize(name)}${isRate ? ' (%)' : ''}`;
}

function describeSampling(rows: readonly PointRow[], sources: Table['sources']): string {
  const list = (name: 'trials' | 'seed'): unknown[] =>
    distinct([...rows, ...sources].flatMap((one) => one[name] ?? []));
  const trials = list('trials').filter((count) => typeof count === 'number');
  if (trials.length === 0) return '';
  const seeds = list('seed').map(String);
  return ` ${formatSpan(trials, 'trial')} per point${seeds.length > 0 ? `, seed ${formatList(seeds)}` : ''}.`;
}

function checkRows(rows: readonly PointRow[], x: string): void {
  if (!Array.isArray(rows) || rows.length === 0) {
    throw new ArgumentError(
      `curve() needs an array with at least one row, but was given ${formatValue(rows)}.`,
    );
  }
  for (const [i, row] of rows.entries()) {
    if (typeof row !== 'object' || row === null) {
      throw new ArgumentError(
        `Row ${i} passed to curve() must be an object such as { nodes: 3 }, but is ${formatValue(row)}.`,
      );
    }
    if (typeof row[x] === 'string') {
      throw new ArgumentError(
        `The x axis of curve() needs numbers, but '${x}' is ${formatValue(row[x])} in row ${i}. Put a numeric column on it, and '${x}' names the lines. For words on an axis, use heatMap or table.`,
      );
    }
    if (!Number.isFinite(row[x])) rejectValue(row, i, x, row[x]);
  }
}

/** Flattens a row's plain values, estimates and measures into CSV columns. */
function tabulateRow(row: object, derived: readonly (readonly [string, Value])[]): Row {
  const columns = new Map<string, Row[string]>();
  const add = (cells: Row): void => {
    for (const [name, value] of Object.entries(cells)) {
      // A derived heading such as `both low` may already be taken.
      let heading = name;
      for (let copy = 2; columns.has(heading); copy++) heading = `${name} (${copy})`;
      columns.set(heading, value);
    }
  };
  for (const [name, value] of Object.entries(row)) {
    if (name === 'warning' && typeof value === 'string')
      add(removeNotice(value) ? { warning: removeNotice(value) } : {});
    else if (typeof value === 'number' || typeof value === 'string') add({ [name]: value });
    else if (isEstimate(value)) add(tabulateEstimate(name, value));
    else if (isMeasured(value)) add(tabulateMeasure(name, value));
  }
  for (const [name, value] of Object.entries((row as { measured?: object }).measured ?? {})) {
    if (isMeasured(value) && !Object.values(row).includes(value)) add(tabulateMeasure(name, value));
  }
  for (const [label, value] of derived) {
    add({
      [label]: value === null ? null : readNumber(value),
      ...(isEstimate(value) && { [`${label} low`]: value.low, [`${label} high`]: value.high }),
    });
  }
  for (const [name, value] of Object.entries(row))
    if (typeof value === 'boolean') add({ [name]: String(value) });
  return Object.fromEntries(columns);
}

function tabulateMeasure(name: string, { mean, low, high, p95 }: Measured): Row {
  const cells = { [name]: mean, [`${name} low`]: low, [`${name} high`]: high, [`${name} p95`]: p95 };
  return Object.fromEntries(
    Object.entries(cells).map(([heading, value]) => [heading, Number.isNaN(value) ? null : value]),
  );
}

function tabulateEstimate(name: string, { count, rate, low, high }: Estimate): Row {
  return { [name]: rate, [`${name} count`]: count, [`${name} low`]: low, [`${name} high`]: high };
}
