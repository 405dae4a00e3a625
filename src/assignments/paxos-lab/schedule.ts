import { throwWithTrace } from '../../engines/fuzz/counterexamples.js';
import { resolveOptions } from '../../engines/fuzz/options.js';
import type { Property } from '../../engines/properties/properties.js';
import type { Random } from '../../engines/random/random.js';
import { createStateGoal, isUserError } from '../../engines/shrink/goals.js';
import { Shrinker } from '../../engines/shrink/shrink.js';
import { type Driver, Execution, type Pending, toMoves } from '../../engines/state-space/execution.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import { replay } from '../../engines/state-space/replay.js';
import type { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { Toss } from '../../model/event.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { AnswerError, type Finding } from '../shared/feedback.js';

/** A message that has been sent. It can be delivered any number of times. */
export interface Sent {
  /** Its position in `messages`. */
  readonly index: number;
  readonly from: number;
  readonly to: number;
  /** The copy that is in flight. */
  pending: Pending;
  wasDelivered: boolean;
}

/** A server that counts ticks may need many to reach a timeout. */
const MAX_TICKS = 50;

/**
 * A run in which nothing happens until a script asks for it. Each message is duplicated before it is delivered, so that it
 * can arrive again later; shrinking removes the unused copies.
 */
export class Schedule implements Driver {
  execution: Execution;
  /** The number of moves made, including those that were undone. */
  steps = 0;
  /** Every message so far, oldest first. */
  messages: Sent[] = [];
  private readonly cache: TransitionCache;
  private readonly random: Random;
  /** The moves so far and the outcomes of their tosses, for `rewind`. */
  private moves: (() => void)[] = [];
  private readonly faces: number[] = [];
  private tosses = 0;
  /** Each node has its own clock, which only orders its timers. */
  private clocks: number[] = [];
  private deadlines = new Map<Pending, number>();
  private duplicated: Sent | null = null;

  constructor(cache: TransitionCache, random: Random) {
    this.cache = cache;
    this.random = random;
    this.execution = new Execution(cache, this);
  }

  /** The number of moves so far. */
  get length(): number {
    return this.moves.length;
  }

  start(): void {
    for (const node of this.execution.locals.keys())
      if (this.execution.mustStart(node)) this.make(() => this.execution.control('start', node));
  }

  /** Returns the oldest message from position `begin` on that satisfies a condition. */
  find(begin: number, accepts: (sent: Sent) => boolean): Sent | undefined {
    for (let i = begin; i < this.messages.length; i++)
      if (accepts(this.messages[i] as Sent)) return this.messages[i];
    return undefined;
  }

  /** Returns whether the message changed the receiver's state. */
  deliver({ index, to }: Sent): boolean {
    const before = this.execution.locals[to];
    this.make(() => {
      const sent = this.messages[index] as Sent;
      const { pending } = sent;
      this.duplicated = sent;
      this.execution.duplicate(pending);
      this.duplicated = null;
      sent.wasDelivered = true;
      this.execution.happen(pending);
    });
    return this.execution.locals[to] !== before;
  }

  /** Delivers the messages from position `begin` on that are undelivered and satisfy a condition, but not their replies. */
  flush(begin: number, accepts: (sent: Sent) => boolean): void {
    for (const sent of this.messages.slice(begin))
      if (!sent.wasDelivered && accepts(sent)) this.deliver(sent);
  }

  crash(node: number): void {
    this.make(() => this.execution.control('crash', node));
  }

  restart(node: number): void {
    this.make(() => {
      this.execution.control('crash', node);
      this.execution.control('recover', node);
    });
  }

  /** Lists a node's running timers, in the order in which they are due. */
  listTimers(node: number): Pending[] {
    const getDeadline = (timer: Pending) => this.deadlines.get(timer) as number;
    return [...this.execution.timers.values()]
      .filter(({ event }) => event.kind.node === node)
      .sort((a, b) => getDeadline(a) - getDeadline(b));
  }

  fire({ event: { kind } }: Pending): void {
    this.make(() => {
      const timer = this.execution.timers.get(this.cache.events.timer(kind.node, kind.name)) as Pending;
      this.clocks[kind.node] = Math.max(this.clocks[kind.node] ?? 0, this.deadlines.get(timer) as number);
      this.execution.happen(timer);
    });
  }

  /** Fires a node's timers until it sends something. `choose` picks one of those that `listTimers` returns. */
  timeOut(node: number, choose: (timers: readonly Pending[]) => Pending | undefined): void {
    const { length } = this.messages;
    for (let ticks = 0; ticks < MAX_TICKS && this.messages.length === length; ticks++) {
      const timer = choose(this.listTimers(node));
      if (timer === undefined) return;
      this.fire(timer);
    }
  }

  /** Undoes all but the first `length` moves. Their steps are cached, so repeating them is cheap. */
  rewind(length: number): void {
    if (length >= this.length) return;
    this.moves = this.moves.slice(0, length);
    [this.messages, this.clocks, this.deadlines, this.tosses] = [[], [], new Map(), 0];
    this.execution = new Execution(this.cache, this);
    for (const move of this.moves) move();
    this.faces.length = this.tosses;
  }

  chooseFace(toss: Toss): number {
    this.faces[this.tosses] ??= this.random.face(toss);
    return this.faces[this.tosses++] as number;
  }

  schedule(pending: Pending): void {
    const { from, node } = pending.event.kind;
    if (pending.delay !== null)
      this.deadlines.set(pending, (this.clocks[node] ?? 0) + this.random.delay(pending.delay));
    else if (this.duplicated !== null) this.duplicated.pending = pending;
    else this.messages.push({ index: this.messages.length, from, to: node, pending, wasDelivered: false });
  }

  private make(move: () => void): void {
    this.moves.push(move);
    this.steps += 1;
    move();
  }
}

/**
 * Runs a script on a schedule. Returns a shrunk counterexample if the script ends in a state that violates a property.
 *
 * @param faults those that the script may cause
 * @throws ProtocolError if a handler breaks a rule
 */
export function findViolation(
  schedule: Schedule,
  script: () => void,
  properties: readonly Property[],
  faults: ExploreFaults,
): Finding | null {
  const { cache } = schedule.execution;
  const { system } = cache;
  try {
    runMuted(() => {
      schedule.start();
      script();
    });
  } catch (error) {
    if (!isUserError(error)) throw error;
    throwWithTrace(resolveOptions(system, { faults }).problem, { error, trace: schedule.execution.trace });
  }
  const property = properties.find(({ holds }) => !holds(schedule.execution.end(), system));
  if (property === undefined) return null;
  const shrinker = new Shrinker(cache, createStateGoal(property));
  const moves = toMoves(shrinker.improve(shrinker.prune(schedule.execution.trace)), false);
  // Unlike the cache, `replay` checks every handler for purity.
  const run = runMuted(() => replay(system, moves));
  if (property.holds(run.end, system))
    throw new AnswerError(
      'A run cannot be repeated. Handlers must not use random numbers, clocks or outside variables.',
    );
  return {
    verdict: 'wrong',
    message: `The run below violates '${property.name}'.`,
    property: property.name,
    run,
    witness: { system, faults, property, moves },
  };
}
