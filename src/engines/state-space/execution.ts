/*
 * An `Execution` is one run of a system, changed in place by moves (`moves.ts`). It has no clock and no policy, and
 * does not check that a move is enabled. Its owner, such as `fuzz` or the shrinker, picks each move. A `Driver`
 * supplies the results of tosses, and hears of each new message and timer. The steps are those of `localStep`, through
 * `transition-cache.ts`.
 *
 * Each move has a *tag*, and a message's *cause* is the tag of the move that sent it. If the move with tag 4 sends a
 * message, the move that delivers it has the cause 4. That helps the shrinker to find the message again after deleting
 * earlier moves has changed its contents.
 */

import type { Effect, Toss } from '../../model/event.js';
import type { End } from '../../model/system.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import type { Move } from './moves.js';
import type { AddressedEvent, CachedLocal, TransitionCache } from './transition-cache.js';

export type TimerDelay = Extract<Effect, { action: 'setTimer' }>['delay'];

/** A message in flight or a running timer. */
export interface Pending {
  readonly event: AddressedEvent;
  /** The `tag` of the move that sent it. */
  readonly cause: number;
  /** The length of a timer; null for a message. */
  readonly delay: TimerDelay | null;
  /** False once it has happened, or has been lost, cancelled or set again. */
  isLive: boolean;
}

/** A move that an execution has made. */
export interface TracedMove {
  readonly move: Move['move'];
  readonly event: AddressedEvent;
  /** Identifies the move, even after earlier ones have been removed. */
  readonly tag: number;
  /** The `cause` of its message, or −1. */
  readonly cause: number;
  /** The position of its message among those in flight on the link. */
  readonly place: number;
  faces: number[] | null;
  /** Present for the loss of a message that never left its crashed sender. */
  unsent?: true;
}

/** Makes the choices that the moves leave open, and hears of new events. */
export interface Driver {
  chooseFace(toss: Toss, index: number): number;
  schedule(pending: Pending): void;
}

const NO_MESSAGES: readonly Pending[] = [];

export class Execution {
  readonly cache: TransitionCache;
  readonly locals: CachedLocal[];
  /** The moves so far. One whose handler threw is the last. */
  readonly trace: TracedMove[] = [];
  /** The running timers, and the messages in flight on each link, oldest first. */
  readonly timers = new Map<AddressedEvent, Pending>();
  readonly links = new Map<number, Pending[]>();
  driver: Driver;
  /** The tag of the next move. */
  tag = 0;
  /** The number of events at nodes. */
  steps = 0;
  /** Whether a local state has changed since the caller reset this flag. */
  hasChanged = true;
  /** The number of steps in which a node has decided, crashed or recovered. */
  outcomeChanges = 0;
  /** If not null, the next steps are verified, and handlers that depend on key order are added to it. */
  keyOrder: Set<string> | null = null;

  /** @param variants the variant of the cache's system that each node belongs to */
  constructor(cache: TransitionCache, driver: Driver, variants?: readonly number[]) {
    this.cache = cache;
    this.driver = driver;
    this.locals = cache.begin(variants);
  }

  /** What properties see. */
  end(): End {
    return { nodes: this.locals.map((local) => local.end) };
  }

  /** Counts the loyal nodes that have decided. */
  countDeciders(): number {
    let count = 0;
    for (const { decisions, end } of this.locals) if (decisions.length > 0 && !end.byzantine) count += 1;
    return count;
  }

  isUp(node: number): boolean {
    return (this.locals[node] as CachedLocal).up;
  }

  /** Whether a node has yet to start. Its messages wait until then. */
  mustStart(node: number): boolean {
    const { up, started } = this.locals[node] as CachedLocal;
    return up && !started;
  }

  /** The messages in flight on the link of a message, oldest first. */
  listLink({ kind }: AddressedEvent): readonly Pending[] {
    return this.links.get(kind.from * this.locals.length + kind.node) ?? NO_MESSAGES;
  }

  listPending(): Pending[] {
    const all = [...this.timers.values()];
    for (const link of this.links.values()) for (const message of link) all.push(message);
    return all;
  }

  /** Starts, crashes or recovers a node. */
  control(move: 'start' | 'crash' | 'recover', node: number): void {
    const event = this.cache.events.control(node, move);
    if (move === 'crash') {
      for (const timer of this.timers.keys()) if (timer.kind.node === node) this.stopTimer(timer);
    }
    this.handle(this.record(move, event, -1, 0));
  }

  /** Delivers a message or fires a timer. */
  happen(pending: Pending): void {
    const { event, cause, delay } = pending;
    if (delay === null) this.remove(pending);
    else this.stopTimer(event);
    this.handle(this.record(delay === null ? 'deliver' : 'timer', event, cause, 0));
  }

  lose(message: Pending): void {
    this.record('lose', message.event, message.cause, this.remove(message));
  }

  /** Drops a message that had not left its sender at the moment of its crash. */
  leaveUnsent(message: Pending): void {
    this.record('lose', message.event, message.cause, this.remove(message)).unsent = true;
  }

