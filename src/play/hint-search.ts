import { buildEnd } from '../engines/end-state.js';
import { findDeadEvents } from '../engines/explore/reduction/dead-events.js';
import { computeClosure } from '../engines/explore/reduction/local-closure.js';
import type { FaultRules } from '../engines/state-space/fault-rules.js';
import { Behaviour, CRASH, RECOVER, START } from '../engines/state-space/local-transitions.js';
import { decodeMove, KINDS, MOVE, type Move } from '../engines/state-space/moves.js';
import type { PendingEvent } from '../engines/state-space/pending-event.js';
import { advanceRules } from '../engines/state-space/remaining-faults.js';
import { initialState } from '../engines/state-space/successors.js';
import { drain } from '../util/drain.js';
import { findEndingProperty, type Game } from './game.js';

/** Whether a play can still come to what ends it, and how. */
export interface WayOn {
  /** The fewest moves that lead there from here; null where none were found. */
  readonly moves: readonly Move[] | null;
  /** Whether there are none: all that can happen was looked at. */
  readonly never: boolean;
  /** How many states were looked at. */
  readonly states: number;
}

/** Half a million take some seconds. */
const MOST = 500_000;

/** Looks for the shortest way from where some moves lead to what ends the game. */
export function wayOn(game: Game, moves: readonly Move[], most: number = MOST): WayOn {
  return drain(searchForHint(game, moves, most));
}

/**
 * The same in pieces of some milliseconds, so that a page can do something else in between.
 *
 * This is `explore` in small, since it runs in the reader's page: breadth first, with each state as a short text. Its characters
 * are the numbers of the local states, what is left of each kind of fault, and the events that are pending. Unlike `explore`, it
 * can ask whether something is in flight.
 */
export function* searchForHint(
  game: Game,
  moves: readonly Move[],
  most: number = MOST,
): Generator<undefined, WayOn> {
  const { system, atRest, lasting } = game;
  const rules = advanceRules(system, game.rules, moves);
  // What can no longer matter is left out, and so are losses: a lost message is as good as one that never arrives. But
  // while it is in flight nothing is at rest, and in an ordered channel it holds up the next one.
  const isReduced = atRest.length === 0 && lasting === null && !system.network.fifo;
  const closure = isReduced ? computeClosure(system, game.rules) : '';
  const behaviour = typeof closure === 'string' ? new Behaviour(system) : closure.behaviour;
  const isDead = typeof closure === 'string' ? () => false : findDeadEvents(closure).isDead;
  const coding = codingOf(behaviour, isReduced ? { ...rules, lose: 0 } : rules, isDead);

  const ends = new Map<string, boolean>();
  const hasEnded = (state: string): boolean => {
    const isAtRest = atRest.length > 0 && state.length === coding.pending;
    const key = state.slice(0, system.nodes) + (isAtRest ? ' ' : '');
    const known = ends.get(key);
    if (known !== undefined) return known;
    const end = buildEnd(system, behaviour.localStates(coding.locals(state)));
    const answer = findEndingProperty(game, end, isAtRest) !== null;
    ends.set(key, answer);
    return answer;
  };
  const movesAlong = (steps: readonly Step[]): readonly Move[] =>
    steps.map(
      ({ before, code, choice }) => decodeMove(behaviour, coding.locals(before), { code, choice }).move,
    );
  const search = lasting === null ? shortest : long(lasting - moves.length);
  const { steps, states, isAll } = yield* search(coding, hasEnded, most);
  return { moves: steps && movesAlong(steps), never: steps === null && isAll && game.isAll, states };
}

interface Step {
  readonly before: string;
  /** The move and its choice, as `madeFrom` takes them. */
  readonly code: number;
  readonly choice: number;
}

type Search = (
  coding: Pick<ReturnType<typeof codingOf>, 'first' | 'successors'>,
  hasEnded: (state: string) => boolean,
  most: number,
) => Generator<undefined, Found>;

interface Found {
  readonly steps: readonly Step[] | null;
  readonly states: number;
  readonly isAll: boolean;
}

/** So many states are a piece. */
const PIECE = 2_000;

/** Breadth first, to a state in which the game has ended. */
const shortest: Search = function* ({ first, successors }, hasEnded, most) {
  const states = [first];
  const seen = new Set(states);
  const ways = [{ from: -1, code: 0, choice: 0 }];
  const stepsTo = (last: number): readonly Step[] => {
    const steps: Step[] = [];
    for (let at = last; at > 0; ) {
      const { from, code, choice } = ways[at] as (typeof ways)[number];
      steps.unshift({ before: states[from] as string, code, choice });
      at = from;
    }
    return steps;
  };
  for (let from = 0; from < states.length; from++) {
    const state = states[from] as string;
    if (from % PIECE === PIECE - 1) yield;
    if (hasEnded(state)) return { steps: stepsTo(from), states: states.length, isAll: false };
    if (states.length > most) return { steps: null, states: states.length, isAll: false };
    successors(state, (to, code, choice) => {
      if (seen.has(to)) return;
      seen.add(to);
      states.push(to);
      ways.push({ from, code, choice });
    });
  }
  return { steps: null, states: states.length, isAll: true };
};

/** Depth first, to so many moves after none of which the game has ended. */
const long = (moves: number): Search =>
  function* ({ first, successors }, hasEnded, most) {
    /** Where it cannot go on for so many moves. */
    const short = new Map<string, number>();
    const goOn = (state: string, left: number): readonly Step[] | null => {
      if (hasEnded(state)) return null;
      if (left <= 0) return [];
      if (short.size > most || (short.get(state) ?? Number.POSITIVE_INFINITY) <= left) return null;
      let steps: readonly Step[] | null = null;
      successors(state, (to, code, choice) => {
        const rest = steps ? null : goOn(to, left - 1);
        if (rest) steps = [{ before: state, code, choice }, ...rest];
      });
      if (steps === null) short.set(state, left);
      return steps;
    };
    const steps = goOn(first, moves);
    return { steps, states: short.size + (steps?.length ?? 0), isAll: short.size <= most };
  };

