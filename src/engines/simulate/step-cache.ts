import type { Effect, NodeEvent } from '../../model/event.js';
import { findKeyOrderHandlers, type Local, localStep, UNSTARTED } from '../../model/local-step.js';
import type { RandomDelay } from '../../model/network.js';
import { serializeDelay } from '../../model/parse-delay.js';
import type { System } from '../../model/system.js';

/** An effect that is not a message, in numbers. */
export type LocalEffect =
  | { readonly action: 'setTimer'; readonly timer: number; readonly delay: number }
  | { readonly action: 'setRandomTimer'; readonly timer: number; readonly delay: RandomDelay }
  | { readonly action: 'cancelTimer'; readonly timer: number }
  | {
      readonly action: 'toss';
      readonly node: number;
      readonly name: string;
      readonly sides: number;
      /** The probability that a flip shows 1; undefined for a toss with equally likely sides. */
      readonly chance: number | undefined;
      /** The numbers of the events, for the faces that came up so far. */
      readonly faces: Map<number, number>;
    };

/**
 * A system's local behaviour in integers: every local state and every event seen so far has a number, and from the
 * second time on the result of an event is looked up. A handler runs once for each distinct (node, state, event);
 * everything else is integer work.
 *
 * The simulation's loop reads the typed arrays directly:
 *
 * - `memo[row[local] + column[event]]` is the number of a result, or −1 where it is not known yet; a row
 *   is as wide as the node has events, so that a leader's many do not widen those of its followers
 * - `next[result]` is the local state after it
 * - `effects[effectsFrom[result]]` up to `effects[effectsFrom[result + 1]]` are its effects: the
 *   number of a message's event to send, or `~i` for `specials[i]`
 */
export class StepCache {
  readonly locals: Local[] = [];
  readonly events: NodeEvent[] = [];
  readonly specials: LocalEffect[] = [];
  // The types are written out, since a cell's compiler does not know Int32Array<ArrayBuffer>, which TypeScript 7 infers.

  /** The node that an event happens to. */
  to: Int32Array = new Int32Array(64);
  /** An event's place among those of its node. */
  column: Int32Array = new Int32Array(64);
  /** Where a local state's row begins in `memo`. */
  row: Int32Array = new Int32Array(64);
  memo: Int32Array = new Int32Array(512).fill(-1);
  next: Int32Array = new Int32Array(64);
  effectsFrom: Int32Array = new Int32Array(65);
  effects: Int32Array = new Int32Array(256);
  /** By result, the handlers that depend on key order; null as long as there are none. */
  keyOrder: Map<number, readonly string[]> | null = null;

  private readonly system: System;
  private readonly mostCells: number;
  private readonly step: typeof localStep;
  private readonly localNumbers = new Map<string, number>();
  private readonly eventNumbers = new Map<string, number>();
  private readonly specialNumbers = new Map<string, number>();
  /** For each node: how many events it has had, how wide its rows are, and its local states. */
  private readonly columns: Int32Array;
  private readonly widths: Int32Array;
  private readonly localsOf: readonly number[][];
  private cells = 0;
  private results = 0;
  /** Where the effects of the next result end. */
  private end = 0;

  /**
   * @param mostCells how large `memo` may grow before {@link full} says so
   * @param step takes a node's step; given by callers that know some of the results already
   */
  constructor(system: System, mostCells: number, step = localStep) {
    this.step = step;
    this.system = system;
    this.mostCells = mostCells;
    // Column 0 stays unknown: it is the column of all messages that are not remembered.
    this.columns = new Int32Array(system.nodes).fill(1);
    this.widths = new Int32Array(system.nodes).fill(4);
    this.localsOf = Array.from({ length: system.nodes }, () => []);
  }

  /** Whether new tables should replace these, so that memory stays bounded. */
  get full(): boolean {
    return (
      this.cells > this.mostCells || this.results > this.mostCells || this.events.length > this.mostCells
    );
  }

  /** New, empty tables. */
  successor(): StepCache {
    return new StepCache(this.system, this.mostCells, this.step);
  }

  /** The number of a node's local state. */
  local(node: number, local: Local): number {
    const { state, decisions, up, started } = local;
    const key = `${node}:${up}:${started}:${JSON.stringify(decisions)}${JSON.stringify(state)}`;
    let number = this.localNumbers.get(key);
    if (number === undefined) {
      number = this.newLocal(node, Object.freeze(local));
      this.localNumbers.set(key, number);
    }
    return number;
  }

  /** For each node its local states, in the order in which they were found. */
  statesByNode(): Local[][] {
    return this.localsOf.map((numbers) => numbers.map((number) => this.locals[number] as Local));
  }

  /** The local state that a node is in before its start. */
  unstarted(node: number): number {
    return this.local(node, UNSTARTED);
  }

