import { checkArray, checkInteger, formatValue } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';
import { createFigure } from '../../core/create-figure.js';
import type { Figure } from '../../core/figure.js';
import { slugify } from '../../core/format-text.js';
import { readPart } from '../../core/layout-overrides.js';
import {
  type ChartOptions,
  FIGURE_OPTIONS,
  type FigureOptions,
  parseStyle,
  refuseLayout,
  SIZE_OPTIONS,
} from '../../core/options.js';
import { findRecipe, type Recipe } from '../../core/redraw-with-style.js';
import { applyTheme, isPlain } from '../../core/theme.js';
import { withoutGuess } from '../remove-guess.js';
import { drawPanels, formatPanelLabel } from './layout-panels.js';

export interface PanelsOptions extends FigureOptions, Pick<ChartOptions, 'fontSize' | 'width' | 'height'> {
  /** Panels per row. Default: 2. */
  readonly columns?: number;
  /** Names the figure's files. Default: the first panel's name and '-panels'. */
  readonly name?: string;
}

const MAX_PANELS = 26;

/**
 * Combines figures into one, as panels labelled (a), (b), … and headed by their titles. Sliders and guesses are left out.
 *
 * @throws ArgumentError for an item that is not a figure with one pair of axes, or an option that cannot be applied
 * @example
 * const swept = sweep(paxosRound, { loss: [0.1, 0.2, 0.3] }, { trials: 200 });
 * panels([lossCurve(swept), lossCurve(swept, { failure: true })]).rows.length   // 6
 */
export function panels(figures: readonly Figure[], options: PanelsOptions = {}): Figure {
  checkInteger(
    'The number of panels',
    checkArray('The first argument of panels()', figures).length,
    1,
    MAX_PANELS,
  );
  const style = parseStyle('panels()', options, ['columns', 'name', ...SIZE_OPTIONS, ...FIGURE_OPTIONS]);
  for (const key of ['xaxis', 'yaxis', 'legend', 'margin', 'colorway']) {
    if (key in style.layout) refuseLayout('panels()', key);
  }
  const columns = Math.min(figures.length, checkInteger('columns of panels()', options.columns ?? 2, 1));
  const recipes = Array.from(figures, preparePanel).map((recipe) =>
    style.greyscale ? { ...recipe, style: { ...recipe.style, greyscale: true } } : recipe,
  );
  const fixed = recipes.findIndex(({ resizable }) => !resizable);
  const sizeOption = SIZE_OPTIONS.find((name) => name in style);
  if (fixed >= 0 && sizeOption !== undefined) {
    throw new ArgumentError(
      `panels() cannot apply ${sizeOption}, because panel ${formatPanelLabel(fixed)} is a diagram or an edited figure. Pass a size to save() instead.`,
    );
  }
  const join = (key: 'alt' | 'caption'): string =>
    figures.map((figure, i) => `${formatPanelLabel(i)} ${withoutGuess(figure)[key]}`).join(' ');
  return createFigure(
    {
      name: options.name ?? slugify(`${figures[0]?.name} panels`),
      alt: join('alt'),
      caption: join('caption'),
      rows: figures.flatMap(({ rows }, i) => rows.map((row) => ({ panel: formatPanelLabel(i), ...row }))),
      sources: figures.flatMap(({ provenance }) => provenance?.sources ?? []),
    },
    { style, draw: (current) => drawPanels(recipes, columns, current), resizable: fixed < 0 },
  );
}

function preparePanel(figure: Figure, index: number): Recipe {
  const subject = `Panel ${formatPanelLabel(index)}`;
  if (!Array.isArray(figure?.data) || !isPlain(figure.layout) || !Array.isArray(figure.rows)) {
    throw new ArgumentError(
      `${subject} must be a figure, such as lossCurve(swept), but is ${formatValue(figure)}.`,
    );
  }
  const isCartesian = figure.data.every(({ type = 'scatter' }) =>
    /^(scatter|bar|box|violin|histogram)$/.test(type),
  );
  if (
    !isCartesian ||
    'domain' in readPart(figure.layout, 'xaxis') ||
    'xaxis2' in figure.layout ||
    'yaxis2' in figure.layout
  ) {
    throw new ArgumentError(
      `${subject} must have one x axis and one y axis. Instead of nesting panels, pass all figures in one array.`,
    );
  }
  const { data, layout } = withoutGuess(figure);
  const style = { layout: {}, title: String(readPart(layout, 'title').text ?? '') };
  const recipe = findRecipe(figure);
  if (recipe !== undefined) return { ...recipe, style: { ...style, ...recipe.style } };
  return { style, draw: () => ({ data, layout: applyTheme(layout) }), resizable: false };
}
