/*
 * Lists the successors of a sparse state (`sparse-state.ts`), for `sparse-states.ts` and `../liveness.ts`. It is the
 * transition relation of `StateSpace` (`../../state-space/successors.ts`), but allocates nothing for a step that it has
 * seen: it remembers the step as edits to the list of pending events, and builds every successor in the same object. A
 * *lie* is a message that a Byzantine node may send.
 */
import { countSharedCrashes, type FaultRules, isReserved } from '../../state-space/fault-rules.js';
import {
  type Behaviour,
  CRASH,
  isMessage,
  type PendingEvent,
  RECOVER,
  START,
} from '../../state-space/local-transitions.js';
import { KINDS, MOVE } from '../../state-space/moves.js';
import {
  CRASHES,
  DUPLICATIONS,
  LOSSES,
  listByzantineMessages,
  RECOVERIES,
  StateSpace,
} from '../../state-space/successors.js';
import { CANCEL, type Edits, SET, SparseState } from './sparse-state.js';

/** Receives a successor, which is valid only during the call, and the `EncodedMove` that leads to it. */
export type Visitor = (next: SparseState, code: number, choice: number) => void;

/** The queues of FIFO channels come after those of all other events. */
const FIRST_CHANNEL = 1 << 29;
const NO_EDITS: Edits = [];

/** Tests whether a fault budget has to be counted in each state. */
export const isLimited = (budget: number): boolean => budget > 0 && Number.isFinite(budget);

/** An outcome of an event at a node. A linked list is faster than an array, since most events have one outcome. */
interface Outcome {
  readonly local: number;
  readonly edits: Edits;
  readonly other: Outcome | null;
}

export class SparseSuccessors {
  private readonly behaviour: Behaviour;
  private readonly rules: FaultRules;
  /** The initial budgets that states count, with 0 for unlimited losses. */
  private readonly budgets: readonly number[];
  private readonly losesAny: boolean;
  private readonly lies: readonly { readonly lie: number; readonly edits: Edits }[];
  /** By pending event. */
  private readonly queues: number[] = [];
  private readonly receivers: number[] = [];
  private readonly isMessage: boolean[] = [];
  /** For each node, the edits that cancel all timers seen so far. */
  private readonly crashEdits: number[][];
  /** The steps taken so far, by node, local state and event. The behaviour also caches steps that no search took. */
  private readonly taken: Map<number, Outcome | null>[][];
  private readonly next: SparseState;

  constructor(behaviour: Behaviour, rules: FaultRules) {
    this.behaviour = behaviour;
    this.rules = rules;
    const budgets = [rules.lose, rules.duplicate, countSharedCrashes(rules), rules.recover];
    this.budgets = budgets.some(isLimited) ? budgets.map((budget) => (isLimited(budget) ? budget : 0)) : [];
    this.losesAny = rules.lose === Number.POSITIVE_INFINITY;
    this.crashEdits = behaviour.locals.map(() => []);
    this.taken = behaviour.locals.map(() => []);
    this.lies = listByzantineMessages(behaviour, rules).map((lie) => ({
      lie,
      edits: this.toEdits([[lie, 1]]),
    }));
    this.next = this.createState();
  }

  createState(): SparseState {
    return new SparseState(this.behaviour.locals.length, this.budgets.length, this.queues);
  }

  createInitialState(): SparseState {
    const { locals, pending } = new StateSpace(this.behaviour, this.rules).initial();
    const state = this.createState();
    state.derive(
      this.createState(),
      -1,
      0,
      this.toEdits(pending.map(({ event, copies }) => [event, copies])),
    );
    state.locals.set(locals);
    state.budgets.set(this.budgets);
    return state;
  }

