/* Converts a user's rows to the table of a line chart. */

import {
  findFailures,
  findHiddenFailures,
  markRow,
  removeNotice,
} from '../../../engines/built-ins/unproven-results.js';
import type { Quantity } from '../../../experiments/wording.js';
import type { Parameters } from '../../../model/system.js';
import { type Estimate, hasRate, isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../../../stats/histogram.js';
import { CONFIDENCE, DEFAULT_CONFIDENCE } from '../../../sweep-files/columns.js';
import { nameFreeColumn } from '../../../sweep-files/format-csv.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import { formatValue } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import type { Row } from '../../core/figure-types.js';
import { decapitalize, isShare, slugify, toPercent } from '../../core/format-text.js';
import { isSimulated } from '../../core/provenance.js';
import {
  describeCategories,
  describeColumn,
  describeMean,
  describeMeasure,
  describeRate,
  describeStatistic,
  listSystems,
} from '../axis-titles.js';
import type { PointRow } from '../heat-map/cells.js';
import { complementValue, nameFailure } from '../line-chart/series.js';
import { isPercentile, parseStatistic, STATISTIC } from '../percentiles.js';
import {
  type Drawn,
  isKnownRate,
  nameQuantity,
  readInterval,
  readNumber,
  readQuantity,
  type Value,
} from '../row-formula.js';
import { isMonotonic, listSteps, numberRows, readSetting } from './columns.js';
import { describeRows } from './describe-rows.js';
import { findKeys } from './find-keys.js';
import { averageRuns } from './runs.js';
import { type Entry, QUANTITY, type Table, tabulateKey } from './table.js';
import { classifyX, type RowSelection } from './x-column.js';

/** The rows that one marker or bar stands for. */
interface Point {
  /** The values of the columns that name its line. */
  readonly key: Parameters;
  /** The indices of its rows. Several rows are repeated runs, and are drawn as their mean or another statistic. */
  readonly indices: readonly number[];
  /** The first of them. */
  readonly row: PointRow;
}

/** @throws ArgumentError if a row is not an object, or has the wrong kind of value in a column that is plotted */
export function tabulateRows(
  rows: readonly PointRow[],
  selection: RowSelection & { readonly failure: boolean; readonly percent?: boolean | undefined },
): Table {
  const { x, drawn, by, failure, percent } = selection;
  const column = classifyX(rows, selection);
  const isResult = column.kind === 'result';
  const axes = isResult ? [column.along ?? []].flat() : [column.name];
  const quantities = isResult ? [...drawn, x] : drawn;
  const given = quantities.map((quantity) => readQuantity(rows, quantity));
  const heights = given[0] ?? [];
  const keys = findKeys(rows, {
    axes: column.kind === 'cloud' ? [] : axes,
    drawn: [...drawn, x],
    areSummaries: rows.some(
      (row, i) => (typeof (heights[i] ?? 0) === 'object' || readInterval(row, drawn[0])) && !isSimulated(row),
    ),
    by,
  });
  const areRuns = column.kind !== 'cloud' && axes.length > 0 && !isStaircase(rows, x, heights);
  const places = numberRows(rows, axes);
  const groups = groupBy(rows.keys(), (i) => (areRuns ? `${JSON.stringify(keys[i])} ${places[i]}` : i));
  const points = Array.from(groups.values(), (indices): Point => {
    const [first = 0] = indices;
    return { key: keys[first] as Parameters, indices, row: rows[first] as PointRow };
  });
  const means = given.map((own, quantity) =>
    averageRuns(
      points.map(({ indices }) => indices.map((i) => own[i] ?? null)),
      percent !== false,
      parseStatistic(rows, quantities[quantity]).statistic,
    ),
  );
  const areRates = quantities.map(
    (quantity, i) => means[i]?.some(isEstimate) === true || isKnownRate(rows, quantity, given[i] ?? []),
  );
  const values = means.slice(0, drawn.length);
  const isRate = areRates.slice(0, drawn.length).every(Boolean);
  const result = isResult ? { along: column.along, isRate: areRates.at(-1) as boolean } : undefined;
  const results = isResult ? (means.at(-1) as Value[]) : [];
  const categories =
    column.kind === 'word' ? distinct(rows.map((row) => String(row[column.name]))) : undefined;

  const locate = ({ row, indices }: Point, i: number): Pick<Entry, 'x' | 'result'> => {
    if (result)
      return locateResult(
        results[i] ?? null,
        result,
        row,
        indices.length > 1 ? undefined : readInterval(row, x),
      );
    return { x: categories?.indexOf(String(row[x as string])) ?? row[x as string] };
  };
  const labels = labelQuantities(drawn);
  const isMixed = rows.some(isSimulated);
  const entries = labels.flatMap((label, quantity) =>
    points.map((point, i): Entry => {
      const { length } = point.indices;
      return {
        key: { ...point.key, [QUANTITY]: label },
        rows: point.indices.map((index) => rows[index] as PointRow),
        ...locate(point, i),
        value: results[i] === null ? null : (values[quantity]?.[i] ?? null),
        ...(length > 1
          ? { runs: length, source: { trials: length } }
          : { source: point.row, interval: readInterval(point.row, drawn[quantity]) }),
        ...(isMixed && !isSimulated(point.row) && { isOwn: true }),
      };
    }),
  );
  const systems = listSystems(rows);
  const plotted = labels.map(
    (label, i) =>
      [
        failure ? nameFailure(label) : nameColumn(drawn[i], label),
        (values[i] ?? []).map((value) => (failure ? complementValue(value) : value)),
      ] as const,
  );
  return {
    x: typeof x === 'string' && !result ? x : nameQuantity(x),
    ...(categories && { categories }),
    ...(result && { result }),
    isScattered:
      column.kind === 'cloud' ||
      (axes.length === 0 && new Set(keys.map((key) => JSON.stringify(key))).size < rows.length),
    entries,
    systems,
    isRate,
    xQuantity: result
      ? describeDrawn([x], [nameQuantity(x)], result.isRate, results, systems)
      : categories
        ? describeCategories(x as string)
        : describeColumn(x as string, systems),
    yQuantity: describeDrawn(drawn, labels, isRate, values.flat(), systems),
    ...describeRows(rows, quantities),
    name: slugify(`${drawn.map((y) => nameColumn(y, 'formula')).join(' ')} by ${nameColumn(x, 'formula')}`),
    rows: tabulatePoints(
      points,
      axes,
      [...plotted, ...(result ? [[nameColumn(x, nameQuantity(x)), results] as const] : [])],
      values,
    ),
  };
}

const nameColumn = (quantity: unknown, ifFormula: string): string =>
  typeof quantity === 'string' ? quantity : ifFormula;

/** Whether the rows are a cumulative distribution that the user has computed. Rows with equal x are then a step, and not averaged. */
function isStaircase(rows: readonly PointRow[], x: Drawn<PointRow>, heights: readonly Value[]): boolean {
  if (typeof x !== 'string' || !heights.every((height) => typeof height === 'number')) return false;
  const steps = listSteps(heights)
    .map(Math.abs)
    .filter((step) => step > 0);
  const isShares = heights.every((height) => height >= 0 && height <= 1) && heights.includes(1);
  const isEven = steps.length > 2 && steps.every((step) => Math.abs(step - 1 / rows.length) < 1e-9);
  return isShares && isEven && isMonotonic(heights) && isMonotonic(rows.map((row) => row[x]));
}

function locateResult(
  value: Value,
  { along, isRate }: NonNullable<Table['result']>,
  row: PointRow,
  given: Entry['interval'],
): Pick<Entry, 'x' | 'result'> {
  const scale = isRate ? toPercent : Number;
  const x = scale(readNumber(value ?? Number.NaN));
  const ends = typeof value === 'object' ? value : given;
  const [low, high] = ends && Number.isFinite(ends.low) ? [scale(ends.low), scale(ends.high)] : [x, x];
  return { x, result: { low, high, along: along === undefined ? 0 : row[along] } };
}

/**
 * Returns the figure's `rows`, one for each point. If any point merges several runs, each row has only the point's parameters, its
 * number of runs and the plotted values. Otherwise the user's columns are kept too.
 *
 * @param plotted the label of each quantity, and its value at each point
 */
function tabulatePoints(
  points: readonly Point[],
  axes: readonly string[],
  plotted: readonly (readonly [string, readonly Value[]])[],
  values: readonly (readonly Value[])[],
): Row[] {
  const hasRuns = points.some(({ indices }) => indices.length > 1);
  const rows = points.map(({ key, indices, row }): PointRow => {
    if (!hasRuns) return row;
    const trials = indices.length > 1 ? undefined : Object.values(row).find(isEstimate)?.trials;
    return {
      ...tabulateKey(key),
      ...Object.fromEntries(axes.map((axis) => [axis, readSetting(row, axis)])),
      [nameFreeColumn('runs', [...Object.keys(key), ...axes, ...plotted.map(([label]) => label)])]:
        trials ?? indices.length,
    };
  });
  const tabulated = rows.map((row) => tabulateRow(row, []));
  // The quantities that the rows do not already have as a column of that name.
  const derived = plotted.filter(([label, own]) =>
    own.some(
      (value, i) => isPercentile(value) || (value !== null && tabulated[i]?.[label] !== readNumber(value)),
    ),
  );
  return rows.map((row, i) =>
    markRow(
      tabulateRow(
        row,
        derived.map(([label, own]) => [label, own[i] ?? null]),
      ),
      [
        ...findHiddenFailures(
          row,
          values.map((own) => own[i]),
        ),
        ...findFailures(row),
      ],
    ),
  );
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

function describeDrawn(
  [first]: readonly Drawn<PointRow>[],
  labels: readonly string[],
  isRate: boolean,
  values: readonly Value[],
  systems: readonly string[],
): Quantity {
  const areEstimates = values.some(isEstimate) || values.every((value) => value === null);
  const [measure = '', ...others] = distinct(labels.map((label) => STATISTIC.exec(label)?.[1] ?? label));
  if (labels.length > 1 && others.length === 0 && !isRate) return describeMeasure(measure, systems);
  if (labels.length > 1 && !isRate) return { noun: 'value' };
  if (labels.length > 1) return areEstimates ? describeRate(labels, systems) : { noun: 'rate', unit: '%' };
  const statistic = describeStatistic(labels[0] as string, systems);
  if (statistic !== undefined) return statistic;
  if (typeof first === 'string' && isRate && areEstimates) return describeRate([first], systems);
  if (typeof first === 'string' && !isRate && !isShare(first))
    return values.some(isMeasured) ? describeMean(first, systems) : describeColumn(first, []);
  const name = (labels[0] as string).replace(/\.(mean|rate)\b/g, '').replace(/\.(p95|median)\b/g, ' $1');
  return { noun: decapitalize(name), ...(isRate && { unit: '%' }) };
}

/** @throws ArgumentError unless these are objects, of which some have each column of `by` */
export function checkRows(caller: string, rows: readonly PointRow[], by: readonly string[] = []): void {
  if (!Array.isArray(rows) || rows.length === 0) {
    throw new ArgumentError(
      `${caller} needs an array with at least one row, but was given ${formatValue(rows)}.`,
    );
  }
  const i = rows.findIndex((row) => typeof row !== 'object' || row === null);
  if (i >= 0) {
    throw new ArgumentError(
      `Row ${i} passed to ${caller} must be an object such as { nodes: 3 }, but is ${formatValue(rows[i])}.`,
    );
  }
  const unknown = by.find((column) => rows.every((row) => /undefined|object/.test(typeof row[column])));
  if (unknown === undefined) return;
  const plain = Object.keys(rows[0]).filter((column) => typeof rows[0][column] !== 'object');
  throw new ArgumentError(
    `\`by\` of ${caller} must name columns of words or numbers, but has '${unknown}'. The rows have ${formatList(plain)}.`,
  );
}

/** Flattens a row's plain values, estimates and measures into CSV columns. */
function tabulateRow(row: object, derived: readonly (readonly [string, Value])[]): Row {
  const columns = new Map<string, Row[string]>();
  const add = (cells: Row): void => {
    for (const [name, value] of Object.entries(cells))
      columns.set(nameFreeColumn(name, [...columns.keys()]), value);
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
    // A measure has brought its own 95th percentile.
    if (STATISTIC.test(label) && !(label in row)) columns.delete(label);
    add({
      [label]: value === null ? null : readNumber(value),
      ...(isMeasured(value) &&
        ('runs' in row || isPercentile(value)) && { [`${label} trials`]: value.trials }),
      ...(typeof value === 'object' &&
        value !== null &&
        Number.isFinite(value.low) && { [`${label} low`]: value.low, [`${label} high`]: value.high }),
    });
  }
  const level =
    Object.values(row).find((value) => isEstimate(value) || isMeasured(value))?.confidence ??
    DEFAULT_CONFIDENCE;
  if (level !== DEFAULT_CONFIDENCE) add({ [CONFIDENCE]: level });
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

function tabulateEstimate(name: string, estimate: Estimate): Row {
  const { count = null, rate = null, low = null, high = null } = hasRate(estimate) ? estimate : {};
  return { [name]: rate, [`${name} count`]: count, [`${name} low`]: low, [`${name} high`]: high };
}
