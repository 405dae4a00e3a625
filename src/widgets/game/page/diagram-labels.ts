/* The words in the board's diagram: what each message is, and what each event did. */
import type { Stage, StageArrow, StageEvent } from '../../../play/stage-view-model.js';
import { setAttributes, setText, svg } from '../../page/dom.js';
import {
  type Box,
  coverLine,
  LabelLayout,
  listPlacesAlong,
  listPlacesBeside,
  type Point,
} from './label-layout.js';
import { colour } from './node-lanes.js';

/** A message, and where its arrow is drawn. */
export interface ArrowLine {
  readonly arrow: StageArrow;
  readonly state: 'flying' | 'lost' | 'arrived';
  readonly from: Point;
  readonly to: Point;
}

interface Drawing {
  readonly stage: Stage;
  readonly isFinished: boolean;
  /** The arrows that get a label. */
  readonly lines: readonly ArrowLine[];
  readonly locate: (time: number, node: number) => Point;
  /** The visible part of the diagram. */
  readonly frame: Box;
  /** The boxes of the nodes' states. */
  readonly panels: readonly Box[];
}

/** In pixels. */
const FONT_SIZE = 13;
const LINE_HEIGHT = 15;
const BADGE_PADDING = 5;
const MAX_NOTE_LINES = 2;
/** In characters. A longer change is left to the node's state and to the description of the move. */
const MAX_NOTE_LENGTH = 24;

/**
 * Replaces the labels in `layer`. The important ones are placed first, and one that finds no room is shortened or left out.
 *
 * @returns where the labels of the messages are, by their numbers
 */
export function drawLabels(
  layer: SVGElement,
  { stage, isFinished, lines, locate, frame, panels }: Drawing,
): ReadonlyMap<number, Box> {
  const left = frame.x - frame.width / 2;
  const events = stage.events.filter(({ time, node }) => locate(time, node).x >= left);
  const visible = lines.filter(({ to }) => to.x >= left);
  const lost = visible.filter(({ state }) => state === 'lost');
  // A short arrow has the fewest places for its label, so it chooses first.
  const labelled = visible.toSorted(
    (a, b) =>
      Number(a.state === 'flying') - Number(b.state === 'flying') ||
      coverLine(a.from, a.to).width - coverLine(b.from, b.to).width,
  );
  const lifelines = stage.nodes.map((_, node) => ({ ...frame, y: locate(0, node).y, height: 2 }));
  const points = [...events.map(({ time, node }) => locate(time, node)), ...lost.map(({ to }) => to)];
  const layout = new LabelLayout(
    frame,
    [...lifelines, ...labelled.map(({ from, to }) => coverLine(from, to))],
    [...panels, ...points.map((point) => ({ ...point, width: 10, height: 10, angle: 0 }))],
  );
  const measure = createMeasurer(layer);
  const drawn: SVGElement[] = [];

  /** Draws the first of `forms`, each a list of lines, for which one of its places is free. */
  function addLabel(
    name: string,
    forms: readonly string[][],
    listPlaces: (width: number, height: number) => Box[],
    wanted: readonly Box[] = [],
  ): Box | undefined {
    const isBadge = name.startsWith('badge');
    for (const texts of forms.filter((form) => form.length > 0)) {
      const widths = texts.map((text, i) =>
        measure(text, isBadge || (i === 0 && name.startsWith('message'))),
      );
      const padding = isBadge ? BADGE_PADDING : 1;
      const box = layout.place(
        listPlaces(Math.max(...widths) + 2 * padding, texts.length * LINE_HEIGHT + padding - 1),
        wanted,
      );
      if (box) {
        drawn.push(createLabel(name, texts, box, isBadge));
        return box;
      }
    }
    return undefined;
  }
  /** The outer side of a lane has the fewest arrows. `lift` leaves room for a badge between the point and the label. */
  const placeBeside =
    (point: Point, lift = 0) =>
    (width: number, height: number): Box[] => {
      const side = point.y > frame.y + 1 ? 1 : -1;
      return [
        ...listPlacesBeside({ x: point.x, y: point.y + side * lift }, width, height, side),
        ...listPlacesBeside(point, width, height, -side),
      ];
    };
  const verdict = isFinished ? 'badge final' : 'badge';

  const { safeguards = [] } = stage;
  for (const { time, node, label } of safeguards.filter(({ time, node }) => locate(time, node).x >= left))
    addLabel('badge safeguard', [[label], label.split(/(?<=:) /)], placeBeside(locate(time, node)));
  for (const { time, node, decided, term } of events) {
    const places = placeBeside(locate(time, node));
    if (decided !== null) addLabel(verdict, [[`decides ${decided}`], [decided]], places);
    if (term !== undefined) addLabel(verdict, [[term]], places);
  }
  for (const [node, { undecided }] of stage.nodes.entries()) {
    if (undecided) addLabel(verdict, [[undecided]], placeBeside(locate(stage.moves.length - 1, node)));
  }
  const notes = events.map((event) => {
    const lift = event.decided !== null || event.term !== undefined ? LINE_HEIGHT + BADGE_PADDING : 0;
    const isExplained = safeguards.some(({ time, node }) => time === event.time && node === event.node);
    return {
      forms: isExplained ? [] : listNoteForms(event),
      listPlaces: placeBeside(locate(event.time, event.node), lift),
    };
  });
  const wanted = notes.flatMap(({ forms: [texts = []], listPlaces }) =>
    texts.length === 0
      ? []
      : listPlaces(Math.max(...texts.map((text) => measure(text, false))), texts.length * LINE_HEIGHT).slice(
          0,
          1,
        ),
  );
  const places = new Map<number, Box>();
  for (const { arrow, state, from, to } of labelled) {
    const fate = state === 'lost' ? 'lost' : state === 'flying' && isFinished ? 'still on its way' : '';
    const box = addLabel(
      `message ${colour(arrow.thread)}`,
      listArrowForms(arrow, fate),
      placeAlong(coverLine(from, to)),
      wanted,
    );
    if (box) places.set(arrow.number, box);
  }
  for (const { forms, listPlaces } of notes) addLabel('change', forms, listPlaces);
  layer.replaceChildren(...drawn);
  return places;
}

