import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { PlotlyPart } from '../core/figure-types.js';
import type { Point } from '../core/geometry.js';
import { readList, readPart } from '../core/layout-overrides.js';
import { type Frame, type Margin, wrapTitle } from '../core/margins.js';
import { refuseLayout, type Style } from '../core/options.js';
import type { Plot } from '../core/redraw.js';
import { annotateAbove } from '../core/text-layout.js';
import { deepMerge, FONT_SIZE, INK } from '../core/theme.js';
import { createFigure, type Description } from '../figure/create-figure.js';
import type { Figure } from '../figure/figure.js';

interface Diagram extends Description, Plot {
  /** Whether its key or caption refers to colours. */
  readonly needsColour?: boolean;
  /** For a table of rounds: its content, and how to draw it with room for that of other tables. */
  readonly table?: { readonly grid: object; readonly align: (others: readonly object[]) => Plot };
}

/** Creates a figure whose geometry follows from its content. `save` scales it as a whole. */
export function createDiagram(
  style: Style,
  { data, layout, live, needsColour, table, ...description }: Diagram,
): Figure {
  const subject = `The diagram ${formatValue(description.name)}`;
  for (const key of ['margin', 'colorway', 'title', ...(layout.showlegend ? [] : ['legend'])]) {
    if (Object.keys(readPart(style.layout, key)).length > 0) refuseLayout(subject, key);
  }
  const draw = (current: Style): Plot => {
    if (current.greyscale && needsColour) {
      throw new ArgumentError(
        `${subject} relies on colour and cannot be drawn in greyscale. Remove the \`greyscale\` option.`,
      );
    }
    const axis = current.xTitle === undefined ? {} : { xaxis: { title: { text: current.xTitle } } };
    const plot = table && current.tables ? table.align(current.tables) : { data, layout };
    return addTitle(
      { data: plot.data, layout: deepMerge(plot.layout, axis) as PlotlyPart, ...(live && { live }) },
      current,
    );
  };
  return createFigure(description, { style, draw, resizable: false, ...(table && { table: table.grid }) });
}

/** Whether a result's system has only the default name, which says nothing in a caption. */
export const isUnnamed = ({ system }: { readonly system: string }): boolean => system === 'system';

/** An annotation that shows plotly markup at a point of the axes. */
export function drawText(text: string, { x, y }: Point, colour = INK, anchors: PlotlyPart = {}): PlotlyPart {
  const font = { size: FONT_SIZE, color: colour };
  return { text, x, y, xref: 'x', yref: 'y', showarrow: false, ...anchors, font };
}

/** The height of a slider and the gap below it, in pixels. */
export const SLIDER_HEIGHT = 64;

/** A slider at its last step. `place` is in paper coordinates, and the `padding` above it in pixels. */
export function drawSlider(steps: readonly PlotlyPart[], place: PlotlyPart, padding: number): PlotlyPart {
  return {
    active: steps.length - 1,
    steps,
    ...place,
    xanchor: 'left',
    yanchor: 'top',
    pad: { l: 0, r: 0, t: padding, b: 0 },
    currentvalue: { visible: false },
    font: { size: 14, color: INK },
    tickcolor: INK,
    bgcolor: '#f4f4f4',
    bordercolor: INK,
  };
}

/** The title is an annotation, because a slider uses plotly's title to describe the current step. */
function addTitle(plot: Plot, style: Style): Plot {
  const { width, margin } = plot.layout as unknown as Frame;
  const title = wrapTitle(style, FONT_SIZE, width);
  if (title.text === '') return plot;
  const annotation = {
    ...annotateAbove(title, margin.t),
    // Relative to the middle, so that it stays centred when `save` stretches the plot.
    x: 0.5,
    xanchor: 'center',
    align: 'center',
    xshift: (margin.r - margin.l) / 2,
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