  /** The copy directly follows the original. */
  duplicate(message: Pending): void {
    const { event, cause } = message;
    const link = this.listLink(event) as Pending[];
    const place = link.indexOf(message);
    const copy = { event, cause, delay: null, isLive: true };
    link.splice(place + 1, 0, copy);
    this.record('duplicate', event, cause, place);
    this.driver.schedule(copy);
  }

  /** Sends a message for a Byzantine node. Returns null, and does nothing, if the same one is in flight. */
  lie(event: AddressedEvent): Pending | null {
    if (this.listLink(event).some((message) => message.event === event)) return null;
    return this.send(event, this.record('lie', event, -1, 0).tag);
  }

  private record(move: Move['move'], event: AddressedEvent, cause: number, place: number): TracedMove {
    const traced = { move, event, tag: this.tag++, cause, place, faces: null };
    this.trace.push(traced);
    return traced;
  }

  /** Takes a step, and then one for each of its tosses, in order. */
  private handle(move: TracedMove): void {
    this.steps += 1;
    const tosses = this.step(move.event, move.tag, null);
    if (tosses === null) return;
    move.faces = [];
    for (const toss of tosses) {
      const { node } = move.event.kind;
      if (move.faces.length === MAX_TOSSES) throw createTossLoopError(node, toss);
      const face = this.driver.chooseFace(toss, move.faces.length);
      move.faces.push(face);
      this.step(this.cache.events.face(node, toss.name, face), move.tag, tosses);
    }
  }

  /** Returns `tosses` with those of this step appended. */
  private step(event: AddressedEvent, tag: number, tosses: Toss[] | null): Toss[] | null {
    const { kind } = event;
    const before = this.locals[kind.node] as CachedLocal;
    const { after, effects, targets, selfKinds } =
      this.keyOrder === null
        ? this.cache.step(before, event)
        : this.cache.verify(before, event, this.keyOrder);
    // A node that is down or a traitor runs no handler of the protocol. One that recovers without having started runs `start`.
    if (!before.started) this.cache.events.control(kind.node, 'start').kind.wasHandled ||= after.started;
    else if (after.up && !after.end.byzantine) kind.wasHandled = true;
    for (const self of selfKinds) self.wasHandled = self.wasSent = true;
    this.hasChanged ||= after !== before;
    if (after.decisions.length !== before.decisions.length || after.up !== before.up)
      this.outcomeChanges += 1;
    this.locals[kind.node] = after;
    for (let i = 0; i < effects.length; i++) {
      const effect = effects[i] as Effect;
      const target = targets[i] as AddressedEvent;
      if (effect.action === 'send') {
        target.kind.wasSent = true;
        this.driver.schedule(this.send(target, tag));
      } else if (effect.action === 'setTimer') this.startTimer(target, tag, effect.delay);
      else if (effect.action === 'cancelTimer') this.stopTimer(target);
      else {
        tosses ??= [];
        tosses.push(effect);
      }
    }
    return tosses;
  }

  private send(event: AddressedEvent, cause: number): Pending {
    const message = { event, cause, delay: null, isLive: true };
    const link = this.listLink(event);
    if (link === NO_MESSAGES)
      this.links.set(event.kind.from * this.locals.length + event.kind.node, [message]);
    else (link as Pending[]).push(message);
    return message;
  }

  /** Returns the position that the message had on its link. */
  private remove(message: Pending): number {
    const link = this.listLink(message.event) as Pending[];
    const place = link.indexOf(message);
    for (let i = place + 1; i < link.length; i++) link[i - 1] = link[i] as Pending;
    link.pop();
    message.isLive = false;
    return place;
  }

  private startTimer(event: AddressedEvent, cause: number, delay: TimerDelay): void {
    const running = this.timers.get(event);
    if (running !== undefined) running.isLive = false;
    const timer = { event, cause, delay, isLive: true };
    this.timers.set(event, timer);
    this.driver.schedule(timer);
  }

  private stopTimer(event: AddressedEvent): void {
    const running = this.timers.get(event);
    if (running === undefined) return;
    running.isLive = false;
    this.timers.delete(event);
  }
}

/** The limit on tosses in one step, which guards against infinite loops. */
const MAX_TOSSES = 10_000;

const createTossLoopError = (node: number, { name }: Toss): ProtocolError =>
  new ProtocolError(
    node,
    `toss ${name}`,
    `tossed more than ${MAX_TOSSES} times in one step, which looks like an infinite loop. Add a condition that stops it, or use a timer.`,
  );

/** Converts a trace to the moves that `replay` takes. */
export function toMoves(trace: readonly TracedMove[], isFifo: boolean): Move[] {
  return trace.map(({ move, event: { kind, event }, place, faces, unsent }) => {
    const tossed = faces === null ? {} : { faces };
    if (event.event === 'timer') return { move, node: kind.node, name: event.name, ...tossed } as Move;
    if (event.event !== 'message') return { move, node: kind.node, ...tossed } as Move;
    const position = isFifo && (move === 'lose' || move === 'duplicate') ? { place } : {};
    return {
      move,
      from: event.from,
      to: kind.node,
      message: event.message,
      ...position,
      ...tossed,
      ...(unsent && { unsent }),
    } as Move;
  });
}
