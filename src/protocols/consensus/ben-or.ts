import { broadcast, decide, toEveryone, toss } from '../../model/actions.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkChoice, checkInteger, checkOptionNames, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { type Bit, readInputBit } from './candidates.js';

/** First half of a round: a node's bit. */
export interface ReportMessage {
  readonly type: 'Report';
  readonly round: number;
  readonly bit: Bit;
}

/** Second half: the bit that more than half of all nodes have reported; null where it has seen none. */
export interface ProposalMessage {
  readonly type: 'Proposal';
  readonly round: number;
  readonly bit: Bit | null;
}

export type BenOrMessage = ReportMessage | ProposalMessage;

/** How many messages said 0, said 1, and said neither. */
export type BitCount = readonly [zeros: number, ones: number, neither: number];

/** What has come in one half of a round: from whom, and what it said. */
export interface HalfRound {
  readonly from: Voters;
  readonly count: BitCount;
}

export interface BenOrNode {
  /** From 1. */
  readonly round: number;
  /** The messages that it waits for; null: none, as it is done. */
  readonly awaits: 'Report' | 'Proposal' | null;
  readonly bit: Bit | null;
  /** What has come, by type and round: of this half of the round, and of later ones. */
  readonly heard: { readonly [half: string]: HalfRound };
}

export interface BenOrOptions {
  /** How many nodes may crash: fewer than half. A node waits for all but so many. */
  readonly tolerates: number;
  /** How many rounds there are, at most; then a node gives up. Default: as many as it takes. */
  readonly rounds?: number;
  /** What a node does that has seen no proposal: `'toss'` a coin for its bit, or `'keep'` the one it has. Default 'toss'. */
  readonly otherwise?: 'toss' | 'keep';
  /**
   * Numbers the rounds 1, 2, 3, 1, 2, 3, …: enough where no node can be two rounds ahead of another, as when just as many
   * are down from the beginning as are tolerated, and no message comes twice. So the protocol has only so many states, and `solve` comes to an end.
   * Default false.
   */
  readonly recurring?: boolean;
}

const report = (round: number, bit: Bit): BenOrMessage => ({ type: 'Report', round, bit });
const proposal = (round: number, bit: Bit | null): BenOrMessage => ({ type: 'Proposal', round, bit });

const NOTHING: HalfRound = { from: [], count: [0, 0, 0] };

/**
 * Ben-Or's randomised consensus on a bit: for asynchronous systems, where fewer than half of the nodes may crash, and no
 * message is lost. Its decisions agree, always; and with probability 1 it ends.
 *
 * The input of a node is its bit. One without input begins with a toss. After its decision a node sends the two messages
 * that others may need of it in the next round, and is done.
 *
 * Source: M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols" (PODC 1983), the
 * protocol for nodes that stop.
 *
 * @param options `tolerates`: how many nodes may crash; `rounds`: how many there are, at most; `otherwise: 'keep'`: without
 *   the coin, a deterministic protocol, which may go on for ever
 * @throws ArgumentError for an option out of range; its nodes complain where half of them or more may crash
 * @example
 * const three = system({ nodes: 3, role: benOrNode({ tolerates: 1 }), inputs: [1, 1, 1] });
 * run(three).end.nodes.map(({ decided }) => decided)   // [1, 1, 1]
 */
