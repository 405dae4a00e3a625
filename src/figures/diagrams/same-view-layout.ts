/* Places the nodes, arrows and labels of `sameView`, in one panel for each run. Lengths are in pixels. */
import { escapeMarkup, unescapeMarkup } from '../core/format-text.js';
import { type Box, boxesOverlap, isWithin, measureInside, type Point } from '../core/geometry.js';
import { LINE_HEIGHT, textWidth, wrapText } from '../core/text-layout.js';
import { FONT_SIZE, WIDTH } from '../core/theme.js';

export const NODE_SIZE = 40;
const PANEL_WIDTH = WIDTH / 2;
const RING_RADIUS = 105;
/** The height of a panel with three or more nodes, without a list. */
const RING_HEIGHT = 330;
/** How far each of four nodes is from the middle of its panel. */
const CORNER: Point = { x: 95, y: 85 };
/** Separates arrows in opposite directions. */
const ARROW_OFFSET = 9;
/** A label at an arrow wraps, so that it does not reach the next arrow's. */
const LABEL_WIDTH = 85;
/** Separates a label from its arrow. */
const LABEL_GAP = 11;
/** Surrounds the names of two nodes, and the entries of a list. */
const PADDING = 14;
const TEXT_LINE = FONT_SIZE * LINE_HEIGHT;
/** Of many messages on a channel, only this many at each end are named. */
const LISTED_AT_ENDS = 4;

/** The messages from one node to another, as the viewer's comparison marks them. */
export interface MarkedChannel {
  readonly from: number;
  readonly to: number;
  readonly texts: readonly string[];
  /** Whether the viewer receives any of them. */
  readonly isSeen: boolean;
  /** Whether the viewer receives something else from this sender in the other run. */
  readonly differs: boolean;
}

export interface Panel {
  readonly byzantine: readonly number[];
  readonly channels: readonly MarkedChannel[];
}

/** Plotly markup, and the room that it takes. */
interface PlacedText {
  readonly text: string;
  readonly box: Box;
}

interface ChannelLabel extends PlacedText {
  readonly channel: MarkedChannel;
  readonly isOnArrow: boolean;
}

interface Arrow {
  readonly channel: MarkedChannel;
  readonly from: Point;
  readonly to: Point;
  /** The middle of the arrow. */
  readonly middle: Point;
  /** The unit vector that points to its right. */
  readonly side: Point;
}

interface PlacedNode extends Point {
  readonly isTraitor: boolean;
}

export interface PanelsLayout {
  readonly placedNodes: readonly PlacedNode[];
  readonly nodeLabels: readonly (PlacedText & { readonly isTraitor: boolean })[];
  readonly arrows: readonly Arrow[];
  readonly labels: readonly ChannelLabel[];
  readonly height: number;
}

/** Labels stand at their arrows if those of both runs fit there, and are otherwise listed below the nodes. */
export function layOutPanels(
  panels: readonly Panel[],
  names: readonly string[],
  viewer: number,
): PanelsLayout {
  const nodes = names.length;
  // Two nodes stand in a row, below their names.
  const titles = panels.map(({ byzantine }) =>
    names.map((name, node) => formatName(name, byzantine.includes(node), node, nodes)),
  );
  const rowY = PADDING + Math.max(...titles.flat().map((title) => measureText(title).height)) + NODE_SIZE / 2;
  const graphHeight = nodes === 2 ? rowY + NODE_SIZE / 2 + PADDING : RING_HEIGHT;
  // With more than three nodes, arrows cross, and there is no room for labels beside them.
  const isCrowded = nodes > 3;

  const drawn = panels.map(({ byzantine, channels }, run) => {
    const centre = PANEL_WIDTH * (run + 0.5);
    const placedNodes = names.map((_, node) => {
      const { x, y } = placeNode(node, nodes, rowY);
      return { x: centre + x, y, isTraitor: byzantine.includes(node) };
    });
    const nodeLabels = placedNodes.map(({ x, y, isTraitor }, node) => {
      const text = titles[run]?.[node] as string;
      const size = measureText(text);
      const distance = NODE_SIZE / 2 + 14 + (size.height - TEXT_LINE) / 2;
      const isAbove = nodes === 2 || y < RING_HEIGHT / 2;
      return { text, isTraitor, box: { ...size, x, y: y + (isAbove ? -distance : distance) } };
    });
    const arrows = channels.map((channel) => placeArrow(channel, placedNodes));
    const labelled = arrows.filter(({ channel }) => !isCrowded || channel.to === viewer);
    const atArrows = labelled.map((arrow) => labelArrow(arrow, isCrowded));
    return {
      placedNodes,
      nodeLabels,
      arrows,
      atArrows,
      fits: nodes !== 2 && haveRoom(atArrows, { centre, placedNodes, nodeLabels, arrows }),
      listed: listChannels(labelled, names, { x: centre, y: graphHeight }),
    };
  });
  const fits = drawn.every((panel) => panel.fits);
  const labels = drawn.flatMap(({ atArrows, listed }) => (fits ? atArrows : listed));
  const listEnds = fits ? [] : labels.map(({ box }) => box.y + box.height / 2 + PADDING);
  return {
    placedNodes: drawn.flatMap(({ placedNodes }) => placedNodes),
    nodeLabels: drawn.flatMap(({ nodeLabels }) => nodeLabels),
    arrows: drawn.flatMap(({ arrows }) => arrows),
    labels,
    height: Math.ceil(Math.max(graphHeight, ...listEnds)),
  };
}

