import { parse } from 'node:path';
import { stderr } from 'node:process';
import { lossCurve } from '../figures/charts/loss-curve.js';
import { slugify } from '../figures/core/format-text.js';
import type { Figure } from '../figures/figure/figure.js';
import { loadSweepFile } from '../sweep-files/load-sweep.node.js';
import { listMeasures } from '../sweep-files/tabulate-sweep.js';
import { ArgumentError } from '../util/arguments/errors.js';

/** A figure for each outcome and each measure of a saved sweep, against the parameter `xFlag`. */
export function plotSweepFile(path: string, xFlag: string | undefined): Figure[] {
  const sweep = loadSweepFile(path);
  if (sweep.warning !== undefined) stderr.write(`${sweep.warning}\n`);
  const numeric = sweep.varied.filter((name) =>
    sweep.points.every(({ parameters }) => typeof parameters[name] === 'number'),
  );
  const x = xFlag ?? ['loss', 'crash'].find((name) => numeric.includes(name)) ?? numeric.at(-1);
  if (x === undefined) {
    throw new ArgumentError(
      `${path} has no x axis: no numeric parameter varies. Sweep over one, such as --loss 0:1:0.1.`,
    );
  }
  const nameFigure = (subject: string): string => slugify(`${parse(path).name} ${subject} by ${x}`);
  const figures = [
    ...sweep.outcomes.map((outcome) => lossCurve(sweep, { x, outcomes: outcome, name: nameFigure(outcome) })),
    ...listMeasures(sweep).map((measure) => lossCurve(sweep, { x, measure, name: nameFigure(measure) })),
  ];
  if (figures.length > 0) return figures;
  throw new ArgumentError(
    `${path} has nothing to plot. Give the system outcomes or measures, and sweep it again.`,
  );
}