/** Lists the labels of an arrow from the longest to the shortest. The first field goes first: it is often the round, which the colour shows. */
function listArrowForms({ caption: [type = '', ...fields] }: StageArrow, fate: string): string[][] {
  const details = [fields, fields.slice(1), []].map((some) => [...some, fate].filter(Boolean).join(', '));
  return [...[...new Set(details)].filter(Boolean).map((detail) => [type, detail]), [type]];
}

function listNoteForms({ notes }: StageEvent): string[][] {
  const short = notes.filter((note) => note.length <= MAX_NOTE_LENGTH);
  return [short.slice(0, MAX_NOTE_LINES), short.slice(0, 1)];
}

/** Two lines of text have the arrow between them. A single one lies on either side of it. */
const placeAlong =
  (line: Box) =>
  (width: number, height: number): Box[] =>
    height > LINE_HEIGHT
      ? listPlacesAlong(line, width, height + 3)
      : [-1, 1].flatMap((side) => listPlacesAlong(shiftLine(line, side * (height / 2 + 2)), width, height));

const shiftLine = (line: Box, by: number): Box => ({
  ...line,
  x: line.x - by * Math.sin(line.angle),
  y: line.y + by * Math.cos(line.angle),
});

/** Measures on a canvas, because measuring an element would force a layout for each label. */
function createMeasurer(layer: SVGElement): (text: string, isBold: boolean) => number {
  const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  const { fontFamily } = getComputedStyle(layer);
  return (text, isBold) => {
    context.font = `${isBold ? 600 : 400} ${FONT_SIZE}px ${fontFamily}`;
    return context.measureText(text).width;
  };
}

function createLabel(name: string, texts: readonly string[], box: Box, isBadge: boolean): SVGElement {
  const { x, y, width, height, angle } = box;
  const root = svg('g', `label ${name}`);
  setAttributes(root, {
    transform: `translate(${x} ${y}) rotate(${(angle * 180) / Math.PI})`,
    'font-size': FONT_SIZE,
  });
  if (isBadge)
    setAttributes(root.appendChild(svg('rect')), { x: -width / 2, y: -height / 2, width, height, rx: 5 });
  for (const [i, text] of texts.entries()) {
    const line = root.appendChild(svg('text'));
    setAttributes(line, { y: ((i + 0.5) / texts.length - 0.5) * height });
    setText(line, text);
  }
  return root;
}
