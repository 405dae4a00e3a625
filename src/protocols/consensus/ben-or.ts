/*
 * Ben-Or's randomised consensus (slide "Consensus in Asynchronous Systems"; notebook 08b). No deterministic
 * protocol tolerates a crash in an asynchronous system. With coins, n nodes tolerate f < n / 2 crashes. In
 * each round:
 *
 * 1. A node reports its bit to everyone.
 * 2. It waits for n − f reports. If more than n / 2 have the same bit, it proposes that bit to everyone, and
 *    otherwise null.
 * 3. It waits for n − f proposals. If more than f have a bit, it decides that bit. If at least one has, it
 *    adopts the bit for the next round. Otherwise it tosses a coin.
 */
import { broadcast, decide, toEveryone, toss } from '../../model/actions.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import {
  checkBoolean,
  checkChoice,
  checkInteger,
  checkOptionNames,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type Bit, readInputBit } from './naive-protocols.js';

/** Phase 1 of a round: the sender's current bit. */
export interface ReportMessage {
  readonly type: 'Report';
  readonly round: number;
  readonly bit: Bit;
}

/** Phase 2 of a round: the bit reported by more than half of all nodes, or null if the sender saw no such bit. */
export interface ProposalMessage {
  readonly type: 'Proposal';
  readonly round: number;
  readonly bit: Bit | null;
}

export type BenOrMessage = ReportMessage | ProposalMessage;

/** The numbers of messages carrying 0, 1 and null. */
export type BitCount = readonly [zeros: number, ones: number, neither: number];

/** The senders and bit counts of the messages received in one phase of a round. */
export interface HalfRound {
  readonly from: Voters;
  readonly count: BitCount;
}

export interface BenOrNode {
  /** From 1. */
  readonly round: number;
  /** The message type it is waiting for, or null if it is done. */
  readonly awaits: 'Report' | 'Proposal' | null;
  readonly bit: Bit | null;
  /** The messages received for the current and later phases, keyed by type and round. */
  readonly heard: { readonly [half: string]: HalfRound };
}

const report = (round: number, bit: Bit): BenOrMessage => ({ type: 'Report', round, bit });
const proposal = (round: number, bit: Bit | null): BenOrMessage => ({ type: 'Proposal', round, bit });

const NOTHING: HalfRound = { from: [], count: [0, 0, 0] };

/**
 * Creates a node of Ben-Or's randomised binary consensus, for asynchronous systems in which no message is lost and
 * fewer than half of the nodes crash. Decisions always agree, and the protocol terminates with probability 1.
 *
 * A node's input is its initial bit; without an input it tosses a coin. After deciding, a node sends the two messages
 * that others may need in the next round, and stops.
 *
 * Source: M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols" (PODC 1983), the
 * protocol for nodes that stop.
 *
 * @param options `tolerates`: the number of crashes to tolerate; `rounds`: the maximum number of rounds; `otherwise:
 *   'keep'`: the deterministic variant without a coin, which may never terminate
 * @throws ArgumentError if an option is out of range. A node throws at its start unless `tolerates` is less than half
 *   of the nodes.
 * @example
 * const three = system({ nodes: 3, role: benOrNode({ tolerates: 1 }), inputs: [1, 1, 1] });
 * run(three).end.nodes.map(({ decided }) => decided)   // [1, 1, 1]
 */
export function benOrNode(options: BenOrOptions): Role<BenOrNode, BenOrMessage> {
  return createBenOrNode(options, false);
}

