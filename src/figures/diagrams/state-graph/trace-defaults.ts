export const TRACE_DEFAULTS = { type: 'scatter', cliponaxis: false, hoverinfo: 'skip', showlegend: false };

/** Makes a trace appear only in the legend. */
export const LEGEND_ONLY = { x: [null], y: [null], showlegend: true };

/** Rounds to hundredths of a pixel, to keep notebooks small. */
export const roundPixels = (px: number): number => Math.round(px * 100) / 100;
