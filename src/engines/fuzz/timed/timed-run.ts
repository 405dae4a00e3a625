/*
 * A `TimedRun` adds a clock and a queue of events to an execution (`state-space/execution.ts`). A *controller* chooses
 * its schedule, and the run records these choices, so that they can be edited and repeated. During a search the
 * controller is `network-adversary.ts`. `protocol-profile.ts` and `shrink-script.ts` have controllers of their own.
 *
 * A traitor's node is silent here. Its messages enter from outside, through `lie`.
 */

import type { Toss } from '../../../model/event.js';
import type { Delay } from '../../../model/network.js';
import { countSendsBeforeDecision, type Local, localStep } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import type { Value } from '../../../model/values/value.js';
import { type Driver, Execution, type Pending, type TracedMove } from '../../state-space/execution.js';
import type { AddressedEvent, EventKind } from '../../state-space/transition-cache.js';
import { DelayAdder } from '../delay-adder.js';
import type { Arena, Cast } from './arena.js';

/** A message or a timer of a timed run. */
export interface TimedEvent {
  readonly pending: Pending;
  /** The time at which it was sent or set. */
  readonly created: number;
  /** Its position among all events of the run, and among those of its kind. The latter identifies it in an edited run. */
  readonly order: number;
  readonly ordinal: number;
}

/** A decision of the adversary. The choices of a run and its cast determine the run. */
export type Choice =
  | { readonly choice: 'lie'; readonly time: number; readonly lie: AddressedEvent }
  | { readonly choice: 'arrive'; readonly event: TimedEvent; readonly time: number }
  | { readonly choice: 'timer'; readonly event: TimedEvent; readonly length: number }
  | { readonly choice: 'lose' | 'duplicate'; readonly event: TimedEvent }
  | Crash;

export interface Crash {
  readonly choice: 'crash';
  readonly node: number;
  /** The number of steps that the node has taken by then. */
  readonly afterSteps: number;
  /** The nodes that do not get the messages of its last step. */
  readonly unreached: readonly number[];
  /** The time until it restarts, or null if it stays down. */
  readonly downtime: number | null;
}

/** Decides when, and whether, the events of a run happen. */
export interface RunController {
  chooseFace(node: number, toss: Toss): number;
  /** Decides whether a node crashes now: before its start, or right after a step that created `events`. */
  chooseCrash(node: number, events: readonly TimedEvent[]): Crash | null;
  /** Schedules, loses or holds back a new event. */
  place(event: TimedEvent): void;
  /** Hears of an event that is due. Returns false if it holds the event back instead. */
  admit?(event: TimedEvent): boolean;
  /** Hears of an event that has happened. */
  observe?(event: AddressedEvent): void;
  /** Called before each event, and may schedule more. `isIdle` says that nothing else is scheduled. */
  prepare?(isIdle: boolean): void;
}

interface Entry {
  readonly time: number;
  readonly rank: number;
  readonly item: TimedEvent | (() => void);
}

/** At equal times, the controller's actions come first, and then the events in the order of their creation. */
const FIRST_ACTION_RANK = -(2 ** 30);

export class TimedRun implements Driver {
  readonly arena: Arena;
  readonly cast: Cast;
  /** The system with the inputs and traitors of this run. */
  readonly system: System;
  readonly execution: Execution;
  readonly choices: Choice[] = [];
  /** The outcomes of each node's tosses. */
  readonly faces: number[][];
  /** The time of each move of the execution. */
  readonly times: number[] = [];
  /** The messages of the loyal nodes, in the order of their sending. */
  readonly sent: AddressedEvent[] = [];
  now = 0;
  /** The global stabilization time: a message arrives within the delay bound after this time or its sending. */
  gst = Number.POSITIVE_INFINITY;
  /** The time of the last injected fault or planned restart. Lies do not count. */
  faultyUntil = 0;
  hasLies = false;
  /** The number of steps that delivered a message from or to a traitor. */
  traitorSteps = 0;
  private readonly delays = new DelayAdder();
  private controller!: RunController;
  /** Sorted, with the next entry last. */
  private readonly queue: Entry[] = [];
  private readonly counts = new Map<EventKind, number>();
  private readonly stepsByNode: number[];
  /** The events in flight, if channels are FIFO. */
  private readonly inFlight = new Map<Pending, TimedEvent>();
  private created: TimedEvent[] = [];
  private nextOrder = 0;
  private nextRank = FIRST_ACTION_RANK;

