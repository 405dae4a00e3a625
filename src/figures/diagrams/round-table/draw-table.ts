/* Lays out a table of rounds in pixels. Rounds that do not fit side by side continue in a further band below. */
import { groupBy, sum } from '../../../util/algorithms/collections.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Plot } from '../../core/redraw.js';
import { measureWidest, textWidth, wrapText } from '../../core/text-layout.js';
import { applyTheme, FONT_SIZE, INK, MAX_WIDTH, PAPER, pixelCanvas, TRAITOR } from '../../core/theme.js';
import { createTrace } from '../../core/traces.js';
import { EDGE, GREY_TEXT, HIGHLIGHT } from '../grid-canvas.js';
import {
  type GridCell,
  type GridRow,
  listCellLines,
  listMarks,
  type RoundGrid,
  type Square,
} from './round-grid.js';

/** In pixels. */
const SQUARE = { height: 26, minWidth: 23, padding: 4, gap: 3 };
const LINE = 22;
const ROW_PADDING = 7;
const COLUMN_GAP = 16;
const HEADING_HEIGHT = 2 * LINE + 6;
const BAND_GAP = 18;
/** A column grows up to this width for a note, which is then wrapped. */
const NOTE_WIDTH = 190;
const MIN_WIDTH = 560;

/** The remaining lines of a cell are in the figure's rows. */
export const MAX_NOTE_LINES = 6;

/** They differ in lightness too. */
const FILLS = ['#d6eaf8', '#f7c9a3', '#a9dcc5', '#e9d3e6'];
const NEUTRAL = '#e4e4e4';
const RULE = { color: '#cfcfcf', width: 1.5 };
const SHADED = { fillcolor: HIGHLIGHT, line: { width: 0 } };
const BORDERS = {
  lie: { color: TRAITOR, width: 2.4, dash: '5px,3px' },
  lost: { color: INK, width: 1.5 },
  late: { color: GREY_TEXT, width: 1.5 },
  violation: { color: INK, width: 3.5 },
};

interface Text {
  readonly markup: string;
  readonly x: number;
  readonly y: number;
  readonly colour: string;
  readonly isCentred: boolean;
}

/** Merges all marks of one style, because plotly takes as long for one shape or annotation as for a whole trace. */
class Canvas {
  /** From back to front. */
  private readonly paths = new Map([[JSON.stringify(SHADED), '']]);
  private readonly texts: Text[] = [];

  write(markup: string, x: number, y: number, colour = INK, isCentred = false): void {
    if (markup !== '') this.texts.push({ markup, x, y, colour, isCentred });
  }

  addLine(x0: number, y0: number, x1: number, y1: number, line: PlotlyPart): void {
    this.addPath(`M${x0},${y0}L${x1},${y1}`, { line });
  }

  addBox(x: number, y: number, width: number, height: number, style: PlotlyPart): void {
    const [right, bottom] = [x + width, y + height];
    this.addPath(`M${x},${y}L${right},${y}L${right},${bottom}L${x},${bottom}Z`, style);
  }

  addSquare({ text, mark, tint }: Square, x: number, y: number, width: number): void {
    const { height } = SQUARE;
    const fills = {
      lost: PAPER,
      late: PAPER,
      unsent: INK,
      silence: '#f6f6f6',
      lie: tint === null ? PAPER : undefined,
    };
    const fillcolor = fills[mark as keyof typeof fills] ?? FILLS[tint ?? -1] ?? NEUTRAL;
    const line = BORDERS[mark as 'lie' | 'lost' | 'late'] ?? { width: 0 };
    // The border stays inside, so that it does not touch that of a neighbour.
    this.addBox(x + line.width / 2, y + line.width / 2, width - line.width, height - line.width, {
      fillcolor,
      line,
    });
    if (mark === 'lost') this.addLine(x, y + height, x + width, y, BORDERS.lost);
    const colour = mark === 'unsent' ? PAPER : ['lost', 'late', 'silence'].includes(mark) ? GREY_TEXT : INK;
    const markup = escapeMarkup(text);
    this.write(
      mark === 'lie' && text ? `<b>${markup}</b>` : markup,
      x + width / 2,
      y + height / 2,
      colour,
      true,
    );
  }

