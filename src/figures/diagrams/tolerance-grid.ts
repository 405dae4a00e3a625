/* The geometry of a tolerance map: a panel for each protocol, the axes, the boundary and the key. */
import type { ProtocolSize } from '../../engines/tolerance/tolerance-rows.js';
import { groupBy } from '../../util/algorithms/collections.js';
import type { PlotlyPart } from '../core/figure-types.js';
import { escapeMarkup } from '../core/format-text.js';
import type { Point } from '../core/geometry.js';
import type { Plot } from '../core/redraw.js';
import { measureWidest, type TextBlock, textWidth, wrapText } from '../core/text-layout.js';
import { applyTheme, FONT_SIZE, INK, pixelCanvas, WIDTH } from '../core/theme.js';
import { createTrace } from '../core/traces.js';
import { drawText } from './create-diagram.js';
import { EDGE, LINE_HEIGHT } from './grid-canvas.js';

type Place = ProtocolSize & { readonly protocol: string };

export interface CellStyle {
  readonly fill: string;
  readonly ink: string;
  /** Ways to say what the cell means, from the longest to one that always fits. All cells of a map take the same one. */
  readonly texts: readonly string[];
}

interface Cell extends Place {
  /** The title of its panel's axis, such as 'Traitors'. */
  readonly faulty: string;
  readonly style: CellStyle;
  /** Plotly markup. */
  readonly hover: string;
}

interface Boundary {
  readonly isSafe: (place: Place) => boolean;
  readonly label: string;
}

/** Lengths are in pixels. */
const CELL_WIDTH = { min: 26, max: 126, padding: 6 };
const ROW_HEIGHT = { min: 24, max: 44, padding: 4 };
/** A map with more rows has only one line in each cell. */
const MAX_ROWS_OF_TWO_LINES = 7;
/** The height that the rows share, as far as `ROW_HEIGHT` allows. */
const GRID_HEIGHT = 280;
const PANEL_GAP = 20;
const SWATCH = { width: 30, height: 24 };
const KEY_ROW = 30;
const KEY_GAP = 18;
const BOUNDARY_WIDTH = 4;

interface Panel {
  readonly protocol: string;
  readonly heading: TextBlock;
  readonly faulty: string;
  /** The number of traitors in each column. */
  readonly counts: readonly number[];
  readonly left: number;
}

interface Grid {
  readonly panels: readonly Panel[];
  /** The number of nodes in each row. */
  readonly sizes: readonly number[];
  readonly cellWidth: number;
  readonly rowHeight: number;
  /** Which of their `texts` the cells show. */
  readonly wording: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly width: number;
}

interface Drawing {
  readonly shapes: readonly PlotlyPart[];
  readonly annotations: readonly PlotlyPart[];
}

/** Draws the cells, with a row for each number of nodes and a column for each number of traitors. */
export function drawToleranceGrid(
  cells: readonly Cell[],
  key: readonly (readonly [meaning: string, style: CellStyle])[],
  boundary: Boundary | undefined,
): Plot {
  const grid = layOutGrid(cells);
  const { panels, sizes, cellWidth, rowHeight, top, bottom, width } = grid;
  const locate = ({ protocol, traitors, nodes }: Place): Point => {
    const { left, counts } = panels.find((panel) => panel.protocol === protocol) as Panel;
    return {
      x: left + (counts.indexOf(traitors) + 0.5) * cellWidth,
      y: top + (sizes.indexOf(nodes) + 0.5) * rowHeight,
    };
  };
  const edges = boundary ? [...drawBoundary(grid, boundary)] : [];
  const entries = [...key, ...(boundary && edges.length > 0 ? [[boundary.label, null] as const] : [])];
  const legend = drawKey(entries, width, bottom + 2 * LINE_HEIGHT + EDGE);
  const boxes = cells.map(({ style, ...place }) => {
    const { text } = wrapCell(style.texts[grid.wording] as string, cellWidth);
    return drawBox(style, text, locate(place), cellWidth - 2, rowHeight - 2);
  });
  const parts: Drawing[] = [...boxes, { shapes: edges, annotations: drawAxes(grid) }, ...legend.parts];
  return {
    data: [
      createTrace(cells.map(locate), {
        mode: 'markers',
        marker: { symbol: 'square', size: Math.min(cellWidth, rowHeight), opacity: 0 },
        hoverlabel: { align: 'left' },
        hovertext: cells.map(({ hover }) => hover),
      }),
    ],
    layout: applyTheme({
      ...pixelCanvas(width, legend.bottom + EDGE),
      shapes: parts.flatMap(({ shapes }) => shapes),
      annotations: parts.flatMap(({ annotations }) => annotations),
    }),
  };
}

