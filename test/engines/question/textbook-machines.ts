/** Textbook protocols that are written with `machine`. A message takes 1 ms, so a timer of 2 ms waits for one. */
import { type Context, machine } from '../../../src/index.js';
import { findMajority, type Protocol } from './textbook-protocols.js';

type Flood = { type: 'Flood'; bit: number };
type Flooder = { least: number; round: number };

function beginRound(me: Flooder, node: Context<Flood, number>) {
  me.round += 1;
  node.broadcast({ type: 'Flood', bit: me.least });
  node.setTimer('endRound', 2);
}

export function floodSetMachine(rounds: number): Protocol {
  const flooder = machine<Flooder, Flood, number>({
    state: ({ input }) => ({ least: input, round: 0 }),
    start: beginRound,
    on: {
      Flood(me, { bit }) {
        if (bit === 0) me.least = 0;
      },
    },
    timer: { endRound: (me, node) => (me.round < rounds ? beginRound(me, node) : node.decide(me.least)) },
  });
  return { name: `${rounds}-round FloodSet as a machine`, role: () => flooder };
}

type CommitMessage = { type: 'Vote'; bit: number } | { type: 'Result'; bit: number };

const coordinator = machine<{ yesVotes: number }, CommitMessage, number>({
  state: ({ input }) => ({ yesVotes: input === 1 ? 1 : 0 }),
  start: (_me, node) => node.setTimer('count', 2),
  on: {
    Vote(me, { bit }) {
      if (bit === 1) me.yesVotes += 1;
    },
    Result() {},
  },
  timer: {
    count(me, node) {
      const bit = me.yesVotes === node.nodes ? 1 : 0;
      node.decide(bit);
      node.broadcast({ type: 'Result', bit });
    },
  },
});

/** The coordinator decides, and then broadcasts. A participant passes the result on, so it is uncertain only if all of them are. */
export function twoPhaseCommitMachine(uncertain: 'blocks' | 'gives up'): Protocol {
  const participant = machine<{ knowsResult: boolean }, CommitMessage, number>({
    state: () => ({ knowsResult: false }),
    start(_me, node) {
      node.send(0, { type: 'Vote', bit: node.input });
      if (uncertain === 'gives up') node.setTimer('giveUp', 6);
    },
    on: {
      Result(me, result, _from, node) {
        if (me.knowsResult) return;
        me.knowsResult = true;
        node.broadcast(result);
        node.decide(result.bit);
      },
    },
    timer: {
      giveUp(me, node) {
        if (!me.knowsResult) node.decide(0);
      },
    },
  });
  return {
    name: `two-phase commit that ${uncertain}, as a machine`,
    role: (id) => (id === 0 ? coordinator : participant),
  };
}

type Order = { type: 'Order'; bit: number };

const commander = machine<object, Order, number>({
  state: () => ({}),
  start(_me, node) {
    node.decide(node.input);
    node.broadcast({ type: 'Order', bit: node.input });
  },
  on: { Order() {} },
});

const lieutenant = machine<{ orders: number[] }, Order>({
  state: ({ nodes }) => ({ orders: Array(nodes).fill(0) }),
  start: (_me, node) => node.setTimer('relay', 2),
  on: {
    Order(me, { bit }, from) {
      me.orders[from] = bit;
    },
  },
  timer: {
    relay(me, node) {
      node.toEveryone({ type: 'Order', bit: me.orders[0]! });
      node.setTimer('obey', 2);
    },
    obey: (me, node) => node.decide(findMajority(me.orders.slice(1))),
  },
});

export const oralMessagesMachine: Protocol = {
  name: 'OM(1) whose commander decides first, as a machine',
  hasCommander: true,
  role: (id) => (id === 0 ? commander : lieutenant),
};
