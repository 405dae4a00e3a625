/*
 * Mutual exclusion by logical clocks (L. Lamport 1978): each node requests an exclusive resource once. Channels must
 * be FIFO.
 *
 * npx --no-install quorumlab explore mutual-exclusion.ts
 *   one at a time holds in every state.
 * npx --no-install quorumlab explore mutual-exclusion.ts --unordered
 *   one at a time is violated; a shortest path has 8 moves:
 */
import { always, broadcast, role, type Self, send, setTimer, system } from 'quorumlab';

type Message = { type: 'Request' | 'Release' | 'Acknowledge'; at: number };
type Request = readonly [at: number, node: number];
type Node = { clock: number; queue: readonly Request[]; heard: readonly number[]; inside: boolean };

export default ({ nodes = 2, unordered = false } = {}) => {
  const hear = (me: Node, at: number, from: number): Node => ({
    ...me,
    clock: Math.max(me.clock, at) + 1,
    heard: me.heard.map((last, node) => (node === from ? at : last)),
  });
  const add = (me: Node, request: Request): Node => ({
    ...me,
    queue: [...me.queue, request].sort(([a, i], [b, j]) => a - b || i - j),
  });
  const without = (me: Node, node: number): Node => ({
    ...me,
    queue: me.queue.filter(([, by]) => by !== node),
  });
  /** A node enters when its request heads the queue and it has a later message from every other node. */
  const enter = (me: Node, { id }: Self) => {
    const [at, first] = me.queue[0] ?? [0, -1];
    const isFree = first === id && me.heard.every((last, node) => node === id || last > at);
    return isFree && !me.inside
      ? ([{ ...me, inside: true }, setTimer('leave', 1)] as const)
      : ([me] as const);
  };
  const node = role<Node, Message>({
    start: () => [{ clock: 0, queue: [], heard: Array(nodes).fill(0), inside: false }, setTimer('ask', 1)],
    timer: {
      ask: (me, { id }) => {
        const at = me.clock + 1;
        return [add({ ...me, clock: at }, [at, id]), broadcast({ type: 'Request', at })];
      },
      leave: (me, { id }) => {
        const at = me.clock + 1;
        return [{ ...without(me, id), clock: at, inside: false }, broadcast({ type: 'Release', at })];
      },
    },
    on: {
      Request: (old, { at }, from, self) => {
        const me = add(hear(old, at, from), [at, from]);
        return [...enter(me, self), send(from, { type: 'Acknowledge', at: me.clock })];
      },
      Acknowledge: (me, { at }, from, self) => enter(hear(me, at, from), self),
      Release: (me, { at }, from, self) => enter(without(hear(me, at, from), from), self),
    },
  });
  return system({ nodes, role: node, network: { fifo: !unordered } });
};

export const properties = [
  always<Node | null>('one at a time', ({ nodes }) => nodes.filter(({ state }) => state?.inside).length < 2),
];
