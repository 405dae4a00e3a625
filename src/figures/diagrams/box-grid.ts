import {
  checkArray,
  checkChoice,
  checkInteger,
  checkOptionNames,
  checkRecord,
  checkString,
  formatValue,
  invalidArgument,
  isRecord,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatQuantity } from '../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../core/options.js';
import type { Plot } from '../core/redraw.js';
import { FAINT, HAIRLINE, INK, PAPER, seriesStyle, TRAITOR } from '../core/theme.js';
import type { Figure } from '../figure/figure.js';
import { createDiagram } from './create-diagram.js';
import { createGridCanvas, EDGE, GREY_TEXT, LINE_HEIGHT, measure, PADDING } from './grid-canvas.js';

/** The emphasis of a box: a dark fill, a light fill, a thick red border, or a dashed border with grey text. */
export type BoxStyle = 'filled' | 'shaded' | 'thick' | 'dashed';

/** A box of `boxGrid`: its text, in which '\n' starts a line, with or without emphasis. `null` and '' are empty boxes. */
export type GridBox = string | null | { readonly text: string; readonly style?: BoxStyle | undefined };

export interface BoxGridOptions extends FigureOptions {
  /** The headings of the columns. Default: '1', '2', … */
  readonly columns?: readonly string[];
  /** What each style means, such as `{ filled: 'chosen' }`. The styles that occur are explained below the grid. */
  readonly key?: { readonly [style in BoxStyle]?: string };
  /** Names the figure's files. Default: 'box-grid'. */
  readonly name?: string;
}

interface Box {
  readonly text: string;
  readonly style: BoxStyle | undefined;
}

interface BoxRow {
  readonly name: string;
  readonly boxes: readonly Box[];
}

type Key = ReadonlyMap<BoxStyle | undefined, string>;

const BLUE = seriesStyle(0).text;

/** The styles differ in lightness or in their borders, so that they can be told apart in grey. */
const LOOKS = {
  empty: { fill: PAPER, text: INK, line: { color: '#d4d4d4', width: 1.5 } },
  plain: { fill: PAPER, text: INK, line: { color: INK, width: 1.5 } },
  filled: { fill: BLUE, text: PAPER, line: { color: BLUE, width: HAIRLINE } },
  shaded: { fill: '#f5d970', text: INK, line: { color: INK, width: 1.5 } },
  thick: { fill: PAPER, text: TRAITOR, line: { color: TRAITOR, width: 5 } },
  dashed: { fill: PAPER, text: GREY_TEXT, line: { color: FAINT, width: HAIRLINE, dash: 'dot' } },
} as const;
const STYLES: readonly BoxStyle[] = ['filled', 'shaded', 'thick', 'dashed'];

/** More would be unreadable. */
const MAX_ROWS = 20;
const MAX_COLUMNS = 12;

/** In pixels. Two grids of the least width fit side by side in `panels`. */
const MIN_WIDTH = 400;
const GAP = 10;
const SWATCH = { width: 30, height: 18 };

/**
 * Draws a labelled grid of boxes with a few words in each, such as a log as acceptors by slots.
 *
 * @param rows the boxes of each row from left to right, by the row's name. Every row has one box per column.
 * @throws ArgumentError for rows of different lengths, more than 20 rows or 12 columns, or an invalid box or option
 * @example
 * const x = { text: 'x', style: 'filled' } as const;
 * show(boxGrid({ A: [x, 'y'], B: [x, null] }, { columns: ['slot 1', 'slot 2'], key: { filled: 'chosen' } }));
 */
export function boxGrid(
  rows: { readonly [name: string]: readonly GridBox[] },
  options: BoxGridOptions = {},
): Figure {
  const grid = readRows(rows);
  const style = parseOptions('boxGrid', options, { columns: {}, key: {}, name: {}, ...FIGURE_OPTIONS });
  const columns = readColumns(options.columns, grid);
  const key = readKey(options.key, grid);
  const getMark = (box: Box): string | null => key.get(box.style) ?? box.style ?? null;
  const describeBox = (box: Box): string =>
    `${box.text || 'empty'}${box.style ? ` (${getMark(box)})` : ''}`.replaceAll('\n', ', ');
  const described = grid.map(
    ({ name, boxes }) =>
      `${name}: ${boxes.map((box, i) => `${columns[i]}, ${describeBox(box)}`).join('; ')}.`,
  );
  const size = `Grid of ${formatQuantity(grid.length, 'row')} by ${formatQuantity(columns.length, 'column')}.`;
  return createDiagram(style, {
    name: options.name ?? 'box-grid',
    ...drawBoxes(grid, columns, key),
    alt: [size, ...described].join(' ').replaceAll('\n', ' '),
    caption: size,
    rows: grid.flatMap(({ name, boxes }) =>
      boxes.map((box, i) => ({
        row: name,
        column: columns[i] as string,
        text: box.text || null,
        mark: getMark(box),
      })),
    ),
  });
}

