/**
 * Results without a failure outside a protocol's proven range. An experiment declares that range, its systems carry the
 * declaration, and engines, files and figures turn it into one notice.
 */

import type { Parameters, System } from '../../model/system.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { formatList } from '../../util/text/format-text.js';

/** Why an experiment's guarantee does not cover some parameter values. */
export interface Unproven {
  /** The range in which the protocol is proven, such as 'nodes > 3 × traitors'. */
  readonly range: string;
  /** The guaranteed value of each outcome in that range, such as `{ agreed: true }`. Any other value is a failure. */
  readonly expected: { readonly [outcome: string]: boolean | undefined };
  /** For a range that depends on the run: the outcome that holds in the runs that are inside it. */
  readonly inside?: string;
}

/** A declaration, with the experiment and the values that it was made for. */
export interface UnprovenPoint extends Unproven {
  /** Only the format of saved sweeps needs this field. */
  readonly variable?: string;
  readonly experiment: string;
  /** The values that differ from their defaults. */
  readonly given: Parameters;
  readonly defaults: Parameters;
  /** For a row of `compare`: the call that searches for an attack at this size. */
  readonly search?: string;
}

/** A result outside the proven range. */
export interface UnprovenResult {
  readonly point: UnprovenPoint;
  /** The guaranteed outcomes that were evaluated, and whether each failed. */
  readonly failed: { readonly [outcome: string]: boolean };
  /** The estimate of each outcome, if it was sampled. */
  readonly estimates: { readonly [outcome: string]: object };
}

/** Keyed by an estimate or a row, because users copy those into rows of their own before plotting them. */
const unprovenResults = markAsCache(new WeakMap<object, UnprovenResult>());

/** Undefined inside the proven range, and for a system that declares none. */
export const getUnprovenPoint = (system: System): UnprovenPoint | undefined =>
  (system as { readonly unproven?: UnprovenPoint }).unproven;

/**
 * Determines which guaranteed outcomes failed at a point, and records that for the `estimates`.
 *
 * @param rateOf the probability of an outcome, or undefined if it was not evaluated
 */
export function recordUnproven(
  point: UnprovenPoint | undefined,
  rateOf: (outcome: string) => number | undefined,
  estimates: UnprovenResult['estimates'] = {},
): UnprovenResult[] {
  if (point === undefined || (point.inside !== undefined && rateOf(point.inside) === 1)) return [];
  const failed = Object.entries(point.expected).flatMap(([outcome, expected]) => {
    const rate = rateOf(outcome);
    return rate === undefined ? [] : [[outcome, rate !== Number(expected)]];
  });
  if (failed.length === 0) return [];
  const result = { point, failed: Object.fromEntries(failed), estimates };
  for (const estimate of Object.values(estimates)) unprovenResults.set(estimate, result);
  return [result];
}

/** Records a result for a row of plain numbers, and returns the row. */
export function markRow<Row extends object>(row: Row, [result]: readonly UnprovenResult[]): Row {
  if (result !== undefined) unprovenResults.set(row, result);
  return row;
}

/** The results outside the proven range that a row is, or has in its columns. */
export const findUnproven = (row: object): UnprovenResult[] => [
  ...new Set([row, ...Object.values(row)].flatMap((value) => unprovenResults.get(value) ?? [])),
];

const showsFailure = ({ failed }: UnprovenResult): boolean => Object.values(failed).includes(true);

/** The results of a row that have a failure. A notice about other rows must not seem to cover them. */
export const findFailures = (row: object): UnprovenResult[] => findUnproven(row).filter(showsFailure);

/**
 * The results of a row in which a figure shows no failure. The failure of an outcome that is not drawn does not count.
 *
 * @param drawn the estimates or numbers that the figure draws of the row
 */
export function findHiddenFailures(row: object, drawn: readonly unknown[]): UnprovenResult[] {
  return findUnproven(row).flatMap((result) => {
    const outcomes = Object.keys(result.failed);
    const shown = outcomes.filter((outcome) => drawn.includes(result.estimates[outcome]));
    const failures = outcomes.filter((outcome) => result.failed[outcome]);
    if (failures.length > 0) {
      if (shown.length === 0 || shown.some((outcome) => failures.includes(outcome))) return [];
      const failed = Object.fromEntries(shown.map((outcome) => [outcome, false]));
      return [{ ...result, failed }];
    }
    // A number that is not a perfect rate, such as a count of messages, does not suggest that the protocol is safe.
    const isRelated = (value: unknown): boolean =>
      value === 0 ||
      value === 1 ||
      value === 100 ||
      Object.values(result.estimates).includes(value as object);
    return drawn.some(isRelated) ? [result] : [];
  });
}

const NOTICE_START = 'No failure ';
const MAX_LISTED_POINTS = 8;

/** Removes the notice, which comes last, from a warning. */
export const removeNotice = (warning: string): string => (warning.split(NOTICE_START)[0] as string).trim();

const ADVICE = '; compare() tests it against the faults that you name';
const SEARCH_ADVICE = ' To search for an attack, run ';

/** The notice for the reader of a report: on one line, and without the advice for its author. */
export const removeAdvice = (notice: string): string =>
  notice
    .replaceAll(ADVICE, '')
    .replace(new RegExp(`${SEARCH_ADVICE}.*`, 'g'), '')
    .replace(/\n */g, ' ');