export function benOrNode(options: BenOrOptions): Role<BenOrNode, BenOrMessage> {
  checkOptionNames('benOrNode', options, ['tolerates', 'rounds', 'otherwise', 'recurring']);
  const tolerates = checkInteger('tolerates of benOrNode', options.tolerates, 0);
  const rounds =
    options.rounds === undefined ? Infinity : checkInteger('rounds of benOrNode', options.rounds, 1);
  const otherwise = checkChoice('otherwise of benOrNode', options.otherwise ?? 'toss', ['toss', 'keep']);

  const { recurring = false } = options;
  if (typeof recurring !== 'boolean') {
    throw new ArgumentError(
      `recurring of benOrNode must be true or false, but is ${formatValue(recurring)}.`,
    );
  }

  type Answer = Step<BenOrNode, BenOrMessage>;

  const after = (round: number): number => (recurring && round === 3 ? 1 : round + 1);
  const isBefore = (one: number, other: number): boolean => (recurring ? after(one) === other : one < other);

  // 1. Tell everyone your bit.
  const beginRound = (me: BenOrNode, round: number, bit: Bit, self: Self): Answer =>
    round > rounds
      ? { ...me, awaits: null, bit }
      : [{ ...me, round, awaits: 'Report', bit }, ...toEveryone(self, report(round, bit))];

  // 2. Has more than half of all nodes the same bit? Propose it.
  const propose = (me: BenOrNode, [zeros, ones]: BitCount, self: Self): Answer => {
    const bit = zeros > self.nodes / 2 ? 0 : ones > self.nodes / 2 ? 1 : null;
    return [{ ...me, awaits: 'Proposal' }, ...toEveryone(self, proposal(me.round, bit))];
  };

  // 3. Enough proposals: decide. One: take its bit. None: toss a coin. (Two different ones there cannot be.)
  const conclude = (me: BenOrNode, [zeros, ones]: BitCount, self: Self): Answer => {
    const next = after(me.round);
    if (zeros + ones === 0) {
      return otherwise === 'keep'
        ? beginRound(me, next, me.bit as Bit, self)
        : [{ ...me, awaits: null }, toss('coin', 2)];
    }
    const bit = ones > 0 ? 1 : 0;
    if (zeros + ones <= tolerates) return beginRound(me, next, bit, self);
    return [
      { ...me, awaits: null, bit, heard: {} },
      decide(bit),
      broadcast(report(next, bit)),
      broadcast(proposal(next, bit)),
    ];
  };

  /** Whether a node has no use for a message any more: it has gone on, or is done. */
  const isPast = ({ round, awaits }: BenOrNode, message: BenOrMessage): boolean =>
    awaits === null ||
    isBefore(message.round, round) ||
    (message.round === round && message.type === 'Report' && awaits === 'Proposal');

  /** Counts a message, the first of its sender. A node goes on when it has heard from all but those that may have crashed. */
  const hear = (me: BenOrNode, message: BenOrMessage, sender: number, self: Self): Answer => {
    if (isPast(me, message)) return me;
    const half = `${message.type} ${message.round}`;
    const before = me.heard[half] ?? NOTHING;
    const from = withVoter(before.from, sender);
    if (from === before.from) return me;
    const count = before.count.map((so, i) => so + Number(i === (message.bit ?? 2))) as unknown as BitCount;
    const awaited = message.type === me.awaits && message.round === me.round;
    if (!awaited || from.length < self.nodes - tolerates)
      return { ...me, heard: { ...me.heard, [half]: { from, count } } };
    const { [half]: _, ...heard } = me.heard;
    return (message.type === 'Report' ? propose : conclude)({ ...me, heard }, count, self);
  };

  return role<BenOrNode, BenOrMessage>({
    ...(recurring
      ? {
          needs: {
            noDuplicates: 'its rounds are 1, 2, 3, 1, …, and a late copy passes for a vote in a later one',
          },
        }
      : {}),
    start: (self) => {
      checkTolerance(tolerates, self);
      const me: BenOrNode = { round: 0, awaits: null, bit: null, heard: {} };
      return self.input === null ? [me, toss('coin', 2)] : beginRound(me, 1, readInputBit(self), self);
    },
    on: {
      Report: hear,
      Proposal: hear,
    },
    toss: { coin: (me, face, self) => beginRound(me, after(me.round), face as Bit, self) },
  });
}

function checkTolerance(tolerates: number, { nodes }: Self): void {
  if (tolerates < nodes / 2) return;
  throw new ArgumentError(
    `it tolerates crashes of fewer than half of the nodes: of ${nodes} at most ${Math.ceil(nodes / 2) - 1}, not ${tolerates}`,
  );
}