  /** @throws ProtocolError if a handler breaks a rule */
  visit(state: SparseState, visitor: Visitor): void {
    const { locals, budgets, pendingEvents, times, count } = state;
    const { queues, behaviour, next } = this;
    const hasBudgets = budgets.length > 0;
    const loses = this.losesAny || (hasBudgets && budgets[LOSSES] !== 0);
    const duplicates = hasBudgets && budgets[DUPLICATIONS] !== 0;
    for (let node = 0; node < locals.length; node++) {
      if (behaviour.locals[node]?.[locals[node] as number]?.started) continue;
      this.visitOutcomes(state, node, START, -1, MOVE.start + KINDS * node, visitor);
    }
    // `place` is the number of messages ahead in the same FIFO channel.
    for (let at = 0, place = 0; at < count; at++) {
      const event = pendingEvents[at] as number;
      const isBehind = at > 0 && queues[pendingEvents[at - 1] as number] === queues[event];
      place = isBehind ? place + (times[at - 1] as number) : 0;
      if (!isBehind)
        this.visitOutcomes(
          state,
          this.receivers[event] as number,
          event,
          at,
          MOVE.happen + KINDS * event,
          visitor,
        );
      if (loses && this.isMessage[event]) {
        next.derive(state, at, -1, NO_EDITS);
        if (!this.losesAny) spend(next, LOSSES);
        visitor(next, MOVE.lose + KINDS * event, place);
      }
      if (duplicates && this.isMessage[event]) {
        next.derive(state, at, 1, NO_EDITS);
        spend(next, DUPLICATIONS);
        visitor(next, MOVE.duplicate + KINDS * event, place);
      }
    }
    for (const { lie, edits } of this.lies) {
      if (state.isPending(lie)) continue;
      next.derive(state, -1, 0, edits);
      visitor(next, MOVE.lie + KINDS * lie, 0);
    }
    if (!hasBudgets) return;
    for (const node of this.rules.crashing) {
      if (budgets[CRASHES] || isReserved(this.rules, node))
        this.visitOutcomes(state, node, CRASH, -1, MOVE.crash + KINDS * node, visitor);
      if (budgets[RECOVERIES])
        this.visitOutcomes(state, node, RECOVER, -1, MOVE.recover + KINDS * node, visitor);
    }
  }

  /** Visits the loss, at no cost, of each selected message. In a FIFO channel, only the last one can have stayed unsent. */
  visitUnsent(state: SparseState, isSelected: (event: number) => boolean, visitor: Visitor): void {
    const { pendingEvents, times, count } = state;
    const queueAt = (at: number) => (at < count ? this.queues[pendingEvents[at] as number] : undefined);
    for (let at = 0, copies = 0; at < count; at++) {
      const event = pendingEvents[at] as number;
      copies += times[at] as number;
      if (queueAt(at + 1) === queueAt(at)) continue;
      if (isSelected(event)) {
        this.next.derive(state, at, -1, NO_EDITS);
        visitor(this.next, MOVE.lose + KINDS * event, this.behaviour.channels ? copies - 1 : 0);
      }
      copies = 0;
    }
  }

  /** Visits each outcome of an event at a node. `at` is the event's entry, or -1 if it is not a pending event. */
  private visitOutcomes(
    state: SparseState,
    node: number,
    event: number,
    at: number,
    code: number,
    visitor: Visitor,
  ): void {
    const { next } = this;
    const local = state.locals[node] as number;
    let outcome = this.taken[node]?.[local]?.get(event);
    if (outcome === undefined) outcome = this.takeStep(node, local, event);
    for (let choice = 0; outcome !== null; outcome = outcome.other) {
      next.derive(state, at, -1, outcome.edits);
      next.locals[node] = outcome.local;
      if (event === CRASH && !isReserved(this.rules, node)) spend(next, CRASHES);
      else if (event === RECOVER) spend(next, RECOVERIES);
      visitor(next, code, choice++);
    }
  }

  private takeStep(node: number, local: number, event: number): Outcome | null {
    let outcome: Outcome | null = null;
    for (const change of this.behaviour.changes(node, local, event)?.toReversed() ?? []) {
      this.behaviour.record(node, change);
      const edits = this.toEdits([
        ...change.sends.map((message) => [message, 1] as const),
        ...change.runs.map((timer) => [timer, SET] as const),
        ...change.stops.map((timer) => [timer, CANCEL] as const),
      ]);
      outcome = {
        local: change.next,
        edits: event === CRASH ? (this.crashEdits[node] as Edits) : edits,
        other: outcome,
      };
    }
    const rows = this.taken[node] as Map<number, Outcome | null>[];
    while (rows.length <= local) rows.push(new Map());
    rows[local]?.set(event, outcome);
    return outcome;
  }

  private toEdits(changes: (readonly [event: number, change: number])[]): Edits {
    if (changes.length === 0) return NO_EDITS;
    this.registerEvents();
    const queueOf = (event: number) => this.queues[event] as number;
    const edits: number[] = [];
    // The sort is stable, so the messages of a channel keep their order.
    for (const [event, change] of changes.sort((a, b) => queueOf(a[0]) - queueOf(b[0])))
      edits.push(queueOf(event), event, change);
    return edits;
  }

  private registerEvents(): void {
    const { pendingEvents, channels } = this.behaviour;
    for (let event = this.queues.length; event < pendingEvents.length; event++) {
      const pending = pendingEvents[event] as PendingEvent;
      this.queues.push(channels && isMessage(pending) ? FIRST_CHANNEL + channels.of(event) : event);
      this.receivers.push(pending.node);
      this.isMessage.push(isMessage(pending));
      if (!isMessage(pending)) this.crashEdits[pending.node]?.push(event, event, CANCEL);
    }
  }
}

function spend({ budgets }: SparseState, kind: number): void {
  budgets[kind] = (budgets[kind] as number) - 1;
}
