// @ts-nocheck: plain JavaScript
/*
 * Protocols as a student writes them: they trust that a message has its declared types. Each comes in a right version, and in one
 * with a wrong threshold or too few phases. The verdicts are the textbook's, for one traitor.
 */
import { consistency, machine, obedience, system, unanimity } from 'quorumlab';

/** The ways to put an input into a message, and to take it out again. */
export const ENCODINGS = {
  'a bit': { values: [0, 1], write: (bit) => ({ bit }), read: ({ bit }) => bit },
  'a word': { values: ['attack', 'retreat'], write: (order) => ({ order }), read: ({ order }) => order },
  'a boolean': { values: [false, true], write: (yes) => ({ yes }), read: ({ yes }) => yes },
  'a sign': { values: [0, 1], write: (bit) => ({ sign: bit ? 1 : -1 }), read: ({ sign }) => (sign + 1) / 2 },
  'a word for a bit': {
    values: [0, 1],
    write: (bit) => ({ word: bit ? 'yes' : 'no' }),
    read: ({ word }) => ['no', 'yes'].indexOf(word),
  },
  'a nested field': {
    values: [0, 1],
    write: (bit) => ({ ballot: { slot: 2, choice: { bit } } }),
    read: ({ ballot }) => ballot.choice.bit,
  },
  'a tuple': { values: [0, 1], write: (bit) => ({ pair: [2, bit] }), read: ({ pair }) => pair[1] },
  'a list of counts': {
    values: [0, 1],
    write: (bit) => ({ counts: [1 - bit, bit] }),
    read: ({ counts }) => counts[1],
  },
  'an object as the input': {
    values: [{ x: 0 }, { x: 1 }],
    write: (point) => ({ point }),
    read: ({ point }) => point,
  },
};

const listSenderInputs = (nodes, input) =>
  Array.from({ length: nodes }, (_, id) => (id === 0 ? input : null));

/** Bracha's reliable broadcast, with the votes kept by value. At five nodes, it needs four echoes. */
export function createBracha({ nodes, echoes }, { values, write, read } = ENCODINGS['a bit']) {
  const count = (votes, value, from) => {
    const key = typeof value === 'object' ? value.x : value;
    votes[key] ??= [];
    if (!votes[key].includes(from)) votes[key].push(from);
    return votes[key].length;
  };
  const sendOnce = (me, type, value, node) => {
    if (!me.sent[type]) node.toEveryone({ type, ...write(value) });
    me.sent[type] = true;
  };
  const role = machine({
    state: () => ({ sent: {}, echoes: {}, readies: {} }),
    start(me, node) {
      if (node.id === 0) sendOnce(me, 'Initial', node.input, node);
    },
    on: {
      Initial(me, message, from, node) {
        if (from === 0) sendOnce(me, 'Echo', read(message), node);
      },
      Echo(me, message, from, node) {
        if (count(me.echoes, read(message), from) >= echoes) sendOnce(me, 'Ready', read(message), node);
      },
      Ready(me, message, from, node) {
        const readies = count(me.readies, read(message), from);
        if (readies > 1) sendOnce(me, 'Ready', read(message), node);
        if (readies > 2) node.decide(read(message));
      },
    },
  });
  return system({ nodes, role, inputs: listSenderInputs(nodes, values[1]) });
}

/** Echo broadcast, with a list of voters for each bit. At four nodes, it needs three echoes. */
export function createEcho({ nodes, quorum }) {
  const role = machine({
    state: () => ({ hasEchoed: false, echoes: [[], []] }),
    start(_, node) {
      if (node.id === 0) node.toEveryone({ type: 'Initial', bit: node.input });
    },
    on: {
      Initial(me, { bit }, from, node) {
        if (from !== 0 || me.hasEchoed) return;
        me.hasEchoed = true;
        node.toEveryone({ type: 'Echo', bit });
      },
      Echo(me, { bit }, from, node) {
        if (me.echoes[bit].includes(from)) return;
        me.echoes[bit].push(from);
        if (me.echoes[bit].length === quorum) node.decide(bit);
      },
    },
  });
  return system({ nodes, role, inputs: listSenderInputs(nodes, 1) });
}

/** The phase king for n > 4f, which adds up the bits that it hears. One traitor needs two phases. */
export function createKing({ nodes, phases }, { write, read } = ENCODINGS['a bit']) {
  const vote = (me, node) => {
    me.votes = {};
    me.order = null;
    node.toEveryone({ type: 'Vote', phase: me.phase, ...write(me.bit) });
    node.setTimer('count', 2);
  };
  const role = machine({
    state: () => ({ bit: 0, phase: 0, votes: {}, support: 0, order: null }),
    start(me, node) {
      me.bit = node.input;
      vote(me, node);
    },
    on: {
      Vote(me, message, from) {
        if (message.phase === me.phase) me.votes[from] = read(message);
      },
      Order(me, message, from) {
        if (from === me.phase) me.order = read(message);
      },
    },
    timer: {
      count(me, node) {
        const ones = Object.values(me.votes).reduce((sum, bit) => sum + bit, 0);
        me.bit = 2 * ones > nodes ? 1 : 0;
        me.support = me.bit === 1 ? ones : nodes - ones;
        if (node.id === me.phase) node.toEveryone({ type: 'Order', ...write(me.bit) });
        node.setTimer('obey', 2);
      },
      obey(me, node) {
        if (me.support <= nodes / 2 + 1) me.bit = me.order ?? 0;
        me.phase += 1;
        if (me.phase < phases) vote(me, node);
        else node.decide(me.bit);
      },
    },
  });
  return system({ nodes, role });
}

