import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { FigureParts, FigureSource } from '../core/figure-types.js';
import { applyLayout, mapLeaves } from '../core/layout-overrides.js';
import type { Style } from '../core/options.js';
import { createProvenance, figureRowSources } from '../core/provenance.js';
import { drawRecipe, type Plot, type Recipe } from '../core/redraw.js';
import { Figure } from './figure.js';

/** The parts of a figure that do not depend on its size or style. */
export interface Description extends Pick<FigureParts, 'name' | 'alt' | 'caption' | 'rows' | 'crossings'> {
  readonly sources?: readonly FigureSource[];
}

/** Creates a figure, applying the `layout` and `greyscale` options whenever it is drawn. */
export function createFigure({ sources = [], ...description }: Description, recipe: Recipe): Figure {
  const draw = addStyling(recipe.draw);
  const unique = [...new Map(sources.map((source) => [JSON.stringify(source), source])).values()];
  for (const row of description.rows) figureRowSources.set(row, unique);
  return new Figure({
    ...description,
    ...drawRecipe({ ...recipe, draw }),
    ...(unique.length > 0 && { provenance: createProvenance(unique) }),
  });
}

function addStyling(draw: Recipe['draw']): Recipe['draw'] {
  return (style: Style): Plot => {
    const plot = draw(style);
    const styled = { ...plot, layout: applyLayout(plot.layout, style.layout) };
    return style.greyscale ? convertToGreyscale(styled) : styled;
  };
}

/** Replaces each colour in plotly data with the grey of the same luma (ITU-R BT.601). */
function convertToGreyscale<Data>(data: Data): Data {
  return mapLeaves(data, (value, key) =>
    /color(way)?$/.test(key) && typeof value === 'string' ? convertColour(value) : value,
  );
}

function convertColour(colour: string): string {
  if (/^(white|black|transparent|(light|dark|dim)?gr[ae]y)$/i.test(colour)) return colour;
  const [red = 0, green = 0, blue = 0, alpha] = parseColour(colour);
  const luma = Math.round(0.299 * red + 0.587 * green + 0.114 * blue);
  return alpha === undefined
    ? `#${luma.toString(16).padStart(2, '0').repeat(3)}`
    : `rgba(${luma},${luma},${luma},${alpha})`;
}

function parseColour(colour: string): number[] {
  if (/^rgba?\([\d\s.,]+\)$/.test(colour)) return (colour.match(/[\d.]+/g) ?? []).map(Number);
  const hex = colour.length === 4 ? colour.replace(/\w/g, '$&$&') : colour;
  if (/^#[\da-f]{6}$/i.test(hex)) return [1, 3, 5].map((i) => Number.parseInt(hex.slice(i, i + 2), 16));
  throw new ArgumentError(
    `\`greyscale\` cannot convert the colour ${formatValue(colour)}: write it as '#rrggbb' or 'rgb(r, g, b)'.`,
  );
}
