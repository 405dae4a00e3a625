/*
 * Shortens the counterexamples of `fuzz`, `minimize` and the Paxos lab. A *trace* is the list of a run's *moves*, such
 * as to deliver a message, fire a timer or crash a node (`../state-space/execution.ts`). Each candidate is executed
 * from the start, and is kept only if it still reaches the *goal* (`goals.ts`). Moves that have become impossible are
 * skipped, so deleting the delivery of a request also deletes the delivery of its reply.
 *
 * The shrinker first deletes moves (ddmin: A. Zeller and R. Hildebrandt, "Simplifying and isolating failure-inducing
 * input", 2002). The shortest run is often not a subsequence of the given one, so a local search then reorders,
 * replaces and inserts moves. It adds no faults, and its effort is counted in steps, so results are the same
 * everywhere.
 */
import { isPossibleFace, type Toss } from '../../model/event.js';
import { deepEqual } from '../../model/values/value.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { Random } from '../random/random.js';
import { type Driver, Execution, type Pending, type TracedMove } from '../state-space/execution.js';
import type { Move } from '../state-space/moves.js';
import type { TransitionCache } from '../state-space/transition-cache.js';
import { type Goal, isUserError, type UserError } from './goals.js';

type Trace = readonly TracedMove[];

/** A move of a candidate. Null stands for any start, delivery or timer that is enabled at that point. */
type Slot = TracedMove | null;

/** Delta debugging stops after this many steps, which only very long traces reach. */
const MAX_DELETION_STEPS = 1_000_000;

/** The local search gives up after this many steps without a shorter trace, for each move of the best one. */
const PATIENCE_PER_MOVE = 3_000;
const MAX_SEARCH_STEPS = 400_000;

export class Shrinker {
  /** The error of the last trace that reached the goal by raising one. */
  lastError: UserError | null = null;
  private readonly cache: TransitionCache;
  private readonly goal: Goal;
  private readonly mustStop: () => boolean;
  private readonly random = new Random('shrink');
  private steps = 0;
  /** Inserted moves have negative tags, so that they cannot be mistaken for traced ones. */
  private nextTag = -2;

  /** @param mustStop says that the time is up, so that the best trace so far must do */
  constructor(cache: TransitionCache, goal: Goal, mustStop = () => false) {
    this.mustStop = mustStop;
    this.cache = cache;
    this.goal = goal;
  }

  /** Returns the moves of `trace` that are possible, up to the goal, or null if they do not reach it. */
  follow(trace: Trace): Trace | null {
    return runMuted(() => this.test(trace, 'equal'));
  }

  /** Removes moves from a trace that reaches the goal, until each remaining one is needed. */
  prune(trace: Trace): Trace {
    return runMuted(() => this.deleteChunks(this.deleteChunks(trace, 'related'), 'equal'));
  }

  /** Looks for a shorter trace near one that `prune` returned. */
  improve(trace: Trace): Trace {
    return this.prune(runMuted(() => this.search(trace)));
  }

  private deleteChunks(trace: Trace, matching: Matching): Trace {
    const limit = this.steps + MAX_DELETION_STEPS;
    let best = trace;
    for (let size = Math.ceil(best.length / 2); size >= 1; ) {
      const { length } = best;
      // Start at the end, since later moves depend on earlier ones.
      for (
        let to = length;
        to > 0 && this.steps < limit && !this.mustStop();
        to = Math.min(to - size, best.length)
      ) {
        const from = Math.max(0, to - size);
        best = this.test(best.toSpliced(from, to - from), matching) ?? best;
      }
      // A move that was needed before may be removable now.
      if (size > 1) size = Math.ceil(Math.min(size, best.length) / 2);
      else if (best.length === length) break;
    }
    return best;
  }

  /** A random walk over the traces that reach the goal. It accepts slightly longer ones, to leave local minima. */
  private search(trace: Trace): Trace {
    let best = trace;
    let current = trace;
    const limit = this.steps + MAX_SEARCH_STEPS;
    let improvedAt = this.steps;
    while (this.steps < Math.min(limit, improvedAt + PATIENCE_PER_MOVE * best.length) && !this.mustStop()) {
      const found = this.test(this.mutate(current), 'related');
      if (found === null || found.length > best.length + 3) continue;
      if (found.length <= current.length || this.random.chance(0.1)) current = found;
      if (found.length < best.length) {
        best = found;
        improvedAt = this.steps;
      }
    }
    return best;
  }

  private mutate(trace: Trace): Slot[] {
    const { random } = this;
    let slots: Slot[] = [...trace];
    do {
      const at = random.below(slots.length);
      const move = slots[at] ?? null;
      const choice = random.below(8);
      if (choice === 0) slots.splice(at, 1);
      else if (choice === 1) slots.splice(at, 1 + random.below(6));
      else if (choice === 2) slots.splice(at, random.below(2), null);
      else if (choice === 3) slots.splice(random.below(slots.length), 0, ...slots.splice(at, 1));
      else if (choice === 4) slots = slots.map((slot, i) => (i < at ? slot : null));
      else if (move === null) slots.push(null);
      else if (move.faces !== null && choice === 5)
        slots[at] = { ...move, faces: this.drawFaces(move.faces) };
      else if (choice === 6) slots = slots.filter((slot) => slot?.event.kind.node !== move.event.kind.node);
      else slots.splice(random.below(slots.length), 0, this.copyMove(move));
    } while (random.chance(0.5));
    return slots;
  }

