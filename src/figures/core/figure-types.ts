/** A plotly trace or layout, as plain data. */
export type PlotlyPart = { readonly [key: string]: unknown };

/** One row of a figure's data, by column name. */
export type Row = { readonly [column: string]: number | string | null };

/** Width and height in the pixels of a plotly layout. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Lays a chart out again so that the whole picture, legend and title included, has the given size. */
export type Relayout = (size: Size) => Pick<FigureParts, 'data' | 'layout'>;

/** A sweep, sample or run that a figure shows. */
export interface FigureSource {
  /** The name of the experiment or protocol. */
  readonly system: string;
  /** JSON values; a swept parameter has the array of its values. */
  readonly parameters?: { readonly [name: string]: unknown };
  readonly seed?: number | string;
  /** Trials per point, or their minimum and maximum if points differ. */
  readonly trials?: number | readonly [number, number];
}

/** The library version and inputs needed to reproduce a figure. */
export interface FigureProvenance {
  /** The version of the library that drew it. */
  readonly version: string;
  readonly sources: readonly FigureSource[];
}

/** Where a line of a chart crosses its `level`. Positions are in the units of the data: 0.135 is 13.5% loss. */
export type LevelCrossing = {
  /** The label of the line, such as '5 nodes'. In `panels`, it starts with that of the panel. */
  readonly line: string;
  /** What the plotted line does there, as x grows. */
  readonly direction: 'falls' | 'rises';
  readonly value: number;
  /**
   * An interval for the crossing, at the confidence level of the points; both ends equal an exact `value`. Where the
   * data give no bound, an end is 0 or 1 for a probability, and otherwise infinite. The interval reaches to the nearest
   * points that are clearly above and below the level, so noise that crosses repeatedly counts once. Along a
   * probability, it ends short of them as far as the curve is straight there.
   */
  readonly low: number;
  readonly high: number;
  /** Whether it was computed from the exact curve, rather than interpolated between points. */
  readonly exact: boolean;
};

/** The fields from which a `Figure` is constructed. */
export interface FigureParts {
  /** The base name for files: lower-case letters, digits and hyphens, such as `two-generals-acknowledgements`. */
  readonly name: string;
  /** Plotly traces. */
  readonly data: readonly PlotlyPart[];
  /** Plotly layout. */
  readonly layout: PlotlyPart;
  /** Layout overrides for the interactive plot only, such as a slider and its margin. */
  readonly live?: PlotlyPart;
  /** Alt text of about two sentences: the kind of figure, its axes and ranges, and what it shows. */
  readonly alt: string;
  /** Describes the data and their origin: trials, seed and confidence intervals. */
  readonly caption: string;
  /** The data that a CSV file gets. */
  readonly rows: readonly Row[];
  /** The crossings of a chart with the option `level`, by line and in ascending order. */
  readonly crossings?: readonly LevelCrossing[];
  /** Stored with the displayed figure, for the appendix of a report. */
  readonly provenance?: FigureProvenance;
  /** Called by `save` for a size other than the figure's own. */
  readonly relayout?: Relayout;
}

/** Plotly's traces, with any of the other fields of a figure. */
export interface FigureInput extends Partial<Omit<FigureParts, 'data' | 'layout'>> {
  /** Plotly traces, as for `Plotly.newPlot`. */
  readonly data: readonly object[];
  /** Plotly layout. */
  readonly layout?: object | undefined;
}