export const hasRoomForText = (cells: readonly Cell[]): boolean => layOutGrid(cells).wording === 0;

const wrapCell = (text: string, cellWidth: number): TextBlock =>
  wrapText(escapeMarkup(text), FONT_SIZE, cellWidth - CELL_WIDTH.padding);

const countLines = ({ text }: TextBlock): number => text.split('<br>').length;

/** Returns the width of the narrowest cell in which no word is broken. */
const measureCell = (texts: readonly string[]): number =>
  Math.ceil(
    measureWidest(
      texts.flatMap((text) => escapeMarkup(text).split(' ')),
      FONT_SIZE,
    ),
  ) + CELL_WIDTH.padding;

/** Fits the panels into the width of a column, unless the cells would be too narrow for a mark. */
function layOutGrid(cells: readonly Cell[]): Grid {
  const sortDistinct = (numbers: readonly number[]): number[] => [...new Set(numbers)].sort((a, b) => a - b);
  const sizes = sortDistinct(cells.map(({ nodes }) => nodes));
  const groups = [...groupBy(cells, ({ protocol }) => protocol)].map(([protocol, own]) => ({
    protocol,
    faulty: (own[0] as Cell).faulty,
    counts: sortDistinct(own.map(({ traitors }) => traitors)),
    // A heading wraps between words, so its longest word must fit.
    least: measureWidest(escapeMarkup(protocol).split(' '), FONT_SIZE),
  }));
  const axisWidth = EDGE + LINE_HEIGHT + measureWidest(sizes.map(String), FONT_SIZE) + 2 * EDGE;
  const measure = (cell: number): number =>
    groups.reduce(
      (sum, { counts, least }) => sum + Math.max(least, counts.length * cell) + PANEL_GAP,
      axisWidth + EDGE - PANEL_GAP,
    );
  let cellWidth = CELL_WIDTH.max;
  while (cellWidth > CELL_WIDTH.min && measure(cellWidth) > WIDTH) cellWidth--;
  const wordings = (cells[0] as Cell).style.texts.map((_, i) =>
    cells.map(({ style }) => style.texts[i] as string),
  );
  const maxLines = sizes.length > MAX_ROWS_OF_TWO_LINES ? 1 : 2;
  const wording = wordings.findIndex(
    (texts) =>
      measureCell(texts) <= cellWidth &&
      texts.every((text) => countLines(wrapCell(text, cellWidth)) <= maxLines),
  );
  const textHeight = Math.max(
    ...(wordings[wording] as string[]).map((text) => wrapCell(text, cellWidth).height),
  );
  const width = Math.max(WIDTH, measure(cellWidth));
  const left = axisWidth + (width - measure(cellWidth)) / 2;
  let right = left - PANEL_GAP;
  const panels = groups.map(({ protocol, faulty, counts, least }) => {
    const room = Math.max(least, counts.length * cellWidth);
    right += PANEL_GAP + room;
    const heading = wrapText(escapeMarkup(protocol), FONT_SIZE, room + PANEL_GAP / 2);
    return { protocol, faulty, counts, heading, left: right - (room + counts.length * cellWidth) / 2 };
  });
  const top = EDGE + Math.max(...panels.map(({ heading }) => heading.height));
  const rowHeight = Math.max(
    ROW_HEIGHT.min,
    Math.ceil(textHeight) + ROW_HEIGHT.padding,
    Math.min(ROW_HEIGHT.max, Math.floor(GRID_HEIGHT / sizes.length)),
  );
  const bottom = top + sizes.length * rowHeight;
  return { panels, sizes, cellWidth, rowHeight, wording, left, right, top, bottom, width };
}

const write = (markup: string, x: number, y: number, xanchor = 'center', ink = INK): PlotlyPart =>
  drawText(markup, { x, y }, ink, { xanchor, yanchor: 'middle' });