  /** A second copy of a move that is not a fault. */
  private copyMove(move: TracedMove): Slot {
    return move.move === 'deliver' || move.move === 'timer' ? { ...move, tag: this.nextTag-- } : null;
  }

  private drawFaces(faces: readonly number[]): number[] {
    return faces.map((face) => (this.random.chance(0.5) ? face : this.random.below(2 ** 30)));
  }

  private drawEnabledMove(execution: Execution): Slot {
    const pending = execution.listPending();
    const unstarted = [...execution.locals.keys()].filter((node) => execution.mustStart(node));
    const choice = this.random.below(pending.length + unstarted.length);
    const rest = { tag: this.nextTag--, cause: -1, place: 0, faces: this.drawFaces([0, 0, 0]) };
    const chosen = pending[choice];
    const node = unstarted[choice - pending.length];
    if (node !== undefined)
      return { ...rest, move: 'start', event: this.cache.events.control(node, 'start') };
    if (chosen === undefined) return null;
    return {
      ...rest,
      move: chosen.delay === null ? 'deliver' : 'timer',
      event: chosen.event,
      cause: chosen.cause,
    };
  }

  /** Returns the moves that were made, if they reach the goal. */
  private test(slots: readonly Slot[], matching: Matching): Trace | null {
    const { check, finish, isWanted } = this.goal;
    const follower = new TraceFollower(this.cache, matching);
    const { execution } = follower;
    try {
      let verdict = check(execution);
      for (let i = 0; verdict === null && i < slots.length; i++) {
        const move = slots[i] ?? this.drawEnabledMove(execution);
        execution.hasChanged = false;
        if (move !== null) follower.attempt(move);
        if (execution.hasChanged) verdict = check(execution);
      }
      const trace = execution.trace.slice();
      return (verdict ?? finish?.(execution)) ? trace : null;
    } catch (error) {
      if (!isUserError(error)) throw error;
      if (!isWanted?.(error)) return null;
      this.lastError = error;
      return execution.trace;
    } finally {
      this.steps += 1 + execution.steps;
    }
  }
}

/**
 * How a move finds its message after earlier moves were removed. 'equal' needs the same content. 'related' also accepts
 * one of the same type on the same link, preferably from the same cause: removing one election changes every later term.
 */
export type Matching = 'equal' | 'related';

/** Makes the moves of an edited trace, skipping those that have become impossible. */
export class TraceFollower implements Driver {
  readonly execution: Execution;
  private readonly matching: Matching;
  private faces: readonly number[] | null = null;

  constructor(cache: TransitionCache, matching: Matching) {
    this.execution = new Execution(cache, this);
    this.matching = matching;
  }

  schedule(): void {}

  chooseFace(toss: Toss, index: number): number {
    const face = (this.faces?.[index] ?? 0) % toss.sides;
    return isPossibleFace(toss, face) ? face : 1 - face;
  }

  /** Makes a move if it is possible. */
  attempt(traced: TracedMove): void {
    const { execution } = this;
    const { move, event } = traced;
    const { node } = event.kind;
    execution.tag = traced.tag;
    this.faces = traced.faces;
    if (move === 'start' || move === 'crash' || move === 'recover') {
      const isEnabled =
        move === 'start' ? execution.mustStart(node) : execution.isUp(node) === (move === 'crash');
      if (isEnabled) execution.control(move, node);
    } else if (move === 'lie') execution.lie(event);
    else {
      const pending = move === 'timer' ? execution.timers.get(event) : this.findMessage(traced);
      if (pending === undefined) return;
      if (traced.unsent) {
        if (this.canStayUnsent(pending)) execution.leaveUnsent(pending);
      } else if (move === 'lose' || move === 'duplicate') execution[move](pending);
      else if (!execution.mustStart(node)) execution.happen(pending);
    }
  }

  /** The sender must be down, and no later message may have left it on the same FIFO channel. */
  private canStayUnsent({ event }: Pending): boolean {
    const { execution } = this;
    const isLast = !execution.cache.system.network.fifo || execution.listLink(event).at(-1)?.event === event;
    return isLast && !execution.isUp(event.kind.from);
  }

  private findMessage({ move, event, cause, place }: TracedMove): Pending | undefined {
    const link = this.execution.listLink(event);
    const isFifo = this.execution.cache.system.network.fifo;
    const count = isFifo && move === 'deliver' ? Math.min(1, link.length) : link.length;
    let best: Pending | undefined;
    let bestScore = 0;
    for (let i = 0; i < count; i++) {
      const message = link[i] as Pending;
      if (message.event.kind !== event.kind) continue;
      // The cache may have been emptied since the move was traced.
      const isEqual = message.event === event || deepEqual(message.event.event, event.event);
      if (!isEqual && this.matching === 'equal') continue;
      const score =
        1 + Number(isFifo && i === place) + 2 * Number(isEqual) + 4 * Number(message.cause === cause);
      if (score > bestScore) [best, bestScore] = [message, score];
    }
    return best;
  }
}

/** Converts moves whose messages are frozen and canonical to a trace. */
export function toTrace(cache: TransitionCache, moves: readonly Move[]): TracedMove[] {
  return moves.map((move, tag) => {
    let event: TracedMove['event'];
    if (move.move === 'timer') event = cache.events.timer(move.node, move.name);
    else if ('node' in move) event = cache.events.control(move.node, move.move);
    else event = cache.events.message(move.from, move.to, move.message);
    const faces = 'faces' in move && move.faces ? [...move.faces] : null;
    return { move: move.move, event, tag, cause: -1, place: ('place' in move && move.place) || 0, faces };
  });
}
