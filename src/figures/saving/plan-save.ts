/** Decides how a figure is laid out and scaled for a file, for Node and the site alike. */
import { ArgumentError } from '../../util/arguments/errors.js';
import { isCompleted } from '../core/complete-parts.js';
import type { FigureParts, PlotlyPart, Size } from '../core/figure-types.js';
import { withoutGuess } from '../core/guess-marks.js';
import { prepareOutput } from '../core/prepare-output.js';
import { relayoutFigure } from '../core/redraw.js';
import { FONT_SIZE, HEIGHT, WIDTH } from '../core/theme.js';
import {
  MM_PER_UNIT,
  parseSaveOptions,
  type SaveOptions,
  type SaveRequest,
  takesSize,
} from './save-options.js';

/** The size that plotly lays out, and how that becomes a file. */
export interface Output extends Size {
  /** The exact size of the file, to which the picture is scaled. */
  readonly page?: Page;
  readonly dpi?: number;
}

type Page = Size & { readonly unit: SaveRequest['unit'] };

export interface SavePlan {
  readonly figure: FigureParts;
  readonly output: Output;
  readonly warnings: readonly string[];
}

/** A figure of the default width fills a column of a paper; its text is then 7 pt. */
const MM_PER_PIXEL = 85 / WIDTH;
/** On larger paper, text grows up to 10 pt; beyond that only the plot does. */
const MAX_MM_PER_PIXEL = (10 * MM_PER_UNIT.pt) / FONT_SIZE;
const MIN_LEGIBLE = { pt: 6, px: 9 };
/** The renderer needs 4 bytes for each. */
const MAX_PIXELS = 250e6;
/** The least room inside the margins, in layout pixels. */
const MIN_PLOT = 100;

/** @throws ArgumentError for an invalid option, or one that cannot take effect in this format */
export function planSave(given: FigureParts, ending: string, options: SaveOptions): SavePlan {
  const request = parseSaveOptions(options);
  const { dpi, unit } = request;
  if (dpi !== undefined && ending !== '.png') {
    throw new ArgumentError(`\`dpi\` applies only to .png: a ${ending} file has no resolution. Remove dpi.`);
  }
  const shown = prepareOutput(given);
  const figure = request.guess ? shown : withoutGuess(shown);
  const page = choosePage(sizeOf(figure), request);
  if (page && !takesSize(ending, unit)) {
    const problem = `A ${ending} file has no size on paper. Remove width and height.`;
    if (unit === 'mm') throw new ArgumentError(problem);
    // Existing scripts pass one size in pixels to every format.
    return { figure, output: sizeOf(figure), warnings: [problem] };
  }
  if (ending === '.png') checkPixelCount(page ?? { ...sizeOf(figure), unit }, dpi);
  const resolution = dpi === undefined ? {} : { dpi };
  if (!page) {
    const { width, height } = sizeOf(figure);
    // A layout that was written for the screen often sets a font that is too small for paper.
    const isChecked = isCompleted(figure.layout) && (ending === '.pdf' || ending === '.png');
    const paper: Page = { width: width * MM_PER_PIXEL, height: height * MM_PER_PIXEL, unit: 'mm' };
    const warnings = isChecked ? checkLegibility(figure, paper) : [];
    return { figure, output: { width, height, ...resolution }, warnings };
  }

  const fitted = layOutForPage(shown, figure, page);
  // A plotly specification cannot be scaled.
  if (ending === '.json') return { figure: setSize(fitted, page), output: page, warnings: [] };
  return {
    figure: fitted,
    output: { ...sizeOf(fitted), page, ...resolution },
    warnings: checkLegibility(fitted, page),
  };
}

/** The size a figure asks for itself. */
export function sizeOf({ layout }: FigureParts): Size {
  const read = (value: unknown, otherwise: number): number =>
    typeof value === 'number' && value > 0 ? value : otherwise;
  return { width: read(layout.width, WIDTH), height: read(layout.height, HEIGHT) };
}

export function printWarnings(subject: string, warnings: readonly string[]): void {
  for (const warning of warnings) console.warn(`Warning: ${subject}: ${warning}`);
}

function choosePage(own: Size, { width, height, unit }: SaveRequest): Page | undefined {
  if (width === undefined && height === undefined) return undefined;
  const scale = unit === 'px' ? 1 : Math.max((width ?? 0) / own.width, (height ?? 0) / own.height);
  return { width: width ?? own.width * scale, height: height ?? own.height * scale, unit };
}

