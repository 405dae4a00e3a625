/* Protocols of bits as students write them with `machine`: each keeps its votes in another way, and most have a typical mistake. */
import { type Context, machine, type ProtocolSize, type System, system } from 'quorumlab';

type Message = { type: 'Vote' | 'Propose' | 'King'; phase: number; bit: number };
type Node = Context<Message, number>;

const alternateBits = (nodes: number): number[] => Array.from({ length: nodes }, (_, id) => id % 2);
const count = (bits: readonly (number | null)[], bit: number): number =>
  bits.filter((one) => one === bit).length;

type Subject = { bit: number; phase: number; votes: (number | null)[]; order: number | null };

/** The phase king, with one place for each node's vote. It is sure too early, obeys any node as its king, or has no mistake. */
export const defineArrayKing =
  (mistake?: 'low threshold' | 'any king') =>
  ({ nodes, traitors }: ProtocolSize): System => {
    const threshold = nodes / 2 + (mistake === 'low threshold' ? 0 : traitors);
    function vote(me: Subject, node: Node): void {
      me.votes = Array(nodes).fill(null);
      me.order = null;
      node.toEveryone({ type: 'Vote', phase: me.phase, bit: me.bit });
      node.setTimer('count', 2);
    }
    const role = machine<Subject, Message, number>({
      state: ({ input }) => ({ bit: input, phase: 0, votes: [], order: null }),
      start: vote,
      on: {
        Vote(me, { phase, bit }, from) {
          if (phase === me.phase) me.votes[from] = bit;
        },
        King(me, { phase, bit }, from) {
          if (phase === me.phase && (from === phase || mistake === 'any king')) me.order = bit;
        },
      },
      timer: {
        count(me, node) {
          me.bit = Number(count(me.votes, 1) > count(me.votes, 0));
          if (node.id === me.phase) node.toEveryone({ type: 'King', phase: me.phase, bit: me.bit });
          node.setTimer('adopt', 2);
        },
        adopt(me, node) {
          if (count(me.votes, me.bit) <= threshold) me.bit = me.order ?? me.bit;
          if (++me.phase > traitors) node.decide(me.bit);
          else vote(me, node);
        },
      },
    });
    return system({ nodes, role, inputs: alternateBits(nodes) });
  };

type Counter = { bit: number; phase: number; voters: number[]; ones: number; zeros: number; support: number };

/** The phase king, with counters. It counts every vote of a node that votes twice, or has no mistake. */
export const defineCountingKing =
  (mistake?: 'repeated votes') =>
  ({ nodes, traitors }: ProtocolSize): System => {
    function vote(me: Counter, node: Node): void {
      Object.assign(me, { voters: [], ones: 0, zeros: 0 });
      node.toEveryone({ type: 'Vote', phase: me.phase, bit: me.bit });
      node.setTimer('count', 2);
    }
    const role = machine<Counter, Message, number>({
      state: ({ input }) => ({ bit: input, phase: 0, voters: [], ones: 0, zeros: 0, support: nodes }),
      start: vote,
      on: {
        Vote(me, { phase, bit }, from) {
          if (phase !== me.phase || me.voters.includes(from)) return;
          if (mistake !== 'repeated votes') me.voters.push(from);
          if (bit === 1) me.ones++;
          else me.zeros++;
        },
        King(me, { phase, bit }, from) {
          if (phase === me.phase && from === phase && me.support <= nodes / 2 + traitors) me.bit = bit;
        },
      },
      timer: {
        count(me, node) {
          me.bit = Number(me.ones > me.zeros);
          me.support = Math.max(me.ones, me.zeros);
          if (node.id === me.phase) node.toEveryone({ type: 'King', phase: me.phase, bit: me.bit });
          node.setTimer('next', 2);
        },
        next(me, node) {
          me.support = nodes;
          if (++me.phase > traitors) node.decide(me.bit);
          else vote(me, node);
        },
      },
    });
    return system({ nodes, role, inputs: alternateBits(nodes) });
  };

