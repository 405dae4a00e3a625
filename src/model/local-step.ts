import { ProtocolError } from '../util/errors.js';
import { runMuted } from '../util/mute-console.js';
import { type BoundHandler, bindHandler } from './bound-handler.js';
import { type Effect, handlerName, type NodeEvent } from './event.js';
import { type HandlerResult, parseHandlerResult } from './handler-result.js';
import { areEquivalent } from './key-order-check.js';
import type { System } from './system.js';
import { canonicalJson, deepEqual, firstDifference, type Value, WRAPPER_DEPTH } from './value.js';

/** All that an engine knows of one node: plain data, like the state in it. */
export interface Local {
  /** The protocol's state; null before the start; after a crash, what was there when it happened. */
  readonly state: Value;
  /** The different values decided, in order. */
  readonly decisions: readonly Value[];
  readonly up: boolean;
  /** False until its `start` has run: a node that crashes before that has nothing to recover from. */
  readonly started: boolean;
}

export const UNSTARTED: Local = Object.freeze({
  state: null,
  decisions: Object.freeze([]),
  up: true,
  started: false,
});

/** One handler call: the event, the node before and after, and the effects that the handler asked for. */
export interface HandlerCall {
  readonly event: NodeEvent;
  readonly before: Local;
  readonly after: Local;
  readonly effects: readonly Effect[];
  /** Whether the handler has printed something. */
  readonly prints: boolean;
  /** The name of the handler that ran; null if none did. */
  readonly handler: string | null;
  /** Whether reversing the keys of its arguments changes the handler's answer. */
  readonly dependsOnKeyOrder: boolean;
}

/**
 * A local step: an event, and after it the messages the node sends itself, which arrive at once and
 * in order. Every engine takes its steps from here, so a protocol means the same to all of them.
 */
export interface LocalStep {
  readonly after: Local;
  /** What leaves the node: messages to others, timers, tosses. */
  readonly effects: readonly Effect[];
  /** The handler calls it is made of: the event's first, then one for each message to itself. */
  readonly calls: readonly HandlerCall[];
}

/** A node that sends itself more messages than this in one step is refused: the step might never end. */
export const MAX_SELF_MESSAGES = 10_000;

/**
 * What node `id` does on an event. A pure function of its arguments: engines remember its answers.
 *
 * @throws ProtocolError where the handler throws, changes what it was given, answers differently
 *   the second time, or returns something that is not plain data or not an action
 */
export function localStep(system: System, id: number, before: Local, event: NodeEvent): LocalStep {
  const first = handle(system, id, before, event);
  for (const effect of first.effects)
    if (effect.action === 'send' && effect.to === id) return withMessagesToItself(system, id, first);
  return { after: first.after, effects: first.effects, calls: [first] };
}

/** The handlers of a step that depend on key order. */
export function findKeyOrderHandlers({ calls }: LocalStep): string[] {
  const handlers: string[] = [];
  for (const { handler, dependsOnKeyOrder } of calls) if (dependsOnKeyOrder) handlers.push(handler as string);
  return handlers;
}

/** Goes on with the messages that the node sends itself, in the order in which it sends them. */
function withMessagesToItself(system: System, id: number, first: HandlerCall): LocalStep {
  const calls: HandlerCall[] = [];
  const effects: Effect[] = [];
  const waiting: NodeEvent[] = [];
  let call = first;
  for (;;) {
    calls.push(call);
    for (const effect of call.effects) {
      if (effect.action === 'send' && effect.to === id) {
        waiting.push({ event: 'message', from: id, message: effect.message });
      } else {
        effects.push(effect);
      }
    }
    if (calls.length > MAX_SELF_MESSAGES) {
      throw new ProtocolError(
        id,
        handlerName(call.event),
        `sends itself messages without end (more than ${MAX_SELF_MESSAGES} in one step).`,
      );
    }
    const next = waiting.shift();
    if (next === undefined) return { after: call.after, effects, calls };
    call = handle(system, id, call.after, next);
  }
}