/** As much of a fault as one likes. */
const ANY = 0xffff;

/** States as texts, and what can happen in them. */
function codingOf(
  behaviour: Behaviour,
  rules: FaultRules,
  isDead: (node: number, local: number, pending: number) => boolean,
) {
  const { nodes, network } = behaviour.system;
  const [LOSE, DUPLICATE, CRASHES, RECOVERIES] = [nodes, nodes + 1, nodes + 2, nodes + 3];
  const PENDING = nodes + 4;
  const eventOf = (pending: number) => behaviour.pendingEvents[pending] as PendingEvent;
  const isTimer = (pending: number): boolean => eventOf(pending).event.event === 'timer';
  const queues: number[] = [];
  /** Events with the same queue happen in order; others are sorted by it, so that the same state has the same text. */
  const queueOf = (pending: number): number => {
    queues[pending] ??= inChannel(eventOf(pending)) ?? pending;
    return queues[pending];
  };
  const inChannel = ({ node, event }: PendingEvent): number | undefined =>
    network.fifo && event.event === 'message' ? -1 - (event.from * nodes + node) : undefined;
  const lies = [...rules.byzantine].flatMap(([from, messages]) =>
    Array.from({ length: nodes }, (_, node) => node)
      .filter((node) => node !== from)
      .flatMap((node) =>
        messages.map((message) => behaviour.pending({ node, event: { event: 'message', from, message } })),
      ),
  );

  function put(codes: number[], pending: number): void {
    const queue = queueOf(pending);
    let at = codes.length;
    while (at > PENDING && queueOf(codes[at - 1] as number) > queue) at--;
    codes.splice(at, 0, pending);
  }
  const textOf = (codes: readonly number[]): string => {
    const alive = codes.slice(0, PENDING);
    for (let i = PENDING; i < codes.length; i++) {
      const code = codes[i] as number;
      const { node } = eventOf(code);
      if (!isDead(node, codes[node] as number, code)) alive.push(code);
    }
    return String.fromCharCode(...alive);
  };
  const spend = (codes: readonly number[], budget: number): number[] =>
    codes[budget] === ANY ? [...codes] : codes.with(budget, (codes[budget] as number) - 1);

  const begun = initialState(behaviour, rules);
  const first = [...begun.locals, ...begun.left.map((budget) => Math.min(budget, ANY))];
  for (const [pending, copies] of begun.pendingEvents) {
    for (let copy = 0; copy < copies; copy++) put(first, pending);
  }
  for (const { from, to, message } of network.fifo ? (rules.from?.messages ?? []) : []) {
    put(first, behaviour.pending({ node: to, event: { event: 'message', from, message } }));
  }

  return {
    first: textOf(first),
    /** Where the pending events begin. */
    pending: PENDING,
    locals: (state: string): number[] => Array.from({ length: nodes }, (_, node) => state.charCodeAt(node)),
    successors(state: string, found: (to: string, code: number, choice: number) => void): void {
      const codes = Array.from({ length: state.length }, (_, i) => state.charCodeAt(i));
      const step = (node: number, event: number, code: number, rest: () => number[]): void => {
        const changes = behaviour.changes(node, codes[node] as number, event) ?? [];
        for (const [choice, { next, sends, runs, stops }] of changes.entries()) {
          const timers = [...stops, ...runs];
          const left = rest();
          const to =
            timers.length === 0 ? left : left.filter((one, i) => i < PENDING || !timers.includes(one));
          to[node] = next;
          for (const pending of [...sends, ...runs]) put(to, pending);
          found(textOf(to), code, choice);
        }
      };
      for (let node = 0; node < nodes; node++) {
        step(node, START, MOVE.start + KINDS * node, () => [...codes]);
      }
      for (let at = PENDING, place = 0; at < codes.length; at++) {
        const pending = codes[at] as number;
        const isNext = at === PENDING || queueOf(codes[at - 1] as number) !== queueOf(pending);
        place = isNext ? 0 : place + 1;
        if (isNext) {
          step(eventOf(pending).node, pending, MOVE.happen + KINDS * pending, () => codes.toSpliced(at, 1));
        }
        // Of equal messages next to each other it does not matter which is lost or duplicated.
        if (isTimer(pending) || (!isNext && codes[at - 1] === pending)) continue;
        if (codes[LOSE]) {
          found(textOf(spend(codes, LOSE).toSpliced(at, 1)), MOVE.lose + KINDS * pending, place);
        }
        if (codes[DUPLICATE]) {
          const doubled = spend(codes, DUPLICATE).toSpliced(at, 0, pending);
          found(textOf(doubled), MOVE.duplicate + KINDS * pending, place);
        }
      }
      for (const lie of lies) {
        if (codes.includes(lie, PENDING)) continue;
        const to = [...codes];
        put(to, lie);
        found(textOf(to), MOVE.lie + KINDS * lie, 0);
      }
      for (const node of rules.crashing) {
        if (codes[CRASHES]) {
          const stopped = () =>
            spend(codes, CRASHES).filter(
              (one, i) => i < PENDING || !(isTimer(one) && eventOf(one).node === node),
            );
          step(node, CRASH, MOVE.crash + KINDS * node, stopped);
        }
        if (codes[RECOVERIES]) {
          step(node, RECOVER, MOVE.recover + KINDS * node, () => spend(codes, RECOVERIES));
        }
      }
    },
  };
}