/** @param countsRounds whether the state keeps the true round, so that `recurring` applies only to the messages */
export function createBenOrNode(options: BenOrOptions, countsRounds: boolean): Role<BenOrNode, BenOrMessage> {
  const { tolerates, rounds, otherwise, recurring } = checkOptions(options);
  type Result = Step<BenOrNode, BenOrMessage>;

  // 1. Report your bit to everyone.
  const beginRound = (me: BenOrNode, round: number, bit: Bit, self: Self): Result => {
    if (round > rounds) return { ...me, awaits: null, bit };
    return [{ ...me, round, awaits: 'Report', bit }, ...toEveryone(self, report(label(round), bit))];
  };

  // 2. Propose a bit if more than half of all nodes reported it. Only one bit can qualify, so proposals never
  // conflict.
  const propose = (me: BenOrNode, reports: BitCount, self: Self): Result => {
    const bit = findMajority(reports, self.nodes);
    return [{ ...me, awaits: 'Proposal' }, ...toEveryone(self, proposal(label(me.round), bit))];
  };

  // 3. Toss a coin, adopt the proposed bit, or decide it.
  const conclude = (me: BenOrNode, [zeros, ones]: BitCount, self: Self): Result => {
    const next = nextRound(me.round);
    const support = zeros + ones;
    if (support === 0 && otherwise === 'keep') return beginRound(me, next, me.bit as Bit, self);
    if (support === 0) return [{ ...me, awaits: null }, toss('coin', 2)];

    const bit = ones > 0 ? 1 : 0;
    if (support <= tolerates) return beginRound(me, next, bit, self);
    // With n = 5 and f = 2, three nodes have proposed the bit. Every node hears from one of them and adopts
    // it, so all decide it in the next round. This node sends its messages of that round now, and stops.
    return [
      { ...me, awaits: null, bit, heard: {} },
      decide(bit),
      broadcast(report(label(next), bit)),
      broadcast(proposal(label(next), bit)),
    ];
  };

  /** Counts the first message from each sender, and advances once all but `tolerates` nodes have been heard. */
  const receive = (me: BenOrNode, message: BenOrMessage, sender: number, self: Self): Result => {
    if (isPast(me, message)) return me;
    const phase = `${message.type} ${message.round}`;
    const before = me.heard[phase] ?? NOTHING;
    if (before.from.includes(sender)) return me;
    const from = withVoter(before.from, sender);
    const count = addBit(before.count, message.bit);

    // A faster node may report for round 3 while this one is in round 2. Its message is kept until then.
    const isCurrent = message.type === me.awaits && message.round === label(me.round);
    if (!isCurrent || from.length < self.nodes - tolerates) {
      const heard = { ...me.heard, [phase]: { from, count } };
      return { ...me, heard };
    }
    const { [phase]: _completed, ...heard } = me.heard;
    if (message.type === 'Report') return propose({ ...me, heard }, count, self);
    return conclude({ ...me, heard }, count, self);
  };

  /** Tests whether a message belongs to a phase that the node has already left. */
  const isPast = ({ round, awaits }: BenOrNode, message: BenOrMessage): boolean => {
    if (awaits === null || isBefore(message.round, label(round))) return true;
    return message.round === label(round) && message.type === 'Report' && awaits === 'Proposal';
  };

  /** Returns the number that messages give a round. With `recurring`, round 4 is called 1 again. */
  const label = (round: number): number => (recurring ? ((round - 1) % 3) + 1 : round);
  const nextRound = (round: number): number => (countsRounds ? round + 1 : label(round + 1));
  const isBefore = (one: number, other: number): boolean =>
    recurring ? label(one + 1) === other : one < other;

  return role<BenOrNode, BenOrMessage>({
    acceptsNullInput: true,
    ...(recurring && { needs: RECURRING_NEEDS }),
    start: (self) => {
      checkTolerance(tolerates, self);
      const me: BenOrNode = { round: 0, awaits: null, bit: null, heard: {} };
      return self.input === null ? [me, toss('coin', 2)] : beginRound(me, 1, readInputBit(self), self);
    },
    on: { Report: receive, Proposal: receive },
    toss: { coin: (me, face, self) => beginRound(me, nextRound(me.round), face as Bit, self) },
  });
}

function findMajority([zeros, ones]: BitCount, nodes: number): Bit | null {
  if (zeros > nodes / 2) return 0;
  if (ones > nodes / 2) return 1;
  return null;
}

function addBit([zeros, ones, neither]: BitCount, bit: Bit | null): BitCount {
  const place = bit ?? 2;
  return [zeros + Number(place === 0), ones + Number(place === 1), neither + Number(place === 2)];
}

export interface BenOrOptions {
  /**
   * The number of crashes to tolerate, which must be less than half of the nodes. Each phase waits for all but
   * `tolerates` nodes.
   */
  readonly tolerates: number;
  /** The maximum number of rounds before a node gives up. Default: no limit. */
  readonly rounds?: number;
  /**
   * What a node does if it sees no proposal: `'toss'` a coin for its next bit, or `'keep'` its current bit. Default
   * 'toss'.
   */
  readonly otherwise?: 'toss' | 'keep';
  /**
   * Numbers the rounds 1, 2, 3, 1, 2, 3, …, which makes the state space finite so that `solve` terminates. This is only
   * sound if no message is duplicated and no node can get two rounds ahead of another, for example when exactly
   * `tolerates` nodes are down from the start. Default false.
   */
  readonly recurring?: boolean;
}

const RECURRING_NEEDS = {
  noDuplicates: 'it reuses round numbers, so a late duplicate would count as a vote in a later round',
};

function checkOptions(options: BenOrOptions): Required<BenOrOptions> {
  checkOptionNames('benOrNode', options, ['tolerates', 'rounds', 'otherwise', 'recurring']);
  const tolerates = checkInteger('tolerates of benOrNode', options.tolerates, 0);
  const rounds =
    options.rounds === undefined ? Infinity : checkInteger('rounds of benOrNode', options.rounds, 1);
  const otherwise = checkChoice('otherwise of benOrNode', options.otherwise ?? 'toss', ['toss', 'keep']);
  const { recurring = false } = options;
  checkBoolean('recurring of benOrNode', recurring);
  return { tolerates, rounds, otherwise, recurring };
}

function checkTolerance(tolerates: number, { nodes }: Self): void {
  if (tolerates < nodes / 2) return;
  throw new ArgumentError(
    `\`tolerates\` of benOrNode must be less than half of the nodes (at most ${Math.ceil(nodes / 2) - 1} of ${nodes}), but is ${tolerates}.`,
  );
}
