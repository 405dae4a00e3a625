import type { RunMessage } from '../../../engines/simulate/run.js';
import type { Partition } from '../../../model/network.js';
import { sum } from '../../../util/algorithms/collections.js';
import { type Box, listSegments, measureInside, type Point, type Segment } from '../../core/geometry.js';
import { textWidth } from '../../core/text-layout.js';
import { FONT_SIZE } from '../../core/theme.js';
import { isExplored } from '../../core/time-axis.js';
import { getMessageType } from '../../narration/message-labels.js';
import { buildStem, isClear, LabelPlacer, type MarkText, type PlacedText } from '../label-placement.js';
import { type ArrowLabel, isTag, placeArrowLabels } from './arrow-labels.js';
import { buildCutLine, type CutTimes, interpolateCutTime } from './cuts.js';
import { buildMarks, findQuietEvents, type Mark } from './event-markers.js';
import type { Note } from './event-notes.js';
import type { Row } from './frame.js';
import { listBorders } from './intervals.js';
import type { Arrow } from './message-arrows.js';
import { SMALL_FONT } from './pixel-layout.js';
import { routeArrows } from './route-arrows.js';
import type { Scene } from './scene.js';

/** A label with its place, in pixels. `covers` says whether it lies on a line, and so needs a background. */
export interface Label extends PlacedText {
  readonly covers: boolean;
}

export interface NoteLabel extends Label {
  readonly kind: Note['kind'] | 'event' | 'partition';
  readonly at: Point;
  readonly size: number;
  /** Set if the label needs a line to its event, because other events are near. */
  readonly stem?: number;
}

/** A row with its arrows routed and its labels placed. */
export interface ArrangedRow extends Row {
  readonly marks: readonly Mark[];
  readonly notes: readonly Note[];
  readonly cutLines: readonly (readonly Point[])[];
  /** For each of the row's messages, its path in (ms, node) coordinates and its label. */
  readonly paths: readonly (readonly Point[])[];
  readonly arrowLabels: readonly ((ArrowLabel & Label) | null)[];
  readonly noteLabels: readonly NoteLabel[];
  /** The notes that found no room. */
  readonly unplaced: readonly Note[];
  /** How much is hidden or left without its label, weighted by `CLUTTER`. It takes quadratic time, so it is computed on demand. */
  readonly measureClutter: () => number;
}

/** With more arrows in a row, labels that cover other arrows would hide more than they tell. */
export const MAX_ARROWS_FOR_OVERLAP = 40;
/** The same holds in a timed run with more than `count` arrows that are narrower than `width`, in pixels. */
const NARROW = { width: 90, count: 16 };
/** In a diagram this small, a reader takes an arrow without a label for a message without content. */
const MAX_ALL_LABELLED = 12;
/** The distance from an event to a label that is joined to it by a line. */
const STEM_LENGTH = 20.5;
/** The same for a label beyond a loop. */
const LOOP_STEM_LENGTH = 24;

export const CLUTTER = {
  squeezedLabel: 1,
  labelOnLine: 2,
  unlabelledCopy: 2,
  unlabelledMessage: 8,
  distantNote: 2,
  hiddenStem: 6,
  coveredArrow: 4,
  omittedNote: 12,
};

