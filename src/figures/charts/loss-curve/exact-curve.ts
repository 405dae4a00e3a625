import type { Sweep, SweepPoint } from '../../../engines/simulate/sweep.js';
import { type Solved, type SolveOptions, solve } from '../../../engines/solve/solve.js';
import { withoutNotices } from '../../../engines/unproven-results.js';
import { printWarning } from '../../../engines/warn-in-cell.js';
import { isSystem, type Parameters, type System } from '../../../model/system.js';
import { rulesOut } from '../../../stats/confidence-interval.js';
import { checkFunction, formatValue } from '../../../util/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../../util/errors.js';
import { toAxisUnits, toPercent } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import type { Style } from '../../core/options.js';
import { warnOfPercentages } from '../check-units.js';
import { spreadValues } from '../line-chart/series.js';
import { type ExactAt, type ExactSource, isContinuous, type Line, readParameter } from './lines.js';

export function validateExact<Outcome extends string>(
  exact: false | ExactAt<Outcome> | undefined,
): false | ExactAt<Outcome> | undefined {
  if (exact === undefined || exact === false) return exact;
  checkFunction('exact', exact, 'of the parameters, or false');
  return (parameters) => {
    const answer: unknown = exact(parameters);
    const wanted = '`exact` must return a probability for each outcome, such as { success: 0.9 }';
    if (typeof answer !== 'object' || answer === null) {
      throw new ArgumentError(`${wanted}, but returned ${formatValue(answer)}.`);
    }
    for (const [outcome, value] of Object.entries(answer)) {
      if (value === undefined || Number.isFinite(value)) continue;
      throw new ArgumentError(`${wanted}, but returned ${formatValue(value)} for '${outcome}'.`);
    }
    return answer as ReturnType<ExactAt<Outcome>>;
  };
}

/** Chooses the source of a line's exact curve: the option `exact`, the solved protocol, or the closed form. */
export function chooseExactSource<Outcome extends string>(
  sweep: Sweep<Outcome>,
  x: string,
  points: Sweep<Outcome>['points'],
  exact: false | ExactAt<Outcome> | undefined,
): ExactSource<Outcome> | null {
  if (exact === false) return null;
  if (exact !== undefined) return { origin: 'given', exactAt: exact, between: true };
  const solved = solveExactCurve(sweep, x, points);
  if (solved !== null) return solved;
  const { exactAt } = sweep;
  const sampled: ExactAt<Outcome> = (parameters) =>
    points.find((point) => point.parameters === parameters)?.exact ?? {};
  return { origin: 'closed form', exactAt: exactAt ?? sampled, between: exactAt !== undefined };
}

/** The exact probabilities at a point: solved if possible, otherwise from the closed form. */
export function findExactAt<Outcome extends string>(
  point: SweepPoint<Outcome>,
  lines: readonly Line<Outcome>[],
): SweepPoint<Outcome>['exact'] {
  const source = lines.find(({ points }) => points.includes(point))?.source;
  return source?.origin === 'protocol' ? source.exactAt(point.parameters) : point.exact;
}

/** The number of points on an exact curve. */
const CURVE_POINTS = 101;

/** A smooth curve if there are values between the sampled points, and otherwise the values at them. */
export function computeExactCurve<Outcome extends string>(
  points: Sweep<Outcome>['points'],
  x: string,
  outcome: Outcome,
  source: ExactSource<Outcome>,
  { xType, xRange }: Style,
): Point[] {
  const { exactAt } = source;
  const log = xType === 'log';
  const first = points.find((point) => !log || readParameter(point, x) > 0);
  const last = points.at(-1);
  if (first === undefined || last === undefined) return [];
  const [from, to] = [readParameter(first, x), readParameter(last, x)];
  // A narrow range needs extra points to look smooth.
  const [start = 0, end = 0] = xRange ?? [];
  const unit = toAxisUnits(x, 1);
  const zoomed = spreadValues(start / unit, end / unit, xRange ? CURVE_POINTS : 0, log).filter(
    (value) => value > from && value < to,
  );
  const values = [...new Set([...spreadValues(from, to, CURVE_POINTS, log), ...zoomed])].sort(
    (a, b) => a - b,
  );
  const spots = isContinuous(source, points, x)
    ? values.map((value) => ({ x: value, y: exactAt({ ...first.parameters, [x]: value })[outcome] }))
    : points.map((point) => ({
        x: readParameter(point, x),
        y: exactAt(point.parameters)[outcome],
      }));
  if (spots.some(({ y }) => typeof y !== 'number')) return [];
  if (source.origin === 'given')
    warnOfPercentages(
      'The result of `exact`',
      spots.map(({ y }) => y as number),
    );
  return spots.map(({ x: value, y }) => ({ x: toAxisUnits(x, value), y: toPercent(y as number) }));
}

type Points<Outcome extends string> = Sweep<Outcome>['points'];

/**
 * Limits that keep solving to a fraction of a second. The larger one also bounds draws, because
 * non-terminating protocols are much slower per state.
 */
const LIMITS = [{ states: 1000 }, { states: 10_000, draws: 1000 }] as const;

/** A comparison is plotted whenever it is displayed, and has many lines. */
const COMPARISON_LIMITS = [{ states: 2000, draws: 1000, work: 1_000_000 }];

type Budgets = readonly NonNullable<SolveOptions['limits']>[];

/** If a whole line takes at most this many states, every point is solved to confirm that they share one formula. */
const MAX_LINE_STATES = 5000;

/** Solved lines by sweep, so that drawing a sweep again solves nothing. */
const cache = new WeakMap<object, Map<string, ExactSource<string> | null>>();

/**
 * Solves the protocol for the exact probabilities along a line, or returns null if that is not possible. The
 * result is one formula if x is the loss or duplication rate, and otherwise a number for each point.
 *
 * @param points sorted by x
 */