/**
 * Places a node on a ring, with x from the middle of its panel. Two nodes stand in a row at `rowY`. Four form a
 * rectangle, so that no name lies among the arrows.
 */
function placeNode(node: number, nodes: number, rowY: number): Point {
  if (nodes === 2) return { x: ((node - 0.5) * PANEL_WIDTH) / 2, y: rowY };
  if (nodes === 4) {
    const [isRight, isLower] = [node === 1 || node === 2, node >= 2];
    return { x: isRight ? CORNER.x : -CORNER.x, y: RING_HEIGHT / 2 + (isLower ? CORNER.y : -CORNER.y) };
  }
  const angle = (2 * Math.PI * node) / nodes;
  return { x: RING_RADIUS * 1.1 * Math.sin(angle), y: RING_HEIGHT / 2 + 12 - RING_RADIUS * Math.cos(angle) };
}

function formatName(name: string, isTraitor: boolean, node: number, nodes: number): string {
  const lines = isTraitor ? [name, '(traitor)'] : [name];
  if (nodes === 2) return fitLines(lines, PANEL_WIDTH / 2 - PADDING);
  // Near the side of a panel, one line would reach the other run or the edge.
  const room = PANEL_WIDTH - 2 * Math.abs(placeNode(node, nodes, 0).x);
  const isNarrow = nodes === 4 || textWidth(lines.join(' '), FONT_SIZE) > room;
  return lines.map(escapeMarkup).join(isNarrow ? '<br>' : ' ');
}

function placeArrow(channel: MarkedChannel, nodes: readonly Point[]): Arrow {
  const [a, b] = [nodes[channel.from], nodes[channel.to]] as [Point, Point];
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const side = { x: -(b.y - a.y) / length, y: (b.x - a.x) / length };
  const at = (distance: number): Point => ({
    x: a.x + ((b.x - a.x) * distance) / length + side.x * ARROW_OFFSET,
    y: a.y + ((b.y - a.y) * distance) / length + side.y * ARROW_OFFSET,
  });
  const gap = NODE_SIZE / 2 + 3;
  return { channel, from: at(gap), to: at(length - gap), middle: at(length / 2), side };
}

function labelArrow({ channel, middle, side }: Arrow, isOnArrow: boolean): ChannelLabel {
  const lines = [...abridge(channel.texts), ...(channel.differs ? ['(differs)'] : [])];
  const text = wrapText(lines.map(escapeMarkup).join('<br>'), FONT_SIZE, LABEL_WIDTH).text;
  const size = measureText(text);
  const { x, y } = isOnArrow ? middle : placeBeside(middle, side, size);
  return { channel, text, box: { ...size, x, y }, isOnArrow };
}