/** `figure` is `original`, or that without the reader's guess. */
function layOutForPage(original: FigureParts, figure: FigureParts, page: Page): FigureParts {
  const own = sizeOf(figure);
  const sizeAt = (scale: number): Size => ({
    width: Math.round(page.width / scale),
    height: Math.round(page.height / scale),
  });
  const scaleToFit = ({ width, height }: Size): number => Math.min(page.width / width, page.height / height);
  const preferred =
    page.unit === 'px' ? 1 : Math.min(Math.max(scaleToFit(own), MM_PER_PIXEL), MAX_MM_PER_PIXEL);
  const margins = sumMargins(figure);
  const smallest = {
    width: Math.min(own.width, margins.width + MIN_PLOT),
    height: Math.min(own.height, margins.height + MIN_PLOT),
  };
  const size = sizeAt(Math.min(preferred, scaleToFit(smallest)));

  const guessHeight = sizeOf(original).height - own.height;
  const redone = relayoutFigure(original, { ...size, height: size.height + guessHeight });
  if (redone) return setSize(figure === original ? redone : withoutGuess(redone), size);
  // Labels that were placed for the figure's own size would collide in less room, so the whole picture shrinks.
  return stretch(figure, hasPlacedLabels(figure) ? sizeAt(Math.min(preferred, scaleToFit(own))) : size);
}

function sumMargins({ layout }: FigureParts): Size {
  // The defaults are plotly's.
  const { l = 80, r = 80, t = 100, b = 80 } = (layout.margin ?? {}) as Record<string, number>;
  return { width: l + r, height: t + b };
}

/** Resizes a figure, and turns its slanted labels so that they still follow their arrows. */
function stretch(figure: FigureParts, size: Size): FigureParts {
  const margins = sumMargins(figure);
  const aspect = ({ width, height }: Size): number => (height - margins.height) / (width - margins.width);
  const factor = aspect(size) / aspect(sizeOf(figure));
  const { annotations } = figure.layout;
  if (!Array.isArray(annotations)) return setSize(figure, size);
  const turned = annotations.map((label: PlotlyPart) => {
    const angle = (Number(label.textangle) * Math.PI) / 180;
    if (!angle || label.xref === 'paper') return label;
    return {
      ...label,
      textangle: Math.round((Math.atan2(factor * Math.sin(angle), Math.cos(angle)) * 180) / Math.PI),
    };
  });
  return setSize({ ...figure, layout: { ...figure.layout, annotations: turned } }, size);
}

function hasPlacedLabels({ data, layout: { annotations, grid } }: FigureParts): boolean {
  return (
    grid !== undefined ||
    (Array.isArray(annotations) && annotations.length > 0) ||
    data.some(({ mode }) => String(mode).includes('text'))
  );
}

function setSize(figure: FigureParts, { width, height }: Size): FigureParts {
  const { layout, live } = figure;
  const resized = { ...figure, layout: { ...layout, width, height } };
  if (typeof live?.height !== 'number') return resized;
  return { ...resized, live: { ...live, height: live.height + height - sizeOf(figure).height } };
}

function checkLegibility(figure: FigureParts, page: Page): string[] {
  const { size = 12 } = (figure.layout.font ?? {}) as PlotlyPart;
  const unit = page.unit === 'mm' ? 'pt' : 'px';
  const text = (Number(size) * page.width) / sizeOf(figure).width / (unit === 'pt' ? MM_PER_UNIT.pt : 1);
  if (!(text < MIN_LEGIBLE[unit])) return [];
  return [`At this size the text is only ${Math.floor(text * 10) / 10} ${unit} high. Save a larger size.`];
}

function checkPixelCount({ width, height, unit }: Page, dpi: number | undefined): void {
  // A size in pixels at the default resolution has its own limit.
  if (unit === 'px' && dpi === undefined) return;
  const perMillimetre = dpi === undefined ? 3 / MM_PER_PIXEL : dpi / MM_PER_UNIT.in;
  const pixels = width * height * (perMillimetre * (unit === 'px' ? MM_PER_PIXEL : 1)) ** 2;
  if (pixels <= MAX_PIXELS) return;
  throw new ArgumentError(
    `This PNG would have ${Math.ceil(pixels / 1e6)} million pixels; the limit is ${MAX_PIXELS / 1e6} million. Lower dpi or the size, or save a .pdf.`,
  );
}
