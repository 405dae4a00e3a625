import type { Sweep } from '../../../engines/simulate/sweep.js';
import { type Solved, solve } from '../../../engines/solve/solve.js';
import type { Parameters, System } from '../../../model/system.js';
import { ArgumentError, ProtocolError } from '../../../util/errors.js';
import { type ExactSource, readParameter } from './build-series.js';

type Points<Outcome extends string> = Sweep<Outcome>['points'];

/**
 * A figure is not to be waited for: protocols with an end take a fraction of a second up to so many states. Those
 * without one, whose runs are cut off where draws are limited, take as long with far fewer.
 */
const LIMITS = [{ states: 1000 }, { states: 10_000, draws: 1000 }] as const;

/** Every point of a line is solved, to see that its formula is the line's, where that takes no more states than that. */
const STATES_OF_A_LINE = 5000;

/** Of each sweep, the lines that were looked at: a figure of it that is drawn again solves nothing again. */
const known = new WeakMap<object, Map<string, ExactSource<string> | null>>();

/**
 * The exact probabilities along a line, solved from the protocol itself; null where that cannot be had.
 *
 * Along the loss rate, or the rate of duplication, it is one formula for the whole line; along any other parameter a
 * number for each point.
 *
 * @param points of the line, by ascending x
 */
export function solveExactCurve<Outcome extends string>(
  sweep: Sweep<Outcome>,
  x: string,
  points: Points<Outcome>,
): ExactSource<Outcome> | null {
  const lines = known.get(sweep) ?? new Map<string, ExactSource<string> | null>();
  known.set(sweep, lines);
  const key = JSON.stringify([x, points[0]?.parameters]);
  const found = lines.get(key);
  if (found !== undefined) return found;
  const solved = solvedNow(sweep, x, points);
  lines.set(key, solved);
  return solved;
}

function solvedNow<Outcome extends string>(
  { systemAt }: Sweep<Outcome>,
  x: string,
  points: Points<Outcome>,
): ExactSource<Outcome> | null {
  // A run that was cut off counts with what it had reached; solved, it goes on to its end.
  if (systemAt === undefined || points.some(({ sample }) => sample.unfinished > 0)) return null;
  const systems = points.map(({ parameters }) => systemAt(parameters));
  return x === 'loss' || x === 'duplication' ? along(x, systems, points) : atEachPoint(systems, points);
}

/** Where nothing but the network's own rate differs along the line, its points have the same formulas: its ends at least. */
function along<Outcome extends string>(
  x: 'loss' | 'duplication',
  systems: readonly System<Outcome>[],
  points: Points<Outcome>,
): ExactSource<Outcome> | null {
  if (systems.some(({ network }, i) => network[x] !== readParameter(points[i] as Points<Outcome>[number], x)))
    return null;
  const lowest = solution(systems[0], [x]);
  if (lowest === null) return null;
  const isQuick = lowest.states * systems.length <= STATES_OF_A_LINE;
  for (const system of systems.slice(isQuick ? 1 : -1)) {
    const other = solution(system, [x]);
    if (other === null || formulas(lowest) !== formulas(other)) return null;
  }
  const exactAt = (parameters: Parameters) => valuesAt(lowest, { [x]: parameters[x] as number });
  // Where nothing arrives, runs may never end, and the formula has no value.
  const ends = [points[0], points.at(-1)] as Points<Outcome>[number][];
  if (ends.some(({ parameters }) => exactAt(parameters) === null)) return null;
  return { origin: 'protocol', exactAt: (parameters) => exactAt(parameters) ?? {}, between: true };
}

/** Other parameters have no values between the points. */
function atEachPoint<Outcome extends string>(
  systems: readonly System<Outcome>[],
  points: Points<Outcome>,
): ExactSource<Outcome> | null {
  const values = new Map<string, { readonly [name in Outcome]?: number }>();
  for (const [i, { parameters }] of points.entries()) {
    const solved = solution(systems[i], []);
    const found = solved === null ? null : valuesAt(solved, {});
    if (found === null) return null;
    values.set(JSON.stringify(parameters), found);
  }
  const exactAt = (parameters: Parameters) => values.get(JSON.stringify(parameters)) ?? {};
  return { origin: 'protocol', exactAt, between: false };
}

function solution<Outcome extends string>(
  system: System<Outcome> | undefined,
  unknowns: readonly string[],
): Solved<Outcome> | null {
  if (system === undefined) return null;
  try {
    for (const limits of LIMITS) {
      const solved = solve(system, { unknowns, limits });
      if (solved.complete) return solved;
    }
    return null;
  } catch (error) {
    // Delays may be random, or an outcome fail on an end that no trial came to: then there is no line, as before.
    if (error instanceof ArgumentError || error instanceof ProtocolError) return null;
    throw error;
  }
}

/** All that tells one solution from another. */
const formulas = ({ outcomes }: Solved): string =>
  JSON.stringify(
    Object.entries(outcomes).map(([name, { numerator, denominator }]) => [
      name,
      numerator.terms,
      denominator.terms,
    ]),
  );

/** Null where a formula has no value. */
function valuesAt<Outcome extends string>(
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