function drawAxes({ panels, sizes, cellWidth, rowHeight, left, right, top, bottom }: Grid): PlotlyPart[] {
  const titleX = left - 2 * EDGE - measureWidest(sizes.map(String), FONT_SIZE) - LINE_HEIGHT / 2;
  const titles: [text: string, x: number][] = panels.every(({ faulty }) => faulty === panels[0]?.faulty)
    ? [[panels[0]?.faulty ?? '', (left + right) / 2]]
    : panels.map(({ faulty, counts, left: start }) => [faulty, start + (counts.length * cellWidth) / 2]);
  return [
    ...panels.flatMap(({ heading, counts, left: start }) => [
      ...(heading.text === ''
        ? []
        : [write(heading.text, start + (counts.length * cellWidth) / 2, top - 4 - heading.height / 2)]),
      ...counts.map((count, i) =>
        write(String(count), start + (i + 0.5) * cellWidth, bottom + LINE_HEIGHT / 2),
      ),
    ]),
    ...sizes.map((nodes, i) => write(String(nodes), left - EDGE, top + (i + 0.5) * rowHeight, 'right')),
    ...titles.map(([text, x]) => write(text, x, bottom + 1.5 * LINE_HEIGHT)),
    { ...write('Nodes', titleX, (top + bottom) / 2), textangle: -90 },
  ];
}

/** @param text Plotly markup */
function drawBox(
  { fill, ink }: CellStyle,
  text: string,
  { x, y }: Point,
  width: number,
  height: number,
): Drawing {
  const corners = { x0: x - width / 2, x1: x + width / 2, y0: y - height / 2, y1: y + height / 2 };
  return {
    shapes: [{ type: 'rect', layer: 'below', ...corners, fillcolor: fill, line: { width: 0 } }],
    annotations: text === '' ? [] : [write(text, x, y, 'center', ink)],
  };
}

const drawLine = (x0: number, y0: number, x1: number, y1: number): PlotlyPart => ({
  type: 'line',
  x0,
  y0,
  x1,
  y1,
  line: { color: INK, width: BOUNDARY_WIDTH },
});

/** Draws the edges between neighbouring cells on which the boundary differs. */
function* drawBoundary(
  { panels, sizes, top, cellWidth, rowHeight }: Grid,
  { isSafe }: Boundary,
): Generator<PlotlyPart> {
  // Horizontal edges overhang, to fill the corners.
  const overhang = BOUNDARY_WIDTH / 2;
  for (const { protocol, counts, left } of panels) {
    for (const [column, traitors] of counts.entries()) {
      for (const [row, nodes] of sizes.entries()) {
        const [x, y] = [left + column * cellWidth, top + row * rowHeight];
        const differs = (other: Partial<Place>): boolean =>
          isSafe({ protocol, nodes, traitors, ...other }) !== isSafe({ protocol, nodes, traitors });
        if (differs({ nodes: sizes[row - 1] ?? nodes }))
          yield drawLine(x - overhang, y, x + cellWidth + overhang, y);
        if (differs({ traitors: counts[column - 1] ?? traitors })) yield drawLine(x, y, x, y + rowHeight);
      }
    }
  }
}

/** Sets the entries in centred rows. An entry without a style is the boundary's. */
function drawKey(
  entries: readonly (readonly [meaning: string, style: CellStyle | null])[],
  width: number,
  top: number,
): { parts: Drawing[]; bottom: number } {
  const indent = SWATCH.width + 6;
  const room = width - 2 * EDGE;
  const items = entries.map(([meaning, style]) => ({
    style,
    block: wrapText(escapeMarkup(meaning), FONT_SIZE, room - indent),
    length: Math.min(room, indent + textWidth(meaning, FONT_SIZE)) + KEY_GAP,
  }));
  const measure = (row: typeof items): number => row.reduce((sum, { length }) => sum + length, -KEY_GAP);
  const rows: (typeof items)[] = [];
  for (const item of items) {
    const last = rows.at(-1);
    if (last !== undefined && measure([...last, item]) <= room) last.push(item);
    else rows.push([item]);
  }
  const parts: Drawing[] = [];
  let bottom = top;
  for (const row of rows) {
    const height = Math.max(KEY_ROW, ...row.map(({ block }) => block.height));
    const y = bottom + height / 2;
    let x = (width - measure(row)) / 2;
    for (const { style, block, length } of row) {
      if (style)
        parts.push(
          drawBox(
            style,
            style.texts.at(-1) as string,
            { x: x + SWATCH.width / 2, y },
            SWATCH.width,
            SWATCH.height,
          ),
        );
      parts.push({
        shapes: style ? [] : [drawLine(x, y, x + SWATCH.width, y)],
        annotations: [{ ...write(block.text, x + indent, y, 'left'), align: 'left' }],
      });
      x += length;
    }
    bottom += height;
  }
  return { parts, bottom };
}
