import { cancelTimer, decide, setTimer, toEveryone, toss } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { normalizeStep, type Role, role, type Self, type Step } from '../../model/role.js';
import type { Value } from '../../model/value.js';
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
 * Paxos where anybody may lead (L. Lamport, "The part-time parliament", ACM TOCS 16 (1998), section 2.3). A node that
 * wants a value begins a round; a round goes as in paxos.ts. New are the numbers of the rounds, of which each node has
 * its own, and that whoever concludes a round tells everyone: step 6 is to hear it.
 */

/** What a node tells itself when it wants a value to be decided. */
export interface ProposeMessage {
  readonly type: 'Propose';
  readonly value: Value;
  /** It need not ask before it proposes: see {@link ProposeFirst}. */
  readonly first?: true;
}

/** The end of Lamport's step 5, and his step 6: this is decided. */
export interface SuccessMessage {
  readonly type: 'Success';
  readonly value: Value;
}

export type PaxosNodeMessage = PaxosMessage | ProposeMessage | SuccessMessage;

/**
 * Asks a node to have a value decided; what is decided may be another. A role beside it sends it to its own node.
 *
 * @param value plain data, not null
 * @example
 * Propose('tea')   // { type: 'Propose', value: 'tea' }
 */
export const Propose = (value: Value): ProposeMessage => ({ type: 'Propose', value });

/**
 * `Propose`, where this node is known to be the only one that may propose in round 0. No round is older, so there is nothing
 * that a Last could tell: it begins with Begin. If that fails, it goes on with a round of its own, as ever; and so it does at
 * once where it has led a round before, as after a crash.
 *
 * @param value plain data, not null
 * @example
 * ProposeFirst('tea')   // { type: 'Propose', value: 'tea', first: true }
 */
export const ProposeFirst = (value: Value): ProposeMessage => ({ type: 'Propose', value, first: true });

/** A would-be leader: what it wants, how its own round goes, and what is decided, as far as it knows. */
export interface WouldBeLeader {
  /** Null: nothing. */
  readonly wants: Value | null;
  /** Its present round, or the last that it led; 0: none. */
  readonly leading: Leader;
  /** Whose answers it has in the present phase of that round. */
  readonly heard: Voters;
  /** How many rounds it has begun. */
  readonly led: number;
  /** The newest round of another leader that has got in its way; 0: none. */
  readonly overtaken: number;
  /** Null: nothing that it knows of. */
  readonly decided: Value | null;
}

/** A node of Paxos where anybody may lead. */
export interface PaxosNode {
  readonly acceptor: Acceptor;
  readonly leader: WouldBeLeader;
}

export interface PaxosNodeOptions {
  /**
   * How long a leader waits for its round to succeed, in ms: longer than five messages take. Without `backoff` it waits
   * longer each time, and each node differently, so that two leaders do not get in each other's way for ever. There is no
   * default.
   */
  readonly timeout?: number | undefined;
  /** @deprecated the old name of `timeout` */
  readonly patience?: number | undefined;
  /** What a leader does when it hears of a newer round than its own. Default: it waits for its own all the same. */
  readonly backoff?: Backoff;
  /** How many rounds each node leads, at most. Default: as many as it takes. */
  readonly rounds?: number;
}

/**
 * A leader that has been overtaken begins a round that is newer still: at once (`none`), or when it has waited for so many
 * times its timeout as a die shows. The die has the faces 0 to 3 (`random`), or twice as many each time (`exponential`):
 * 0 and 1 after its first round, 0 to 3 after its second.
 */
export type Backoff = 'none' | 'random' | 'exponential';

/** How many faces the die has, by how many rounds the leader has begun. */
const DICE: { readonly [backoff in Backoff]: (led: number) => number } = {
  none: () => 1,
  random: () => 4,
  // Up to a thousand, as in Ethernet.
  exponential: (led) => 2 ** Math.min(led, 10),
};

/**
 * The names of the ways to back off.
 *
 * @example
 * backoffs   // ['none', 'random', 'exponential']
 */
export const backoffs = Object.freeze(Object.keys(DICE)) as readonly Backoff[];

/** Steps 3 and 5 are those of any round. */
const { Last, Accept } = leader(1, 0).on as Required<NonNullable<ReturnType<typeof leader>['on']>>;

/** A step of a round: what its leader does with an answer. */
type Hearing<Answer> = (
  me: Leader,
  answer: Answer,
  from: number,
  self: Self<Value>,
) => Step<Leader, PaxosMessage>;

/** A round that is not led any more. */
const ended = (round: number): Leader => ({ ...startOfRound(round), phase: 'done' });

/**
 * A node that is an acceptor, leads when it wants a value decided, and hears what is decided. It decides once, whoever
 * led the round. After a crash it remembers what it promised and accepted, and which rounds it has led.
 *
 * Source: L. Lamport, "The part-time parliament" (1998), section 2.3: steps 1 to 6. As there, messages may be lost, late,
 * in another order, or come twice.
 *
 * @param options `timeout`: how long a round may take, in ms; `backoff`: what a leader does that is overtaken; `rounds`: how
 *   many each node leads, at most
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

  // Another leader's round is newer: acceptors that have promised it will not accept in the own one.
  const Overtaken = (
    me: WouldBeLeader,
    { round }: { round: number },
  ): Step<WouldBeLeader, PaxosNodeMessage> =>
    backoff === undefined || me.wants === null || me.decided !== null || round <= me.leading.round
      ? me
      : [{ ...me, overtaken: round }, toss('back-off', DICE[backoff](me.led))];

  /** Steps 3 and 5 count answers: so they are told of the first one of each acceptor, and of no copy. */
  const hear = <Answer>(
    step: Hearing<Answer>,
    me: WouldBeLeader,
    answer: Answer,
    from: number,
    self: Self,
  ) => {
    const heard = withVoter(me.heard, from);
    if (heard === me.heard) return [me] as const;
    const [leading, ...sent] = normalizeStep(step(me.leading, answer, from, { ...self, input: me.wants }));
    // An answer that is not of this phase counts for nothing; and the next phase begins with none.
    if (leading === me.leading) return [me] as const;
    return [{ ...me, leading, heard: leading.phase === me.leading.phase ? heard : [] }, ...sent] as const;
  };

  const wouldBeLeader = role<WouldBeLeader, PaxosNodeMessage>({
    start: () => ({ wants: null, leading: ended(0), heard: [], led: 0, overtaken: 0, decided: null }),
    on: {
      ...(backoff === undefined ? {} : { Collect: Overtaken }),
      Propose: (me, { value, first }, _, self) => {
        if (me.wants !== null || me.decided !== null) return me;
        // Round 0 can have one value only: who has led before, and crashed, may have sent another one.
        return (first === true && me.led === 0 ? leadFirst : lead)({ ...me, wants: value }, self);
      },
      Last: (me, message, from, self) => hear(Last, me, message, from, self),
      Accept: (me, message, from, self) => {
        const [after, ...concluded] = hear(Accept, me, message, from, self);
        // It tells everyone, itself too, what is decided.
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
    // Whoever has promised a round does not answer to it again: to lead one a second time would be in vain.
    stable: (me) => ({ ...me, wants: null, leading: ended(me.leading.round), heard: [] }),
    recover: (kept: WouldBeLeader) => kept,
  });
  return together({ acceptor, leader: wouldBeLeader }) as Role<PaxosNode, PaxosNodeMessage>;
}
