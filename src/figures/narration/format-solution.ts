/* The values and degrees of the results of `solve`, for the command line and the cell. */
import type { Solution } from '../../engines/solve/solution.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatRate } from '../../util/text/format-text.js';

type Point = Parameters<Solution['at']>[0];

export const isPolynomial = ({ denominator }: Solution): boolean => denominator.degree === 0;

/** Returns null at a point where runs may never end. */
export function valueAt(curve: Pick<Solution, 'at'>, point: Point): number | null {
  try {
    return curve.at(point).value;
  } catch (error) {
    if (error instanceof ArgumentError) return null;
    throw error;
  }
}

export function formatProbability(curve: Pick<Solution, 'at'>, point: Point): string {
  if (valueAt(curve, point) === null) return 'none';
  const { value, numerator, denominator } = curve.at(point);
  // The nearest float can be 1 although the fraction is not.
  return value === 1 && numerator < denominator ? '> 0.999999' : formatRate(value, 6);
}

export const formatDegree = (solution: Solution): string =>
  solution.unknowns.length === 0
    ? ''
    : isPolynomial(solution)
      ? String(solution.degree)
      : `${solution.numerator.degree} over ${solution.denominator.degree}`;
