import { capitalize, escapeMarkup, truncate } from '../../figures/core/format-text.js';
import { type TextBlock, wrapText } from '../../figures/core/text-layout.js';
import { applyTheme, FAINT, HAIRLINE, pixelCanvas, seriesStyle, WIDTH } from '../../figures/core/theme.js';
import { Figure } from '../../figures/figure/figure.js';
import type { Choice } from '../../play/next-choices.js';
import type { Stage, StageNode } from '../../play/stage-view-model.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { formatCaption } from './status-text.js';

/** In pixels. */
const TEXT_SIZE = 16;
const PADDING = 7;
const GAP = 8;
const CARD = { left: 2, right: 230 };
const MOVES = { left: 290, right: WIDTH - 2 };
const CARD_FILL = '#f0f3f6';

/** These limits keep the picture on one page. */
const MAX_LANES = 9;
const MAX_MOVES = 4;
const MAX_TEXT_LENGTH = 120;

type Column = typeof CARD;

const wrapLines = (lines: readonly string[], { left, right }: Column): TextBlock =>
  wrapText(lines.join('<br>'), TEXT_SIZE, right - left - 2 * PADDING);

/** Keeps the whole sentences that fit, or else cuts the first. */
function formatLine(text: string): string {
  const end = text.length > MAX_TEXT_LENGTH ? text.lastIndexOf('. ', MAX_TEXT_LENGTH) : -1;
  return escapeMarkup(end < 0 ? truncate(text, MAX_TEXT_LENGTH) : text.slice(0, end + 1));
}

/** Draws the board before the first move: a lane for each node, with its card and the moves that the player can make there. */
export function drawOpening(stage: Stage): Figure {
  const shapes: object[] = [];
  const annotations: object[] = [];
  const addText = ({ text, size }: TextBlock, x: number, y: number): void => {
    annotations.push({ text, x, y, font: { size }, showarrow: false, xanchor: 'left', align: 'left' });
  };
  const addBox = (block: TextBlock, { left, right }: Column, y: number, style: object): void => {
    const half = block.height / 2 + PADDING;
    shapes.push({ type: 'rect', x0: left, x1: right, y0: y - half, y1: y + half, ...style });
    addText(block, left + PADDING, y);
  };

  const headings = { Node: CARD, 'Possible first moves': MOVES };
  for (const [heading, column] of Object.entries(headings))
    addText(wrapLines([heading], column), column.left + PADDING, TEXT_SIZE);
  let top = 2 * TEXT_SIZE;
  for (const [id, node] of stage.nodes.slice(0, MAX_LANES).entries()) {
    const card = wrapLines([`<b>${formatLine(capitalize(node.name))}</b>`, ...describeState(node)], CARD);
    const moves = wrapLines(describeMoves(stage, id), MOVES);
    const height = Math.max(card.height, moves.height) + 2 * PADDING;
    const y = top + height / 2;
    const hasMoves = moves.text !== '';
    const line = { color: FAINT, width: HAIRLINE };
    shapes.push({
      type: 'line',
      x0: CARD.right,
      x1: hasMoves ? MOVES.left : MOVES.right,
      y0: y,
      y1: y,
      line,
    });
    addBox(card, CARD, y, { fillcolor: CARD_FILL, line: { color: FAINT, width: 1 } });
    if (hasMoves) addBox(moves, MOVES, y, { line: { color: seriesStyle(id).colour, width: 2 } });
    top += height + GAP;
  }
  if (stage.nodes.length > MAX_LANES) {
    const note = wrapLines([`… and ${stage.nodes.length - MAX_LANES} more`], CARD);
    addText(note, CARD.left + PADDING, top + note.height / 2);
    top += note.height + GAP;
  }

  const layout = applyTheme({ ...pixelCanvas(WIDTH, top), shapes, annotations });
  const alt = `The opening position of a game with ${formatList(stage.nodes.map(({ name }) => name))}.`;
  return new Figure({ name: 'opening', data: [], layout, alt, caption: alt, rows: [] });
}

function describeState({ started, state }: StageNode): string[] {
  if (!started) return ['not started'];
  const fields = state.map(({ name, text }) => `${name} ${text}`.trim());
  return fields.length === 0 ? [] : [formatLine(fields.join(', '))];
}

/** Lists the moves at a node. A lie is listed once, with all of its recipients. */
function describeMoves({ nodes, choices }: Stage, id: number): string[] {
  const own = choices.filter(({ node, move }) => node === id && move !== null);
  const lies = groupBy(
    own.filter(({ to }) => to !== null),
    ({ caption }) => formatCaption(caption),
  );
  const nameRecipient = ({ to }: Choice): string => (nodes[to as number] as StageNode).short;
  const { name, crash } = nodes[id] as StageNode;
  const all = [
    ...own.filter(({ to }) => to === null).map(({ tells, caption }) => tells || formatCaption(caption)),
    ...[...lies].map(([lie, group]) => `Send ${lie} to ${group.map(nameRecipient).join(', ')}.`),
    ...(crash === null ? [] : [`${capitalize(name)} crashes.`]),
  ];
  const omitted = all.length > MAX_MOVES ? [`… and ${all.length - MAX_MOVES} more`] : [];
  return [...all.slice(0, MAX_MOVES).map(formatLine), ...omitted];
}