  addViolationFrame(x: number, y: number, width: number): void {
    this.addBox(x - 3, y - 3, width + 6, SQUARE.height + 6, { line: BORDERS.violation });
  }

  finish(width: number, height: number): Plot {
    const groups = groupBy(this.texts, ({ colour, isCentred }) => `${colour} ${isCentred}`);
    const data = [...groups.values()].map((texts) =>
      createTrace(texts, {
        mode: 'text',
        text: texts.map(({ markup }) => markup),
        textposition: texts[0]?.isCentred ? 'middle center' : 'middle right',
        textfont: { size: FONT_SIZE, color: texts[0]?.colour },
      }),
    );
    const shapes = [...this.paths]
      .filter(([, path]) => path !== '')
      .map(([style, path]) => ({
        ...{ type: 'path', xref: 'x', yref: 'y', layer: 'below', path },
        ...JSON.parse(style),
      }));
    return { data, layout: applyTheme({ ...pixelCanvas(width, height), shapes }) };
  }

  private addPath(path: string, style: PlotlyPart): void {
    const key = JSON.stringify(style);
    this.paths.set(key, (this.paths.get(key) ?? '') + path);
  }
}

/** One column of the table, which knows its size and draws itself. */
interface Column {
  readonly width: number;
  readonly heading: string;
  /** The name of a round, as lines of markup above the heading. */
  readonly title?: readonly string[];
  /** Where the label of each sender goes. */
  readonly senders?: readonly (readonly [centre: number, row: GridRow])[];
  /** The lines of text under the squares of a row. */
  listNotes(row: GridRow): readonly string[];
  draw(canvas: Canvas, row: GridRow, x: number, y: number): void;
}

const measure = (texts: readonly string[]): number => measureWidest(texts.map(escapeMarkup), FONT_SIZE);

const measureSquares = (texts: readonly string[]): number =>
  Math.max(SQUARE.minWidth, measure(texts) + 2 * SQUARE.padding);

function createNameColumn(rows: readonly GridRow[]): Column {
  const labelWidth = measure(rows.map(({ label }) => label)) + 8;
  return {
    width: Math.max(measure(['Heard by']), labelWidth + measure(rows.map(({ name }) => name))),
    heading: 'Heard by',
    listNotes: () => [],
    draw(canvas, { label, name, isTraitor }, x, y) {
      canvas.write(`<b>${escapeMarkup(label)}</b>`, x, y + SQUARE.height / 2, isTraitor ? TRAITOR : INK);
      canvas.write(escapeMarkup(name), x + labelWidth, y + SQUARE.height / 2, GREY_TEXT);
    },
  };
}

function createValueColumn(rows: readonly GridRow[], part: 'input' | 'decision'): Column {
  const heading = part === 'input' ? 'Input' : 'Decides';
  const squareWidth = measureSquares(rows.map((row) => row[part]?.text ?? ''));
  return {
    width: Math.max(measure([heading]), squareWidth + 4),
    heading,
    listNotes: ({ crashesAtEnd }) => (part === 'decision' && crashesAtEnd ? ['<b>crashes</b>'] : []),
    draw(canvas, row, x, y) {
      const square = row[part];
      if (square) canvas.addSquare(square, x, y, squareWidth);
      if (part === 'decision' && row.isViolating) canvas.addViolationFrame(x, y, squareWidth);
    },
  };
}

/**
 * Each sender has the width that its own messages need.
 *
 * @param aligned the tables that must fit, including this one
 */
