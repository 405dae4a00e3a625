import {
  checkArray,
  checkNumber,
  checkString,
  formatValue,
} from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { interpolate, type Point } from '../../core/geometry.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../../core/options.js';
import { textWidth, WIDEST_FONT } from '../../core/text-layout.js';
import { BIVALENT, FAINT, FONT_SIZE, HAIRLINE, INK, isPlain, seriesStyle } from '../../core/theme.js';
import type { Figure } from '../../figure/figure.js';
import { createDiagram } from '../create-diagram.js';
import { DrawingBuilder } from './drawing-builder.js';

/** The outline of a configuration's box. The colours are those of `valences`. */
const OUTLINES = {
  bivalent: BIVALENT.colour,
  '0-valent': seriesStyle(0).colour,
  '1-valent': seriesStyle(1).colour,
  contradiction: INK,
} as const;

/** A box of a {@link valenceDiagram}. */
export interface DrawnConfiguration {
  /** Its column and row, from 0 at the top left. Fractions are allowed. */
  readonly at: readonly number[];
  /** Default: unknown, which is drawn in grey. */
  readonly valence?: keyof typeof OUTLINES;
  /** The text under its name. Default: the valence. */
  readonly note?: string;
}

/** The boxes and arrows of a {@link valenceDiagram}. */
export interface DrawnArgument {
  /** The configurations, by name. */
  readonly configurations: { readonly [name: string]: DrawnConfiguration };
  /** Each step is the name of its source, its label, and the name of its target. */
  readonly steps: readonly (readonly string[])[];
}

export interface ValenceDiagramOptions extends FigureOptions {
  /** Names the figure's files. Default: 'valence-diagram'. */
  readonly name?: string;
}

/** Lengths are in pixels. */
const COLUMN_WIDTH = 175;
const ROW_HEIGHT = 118;
const MARGIN = 14;
const BOX_HEIGHT = 54;
const NOTE_SIZE = 17;

interface Box extends Point {
  readonly width: number;
}

/**
 * Draws an argument about valence, as in the proof of the FLP theorem: configurations as boxes on a grid, and steps as
 * labelled arrows. It draws what it is given; `valences` draws the computed valences of a protocol.
 *
 * @throws ArgumentError for an invalid configuration, a step that names an unknown one, or an unknown option
 * @example
 * const configurations = { C: { at: [0, 0], valence: 'bivalent' }, D: { at: [1, 0], valence: '0-valent' } } as const;
 * const figure = valenceDiagram({ configurations, steps: [['C', 'e', 'D']] });
 * show(figure);
 * figure.rows   // [{ from: 'C', step: 'e', to: 'D' }]
 */
export function valenceDiagram(argument: DrawnArgument, options: ValenceDiagramOptions = {}): Figure {
  const style = parseOptions('valenceDiagram()', options, { name: {}, ...FIGURE_OPTIONS });
  checkArgument(argument);
  const configurations = Object.entries(argument.configurations).map(([name, { at, valence, note }]) => {
    const text = note ?? valence ?? '';
    const widest = Math.max(textWidth(name, FONT_SIZE), textWidth(text, NOTE_SIZE));
    const width = Math.max(56, 20 + WIDEST_FONT * widest);
    return {
      name,
      text,
      valence,
      width,
      x: COLUMN_WIDTH * (at[0] as number),
      y: ROW_HEIGHT * (at[1] as number),
    };
  });
  const left = Math.min(...configurations.map(({ x, width }) => x - width / 2)) - MARGIN;
  const boxes = new Map(
    configurations.map((one) => [one.name, { ...one, x: one.x - left, y: one.y + BOX_HEIGHT / 2 + MARGIN }]),
  );

  const drawing = new DrawingBuilder();
  for (const { name, text, valence, ...box } of boxes.values()) {
    const stroke = { meta: valence ?? 'unknown', colour: valence ? OUTLINES[valence] : FAINT };
    drawing.line({ ...stroke, width: valence ? 1.6 * HAIRLINE : HAIRLINE }, ...listOutline(box));
    drawing.text(name, { x: box.x, y: box.y - (text === '' ? 0 : 11) });
    if (text !== '') drawing.text(text, { x: box.x, y: box.y + 12 }, INK, 'center', NOTE_SIZE);
  }
  const rows = argument.steps.map(([from = '', step = '', to = '']) => ({ from, step, to }));
  for (const { from, step, to } of rows)
    drawStep(drawing, boxes.get(from) as Box, boxes.get(to) as Box, step);

  const width = Math.max(...[...boxes.values()].map((box) => box.x + box.width / 2)) + MARGIN;
  const height = Math.max(...[...boxes.values()].map(({ y }) => y)) + BOX_HEIGHT / 2 + MARGIN;
  const described = configurations.map(({ name, text }) => (text === '' ? name : `${name} (${text})`));
  const caption = rows.map(({ from, step, to }) => `${step} leads from ${from} to ${to}`).join('; ');
  return createDiagram(style, {
    name: options.name ?? 'valence-diagram',
    ...drawing.build(Math.ceil(width), Math.ceil(height)),
    alt: `A diagram of the configurations ${described.join(', ')}. Steps: ${caption}.`,
    caption: `Steps between configurations: ${caption}.`,
    rows,
  });
}