  constructor(arena: Arena, cast: Cast) {
    this.arena = arena;
    this.cast = cast;
    this.system = arena.buildSystem(cast);
    this.execution = new Execution(arena.cache, this, arena.listVariants(cast));
    this.faces = cast.inputs.map(() => []);
    this.stepsByNode = cast.inputs.map(() => 0);
  }

  /** Schedules the start of every node at time 0. */
  begin(controller: RunController): void {
    this.controller = controller;
    for (const node of this.arena.nodes) {
      this.at(0, () => {
        const crash: Crash | null = this.arena.model.down?.includes(node)
          ? { choice: 'crash', node, afterSteps: 0, unreached: [], downtime: null }
          : controller.chooseCrash(node, []);
        if (crash !== null) this.crash(crash, []);
        else if (this.execution.mustStart(node)) this.step(node, () => this.execution.control('start', node));
      });
    }
  }

  /** The number of scheduled events and actions. */
  get backlog(): number {
    return this.queue.length;
  }

  /** The number of messages and timers that loyal nodes have created. */
  get eventCount(): number {
    return this.nextOrder;
  }

  /** The time until which nothing changes. */
  get nextTime(): number {
    return this.queue.at(-1)?.time ?? this.now;
  }

  countSteps(node: number): number {
    return this.stepsByNode[node] as number;
  }

  /** Returns the time at which one of the system's own delays ends, if it begins now and lasts `length` ms. */
  findEnd(length: number, delay: number | Delay): number {
    return this.delays.add(this.now, length, delay);
  }

  /** Runs an action of the controller. It must be later than any event that has happened, or the run cannot be repeated. */
  at(time: number, action: () => void): void {
    this.insert({ time, rank: this.nextRank++, item: action });
  }

  /** Like `at`, but after the events at that time. The action must not step a loyal node. */
  after(time: number, action: () => void): void {
    this.insert({ time, rank: this.nextRank++ - 2 * FIRST_ACTION_RANK, item: action });
  }

  deliverAt(time: number, event: TimedEvent): void {
    this.insert({ time, rank: event.order, item: event });
  }

  fireAfter(length: number, event: TimedEvent): void {
    if (length !== event.pending.delay) this.choices.push({ choice: 'timer', event, length });
    this.deliverAt(this.findEnd(length, event.pending.delay ?? length), event);
  }

  lose(event: TimedEvent): void {
    this.choices.push({ choice: 'lose', event });
    this.execution.lose(event.pending);
    this.stampMoves();
  }

  /** The controller then gets the copy to place. */
  duplicate(event: TimedEvent): void {
    this.choices.push({ choice: 'duplicate', event });
    this.execution.duplicate(event.pending);
    this.stampMoves();
    this.controller.place(this.created.pop() as TimedEvent);
  }

  /** Delivers a traitor's message at once. */
  lie(lie: AddressedEvent): void {
    const { execution } = this;
    const { node } = lie.kind;
    if (!execution.isUp(node) || execution.mustStart(node)) return;
    this.hasLies = true;
    this.traitorSteps += 1;
    this.choices.push({ choice: 'lie', time: this.now, lie });
    this.step(node, () => execution.happen(execution.lie(lie) as Pending));
    this.controller.observe?.(lie);
  }

  /** Takes at most one step. Returns false if the run has come to rest. */
  advance(): boolean {
    const { queue, controller } = this;
    controller.prepare?.(queue.length === 0);
    const entry = queue.pop();
    if (entry === undefined) return false;
    const { time, item } = entry;
    if (typeof item === 'function') {
      this.now = time;
      item();
    } else if (item.pending.isLive) {
      this.now = time;
      if (controller.admit?.(item) !== false) this.happen(item);
    }
    return true;
  }