function createRoundColumn(
  { rows, roundNames }: RoundGrid,
  aligned: readonly RoundGrid[],
  index: number,
): Column & { readonly isCut: boolean } {
  const cells = aligned.flatMap((grid) => grid.rows.flatMap((row) => row.cells[index] ?? []));
  const names = aligned.map((grid) => grid.roundNames?.[index] ?? '');
  const widths = rows.map(({ label }, from) =>
    measureSquares([label, ...cells.map(({ squares }) => squares[from]?.text ?? '')]),
  );
  const lefts = widths.map((_, from) => sum(widths.slice(0, from)) + from * SQUARE.gap);
  const heading = `Round ${index + 1}, from`;
  const longestNote = Math.min(NOTE_WIDTH, measure([...names, ...cells.flatMap(listCellLines)]));
  const width = Math.max(sum(widths) + (rows.length - 1) * SQUARE.gap, measure([heading]), longestNote);
  const lines = new Map(
    cells.map((cell) => [cell, listCellLines(cell).flatMap((note) => wrapNote(note, width))]),
  );
  return {
    width,
    heading,
    title: roundNames?.[index] ? wrapNote(roundNames[index], width) : [],
    senders: rows.map((row, from) => [(lefts[from] as number) + (widths[from] as number) / 2, row]),
    isCut: [...lines.values()].some(({ length }) => length > MAX_NOTE_LINES),
    listNotes({ cells }) {
      const cell = cells[index] as GridCell | undefined;
      const all = (cell && lines.get(cell)) ?? [];
      if (cell?.isCrash) return all.map((line) => `<b>${line}</b>`);
      return all.length > MAX_NOTE_LINES ? [...all.slice(0, MAX_NOTE_LINES - 1), '…'] : all;
    },
    draw(canvas, { cells }, x, y) {
      for (const [from, square] of cells[index]?.squares.entries() ?? [])
        if (square) canvas.addSquare(square, x + (lefts[from] as number), y, widths[from] as number);
    },
  };
}

/** Returns lines of markup. A word that is wider than the column is split. */
function wrapNote(note: string, width: number): string[] {
  const words = note.split(' ').flatMap((word) => {
    const letters = [...word];
    const length = Math.ceil(letters.length / Math.ceil(textWidth(word, FONT_SIZE) / width));
    const parts = [];
    for (let i = 0; i < letters.length; i += length) parts.push(letters.slice(i, i + length).join(''));
    return parts;
  });
  return wrapText(escapeMarkup(words.join(' ')), FONT_SIZE, width).text.split('<br>');
}

const measureBand = (columns: readonly Column[]): number =>
  2 * EDGE + sum(columns.map(({ width }) => width)) + (columns.length - 1) * COLUMN_GAP;

/** Uses the fewest bands that fit, and gives them the same number of rounds as far as possible. */
function splitIntoBands(rows: readonly GridRow[], rounds: readonly Column[]): Column[][] {
  const names = createNameColumn(rows);
  const inputs = rows.some(({ input }) => input) ? [createValueColumn(rows, 'input')] : [];
  const decisions = createValueColumn(rows, 'decision');
  for (let count = 1; ; count++) {
    const size = Math.ceil(rounds.length / count);
    const last = Math.ceil(rounds.length / size) - 1;
    const bands = Array.from({ length: last + 1 }, (_, i) => [
      names,
      ...(i === 0 ? inputs : []),
      ...rounds.slice(i * size, (i + 1) * size),
      ...(i === last ? [decisions] : []),
    ]);
    // A table that is a little too wide shrinks less than one that is twice as high.
    if (size === 1 || bands.every((band) => measureBand(band) <= 1.2 * MAX_WIDTH)) return bands;
  }
}