function solveExactCurve<Outcome extends string>(
  sweep: Sweep<Outcome>,
  x: string,
  points: Points<Outcome>,
): ExactSource<Outcome> | null {
  const lines = cache.get(sweep) ?? new Map<string, ExactSource<string> | null>();
  cache.set(sweep, lines);
  const key = JSON.stringify([x, points[0]?.parameters]);
  if (!lines.has(key)) lines.set(key, solveLine(sweep, x, points));
  return lines.get(key) ?? null;
}

function solveLine<Outcome extends string>(
  sweep: Sweep<Outcome>,
  x: string,
  points: Points<Outcome>,
): ExactSource<Outcome> | null {
  const { systemAt } = sweep;
  // The solver follows runs to their end, so it would disagree with trials that were cut off.
  if (systemAt === undefined || points.some(({ sample }) => sample.unfinished > 0)) return null;
  const systems = points.map(({ parameters }) => systemAt(parameters));
  // In a comparison, a line with traitors has no system to solve.
  if (!systems.every(isSystem)) return null;
  const budgets = 'method' in sweep ? COMPARISON_LIMITS : LIMITS;
  const source =
    x === 'loss' || x === 'duplication'
      ? solveForRate(x, systems, points, budgets)
      : solveEachPoint(systems, points, budgets);
  if (source === null || agreesWithSamples(source, points)) return source;
  printWarning(
    'The protocol no longer gives the rates in this sweep, so the solved curve is left out. A function or variable that it uses may have changed. ' +
      'Run the sweep again, or pass `exact: false` to keep the old rates.',
  );
  return null;
}

/** The chance of rejecting the solved curve of an unchanged protocol, for each outcome. */
const REJECTION_RISK = 1e-6;

/** The protocol is solved when it is plotted, and its handlers may read something that has changed since the sweep. */
function agreesWithSamples<Outcome extends string>(
  { exactAt }: ExactSource<Outcome>,
  points: Points<Outcome>,
): boolean {
  return points.every(({ parameters, sample }) =>
    Object.entries<number | undefined>(exactAt(parameters)).every(([outcome, probability]) => {
      const estimate = sample[outcome as Outcome];
      return (
        !estimate ||
        probability === undefined ||
        !rulesOut(estimate, probability, REJECTION_RISK / points.length)
      );
    }),
  );
}

/** Solves with x as an unknown. This is valid only if all points, or at least both ends, give the same formulas. */
function solveForRate<Outcome extends string>(
  x: 'loss' | 'duplication',
  systems: readonly System<Outcome>[],
  points: Points<Outcome>,
  budgets: Budgets,
): ExactSource<Outcome> | null {
  if (systems.some(({ network }, i) => network[x] !== readParameter(points[i] as Points<Outcome>[number], x)))
    return null;
  const lowest = trySolve(systems[0], [x], budgets);
  if (lowest === null) return null;
  const isQuick = lowest.states * systems.length <= MAX_LINE_STATES;
  for (const system of systems.slice(isQuick ? 1 : -1)) {
    const other = trySolve(system, [x], budgets);
    if (other === null || fingerprint(lowest) !== fingerprint(other)) return null;
  }
  const exactAt = (parameters: Parameters) => evaluateOutcomes(lowest, { [x]: parameters[x] as number });
  // With total loss, runs may never end, and the formula is undefined.
  const ends = [points[0], points.at(-1)] as Points<Outcome>[number][];
  if (ends.some(({ parameters }) => exactAt(parameters) === null)) return null;
  return { origin: 'protocol', exactAt: (parameters) => exactAt(parameters) ?? {}, between: true };
}

function solveEachPoint<Outcome extends string>(
  systems: readonly System<Outcome>[],
  points: Points<Outcome>,
  budgets: Budgets,
): ExactSource<Outcome> | null {
  const values = new Map<string, { readonly [name in Outcome]?: number }>();
  for (const [i, { parameters }] of points.entries()) {
    const solved = trySolve(systems[i], [], budgets);
    const found = solved === null ? null : evaluateOutcomes(solved, {});
    if (found === null) return null;
    values.set(JSON.stringify(parameters), found);
  }
  const exactAt = (parameters: Parameters) => values.get(JSON.stringify(parameters)) ?? {};
  return { origin: 'protocol', exactAt, between: false };
}

function trySolve<Outcome extends string>(
  system: System<Outcome> | undefined,
  unknowns: readonly string[],
  budgets: Budgets,
): Solved<Outcome> | null {
  if (system === undefined) return null;
  try {
    for (const limits of budgets) {
      const solved = withoutNotices(() => solve(system, { unknowns, limits }));
      if (solved.complete) return solved;
    }
    return null;
  } catch (error) {
    // The delays may be random, or an outcome may throw on a final state that no trial reached.
    if (error instanceof ArgumentError || error instanceof ProtocolError) return null;
    throw error;
  }
}

/** A key for comparing solutions. */
const fingerprint = ({ outcomes }: Solved): string =>
  JSON.stringify(
    Object.entries(outcomes).map(([name, { numerator, denominator }]) => [
      name,
      numerator.terms,
      denominator.terms,
    ]),
  );

/** Null if a formula is undefined at `point`. */
function evaluateOutcomes<Outcome extends string>(
  { outcomes }: Solved<Outcome>,
  point: { readonly [unknown: string]: number },
): { readonly [name in Outcome]?: number } | null {
  try {
    const values = Object.entries<Solved['outcomes'][string]>(outcomes).map(([name, curve]) => [
      name,
      curve.at(point).value,
    ]);
    return Object.fromEntries(values);
  } catch (error) {
    if (error instanceof ArgumentError) return null;
    throw error;
  }
}
