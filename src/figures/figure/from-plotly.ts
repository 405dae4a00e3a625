import { ArgumentError } from '../../util/arguments/errors.js';
import type { FigureProvenance, PlotlyPart, Row } from '../core/figure-types.js';
import { isPlain } from '../core/theme.js';
import { Figure } from './figure.js';

/**
 * Restores a figure from a JSON file that `save` wrote, or from the output of a notebook cell.
 *
 * @throws ArgumentError if the specification was not made from a figure
 */
export function figureFromPlotly(specification: unknown): Figure {
  if (!isPlain(specification) || !Array.isArray(specification.data) || !isPlain(specification.layout)) {
    throw new ArgumentError(
      'A plotly specification must be an object with a `data` array and a `layout` object. Use a .json file written by figure.save.',
    );
  }
  const { meta, ...layout } = specification.layout;
  if (!isPlain(meta)) throw new ArgumentError(missing('layout.meta (an object)'));
  const { name, alt, caption, rows, provenance, still, ...others } = meta;
  const text = (value: unknown, key: string): string => {
    if (typeof value !== 'string') throw new ArgumentError(missing(`layout.meta.${key} (a string)`));
    return value;
  };
  if (!Array.isArray(rows)) throw new ArgumentError(missing('layout.meta.rows (an array)'));
  const lives = isPlain(still) ? Object.keys(still) : [];
  const base = Object.fromEntries(
    Object.entries({ ...layout, ...(isPlain(still) ? still : {}) }).filter(
      ([key, value]) => !(value === null && lives.includes(key)),
    ),
  );
  return new Figure({
    name: text(name, 'name'),
    alt: text(alt, 'alt'),
    caption: text(caption, 'caption'),
    rows: rows as Row[],
    ...(provenance === undefined ? {} : { provenance: provenance as FigureProvenance }),
    data: specification.data as PlotlyPart[],
    layout: Object.keys(others).length === 0 ? base : { ...base, meta: others },
    ...(lives.length > 0 ? { live: Object.fromEntries(lives.map((key) => [key, layout[key]])) } : {}),
  });
}

function missing(what: string): string {
  return `This plotly specification was not made from a figure: it lacks ${what}. Use a .json file written by figure.save.`;
}