/** Returns the y coordinate of its lower edge. */
function drawBand(
  canvas: Canvas,
  { rows }: RoundGrid,
  columns: readonly Column[],
  top: number,
  highlighted: readonly GridRow[],
): number {
  const lefts = columns.map((_, i) => EDGE + sum(columns.slice(0, i).map(({ width }) => width + COLUMN_GAP)));
  const drawRule = (y: number): void => canvas.addLine(EDGE, y, measureBand(columns) - EDGE, y, RULE);
  const headingTop = top + LINE * Math.max(...columns.map(({ title = [] }) => title.length));
  for (const [i, { heading, title = [], senders = [] }] of columns.entries()) {
    const x = lefts[i] as number;
    for (const [line, text] of title.entries())
      canvas.write(`<b>${text}</b>`, x, headingTop + (line - title.length + 0.5) * LINE);
    canvas.write(heading, x, headingTop + (senders.length > 0 ? 0.5 : 1.5) * LINE, GREY_TEXT);
    for (const [centre, { label, isTraitor }] of senders)
      canvas.write(
        `<b>${escapeMarkup(label)}</b>`,
        x + centre,
        headingTop + 1.5 * LINE,
        isTraitor ? TRAITOR : INK,
        true,
      );
  }
  let y = headingTop + HEADING_HEIGHT;
  for (const row of rows) {
    drawRule(y);
    const rowTop = y;
    y += ROW_PADDING;
    if (row.isTraitor) canvas.write('<i>traitor</i>', lefts[1] as number, y + SQUARE.height / 2, TRAITOR);
    const notes = columns.map((column) => column.listNotes(row));
    for (const [i, column] of columns.entries()) {
      const x = lefts[i] as number;
      column.draw(canvas, row, x, y);
      for (const [line, note] of notes[i]?.entries() ?? [])
        canvas.write(note, x, y + SQUARE.height + 3 + (line + 0.5) * LINE);
    }
    y += SQUARE.height + Math.max(...notes.map(({ length }) => length)) * LINE + ROW_PADDING;
    if (highlighted.includes(row))
      canvas.addBox(EDGE, rowTop, measureBand(columns) - 2 * EDGE, y - rowTop, SHADED);
  }
  drawRule(y);
  return y;
}

/** Returns the y coordinate of its lower edge. */
function drawKey(canvas: Canvas, grid: RoundGrid, width: number, top: number): number {
  const indent = SQUARE.minWidth + 12;
  let [x, y] = [EDGE + 3, top];
  const marks = listMarks(grid);
  for (const [square, meaning] of marks) {
    const length = indent + measure([meaning]);
    if (x + length > width - EDGE) [x, y] = [EDGE + 3, y + SQUARE.height + 8];
    canvas.addSquare(square, x, y, SQUARE.minWidth);
    canvas.write(meaning, x + indent, y + SQUARE.height / 2);
    x += length + COLUMN_GAP;
  }
  if (marks.length > 0) y += SQUARE.height + 12;
  const writeLines = (text: string, left: number): void => {
    for (const line of wrapNote(text, width - EDGE - left)) {
      canvas.write(line, left, y + SQUARE.height / 2);
      y += LINE + 2;
    }
  };
  for (const [symbol, value] of grid.symbols) writeLines(`${symbol} = ${value}`, EDGE);
  if (grid.violated === null) return y;
  if (grid.symbols.length > 0) y += 8;
  canvas.addViolationFrame(EDGE + 3, y, SQUARE.minWidth);
  writeLines(grid.result, EDGE + 3 + indent);
  return y + 8;
}

/**
 * @param others the tables to align the columns with, if they have as many nodes
 * @returns also whether a cell had more notes than it shows
 */
export function drawTable(
  grid: RoundGrid,
  highlighted: readonly GridRow[],
  others: readonly RoundGrid[] = [],
): { plot: Plot; isCut: boolean } {
  const aligned = [grid, ...others].filter(({ rows }) => rows.length === grid.rows.length);
  const rounds = Array.from({ length: grid.rounds }, (_, index) => createRoundColumn(grid, aligned, index));
  const bands = splitIntoBands(
    aligned.flatMap(({ rows }) => rows),
    rounds,
  );
  const width = Math.ceil(Math.max(MIN_WIDTH, ...bands.map(measureBand)));
  const canvas = new Canvas();
  let y = EDGE;
  for (const band of bands) y = drawBand(canvas, grid, band, y, highlighted) + BAND_GAP;
  const height = Math.ceil(drawKey(canvas, grid, width, y - 4));
  return { plot: canvas.finish(width, height), isCut: rounds.some(({ isCut }) => isCut) };
}
