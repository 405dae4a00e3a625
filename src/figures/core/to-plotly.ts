import type { FigureParts, PlotlyPart } from './figure-types.js';
import { prepareOutput } from './prepare-output.js';
import { isPlain } from './theme.js';

/** A figure as plotly JSON. Its name, caption, alt text and rows are in `layout.meta`. */
export interface PlotlySpecification {
  readonly data: readonly PlotlyPart[];
  readonly layout: PlotlyPart;
}

/** No logo, no button that would send the reader's data to plotly's servers, and none for selections, which nothing uses. */
export const plotlyConfig = {
  displaylogo: false,
  modeBarButtonsToRemove: ['sendChartToCloud', 'select2d', 'lasso2d'],
  // On a page with MathJax, plotly would hide any text with $…$ in order to typeset it. A saved file shows it as it is.
  typesetMath: false,
};

/** Serializes a figure. `figureFromPlotly` is the inverse. */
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
  // Keep the values that `live` overrides, so that the figure can be restored.
  const still = Object.fromEntries(Object.keys(live).map((key) => [key, layout[key] ?? null]));
  const meta = {
    ...(isPlain(layout.meta) ? layout.meta : {}),
    ...(Object.keys(still).length > 0 ? { still } : {}),
    name,
    alt,
    caption,
    rows,
    provenance,
  };
  return JSON.parse(
    JSON.stringify({ data, layout: { ...layout, ...live, meta } }, plainArrays),
  ) as PlotlySpecification;
}

/** The specification with the `config` for an interactive plot. */
export function livePlot(figure: FigureParts): PlotlySpecification & { readonly config: PlotlyPart } {
  // The download button gives the resolution of a saved PNG.
  const toImageButtonOptions = { format: 'png', filename: figure.name, scale: 3 };
  return { ...plotlySpecification(figure), config: { ...plotlyConfig, toImageButtonOptions } };
}

/** The MIME bundle without an SVG: the interactive plot and the alt text. */
export function liveBundle(figure: FigureParts): Record<string, unknown> {
  return {
    'application/vnd.plotly.v1+json': livePlot(prepareOutput(figure)),
    'text/plain': figure.alt,
  };
}

/** JSON would write a typed array as an object. */
function plainArrays(_: string, value: unknown): unknown {
  return ArrayBuffer.isView(value) && !(value instanceof DataView)
    ? Array.from(value as Float64Array)
    : value;
}
