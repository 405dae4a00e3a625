/* Converts a user's rows to the table of a line chart. */
import { isComparison } from '../../../engines/compare/rows.js';
import { findHiddenFailures, markRow, removeNotice } from '../../../engines/unproven-results.js';
import type { Parameters } from '../../../model/system.js';
import { type Estimate, isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../../../stats/histogram.js';
import { formatValue } from '../../../util/argument-checks.js';
import { distinct, groupBy } from '../../../util/collections.js';
import { ArgumentError } from '../../../util/errors.js';
import { formatList } from '../../../util/format-text.js';
import type { Row } from '../../core/figure-types.js';
import {
  capitalize,
  formatAxisTitle,
  formatNumeral,
  formatQuantity,
  formatRateTitle,
  isShare,
  slugify,
  stripTitle,
} from '../../core/format-text.js';
import { describeRowSources } from '../../core/provenance.js';
import { formatCutoffNote, nameSystem } from '../captions.js';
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
import { type Entry, QUANTITY, type Table } from './table.js';

/** The options of `curve` that choose what to take from the rows. */
interface Selection {
  readonly x: string;
  readonly drawn: readonly Drawn<PointRow>[];
  readonly failure: boolean;
}

/** @throws ArgumentError if a row is not an object, or has the wrong kind of value in a column that is plotted */
export function tabulateRows(rows: readonly PointRow[], { x, drawn, failure }: Selection): Table {
  const keys = findKeys(rows, x, drawn);
  const labels = labelQuantities(drawn);
  const values = drawn.map((y) => readQuantity(rows, y));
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
    yTitle: formatTitle(drawn, labels, isRate, values.flat()),
    subject: formatList(distinct(sources.map(({ system }) => nameSystem(system))).filter(Boolean)),
    sampling: values.flat().some((value) => value !== null && typeof value === 'object')
      ? describeSampling(rows, sources)
      : '',
    remarks: formatCutoffNote(rows) + (isComparison(rows) ? ` ${describeMethod(rows, drawn)}` : ''),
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
    names.indexOf(name) === names.lastIndexOf(name) ? name : `${name} ${i + 1}`,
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
    const title = formatAxisTitle(first);
    return values.some(isMeasured) && !/^mean/i.test(title) ? `Mean ${stripTitle(title)}` : title;
  }
  return `${capitalize(labels[0] as string)}${isRate ? ' (%)' : ''}`;
}

function describeSampling(rows: readonly PointRow[], sources: Table['sources']): string {
  const list = (name: 'trials' | 'seed'): unknown[] =>
    distinct([...rows, ...sources].flatMap((one) => one[name] ?? []));
  const trials = list('trials').filter((count) => typeof count === 'number');
  if (trials.length === 0) return '';
  const [least, most] = [Math.min(...trials), Math.max(...trials)];
  const seeds = list('seed').map(String);
  return ` ${least < most ? `${formatNumeral(least)} to ` : ''}${formatQuantity(most, 'trial')} per point${seeds.length > 0 ? `, seed ${formatList(seeds)}` : ''}.`;
}

/** A column with more values than this is taken for a result or a running number, and not for a parameter. */
const MAX_PARAMETER_VALUES = 24;

/** Columns of a sample that are results. */
const SAMPLE_RESULTS = ['violations', 'unfinished', 'warning', 'point'];

/**
 * Gives each row the values that tell it from the other rows with its x. Of the columns that can, those with the fewest
 * values are chosen, because a parameter repeats and a result does not.
 */
function findKeys(rows: readonly PointRow[], x: string, drawn: readonly unknown[]): Parameters[] {
  checkRows(rows, x);
  const read = (row: PointRow, column: string): number | string =>
    typeof row[column] === 'number' ? row[column] : String(row[column] ?? '');
  const identify = (row: PointRow, columns: readonly string[]): string =>
    JSON.stringify(columns.map((column) => read(row, column)));
  const count = (columns: readonly string[]): number =>
    new Set(rows.map((row) => identify(row, columns))).size;
  const isText = (column: string): boolean => rows.some((row) => typeof row[column] === 'string');
  const candidates = distinct(rows.flatMap((row) => Object.keys(row)))
    .filter((column) => ![x, ...drawn, ...SAMPLE_RESULTS].includes(column))
    .filter((column) =>
      rows.every((row) => row[column] === null || !/object|function/.test(typeof row[column])),
    )
    .map((column) => ({ column, values: count([column]) }))
    .filter(({ values }) => values > 1 && values <= MAX_PARAMETER_VALUES)
    .filter(({ column, values }) => values <= rows.length / 1.5 || isText(column) || count([x]) === 1);

  const required = isComparison(rows) ? ['protocol'] : [];
  let chosen = candidates.map(({ column }) => column);
  const separated = count([x, ...chosen]);
  // Of two columns that do the same, the first stays.
  for (const { column } of candidates.toSorted((a, b) => a.values - b.values).reverse()) {
    const others = chosen.filter((other) => other !== column);
    if (!required.includes(column) && count([x, ...others]) === separated) chosen = others;
  }

  // Two protocols may have been run at different sizes, so that no x repeats. Their names then alternate along x.
  const lines = [...groupBy(rows, (row) => identify(row, chosen)).values()].map((line) =>
    line.toSorted((a, b) => a[x] - b[x]),
  );
  const alternates = (column: string): boolean =>
    lines.some((line) => {
      const words = line.map((row) => read(row, column));
      const changes = words.filter((word, i) => i > 0 && word !== words[i - 1]).length;
      return (
        changes >= new Set(words).size && words.every((word) => words.indexOf(word) < words.lastIndexOf(word))
      );
    });
  const columns = candidates
    .map(({ column }) => column)
    .filter((column) => chosen.includes(column) || (isText(column) && alternates(column)));
  return rows.map((row) => Object.fromEntries(columns.map((column) => [column, read(row, column)])));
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
    else if (typeof value === 'boolean') add({ [name]: String(value) });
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
