/*
 * Describes what each single node can do, for the searches that visit every state, such as `explore`. They combine
 * these *local* transitions into global ones, as `successors.ts` does. A global state is then only a few integers: the
 * numbers that `Behaviour` gives to local states and to *pending events*, which are messages in flight and running
 * timers.
 *
 * There is no time or chance here: a timer has no length, and a toss branches. If a handler tosses a coin and sends the
 * result, its event has two transitions, one with `faces: [0]` and one with `faces: [1]`, and each has its own message
 * in `sends`.
 */

import { type Effect, isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { type HandlerCall, type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { freezeCanonical } from '../../model/values/freeze-canonical.js';
import { WRAPPER_DEPTH } from '../../model/values/value.js';
import { buildEnd } from '../properties/end-state.js';
import { evaluatePredicate, type Predicate } from '../properties/properties.js';
import { checkTossSides } from '../random/unsupported-randomness.js';
import type { Activity } from './handler-activity.js';
import { initialLocals } from './initial-local-states.js';
import { Interner, serializeLocal } from './interner.js';

/** A message in flight or a running timer. */
export interface PendingEvent {
  /** The node that will handle it. */
  readonly node: number;
  readonly event: Extract<NodeEvent, { event: 'message' | 'timer' }>;
}

export const isMessage = ({ event }: PendingEvent): boolean => event.event === 'message';

/** One outcome of an event at a node: its next local state, and the changes to the pending events. */
export interface LocalTransition {
  readonly next: number;
  /** The messages sent, with repetitions. */
  readonly sends: readonly number[];
  /** The timers set, and the timers cancelled. */
  readonly runs: readonly number[];
  readonly stops: readonly number[];
  /** The outcomes of the tosses, in order. */
  readonly faces: readonly number[];
  /** The handler calls that were new to the activity when the transition was computed; usually none. */
  readonly calls: readonly HandlerCall[];
}

const NO_CALLS: readonly HandlerCall[] = [];

/** Events that are never pending have negative numbers. */
export const START = -1;
export const CRASH = -2;
export const RECOVER = -3;

const NODE_EVENTS: { readonly [event: number]: NodeEvent } = {
  [START]: { event: 'start' },
  [CRASH]: { event: 'crash' },
  [RECOVER]: { event: 'recover' },
};

/**
 * Interns local states (from 1, per node) and pending events (from 0), and caches the transitions between them, so
 * each distinct local step is computed once.
 */
export class Behaviour {
  readonly system: System;
  /** For each node, its local states by number. Number 0 is unused. */
  readonly locals: readonly Local[][];
  readonly pendingEvents: PendingEvent[] = [];
  /** The initial local state of each node. */
  readonly beginning: readonly number[];
  /** Undefined unless the network is FIFO. */
  readonly channels: Channels | undefined;
  /**
   * Whether interchangeable nodes number their local states identically, and those states mention none of these
   * nodes.
   */
  hasAnonymousLocals = true;
  /** For each node, the timers seen so far. A crash cancels them. */
  readonly timers: readonly number[][];
  /** The number of interned local states and pending events. */
  size = 0;
  /** The handler activity of the recorded transitions, if requested, and the pending events that they created. */
  readonly activity: Activity | undefined;
  readonly scheduled = new Set<number>();
  private readonly localNumbers: readonly Interner<number>[];
  private readonly pendingNumbers = new Interner<number>();
  /** The cached transitions, by node, local state and event. */
  private readonly known: readonly Map<number, readonly LocalTransition[] | null>[][];

  constructor(system: System, activity?: Activity) {
    this.activity = activity;
    this.system = system;
    this.channels = system.network.fifo ? new Channels(this.pendingEvents) : undefined;
    this.locals = Array.from({ length: system.nodes }, () => [UNSTARTED]);
    this.timers = this.locals.map(() => []);
    this.localNumbers = this.locals.map(() => new Interner());
    this.known = this.locals.map(() => []);
    this.beginning = initialLocals(system, activity).map((local, node) => this.local(node, local));
  }

  /** Looks up one local state per node. */
  localStates(locals: readonly number[]): Local[] {
    return locals.map((local, node) => this.locals[node]?.[local] as Local);
  }

  /**
   * Returns the outcomes of an event in a local state: several if the node tosses, or null if the event is not
   * enabled.
   *
   * @param event the number of a pending event, {@link START}, {@link CRASH} or {@link RECOVER}
   * @throws ProtocolError if a handler breaks a rule
   */
  changes(node: number, local: number, event: number): readonly LocalTransition[] | null {
    const row = this.known[node] as Map<number, readonly LocalTransition[] | null>[];
    row[local] ??= new Map();
    const known = row[local];
    let changes = known.get(event);
    if (changes === undefined) {
      changes = this.computeTransitions(node, (this.locals[node] as Local[])[local] as Local, event);
      known.set(event, changes);
    }
    return changes;
  }

  /**
   * Records that the search took a transition. Computing one is not enough, since the walks that number the
   * events compute some that it never takes.
   */
  record(node: number, { calls, sends, runs }: LocalTransition): void {
    for (const call of calls) this.activity?.record(node, call);
    for (const pending of sends) this.scheduled.add(pending);
    for (const pending of runs) this.scheduled.add(pending);
  }

  /** Tests whether recording a transition would add anything. */
  isNew(node: number, { calls, sends, runs }: LocalTransition): boolean {
    return (
      this.keepNew(node, calls).length > 0 ||
      [...sends, ...runs].some((pending) => !this.scheduled.has(pending))
    );
  }

  /** Keeping every call would take much memory in a search with many local states. */
  private keepNew(node: number, calls: readonly HandlerCall[]): readonly HandlerCall[] {
    for (const call of calls) if (this.activity?.isNew(node, call)) return calls;
    return NO_CALLS;
  }

  /** Lists all arguments that `changes` has been called with. */
  *listCached(): Generator<{ readonly node: number; readonly local: number; readonly event: number }> {
    for (const [node, rows] of this.known.entries()) {
      for (const [local, row] of rows.entries()) {
        for (const event of row?.keys() ?? []) yield { node, local, event };
      }
    }
  }

  private computeTransitions(node: number, before: Local, event: number): readonly LocalTransition[] | null {
    if (!isEnabled(before, event)) return null;
    const what = NODE_EVENTS[event] ?? (this.pendingEvents[event] as PendingEvent).event;
    const step = localStep(this.system, node, before, what);
    const { after, effects } = step;
    const calls = this.keepNew(node, step.calls);
    // Fast path: most events have no effects.
    if (effects.length === 0)
      return [{ next: this.local(node, after), sends: [], runs: [], stops: [], faces: [], calls }];
    return this.applyEffects(node, after, {
      effects,
      sends: [],
      timers: new Map(),
      faces: [],
      calls,
    });
  }

  /** Applies the effects in order, and branches on every possible outcome of each toss. */
  protected applyEffects(node: number, after: Local, partial: PartialStep): readonly LocalTransition[] {
    const sends = [...partial.sends];
    const timers = new Map(partial.timers);
    const tosses: Toss[] = [];
    for (const effect of partial.effects) {
      if (effect.action === 'toss') tosses.push(effect);
      else if (effect.action === 'send') {
        const { to, message } = effect;
        sends.push(this.pending({ node: to, event: { event: 'message', from: node, message } }));
      } else {
        const { name } = effect;
        const timer = this.pending({ node, event: { event: 'timer', name } });
        timers.set(timer, effect.action === 'setTimer');
      }
    }
    const [first, ...others] = tosses;
    if (first === undefined) {
      const running = (wanted: boolean) =>
        [...timers].flatMap(([timer, runs]) => (runs === wanted ? timer : []));
      const next = this.local(node, after);
      return [
        {
          next,
          sends,
          runs: running(true),
          stops: running(false),
          faces: partial.faces,
          calls: partial.calls,
        },
      ];
    }
    checkTossSides('explore looks at every face of a toss', node, first);
    const faces = Array.from({ length: first.sides }, (_, face) => face);
    return faces
      .filter((face) => isPossibleFace(first, face))
      .flatMap((face) => {
        const step = localStep(this.system, node, after, { event: 'toss', name: first.name, face });
        const effects = [...others, ...step.effects];
        const calls = this.keepNew(node, [...partial.calls, ...step.calls]);
        return this.applyEffects(node, step.after, {
          effects,
          sends,
          timers,
          faces: [...partial.faces, face],
          calls,
        });
      });
  }

  /** Interns a local state and returns its number. */
  local(node: number, local: Local): number {
    const numbers = this.localNumbers[node] as Interner<number>;
    const { decisions, started, state, up } = local;
    // The keys are already in canonical order.
    const canonical = freezeCanonical(
      { decisions, started, state, up },
      'local',
      WRAPPER_DEPTH,
    ) as unknown as Local;
    return numbers.intern(serializeLocal(canonical), () => {
      this.size += 1;
      return (this.locals[node] as Local[]).push(canonical) - 1;
    });
  }

  /** Interns a pending event and returns its number. */
  pending(pending: PendingEvent): number {
    const canonical = freezeCanonical(pending, 'a pending event', WRAPPER_DEPTH);
    return this.pendingNumbers.intern(JSON.stringify(canonical), () => {
      const number = this.pendingEvents.push(canonical as unknown as PendingEvent) - 1;
      this.size += 1;
      if (pending.event.event === 'timer') this.timers[pending.node]?.push(number);
      return number;
    });
  }
}

/** A local step whose remaining effects have not been applied yet. */
export interface PartialStep {
  readonly effects: readonly Effect[];
  readonly sends: readonly number[];
  readonly timers: ReadonlyMap<number, boolean>;
  readonly faces: readonly number[];
  readonly calls: readonly HandlerCall[];
}

function isEnabled({ up, started }: Local, event: number): boolean {
  switch (event) {
    case START:
      return up && !started;
    case CRASH:
      return up;
    case RECOVER:
      return !up;
    default:
      // A message waits until its receiver has started. A crashed receiver ignores it.
      return started || !up;
  }
}

/**
 * Interns the contents of FIFO channels. Each sequence of messages gets a number within its channel; 0 is the empty
 * sequence.
 */
export class Channels {
  /** The receiver of each channel. */
  readonly receivers: number[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly channelOf: number[] = [];
  private readonly pendingEvents: readonly PendingEvent[];
  /** For each channel, its contents by number and their numbers by key. */
  private readonly contents: (readonly number[])[][] = [];
  private readonly known: Map<string, number>[] = [];

  constructor(pendingEvents: readonly PendingEvent[]) {
    this.pendingEvents = pendingEvents;
  }

  /** Returns the channel that carries a message. */
  of(pending: number): number {
    this.channelOf[pending] ??= this.findChannel(pending);
    return this.channelOf[pending];
  }

  private findChannel(pending: number): number {
    const { node, event } = this.pendingEvents[pending] as PendingEvent & {
      event: { readonly from: number };
    };
    const key = `${event.from} ${node}`;
    let channel = this.numbers.get(key);
    if (channel === undefined) {
      channel = this.receivers.length;
      this.numbers.set(key, channel);
      this.receivers.push(node);
      this.contents.push([[]]);
      this.known.push(new Map([['', 0]]));
    }
    return channel;
  }

  /** Returns the content after appending a message. */
  with(channel: number, content: number, pending: number): number {
    return this.numberOf(channel, [...this.content(channel, content), pending]);
  }

  /** Returns the oldest message. */
  head(channel: number, content: number): number {
    return this.content(channel, content)[0] as number;
  }

  /** Returns the content without its oldest message. */
  rest(channel: number, content: number): number {
    return this.numberOf(channel, this.content(channel, content).slice(1));
  }

  /** Returns the largest number of copies of any one message. */
  copies(channel: number, content: number): number {
    const counts = new Map<number, number>();
    for (const pending of this.content(channel, content)) counts.set(pending, (counts.get(pending) ?? 0) + 1);
    return Math.max(0, ...counts.values());
  }

  /** Lists the distinct contents that losing one message, or duplicating it in place as `run` does, can produce. */
  afterFault(fault: 'lose' | 'duplicate', channel: number, content: number): number[] {
    const messages = this.content(channel, content);
    return messages.flatMap((pending, place) => {
      // Adjacent equal messages give the same result.
      if (pending === messages[place - 1]) return [];
      const after = fault === 'lose' ? messages.toSpliced(place, 1) : messages.toSpliced(place, 0, pending);
      return this.numberOf(channel, after);
    });
  }

  /** The number of distinct contents seen in each channel. */
  get sizes(): number[] {
    return this.contents.map(({ length }) => length);
  }

  /** Returns the messages of a content, oldest first. */
  content(channel: number, content: number): readonly number[] {
    return this.contents[channel]?.[content] as readonly number[];
  }

  private numberOf(channel: number, content: readonly number[]): number {
    const key = content.join();
    const known = this.known[channel] as Map<string, number>;
    let number = known.get(key);
    if (number === undefined) {
      number = known.size;
      known.set(key, number);
      this.contents[channel]?.push(content);
    }
    return number;
  }
}

/** Evaluates a predicate on local states that are given by their numbers in `behaviour`. */
export function evaluateOnLocals(
  predicate: Predicate,
  behaviour: Behaviour,
  locals: readonly number[],
): boolean {
  const { system } = behaviour;
  return evaluatePredicate(predicate, buildEnd(system, behaviour.localStates(locals)), system);
}
