import { broadcast, cancelTimer, decide, send, setTimer } from '../../model/actions.js';
import { normalizeStep, type Role, role, type Step } from '../../model/role.js';
import { checkChoice, checkFunction, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { resolveAliases } from '../../util/option-aliases.js';

/*
 * Two-phase commit: a transaction has a part at each of several nodes, and is to be committed by all of them, or by none
 * (J. Gray, "Notes on data base operating systems" (1978); P. Bernstein, V. Hadzilacos and N. Goodman, "Concurrency
 * control and recovery in database systems" (1987), section 7.4, whose four steps these are). Node 0 is the coordinator,
 * all others are participants.
 */

export type CommitMessage =
  /** Can you commit? */
  | { readonly type: 'Prepare' }
  | { readonly type: 'Yes' }
  | { readonly type: 'No' }
  | { readonly type: 'Commit' }
  | { readonly type: 'Abort' }
  /** What was decided? From a participant that was down. */
  | { readonly type: 'Ask' };

export type CommitVote = 'yes' | 'no';
export type Decision = 'commit' | 'abort';

/**
 * What a node may wait for: a participant to be asked, the coordinator for the votes, and a participant that has said
 * yes for the decision.
 */
export type Awaited = 'Prepare' | 'votes' | 'decision';

export interface CommitOptions {
  /** How long a node waits for what comes next, in ms. Default: for ever. */
  readonly timeout?: number | undefined;
  /** @deprecated the old name of `timeout` */
  readonly patience?: number | undefined;
  /** What it does by itself when it has waited so long. Default: it aborts, unless it has said yes: then it waits. */
  readonly onTimeout?: (awaited: Awaited) => Decision | 'wait';
}

export const COORDINATOR = 0;

/** Whom the coordinator asks: all others. */
export const participants = ({ nodes }: { readonly nodes: number }): readonly number[] =>
  Array.from({ length: nodes - 1 }, (_, i) => i + 1);

export interface Coordinator {
  /** Whose yes has not come. */
  readonly missing: readonly number[];
  readonly decided: Decision | null;
}

/**
 * Steps 1 and 3: asks everyone, and commits where all say yes. What it has decided is on its disk before anybody hears
 * of it. Where it comes back after a crash and finds nothing there, it aborts.
 *
 * Source: Bernstein, Hadzilacos and Goodman (1987), section 7.4.
 *
 * @param options `timeout`, in ms: how long it waits for votes; `onTimeout`: what it does then
 * @throws ArgumentError for an unknown option, or one out of range
 * @example
 * const books = system({
 *   nodes: 3,
 *   role: (id) => (id === 0 ? coordinator() : participant()),
 *   inputs: [null, 'yes', 'no'],
 * });
 * run(books).end.nodes.map(({ decided }) => decided)   // ['abort', 'abort', 'abort']
 */
export function coordinator(options: CommitOptions = {}): Role<Coordinator, CommitMessage> {
  const { waits, alone } = timeoutOf('coordinator', options);
  const conclude = (decided: Decision): Step<Coordinator, CommitMessage> => [
    { missing: [], decided },
    decide(decided),
    broadcast(told(decided)),
    cancelTimer('timeout'),
  ];
  return role<Coordinator, CommitMessage>({
    // 1. It asks all participants whether they can commit.
    start: (self) =>
      self.nodes === 1
        ? conclude('commit')
        : [{ missing: participants(self), decided: null }, broadcast({ type: 'Prepare' }), ...waits],
    on: {
      // 3. Where all say yes it commits; at the first no it aborts. It tells everyone.
      Yes: (me, _, from) => {
        if (me.decided !== null) return me;
        const missing = me.missing.filter((id) => id !== from);
        return missing.length === 0 ? conclude('commit') : { ...me, missing };
      },
      No: (me) => (me.decided !== null ? me : conclude('abort')),
      Ask: (me, _, from) => (me.decided === null ? me : [me, send(from, told(me.decided))]),
    },
    timer: {
      timeout: (me) => {
        const does = alone('votes');
        return does === 'wait' ? me : conclude(does);
      },
    },
    stable: ({ decided }) => decided,
    recover: (kept: Decision | null) => conclude(kept ?? 'abort'),
  });
}

export interface Participant {
  /** Null until it is asked. */
  readonly vote: CommitVote | null;
  readonly decided: Decision | null;
}

/**
 * Steps 2 and 4: votes, and does as it is told. Its input is its vote, 'yes' or 'no'; without one it says yes. A
 * participant that has said yes may do nothing by itself any more: whatever it did, another may have been told the
 * opposite. Until the coordinator speaks it is blocked, and keeps its locks.
 *
 * Source: Bernstein, Hadzilacos and Goodman (1987), section 7.4.
 *
 * @param options `timeout`, in ms: how long it waits to be asked, and then to be told; `onTimeout`: what it does then
 * @throws ArgumentError for an unknown option, or one out of range
 * @example
 * // The coordinator crashes when it has one vote of two.
 * const books = system({
 *   nodes: 3,
 *   role: (id) => (id === 0 ? coordinator() : participant({ timeout: 10 })),
 *   faults: { crash: [{ node: 0, afterEvents: 2 }] },
 * });
 * run(books).end.nodes.map(({ decided }) => decided)   // [undefined, undefined, undefined]
 */
export function participant(
  options: CommitOptions = {},
): Role<Participant, CommitMessage, CommitVote | null> {
  const { waits, alone } = timeoutOf('participant', options);
  const conclude = (me: Participant, decided: Decision): Step<Participant, CommitMessage> =>
    me.decided !== null ? me : [{ ...me, decided }, decide(decided), cancelTimer('timeout')];
  const refuse = (me: Participant): Step<Participant, CommitMessage> => {
    const [after, ...actions] = normalizeStep(conclude({ ...me, vote: 'no' }, 'abort'));
    return [after, send(COORDINATOR, { type: 'No' }), ...actions];
  };
  return role<Participant, CommitMessage, CommitVote | null>({
    start: () => [{ vote: null, decided: null }, ...waits],
    on: {
      // 2. It says yes or no. With a no it has decided: nobody can commit any more.
      Prepare: (me, _, from, self) =>
        voteOf(self) === 'no' || me.decided === 'abort'
          ? refuse(me)
          : [{ ...me, vote: 'yes' }, send(from, { type: 'Yes' }), ...waits],
      // 4. It does as it is told.
      Commit: (me) => conclude(me, 'commit'),
      Abort: (me) => conclude(me, 'abort'),
    },
    timer: {
      timeout: (me) => {
        const does = alone(me.vote === null ? 'Prepare' : 'decision');
        return does === 'wait' ? me : conclude(me, does);
      },
    },
    // Its vote is on its disk before it is sent. Where there is none it may have missed the question, and says no.
    stable: (me) => me,
    recover: (kept: Participant) => {
      if (kept.decided !== null) return kept;
      return kept.vote === null ? refuse(kept) : [kept, send(COORDINATOR, { type: 'Ask' })];
    },
  });
}

/**
 * A participant's vote: its input, or yes where it has none.
 *
 * @throws ArgumentError for any other input
 */
export const voteOf = ({ id, input }: { readonly id: number; readonly input: unknown }): CommitVote =>
  checkChoice(`The input of participant ${id}, its vote,`, input ?? 'yes', ['yes', 'no']) as CommitVote;

const told = (decided: Decision): CommitMessage => ({ type: decided === 'commit' ? 'Commit' : 'Abort' });

/** What a node does to wait, and what it does by itself when it has waited in vain. */
function timeoutOf(what: string, options: CommitOptions) {
  const given = resolveAliases(what, options, { patience: 'timeout' });
  checkOptionNames(what, given, ['timeout', 'onTimeout']);
  const { timeout, onTimeout = (awaited) => (awaited === 'decision' ? 'wait' : 'abort') } = given;
  checkFunction(`onTimeout of ${what}`, onTimeout, 'of what it waits for');
  const ms = timeout === undefined ? null : checkNumber(`timeout of ${what}`, timeout, 0);
  return {
    waits: ms === null ? [] : [setTimer('timeout', ms)],
    alone: (awaited: Awaited) =>
      checkChoice(`onTimeout('${awaited}')`, onTimeout(awaited), ['abort', 'commit', 'wait']) as
        | Decision
        | 'wait',
  };
}
