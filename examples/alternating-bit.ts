/*
 * The alternating bit protocol (K. Bartlett, R. Scantlebury and P. Wilkinson 1969). Its channels may lose and duplicate messages,
 * but must not reorder them.
 *
 * npx --no-install quorumlab explore alternating-bit.ts --lose any --duplicate 1
 *   in order, once each holds in every state.
 * npx --no-install quorumlab explore alternating-bit.ts --unordered
 *   in order, once each is violated; a shortest path has 6 moves:
 */
import { always, cancelTimer, type End, role, send, setTimer, system } from 'quorumlab';

type Message = { type: 'Data'; bit: number; item: number } | { type: 'Ack'; bit: number };
type Sender = { next: number; tries: number };
type Receiver = { got: readonly number[] };

export default ({ items = 3, tries = 3, unordered = false } = {}) => {
  const sendItem = (next: number, tries: number) => {
    const data = send(1, { type: 'Data' as const, bit: next % 2, item: next });
    return [{ next, tries }, data, ...(tries > 1 ? [setTimer('again', 3)] : [])] as const;
  };
  const sender = role<Sender, Message>({
    start: () => sendItem(0, tries),
    timer: { again: (me) => sendItem(me.next, me.tries - 1) },
    on: {
      Ack: (me, { bit }) => {
        if (bit !== me.next % 2 || me.next === items) return me;
        return me.next + 1 < items
          ? sendItem(me.next + 1, tries)
          : [{ next: items, tries }, cancelTimer('again')];
      },
    },
  });
  const receiver = role<Receiver, Message>({
    start: () => ({ got: [] }),
    on: {
      Data: ({ got }, { bit, item }) => [
        { got: bit === got.length % 2 ? [...got, item] : got },
        send(0, { type: 'Ack', bit }),
      ],
    },
  });
  return system({
    nodes: 2,
    role: (node) => (node === 0 ? sender : receiver),
    network: { fifo: !unordered },
    outcomes: { done: ({ nodes }: End<Sender>) => nodes[0]?.state.next === items },
  });
};

export const properties = [
  always<Receiver | null>('in order, once each', ({ nodes }) =>
    (nodes[1]?.state?.got ?? []).every((item, i) => item === i),
  ),
];
