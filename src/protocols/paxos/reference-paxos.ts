import { decide, send } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkChoice, checkInteger } from '../../util/arguments/argument-checks.js';
import { Accept, type Accepted, type Acceptor, Begin, Collect, Last, type PaxosMessage } from './paxos.js';

/*
 * The reference model: Paxos (slide "Paxos Algorithm") with any number of leaders and one round each. It is small and
 * precisely specified, so that its state counts can be compared with other model checkers. Leaders are nodes 0 to L −
 * 1, and acceptors are the remaining nodes. Leader l uses round l + 1 and proposes its input, by default l + 1.
 *
 * A leader tracks the set of voters, so a duplicate counts once. It has no stable state and must not recover after a
 * crash, or it would reuse its round.
 */

/** The rule that is broken: see {@link mutants}. */
export type Mutant = 'none' | 'literal-accept' | 'half-quorum' | 'first-last' | 'forget-promise';

/** A Last message stored by a leader: its sender, and what that acceptor had accepted. */
export interface KeptLast {
  readonly from: number;
  readonly accepted: Accepted | null;
}

/**
 * The state of a reference leader, which keeps only what its phase needs. `accepts` lists the acceptors that have
 * accepted.
 */
export type ReferenceLeader =
  | { readonly phase: 'collect'; readonly lasts: readonly KeptLast[] }
  | { readonly phase: 'begin'; readonly value: number; readonly accepts: Voters }
  | { readonly phase: 'done'; readonly value: number };

/** The rules that the safety of Paxos depends on. */
interface Rules {
  /** Tests whether `votes` is a quorum of `acceptors`. */
  readonly enough: (votes: number, acceptors: number) => boolean;
  /** Adds a Last to those that the leader keeps. */
  readonly keep: (lasts: readonly KeptLast[], last: KeptLast) => readonly KeptLast[];
  /** Returns the accepted value that the leader must propose, or null if it may propose its own. */
  readonly newest: (lasts: readonly KeptLast[]) => Accepted | null;
  /** Returns an acceptor's state after accepting a Begin, or null if it ignores the message. */
  readonly accept: (me: Acceptor, proposed: Accepted) => Acceptor | null;
  /** An acceptor's state after a crash, from its state before. */
  readonly recover: (kept: Acceptor) => Acceptor;
}

const paxos: Rules = {
  // More than half: any two quorums have an acceptor in common.
  enough: (votes, acceptors) => votes > acceptors / 2,
  // Sorted by acceptor, so that arrival order does not create distinct states.
  keep: (lasts, last) => [...lasts, last].sort((a, b) => a.from - b.from),
  // The value of the highest round is the only one that may already be decided.
  newest: (lasts) =>
    lasts.reduce<Accepted | null>((best, { accepted }) => {
      if (accepted === null) return best;
      return best === null || accepted.round > best.round ? accepted : best;
    }, null),
  // Unless it has promised a newer round. The slide leaves that part out.
  accept: (me, proposed) =>
    proposed.round < me.promised ? null : { promised: proposed.round, accepted: proposed },
  // The whole state is on stable storage.
  recover: (kept) => kept,
};

/** Each mutant breaks one rule. */
const broken: { readonly [mutant in Mutant]: Partial<Rules> } = {
  none: {},
  // The slide's step 4 taken literally: an acceptor accepts regardless of its promise.
  'literal-accept': {
    accept: (me, proposed) => ({ promised: Math.max(me.promised, proposed.round), accepted: proposed }),
  },
  // Half of the acceptors will do.
  'half-quorum': { enough: (votes, acceptors) => votes >= acceptors / 2 },
  // The first to arrive that holds a value, in whatever round it was accepted.
  'first-last': {
    keep: (lasts, last) => [...lasts, last],
    newest: (lasts) => lasts.find(({ accepted }) => accepted !== null)?.accepted ?? null,
  },
  // Only the accepted value is on stable storage, not the promise.
  'forget-promise': { recover: (kept) => ({ ...kept, promised: 0 }) },
};

/**
 * The names of the Paxos mutants. `none` is correct Paxos, and each of the others changes one rule.
 *
 * @example
 * mutants.length   // 5
 */
export const mutants = Object.freeze(Object.keys(broken)) as readonly Mutant[];