  /** A new number for a local state, whatever it is. */
  newLocal(node: number, local: Local): number {
    const number = this.locals.length;
    this.locals.push(local);
    this.localsOf[node]?.push(number);
    if (number >= this.row.length) this.row = grown(this.row, number * 2, 0);
    this.row[number] = this.newRow(this.widths[node] as number);
    return number;
  }

  /** The number of an event at a node. */
  event(node: number, event: NodeEvent): number {
    const key = `${node}:${JSON.stringify(event)}`;
    let number = this.eventNumbers.get(key);
    if (number === undefined) {
      number = this.newEvent(node, Object.freeze(event));
      this.eventNumbers.set(key, number);
      const column = this.columns[node] as number;
      this.column[number] = column;
      this.columns[node] = column + 1;
      if (column >= (this.widths[node] as number)) this.widen(node);
    }
    return number;
  }

  /** A new number for an event, whatever it is. Without a column of its own it is passing: no result is remembered for it. */
  newEvent(node: number, event: NodeEvent): number {
    const number = this.events.length;
    this.events.push(event);
    if (number >= this.to.length) {
      this.to = grown(this.to, number * 2, 0);
      this.column = grown(this.column, number * 2, 0);
    }
    this.to[number] = node;
    return number;
  }

  isPassing(event: number): boolean {
    return this.column[event] === 0;
  }

  /** The number of the event that a toss's face is. */
  face({ node, name, faces }: Extract<LocalEffect, { action: 'toss' }>, face: number): number {
    const event = faces.get(face) ?? this.event(node, { event: 'toss', name, face });
    faces.set(face, event);
    return event;
  }

  /** Works out what a local state does on an event, remembers it, and returns the number of the result. */
  fill(node: number, local: number, event: number): number {
    const before = this.locals[local] as Local;
    const step = this.step(this.system, node, before, this.events[event] as NodeEvent);
    const { effects, after } = step;
    this.openResult();
    for (const effect of effects) {
      this.addEffect(
        effect.action === 'send'
          ? this.event(effect.to, { event: 'message', from: node, message: effect.message })
          : ~this.special(node, effect),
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

  /** @param effect the number of a message's event, or `~i` for `specials[i]` */
  addEffect(effect: number): void {
    if (this.end === this.effects.length) this.effects = grown(this.effects, this.end * 2, 0);
    this.effects[this.end++] = effect;
  }

  /**
   * Ends the next result with the local state that comes of it, and returns its number. The one after it has the same number,
   * unless it is remembered.
   */
  closeResult(after: number): number {
    const result = this.results;
    if (result + 2 > this.effectsFrom.length) {
      this.next = grown(this.next, result * 2, 0);
      this.effectsFrom = grown(this.effectsFrom, result * 2 + 1, 0);
    }
    this.next[result] = after;
    this.effectsFrom[result + 1] = this.end;
    return result;
  }

  private special(node: number, effect: Exclude<Effect, { readonly action: 'send' }>): number {
    const key = `${node}:${effect.action}:${detailsOf(effect)}:${effect.name}`;
    let number = this.specialNumbers.get(key);
    if (number === undefined) {
      const special = this.newSpecial(node, effect);
      number = this.specials.length;
      this.specialNumbers.set(key, number);
      this.specials.push(special);
    }
    return number;
  }

  private newSpecial(node: number, effect: Exclude<Effect, { readonly action: 'send' }>): LocalEffect {
    const { name } = effect;
    if (effect.action === 'toss') {
      return { action: 'toss', node, name, sides: effect.sides, chance: effect.chance, faces: new Map() };
    }
    const timer = this.event(node, { event: 'timer', name });
    if (effect.action === 'cancelTimer') return { action: 'cancelTimer', timer };
    const { delay } = effect;
    return typeof delay === 'number'
      ? { action: 'setTimer', timer, delay }
      : { action: 'setRandomTimer', timer, delay };
  }

  /** Makes room for an empty row; returns where it begins. */
  private newRow(width: number): number {
    const row = this.cells;
    this.cells += width;
    while (this.cells > this.memo.length) this.memo = grown(this.memo, this.memo.length * 2, -1);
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

/** The details that tell apart two effects with the same action and name. */
function detailsOf(effect: Exclude<Effect, { readonly action: 'send' }>): string {
  if (effect.action === 'cancelTimer') return ':';
  if (effect.action === 'toss') return `${effect.sides}:${effect.chance ?? ''}`;
  return `${typeof effect.delay === 'number' ? effect.delay : serializeDelay(effect.delay)}:`;
}

function grown(from: Int32Array, length: number, empty: number): Int32Array {
  const to = new Int32Array(length).fill(empty, from.length);
  to.set(from);
  return to;
}
