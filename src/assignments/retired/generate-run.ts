import { type Run, type RunEvent, run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import { constant } from '../../model/network.js';
import { system } from '../../model/system.js';
import { catchFinding, type Finding, type Task } from '../shared/feedback.js';

/* Small runs of three processes, on which students reason about causality. */

/** An event, by its process and its position there, counted from 1. */
export interface EventId {
  readonly node: number;
  readonly position: number;
}

export interface Arrow {
  readonly send: EventId;
  readonly receive: EventId;
}

export interface CausalRun {
  readonly run: Run;
  /** The sends and receives, in an order that respects happens-before. */
  readonly events: readonly EventId[];
  readonly arrows: readonly Arrow[];
}

/** A message, with its sending time in ms. */
export type Send = readonly [time: number, from: number, to: number];

export const NAMES = ['A', 'B', 'C'];
export const NODES = [0, 1, 2];

const DELAY = 2;

/** The least time between two events of a process, in ms, so that their names do not overlap in the diagram. */
const MIN_GAP = 2;

/** Returns a name such as 'b2'. */
export const nameEvent = ({ node, position }: EventId): string => `${'abc'[node]}${position}`;

export const formatVector = (vector: readonly number[]): string => `[${vector.join(', ')}]`;

export const isVector = (value: unknown): value is number[] =>
  Array.isArray(value) && value.length === NODES.length && [...value].every(Number.isInteger);

export function createRun(sends: readonly Send[]): CausalRun {
  const process = machine<{ events: number }, { type: 'Message' }>({
    state: () => ({ events: 0 }),
    start(_, node) {
      for (const [i, [time, from]] of sends.entries()) if (from === node.id) node.setTimer(`send ${i}`, time);
    },
    timer: Object.fromEntries(
      sends.map(([, , to], i) => [
        `send ${i}`,
        (me, node) => {
          me.events += 1;
          node.send(to, { type: 'Message' });
        },
      ]),
    ),
    on: {
      Message(me) {
        me.events += 1;
      },
    },
  });
  const recorded = run(system({ nodes: NODES.length, role: process, network: { delay: constant(DELAY) } }));
  const identify = (index: number | null): EventId => {
    const { node, after } = recorded.events[index as number] as RunEvent;
    return { node, position: (after as { events: number }).events };
  };
  return {
    run: recorded,
    events: recorded.events.filter(({ kind }) => kind !== 'start').map(({ index }) => identify(index)),
    arrows: recorded.messages.map((one) => ({
      send: identify(one.sentBy),
      receive: identify(one.receivedBy),
    })),
  };
}

/** Draws a run with the given number of messages. */
export function generateRun(messages: number, draw: (below: number) => number): CausalRun {
  const sends: Send[] = [];
  const freeFrom = NODES.map(() => 1);
  let time = 1;
  while (sends.length < messages) {
    const from = draw(3);
    const to = (from + 1 + draw(2)) % 3;
    time = Math.max(time, freeFrom[from] as number, (freeFrom[to] as number) - DELAY);
    sends.push([time, from, to]);
    freeFrom[from] = time + MIN_GAP;
    freeFrom[to] = time + DELAY + MIN_GAP;
  }
  return createRun(sends);
}

/** Lists the messages as text, for readers who cannot see the diagram. */
export const tabulateArrows = ({ arrows }: CausalRun): NonNullable<Task['given']> =>
  arrows.map(({ send, receive }) => ({ 'sent at': nameEvent(send), 'received at': nameEvent(receive) }));

/** Adds the diagram to any result of `check`, because a student needs it before having started. */
export function withDiagram({ run }: CausalRun, check: () => Finding): Finding {
  const state = ({ events }: { events: number }, node: number) =>
    events === 0 ? '' : nameEvent({ node, position: events });
  return { ...catchFinding(check), run, names: NAMES, diagram: { label: '', timerNames: false, state } };
}
