import { ProtocolError } from '../../util/arguments/errors.js';
import { Recording, recordOutput, runMuted } from '../../util/side-effects/mute-console.js';
import { type Effect, handlerName, type NodeEvent } from '../event.js';
import type { System } from '../system.js';
import { deepEqual, firstDifference, type Value } from '../values/value.js';
import { type BoundHandler, bindHandler } from './bound-handler.js';
import { type HandlerResult, parseHandlerResult } from './handler-result.js';
import { areEquivalent } from './key-order-check.js';

/** Everything an engine tracks about one node, as plain data. */
export interface Local {
  /** The role's state: null before the start, and the last state while the node is crashed. */
  readonly state: Value;
  /** The distinct values decided, in order. */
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
  /** The number of `effects` that come before its first new decision. Null without one. */
  readonly decidedAfter: number | null;
  /** The lines that the handler printed. */
  readonly printed: readonly string[];
  /** The name of the handler that ran; null if none did. */
  readonly handler: string | null;
  /** Whether reversing the keys of its arguments changes the handler's answer. */
  readonly dependsOnKeyOrder: boolean;
}

/**
 * One atomic step: an event, followed by the messages that the node sends itself, in order. Every engine uses this
 * definition, so a protocol has the same semantics in all of them.
 */
export interface LocalStep {
  readonly after: Local;
  /** Messages to other nodes, timer changes and tosses. */
  readonly effects: readonly Effect[];
  /** The call for the event, then one call for each message to the node itself. */
  readonly calls: readonly HandlerCall[];
}

/** The limit on messages that a node sends itself in one step, which guards against infinite loops. */
export const MAX_SELF_MESSAGES = 10_000;

/** How many calls of such a loop its error shows. */
const SHOWN_LOOP_CALLS = 6;

const failedCalls = new WeakMap<object, readonly HandlerCall[]>();

/** Returns the calls of the step that threw `error`, up to the one that failed. None if no step threw it. */
export const getFailedCalls = (error: unknown): readonly HandlerCall[] =>
  failedCalls.get(error as object) ?? [];

/**
 * Computes the step that node `id` takes on an event. The function is pure, so engines can cache its results.
 * "Four ways to take a step" in docs/contributing/architecture.md compares it with its fast paths.
 *
 * @throws ProtocolError if the handler throws, mutates its arguments, is nondeterministic, or returns an invalid state
 *   or action
 */
export function localStep(system: System, id: number, before: Local, event: NodeEvent): LocalStep {
  const first = handle(system, id, before, event);
  for (const effect of first.effects)
    if (effect.action === 'send' && effect.to === id) return deliverSelfMessages(system, id, first);
  return { after: first.after, effects: first.effects, calls: [first] };
}

/** Lists the handlers in a step that depend on key order. */
export function findKeyOrderHandlers({ calls }: LocalStep): string[] {
  return calls.filter((call) => call.dependsOnKeyOrder).map((call) => call.handler as string);
}

/** Counts the messages that node `id` sends to others in a step before it decides. */
export function countSendsBeforeDecision({ calls }: LocalStep, id: number): number {
  const deciding = calls.findIndex(({ decidedAfter }) => decidedAfter !== null);
  return calls
    .slice(0, deciding + 1)
    .flatMap(({ effects, decidedAfter }) => effects.slice(0, decidedAfter ?? effects.length))
    .filter((effect) => effect.action === 'send' && effect.to !== id).length;
}

/** Completes a step by delivering the messages that the node sends itself, in FIFO order. */
function deliverSelfMessages(system: System, id: number, first: HandlerCall): LocalStep {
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
      const error = new ProtocolError(
        id,
        handlerName(call.event),
        `sent itself more than ${MAX_SELF_MESSAGES} messages in one step, which looks like an infinite loop. Add a condition that stops it, or use a timer.`,
      );
      failedCalls.set(error, calls.slice(0, SHOWN_LOOP_CALLS));
      throw error;
    }
    const next = waiting.shift();
    if (next === undefined) return { after: call.after, effects, calls };
    try {
      call = handle(system, id, call.after, next);
    } catch (error) {
      if (error instanceof ProtocolError) failedCalls.set(error, [...calls, ...getFailedCalls(error)]);
      throw error;
    }
  }
}

