/*
 * The successor function of an asynchronous system, on plain objects: `StateSpace.moves` lists what can happen in a
 * state, and `apply` computes the result. `possibleMoves`, `bivalence`, the game's hints and the liveness check of
 * `explore` use it. The WebAssembly loop of `explore` implements the same relation much faster, but keeps no
 * transitions.
 *
 * A state consists of the numbers that `local-transitions.ts` assigns. In
 * `{ locals: [2, 1], budgets: [1, 0, 0, 0], pending: [{ event: 0, copies: 2 }] }`, node 0 is in its local state 2 and
 * node 1 in its local state 1, one more message may be lost, and two copies of message 0 are in flight.
 */

import { countSharedCrashes, type FaultRules, isReserved } from './fault-rules.js';
import {
  type Behaviour,
  CRASH,
  isMessage,
  type LocalTransition,
  type PendingEvent,
  RECOVER,
  START,
} from './local-transitions.js';
import { decodeMove, decodeStep, type EncodedMove, KINDS, MOVE, type Move } from './moves.js';

/** Copies of one pending event, by its number in the {@link Behaviour}. */
export interface PendingEntry {
  readonly event: number;
  readonly copies: number;
}

/** An immutable state of the whole system. */
export interface GlobalState {
  /** The number of each node's local state. */
  readonly locals: readonly number[];
  /** The remaining losses, duplications, crashes and recoveries. */
  readonly budgets: readonly number[];
  /** Messages in flight and running timers. The messages of a FIFO channel are adjacent, oldest first, one per entry. */
  readonly pending: readonly PendingEntry[];
}

export interface StateSpaceOptions {
  /**
   * The order of pending events, and therefore of moves. It decides which witness a search finds, but not which states
   * are reachable.
   *
   * - `grouped` (default): oldest first, with all copies of a message at the position of the first.
   * - `sorted`: by event number, so that equal states have equal lists.
   * - `age`: oldest first, copy by copy. The timers of a step count as older than its messages.
   */
  readonly order?: 'grouped' | 'sorted' | 'age';
  /** Whether a node will ignore an event from this local state on. Such events are dropped from successors. */
  readonly isDead?: ((node: number, local: number, event: number) => boolean) | undefined;
}

/** The position of each fault among the budgets of a state. */
export const LOSSES = 0;
export const DUPLICATIONS = 1;
export const CRASHES = 2;
export const RECOVERIES = 3;

export class StateSpace {
  readonly behaviour: Behaviour;
  private readonly rules: FaultRules;
  private readonly order: StateSpaceOptions['order'];
  private readonly isDead: StateSpaceOptions['isDead'];
  private readonly queues: number[] = [];
  private lies: readonly number[] | undefined;

  constructor(
    behaviour: Behaviour,
    rules: FaultRules,
    { order = 'grouped', isDead }: StateSpaceOptions = {},
  ) {
    this.behaviour = behaviour;
    this.rules = rules;
    this.order = order;
    this.isDead = isDead;
  }

  initial(): GlobalState {
    const { behaviour } = this;
    const { from: position, lose, duplicate, recover } = this.rules;
    const pending: PendingEntry[] = [];
    for (const { from, to, message } of position?.messages ?? []) {
      this.schedule(pending, behaviour.pending({ node: to, event: { event: 'message', from, message } }));
    }
    for (const { node, name } of position?.timers ?? []) {
      this.schedule(pending, behaviour.pending({ node, event: { event: 'timer', name } }));
    }
    const locals = position?.locals.map((local, node) => behaviour.local(node, local)) ?? behaviour.beginning;
    return { locals, budgets: [lose, duplicate, countSharedCrashes(this.rules), recover], pending };
  }

