import { Figure } from './figure.js';
import type { FigureParts, FigureSource } from './figure-types.js';
import { convertToGreyscale } from './greyscale.js';
import { applyLayout } from './layout-overrides.js';
import type { Style } from './options.js';
import { createProvenance } from './provenance.js';
import { drawRecipe, type Plot, type Recipe } from './redraw-with-style.js';

/** The parts of a figure that do not depend on its size or style. */
export interface Description extends Pick<FigureParts, 'name' | 'alt' | 'caption' | 'rows'> {
  readonly sources?: readonly FigureSource[];
}

/** Creates a figure, applying the `layout` and `greyscale` options whenever it is drawn. */
export function createFigure({ sources = [], ...description }: Description, recipe: Recipe): Figure {
  const draw = (style: Style): Plot => {
    const plot = recipe.draw(style);
    const styled = { ...plot, layout: applyLayout(plot.layout, style.layout) };
    return style.greyscale ? convertToGreyscale(styled) : styled;
  };
  const unique = [...new Map(sources.map((source) => [JSON.stringify(source), source])).values()];
  return new Figure({
    ...description,
    ...drawRecipe({ ...recipe, draw }),
    ...(unique.length > 0 && { provenance: createProvenance(unique) }),
  });
}