function readRows(given: unknown): BoxRow[] {
  const expected = "an object with the boxes of each row, such as { A: ['x', null] }";
  const entries = Object.entries(checkRecord('The first argument of boxGrid()', given, expected));
  checkInteger('The number of rows of boxGrid()', entries.length, 1, MAX_ROWS);
  return entries.map(([name, boxes]) => ({
    name,
    boxes: Array.from(checkArray(`Row ${formatValue(name)} of boxGrid()`, boxes), (box, i) =>
      readBox(`Box ${i + 1} in row ${formatValue(name)} of boxGrid()`, box),
    ),
  }));
}

function readBox(subject: string, given: unknown): Box {
  if (given === null || typeof given === 'string') return { text: given ?? '', style: undefined };
  if (!isRecord(given) || typeof given.text !== 'string') {
    throw invalidArgument(
      subject,
      "a string, null, or an object such as { text: 'x', style: 'filled' }",
      given,
    );
  }
  const { style } = checkOptionNames(subject, given, ['text', 'style']);
  return {
    text: given.text,
    style: style === undefined ? undefined : checkChoice(`${subject}: its style`, style, STYLES),
  };
}

function readColumns(given: unknown, grid: readonly BoxRow[]): string[] {
  const headings = given ?? grid[0]?.boxes.map((_, i) => String(i + 1));
  const columns = Array.from(checkArray('`columns` of boxGrid()', headings), (heading) =>
    checkString('Each of `columns`', heading),
  );
  checkInteger('The number of columns of boxGrid()', columns.length, 1, MAX_COLUMNS);
  const uneven = grid.find(({ boxes }) => boxes.length !== columns.length);
  if (uneven !== undefined) {
    throw new ArgumentError(
      `Row ${formatValue(uneven.name)} of boxGrid() has length ${uneven.boxes.length}, but the grid has ${formatQuantity(columns.length, 'column')}. Write null for an empty box.`,
    );
  }
  return columns;
}

/** Returns the meanings of the styles that occur, in the order given. */
function readKey(given: unknown, grid: readonly BoxRow[]): Key {
  const used = new Set(grid.flatMap(({ boxes }) => boxes.map(({ style }) => style)));
  const meanings = Object.entries(checkOptionNames('`key` of boxGrid()', given ?? {}, STYLES)).map(
    ([style, meaning]) => [style as BoxStyle, checkString(`\`key.${style}\` of boxGrid()`, meaning)] as const,
  );
  return new Map(meanings.filter(([style]) => used.has(style)));
}

const measureHeight = (texts: readonly string[]): number =>
  Math.max(...texts.map((text) => text.split('\n').length)) * LINE_HEIGHT;

function drawBoxes(grid: readonly BoxRow[], columns: readonly string[], key: Key): Plot {
  const { write, addShape, finish } = createGridCanvas();
  const drawBox = ({ text, style }: Box, x: number, y: number, width: number, height: number): void => {
    const look = LOOKS[style ?? (text === '' ? 'empty' : 'plain')];
    addShape('rect', [x, y, x + width, y + height], { fillcolor: look.fill, line: look.line });
    write(text, x + width / 2, y + height / 2, look.text);
  };

  const texts = grid.flatMap(({ boxes }) => boxes.map(({ text }) => text));
  const left = EDGE + measure(grid.map(({ name }) => name));
  const gridWidth = left + columns.length * (measure([...columns, ...texts]) + GAP);
  const keyWidth = EDGE + SWATCH.width + measure(['', ...key.values()]);
  const width = Math.ceil(Math.max(MIN_WIDTH, gridWidth + EDGE, keyWidth + EDGE));
  const columnWidth = (width - left - EDGE) / columns.length;

  let top = EDGE + measureHeight(columns);
  for (const [i, heading] of columns.entries()) {
    write(heading, left + (i + 0.5) * columnWidth - GAP / 2, (EDGE + top) / 2);
  }
  top += GAP / 2;
  for (const { name, boxes } of grid) {
    const height = measureHeight([name, ...boxes.map(({ text }) => text)]) + PADDING;
    write(name, left - PADDING, top + height / 2, INK, 'right');
    for (const [i, box] of boxes.entries())
      drawBox(box, left + i * columnWidth, top, columnWidth - GAP, height);
    top += height + GAP;
  }
  for (const [style, meaning] of key) {
    const height = measureHeight([meaning]) + 2;
    drawBox({ text: '', style }, EDGE, top + (height - SWATCH.height) / 2, SWATCH.width, SWATCH.height);
    write(meaning, EDGE + SWATCH.width + PADDING, top + height / 2, INK, 'left');
    top += height;
  }
  return finish(width, top + EDGE);
}