  /**
   * Lists the enabled moves: starts, pending events with their losses and duplications, Byzantine messages, and then crashes and
   * recoveries. Handlers run lazily, so a caller that stops early never sees the errors of later moves.
   *
   * @throws ProtocolError if a handler breaks a rule
   */
  *moves({ locals, budgets, pending }: GlobalState): Generator<EncodedMove> {
    const { behaviour } = this;
    const countOutcomes = (node: number, event: number): number =>
      behaviour.changes(node, locals[node] as number, event)?.length ?? 0;
    const encode = (kind: number, number: number, choice: number) => ({
      code: kind + KINDS * number,
      choice,
    });

    for (let node = 0; node < locals.length; node++) {
      for (let i = 0, n = countOutcomes(node, START); i < n; i++) yield encode(MOVE.start, node, i);
    }
    for (let at = 0, place = 0; at < pending.length; at++) {
      const { event } = pending[at] as PendingEntry;
      const previous = at > 0 ? (pending[at - 1] as PendingEntry).event : undefined;
      place = previous !== undefined && this.queueOf(previous) === this.queueOf(event) ? place + 1 : 0;
      // Equal messages have equal moves, unless their positions in a FIFO channel tell them apart.
      const isScattered = this.order === 'age' && this.queueOf(event) >= 0;
      if (isScattered ? indexOf(pending, event) < at : previous === event) continue;
      const details = behaviour.pendingEvents[event] as PendingEvent;
      const outcomes = place === 0 ? countOutcomes(details.node, event) : 0;
      for (let i = 0; i < outcomes; i++) yield encode(MOVE.happen, event, i);
      if (!isMessage(details)) continue;
      if (budgets[LOSSES]) yield encode(MOVE.lose, event, place);
      if (budgets[DUPLICATIONS]) yield encode(MOVE.duplicate, event, place);
    }
    this.lies ??= listByzantineMessages(behaviour, this.rules);
    for (const lie of this.lies) if (indexOf(pending, lie) < 0) yield encode(MOVE.lie, lie, 0);
    for (const node of this.rules.crashing) {
      const mayCrash = budgets[CRASHES] || isReserved(this.rules, node);
      if (mayCrash && countOutcomes(node, CRASH)) yield encode(MOVE.crash, node, 0);
      const outcomes = budgets[RECOVERIES] ? countOutcomes(node, RECOVER) : 0;
      for (let i = 0; i < outcomes; i++) yield encode(MOVE.recover, node, i);
    }
  }

  /**
   * Returns the state after a move, which must be enabled.
   *
   * @throws ProtocolError if a handler breaks a rule
   */
  apply(state: GlobalState, { code, choice }: EncodedMove): GlobalState {
    const { behaviour } = this;
    const kind = code % KINDS;
    const subject = Math.floor(code / KINDS);
    let { locals, budgets } = state;
    let pending = state.pending.slice();

    if (kind === MOVE.happen) removeCopy(pending, indexOf(pending, subject));
    else if (kind === MOVE.lie) this.schedule(pending, subject);
    else if (kind === MOVE.recover) budgets = spend(budgets, RECOVERIES);
    else if (kind === MOVE.crash) {
      if (!isReserved(this.rules, subject)) budgets = spend(budgets, CRASHES);
      pending = pending.filter(({ event }) => !behaviour.timers[subject]?.includes(event));
    } else if (kind !== MOVE.start) {
      const queue = this.queueOf(subject);
      const at = pending.findIndex(({ event }) => this.queueOf(event) === queue) + choice;
      budgets = spend(budgets, kind === MOVE.lose ? LOSSES : DUPLICATIONS);
      if (kind === MOVE.lose) removeCopy(pending, at);
      else if (queue < 0) pending.splice(at, 0, { event: subject, copies: 1 });
      else this.schedule(pending, subject);
    }

    const step = decodeStep(behaviour, code);
    if (step !== null) {
      const outcomes = behaviour.changes(step.node, locals[step.node] as number, step.event) ?? [];
      const { next, sends, runs, stops } = outcomes[choice] as LocalTransition;
      locals = locals.with(step.node, next);
      if (stops.length > 0) pending = pending.filter(({ event }) => !stops.includes(event));
      if (this.order !== 'age') for (const message of sends) this.schedule(pending, message);
      // A timer that is set again keeps its position, so resetting it cannot postpone it for ever.
      for (const timer of runs) if (indexOf(pending, timer) < 0) this.schedule(pending, timer);
      if (this.order === 'age') for (const message of sends) this.schedule(pending, message);
    }
    return this.dropDeadEvents({ locals, budgets, pending });
  }