/** Returns the results that the notice is about: those without a failure, unless another result has one at the same point. */
export function selectNoticed(results: readonly UnprovenResult[]): UnprovenResult[] {
  const identify = ({ point }: UnprovenResult, outcome: string): string =>
    JSON.stringify([point.experiment, point.given, outcome]);
  const failures = new Set(
    results.flatMap((result) =>
      Object.keys(result.failed).flatMap((name) => (result.failed[name] ? identify(result, name) : [])),
    ),
  );
  return results.filter((result) =>
    Object.keys(result.failed).every((name) => !failures.has(identify(result, name))),
  );
}

/**
 * One sentence for each experiment with results that show no failure, or null if there are none.
 *
 * @param results all those that the reader sees together, so that the notice can tell its points from the ones that have failed
 */
export function formatNotice(results: readonly UnprovenResult[]): string | null {
  const groups = groupBy(
    selectNoticed(results),
    (result) => `${result.point.experiment} ${isPartial(result)}`,
  );
  const failures = results.filter(showsFailure).map(({ point }) => point);
  return [...groups.values()].map((group) => describeExperiment(group, failures)).join('\n') || null;
}

/** Whether some guaranteed outcomes were not evaluated or not drawn. */
const isPartial = ({ point, failed }: UnprovenResult): boolean =>
  Object.keys(failed).length < Object.keys(point.expected).length;

function describeExperiment(results: readonly UnprovenResult[], failures: readonly UnprovenPoint[]): string {
  const points = results.map(({ point }) => point);
  const checked = distinct(results.flatMap(({ failed }) => Object.keys(failed)));
  const subject = results.some(isPartial) ? `of ${formatList(checked.map((name) => `'${name}'`))} ` : '';
  const compared = points.filter((point) => point.search);
  // A single loyal node cannot disagree, so there may be no attack at such a size.
  const { search } =
    compared.find(({ given }) => Number(given.nodes) - Number(given.traitors) > 1) ?? compared[0] ?? {};
  return (
    `${NOTICE_START}${subject}was found in ${points[0]?.experiment}${describePoints(points, listNames(points, failures))}, but that is outside its proven range ` +
    `(${distinct(points.map(({ range }) => range)).join('; ')})${search ? `.${SEARCH_ADVICE}${search}` : ADVICE}.`
  );
}

/** The size, and the parameters that any of the points sets. A default is named too if a point that has failed has another value. */
function listNames(points: readonly UnprovenPoint[], failures: readonly UnprovenPoint[]): string[] {
  const [{ experiment, defaults }] = points as [UnprovenPoint];
  const related = [...points, ...failures.filter((point) => point.experiment === experiment)];
  const set = new Set(related.flatMap(({ given }) => Object.keys(given)));
  return distinct([...Object.keys(defaults).filter((name) => name === 'nodes' || set.has(name)), ...set]);
}

const readValue = ({ given, defaults }: UnprovenPoint, name: string) =>
  given[name] ?? defaults[name] ?? 'unset';

/** Such as ' at traitors 2, nodes 6 and 7', or ' at (nodes, traitors) = (3, 1) and (6, 2)'. */
function describePoints(points: readonly UnprovenPoint[], names: readonly string[]): string {
  const varied = names.filter((name) => distinct(points.map((point) => readValue(point, name))).length > 1);
  const fixed = names
    .filter((name) => !varied.includes(name))
    .map((name) => `${name} ${readValue(points[0] as UnprovenPoint, name)}`);
  const tuple = (items: readonly unknown[]): string =>
    items.length > 1 ? `(${items.join(', ')})` : items.join();
  const tuples = distinct(points.map((point) => tuple(varied.map((name) => readValue(point, name)))));
  const omitted = tuples.length - MAX_LISTED_POINTS;
  const listed = omitted > 1 ? [...tuples.slice(0, MAX_LISTED_POINTS), `${omitted} more`] : tuples;
  const list = `${tuple(varied)} ${varied.length > 1 ? '= ' : ''}${formatList(listed)}`;
  const parts = varied.length > 0 ? [...fixed, list] : fixed;
  return parts.length > 0 ? ` at ${parts.join(', ')}` : '';
}

let isQuiet = false;
let pending: UnprovenResult[] = [];

/** Runs `work` without printing notices, for callers that show the notice themselves. */
export function withoutNotices<Result>(work: () => Result): Result {
  const wasQuiet = isQuiet;
  isQuiet = true;
  try {
    return work();
  } finally {
    isQuiet = wasQuiet;
  }
}

export const areNoticesMuted = (): boolean => isQuiet;

/** Prints the notice of a whole sweep, and returns it. Unlike other warnings it also appears outside a notebook. */
export function printNotice(results: readonly UnprovenResult[]): string | null {
  const notice = formatNotice(results);
  if (notice !== null && !isQuiet) console.warn(`Warning: ${notice}`);
  return notice;
}

/** Returns the notice of a single result. It is printed when the caller yields, so that a loop prints one for all. */
export function queueNotice(results: readonly UnprovenResult[]): string | null {
  const notice = formatNotice(results);
  if (results.length === 0 || isQuiet) return notice;
  if (pending.length === 0) {
    void Promise.resolve().then(() => {
      const all = pending;
      pending = [];
      printNotice(all);
    });
  }
  pending.push(...results);
  return notice;
}
