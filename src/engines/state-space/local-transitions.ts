import { type Effect, isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { freezeCanonical } from '../../model/freeze-canonical.js';
import { type HandlerCall, type Local, localStep, UNSTARTED } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import { WRAPPER_DEPTH } from '../../model/value.js';
import { checkTossSides } from '../toss-limit.js';
import { Channels } from './fifo-channels.js';
import type { Activity } from './handler-activity.js';
import { initialLocals } from './initial-locals.js';
import type { PendingEvent } from './pending-event.js';

/** What a transition does, in numbers: the node's next local state, and how the pending events change. */
export interface LocalTransition {
  readonly next: number;
  /** The messages sent; one that was sent twice is there twice. */
  readonly sends: readonly number[];
  /** Timers that were set, and timers that were stopped. */
  readonly runs: readonly number[];
  readonly stops: readonly number[];
  /** The faces that the tosses showed, in order. */
  readonly faces: readonly number[];
  /** The handler calls that would have added to the activity when the change was computed; usually none. */
  readonly calls: readonly HandlerCall[];
}

const NO_CALLS: readonly HandlerCall[] = [];

/** The numbers of the events that are never pending; pending events have the numbers from 0 on. */
export const START = -1;
export const CRASH = -2;
export const RECOVER = -3;

const OTHERS: { readonly [event: number]: NodeEvent } = {
  [START]: { event: 'start' },
  [CRASH]: { event: 'crash' },
  [RECOVER]: { event: 'recover' },
};

/**
 * What the nodes of a system do, in numbers. Each node's local states are numbered from 1, pending events from 0. A
 * handler runs once for each distinct local step; after that its answer is looked up.
 */
export class Behaviour {
  readonly system: System;
  /** For each node its local states, by number. Number 0 is not used. */
  readonly locals: readonly Local[][];
  readonly pendingEvents: PendingEvent[] = [];
  /** The local states that a search begins in. */
  readonly beginning: readonly number[];
  /** The contents of the channels, where these are FIFO. */
  readonly channels: Channels | undefined;
  /**
   * Whether interchangeable nodes have the same numbers for the same local states, and these name none of the nodes.
   */
  alike = true;
  /** For each node the timers seen so far. They stop when it crashes. */
  readonly timers: readonly number[][];
  /** How many local states and pending events have a number. */
  size = 0;
  /** What happened in the recorded changes, if that is wanted, and the pending events that they created. */
  readonly activity: Activity | undefined;
  readonly scheduled = new Set<number>();
  private readonly localNumbers: readonly Map<string, number>[];
  private readonly pendingNumbers = new Map<string, number>();
  /** For each node and local state, what it does on each event seen so far. */
  private readonly known: readonly Map<number, readonly LocalTransition[] | null>[][];

  constructor(system: System, activity?: Activity) {
    this.activity = activity;
    this.system = system;
    this.channels = system.network.fifo ? new Channels(this.pendingEvents) : undefined;
    this.locals = Array.from({ length: system.nodes }, () => [UNSTARTED]);
    this.timers = this.locals.map(() => []);
    this.localNumbers = this.locals.map(() => new Map());
    this.known = this.locals.map(() => []);
    this.beginning = initialLocals(system, activity).map((local, node) => this.local(node, local));
  }

  /** The local states that have these numbers, one for each node. */
  localStates(locals: readonly number[]): Local[] {
    return locals.map((local, node) => this.locals[node]?.[local] as Local);
  }

  /**
   * What happens in a local state on an event: the number of a pending event, {@link START}, {@link CRASH} or
   * {@link RECOVER}. Several changes where tosses decide; null where the event cannot happen.
   *
   * @throws ProtocolError where a handler breaks a rule
   */
  changes(node: number, local: number, event: number): readonly LocalTransition[] | null {
    const row = this.known[node] as Map<number, readonly LocalTransition[] | null>[];
    row[local] ??= new Map();
    const known = row[local];
    let changes = known.get(event);
    if (changes === undefined) {
      changes = this.work(node, (this.locals[node] as Local[])[local] as Local, event);
      known.set(event, changes);
    }
    return changes;
  }

  /** Records that a search took a change. Computing one is not enough: scouting also computes some that no search takes. */
  record(node: number, { calls, sends, runs }: LocalTransition): void {
    for (const call of calls) this.activity?.record(node, call);
    for (const pending of sends) this.scheduled.add(pending);
    for (const pending of runs) this.scheduled.add(pending);
  }

  /** Whether recording a change would add anything. */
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

  /** All arguments that `changes` was called with so far. */
  *met(): Generator<{ readonly node: number; readonly local: number; readonly event: number }> {
    for (const [node, rows] of this.known.entries()) {
      for (const [local, row] of rows.entries()) {
        for (const event of row?.keys() ?? []) yield { node, local, event };
      }
    }
  }

  private work(node: number, before: Local, event: number): readonly LocalTransition[] | null {
    if (!canHappen(before, event)) return null;
    const what = OTHERS[event] ?? (this.pendingEvents[event] as PendingEvent).event;
    const step = localStep(this.system, node, before, what);
    const { after, effects } = step;
    const calls = this.keepNew(node, step.calls);
    // Most events are ignored, or only noted.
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

  /** Applies the effects in order, and branches at each toss into every face that it may show. */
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

  /** The number of a node's local state. */
  local(node: number, local: Local): number {
    const numbers = this.localNumbers[node] as Map<string, number>;
    const { decisions, started, state, up } = local;
    // In the order in which they are kept.
    const same = freezeCanonical({ decisions, started, state, up }, 'local', WRAPPER_DEPTH);
    const text = JSON.stringify(same);
    let number = numbers.get(text);
    if (number === undefined) {
      const locals = this.locals[node] as Local[];
      number = locals.length;
      locals.push(same as unknown as Local);
      numbers.set(text, number);
      this.size += 1;
    }
    return number;
  }

  /** The number of a pending event. */
  pending(pending: PendingEvent): number {
    const same = freezeCanonical(pending, 'a pending event', WRAPPER_DEPTH);
    const text = JSON.stringify(same);
    let number = this.pendingNumbers.get(text);
    if (number === undefined) {
      number = this.pendingEvents.length;
      this.pendingEvents.push(same as unknown as PendingEvent);
      this.pendingNumbers.set(text, number);
      this.size += 1;
      if (pending.event.event === 'timer') this.timers[pending.node]?.push(number);
    }
    return number;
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

function canHappen({ up, started }: Local, event: number): boolean {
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
