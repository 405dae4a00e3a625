/*
 * The table of known steps that makes the simulator and `solve` fast. A *step* gives one node one event. Its result is
 * the node's next *local state* and its *effects*: the messages, timers and tosses that it asks for. To *intern* a
 * value is to give it a number, the same for equal values.
 *
 * The comment of `StepCache` gives the layout. For example, if local state 5 has `row[5] = 8`, and event 7 has
 * `column[7] = 2`, their step is at `memo[10]`. If that is 3, the node moves to the local state `next[3]`. If the
 * effects of result 3 are `[9, ~0]`, the node sends the message that is event 9, and then applies `localEffects[0]`,
 * such as setting a timer.
 */

import type { Effect, NodeEvent } from '../../model/event.js';
import { type RandomDelay, serializeDelay } from '../../model/network.js';
import { findKeyOrderHandlers, type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import { chargeHeap } from '../../model/step/step-limits.js';
import type { System } from '../../model/system.js';
import { Interner, serializeLocal } from '../state-space/interner.js';

/** An effect other than sending, with its events interned. */
export type LocalEffect =
  | { readonly action: 'setTimer'; readonly timer: number; readonly delay: number }
  | {
      readonly action: 'setRandomTimer';
      readonly timer: number;
      readonly name: string;
      readonly delay: RandomDelay;
    }
  | { readonly action: 'cancelTimer'; readonly timer: number }
  | TossEffect;

export interface TossEffect {
  readonly action: 'toss';
  readonly node: number;
  readonly name: string;
  readonly sides: number;
  /** The probability that a flip shows 1; undefined for a toss with equally likely sides. */
  readonly chance: number | undefined;
  /** The event number of each result that has occurred so far. */
  readonly faces: Map<number, number>;
}

/** The kinds of event that the simulation tells apart. Comparing integers is faster than reading the event's object. */
export const OTHER = 0;
export const MESSAGE = 1;
export const TIMER = 2;
export const CRASH = 3;

/** The approximate size of an event with a small message, in values. */
const EVENT_SIZE = 32;

const KINDS = { message: MESSAGE, timer: TIMER, crash: CRASH, start: OTHER, recover: OTHER, toss: OTHER };

/** Tests whether an entry of `StepCache.effects` sends a message. Otherwise it stands for a {@link LocalEffect}. */
export const isSend = (effect: number): boolean => effect >= 0;

/**
 * Memoizes a system's steps. Local states and events are interned as integers, and a step is computed once for each
 * distinct (node, input, state, event). Simulations of the same handlers may take turns with one cache: see {@link serve}.
 *
 * The simulation and the solver read the typed arrays directly:
 *
 * - `memo[row[local] + column[event]]` is the number of a result, or −1 for a miss. Row width is per node, so a
 *   leader's many events do not widen its followers' rows.
 * - `next[result]` is the local state after the step.
 * - `effects[effectsFrom[result]]` up to `effects[effectsFrom[result + 1]]` are its effects: the event number of a
 *   message to send, or `~i` for `localEffects[i]`.
 */
export class StepCache {
  readonly locals: Local[] = [];
  readonly events: NodeEvent[] = [];
  readonly localEffects: LocalEffect[] = [];
  // The types are written out, since a cell's compiler does not know Int32Array<ArrayBuffer>, which TypeScript 7 infers.

  /** The node that an event happens to. */
  to: Int32Array = new Int32Array(64);
  /** An event's kind, such as {@link MESSAGE}. */
  kind: Int32Array = new Int32Array(64);
  /** The number of items in a message, once the simulation has counted them. Otherwise 0. */
  items: Int32Array = new Int32Array(64);
  /** The index of an event among those of its node. */
  column: Int32Array = new Int32Array(64);
  /** Where a local state's row begins in `memo`. */
  row: Int32Array = new Int32Array(64);
  memo: Int32Array = new Int32Array(512).fill(-1);
  next: Int32Array = new Int32Array(64);
  effectsFrom: Int32Array = new Int32Array(65);
  effects: Int32Array = new Int32Array(256);
  /** By result, the handlers that depend on key order; null as long as there are none. */
  keyOrder: Map<number, readonly string[]> | null = null;

  /** Set once a simulation has given up on the cache, so that no other begins with it. */
  isRetired = false;

  private system: System;
  /** For each node of `system`, a number for all that its handlers depend on besides their state and event. */
  private selves: readonly number[];
  private readonly selfNumbers = new Map<string, number>();
  private readonly maxCells: number;
  private readonly step: typeof localStep;
  private readonly localNumbers = new Interner<number>();
  private readonly eventNumbers = new Interner<number>();
  private readonly localEffectNumbers = new Interner<number>();
  /** Each node's column count, row width and local states. */
  private readonly columns: Int32Array;
  private readonly widths: Int32Array;
  private readonly localsOf: readonly number[][];
  private cells = 0;
  private results = 0;
  /** Where the effects of the next result end. */
  private end = 0;

  /**
   * @param maxCells the size of `memo` at which {@link full} becomes true
   * @param step executes a step; callers that have their own cache replace it
   */
  constructor(system: System, maxCells: number = 1 << 24, step = localStep) {
    this.step = step;
    this.system = system;
    this.selves = this.numberSelves();
    this.maxCells = maxCells;
    // Column 0 is shared by all uncached messages, and always misses.
    this.columns = new Int32Array(system.nodes).fill(1);
    this.widths = new Int32Array(system.nodes).fill(4);
    this.localsOf = Array.from({ length: system.nodes }, () => []);
  }

  /** Whether the cache has reached its size limit and should be replaced. */
  get full(): boolean {
    return this.cells > this.maxCells || this.results > this.maxCells || this.events.length > this.maxCells;
  }

  /** Switches to a system that differs at most in its loss, its inputs and its silenced nodes. The known steps stay valid. */
  serve(system: System): void {
    if (system === this.system) return;
    this.system = system;
    this.selves = this.numberSelves();
  }

  private numberSelves(): number[] {
    const { system, selfNumbers } = this;
    return system.roles.map((_, node) => {
      const key = JSON.stringify([node, system.inputs[node], node in system.faults.byzantine]);
      if (!selfNumbers.has(key)) selfNumbers.set(key, selfNumbers.size);
      return selfNumbers.get(key) as number;
    });
  }

  /** Interns a node's local state. */
  local(node: number, local: Local): number {
    const key = `${this.selves[node]}:${serializeLocal(local)}`;
    return this.localNumbers.intern(key, () => this.newLocal(node, Object.freeze(local)));
  }

  /** Lists each node's local states in order of discovery. */
  statesByNode(): Local[][] {
    return this.localsOf.map((numbers) => numbers.map((number) => this.locals[number] as Local));
  }

  /** Interns the state of a node that has not started. */
  unstarted(node: number): number {
    return this.local(node, UNSTARTED);
  }

  /** Allocates a number for a local state without interning it. */
  newLocal(node: number, local: Local): number {
    const number = this.locals.length;
    this.locals.push(local);
    this.localsOf[node]?.push(number);
    if (number >= this.row.length) this.row = grow(this.row, number * 2, 0);
    this.row[number] = this.newRow(this.widths[node] as number);
    return number;
  }

  /** Interns an event at a node. */
  event(node: number, event: NodeEvent): number {
    return this.eventNumbers.intern(`${node}:${JSON.stringify(event)}`, () => {
      const number = this.newEvent(node, Object.freeze(event));
      const column = this.columns[node] as number;
      this.column[number] = column;
      this.columns[node] = column + 1;
      if (column >= (this.widths[node] as number)) this.widen(node);
      return number;
    });
  }

  /** Allocates a number for an event without interning it. It has no column, so its results are not cached. */
  newEvent(node: number, event: NodeEvent): number {
    chargeHeap(EVENT_SIZE);
    const number = this.events.length;
    this.events.push(event);
    if (number >= this.to.length) {
      this.to = grow(this.to, number * 2, 0);
      this.kind = grow(this.kind, number * 2, 0);
      this.items = grow(this.items, number * 2, 0);
      this.column = grow(this.column, number * 2, 0);
    }
    this.to[number] = node;
    this.kind[number] = KINDS[event.event];
    return number;
  }

  isUncached(event: number): boolean {
    return this.column[event] === 0;
  }

  /** Interns the event that delivers a toss result. */
  face({ node, name, faces }: TossEffect, face: number): number {
    const event = faces.get(face) ?? this.event(node, { event: 'toss', name, face });
    faces.set(face, event);
    return event;
  }

  /** Returns the number of a step's result, or −1 if it is not cached. */
  lookUp(local: number, event: number): number {
    return this.memo[(this.row[local] as number) + (this.column[event] as number)] as number;
  }

  /** Decodes an entry of `effects` that is not a send. */
  localEffect(effect: number): LocalEffect {
    return this.localEffects[~effect] as LocalEffect;
  }

  /** Executes a step, caches it, and returns the number of its result. */
  fill(node: number, local: number, event: number): number {
    const before = this.locals[local] as Local;
    const step = this.step(this.system, node, before, this.events[event] as NodeEvent);
    const { effects, after } = step;
    this.openResult();
    for (const effect of effects) {
      this.addEffect(
        effect.action === 'send'
          ? this.event(effect.to, { event: 'message', from: node, message: effect.message })
          : ~this.internLocalEffect(node, effect),
      );
    }
    const result = this.closeResult(this.local(node, after));
    this.memo[(this.row[local] as number) + (this.column[event] as number)] = result;
    const handlers = findKeyOrderHandlers(step);
    if (handlers.length > 0) this.keyOrder = (this.keyOrder ?? new Map()).set(result, handlers);
    this.results++;
    return result;
  }

  /** Begins the next result, without effects. */
  openResult(): void {
    this.end = this.effectsFrom[this.results] as number;
  }

  /** @param effect the number of a message's event, or `~i` for `localEffects[i]` */
  addEffect(effect: number): void {
    if (this.end === this.effects.length) this.effects = grow(this.effects, this.end * 2, 0);
    this.effects[this.end++] = effect;
  }

  /** Completes the open result and returns its number. Unless `fill` caches it, the next result overwrites it. */
  closeResult(after: number): number {
    const result = this.results;
    if (result + 2 > this.effectsFrom.length) {
      this.next = grow(this.next, result * 2, 0);
      this.effectsFrom = grow(this.effectsFrom, result * 2 + 1, 0);
    }
    this.next[result] = after;
    this.effectsFrom[result + 1] = this.end;
    return result;
  }

  private internLocalEffect(node: number, effect: Exclude<Effect, { readonly action: 'send' }>): number {
    const key = `${node}:${effect.action}:${formatDetails(effect)}:${effect.name}`;
    return this.localEffectNumbers.intern(
      key,
      () => this.localEffects.push(this.createLocalEffect(node, effect)) - 1,
    );
  }

  private createLocalEffect(node: number, effect: Exclude<Effect, { readonly action: 'send' }>): LocalEffect {
    const { name } = effect;
    if (effect.action === 'toss') {
      return { action: 'toss', node, name, sides: effect.sides, chance: effect.chance, faces: new Map() };
    }
    const timer = this.event(node, { event: 'timer', name });
    if (effect.action === 'cancelTimer') return { action: 'cancelTimer', timer };
    const { delay } = effect;
    return typeof delay === 'number'
      ? { action: 'setTimer', timer, delay }
      : { action: 'setRandomTimer', timer, name, delay };
  }

  /** Allocates an empty row and returns its offset. */
  private newRow(width: number): number {
    const row = this.cells;
    this.cells += width;
    while (this.cells > this.memo.length) this.memo = grow(this.memo, this.memo.length * 2, -1);
    return row;
  }

  /**
   * Gives a node's local states rows twice as wide. The old rows are not reused: all of them together are smaller than
   * the new ones.
   */
  private widen(node: number): void {
    const width = this.widths[node] as number;
    this.widths[node] = 2 * width;
    for (const local of this.localsOf[node] ?? []) {
      const from = this.row[local] as number;
      const row = this.newRow(2 * width);
      this.memo.copyWithin(row, from, from + width);
      this.row[local] = row;
    }
  }
}

/** Formats what distinguishes two effects with the same action and name. */
function formatDetails(effect: Exclude<Effect, { readonly action: 'send' }>): string {
  if (effect.action === 'cancelTimer') return ':';
  if (effect.action === 'toss') return `${effect.sides}:${effect.chance ?? ''}`;
  return `${typeof effect.delay === 'number' ? effect.delay : serializeDelay(effect.delay)}:`;
}

function grow(from: Int32Array, length: number, empty: number): Int32Array {
  const to = new Int32Array(length).fill(empty, from.length);
  to.set(from);
  return to;
}
