import {
  checkBoolean,
  checkChoice,
  checkNumber,
  checkOptionNames,
  checkString,
  formatValue,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { PlotlyPart } from './figure-types.js';
import { escapeLines } from './format-text.js';
import { parseLayout, readPart } from './layout-overrides.js';
import type { SeriesStyle } from './theme.js';

/** The options of every figure. */
export interface FigureOptions {
  /** Plain text above the figure, wrapped to its width. */
  readonly title?: string;
  /** Draws in shades of grey. A diagram that relies on colour refuses it. */
  readonly greyscale?: boolean;
  /**
   * Plotly layout attributes, applied over all other options; the error for an unsupported one lists the others. As in
   * plotly, text may have tags such as `<sub>`, and a log range is in powers of ten. Annotations and shapes are added
   * to the figure's own, whose labels do not avoid them.
   */
  readonly layout?: PlotlyPart;
}

/**
 * The options of `lossCurve`, `curve` and `heatMap`.
 *
 * A line chart is split into up to 12 panels that share their scales:
 *
 * - if its lines differ in three parameters, or are too many to tell apart. A `guess`, `showlegend: false`, or a `layout` with more than
 *   `colorway` and `font` keeps it whole.
 * - if most rates are 0% or 100%, x is no probability, and one of 3 to 12 lines runs along others all the way. It stays whole with
 *   `showlegend`, `marks`, a `guess`, such a `layout`, or a size that leaves no room, and inside `panels`. Saved at another size, it
 *   keeps its panels in their places, and its text shrinks if they need the room.
 *
 * Nothing is drawn away from its value. Lines take turns to show their marker if others run along more than three quarters of a line's
 * points, or would cover all its markers. If there are too few points for that, markers of different sizes stand inside each other.
 * Lines without markers get a few if they coincide.
 *
 * If a range or a log axis cuts off a bar, or hides all points of a line, a note above the plot says so. A heat map's colour bar says
 * if values lie beyond its `zRange`. Bars start at zero, so with a log axis or a `yRange` without zero, markers replace them.
 */
export interface ChartOptions extends FigureOptions {
  /** Default: the quantity and its unit, such as 'Message loss (%)', or 'Latency (ms)' for a column `latency_ms`; '' for none. */
  readonly xTitle?: string;
  /** Default: the quantity and its unit, such as 'Success rate (%)'; '' for none. */
  readonly yTitle?: string;
  /** The ends of a numeric axis in the units that it shows, such as [0, 30] for 0 to 30%. [30, 0] reverses it. */
  readonly xRange?: readonly number[];
  /** As `xRange`. Default: 0 to 100% for rates, unless the data fill less than a fifth of that. */
  readonly yRange?: readonly number[];
  readonly xType?: 'linear' | 'log';
  /** On a log axis, a count of zero is drawn as an upper bound. A note counts other points that cannot be shown. */
  readonly yType?: 'linear' | 'log';
  /** True for a legend or colour bar, false for labels on the lines or cells. Default: labels if they fit. */
  readonly showlegend?: boolean;
  /** In pixels. Default: 19, or less if the chart is too small for that. */
  readonly fontSize?: number;
  /** In pixels. */
  readonly width?: number;
  /** In pixels, including the title and legend. */
  readonly height?: number;
}

/** Validated options. Titles are plotly markup, and `layout` holds only what no other option expresses. */
export interface Style extends ChartOptions {
  readonly layout: PlotlyPart;
  /** The others are set for a panel. It has one pair of axes, and no guess. */
  readonly isPanel?: boolean;
  readonly hideXTitle?: boolean;
  readonly hideYTitle?: boolean;
  readonly maxFontSize?: number;
  readonly shared?: SharedStyles;
  /** The tables of rounds in all panels. */
  readonly tables?: readonly object[];
  readonly minMargin?: { readonly t: number; readonly b: number };
}

/** The styles that a whole figure has chosen for the series of one panel. */
export interface SharedStyles {
  readonly styles: readonly SeriesStyle[];
  /** What the figure calls each series. A single line has no name of its own. */
  readonly names?: readonly ({ readonly label: string; readonly factors: readonly string[] } | undefined)[];
  /** For the bars of a single series: the style of each word. */
  readonly words?: readonly SeriesStyle[];
  /** Whether the figure's legend names them. Otherwise the panel does. */
  readonly hasLegend: boolean;
  /** Whether the panel must label the crossings of its level. Default: only for a single line. */
  readonly labelsCrossings?: boolean;
}

/** How `parseOptions` treats an option. */
interface Option {
  /** Throws for an invalid value other than undefined. Without it, the code that uses the option checks it. */
  readonly check?: (name: string, value: unknown) => unknown;
  /** Converts a shared option to the form that `Style` has. */
  readonly convert?: (value: never) => unknown;
  /** The layout attribute that means the same. It affects margins and labels, so it must be known before drawing. */
  readonly layoutPath?: string;
}

/** An entry for each option of a figure, in the order in which errors list them. The compiler reports a missing one. */
export type OptionTable<Options> = { readonly [Name in keyof Required<Options>]: Option };

const TITLE: Option = {
  check: (name, value) => value === '' || checkString(name, value),
  convert: escapeLines,
};
const AXIS_TYPE: Option = { check: (name, value) => checkChoice(name, value, ['linear', 'log']) };
const LENGTH: Option = { check: (name, value) => checkNumber(name, value, 50, 10_000) };

export const FIGURE_OPTIONS = {
  title: { ...TITLE, layoutPath: 'title.text' },
  greyscale: { check: checkBoolean },
  layout: {},
} satisfies OptionTable<FigureOptions>;

export const SIZE_OPTIONS = {
  fontSize: { check: (name, value) => checkNumber(name, value, 4, 200), layoutPath: 'font.size' },
  width: { ...LENGTH, layoutPath: 'width' },
  height: { ...LENGTH, layoutPath: 'height' },
} satisfies Partial<OptionTable<ChartOptions>>;

/** The shared options. Each reaches the code that draws as a field of `Style`. */
export const CHART_OPTIONS: OptionTable<ChartOptions> = {
  xTitle: { ...TITLE, layoutPath: 'xaxis.title.text' },
  yTitle: { ...TITLE, layoutPath: 'yaxis.title.text' },
  xRange: { check: checkRange, layoutPath: 'xaxis.range' },
  yRange: { check: checkRange, layoutPath: 'yaxis.range' },
  xType: { ...AXIS_TYPE, layoutPath: 'xaxis.type' },
  yType: { ...AXIS_TYPE, layoutPath: 'yaxis.type' },
  showlegend: { check: checkBoolean, layoutPath: 'showlegend' },
  ...SIZE_OPTIONS,
  ...FIGURE_OPTIONS,
};

/**
 * Validates a figure's options against its table, and returns the shared ones.
 *
 * @param caller the function's name, for errors
 */
export function parseOptions<Options extends FigureOptions>(
  caller: string,
  options: Options,
  table: OptionTable<Options>,
): Style {
  const given = checkOptionNames(caller, options, Object.keys(table));
  const layout = parseLayout(options.layout === undefined ? {} : options.layout);
  const style: Record<string, unknown> = {};
  for (const [name, { check, convert }] of Object.entries<Option>(table)) {
    const value = given[name];
    if (value === undefined) continue;
    check?.(name, value);
    if (name in CHART_OPTIONS) style[name] = convert ? convert(value as never) : value;
  }

  const overrides = takeLayoutOptions(caller, layout, table);
  Object.assign(style, overrides);
  // Plotly gives the range of a log axis as exponents.
  for (const axis of ['x', 'y'] as const) {
    const range = overrides[`${axis}Range`];
    if (range && style[`${axis}Type`] === 'log') style[`${axis}Range`] = range.map((power) => 10 ** power);
  }
  return { ...style, layout };
}

/** Removes from `layout` the attributes that a shared option expresses, and returns them as options. */
function takeLayoutOptions(caller: string, layout: PlotlyPart, table: object): ChartOptions {
  const options: Record<string, unknown> = {};
  for (const [name, { check, layoutPath }] of Object.entries<Option>(CHART_OPTIONS)) {
    if (layoutPath === undefined) continue;
    const value = takeAttribute(layout, layoutPath);
    if (value === undefined) continue;
    if (!(name in table)) refuseLayout(caller, layoutPath);
    check?.(`layout.${layoutPath}`, value);
    options[name] = value;
  }
  return options;
}

export function refuseLayout(caller: string, path: string): never {
  throw new ArgumentError(`${caller} cannot apply layout.${path}: remove it from the \`layout\` option.`);
}

function takeAttribute(layout: PlotlyPart, path: string): unknown {
  const keys = path.split('.');
  const last = keys.pop() as string;
  const parent = keys.reduce(readPart, layout) as Record<string, unknown>;
  const value = parent[last];
  delete parent[last];
  return value;
}

export function checkRange(name: string, value: unknown): void {
  if (Array.isArray(value) && value.length === 2 && value.every(Number.isFinite) && value[0] !== value[1])
    return;
  const given = Array.isArray(value)
    ? `[${value.slice(0, 5).map(formatValue).join(', ')}]`
    : formatValue(value);
  throw new ArgumentError(`\`${name}\` must be two different numbers, such as [0, 30], but is ${given}.`);
}
