import { checkArray, checkOptionNames, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { requireOwnCell } from '../../util/cells/require-own-cell.js';
import { completeParts } from '../core/complete-parts.js';
import type {
  FigureInput,
  FigureParts,
  FigureProvenance,
  LevelCrossing,
  PlotlyPart,
  Row,
} from '../core/figure-types.js';
import { applyFontSize, registerRelayout } from '../core/redraw.js';
import { liveBundle } from '../core/to-plotly.js';
import type { SaveOptions } from '../saving/save-options.js';

export type { FigureParts, PlotlyPart, Row } from '../core/figure-types.js';

/**
 * A plot with its caption, alt text and data rows. It displays in a notebook cell and can be saved to a file.
 * To draw a plot of your own, give it the `data` and `layout` that you would pass to `Plotly.newPlot`.
 *
 * Any title may be a string. Your own settings override these defaults:
 *
 * - The size, fonts, axes and colours are those of the charts. Long titles, subtitles and axis titles wrap.
 * - Boxes and violins that have only their samples are evenly spaced, and labelled with their names. Names that are numbers serve as
 *   positions only if the axis also has another kind of trace, a `range`, `tickvals` or `type: 'linear'`.
 * - A second y-axis, which has `overlaying: 'y'`, gets round ticks of its own and no grid. The legend stands beyond a y-axis on the right.
 * - Subplots in a `grid` get the gaps and the size that their text needs.
 * - A table is as tall as its rows need, up to 1,800 pixels.
 *
 * A figure that also has `name`, `alt`, `caption` and `rows` gets Plotly's defaults instead. A copy such as
 * `new Figure({ ...figure, caption })` has the defaults of its original.
 *
 * @example
 * const data = [{ type: 'bar', x: ['Paxos', 'Raft'], y: [20, 16] }];
 * const figure = new Figure({ data, layout: { title: 'Messages' } });
 * show(figure);
 * figure.name                                  // 'messages'
 * await figure.save('out/messages.svg');
 */
export class Figure implements FigureParts {
  readonly name: string;
  readonly data: readonly PlotlyPart[];
  readonly layout: PlotlyPart;
  readonly live?: PlotlyPart;
  readonly alt: string;
  readonly caption: string;
  readonly rows: readonly Row[];
  readonly crossings: readonly LevelCrossing[];
  declare readonly provenance?: FigureProvenance;

  /**
   * Needs only `data`, and draws a copy with the workbook's size and font unless `layout` has its own. A title may be
   * a string, and gives the default `name` and `alt`.
   * If all fields are present, `data` and `layout` are drawn exactly as they are given.
   *
   * @throws ArgumentError for a value that plotly would misread, a field of the wrong type, or a `name` that is no file name
   */
  constructor(given: FigureInput) {
    checkOptionNames('Figure', given, [
      'name',
      'data',
      'layout',
      'live',
      'alt',
      'caption',
      'rows',
      'crossings',
      'provenance',
      'relayout',
    ]);
    const parts = completeParts(given);
    const {
      name,
      data,
      layout,
      live = {},
      alt,
      caption,
      rows,
    } = parts as {
      readonly [part in keyof FigureParts]?: unknown;
    };
    if (typeof name !== 'string' || !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name)) {
      throw new ArgumentError(
        `A figure's name must consist of lower-case letters, digits and hyphens, such as 'loss-curve', but is ${formatValue(name)}.`,
      );
    }
    checkArray('data of a figure', data);
    checkArray('rows of a figure', rows);
    checkArray('crossings of a figure', parts.crossings ?? []);
    for (const [what, part] of Object.entries({ layout, live })) {
      if (typeof part !== 'object' || part === null || Array.isArray(part)) {
        throw new ArgumentError(`\`${what}\` of a figure must be an object, but is ${formatValue(part)}.`);
      }
    }
    for (const [what, words] of Object.entries({ alt, caption })) {
      if (typeof words !== 'string')
        throw new ArgumentError(`\`${what}\` of a figure must be a string, but is ${formatValue(words)}.`);
    }
    const { provenance, relayout } = parts;
    if (
      provenance !== undefined &&
      !(typeof provenance?.version === 'string' && Array.isArray(provenance.sources))
    ) {
      throw new ArgumentError(
        `\`provenance\` of a figure must be { version, sources }, but is ${formatValue(provenance)}.`,
      );
    }
    if (relayout !== undefined && typeof relayout !== 'function') {
      throw new ArgumentError(
        `\`relayout\` of a figure must be a function, but is ${formatValue(relayout)}.`,
      );
    }
    const plot = applyFontSize(parts);
    this.name = parts.name;
    this.data = plot.data;
    this.layout = plot.layout;
    if (parts.live !== undefined) this.live = parts.live;
    this.alt = parts.alt;
    this.caption = parts.caption;
    this.rows = parts.rows;
    this.crossings = parts.crossings ?? [];
    if (provenance !== undefined) this.provenance = provenance;
    if (plot.relayout !== undefined) registerRelayout(this, plot.relayout);
  }

  /**
   * Writes the figure to a file. The extension selects the format: .svg, .png, .pdf, .html, .json or .csv.
   * Missing folders are created, and an existing file is replaced atomically.
   *
   * If another program has locked the file, `save` retries for about a second, and then fails and leaves it as it
   * was. On Windows, a name with one of `< > : " | ? *`, or a device name such as `aux.csv`, is an error.
   *
   * A chart is laid out again for the given size, and on larger paper its default text grows up to 10 pt. Diagrams,
   * figures from a stored notebook, and charts whose `data` or `layout` you have edited shrink as a whole instead.
   * A missing font or glyph, or text below 6 pt or 9 pixels, prints a warning.
   *
   * A figure that needs only the bundled font, Source Sans 3, gives the same bytes on every machine. Another family, and any
   * character that it lacks, comes from the system's fonts and is embedded. Colour emoji fonts, condensed fonts and fonts that
   * forbid embedding are not used. To search other folders than the system's, list them in `QUORUMLAB_FONT_PATH`, separated as in
   * `PATH`. Restart the kernel after installing a font. On the site, PNG and SVG use the browser's fallback fonts.
   *
   * The CSV file of a `lossCurve` has the columns of `saveSweep`.
   *
   * @param options such as `{ width: '12cm', dpi: 300 }`
   * @returns the path that was written, with a leading `~` replaced by the home folder
   * @throws ArgumentError for another extension, an option that the format lacks, a path that cannot be
   *   written, or a picture format if the package `quorumlab-export` is not installed
   */
  async save(path: string, options: SaveOptions = {}): Promise<string> {
    requireOwnCell('saves a file');
    const { saveFigure } = await import('../saving/save.node.js');
    return saveFigure(this, path, options);
  }

  /** Renders the figure as SVG, with its font embedded. */
  async svg(): Promise<string> {
    const { svgOf } = await import('../saving/save.node.js');
    return svgOf(this);
  }

  /** The MIME bundle that a notebook shows while the SVG is being rendered. */
  [Symbol.for('quorumlab.display.atOnce')](): Record<string, unknown> {
    return liveBundle(this);
  }

  /** The MIME bundle for a notebook: the interactive plot, an SVG and the alt text. */
  async [Symbol.for('Jupyter.display')](): Promise<Record<string, unknown>> {
    const { displayBundle } = await import('../saving/save.node.js');
    return displayBundle(this);
  }
}