  chooseFace(toss: Toss): number {
    const node = this.arena.actor;
    const face = this.controller.chooseFace(node, toss);
    this.faces[node]?.push(face);
    return face;
  }

  schedule(pending: Pending): void {
    const { kind } = pending.event;
    const ordinal = this.counts.get(kind) ?? 0;
    this.counts.set(kind, ordinal + 1);
    const event = { pending, created: this.now, order: this.nextOrder++, ordinal };
    this.created.push(event);
    if (pending.delay === null) this.sent.push(pending.event);
    if (this.system.network.fifo) this.inFlight.set(pending, event);
  }

  private happen(event: TimedEvent): void {
    const { execution } = this;
    const { pending } = event;
    if (pending.delay === null) {
      const [oldest = pending] = this.system.network.fifo ? execution.listLink(pending.event) : [];
      if (oldest !== pending) {
        // An older message on a FIFO channel goes first.
        this.deliverAt(this.now, event);
        this.happen(this.inFlight.get(oldest) as TimedEvent);
        return;
      }
      this.choices.push({ choice: 'arrive', event, time: this.now });
      this.traitorSteps += Number(this.cast.traitors.includes(pending.event.kind.node));
    }
    this.step(pending.event.kind.node, () => execution.happen(pending));
    this.controller.observe?.(pending.event);
  }

  private step(node: number, move: () => void): void {
    const { execution, controller } = this;
    const before = execution.locals[node] as Local;
    try {
      this.arena.act(node, move);
    } finally {
      this.stampMoves();
    }
    const events = this.created;
    this.created = [];
    this.stepsByNode[node] = this.countSteps(node) + 1;
    const crash = execution.isUp(node) ? controller.chooseCrash(node, events) : null;
    if (crash !== null)
      this.crash(this.canCutShort(node, before) ? crash : { ...crash, unreached: [] }, events);
    for (const event of events) if (event.pending.isLive) controller.place(event);
  }

  /**
   * Whether a crash can keep the messages of the step just taken from leaving. The step's decision stands, and a synchronous
   * protocol may rely on having sent everything before it. With any other timing, those messages could as well be slow.
   */
  private canCutShort(node: number, before: Local): boolean {
    const { arena, execution } = this;
    if (arena.problem.rules.crashBetweenSteps) return false;
    const hasDecided = ({ decisions }: Local): boolean => decisions.length > before.decisions.length;
    if (arena.model.timing !== 'synchronous' || !hasDecided(execution.locals[node] as Local)) return true;
    const step = localStep(this.system, node, before, (execution.trace.at(-1) as TracedMove).event.event);
    return hasDecided(step.after) && countSendsBeforeDecision(step, node) === 0;
  }

  private crash(crash: Crash, events: readonly TimedEvent[]): void {
    const { execution } = this;
    const { node, unreached, downtime } = crash;
    this.choices.push(crash);
    for (const { pending } of events)
      if (pending.delay === null && unreached.includes(pending.event.kind.node))
        execution.leaveUnsent(pending);
    execution.control('crash', node);
    this.stampMoves();
    this.faultyUntil = Math.max(this.faultyUntil, this.now + (downtime ?? 0));
    if (downtime !== null)
      this.at(this.now + downtime, () => this.step(node, () => execution.control('recover', node)));
  }

  private stampMoves(): void {
    while (this.times.length < this.execution.trace.length) this.times.push(this.now);
  }

  private insert(entry: Entry): void {
    const { queue } = this;
    let low = 0;
    let high = queue.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const { time, rank } = queue[middle] as Entry;
      if (time > entry.time || (time === entry.time && rank > entry.rank)) low = middle + 1;
      else high = middle;
    }
    if (low === queue.length) queue.push(entry);
    else queue.splice(low, 0, entry);
  }
}

export type Message = { readonly type: string; readonly [field: string]: Value };

/** Returns the message of an event that is known to be one. */
export const getMessage = ({ event }: AddressedEvent): Message =>
  (event as unknown as { message: Message }).message;
