import type { Sweep } from '../../engines/sweep.js';
import { listMeasures, tabulatePoint } from '../../experiments/sweep-table.js';
import { shown } from '../../model/check.js';
import { ArgumentError } from '../../model/errors.js';
import { listed } from '../../model/listed.js';
import { isMeasured } from '../../stats/measured.js';
import { plainAxis } from '../curve.js';
import { Figure } from '../figure.js';
import { judgedWords } from '../judged.js';
import type { ChartPoint, Series } from '../line-chart/chart.js';
import { lineChart } from '../line-chart.js';
import { axisName, capital, counted, numeral, onAxis, percent, setting, slug } from '../words.js';
import { at, type Line, linesOf } from './lines.js';
import { describeSystem, formatWarning, trialsOf } from './words.js';

/** The mean of a measure against `x`, with a line for each combination of the other parameters. */
export function plotMeasure(
  sweep: Sweep,
  measure: string,
  x: string,
  xAxis: Parameters<typeof lineChart>[0]['x'],
  options: { readonly name?: string; readonly yTitle?: string },
): Figure {
  const measures = listMeasures(sweep);
  if (!measures.includes(measure)) {
    throw new ArgumentError(
      `This sweep has no values of a measure ${shown(measure)}; it has values of ${listed(measures) || 'none'}.`,
    );
  }
  const others = sweep.varied.filter((name) => name !== x);
  const series = linesOf(sweep, x, others, [measure], () => null)
    .map(
      (line): Series => ({
        label: line.label,
        points: plotPoints(line, measure, x),
        exact: [],
        recorded: [],
      }),
    )
    .filter(({ points }) => points.length > 0);
  const { name = slug(`${sweep.name} ${measure} ${x}`), yTitle = `${axisName(measure)}, mean` } = options;
  const { data, layout } = lineChart({ series, x: xAxis, y: { title: yTitle, ...plainAxis(series) } });
  const samples = sweep.points.map(({ sample }) => sample);
  const confidence = samples.map(({ measured }) => measured[measure]).find(isMeasured)?.confidence as number;
  const omitted = samples.length - series.flatMap(({ points }) => points).length;
  const trends = series.map(
    ({ label, points }) =>
      `${label}: from ${numeral(points[0]?.y as number)} to ${numeral(points.at(-1)?.y as number)}`,
  );
  return new Figure({
    name,
    data,
    layout,
    alt: `Line chart of ${sweep.name}: the mean of ${measure} against ${axisName(x)}. ${capital(trends.join('; '))}.`,
    caption:
      `${describeSystem(sweep)}: ${trialsOf(sweep)} a point, seed ${sweep.seed}, bars ${percent(confidence)} intervals of the mean.` +
      (omitted > 0 ? ` Not shown: ${counted(omitted, 'point')} without a value.` : '') +
      judgedWords(samples) +
      formatWarning(sweep),
    rows: sweep.points.flatMap((point) => tabulatePoint(point)),
  });
}

function plotPoints({ label, points }: Line<string>, measure: string, x: string): ChartPoint[] {
  return points.flatMap((point) => {
    const measured = point.sample.measured[measure];
    if (!measured?.trials) return [];
    const { mean, low, high, trials, confidence } = measured;
    const hover =
      `${label}, ${setting(x, at(point, x))}\n${numeral(mean)}: mean of ${counted(trials, 'trial')}` +
      `\n${percent(confidence)} interval: ${numeral(low)} to ${numeral(high)}`;
    return [{ x: onAxis(x, at(point, x)), y: mean, low, high, hover }];
  });
}
