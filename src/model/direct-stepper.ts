import type { Action } from './actions.js';
import { handlerName, type NodeEvent } from './event.js';
import { freezeCanonical } from './freeze-canonical.js';
import { Copier } from './generated-copier.js';
import { isAction, isChance, isSides } from './handler-result.js';
import { callHandler, createHandlerTables, type HandlerTable, NO_HANDLER } from './handler-table.js';
import { type Local, MAX_SELF_MESSAGES } from './local-step.js';
import { checkDelay, type Delay, type RandomDelay } from './network.js';
import { spotCheck } from './purity-spot-check.js';
import type { System } from './system.js';
import { deepEqual, type Value } from './value.js';

/** Who does what handlers ask for: it is told at once, in the order of the actions. */
export interface EffectSink {
  send(from: number, to: number, message: Value): void;
  setTimer(node: number, name: string, delay: number | RandomDelay): void;
  cancelTimer(node: number, name: string): void;
  toss(node: number, name: string, sides: number, chance: number | undefined): void;
}

/**
 * Takes local steps as `localStep` does, for engines that take millions that never recur: it calls the handler once, with no
 * record of what happened, and leaves every error to `localStep`, which knows the words for it.
 *
 * A handler that changes its state, or the message, is found by the checks; one that escapes them does no harm. For what a handler
 * returns is copied, and no copy is given to two calls. So whatever a handler changes, or keeps and changes later, nobody looks
 * at any more. (Large and deep parts are shared, but frozen.)
 *
 * A handler that answers differently when asked again could falsify results. Where it does so once in n steps, it is found
 * after some 64 n steps: so it escapes only where few trials meet it, and then it hardly moves a rate. The first steps of a
 * sample, a thousand or more, are all checked, as they are remembered.
 */
export class DirectStepper {
  private readonly system: System;
  private readonly players: readonly HandlerTable[];
  private readonly requests: EffectSink;
  private readonly messages = new Map<string, Copier>();
  private readonly toItself: NodeEvent[] = [];
  /** The type of the last message, and who copies such messages; and the last random delay. Often the next is like it. */
  private type = '';
  private copier = new Copier();
  private delay: RandomDelay | null = null;

  constructor(system: System, requests: EffectSink) {
    this.system = system;
    this.requests = requests;
    this.players = createHandlerTables(system);
  }

  /**
   * @param keyOrder given if the step is to be spot-checked: collects the handlers that depend on key order
   * @returns the node after the step; null where `localStep` has to take it, and what was asked for does not count
   * @throws ProtocolError where a check finds that the handler breaks a rule
   */
  take(node: number, before: Local, event: NodeEvent, keyOrder: Set<string> | null): Local | null {
    if (!before.up || event.event === 'crash' || event.event === 'recover') return null;
    const player = this.players[node] as HandlerTable;
    if (this.toItself.length > 0) this.toItself.length = 0;
    let after = this.attempt(player, before, event, keyOrder);
    // Messages to itself arrive in the same step, in order.
    for (let i = 0; after !== null && i < this.toItself.length; i++) {
      after =
        i < MAX_SELF_MESSAGES ? this.attempt(player, after, this.toItself[i] as NodeEvent, keyOrder) : null;
    }
    return after;
  }

  private attempt(
    player: HandlerTable,
    before: Local,
    event: NodeEvent,
    keyOrder: Set<string> | null,
  ): Local | null {
    if (keyOrder !== null && spotCheck(this.system, player, before, event)) keyOrder.add(handlerName(event));
    try {
      return this.call(player, before, event);
    } catch {
      return null;
    }
  }

  /** Calls a handler; null, or an error, where anything about its answer is wrong. */
  private call(player: HandlerTable, before: Local, event: NodeEvent): Local | null {
    const answer = callHandler(player, event, before.state);
    if (answer === NO_HANDLER) return before;
    if (!Array.isArray(answer)) {
      const state = player.states.copy(answer);
      return isState(state) ? { state, decisions: before.decisions, up: true, started: true } : null;
    }
    const state = player.states.copy(answer[0]);
    if (!isState(state)) return null;
    let { decisions } = before;
    for (let i = 1; i < answer.length; i++) {
      const action = answer[i] as Action;
      if (action.action === 'decide') {
        const value = freezeCanonical(action.value, 'a value');
        if (!decisions.some((other) => deepEqual(other, value))) decisions = [...decisions, value];
      } else if (!this.request(player, action)) return null;
    }
    return { state, decisions, up: true, started: true };
  }

  /** Passes an action on; false where it is not allowed. */
  private request(player: HandlerTable, action: Exclude<Action, { readonly action: 'decide' }>): boolean {
    const { requests } = this;
    const { nodes } = this.system;
    const { id } = player.self;
    switch (action.action) {
      case 'send': {
        const { to } = action;
        if (!Number.isInteger(to) || to < 0 || to >= nodes) return false;
        const message = this.copied(action.message);
        if (to === id) this.toItself.push({ event: 'message', from: id, message });
        else requests.send(id, to, message);
        return true;
      }
      case 'broadcast': {
        const message = shared(action.message);
        for (let to = 0; to < nodes; to++) if (to !== id) requests.send(id, to, message);
        return true;
      }
      case 'setTimer':
        if (!player.timers.has(action.name)) return false;
        requests.setTimer(id, action.name, this.delayOf(action.delay));
        return true;
      case 'cancelTimer':
        if (!player.timers.has(action.name)) return false;
        requests.cancelTimer(id, action.name);
        return true;
      case 'toss':
        if (!player.tosses.has(action.name) || !isSides(action.sides)) return false;
        requests.toss(id, action.name, action.sides, undefined);
        return true;
      case 'flip':
        if (!player.tosses.has(action.name) || !isChance(action.chance)) return false;
        requests.toss(id, action.name, 2, action.chance);
        return true;
      default:
        return false;
    }
  }

  private copied(message: unknown): Value {
    // A network that makes a second copy gives the same object to two handlers.
    if (this.system.network.duplication > 0) return shared(message);
    const type = typeOf(message);
    if (type !== this.type) {
      this.type = type;
      this.copier = this.messages.get(type) ?? new Copier();
      this.messages.set(type, this.copier);
    }
    return this.copier.copy(message);
  }

  private delayOf(delay: number | Delay): number | RandomDelay {
    if (typeof delay === 'number' && delay >= 0 && delay < Infinity) return delay;
    if (this.delay !== null && isSameDelay(this.delay, delay as Delay)) return this.delay;
    const law = checkDelay(freezeCanonical(delay, 'a delay') as unknown as Delay);
    if (law.law === 'constant') return law.delay;
    this.delay = law;
    return law;
  }
}

/** A message that several handlers get, so it is frozen. */
function shared(message: unknown): Value {
  typeOf(message);
  return freezeCanonical(message, 'a message');
}

function typeOf(message: unknown): string {
  const { type } = message as { readonly type: unknown };
  if (typeof type !== 'string') throw new TypeError('a message without a type');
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
