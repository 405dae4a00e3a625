/** Protocols in rounds, as textbooks write them. Inputs and decisions are bits. In a commit protocol, 1 is yes or commit. */
import type { AnyRole, Rounds, Value } from '../../../src/index.js';

// biome-ignore lint/suspicious/noExplicitAny: the table holds protocols with different states and messages
export type RoundDefinition = Rounds<any, any[], any>;

export type Protocol = {
  readonly name: string;
  /** Whether only node 0 has an input. */
  readonly hasCommander?: boolean;
} & ({ readonly definition: RoundDefinition } | { readonly role: (id: number) => AnyRole });

export const BITS = [0, 1];

const count = (heard: readonly Value[], value: Value) => heard.filter((one) => one === value).length;
const dropSilence = <Said>(heard: readonly (Said | null)[]) => heard.filter((one) => one !== null);

/** Without a majority for 1, the result is the default value 0. */
export const findMajority = (bits: readonly Value[]) => (count(bits, 1) > bits.length / 2 ? 1 : 0);

export const majorityVote: Protocol = {
  name: 'a majority vote',
  definition: {
    rounds: 1,
    values: BITS,
    send: (_me, _round, node) => node.input,
    receive: (_me, heard, _round, node) => node.decide(findMajority(heard)),
  },
};

/** With two values and the default 0, the least value stands for the whole set. */
export const floodSet = (rounds: number): Protocol => ({
  name: `${rounds}-round FloodSet`,
  definition: {
    rounds,
    values: BITS,
    state: ({ input }) => ({ least: input }),
    send: (me) => me.least,
    receive(me, heard, round, node) {
      if (heard.includes(0)) me.least = 0;
      if (round === rounds) node.decide(me.least);
    },
  },
});

/** FloodSet in which a node decides after the first round that shows it no new crash. */
export const earlyStopping = (rounds: number): Protocol => ({
  name: 'early-stopping consensus',
  definition: {
    rounds,
    values: BITS,
    state: ({ input, nodes }) => ({ least: input, alive: nodes, hasDecided: false }),
    send: (me) => me.least,
    receive(me, heard, round, node) {
      if (me.hasDecided) return;
      if (heard.includes(0)) me.least = 0;
      const alive = dropSilence(heard).length;
      me.hasDecided = alive === me.alive || round === rounds;
      me.alive = alive;
      if (me.hasDecided) node.decide(me.least);
    },
  },
});

/** The nodes take turns. Each decides when its turn comes, and then imposes its decision on the later ones. */
export const hierarchical = (nodes: number): Protocol => ({
  name: 'hierarchical consensus',
  definition: {
    rounds: nodes,
    values: BITS,
    state: ({ input }) => ({ proposal: input }),
    send(me, round, node) {
      if (round === 1 && node.id === 0) node.decide(me.proposal);
      return node.id === round - 1 ? me.proposal : null;
    },
    receive(me, heard, round, node) {
      if (node.id >= round) me.proposal = heard[round - 1] ?? me.proposal;
      if (node.id === round) node.decide(me.proposal);
    },
  },
});

/**
 * Node 0 collects the votes, decides, and announces the result. In round 3, the participants tell each other what they have heard.
 * If nobody knows the result, they block, or give up and abort.
 */
export const twoPhaseCommit = (uncertain: 'blocks' | 'gives up'): Protocol => ({
  name: `two-phase commit that ${uncertain}`,
  definition: {
    rounds: 3,
    values: BITS,
    state: () => ({ result: null }),
    send: (me, round, node) => (round === 1 ? node.input : me.result),
    receive(me, heard, round, node) {
      if (me.result !== null) return;
      if (round > 1) me.result = dropSilence(heard)[0] ?? null;
      else if (node.id === 0) me.result = count(heard, 1) === node.nodes ? 1 : 0;
      if (round === 3 && uncertain === 'gives up') me.result ??= 0;
      if (me.result !== null) node.decide(me.result);
    },
  },
});

/** Node 0 coordinates rounds 1 to 3, and node 1 repeats them as the termination protocol. A status is a decision, 'uncertain' or 'ready'. */
export const threePhaseCommit: Protocol = {
  name: 'three-phase commit',
  definition: {
    rounds: 6,
    values: (round) => (round === 1 ? BITS : [...BITS, 'uncertain', 'ready']),
    state: () => ({ status: 'uncertain' }),
    send(me, round, node) {
      if (round === 1) return node.input;
      return round === 4 || node.id === (round <= 3 ? 0 : 1) ? me.status : null;
    },
    receive(me, heard, round, node) {
      if (BITS.includes(me.status)) return;
      const coordinator = round <= 3 ? 0 : 1;
      if (node.id !== coordinator) {
        if (round % 3 !== 1) me.status = heard[coordinator] ?? me.status;
      } else if (round === 1) {
        me.status = count(heard, 1) === node.nodes ? 'ready' : 0;
      } else if (round === 4) {
        me.status = heard.find((status) => BITS.includes(status)) ?? (heard.includes('ready') ? 'ready' : 0);
      } else {
        me.status = 1; // It has told everybody to be ready.
      }
      if (BITS.includes(me.status)) node.decide(me.status);
    },
  },
};

