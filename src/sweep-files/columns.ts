/* The columns of a sweep file. Parameters, results and measures never share a column, whatever their names. */

/** The columns after the parameters, with their descriptions. */
export const RESULTS = {
  outcome: 'the outcome that is counted in this row',
  count: 'trials that ended so',
  trials: 'trials at this point',
  rate: 'count / trials',
  low: 'lower end of the 95 % confidence interval (Wilson)',
  high: 'upper end of the 95 % confidence interval (Wilson)',
  exact: 'the exact probability, from the closed form',
} as const;

export const VIOLATIONS = 'trials with violations';
export const CONFIDENCE = 'confidence level';
export const DEFAULT_CONFIDENCE = 0.95;

/** The columns of every file, and those that are written only when they apply. */
export const RESULT_COLUMNS: ReadonlyMap<string, string> = new Map([
  ...Object.entries(RESULTS),
  ['unfinished', 'trials at this point that were cut off; they count with what they had reached'],
  [VIOLATIONS, 'trials at this point in which a node decided twice, differently'],
  [CONFIDENCE, 'the confidence level of the intervals'],
]);

/** Each measure has a column for each of these, such as `reached mean`. */
export const STATISTICS = {
  mean: 'mean',
  low: 'lower end of the 95 % confidence interval of the mean',
  high: 'upper end of the 95 % confidence interval of the mean',
  p95: '95th percentile',
  trials: 'trials that gave a value',
} as const;

export type Statistic = keyof typeof STATISTICS;
export const STATISTIC_NAMES = Object.keys(STATISTICS) as readonly Statistic[];

export type Column =
  | { readonly kind: 'parameter' | 'result'; readonly name: string }
  | { readonly kind: 'measure'; readonly name: string; readonly statistic: Statistic };

const PARAMETER_SUFFIX = ' (parameter)';

/** What the column with this heading holds. */
export function parseHeading(heading: string): Column {
  if (RESULT_COLUMNS.has(heading)) return { kind: 'result', name: heading };
  const statistic = STATISTIC_NAMES.find((name) => heading.endsWith(` ${name}`));
  if (statistic) return { kind: 'measure', name: heading.slice(0, -statistic.length - 1), statistic };
  const name = heading.endsWith(PARAMETER_SUFFIX) ? heading.slice(0, -PARAMETER_SUFFIX.length) : heading;
  return { kind: 'parameter', name };
}

/** A parameter's name, or `rate (parameter)` if the name alone would be read as something else. */
export function formatParameterHeading(name: string): string {
  const column = parseHeading(name);
  const isPlain =
    column.kind === 'parameter' && column.name === name && name.trim() !== '' && name !== '__proto__';
  return isPlain ? name : `${name}${PARAMETER_SUFFIX}`;
}

/** Whether a column holds numbers of trials. */
export function isCountColumn(heading: string): boolean {
  return ['count', 'trials', 'unfinished', VIOLATIONS].includes(heading) || heading.endsWith(' trials');
}
