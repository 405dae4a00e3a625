/** Warns about the legends in a report that hide something, as saving the figure does, or that cannot be checked. */
import { findNumber } from './caption-labels.js';
import { isPlot, type Plot } from './convert-outputs.js';
import type { Block, Warn } from './document-model.js';
import { asObject, type JsonObject } from './parse-notebook.js';

export async function checkPlotLegends(blocks: readonly Block[], warn: Warn): Promise<void> {
  for (const plot of blocks.filter(isPlot)) {
    for (const warning of await checkPlot(plot)) warn(warning, plot.image.cell);
  }
}

/** The stored picture no longer says which of its shapes are the legend, so the plot is drawn again. */
async function checkPlot(plot: Plot): Promise<readonly string[]> {
  const layout = asObject(plot.specification.layout);
  // Loading plotly takes longer than most reports.
  if (!mayCoverContent(layout)) return [];
  const size = { width: Number(layout.width), height: Number(layout.height) };
  if (!(size.width > 0 && size.height > 0))
    return [describeUnchecked(plot, 'its layout lacks a width or a height')];
  if (!Array.isArray(plot.specification.data)) return [describeUnchecked(plot, 'its data is not stored')];
  const drawing = { name: 'plot', alt: '', caption: '', data: plot.specification.data.map(asObject), layout };
  try {
    const { renderPicture } = await import('../render-svg.js');
    return (await renderPicture(drawing, size)).legendFaults;
  } catch (error) {
    // Another library's plot may need a browser. Its stored picture is printed all the same.
    const { message, cause } = error as Error;
    return [describeUnchecked(plot, typeof cause === 'string' ? cause : message)];
  }
}

/** By default, a legend has rows of its own above the plot. A figure with panels has several legends. */
const mayCoverContent = (layout: JsonObject): boolean =>
  layout.showlegend === true &&
  Object.keys(layout)
    .filter((key) => /^legend\d*$/.test(key))
    .map((key) => asObject(layout[key]))
    .some(({ y, yanchor, orientation }) => !(orientation === 'h' && yanchor === 'bottom' && Number(y) >= 1));

function describeUnchecked({ caption }: Plot, reason: string): string {
  const number = findNumber('figure', caption);
  const name = number === undefined ? 'its plot' : `Figure ${number}`;
  return (
    `the legend of ${name} was not checked, because the plot could not be drawn again (${reason}). ` +
    'Look at the figure in the report. If the legend covers something or is cut off, move it with layout.legend.'
  );
}
