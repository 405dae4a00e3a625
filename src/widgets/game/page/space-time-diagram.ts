import { formatQuantity } from '../../../figures/core/format-text.js';
import type { Stage, StageArrow, StageEvent } from '../../../play/stage-view-model.js';
import { KeyedElements, setAttributes, setText, svg } from '../../page/dom.js';
import { colour, type Lanes } from './node-lanes.js';

/*
 * The space-time diagram over the lanes: a point per event and an arrow per message, with the last move on the right.
 */

/** The distance between two moves, in pixels. */
const MAX_MOVE_SPACING = 44;
const MIN_MOVE_SPACING = 16;
/** Above this number of arrows the diagram is not animated, because every frame repaints them all. */
const MAX_ANIMATED_ARROWS = 80;

interface Scales {
  readonly x: (time: number) => number;
  readonly now: number;
  readonly y: (node: number) => number;
}

export function createDiagram({ root, lanes }: Lanes) {
  const picture = svg('svg', 'lines');
  picture.setAttribute('role', 'img');
  const [lives, past] = [svg('g'), svg('g')];
  const [arrows, points] = [svg('g'), svg('g')];
  past.append(arrows, points);
  past.setAttribute('aria-hidden', 'true');
  picture.append(lives, past);
  const life = lanes.map(() => lives.appendChild(svg('path', 'life')));

  const arrowElements = new KeyedElements(() => {
    const root = arrows.appendChild(svg('g'));
    const [line, end] = [root.appendChild(svg('path', 'line')), root.appendChild(svg('path', 'end'))];
    return { root, line, end };
  });
  const pointElements = new KeyedElements(() => {
    const root = points.appendChild(svg('g'));
    const [point, title] = [root.appendChild(svg('circle')), svg('title')];
    const decided = root.appendChild(svg('text'));
    point.append(title);
    return { root, point, title, decided };
  });
  let shown = 0;

  return {
    root: picture,
    draw(stage: Stage): void {
      const room = lanes[0]?.room as HTMLElement;
      const made = stage.moves.length;
      const now = room.offsetLeft + room.offsetWidth - 10;
      const gap = Math.max(
        MIN_MOVE_SPACING,
        Math.min(MAX_MOVE_SPACING, (room.offsetWidth - 20) / Math.max(made, 1)),
      );
      const middles = lanes.map(({ room }) => room.offsetTop + room.offsetHeight / 2);
      const places: Scales = {
        now,
        x: (time) => now - (made - time) * gap,
        y: (node) => middles[node] as number,
      };
      setAttributes(picture, { width: root.offsetWidth, height: root.offsetHeight });
      setAttributes(picture, { 'aria-label': describeDiagram(stage) });
      picture.style.clipPath = `inset(0 ${root.offsetWidth - now - 10}px 0 ${room.offsetLeft}px)`;
      for (const [node, path] of life.entries()) {
        setAttributes(path, { d: `M${room.offsetLeft} ${places.y(node)}H${now + 10}` });
        setAttributes(path, { class: stage.nodes[node]?.up ? 'life' : 'life down' });
      }
      const { arrows: messages, events } = stage;
      for (const [i, parts] of arrowElements.reconcile(messages.map(({ number }) => `${number}`)).entries()) {
        drawArrow(parts, messages[i] as StageArrow, places);
      }
      const keys = events.map(({ time, node }) => `${time} ${node}`);
      for (const [i, { root: group, point, title, decided }] of pointElements.reconcile(keys).entries()) {
        const event = events[i] as StageEvent;
        const [x, y] = [places.x(event.time), places.y(event.node)];
        const classes = [event.kind, event.idle && 'idle', event.time === made - 1 && 'last'];
        setAttributes(group, {
          class: ['event', ...classes.filter(Boolean)].join(' '),
          'data-after': event.time + 1,
        });
        setAttributes(point, { cx: x, cy: y, r: event.time === made - 1 ? 6.5 : 5 });
        setAttributes(decided, { x, y: y - 11 });
        setText(title, event.text);
        setText(decided, event.decided ?? '');
      }
      const skipsAnimation =
        messages.length > MAX_ANIMATED_ARROWS || matchMedia('(prefers-reduced-motion: reduce)').matches;
      if (made > shown && !skipsAnimation) {
        past.animate([{ transform: `translateX(${gap}px)` }, { transform: 'none' }], 140);
      }
      shown = made;
    },
  };
}

function describeDiagram({ nodes, moves, arrows }: Stage): string {
  const inTransit = arrows.filter(({ ended }) => ended === null).length;
  const lost = arrows.filter(({ ended, lost }) => ended !== null && lost).length;
  return [
    `Space-time diagram of ${formatQuantity(nodes.length, 'node')} after ${formatQuantity(moves.length, 'move')}.`,
    `Messages: ${arrows.length - inTransit - lost} delivered, ${lost} lost, ${inTransit} in transit.`,
  ].join(' ');
}

function drawArrow(
  { root, line, end }: { readonly root: Element; readonly line: Element; readonly end: Element },
  arrow: StageArrow,
  { x, y, now }: Scales,
): void {
  const { from, to, sent, ended, lost, thread, number } = arrow;
  const [x1, y1, x2, y2] = [x(sent), y(from), ended === null ? now + 8 : x(ended), y(to)];
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const state = ended === null ? 'flying' : lost ? 'lost' : 'arrived';
  setAttributes(root, { class: `arrow ${colour(thread)} ${state}`, 'data-number': number });
  if (ended === null) {
    setAttributes(line, { d: `M${x1} ${y1}L${x2} ${y2}` });
    setAttributes(end, { d: '' });
  } else if (lost) {
    const [x3, y3] = [x1 + 0.7 * (x2 - x1), y1 + 0.7 * (y2 - y1)];
    setAttributes(line, { d: `M${x1} ${y1}L${x3} ${y3}` });
    setAttributes(end, { d: `M${x3 - 5} ${y3 - 5}l10 10m0 -10l-10 10` });
  } else {
    const [x3, y3] = [x2 - 6 * dx, y2 - 6 * dy];
    setAttributes(line, { d: `M${x1} ${y1}L${x3} ${y3}` });
    setAttributes(end, { d: `M${x3} ${y3}l${-9 * dx - 4 * dy} ${-9 * dy + 4 * dx}l${8 * dy} ${-8 * dx}z` });
  }
}
