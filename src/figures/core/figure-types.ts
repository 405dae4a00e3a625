/** A trace or a layout as plotly takes it: plain data. */
export type PlotlyPart = { readonly [key: string]: unknown };

/** One row of the numbers behind a figure, by column. */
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

/** What is needed to reproduce a figure. */
export interface FigureProvenance {
  /** The version of the library that drew it. */
  readonly version: string;
  readonly sources: readonly FigureSource[];
}

/** What a figure is made from. */
export interface FigureParts {
  /** Names its files: lower-case letters, digits and hyphens, such as `two-generals-acknowledgements`. */
  readonly name: string;
  /** Plotly traces. */
  readonly data: readonly PlotlyPart[];
  /** Plotly layout; the theme is laid under it. */
  readonly layout: PlotlyPart;
  /** What the live plot's layout has besides, or in place of the layout's: a slider, and the room for it. */
  readonly live?: PlotlyPart;
  /** The figure in words, for those who cannot see it: kind, axes, ranges and finding, in two sentences. */
  readonly alt: string;
  /** What was drawn and from what: trials, seed, interval. */
  readonly caption: string;
  /** The numbers, for a CSV file. */
  readonly rows: readonly Row[];
  /** Stored with the displayed figure, for the appendix of a report. */
  readonly provenance?: FigureProvenance;
  /** Called by `save` for a size other than the figure's own. */
  readonly relayout?: Relayout;
}
