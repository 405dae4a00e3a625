/*
 * Every line chart is drawn from one table in long form, with an entry for each value to plot. Sweeps, the rows of `compare`
 * and a user's own rows are converted to it, so the same rules apply to all of them.
 */

import { sampleOrigins } from '../../../engines/results/result-provenance.js';
import type { Quantity } from '../../../experiments/wording.js';
import type { Parameters } from '../../../model/system.js';
import type { Measured } from '../../../stats/histogram.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import type { FigureSource, Row } from '../../core/figure-types.js';
import { formatAxisName, formatLineName, formatSetting, formatWord } from '../../core/format-text.js';
import { labelParameter, nameStatistic } from '../axis-titles.js';
import { formatDelay } from '../describe-setting.js';
import { findSizedPoint } from '../describe-size.js';
import type { Exact, Interval } from '../line-chart/series.js';
import { STATISTIC } from '../percentiles.js';
import type { Value } from '../row-formula.js';

/** The columns of a key that are not parameters. */
export const SWEEP = '(sweep)';
export const QUANTITY = '(quantity)';
/** Tells a user's own rows from simulated ones. */
export const ORIGIN = '(origin)';

export const isParameter = (column: string): boolean => ![SWEEP, QUANTITY, ORIGIN].includes(column);

/** The columns that name a line in a figure's CSV file. */
export const tabulateKey = ({ [QUANTITY]: _, ...key }: Parameters): Parameters =>
  Object.fromEntries(Object.entries(key).map(([name, value]) => [name === ORIGIN ? 'origin' : name, value]));

export interface Entry {
  /** The entries with equal keys form a line. A column that does not apply to an entry is ''. */
  readonly key: Parameters;
  readonly x: number;
  readonly value: Value;
  /** The interval that a user's row gives for a plain number. */
  readonly interval?: Interval | undefined;
  /** If x is a result: its interval, and the value of the parameter along which the line runs. */
  readonly result?: { readonly low: number; readonly high: number; readonly along: number };
  /** The number of a user's rows that the value is the mean of. */
  readonly runs?: number;
  /** Whether it is a user's own, in a table that has simulated values too. */
  readonly isOwn?: boolean;
  /** The sample or row that has the value. */
  readonly source: object;
  /** All rows of the point, unless the table comes from a sweep. */
  readonly rows?: readonly object[];
  readonly exact?: Exact | undefined;
  /** Whether it belongs to an earlier sweep with more trials. */
  readonly isRecorded?: boolean;
}

export interface Table {
  /** The name of the column along the x axis. */
  readonly x: string;
  /** The words along x, which get bars. The x of an entry is an index into them. */
  readonly categories?: readonly string[];
  /** Set if x is a result. A rate is in per cent already. */
  readonly result?: { readonly along: string | undefined; readonly isRate: boolean };
  /** Set if each line is a cumulative distribution, given by its corners. */
  readonly isCumulative?: boolean;
  /** Set if nothing gives the points an order. */
  readonly isScattered?: boolean;
  /** The simulated systems, which tell the units of their parameters. */
  readonly systems: readonly string[];
  /** The settings that all lines share, such as the only protocol. */
  readonly fixed?: Parameters;
  readonly entries: readonly Entry[];
  /** Whether the values are known to be rates. Their size does not tell. */
  readonly isRate: boolean;
  /** What the axes show, for their default titles and for the caption. */
  readonly xQuantity: Quantity;
  readonly yQuantity: Quantity;
  /** The names that the user has given to sweeps, in the order of `sources`. A sweep without one has an empty name. */
  readonly sourceLabels?: readonly string[];
  /** The systems and their fixed parameters, for the alt text; empty if they have no names. */
  readonly subject: string;
  /** Sentences for the caption that define the results, or change their reading. */
  readonly remarks: string;
  /** A sentence on the outcomes that a default left out, for the alt text. */
  readonly omitted?: string;
  /** The default name of the figure. */
  readonly name: string;
  /** What the figure saves as CSV. */
  readonly rows: readonly Row[];
  readonly sources: readonly FigureSource[];
}

export interface Line {
  readonly key: Parameters;
  /** Identifies the line in `crossings`. */
  readonly name: string;
  /** The parts of the label, one for each column of the key in which the lines differ. */
  readonly factors: readonly string[];
  readonly namesProtocol: boolean;
  readonly label: string;
  /** The x values at which it has no value. */
  readonly gaps: readonly number[];
  /** Those with a value, in the order in which they are joined. There may be none. */
  readonly entries: readonly Entry[];
  readonly recorded: readonly Entry[];
  readonly exact: Exact | undefined;
}

const readOrder = ({ x, result }: Entry): number => result?.along ?? x;