/** The commander sends its order, and each lieutenant relays it and obeys the majority. A missing order counts as 0. */
export const oralMessages = (commanderDecides: 'first' | 'last'): Protocol => ({
  name: `OM(1) whose commander decides ${commanderDecides}`,
  hasCommander: true,
  definition: {
    rounds: 2,
    values: BITS,
    state: () => ({ order: null }),
    send(me, round, node) {
      if (node.id !== 0) return me.order;
      if (round === 1 && commanderDecides === 'first') node.decide(node.input);
      return round === 1 ? node.input : null;
    },
    receive(me, heard, round, node) {
      if (round === 1) me.order = heard[0] ?? 0;
      else if (node.id !== 0) node.decide(findMajority(heard.slice(1)));
      else if (commanderDecides === 'last') node.decide(node.input);
    },
  },
});

const listBitVectors = (length: number): number[][] =>
  length === 0 ? [[]] : listBitVectors(length - 1).flatMap((rest) => BITS.map((bit) => [bit, ...rest]));

/** Exponential information gathering for one traitor: a node's value is what most of the others report about it. */
export const informationGathering = (nodes: number): Protocol => ({
  name: 'exponential information gathering',
  definition: {
    rounds: 2,
    values: (round) => (round === 1 ? BITS : listBitVectors(nodes)),
    state: () => ({ report: null }),
    send: (me, round, node) => (round === 1 ? node.input : me.report),
    receive(me, heard, round, node) {
      if (round === 1) {
        me.report = heard.map((bit) => bit ?? 0);
        return;
      }
      const resolve = (id: number) => findMajority(heard.toSpliced(id, 1).map((report) => report?.[id] ?? 0));
      node.decide(findMajority(heard.map((_, id) => resolve(id))));
    },
  },
});

/** Two phases for one traitor, each with a vote and a king's round. It needs n > 4f. */
export const phaseKing: Protocol = {
  name: 'the phase king',
  definition: {
    rounds: 4,
    values: BITS,
    state: ({ input }) => ({ bit: input, isSure: false }),
    send: (me, round, node) => (round % 2 === 1 || node.id === round / 2 - 1 ? me.bit : null),
    receive(me, heard, round, node) {
      if (round % 2 === 1) {
        me.bit = findMajority(heard);
        me.isSure = count(heard, me.bit) > node.nodes / 2 + 1;
      } else if (!me.isSure) me.bit = heard[round / 2 - 1] ?? 0;
      if (round === 4) node.decide(me.bit);
    },
  },
};

/** Two phases for one traitor, each with a vote, proposals and a king's round. It needs only n > 3f. */
export const threeRoundKing: Protocol = {
  name: 'the phase king with three rounds per phase',
  definition: {
    rounds: 6,
    values: BITS,
    state: ({ input }) => ({ bit: input, proposal: null, isSure: false }),
    send(me, round, node) {
      if (round % 3 === 2) return me.proposal;
      return round % 3 === 1 || node.id === round / 3 - 1 ? me.bit : null;
    },
    receive(me, heard, round, node) {
      if (round % 3 === 1) {
        me.proposal = BITS.find((bit) => count(heard, bit) >= node.nodes - 1) ?? null;
      } else if (round % 3 === 2) {
        me.bit = BITS.find((bit) => count(heard, bit) > 1) ?? me.bit;
        me.isSure = count(heard, me.bit) >= node.nodes - 1;
      } else if (!me.isSure) me.bit = heard[round / 3 - 1] ?? 0;
      if (round === 6) node.decide(me.bit);
    },
  },
};

/**
 * Two ballots, led by nodes 0 and 1. In each, the nodes report, the leader proposes, and the nodes announce what they have accepted.
 * The first ballot needs no reports, because nothing can have been accepted before it.
 */
export const paxos = (reportQuorum: number, acceptQuorum: number): Protocol => ({
  name: `Paxos with quorums of ${reportQuorum} and ${acceptQuorum}`,
  definition: {
    rounds: 5,
    values: (round) => (round === 3 ? [...BITS, 'nothing accepted'] : BITS),
    state: ({ id, input }) => ({ proposal: id === 0 ? input : null, accepted: null }),
    send(me, round) {
      if (round === 3) return me.accepted ?? 'nothing accepted';
      return round % 3 === 1 ? me.proposal : me.accepted;
    },
    receive(me, heard, round, node) {
      if (round === 3) {
        const mayPropose = node.id === 1 && dropSilence(heard).length >= reportQuorum;
        me.proposal = mayPropose ? (heard.find((report) => BITS.includes(report)) ?? node.input) : null;
      } else if (round % 3 === 1) {
        me.accepted = heard[round === 1 ? 0 : 1];
      } else {
        const chosen = BITS.find((bit) => count(heard, bit) >= acceptQuorum);
        if (chosen !== undefined) node.decide(chosen);
      }
    },
  },
});

/** A node that hears a quorum adopts the least of its most frequent values, and decides a value that a quorum has sent. */
export const oneThirdRule = (quorum: number): Protocol => ({
  name: `OneThirdRule with quorums of ${quorum}`,
  definition: {
    rounds: 3,
    values: BITS,
    state: ({ input }) => ({ bit: input }),
    send: (me) => me.bit,
    receive(me, heard, _round, node) {
      const votes = dropSilence(heard);
      if (votes.length >= quorum) me.bit = findMajority(votes);
      if (count(votes, me.bit) >= quorum) node.decide(me.bit);
    },
  },
});
