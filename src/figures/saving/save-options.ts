import { checkOptionNames, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** The options of {@link Figure.save}. */
export interface SaveOptions {
  /**
   * A length on paper from 1 to 120 cm, such as `'8.5cm'`, `'85mm'`, `'3.5in'` or `'241pt'`, or 50 to 10,000 pixels.
   * In PDF and PNG, 640 pixels print as 85 mm. JSON takes only pixels, and CSV has no size. Default: the figure's
   * own, or more if text would be cut off.
   */
  readonly width?: number | string;
  /**
   * Like `width`. If only one length on paper is given, the figure keeps its proportions. If only one number of pixels
   * is given, the other side is unchanged.
   */
  readonly height?: number | string;
  /**
   * The resolution of a PNG in dots per inch, from 30 to 2,400, for an image of up to 250 million pixels.
   * Default: 574, which gives three image pixels per figure pixel.
   */
  readonly dpi?: number;
  /** Keeps a reader's guess and its answer. Default: false. */
  readonly guess?: boolean;
}

/** Validated options, with both lengths in `unit`. */
export interface SaveRequest {
  readonly width: number | undefined;
  readonly height: number | undefined;
  readonly unit: 'mm' | 'px';
  readonly dpi: number | undefined;
  readonly guess: boolean;
}

export const MM_PER_UNIT = { mm: 1, cm: 10, in: 25.4, pt: 25.4 / 72 };

/** @throws ArgumentError for an unknown option or an invalid value */
export function parseSaveOptions(options: SaveOptions): SaveRequest {
  checkOptionNames('save()', options, ['width', 'height', 'dpi', 'guess']);
  const { dpi, guess = false } = options;
  if (typeof guess !== 'boolean') {
    throw new ArgumentError(`\`guess\` of save() must be true or false, but is ${formatValue(guess)}.`);
  }
  if (dpi !== undefined && !(typeof dpi === 'number' && dpi >= 30 && dpi <= 2400)) {
    throw new ArgumentError(
      `\`dpi\` must be a number from 30 to 2,400, such as 300, but is ${formatValue(dpi)}.`,
    );
  }
  const width = parseLength('width', options.width);
  const height = parseLength('height', options.height);
  if (width && height && width.unit !== height.unit) {
    throw new ArgumentError(
      `width ${formatValue(options.width)} and height ${formatValue(options.height)} mix pixels with a length on paper. Give both in pixels, or both in cm, mm or in.`,
    );
  }
  return { width: width?.value, height: height?.value, unit: (width ?? height)?.unit ?? 'px', dpi, guess };
}

function parseLength(side: string, given: unknown): { value: number; unit: 'mm' | 'px' } | undefined {
  if (given === undefined) return undefined;
  const text =
    typeof given === 'string' || typeof given === 'number' ? String(given).trim().toLowerCase() : '';
  const [, number, unit = 'px'] = /^(-?[\d.]+) *(mm|cm|in|inch|inches|pt|px)?$/.exec(text) ?? [];
  if (unit === 'px') {
    const value = Number(number);
    if (value >= 50 && value <= 10_000) return { value, unit };
    throw new ArgumentError(
      `\`${side}\` must be 50 to 10,000 pixels, but is ${formatValue(given)}. Write a length on paper as '8.5cm', '85mm' or '3.5in'.`,
    );
  }
  const value = Number(number) * MM_PER_UNIT[unit.slice(0, 2) as keyof typeof MM_PER_UNIT];
  if (value >= 10 && value <= 1200) return { value, unit: 'mm' };
  throw new ArgumentError(`\`${side}\` must be 1 to 120 cm on paper, but is ${formatValue(given)}.`);
}

/** Whether a format can have a size in this unit. A plotly specification knows only pixels. */
export const takesSize = (ending: string, unit: SaveRequest['unit']): boolean =>
  ending !== '.csv' && (ending !== '.json' || unit === 'px');

/**
 * The extension of `path`, in lower case and with its dot.
 *
 * @throws ArgumentError if it is not one of `endings`
 */
export function parseEnding(what: 'figure' | 'table', path: string, endings: readonly string[]): string {
  if (typeof path !== 'string' || path === '') {
    throw new ArgumentError(
      `save() takes the path of a file, such as 'out/${what}${endings[0]}', but was given ${formatValue(path)}.`,
    );
  }
  const ending = /[^/\\](\.[^./\\]*)$/.exec(path)?.[1]?.toLowerCase();
  if (ending !== undefined && endings.includes(ending)) return ending;
  const given = ending === undefined ? 'has no extension' : `ends in '${ending}'`;
  throw new ArgumentError(`'${path}' ${given}, but a ${what} can be saved as ${endings.join(', ')} only.`);
}
