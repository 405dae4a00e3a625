import { MemoryError } from '../../util/resources/heap.js';
import { runMuted, setInFastPath } from '../../util/side-effects/mute-console.js';
import { countSourceUses } from '../../util/side-effects/nondeterminism.js';
import type { Action } from '../actions.js';
import { handlerName, type NodeEvent } from '../event.js';
import { checkDelay, type Delay, fitRound, isOneRound, type RandomDelay } from '../network.js';
import type { AnyRole, Self } from '../role.js';
import { findHandler, getSelf } from '../step/bound-handler.js';
import { isAction, isChance, isSides } from '../step/handler-result.js';
import { reverseKeys } from '../step/key-order-check.js';
import { createImpurityError, type Local, localStep, MAX_SELF_MESSAGES } from '../step/local-step.js';
import { ActionCounter, runningHandler } from '../step/step-limits.js';
import type { System } from '../system.js';
import { freezeCanonical, freezeChanges } from '../values/freeze-canonical.js';
import { Copier } from '../values/generated-copier.js';
import { deepCopy, deepEqual, firstDifference, type Value } from '../values/value.js';

/** Receives a handler's effects immediately, in the order of its actions. */
export interface EffectSink {
  send(from: number, to: number, message: Value): void;
  setTimer(node: number, name: string, delay: number | RandomDelay): void;
  cancelTimer(node: number, name: string): void;
  toss(node: number, name: string, sides: number, chance: number | undefined): void;
}

/**
 * What happens to the states and messages that a handler returns. With 'copy changes', a handler that returns its own
 * state, or one with the same fields, leaves the node identical; the caller must not step from the old state again.
 * 'freeze' suits a caller that passes a value to several calls.
 */
export type CopyMode = 'copy' | 'copy changes' | 'freeze';

/**
 * Calls a pure handler once, and records nothing. See "Four ways to take a step" in docs/contributing/architecture.md.
 *
 * Spot checks detect a handler that mutates its state or message. An undetected mutation is harmless: every result is
 * copied and no copy is passed to two calls, so nothing reads the mutated object again. Large or deep parts are shared,
 * but frozen.
 *
 * Every call is watched for random numbers and clocks. A handler that reads a changing outside variable could still distort
 * results. If it deviates once in n steps, it is detected after about 64 n
 * steps, so it escapes only when it affects too few trials to move a rate much. The first thousand or more steps of a
 * sample go through the step cache and are all checked.
 */
export class DirectStepper {
  /** The messages that the node sent itself in the last step. */
  readonly selfMessages: NodeEvent[] = [];
  protected readonly system: System;
  protected readonly tables: readonly HandlerTable[];
  private readonly sink: EffectSink;
  private readonly messages = new Map<string, Copier>();
  protected readonly mode: CopyMode;
  /** One-entry caches: the last message type with its copier, and the last random delay. */
  private type = '';
  private copier = new Copier();
  private delay: RandomDelay | null = null;

  constructor(system: System, sink: EffectSink, mode: CopyMode = 'copy') {
    this.mode = mode;
    this.system = system;
    this.sink = sink;
    this.tables = createHandlerTables(system);
  }

  /**
   * @param keyOrder given if the step is to be spot-checked: collects the handlers that depend on key order
   * @returns the node after the step, or null if the caller must discard the effects and use `localStep`
   * @throws ProtocolError if a spot check finds an impure handler
   */
  take(node: number, before: Local, event: NodeEvent, keyOrder: Set<string> | null): Local | null {
    setInFastPath(true);
    try {
      return this.deliver(node, before, event, keyOrder);
    } finally {
      setInFastPath(false);
    }
  }

  private deliver(node: number, before: Local, event: NodeEvent, keyOrder: Set<string> | null): Local | null {
    const callsHandler = event.event === 'recover' ? !before.up && before.started : before.up;
    if (!callsHandler || event.event === 'crash') return null;
    const table = this.tables[node] as HandlerTable;
    if (this.selfMessages.length > 0) this.selfMessages.length = 0;
    let after = this.attempt(table, before, event, keyOrder);
    // Messages to itself arrive in the same step, in order.
    for (let i = 0; after !== null && i < this.selfMessages.length; i++) {
      after =
        i < MAX_SELF_MESSAGES
          ? this.attempt(table, after, this.selfMessages[i] as NodeEvent, keyOrder)
          : null;
    }
    return after;
  }

