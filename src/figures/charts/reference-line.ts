import {
  checkFunction,
  checkOptionNames,
  checkString,
  formatValue,
  suggestFraction,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { toAxisUnits, toPercent } from '../core/format-text.js';
import { checkHeights, warnOfFraction } from './check-units.js';
import { findExtent } from './line-chart/axes.js';
import {
  complementExact,
  type Plotted,
  placeFormula,
  type Series,
  spreadValues,
} from './line-chart/series.js';

/** A labelled line to compare the data with. `x` and `y` are in the units of the data: 0.9 for 90%. */
export interface ReferenceLine {
  readonly label: string;
  readonly y: (x: number) => number;
}

/** @param caller such as 'curve()' */
export function checkReference(caller: string, given: unknown): void {
  if (Array.isArray(given)) {
    for (const one of given.flat()) checkReference(caller, one);
    return;
  }
  const height = typeof given === 'number' ? given : (given as { readonly y?: unknown } | null)?.y;
  if (typeof height === 'number') {
    throw new ArgumentError(
      `\`reference\` of ${caller} needs a label and a function, such as { label: 'bound', y: (x) => x }. ` +
        `For a horizontal line and its crossings, use { level: ${height} }. ${suggestFraction(height) && 'Give a rate as a fraction.'}`.trimEnd(),
    );
  }
  const { label, y } = checkOptionNames(`reference of ${caller}`, given, ['label', 'y']);
  checkString(`reference.label of ${caller}`, label);
  checkFunction(`reference.y of ${caller}`, y, 'from x to a number');
}

const REFERENCE_POINTS = 201;

/** The series of a reference line, across the x values of the data. */
export function buildReference(reference: ReferenceLine, plotted: Plotted): Series {
  const { x, lines, shares, failure, style } = plotted;
  const log = style.xType === 'log';
  const values = lines.flatMap((line) => line.values);
  const places = values.map((value) => value.x).filter((at) => !log || at > 0);
  const path = placeFormula(
    reference.y,
    x,
    places,
    spreadValues(...findExtent(places), REFERENCE_POINTS, log),
  )
    .map((at) => ({ x: at, y: reference.y(at) }))
    .filter(({ y }) => Number.isFinite(y));
  const heights = path.map(({ y }) => y);
  if (heights.length === 0)
    throw new ArgumentError(
      `The reference ${formatValue(reference.label)} gives no number at any point, so it cannot be drawn. Its \`y\` is a function of x alone, as in (loss) => 1 - loss.`,
    );
  // A bound such as 8 × loss may exceed 1, but it is below 1 wherever it says anything.
  const isBound = heights.some((y) => y > 0 && y <= 1) && Math.max(...heights) <= 50;
  if ((shares || failure) && !isBound) checkHeights('`reference.y`', heights, plotted);
  if (!shares && !failure && new Set(heights).size === 1 && reference.label.includes('%')) {
    warnOfFraction(
      '`reference.y`',
      heights[0] as number,
      values.map(({ y }) => y),
    );
  }
  const exact = path.map((spot) => {
    const y = failure ? complementExact(spot.y) : spot.y;
    return { x: toAxisUnits(x, spot.x), y: shares ? toPercent(y) : y };
  });
  return { label: reference.label, factors: [], points: [], recorded: [], exact, isReference: true };
}