/** Returns the centre of a label. Its further lines extend away from a level arrow, and upwards along a slanted one. */
function placeBeside(middle: Point, side: Point, { width, height }: Omit<Box, 'x' | 'y'>): Point {
  const extra = (height - TEXT_LINE) / 2;
  if (Math.abs(side.x) < 0.01) return { x: middle.x, y: middle.y + side.y * (LABEL_GAP + extra) };
  const distance = LABEL_GAP + (Math.abs(side.x) * width) / 2;
  return {
    x: middle.x + side.x * distance + (extra * side.y) / side.x,
    y: middle.y + side.y * distance - extra,
  };
}

/** Whether the labels stay in their panel, and cover no text and no node. One beside its arrow must cross no other. */
function haveRoom(
  labels: readonly ChannelLabel[],
  {
    centre,
    placedNodes,
    nodeLabels,
    arrows,
  }: { centre: number } & Pick<PanelsLayout, 'placedNodes' | 'nodeLabels' | 'arrows'>,
): boolean {
  const panel = {
    left: centre - PANEL_WIDTH / 2,
    right: centre + PANEL_WIDTH / 2,
    top: 0,
    bottom: RING_HEIGHT,
  };
  const obstacles = [
    ...placedNodes.map(({ x, y }) => ({ x, y, width: NODE_SIZE, height: NODE_SIZE, angle: 0 })),
    ...nodeLabels.map(({ box }) => box),
  ];
  // Letters do not fill the height of their lines.
  const letters = labels.map(({ box }) => ({ ...box, height: box.height - (TEXT_LINE - FONT_SIZE) }));
  return labels.every(({ channel, isOnArrow }, i) => {
    const box = letters[i] as Box;
    const covers = [...obstacles, ...letters.slice(0, i)].some((other) => boxesOverlap(box, other));
    const crosses = arrows.some(
      (one) => one.channel !== channel && measureInside(box, [one.from, one.to]) > 0,
    );
    return isWithin(box, panel) && !covers && (isOnArrow || !crosses);
  });
}

/** Lists the messages of each channel under its ends, from `top` downwards, and in the same order for both runs. */
function listChannels(arrows: readonly Arrow[], names: readonly string[], top: Point): ChannelLabel[] {
  const channels = arrows.map(({ channel }) => channel).sort((a, b) => a.from - b.from || a.to - b.to);
  const width = PANEL_WIDTH - 2 * PADDING;
  let y = top.y;
  return channels.map((channel) => {
    const route = `${names[channel.from]} to ${names[channel.to]}${channel.differs ? ' (differs)' : ''}:`;
    // Bold letters are wider.
    const heading = fitLines([route], width - PADDING);
    const bold = heading.split('<br>').map((line) => `<b>${line}</b>`);
    const text = [...bold, fitLines(abridge(channel.texts), width)].join('<br>');
    const size = measureText(text);
    const box = { ...size, x: top.x, y: y + size.height / 2 };
    y += size.height + PADDING;
    return { channel, text, box, isOnArrow: false };
  });
}

function abridge(texts: readonly string[]): readonly string[] {
  const omitted = texts.length - 2 * LISTED_AT_ENDS;
  if (omitted < 2) return texts;
  return [...texts.slice(0, LISTED_AT_ENDS), `… ${omitted} more …`, ...texts.slice(-LISTED_AT_ENDS)];
}

/** Converts lines of text to markup that is at most `width` wide. A word that is wider by itself is split. */
function fitLines(lines: readonly string[], width: number): string {
  const splitWord = (word: string): string => {
    const parts = [''];
    for (const letter of word) {
      if (textWidth(parts.at(-1) + letter, FONT_SIZE) > width) parts.push(letter);
      else parts[parts.length - 1] += letter;
    }
    return parts.join(' ');
  };
  const markup = lines.map((line) => escapeMarkup(line.replace(/\S+/g, splitWord))).join('<br>');
  return wrapText(markup, FONT_SIZE, width).text;
}

function measureText(markup: string): Omit<Box, 'x' | 'y'> {
  const lines = markup.split('<br>');
  const width = Math.max(...lines.map((line) => textWidth(unescapeMarkup(line), FONT_SIZE)));
  return { width, height: lines.length * TEXT_LINE, angle: 0 };
}