function handle(system: System, id: number, before: Local, event: NodeEvent): HandlerCall {
  if (event.event === 'crash') return skipHandler(event, before, { ...before, up: false });
  if (before.up === (event.event === 'recover')) return skipHandler(event, before, before);

  const called: NodeEvent = event.event === 'recover' && !before.started ? { event: 'start' } : event;
  const handler = handlerName(called);
  const bound = bindHandler(system, id, before.state, called, handler);
  if (bound === null) return skipHandler(event, before, before);
  const recording = new Recording();
  try {
    const { answer, dependsOnKeyOrder } = callChecked(system, id, before, bound, handler, recording);
    const { state, decisions, effects, decidedAfter } = answer;
    const after = { state, decisions, up: true, started: true };
    const restarts = called.event === 'recover' && system.roles[id]?.recover === undefined;
    const printed = recording.lines.length > 0 ? recording.lines : NOTHING_PRINTED;
    return {
      event,
      before,
      after,
      effects,
      decidedAfter,
      printed,
      handler: restarts ? 'start' : handler,
      dependsOnKeyOrder,
    };
  } catch (error) {
    if (error instanceof ProtocolError)
      failedCalls.set(error, [{ ...skipHandler(event, before, before), printed: recording.lines }]);
    throw error;
  }
}

const NOTHING_PRINTED: readonly string[] = [];

/** Records an event that calls no handler. */
const skipHandler = (event: NodeEvent, before: Local, after: Local): HandlerCall => ({
  event,
  before,
  after,
  effects: [],
  decidedAfter: null,
  printed: NOTHING_PRINTED,
  handler: null,
  dependsOnKeyOrder: false,
});

/**
 * Calls a handler twice to check that it is pure. Engines cache the result, so the second call costs little, and its
 * output is muted. The second call gets its keys in reverse order. Only if the results differ do further calls
 * distinguish nondeterminism from a dependence on key order.
 */
function callChecked(
  system: System,
  id: number,
  before: Local,
  bound: BoundHandler,
  handler: string,
  recording: Recording,
): { readonly answer: HandlerResult; readonly dependsOnKeyOrder: boolean } {
  const callOnce = () => parseHandlerResult(system, id, handler, bound.checked(), before.decisions);
  const answer = recordOutput(callOnce, recording);
  const callReversed = (isKnown: boolean): HandlerResult | null => {
    try {
      return parseHandlerResult(system, id, handler, bound.reversed(), before.decisions, isKnown);
    } catch (error) {
      // If key order is not the cause, the next call in sorted order throws it again.
      if (error instanceof ProtocolError) return null;
      throw error;
    }
  };
  const dependsOnKeyOrder = (): boolean => {
    const second = callReversed(true);
    if (deepEqual(answer, second)) return false;
    for (let i = 0; i < CONFIRMATIONS; i++) {
      const reversed = callReversed(false);
      const sorted = parseHandlerResult(system, id, handler, bound.again(), before.decisions, true);
      const different =
        firstDifference(answer, sorted, 'result') ?? firstDifference(second, reversed, 'result');
      if (different !== null) throw createImpurityError(id, handler, different);
      if (reversed !== null && areEquivalent(answer, reversed, id, system.network.fifo)) return false;
    }
    return true;
  };
  return { answer, dependsOnKeyOrder: runMuted(dependsOnKeyOrder) };
}

/** The number of times both results must repeat before the difference is attributed to key order and not to randomness. */
const CONFIRMATIONS = 5;

/** @param what what changed when the handler was called again */
export const createImpurityError = (id: number, handler: string, what: string): ProtocolError =>
  new ProtocolError(
    id,
    handler,
    `returned a different result when called again with the same arguments (${what} changed). A handler must not use ` +
      'random numbers, clocks or outside variables. Use toss, setTimer and the state instead.',
  );