/**
 * Each node relays the list of the bits that it has heard, with null for a silent node, and decides by a majority of majorities.
 * One traitor needs four nodes.
 */
export function createRelay({ nodes }) {
  const findMajority = (bits) => (2 * bits.reduce((sum, bit) => sum + (bit ?? 0), 0) > bits.length ? 1 : 0);
  const createRow = () => Array(nodes).fill(null);
  const role = machine({
    state: () => ({ hasRelayed: false, rows: Array.from({ length: nodes }, createRow) }),
    start(_, node) {
      node.toEveryone({ type: 'Bit', bit: node.input });
      node.setTimer('relay', 2);
    },
    on: {
      Bit(me, { bit }, from, node) {
        if (!me.hasRelayed) me.rows[node.id][from] = bit;
      },
      Relay(me, { heard }, from) {
        me.rows[from] = heard;
      },
    },
    timer: {
      relay(me, node) {
        me.hasRelayed = true;
        node.broadcast({ type: 'Relay', heard: me.rows[node.id] });
        node.setTimer('decide', 2);
      },
      decide(me, node) {
        const readColumn = (id) => me.rows.filter((_, relayer) => relayer !== id).map((row) => row[id]);
        node.decide(findMajority(me.rows.map((_, id) => findMajority(readColumn(id)))));
      },
    },
  });
  return system({ nodes, role });
}

/** The phase king for n > 3f. A proposal is null unless `quorum` votes agree, which never happens with equal inputs. */
export function createAbstainingKing({ nodes, quorum }) {
  const tally = (heard) => {
    const counts = [0, 0];
    for (const bit of Object.values(heard)) if (bit !== null) counts[bit] += 1;
    return counts;
  };
  const send = (me, node, type, bit, timer) => {
    me.heard = {};
    me.awaited = type;
    if (type !== 'Order' || node.id === me.phase) node.toEveryone({ type, bit });
    node.setTimer(timer, 2);
  };
  const hear = (me, { type, bit }, from) => {
    if (type === me.awaited) me.heard[from] = bit;
  };
  const role = machine({
    state: () => ({ bit: 0, phase: 0, awaited: '', heard: {}, isSure: false }),
    start: (me, node) => send(me, node, 'Vote', node.input, 'propose'),
    on: { Vote: hear, Propose: hear, Order: hear },
    timer: {
      propose(me, node) {
        const bit = tally(me.heard).findIndex((count) => count >= quorum);
        send(me, node, 'Propose', bit < 0 ? null : bit, 'order');
      },
      order(me, node) {
        const counts = tally(me.heard);
        me.bit = counts[1] > 1 ? 1 : 0;
        me.isSure = counts[me.bit] >= quorum;
        send(me, node, 'Order', me.bit, 'obey');
      },
      obey(me, node) {
        if (!me.isSure && me.phase in me.heard) me.bit = me.heard[me.phase];
        me.phase += 1;
        if (me.phase < 2) send(me, node, 'Vote', me.bit, 'propose');
        else node.decide(me.bit);
      },
    },
  });
  return system({ nodes, role });
}

const broadcast = (values) => ({ properties: [consistency, obedience], timing: 'asynchronous', values });
const CONSENSUS = { properties: [consistency, unanimity], timing: 'synchronous', values: [0, 1] };

/** Each entry has the two versions, and the options that state their problem. */
export const TRUSTING_PROTOCOLS = {
  ...Object.fromEntries(
    Object.entries(ENCODINGS).map(([name, encoding]) => [
      `Bracha's broadcast of ${name}`,
      {
        right: createBracha({ nodes: 5, echoes: 4 }, encoding),
        faulty: createBracha({ nodes: 5, echoes: 3 }, encoding),
        problem: broadcast(encoding.values),
      },
    ]),
  ),
  'echo broadcast': {
    right: createEcho({ nodes: 4, quorum: 3 }),
    faulty: createEcho({ nodes: 4, quorum: 2 }),
    problem: broadcast([0, 1]),
  },
  ...Object.fromEntries(
    ['a bit', 'a sign', 'a word for a bit', 'a tuple'].map((name) => [
      `a phase king that sends ${name}`,
      {
        right: createKing({ nodes: 5, phases: 2 }, ENCODINGS[name]),
        faulty: createKing({ nodes: 5, phases: 1 }, ENCODINGS[name]),
        problem: CONSENSUS,
      },
    ]),
  ),
  'a relay of lists': {
    right: createRelay({ nodes: 4 }),
    faulty: createRelay({ nodes: 3 }),
    problem: CONSENSUS,
  },
  'a phase king that abstains with null': {
    right: createAbstainingKing({ nodes: 4, quorum: 3 }),
    faulty: createAbstainingKing({ nodes: 4, quorum: 2 }),
    problem: CONSENSUS,
  },
};
