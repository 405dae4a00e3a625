import type { Sweep } from '../../../engines/sweep/sweep.js';
import type { Quantity } from '../../../experiments/wording.js';
import { isEstimate } from '../../../stats/confidence-interval.js';
import { isMeasured } from '../../../stats/histogram.js';
import { CONFIDENCE, DEFAULT_CONFIDENCE } from '../../../sweep-files/columns.js';
import { formatList } from '../../../util/text/format-text.js';
import type { Row } from '../../core/figure-types.js';
import {
  capitalizeName,
  decapitalize,
  formatAxisName,
  formatNumeral,
  formatSetting,
  formatShare,
  formatSpan,
  formatWord,
  isShare,
  toAxisUnits,
} from '../../core/format-text.js';
import { describeRowSources, describeSweepSource } from '../../core/provenance.js';
import {
  describeColumn,
  describeMean,
  describeRate,
  formatNoun,
  formatTitle,
  renameParameter,
} from '../axis-titles.js';
import { formatOpening, type Opening } from '../caption-opening.js';
import { formatCutoffNote, nameRates, UNPROVEN_KEY } from '../captions.js';
import { formatSampleNotes } from '../comparison/describe-method.js';
import { describeScope, listSubjects } from '../describe-scope.js';
import { nameProtocol } from '../describe-subject.js';
import { FEW_ATTACKS_KEY, hasFewAttacks } from '../few-attacks.js';
import { formatInterval } from '../line-chart/series.js';
import { countTrials, FEW_RUNS_KEY, FEW_RUNS_PERCENTILE_KEY } from '../table/table.js';
import type { Category, Cell, ColourScale, HeatMap } from './cells.js';

export const formatCategory = (column: string, value: Category): string =>
  typeof value === 'string'
    ? formatWord(value)
    : isShare(column)
      ? String(toAxisUnits(column, value))
      : formatNumeral(value);

function chooseFormat({ isBoolean, isPercent }: ColourScale): (value: number) => string {
  if (isBoolean) return (value) => formatWord(value === 1);
  return isPercent ? formatShare : formatNumeral;
}

export function formatHover<R>(
  { column, line, value, estimate }: Cell<R>,
  { x, y, xs, ys, label, scale, systems }: HeatMap<R>,
): string {
  const format = chooseFormat(scale);
  const interval = estimate === null ? '' : `\n${formatInterval(estimate, format)}`;
  return `${formatSetting(renameParameter(x, systems), xs[column] as Category)}, ${formatSetting(renameParameter(y, systems), ys[line] as Category)}\n${label}: ${format(value)}${interval}`;
}

export function formatAltText<R>(heatMap: HeatMap<R>): string {
  const { cells, headings, label, x, y, xs, ys, scale, boundary, boundaryLabel } = heatMap;
  const span = (column: string, values: readonly Category[]): string => {
    const name = formatAxisName(renameParameter(column, heatMap.systems));
    const labels = values.map((value) => formatCategory(column, value));
    if (values.some((value) => typeof value === 'string')) return `${name} (${formatList(labels)})`;
    return `${name}, ${labels[0]} to ${labels.at(-1)}${isShare(column) ? '%' : ''}`;
  };
  const format = chooseFormat(scale);
  const range = (items: readonly Cell<R>[], ifConstant = ''): string => {
    const values = items.map(({ value }) => value);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    if (scale.isBoolean && least < most)
      return `yes in ${values.filter(Boolean).length} of ${values.length} cells`;
    return least === most ? `${format(least)}${ifConstant}` : `from ${format(least)} to ${format(most)}`;
  };
  const extent = scale.isBoolean ? 'yes or no' : `${scale.low} to ${scale.high}${scale.isPercent ? '%' : ''}`;
  const found = cells.map((items, map) => {
    const where = headings.length === 0 ? '' : `${headings[map]}: `;
    if (boundary === undefined) return `${where}${range(items, ' everywhere')}`;
    const [inside, outside] = [true, false].map((side) =>
      items.filter(({ row }) => boundary(row) === side),
    ) as [Cell<R>[], Cell<R>[]];
    const parts = [
      ...(inside.length > 0 ? [`${range(inside)} with ${boundaryLabel ?? 'the boundary condition'}`] : []),
      ...(outside.length > 0 ? [`${range(outside)} elsewhere`] : []),
    ];
    return `${where}${formatList(parts)}`;
  });
  return (
    `${cells.length === 1 ? 'Heat map' : `${cells.length} heat maps (${formatList(headings)})`} of ${label}, ${extent}, by ${span(x, xs)}, and ${span(y, ys)}. ` +
    `${capitalizeName(found.join('; '))}.`
  );
}

/** The lines of the key, which explains the numbers and the boundary. */
export const formatKey = <R>(map: HeatMap<R>): string[] => [
  formatTitle(describeNumbers(map)),
  ...listLegends(map),
];

