import type { Sweep, SweepPoint } from '../../../engines/simulate/sweep.js';
import { checkFunction, formatValue } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import type { ExactAt, ExactSource, Line } from './build-series.js';
import { solveExactCurve } from './solve-exact-curve.js';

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
