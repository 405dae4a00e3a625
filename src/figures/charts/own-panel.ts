/* Prepares a user's own plot for `panels`. Plotly's defaults depend on the whole figure, so those that the plot has alone are written out. */
import { ArgumentError } from '../../util/arguments/errors.js';
import { listColourBars } from '../core/colour-bars.js';
import type { PlotlyPart } from '../core/figure-types.js';
import { measureMargin } from '../core/fit-subplots.js';
import { readList, readPart } from '../core/layout-overrides.js';
import type { Plot } from '../core/redraw.js';
import { applyTheme, deepMerge } from '../core/theme.js';

export const GRID_ADVICE =
  "For plots of your own, put all traces into one figure with a grid: new Figure({ data: [first, { ...second, xaxis: 'x2', yaxis: 'y2' }], layout: { grid: { rows: 1, columns: 2, pattern: 'independent' } } }). A pie takes `domain: { column: 1 }` in place of the axes.";

/** @throws ArgumentError if the plot has a part that cannot be moved into a panel */
export function prepareOwnPlot({ data, layout: given }: Plot, subject: string): Plot {
  const { template: _, ...own } = given;
  const template = readPart(given, 'template');
  const layout = deepMerge(readPart(template, 'layout'), own) as PlotlyPart;
  if (listColourBars(data, layout).length > 0 || readList(layout, 'images').length > 0)
    throw new ArgumentError(
      `${subject} has a colour bar or an image, which panels() cannot place. ${GRID_ADVICE}`,
    );

  const colours = layout.colorway as readonly string[];
  const traces = data.map((trace, i) => {
    const { type = 'scatter' } = trace;
    const defaults = readList(readPart(template, 'data'), String(type));
    const place = data.slice(0, i).filter((other) => (other.type ?? 'scatter') === type).length;
    const isGrouped = (type === 'box' || type === 'violin') && layout[`${type}mode`] === 'group';
    const inherited = defaults[place % defaults.length] ?? {};
    // In a trace, unlike in a template, the style of a colour bar would make one appear.
    const { colorbar: __, ...marker } = readPart(inherited, 'marker');
    const styled = deepMerge({ ...inherited, marker }, trace) as PlotlyPart;
    return {
      name: `trace ${i}`,
      // Otherwise each group leaves room for the boxes of the other panels.
      ...(isGrouped && { offsetgroup: String(i) }),
      ...fixColour(styled, colours[i % colours.length] as string),
    };
  });

  const visible = data.filter((trace) => trace.visible !== false);
  const entries = visible.filter((trace) => trace.showlegend !== false);
  const showlegend =
    layout.showlegend ?? entries.some((trace) => visible.length > 1 || trace.showlegend === true);
  const legend = readPart(layout, 'legend');
  const isBeside = legend.orientation !== 'h' && legend.x === undefined;
  const complete = {
    ...layout,
    showlegend,
    legend: { ...(isBeside && { x: 1.02, xanchor: 'left' }), ...legend },
  };
  return { data: traces, layout: applyTheme({ ...complete, margin: measureMargin(complete, traces) }) };
}

/** Plotly colours a trace by its index, unless its markers or its line have one colour. */
function fixColour(trace: PlotlyPart, color: string): PlotlyPart {
  const [marker, line] = [readPart(trace, 'marker'), readPart(trace, 'line')];
  if (line.color !== undefined || typeof marker.color === 'string') return trace;
  if (marker.color === undefined) return { ...trace, marker: { ...marker, color } };
  return (trace.type ?? 'scatter') === 'scatter' ? { ...trace, line: { ...line, color } } : trace;
}

/** The settings that plotly applies to all the traces of some types in a figure, with their defaults. */
const SHARED_SETTINGS: readonly (readonly [types: RegExp, defaults: PlotlyPart])[] = [
  [
    /^(bar|histogram)$/,
    { barmode: 'group', barnorm: '', bargap: null, bargroupgap: 0, barcornerradius: 0, uniformtext: null },
  ],
  [/^box$/, { boxmode: 'overlay', boxgap: 0.3, boxgroupgap: 0.3 }],
  [/^violin$/, { violinmode: 'overlay', violingap: 0.3, violingroupgap: 0.3 }],
  [/^scatter$/, { scattermode: 'overlay', scattergap: null }],
];

/**
 * Returns the settings, such as `barmode`, that `whole` must take over from a panel that is added to it.
 *
 * @throws ArgumentError if they would change one of its earlier panels
 */
export function shareSettings(whole: Plot, panel: Plot, label: string): PlotlyPart {
  const shared = SHARED_SETTINGS.flatMap(([types, defaults]) => {
    const isAffected = ({ data }: Plot): boolean =>
      data.some(({ type = 'scatter' }) => types.test(String(type)));
    if (!isAffected(panel)) return [];
    const format = ({ layout }: Plot, name: string): string => JSON.stringify(layout[name] ?? defaults[name]);
    const names = Object.keys(defaults);
    const differing = isAffected(whole) && names.find((name) => format(whole, name) !== format(panel, name));
    if (differing)
      throw new ArgumentError(
        `Panel ${label} differs from an earlier one in \`layout.${differing}\`, but plotly has one for a whole figure, even with \`layout.grid\`. Show them as separate figures or, if both are plots of your own, give them the same.`,
      );
    return names.flatMap((name) => (name in panel.layout ? [[name, panel.layout[name]]] : []));
  });
  return Object.fromEntries(shared);
}