  private attempt(
    table: HandlerTable,
    before: Local,
    event: NodeEvent,
    keyOrder: Set<string> | null,
  ): Local | null {
    if (keyOrder !== null && spotCheck(this.system, table, before, event)) keyOrder.add(handlerName(event));
    // A step that this counter stops is taken again by `localStep`, so the handler's name is not needed.
    runningHandler.counter = new ActionCounter(table.self.id, '');
    try {
      return this.call(table, before, event);
    } catch (error) {
      if (error instanceof MemoryError) throw error;
      return null;
    } finally {
      runningHandler.counter = null;
    }
  }

  /** Calls a handler. Returns null or throws if its result is invalid. */
  private call(table: HandlerTable, before: Local, event: NodeEvent): Local | null {
    const sourceUses = countSourceUses();
    const result = dispatchEvent(table, event, before.state);
    if (result === NO_HANDLER) return before;
    if (countSourceUses() !== sourceUses) return null;
    if (!Array.isArray(result)) {
      const state = this.copyState(table, result, before);
      return isState(state) ? { state, decisions: before.decisions, up: true, started: true } : null;
    }
    const state = this.copyState(table, result[0], before);
    if (!isState(state)) return null;
    let { decisions } = before;
    for (let i = 1; i < result.length; i++) {
      const action = result[i] as Action;
      if (action.action === 'decide') {
        const value = freezeCanonical(action.value, 'a value');
        if (!decisions.some((other) => deepEqual(other, value))) decisions = [...decisions, value];
      } else if (!this.request(table, action)) return null;
    }
    return { state, decisions, up: true, started: true };
  }

  /** Forwards an action to the sink. Returns false if the action is invalid. */
  protected request(table: HandlerTable, action: Exclude<Action, { readonly action: 'decide' }>): boolean {
    const { sink } = this;
    const { nodes } = this.system;
    const { id } = table.self;
    switch (action.action) {
      case 'send': {
        const { to } = action;
        if (!Number.isInteger(to) || to < 0 || to >= nodes) return false;
        const message = this.copyMessage(action.message);
        if (to === id) this.selfMessages.push({ event: 'message', from: id, message });
        else sink.send(id, to, message);
        return true;
      }
      case 'broadcast': {
        const message = freezeMessage(action.message);
        for (let to = 0; to < nodes; to++) if (to !== id) sink.send(id, to, message);
        return true;
      }
      case 'setTimer':
        if (!table.timers.has(action.name)) return false;
        sink.setTimer(id, action.name, this.checkTimerDelay(action.delay));
        return true;
      case 'cancelTimer':
        if (!table.timers.has(action.name)) return false;
        sink.cancelTimer(id, action.name);
        return true;
      case 'toss':
        if (!table.tosses.has(action.name) || !isSides(action.sides)) return false;
        sink.toss(id, action.name, action.sides, undefined);
        return true;
      case 'flip':
        if (!table.tosses.has(action.name) || !isChance(action.chance)) return false;
        sink.toss(id, action.name, 2, action.chance);
        return true;
      default:
        return false;
    }
  }

  private copyState(table: HandlerTable, state: unknown, before: Local): Value {
    if (this.mode === 'copy') return table.states.copy(state, before.state, false);
    if (state === before.state) return before.state;
    return this.mode === 'freeze'
      ? freezeChanges(state, before.state)
      : table.states.copy(state, before.state, true);
  }

  private copyMessage(message: unknown): Value {
    // With duplication, two handlers can receive the same object.
    if (this.mode === 'freeze' || this.system.network.duplication > 0) return freezeMessage(message);
    const type = checkMessageType(message);
    if (type !== this.type) {
      this.type = type;
      this.copier = this.messages.get(type) ?? new Copier();
      this.messages.set(type, this.copier);
    }
    return this.copier.copy(message);
  }

  private checkTimerDelay(delay: number | Delay): number | RandomDelay {
    if (typeof delay === 'number' && delay >= 0 && delay < Infinity) return delay;
    if (isOneRound(delay)) return this.checkTimerDelay(fitRound(this.system.network));
    if (this.delay !== null && isSameDelay(this.delay, delay as Delay)) return this.delay;
    const law = checkDelay(freezeCanonical(delay, 'a delay') as unknown as Delay);
    if (law.law === 'constant') return law.delay;
    this.delay = law;
    return law;
  }
}

/** Freezes a message that several handlers will receive. */
function freezeMessage(message: unknown): Value {
  checkMessageType(message);
  return freezeChanges(message, null);
}

function checkMessageType(message: unknown): string {
  const { type } = message as { readonly type: unknown };
  if (typeof type !== 'string') throw new TypeError('A message must have a string `type`.');
  return type;
}