function checkArgument(argument: DrawnArgument): void {
  const { configurations, steps } = (argument ?? {}) as Partial<DrawnArgument>;
  if (!isPlain(configurations) || Object.keys(configurations).length === 0) {
    throw new ArgumentError(
      `valenceDiagram() needs { configurations, steps } with at least one configuration, but was given ${formatValue(argument)}.`,
    );
  }
  for (const [name, configuration] of Object.entries(configurations)) {
    const at = checkArray(`at of configuration ${name}`, configuration?.at);
    checkNumber(`The column of configuration ${name}`, at[0], 0, 100);
    checkNumber(`The row of configuration ${name}`, at[1], 0, 100);
    const { valence, note } = configuration;
    if (note) checkString(`note of configuration ${name}`, note);
    if (valence !== undefined && !Object.hasOwn(OUTLINES, valence)) {
      throw new ArgumentError(
        `The valence of configuration ${name} must be one of ${Object.keys(OUTLINES).join(', ')}, but is ${formatValue(valence)}.`,
      );
    }
  }
  for (const step of checkArray('steps of valenceDiagram()', steps)) {
    const [from, label, to] = checkArray('A step of valenceDiagram()', step);
    const isKnown = [from, to].every((name) => Object.hasOwn(configurations, String(name)));
    if (!isKnown || from === to || typeof label !== 'string') {
      throw new ArgumentError(
        `A step of valenceDiagram() must be [from, label, to] with two different configurations out of ${Object.keys(configurations).join(', ')}, but is ${JSON.stringify(step)}.`,
      );
    }
  }
}

/** Starts in the middle of an edge, so that all four corners are joined. */
function listOutline({ x, y, width }: Box): Point[] {
  const [left, right, top, bottom] = [x - width / 2, x + width / 2, y - BOX_HEIGHT / 2, y + BOX_HEIGHT / 2];
  return [
    { x, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
    { x: left, y: top },
    { x, y: top },
  ];
}

/** Returns the point just outside `box` on the line from its centre to `target`. */
function findExit(box: Box, target: Point): Point {
  const gap = 5;
  const horizontal = (box.width / 2 + gap) / Math.abs(target.x - box.x);
  const vertical = (BOX_HEIGHT / 2 + gap) / Math.abs(target.y - box.y);
  return interpolate(box, target, Math.min(horizontal, vertical));
}

/** Draws an arrow. Its label is above a horizontal arrow, and otherwise beside it, on the upper side. */
function drawStep(drawing: DrawingBuilder, from: Box, to: Box, label: string): void {
  const [start, end] = [findExit(from, to), findExit(to, from)];
  drawing.line({ meta: 'step', colour: INK, width: HAIRLINE, head: 14 }, start, end);
  const { x, y } = interpolate(start, end, 0.5);
  const slope = Math.sign((to.x - from.x) * (to.y - from.y));
  if (from.y === to.y) drawing.text(label, { x, y: y - 16 });
  else if (slope < 0) drawing.text(label, { x: x - 8, y: y - 10 }, INK, 'right');
  else drawing.text(label, { x: x + 8, y: y - 10 * slope }, INK, 'left');
}