function getRules(mutant: Mutant): Rules {
  checkChoice('mutant', mutant, mutants);
  return { ...paxos, ...broken[mutant] };
}

/**
 * Creates a leader of the reference model, which runs steps 1, 3 and 5 of the slide "Paxos Algorithm" in a single
 * round. It proposes its input, or without one its id + 1.
 *
 * @param leaders the number of leaders, with ids 0 to leaders − 1. All other nodes are acceptors.
 * @throws ArgumentError if `leaders` is not a positive integer or the mutant is unknown
 * @example
 * const pair = system({
 *   nodes: 2,
 *   role: (id) => (id === 0 ? referenceLeader(1) : referenceAcceptor()),
 * });
 * run(pair).end.nodes[0].state   // { phase: 'done', value: 1 }
 */
export function referenceLeader(
  leaders: number,
  mutant: Mutant = 'none',
): Role<ReferenceLeader, PaxosMessage> {
  checkInteger('leaders of referenceLeader', leaders, 1);
  const { enough, keep, newest } = getRules(mutant);
  const roundOf = ({ id }: Self) => id + 1;
  const ownValue = ({ id, input }: Self) => input ?? id + 1;
  const acceptors = ({ nodes }: Self) => nodes - leaders;
  const toAcceptors = (self: Self, message: PaxosMessage) =>
    Array.from({ length: acceptors(self) }, (_, i) => send(leaders + i, message));

  return role<ReferenceLeader, PaxosMessage>({
    acceptsNullInput: true,
    // 1. Initiates its round: sends Collect to every acceptor.
    start: (self) => [{ phase: 'collect', lasts: [] }, ...toAcceptors(self, Collect(roundOf(self)))],
    on: {
      // 3. With Last from a majority, it proposes: the newest value among them, else its own.
      Last: (me, { round, accepted }, from, self) => {
        if (round !== roundOf(self) || me.phase !== 'collect') return me;
        if (me.lasts.some((kept) => kept.from === from)) return me;
        const lasts = keep(me.lasts, { from, accepted });
        if (!enough(lasts.length, acceptors(self))) return { phase: 'collect', lasts };
        const value = (newest(lasts)?.value ?? ownValue(self)) as number;
        return [{ phase: 'begin', value, accepts: [] }, ...toAcceptors(self, Begin(round, value))];
      },
      // 5. With Accept from a majority, the round has succeeded.
      Accept: (me, { round }, from, self) => {
        if (round !== roundOf(self) || me.phase !== 'begin') return me;
        const { value } = me;
        const accepts = withVoter(me.accepts, from);
        if (accepts === me.accepts) return me;
        if (!enough(accepts.length, acceptors(self))) return { phase: 'begin', value, accepts };
        return [{ phase: 'done', value }, decide(value)];
      },
    },
  });
}

/**
 * Creates an acceptor of the reference model (steps 2 and 4 of the slide "Paxos Algorithm"). Without a mutant it
 * behaves like `acceptor`.
 *
 * @throws ArgumentError if the mutant is unknown
 * @example
 * const late = role<{}, PaxosMessage>({
 *   start: () => [{}, send(1, Collect(2)), send(1, Begin(1, 1))],
 * });
 * const heard = (mutant: Mutant) => {
 *   const pair = system({ nodes: 2, role: (id) => (id === 0 ? late : referenceAcceptor(mutant)) });
 *   return run(pair).end.nodes[1].state;
 * };
 * heard('none')             // { promised: 2, accepted: null }
 * heard('literal-accept')   // { promised: 2, accepted: { round: 1, value: 1 } }
 */
export function referenceAcceptor(mutant: Mutant = 'none'): Role<Acceptor, PaxosMessage> {
  const { accept, recover } = getRules(mutant);
  return role<Acceptor, PaxosMessage>({
    start: () => ({ promised: 0, accepted: null }),
    on: {
      // 2. Responds with its last accepted value, if any, and promises to ignore older rounds.
      Collect: (me, { round }, from) =>
        round <= me.promised ? me : [{ ...me, promised: round }, send(from, Last(round, me.accepted))],
      // 4. Accepts the value, and says so.
      Begin: (me, { round, value }, from) => {
        const accepted = accept(me, { round, value });
        return accepted === null ? me : [accepted, send(from, Accept(round, value))];
      },
    },
    stable: (me) => me,
    recover,
  });
}