const isState = (state: Value): boolean =>
  typeof state !== 'object' ||
  state === null ||
  !(
    Array.isArray(state) ||
    ((state as { readonly action?: unknown }).action !== undefined && isAction(state))
  );

function isSameDelay(a: RandomDelay, b: Delay): boolean {
  switch (a.law) {
    case 'uniform':
      return b.law === 'uniform' && a.low === b.low && a.high === b.high;
    case 'exponential':
      return b.law === 'exponential' && a.mean === b.mean;
    case 'pareto':
      return b.law === 'pareto' && a.least === b.least && a.shape === b.shape;
  }
}

/** A node's role, indexed for fast dispatch. */
export interface HandlerTable extends RoleIndex {
  readonly self: Self;
}

interface RoleIndex {
  readonly role: AnyRole;
  readonly on: ReadonlyMap<string, Handler>;
  /** The names of its timers and tosses. */
  readonly timers: ReadonlySet<string>;
  readonly tosses: ReadonlySet<string>;
  /** Copies the states that its handlers return. */
  readonly states: Copier;
}

type Handler = (state: Value, message: Value, from: number, self: Self) => unknown;

export function createHandlerTables(system: System): readonly HandlerTable[] {
  const indexes = new Map(system.roles.map((role) => [role, indexRole(role)]));
  return system.roles.map((role, id) => ({ ...(indexes.get(role) as RoleIndex), self: getSelf(system, id) }));
}

const indexRole = (role: AnyRole): RoleIndex => ({
  role,
  on: new Map(Object.entries((role.on ?? {}) as { readonly [type: string]: Handler })),
  timers: new Set(Object.keys(role.timer ?? {})),
  tosses: new Set(Object.keys(role.toss ?? {})),
  states: new Copier(),
});

/** Returned by {@link dispatchEvent} if the role has no handler for the event. */
export const NO_HANDLER = Symbol('no handler');

/** Calls the handler for an event and returns its raw result. */
export function dispatchEvent(
  { role, on, self }: HandlerTable,
  event: NodeEvent,
  state: Value,
  message = getEventMessage(event),
): unknown {
  if (event.event === 'message') {
    const handler = on.get((message as { readonly type: string }).type);
    return handler === undefined ? NO_HANDLER : handler(state, message, event.from, self);
  }
  const call = findHandler(role, event);
  return call === null ? NO_HANDLER : call({ state, message, self });
}

/** Returns the event's message, or null for other events. */
export const getEventMessage = (event: NodeEvent): Value =>
  event.event === 'message' ? event.message : null;

/**
 * Whether a step is spot-checked: the first steps of the first trials, and one in 64 of all others. The choice depends only
 * on the step's position, so a sample reports the same however its trials are divided among workers.
 */
export const isSpotChecked = (trial: number, step: number): boolean =>
  ((trial + step) & 63) === 0 || (trial < 32 && step < 128);

/**
 * Quickly checks that a handler is a function of its arguments and does not change them. The handler prints nothing.
 *
 * @returns whether the handler depends on key order
 * @throws ProtocolError if the handler is not pure
 */
export function spotCheck(system: System, table: HandlerTable, before: Local, event: NodeEvent): boolean {
  const { state } = before;
  const message = getEventMessage(event);
  const { self } = table;
  const reversed = { ...table, self: { ...self, input: reverseKeys(self.input as Value) } };
  const callReversed = (): unknown =>
    dispatchEvent(reversed, event, reverseKeys(state), reverseKeys(message));
  let impurity: string | null = null;
  const passes = (): boolean => {
    // Pass copies: frozen data would hide a mutation, and the handler may hold on to earlier arguments.
    const stateCopy = deepCopy(state);
    const messageCopy = deepCopy(message);
    try {
      const first = dispatchEvent(table, event, stateCopy, messageCopy);
      if (!deepEqual(state, stateCopy) || !deepEqual(message, messageCopy)) {
        impurity = 'its arguments';
        return false;
      }
      const second = callReversed();
      if (deepEqual(first, second)) return true;
      impurity =
        firstDifference(second, callReversed(), 'result') ??
        firstDifference(first, dispatchEvent(table, event, deepCopy(state), deepCopy(message)), 'result');
    } catch {
      // The full check reports the error, unless it came from a harmless write to frozen data.
    }
    return false;
  };
  if (runMuted(passes)) return false;
  const step = runMuted(() => localStep(system, self.id, before, event));
  // The full check can miss a handler that is only occasionally nondeterministic.
  if (impurity !== null) throw createImpurityError(self.id, handlerName(event), impurity);
  return step.calls[0]?.dependsOnKeyOrder === true;
}