function handle(system: System, id: number, before: Local, event: NodeEvent): HandlerCall {
  if (event.event === 'crash') return without(event, before, { ...before, up: false });
  if (before.up === (event.event === 'recover')) return without(event, before, before);

  const called: NodeEvent = event.event === 'recover' && !before.started ? { event: 'start' } : event;
  const handler = handlerName(called);
  const bound = bindHandler(system, id, before.state, called, handler);
  if (bound === null) return without(event, before, before);
  const { answer, prints, dependsOnKeyOrder } = checkedAnswer(system, id, before, event, bound, handler);
  const { state, decisions, effects } = answer;
  const after = { state, decisions, up: true, started: true };
  const restarts = called.event === 'recover' && system.roles[id]?.recover === undefined;
  return { event, before, after, effects, prints, handler: restarts ? 'start' : handler, dependsOnKeyOrder };
}

/** What happens to a node where no handler is called. */
const without = (event: NodeEvent, before: Local, after: Local): HandlerCall => ({
  event,
  before,
  after,
  effects: [],
  prints: false,
  handler: null,
  dependsOnKeyOrder: false,
});

/**
 * Calls a handler twice: it must answer the same both times, or it is not a function of its arguments. Engines remember the
 * answer, so the second call costs little. What it prints is printed once. The second call gets its keys in reverse order;
 * only if it answers differently do further calls tell impurity from a dependence on key order.
 */
function checkedAnswer(
  system: System,
  id: number,
  before: Local,
  event: NodeEvent,
  bound: BoundHandler,
  handler: string,
): { readonly answer: HandlerResult; readonly prints: boolean; readonly dependsOnKeyOrder: boolean } {
  const ask = () => parseHandlerResult(system, id, handler, bound.checked(), before.decisions);
  const { answer, prints } = runMuted(ask, () => isNews(system, [id, before as unknown as Value, event]));
  const askReversed = (isKnown: boolean): HandlerResult | null => {
    try {
      return parseHandlerResult(system, id, handler, bound.reversed(), before.decisions, isKnown);
    } catch (error) {
      // If key order is not the cause, the next call in sorted order throws it again.
      if (error instanceof ProtocolError) return null;
      throw error;
    }
  };
  const dependsOnKeyOrder = (): boolean => {
    const second = askReversed(true);
    if (deepEqual(answer, second)) return false;
    for (let i = 0; i < CONFIRMATIONS; i++) {
      const reversed = askReversed(false);
      const sorted = parseHandlerResult(system, id, handler, bound.again(), before.decisions, true);
      const different =
        firstDifference(answer, sorted, 'its answer') ?? firstDifference(second, reversed, 'its answer');
      if (different !== null) throw createImpurityError(id, handler, different);
      if (reversed !== null && areEquivalent(answer, reversed, id, system.network.fifo)) return false;
    }
    return true;
  };
  return { answer, prints, dependsOnKeyOrder: runMuted(dependsOnKeyOrder).answer };
}

/** How often both answers must repeat before key order is blamed, and not a random number. */
const CONFIRMATIONS = 5;

/** @param what what changed when the handler was called again */
export const createImpurityError = (id: number, handler: string, what: string): ProtocolError =>
  new ProtocolError(
    id,
    handler,
    `answered differently when called again with the same arguments (${what} changed); a handler may not ` +
      'use random numbers, a clock or variables outside it, but toss, setTimer and its state.',
  );

/** For systems whose handlers print only once for each step: the steps that have printed. */
const heard = new WeakMap<System, Set<string>>();

/**
 * The same system, for an engine that takes the same step again and again: what a handler prints in a step is printed
 * only the first time.
 */
export function withPrintOnce<Given extends System>(system: Given): Given {
  const same = { ...system };
  heard.set(same, heard.get(system) ?? new Set());
  return same;
}

function isNews(system: System, step: Value): boolean {
  const known = heard.get(system);
  const key = canonicalJson(step, 'a step', WRAPPER_DEPTH);
  if (known?.has(key)) return false;
  known?.add(key);
  return true;
}