  /** Adds one copy of an event to a list of pending events, at the position that the order gives it. */
  schedule(pending: PendingEntry[], event: number): void {
    const known = this.order === 'age' || this.queueOf(event) < 0 ? -1 : indexOf(pending, event);
    if (known >= 0) {
      pending[known] = { event, copies: (pending[known] as PendingEntry).copies + 1 };
      return;
    }
    const rank = this.rank(event);
    let at = pending.length;
    for (; at > 0 && this.rank((pending[at - 1] as PendingEntry).event) > rank; at--)
      pending[at] = pending[at - 1] as PendingEntry;
    pending[at] = { event, copies: 1 };
  }

  dropDeadEvents(state: GlobalState): GlobalState {
    const { isDead, behaviour } = this;
    if (isDead === undefined) return state;
    const { locals, budgets } = state;
    const pending = state.pending.filter(({ event }) => {
      const { node } = behaviour.pendingEvents[event] as PendingEvent;
      return !isDead(node, locals[node] as number, event);
    });
    return { locals, budgets, pending };
  }

  /** Returns a string that is equal for two states exactly if they differ at most in the age of their events. */
  key({ locals, budgets, pending }: GlobalState): string {
    let key = `${locals.join()};${budgets.join()};`;
    // The sort is stable, so FIFO channels keep their order.
    const sorted = pending.toSorted((a, b) => this.queueOf(a.event) - this.queueOf(b.event));
    for (const { event, copies } of sorted) key += `${event},${copies},`;
    return key;
  }

  /**
   * Identifies what a move does for weak fairness: it starts a node, fires a timer, delivers a message, or advances a FIFO
   * channel. Returns null for a fault, which never has to happen.
   */
  fairnessKey({ code }: EncodedMove): number | null {
    const kind = code % KINDS;
    if (kind !== MOVE.happen) return kind === MOVE.start ? code : null;
    const queue = this.queueOf(Math.floor(code / KINDS));
    return queue < 0 ? queue : code;
  }

  /** Decodes a path that begins in the initial state. */
  decodePath(path: readonly EncodedMove[]): Move[] {
    let state = this.initial();
    return path.map((encoded) => {
      const move = decodeMove(this.behaviour, state.locals, encoded);
      state = this.apply(state, encoded);
      return move;
    });
  }

  /** The messages of a FIFO channel share a negative queue number. Any other event is a queue by itself. */
  private queueOf(number: number): number {
    let queue = this.queues[number];
    if (queue === undefined) {
      const { channels, pendingEvents, system } = this.behaviour;
      const { node, event } = pendingEvents[number] as PendingEvent;
      queue = channels && event.event === 'message' ? -1 - (event.from * system.nodes + node) : number;
      this.queues[number] = queue;
    }
    return queue;
  }

  /** Pending events are sorted by rank, and then by age. Unless the order is `sorted`, channels come last, in order of first use. */
  private rank(event: number): number {
    const queue = this.queueOf(event);
    if (this.order === 'sorted') return queue;
    return queue < 0 ? (this.behaviour.channels?.of(event) as number) : -1;
  }
}

function spend(budgets: readonly number[], kind: number): readonly number[] {
  const budget = budgets[kind] as number;
  return budget === Number.POSITIVE_INFINITY ? budgets : budgets.with(kind, budget - 1);
}

function indexOf(pending: readonly PendingEntry[], event: number): number {
  for (let at = 0; at < pending.length; at++) if ((pending[at] as PendingEntry).event === event) return at;
  return -1;
}

function removeCopy(pending: PendingEntry[], at: number): void {
  const { event, copies } = pending[at] as PendingEntry;
  if (copies > 1) pending[at] = { event, copies: copies - 1 };
  else {
    // Faster than splice, which allocates its result.
    for (let i = at + 1; i < pending.length; i++) pending[i - 1] = pending[i] as PendingEntry;
    pending.pop();
  }
}

/** Counts the copies of each pending event. */
export function countCopies({ pending }: GlobalState): Map<number, number> {
  const counts = new Map<number, number>();
  for (const { event, copies } of pending) counts.set(event, (counts.get(event) ?? 0) + copies);
  return counts;
}

/** Numbers every message that a Byzantine node may send to another node. */
export function listByzantineMessages(behaviour: Behaviour, { byzantine }: FaultRules): number[] {
  return [...byzantine].flatMap(([from, messages]) => {
    const others = behaviour.locals.flatMap((_, node) => (node === from ? [] : node));
    return others.flatMap((node) =>
      messages.map((message) => behaviour.pending({ node, event: { event: 'message', from, message } })),
    );
  });
}