/** Places the notes first, because nothing else conveys them; then the arrows around them; then their labels. */
export function arrangeRow(row: Row, scene: Scene, cutTimes: CutTimes): ArrangedRow {
  const { window, pixels } = row;
  const { run, arrows } = window;
  const px = (point: Point) => pixels.px(point);
  const marks = buildMarks(run, scene.timerNames, findQuietEvents(scene.run, run.events));
  const cutLines = cutTimes.map((times) => buildCutLine(times, pixels.reach.above, pixels.reach.below));
  const lines = Array.from(
    { length: run.nodes },
    (_, y): Segment => [px({ x: pixels.from, y }), px({ x: pixels.end, y })],
  );
  const lieStarts = arrows.filter((_, i) => run.messages[i]?.sentBy === null).map(({ from }) => from);
  const events = [...marks, ...lieStarts].map(px);
  const size = pixels.size.fontSize;
  const cutSegments = cutLines.flatMap((line) => listSegments(line.map(px)));
  const placer = new LabelPlacer({
    ...pixels.region,
    size,
    nodeLines: lines,
    cutLines: cutSegments,
    marks: events,
  });

  const notes = scene.notes.filter(({ x, kind }) =>
    kind === 'cut' ? pixels.shows(x) : x >= window.from && x <= window.to,
  );
  const hasRing = (at: Point): boolean =>
    notes.some(({ kind, x, y }) => kind === 'violation' && x === at.x && y === at.y);
  const ofKind = (wanted: Note['kind'], fontSize: number) =>
    notes.flatMap((note) =>
      note.kind === wanted ? [{ ...note, note, at: px(note), size: fontSize, mayOverlap: true }] : [],
    );
  const boxed = [
    ...ofKind('state', SMALL_FONT).map((note) => ({
      ...note,
      frame: 3,
      ...(hasRing(note) && { stem: STEM_LENGTH }),
    })),
    ...ofKind('mark', size).map((note) => ({ ...note, frame: 7 })),
  ];
  const wanted: (MarkText & Pick<NoteLabel, 'kind' | 'size'> & { note?: Note })[] = [
    ...ofKind('violation', SMALL_FONT).map((note) => ({ ...note, frame: 5, stem: STEM_LENGTH })),
    ...ofKind('cut', size),
    ...ofKind('self', SMALL_FONT).map((note) => ({ ...note, stem: LOOP_STEM_LENGTH })),
    // A crash or a decision matters more than the name of a timer.
    ...marks
      .toSorted((a, b) => Number(a.kind === 'timer') - Number(b.kind === 'timer'))
      .flatMap(({ text, ...mark }) => {
        if (text === null) return [];
        const at = px(mark);
        const reach = 0.6 * textWidth(text, size);
        const isCrowded = events.some(({ x, y }) => y === at.y && x !== at.x && Math.abs(x - at.x) < reach);
        return [
          {
            kind: 'event' as const,
            text,
            at,
            size,
            ...((isCrowded || hasRing(mark)) && { stem: STEM_LENGTH }),
          },
        ];
      }),
    // These have stems, so they may be further from their events. The user's own come first.
    ...boxed.filter(({ quote, kind }) => quote && kind === 'mark'),
    ...boxed.filter(({ quote, kind }) => quote && kind === 'state'),
    ...boxed.filter(({ quote }) => !quote),
  ];
  const bandLabels = listBandLabels(row, scene.partitions);
  const { left } = pixels.size;
  const nameBoxes = lines.map(([{ y }]) => ({
    x: left / 2,
    y,
    width: left - 12,
    height: FONT_SIZE,
    angle: 0,
  }));
  placer.reserve([...bandLabels, ...pixels.endLabels, ...nameBoxes]);
  const requests = arrows.map((arrow) => ({
    from: px(arrow.from),
    ends: listEnds(arrow).map(px),
    isLoose: listEnds(arrow).length > 1,
  }));
  const cuts = cutTimes.map((times) => (point: Point): number => {
    const { y } = pixels.unproject(point);
    return point.x - px({ x: interpolateCutTime(times, y), y }).x;
  });
  const obstacles = { events, cuts, labels: bandLabels, lines: lines.map(([{ y }]) => y) };
  // An arrow that must bend around a cut cannot also make way for a note.
  const expected =
    cuts.length > 0
      ? routeArrows(requests, obstacles).flatMap(listSegments)
      : arrows.map(({ from, to }): Segment => [px(from), px(to)]);
  const boxes = placer.placeBesideMarks(wanted, expected);
  const labels = [...boxes.filter((box) => box !== null), ...bandLabels];
  const routes = routeArrows(requests, { ...obstacles, labels });
  const paths = routes.map((route, i) => {
    const arrow = arrows[i] as Arrow;
    const end = listEnds(arrow)[requests[i]?.ends.indexOf(route.at(-1) as Point) ?? 0] as Point;
    return [arrow.from, ...route.slice(1, -1).map((point) => roundPoint(pixels.unproject(point))), end];
  });

  const segments = routes.map(listSegments);
  const stems = boxes.flatMap((box, i) => (box ? [buildStem((wanted[i] as MarkText).at, box)] : []));
  const toLabel = <Placed extends Box>(box: Placed) => ({
    ...box,
    covers:
      !isClear(box, segments, 0.5) ||
      !placer.isOffNodeLines(box) ||
      stems.some((stem) => measureInside(box, stem) > 1),
  });
  const crosses = routes.flatMap((route, i) => (requests[i]?.isLoose ? route.slice(-1) : []));
  const arrowLabels = labelArrows(row, routes, scene, placer, crosses).map((box) => box && toLabel(box));
  const placed = wanted.flatMap(({ kind, text, at, size, stem }, i) => {
    const box = boxes[i];
    if (!box) return [];
    // A label that is not above or below its event needs a line to it.
    const length =
      stem ?? (kind === 'event' && Math.abs(box.x - at.x) > 0.7 * box.width ? STEM_LENGTH : undefined);
    return [toLabel({ ...box, kind, text, at, size, ...(length && { stem: length }) })];
  });
  const countCovered = (box: Box, own = -1): number =>
    segments.filter((line, i) => i !== own && !isClear(box, [line], 0.5)).length;
  const labelled = new Set(
    run.messages.flatMap(({ message, sent }, i) => (arrowLabels[i] ? `${sent} ${scene.label(message)}` : [])),
  );
  const measureClutter = (): number =>
    sum([
      ...boxes.map((box) => (box ? CLUTTER.coveredArrow * countCovered(box) : CLUTTER.omittedNote)),
      ...placed.map(({ x, at, width }) => (Math.abs(x - at.x) > 0.8 * width ? CLUTTER.distantNote : 0)),
      ...placed.map((note) =>
        placed.some(
          (other) =>
            (other.at.x !== note.at.x || other.at.y !== note.at.y) &&
            !isClear(other, [[buildStem(note.at, note)]], 1),
        )
          ? CLUTTER.hiddenStem
          : 0,
      ),
      ...run.messages.map(({ message, sent }, i) => {
        const box = arrowLabels[i];
        const text = scene.label(message);
        if (text === '') return 0;
        if (!box) return labelled.has(`${sent} ${text}`) ? CLUTTER.unlabelledCopy : CLUTTER.unlabelledMessage;
        const isSqueezed = box.size < size || !box.text.startsWith(text);
        const isOnLine = box.position === 'on' || !placer.isOffNodeLines(box);
        return (
          CLUTTER.coveredArrow * countCovered(box, i) +
          CLUTTER.labelOnLine * Number(isOnLine) +
          CLUTTER.squeezedLabel * Number(isSqueezed)
        );
      }),
    ]);
  return {
    ...row,
    measureClutter,
    marks,
    notes,
    cutLines,
    paths,
    arrowLabels,
    noteLabels: [...placed, ...bandLabels],
    unplaced: wanted.flatMap(({ note }, i) => (note && !boxes[i] ? note : [])),
  };
}

