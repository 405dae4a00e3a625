import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { createFigure, type Description } from '../core/create-figure.js';
import type { Figure } from '../core/figure.js';
import type { PlotlyPart } from '../core/figure-types.js';
import { readList, readPart } from '../core/layout-overrides.js';
import { type Frame, type Margin, wrapTitle } from '../core/margins.js';
import { refuseLayout, type Style } from '../core/options.js';
import type { Plot } from '../core/redraw.js';
import { deepMerge, FONT_SIZE } from '../core/theme.js';
import { annotateAbove } from '../core/wrap-text.js';

interface Diagram extends Description, Plot {
  /** Whether its key or caption refers to colours. */
  readonly needsColour?: boolean;
}

/** Creates a figure whose geometry follows from its content. `save` scales it as a whole. */
export function createDiagram(
  style: Style,
  { data, layout, live, needsColour, ...description }: Diagram,
): Figure {
  const subject = `The diagram ${formatValue(description.name)}`;
  for (const key of ['margin', 'colorway', 'title', ...(layout.showlegend ? [] : ['legend'])]) {
    if (Object.keys(readPart(style.layout, key)).length > 0) refuseLayout(subject, key);
  }
  const draw = (current: Style): Plot => {
    if (current.greyscale && needsColour) {
      throw new ArgumentError(`${subject} needs its colours to be understood: remove the option greyscale.`);
    }
    const axis = current.xTitle === undefined ? {} : { xaxis: { title: { text: current.xTitle } } };
    return addTitle({ data, layout: deepMerge(layout, axis) as PlotlyPart, ...(live && { live }) }, current);
  };
  return createFigure(description, { style, draw, resizable: false });
}

/** The title is an annotation, because a slider uses plotly's title to describe the current step. */
function addTitle(plot: Plot, style: Style): Plot {
  const { width, margin } = plot.layout as unknown as Frame;
  const title = wrapTitle(style, FONT_SIZE, width);
  if (title.text === '') return plot;
  const annotation = {
    ...annotateAbove(title, margin.t),
    xanchor: 'center',
    align: 'center',
    xshift: width / 2 - margin.l,
  };
  const annotations = [...readList(plot.layout, 'annotations'), annotation];
  return {
    data: plot.data,
    layout: { ...extendTop(plot.layout, title.height), annotations },
    ...(plot.live && { live: extendTop(plot.live, title.height) }),
  };
}

function extendTop(layout: PlotlyPart, extra: number): PlotlyPart {
  const { height, margin, title } = layout as { height: number; margin: Margin; title?: { y: number } };
  return {
    ...layout,
    height: height + extra,
    margin: { ...margin, t: margin.t + extra },
    ...(title && { title: { ...title, y: (title.y * height) / (height + extra) } }),
  };
}
