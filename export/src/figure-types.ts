/** A plotly trace or layout, as plain data. */
export type PlotlyPart = { readonly [key: string]: unknown };

/** Width and height of a picture, in CSS pixels (96 to the inch). */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The size that plotly lays out, and how that becomes a file. */
export interface Output extends Size {
  /** The exact size of the file, to which the picture is scaled. Without it, the file grows to hold all text. */
  readonly page?: Size & { readonly unit: 'mm' | 'px' };
  /** The resolution of a PNG. */
  readonly dpi?: number;
}

/** A plotly figure with its name, alt text and caption. */
export interface Drawing {
  /** The figure's name: lower-case letters, digits and hyphens. */
  readonly name: string;
  /** Plotly traces. */
  readonly data: readonly PlotlyPart[];
  /** Plotly layout. */
  readonly layout: PlotlyPart;
  /** Alt text. */
  readonly alt: string;
  readonly caption: string;
}