const listEnds = ({ to, alternatives = [] }: Arrow): readonly Point[] => [to, ...alternatives];

/** Keeps stored figures small. */
const roundPoint = ({ x, y }: Point): Point => ({ x: Number(x.toPrecision(10)), y: Number(y.toFixed(4)) });

function labelArrows(
  { window: { run, arrows }, pixels }: Row,
  routes: readonly Point[][],
  { label, names, highlighted, lies, late, receding, faint, labelling }: Scene,
  placer: LabelPlacer,
  crosses: readonly Point[],
): (ArrowLabel | null)[] {
  const narrow = routes.filter((route) => (route.at(-1) as Point).x - (route[0] as Point).x < NARROW.width);
  const isBunched = !isExplored(run) && narrow.length > NARROW.count;
  const isSparse = routes.length <= MAX_ARROWS_FOR_OVERLAP && labelling !== 'type' && !isBunched;
  const isSmall = routes.length <= MAX_ALL_LABELLED;
  // In a counterexample, a copy of a broadcast needs its own label unless it arrives next to another.
  const labelsArrivals = isExplored(run) && (lies.size === 0 ? isSparse : isSmall);
  const requests = run.messages.map((one, index) => {
    const own = label(one.message);
    const isFolded = pixels.size.breaks.length > 0 && arrows[index]?.ends === 'after' && !isTag(own);
    const copy = own !== '' && one.duplicatedAt !== undefined ? ' (copy)' : '';
    const delay = own !== '' && late.has(one) ? ' (late)' : '';
    const text = `${own}${copy}${delay}${isFolded ? ` (to ${names[one.to]})` : ''}`;
    const isKey =
      highlighted.has(one) ||
      (late.has(one) && isSparse) ||
      (lies.has(one) && (isSparse || one.sentBy === null));
    const isNextCopy = ({ sent, arrived, message }: RunMessage): boolean =>
      sent === one.sent &&
      Math.abs((arrived ?? Infinity) - Number(one.arrived)) === 1 &&
      label(message) === own;
    const standsAlone =
      isKey ||
      (labelsArrivals && one.arrived !== null && !run.messages.some(isNextCopy)) ||
      (isSparse && isTag(text));
    const broadcast = JSON.stringify([getMessageType(one.message), text, one.sent]);
    return {
      index,
      rank: highlighted.has(one) ? 0 : isKey ? 1 : faint.has(one) || receding.has(one) ? 3 : 2,
      text,
      path: routes[index] as Point[],
      isHighlighted: highlighted.has(one),
      group: standsAlone ? String(one.number) : broadcast,
      mayOverlap: standsAlone || (isSparse && !faint.has(one) && (isSmall || lies.size === 0)),
    };
  });
  // Long labels have the fewest possible places, and the most to tell.
  requests.sort((a, b) => a.rank - b.rank || b.text.length - a.text.length);
  const labels = placeArrowLabels(requests, placer, pixels.size.fontSize, crosses, isSparse);
  const inOrder: (ArrowLabel | null)[] = [];
  for (const [place, { index }] of requests.entries()) inOrder[index] = labels[place] ?? null;
  return inOrder;
}

/** Names each partition at the right end of its first band, where few arrows are. */
function listBandLabels({ window, pixels }: Row, partitions: readonly Partition[]): NoteLabel[] {
  const text = 'partition';
  const width = textWidth(text, SMALL_FONT);
  return partitions.flatMap((partition) => {
    const [y] = listBorders(partition, window.run.nodes);
    if (y === undefined) return [];
    const left = pixels.px({ x: Math.max(partition.from, pixels.from), y });
    const right = pixels.px({ x: Math.min(partition.until, pixels.end), y });
    if (right.x - left.x < width + 12) return [];
    const at = { x: right.x - width / 2 - 6, y: right.y };
    return [
      {
        kind: 'partition',
        text,
        ...at,
        at,
        width,
        height: SMALL_FONT,
        angle: 0,
        size: SMALL_FONT,
        covers: false,
      },
    ];
  });
}