/** Splits the entries into lines. */
export function splitLines(entries: readonly Entry[], systems: readonly string[]): Line[] {
  const groups = [...groupBy(entries, ({ key }) => JSON.stringify(key)).values()];
  const keys = groups.map((group) => (group[0] as Entry).key);
  const varies = (column: string): boolean => new Set(keys.map((key) => key[column] ?? '')).size > 1;
  const parameters = distinct(keys.flatMap((key) => Object.keys(key))).filter((name) => name !== QUANTITY);
  const columns = [...parameters, QUANTITY].filter(varies).map((column) =>
    removeSharedParts(
      labelValues(
        column,
        keys.map((key) => key[column] ?? ''),
        systems,
      ),
    ),
  );
  columns.push(...labelSizes(groups, systems));
  return groups.map((group, i) => {
    const { key, exact } = group[0] as Entry;
    const drawn = group.filter(({ value }) => value !== null).sort((a, b) => readOrder(a) - readOrder(b));
    const factors = columns.map((labels) => labels[i] as string);
    const quantity = String(key[QUANTITY]);
    return {
      key,
      name: formatLineName(varies(QUANTITY) ? key : { ...key, [QUANTITY]: '' }) || quantity,
      factors,
      namesProtocol: varies('protocol'),
      label: factors.filter(Boolean).join(', ') || quantity,
      gaps: group.flatMap(({ x, value, result }) => (value === null && !result ? x : [])),
      entries: drawn.filter(({ isRecorded }) => !isRecorded),
      recorded: drawn.filter(({ isRecorded }) => isRecorded),
      exact,
    };
  });
}

/** Labels the lines with each size in which they differ, so that a protocol does not seem to gain from more faults. */
function labelSizes(lines: readonly (readonly Entry[])[], systems: readonly string[]): string[][] {
  const sizes = lines.map((entries) =>
    entries.map(({ source }): Parameters => findSizedPoint(source)?.sizes ?? {}),
  );
  return distinct(sizes.flat().flatMap(Object.keys)).flatMap((name) => {
    const values = sizes.map((points) => {
      const [value, ...others] = distinct(
        points.map((point) => point[name]).filter((one) => one !== undefined),
      );
      return others.length === 0 ? value : undefined;
    });
    if (distinct(values.filter((value) => value !== undefined)).length < 2) return [];
    const isLabelled = (line: number): boolean => typeof lines[line]?.[0]?.key[name] === 'number';
    const labels = values.map((value, i) =>
      value === undefined || isLabelled(i) ? '' : labelSetting(name, value, systems).replace(' = ', ' '),
    );
    return labels.some(Boolean) ? [labels] : [];
  });
}

/** A word usually speaks for itself, but these need the name of their column. */
const ANSWERS: readonly unknown[] = ['true', 'false', 'yes', 'no', 'on', 'off', 'none'];

function labelValues(
  column: string,
  values: readonly (number | string)[],
  systems: readonly string[],
): string[] {
  const statistics = values.map((value) => STATISTIC.exec(String(value)) ?? [value, value, 'mean']);
  // The axis names the measure that they share.
  if (column === QUANTITY && new Set(statistics.map(([, measure]) => measure)).size === 1)
    return statistics.map(([, , statistic]) => nameStatistic(String(statistic)));
  const needsName = isParameter(column) && values.some((value) => ANSWERS.includes(value));
  return values.map((value) =>
    needsName && value !== ''
      ? `${formatAxisName(column)}: ${formatWord(String(value))}`
      : labelSetting(column, value, systems),
  );
}

export function labelSetting(column: string, value: number | string, systems: readonly string[]): string {
  if (typeof value === 'number' && ['crashed', 'down'].includes(column)) return `${value} ${column}`;
  if (typeof value === 'string' && column === 'delay' && value.includes(':')) return formatDelay(value);
  return formatSetting(labelParameter(column, systems), value);
}

/** Shortens 'paxos, 3 nodes' and 'paxos, 5 nodes' to '3 nodes' and '5 nodes'. */
function removeSharedParts(labels: readonly string[]): readonly string[] {
  const parts = labels.map((label) => label.split(', '));
  const shared = (parts[0] ?? []).filter((part) => parts.every((others) => others.includes(part)));
  const short = parts.map((own) => own.filter((part) => !shared.includes(part)).join(', '));
  return short.includes('') ? labels : short;
}

/** The number of trials that a mean could have had, if every run had a value. Infinite if it is unknown. */
export const countTrials = (mean: Measured, source: Entry['source']): number =>
  sampleOrigins.get(mean)?.trials ?? Reflect.get(source, 'trials') ?? Infinity;

/** With fewer runs, the interval of a mean is too narrow. */
const FEW_RUNS = 30;
export const FEW_RUNS_KEY = `mean of fewer than ${FEW_RUNS} runs`;
export const FEW_RUNS_PERCENTILE_KEY = `fewer than ${FEW_RUNS} runs`;

/** Whether so many runs had no value that few are left. */
export const hasFewRuns = (mean: Measured, source: Entry['source']): boolean =>
  mean.trials < Math.min(FEW_RUNS, countTrials(mean, source));
