import { cancelTimer, decide, setTimer, toEveryone, toss } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { normalizeStep, type Role, role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkChoice, checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { resolveAliases } from '../../util/option-aliases.js';
import {
  type Acceptor,
  acceptor,
  Begin,
  Collect,
  type Leader,
  leader,
  type PaxosMessage,
  startOfRound,
} from './paxos.js';

/*
 * Paxos in which any node may lead (L. Lamport, "The part-time parliament", ACM TOCS 16 (1998), section 2.3). A round
 * works as in paxos.ts. In addition, each node has its own round numbers, and the leader of a successful round
 * announces the result to everyone, who learn it in step 6.
 */

/** A message from a node to itself that asks it to propose a value. */
export interface ProposeMessage {
  readonly type: 'Propose';
  readonly value: Value;
  /** Skips the Collect phase: see {@link ProposeFirst}. */
  readonly first?: true;
}

/** The announcement of the decided value (Lamport's steps 5 and 6). */
export interface SuccessMessage {
  readonly type: 'Success';
  readonly value: Value;
}

export type PaxosNodeMessage = PaxosMessage | ProposeMessage | SuccessMessage;

/**
 * Creates a request to propose `value`; a different value may be decided. Another role on the same node sends it to
 * that node.
 *
 * @param value plain data, not null
 * @example
 * Propose('tea')   // { type: 'Propose', value: 'tea' }
 */
export const Propose = (value: Value): ProposeMessage => ({ type: 'Propose', value });

/**
 * Creates a `Propose` for the only node that may use round 0. No older round exists, so the node skips Collect and
 * starts with Begin. If that round fails, or the node has led before (for example before a crash), it uses an ordinary
 * round of its own.
 *
 * @param value plain data, not null
 * @example
 * ProposeFirst('tea')   // { type: 'Propose', value: 'tea', first: true }
 */
export const ProposeFirst = (value: Value): ProposeMessage => ({ type: 'Propose', value, first: true });

/** The state of the leader part of a `paxosNode`. */
export interface WouldBeLeader {
  /** The value it wants decided, or null. */
  readonly wants: Value | null;
  /** Its current or most recent round. The round number is 0 if it has not led. */
  readonly leading: Leader;
  /** The acceptors that have replied in the current phase. */
  readonly heard: Voters;
  /** The number of rounds it has started. */
  readonly led: number;
  /** The highest round of another leader that has pre-empted it, or 0. */
  readonly overtaken: number;
  /** The decided value, or null if it knows of none. */
  readonly decided: Value | null;
}

/** The state of a `paxosNode`. */
export interface PaxosNode {
  readonly acceptor: Acceptor;
  readonly leader: WouldBeLeader;
}

export interface PaxosNodeOptions {
  /**
   * The time a leader waits for its round to succeed, in ms. Must exceed five message delays. Without `backoff`, the
   * wait grows with each round and differs between nodes, so that two leaders do not pre-empt each other forever.
   * Required.
   */
  readonly timeout?: number | undefined;
  /** @deprecated the old name of `timeout` */
  readonly patience?: number | undefined;
  /** How a leader reacts to a higher round than its own. Default: it keeps waiting for its own timeout. */
  readonly backoff?: Backoff;
  /** The maximum number of rounds that each node leads. Default: no limit. */
  readonly rounds?: number;
}

/**
 * How long a pre-empted leader waits before it starts a higher round, in multiples of its timeout: not at all (`none`),
 * a random 0 to 3 (`random`), or a random number from a range that doubles each round (`exponential`: 0 to 1 after its
 * first round, 0 to 3 after its second).
 */
export type Backoff = 'none' | 'random' | 'exponential';

/** The number of back-off slots, given the number of rounds that the leader has started. */
const BACKOFF_SLOTS: { readonly [backoff in Backoff]: (led: number) => number } = {
  none: () => 1,
  random: () => 4,
  // Capped at 1,024, as in Ethernet.
  exponential: (led) => 2 ** Math.min(led, 10),
};

/**
 * The names of the back-off strategies.
 *
 * @example
 * backoffs   // ['none', 'random', 'exponential']
 */
export const backoffs = Object.freeze(Object.keys(BACKOFF_SLOTS)) as readonly Backoff[];

/** Steps 3 and 5 are shared with the single leader. */
const { Last, Accept } = leader(1, 0).on as Required<NonNullable<ReturnType<typeof leader>['on']>>;

/** A leader's handler for an acceptor's reply. */
type ReplyHandler<Reply> = (
  me: Leader,
  reply: Reply,
  from: number,
  self: Self<Value>,
) => Step<Leader, PaxosMessage>;

const endedRound = (round: number): Leader => ({ ...startOfRound(round), phase: 'done' });

/**
 * Creates a Paxos node that acts as acceptor, leader and learner. It leads when it receives `Propose`, and decides
 * once, whichever node led the round. Its promise, its accepted value and the rounds it has led survive a crash.
 *
 * Source: L. Lamport, "The part-time parliament" (1998), section 2.3, steps 1 to 6. As in the paper, messages may be
 * lost, delayed, reordered or duplicated.
 *
 * @param options `timeout`: the length of a round, in ms; `backoff`: how a pre-empted leader waits; `rounds`: the
 *   maximum number of rounds that each node leads
 * @throws ArgumentError for a number out of range
 * @example
 * const wish = role<{}, ProposeMessage>({
 *   start: (self) => [{}, send(self.id, Propose(self.input as string))],
 * });
 * const member = together({ wish, paxos: paxosNode({ timeout: 6 }) });
 * const { end } = run(system({ nodes: 3, role: member, inputs: ['tea', 'coffee', 'water'] }));
 * new Set(end.nodes.map(({ decided }) => decided)).size   // 1: three leaders, one value
 */
export function paxosNode(options: PaxosNodeOptions): Role<PaxosNode, PaxosNodeMessage> {
  const given = resolveAliases('paxosNode', options, { patience: 'timeout' });
  checkOptionNames('paxosNode', given, ['timeout', 'backoff', 'rounds']);
  const { backoff } = given;
  if (backoff !== undefined) checkChoice('backoff of paxosNode', backoff, backoffs);
  const timeout = checkNumber('timeout of paxosNode', given.timeout, 0);
  const rounds = given.rounds === undefined ? Infinity : checkInteger('rounds of paxosNode', given.rounds, 1);

  // Node 0 of three has the rounds 1, 4, 7, …; node 1 has 2, 5, 8, …: no two leaders ever share one.
  const lead = (me: WouldBeLeader, { id, nodes }: Self): Step<WouldBeLeader, PaxosNodeMessage> => {
    const newest = Math.max(me.leading.round, me.overtaken);
    const round = id + 1 + nodes * (Math.floor((newest - id - 1) / nodes) + 1);
    if (round > rounds * nodes) return me;
    return [
      { ...me, leading: startOfRound(round), heard: [], led: me.led + 1 },
      ...toEveryone({ id }, Collect(round)),
      setTimer('next round', backoff === undefined ? timeout * (1 + round / nodes) : timeout),
    ];
  };

  /** Round 0 begins with step 3. */
  const leadFirst = (me: WouldBeLeader, self: Self): Step<WouldBeLeader, PaxosNodeMessage> => [
    { ...me, leading: { ...startOfRound(0), phase: 'begin' }, heard: [], led: me.led + 1 },
    ...toEveryone(self, Begin(0, me.wants)),
    setTimer('next round', timeout),
  ];

  // Back off if another leader's round is higher, because acceptors that promised it will reject ours.
  const onOtherCollect = (
    me: WouldBeLeader,
    { round }: { round: number },
  ): Step<WouldBeLeader, PaxosNodeMessage> =>
    backoff === undefined || me.wants === null || me.decided !== null || round <= me.leading.round
      ? me
      : [{ ...me, overtaken: round }, toss('back-off', BACKOFF_SLOTS[backoff](me.led))];

  /** Steps 3 and 5 count replies, so pass them only the first reply from each acceptor. */
  const countReply = <Reply>(
    step: ReplyHandler<Reply>,
    me: WouldBeLeader,
    reply: Reply,
    from: number,
    self: Self,
  ) => {
    const heard = withVoter(me.heard, from);
    if (heard === me.heard) return [me] as const;
    const [leading, ...sent] = normalizeStep(step(me.leading, reply, from, { ...self, input: me.wants }));
    // Ignore a reply from another phase. Each phase starts with no replies.
    if (leading === me.leading) return [me] as const;
    return [{ ...me, leading, heard: leading.phase === me.leading.phase ? heard : [] }, ...sent] as const;
  };

  const wouldBeLeader = role<WouldBeLeader, PaxosNodeMessage>({
    start: () => ({ wants: null, leading: endedRound(0), heard: [], led: 0, overtaken: 0, decided: null }),
    on: {
      ...(backoff === undefined ? {} : { Collect: onOtherCollect }),
      Propose: (me, { value, first }, _, self) => {
        if (me.wants !== null || me.decided !== null) return me;
        // Round 0 must have one value, and a node that led before a crash may already have sent another.
        return (first === true && me.led === 0 ? leadFirst : lead)({ ...me, wants: value }, self);
      },
      Last: (me, message, from, self) => countReply(Last, me, message, from, self),
      Accept: (me, message, from, self) => {
        const [after, ...concluded] = countReply(Accept, me, message, from, self);
        // Announce the decision to everyone, including this node.
        const success = { type: 'Success', value: message.value } as const;
        return [after, ...(concluded.length > 0 ? toEveryone(self, success) : [])];
      },
      // 6. So all decide, whoever led the round.
      Success: (me, { value }) =>
        me.decided !== null ? me : [{ ...me, decided: value }, decide(value), cancelTimer('next round')],
    },
    timer: { 'next round': lead },
    toss: {
      'back-off': (me, face, self) =>
        face === 0 ? lead(me, self) : [me, setTimer('next round', face * timeout)],
    },
    // Acceptors ignore a Collect for a round they have promised, so a recovered leader abandons its round.
    stable: (me) => ({ ...me, wants: null, leading: endedRound(me.leading.round), heard: [] }),
    recover: (kept: WouldBeLeader) => kept,
  });
  return together({ acceptor, leader: wouldBeLeader }) as Role<PaxosNode, PaxosNodeMessage>;
}