function describeNumbers<R>({ label, scale, cells, systems }: HeatMap<R>): Quantity {
  if (!scale.isPercent)
    return cells.flat().some(({ isMean }) => isMean)
      ? describeMean(label, systems)
      : describeColumn(label, []);
  const own = describeRate([label], systems);
  if (own.guarantee !== undefined) return { noun: own.noun, unit: '%' };
  return label === 'success' || label === 'failure'
    ? describeRate([label], [])
    : { noun: decapitalize(label), unit: '%' };
}

/** Explains the boundary and the marks. */
function listLegends<R>({ cells, boundary, boundaryLabel, flag, flagLabel }: HeatMap<R>): string[] {
  const all = cells.flat();
  return [
    ...(boundary && boundaryLabel ? [`${describeSide(all, boundary)} the line: ${boundaryLabel}`] : []),
    ...(flag && all.some(({ row }) => flag(row)) ? [`* ${flagLabel}`] : []),
    ...(all.some(({ unproven }) => unproven.length > 0) ? [`† ${UNPROVEN_KEY}`] : []),
    ...(all.some(({ hasFewRuns }) => hasFewRuns) ? [`‡ ${describeFewRuns(all)}`] : []),
  ];
}

/** The side of the boundary on which the condition is true. */
function describeSide<R>(cells: readonly Cell<R>[], boundary: (row: R) => boolean): string {
  const [inside, outside] = [
    cells.filter(({ row }) => boundary(row)),
    cells.filter(({ row }) => !boundary(row)),
  ];
  const listOffsets = (same: 'line' | 'column', along: 'line' | 'column'): number[] =>
    inside.flatMap((one) =>
      outside.filter((other) => other[same] === one[same]).map((other) => one[along] - other[along]),
    );
  const [across, up] = [listOffsets('line', 'column'), listOffsets('column', 'line')];
  const isUniform = (offsets: readonly number[]) => new Set(offsets.map(Math.sign)).size === 1;
  if (isUniform(across)) return (across[0] as number) > 0 ? 'Right of' : 'Left of';
  if (isUniform(up)) return (up[0] as number) > 0 ? 'Above' : 'Below';
  return 'On one side of';
}

/**
 * Gives the parts of the caption's first sentence.
 *
 * @param sweep the source of the cells, unless they are a user's rows
 */
export function describeOpening<R>(map: HeatMap<R>, sweep: Sweep | undefined): Opening {
  const { label, scale, x, y, headings, systems } = map;
  const cells = map.cells.flat();
  const rows = cells.map(({ row }) => row as object);
  const sources = sweep ? [describeSweepSource(sweep)] : describeRowSources(rows);
  const subjects = listSubjects(rows, sources, [x, y, label]);
  const maps = headings.filter(
    (heading, i) =>
      map.cells[i]?.length && !subjects.some(({ name }) => [heading, nameProtocol(heading)].includes(name)),
  );
  const axes = [x, y].map((name) => formatNoun(describeColumn(name, systems)));
  const isRate = scale.isPercent && cells.some(({ estimate }) => isEstimate(estimate));
  const shown = isRate
    ? nameRates([label], systems)
    : capitalizeName(formatNoun(describeNumbers(map), false));
  return {
    plotted: `${shown} by ${formatList(axes)}`,
    ...describeScope(subjects, maps.length > 0 ? [{ text: maps.join(' or ') }] : []),
  };
}

export function formatCaption<R>(map: HeatMap<R>, opening: Opening): string {
  const cells = map.cells.flat();
  const trials = cells.flatMap(({ estimate, row }) =>
    isMeasured(estimate) && countTrials(estimate, row as object) < Infinity
      ? countTrials(estimate, row as object)
      : (estimate?.trials ?? describeRowSources([row as object])[0]?.trials ?? []),
  );
  const isAveraged = cells.some(({ isMean }) => isMean);
  const noun = map.isSimulated || !isAveraged ? 'trial' : 'run';
  return [
    formatOpening(opening),
    trials.length > 0 ? ` ${formatSpan(trials, noun)} per cell.` : '',
    ...listLegends(map).map((line) => ` ${line}.`),
    cells.length < map.cells.length * map.xs.length * map.ys.length
      ? ' A cell that is struck out has no value.'
      : '',
    formatCutoffNote(cells.map(({ row }) => row as object)),
    formatSampleNotes(cells.map(({ row }) => row as object)),
  ].join('');
}

export function tabulateCell<R>(
  { column, line, value, isMean, estimate }: Cell<R>,
  { x, y, xs, ys, label }: HeatMap<R>,
): Row {
  return {
    [x]: xs[column] as Category,
    [y]: ys[line] as Category,
    [isMean ? `${label} mean` : label]: value,
    ...(estimate === null ? {} : { [`${label} low`]: estimate.low, [`${label} high`]: estimate.high }),
    ...(estimate && estimate.confidence !== DEFAULT_CONFIDENCE && { [CONFIDENCE]: estimate.confidence }),
  };
}

function describeFewRuns(cells: readonly { readonly isMean: boolean; readonly estimate: unknown }[]): string {
  if (cells.some(({ estimate }) => hasFewAttacks(estimate))) return FEW_ATTACKS_KEY;
  return cells.some(({ isMean }) => isMean) ? FEW_RUNS_KEY : FEW_RUNS_PERCENTILE_KEY;
}
