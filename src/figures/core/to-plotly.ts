import type { FigureParts, PlotlyPart } from './figure-types.js';

/** A figure as plotly takes it, with its words and numbers beside it in `layout.meta`: plain JSON. */
export interface PlotlySpecification {
  readonly data: readonly PlotlyPart[];
  readonly layout: PlotlyPart;
}

/** No logo, and no button that would send the reader's data to plotly's servers. */
export const plotlyConfig = { displaylogo: false, modeBarButtonsToRemove: ['sendChartToCloud'] };

/** The plotly specification of a figure; `figureFromPlotly` makes the figure of it again. */
export function plotlySpecification({
  name,
  data,
  layout,
  live = {},
  alt,
  caption,
  rows,
  provenance,
}: FigureParts): PlotlySpecification {
  // What the live plot has in place of it is kept, so that the figure can be made again.
  const still = Object.fromEntries(Object.keys(live).map((key) => [key, layout[key] ?? null]));
  const meta = {
    ...(isObject(layout.meta) ? layout.meta : {}),
    ...(Object.keys(still).length > 0 ? { still } : {}),
    ...{ name, alt, caption, rows, provenance },
  };
  return JSON.parse(
    JSON.stringify({ data, layout: { ...layout, ...live, meta } }, plainArrays),
  ) as PlotlySpecification;
}

/** The specification, with what a page is told of buttons and zoom. */
export function livePlot(figure: FigureParts): PlotlySpecification & { readonly config: PlotlyPart } {
  // The download button gives the resolution of a saved PNG.
  const toImageButtonOptions = { format: 'png', filename: figure.name, scale: 3 };
  return { ...plotlySpecification(figure), config: { ...plotlyConfig, toImageButtonOptions } };
}

/** A figure as a notebook shows it without a still picture: the live plot, and words. */
export function liveBundle(figure: FigureParts): Record<string, unknown> {
  return {
    'application/vnd.plotly.v1+json': livePlot(figure),
    'text/plain': figure.alt,
  };
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** JSON would write a typed array as an object. */
function plainArrays(_: string, value: unknown): unknown {
  return ArrayBuffer.isView(value) && !(value instanceof DataView)
    ? Array.from(value as Float64Array)
    : value;
}