type BySender = { [sender: string]: number };
type Historian = { bit: number; phase: number; votes: BySender[]; isSure: boolean; order: number | null };

/** The phase king, which keeps the votes of all phases. Faulty: its threshold has `>=` in place of `>`. */
export function buildHistoryKing({ nodes, traitors }: ProtocolSize): System {
  function vote(me: Historian, node: Node): void {
    me.order = null;
    node.toEveryone({ type: 'Vote', phase: me.phase, bit: me.bit });
    node.setTimer('count', 2);
  }
  const role = machine<Historian, Message, number>({
    state: ({ input }) => {
      const votes = Array.from({ length: traitors + 1 }, () => ({}));
      return { bit: input, phase: 0, votes, isSure: false, order: null };
    },
    start: vote,
    on: {
      Vote(me, { phase, bit }, from) {
        const votes = me.votes[phase];
        if (votes) votes[from] = bit;
      },
      King(me, { phase, bit }, from) {
        if (phase === me.phase && from === phase) me.order = bit;
      },
    },
    timer: {
      count(me, node) {
        const bits = Object.values(me.votes[me.phase]!);
        me.bit = Number(count(bits, 1) > count(bits, 0));
        me.isSure = count(bits, me.bit) >= nodes / 2 + traitors;
        if (node.id === me.phase) node.toEveryone({ type: 'King', phase: me.phase, bit: me.bit });
        node.setTimer('adopt', 2);
      },
      adopt(me, node) {
        if (!me.isSure) me.bit = me.order ?? me.bit;
        if (++me.phase > traitors) node.decide(me.bit);
        else vote(me, node);
      },
    },
  });
  return system({ nodes, role, inputs: alternateBits(nodes) });
}

type Proposer = { bit: number; phase: number; votes: BySender; proposals: BySender; order: number | null };

/** The king with three rounds in each phase, and dictionaries. It is sure after too few proposals, or has no mistake. */
export const defineGradedKing =
  (mistake?: 'low threshold') =>
  ({ nodes, traitors }: ProtocolSize): System => {
    const threshold = mistake === 'low threshold' ? traitors + 1 : nodes - traitors;
    const findSupported = (heard: BySender, quorum: number): number | undefined =>
      [0, 1].find((bit) => count(Object.values(heard), bit) >= quorum);
    function vote(me: Proposer, node: Node): void {
      Object.assign(me, { votes: {}, proposals: {}, order: null });
      node.toEveryone({ type: 'Vote', phase: me.phase, bit: me.bit });
      node.setTimer('propose', 2);
    }
    const role = machine<Proposer, Message, number>({
      state: ({ input }) => ({ bit: input, phase: 0, votes: {}, proposals: {}, order: null }),
      start: vote,
      on: {
        Vote(me, { bit }, from) {
          me.votes[from] = bit;
        },
        Propose(me, { bit }, from) {
          me.proposals[from] = bit;
        },
        King(me, { bit }, from) {
          if (from === me.phase) me.order = bit;
        },
      },
      timer: {
        propose(me, node) {
          const bit = findSupported(me.votes, nodes - traitors);
          if (bit !== undefined) node.toEveryone({ type: 'Propose', phase: me.phase, bit });
          node.setTimer('adopt', 2);
        },
        adopt(me, node) {
          me.bit = findSupported(me.proposals, traitors + 1) ?? me.bit;
          if (node.id === me.phase) node.toEveryone({ type: 'King', phase: me.phase, bit: me.bit });
          node.setTimer('follow', 2);
        },
        follow(me, node) {
          if (count(Object.values(me.proposals), me.bit) < threshold) me.bit = me.order ?? me.bit;
          if (++me.phase > traitors) node.decide(me.bit);
          else vote(me, node);
        },
      },
    });
    return system({ nodes, role, inputs: alternateBits(nodes) });
  };
