import { formatValue, suggestFraction } from '../../util/arguments/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { isThenable } from '../../util/arguments/user-values.js';
import type { Action } from '../actions.js';
import type { Effect } from '../event.js';
import {
  checkDelay,
  type Delay,
  fitRound,
  isOneRound,
  type RandomDelay,
  serializeDelay,
} from '../network.js';
import type { System } from '../system.js';
import { freezeCanonical, NotAValue, rejectHiddenProperties } from '../values/freeze-canonical.js';
import { deepEqual, type Value } from '../values/value.js';
import { HandlerMistake } from './handler-mistakes.js';

const ACTIONS: readonly unknown[] = [
  'send',
  'broadcast',
  'setTimer',
  'cancelTimer',
  'toss',
  'flip',
  'decide',
];

export const isAction = (state: Value): state is { readonly action: string } =>
  typeof state === 'object' && state !== null && 'action' in state && ACTIONS.includes(state.action);

/** Range checks for the arguments of `toss` and `flip`. */
export const isSides = (sides: unknown): boolean =>
  Number.isInteger(sides) && (sides as number) >= 1 && (sides as number) <= 2 ** 31;
export const isChance = (chance: unknown): boolean =>
  typeof chance === 'number' && chance >= 0 && chance <= 1;

/** A handler's return value, validated and frozen. */
export interface HandlerResult {
  readonly state: Value;
  readonly decisions: readonly Value[];
  readonly effects: readonly Effect[];
  /** The number of effects that come before its first new decision. Null without one. */
  readonly decidedAfter: number | null;
}

/**
 * Validates a handler's return value: the next state, or `[state, ...actions]`.
 *
 * @param earlier the node's decisions so far
 * @param isKnown true if the same result was parsed before; its values are then not copied, only checked for properties
 *   that a copy would lose
 * @throws ProtocolError naming the invalid part of the result
 */
export function parseHandlerResult(
  system: System,
  id: number,
  handler: string,
  returned: unknown,
  earlier: readonly Value[],
  isKnown = false,
): HandlerResult {
  const context: HandlerContext = { system, id, handler, isKnown };
  const isList = Array.isArray(returned);
  const next: unknown = isList ? returned[0] : returned;
  if (next === undefined) {
    fail(
      context,
      'returned nothing. Return the next state, or the current state if nothing changes. Is a `return` missing?',
    );
  }
  const state = checkPlain(context, next, 'the returned state');
  if (Array.isArray(state)) {
    fail(context, 'the returned state is an array. Wrap it in an object, such as { list: [] }.');
  }
  if (isAction(state)) {
    fail(
      context,
      `returned the action ${state.action} instead of the next state. Return [me, ${state.action}(…)].`,
    );
  }
  const result: PartialResult = { state, decisions: earlier, effects: [], decidedAfter: null };
  if (isList) for (let i = 1; i < returned.length; i++) readAction(context, returned[i], i, result);
  return result;
}

/** Identifies the handler in errors. Passed as an argument to avoid allocating closures for each result. */
interface HandlerContext {
  readonly system: System;
  readonly id: number;
  readonly handler: string;
  readonly isKnown: boolean;
}

interface PartialResult {
  readonly state: Value;
  decisions: readonly Value[];
  readonly effects: Effect[];
  decidedAfter: number | null;
}

/** Validates the action at a 1-based position and appends its effects or decision. */
function readAction(context: HandlerContext, given: unknown, number: number, result: PartialResult): void {
  const { effects } = result;
  const action = (typeof given === 'object' && given !== null ? given : { action: null }) as Action;
  switch (action.action) {
    case 'send':
      if (!Number.isInteger(action.to) || action.to < 0 || action.to >= context.system.nodes) {
        fail(
          context,
          `action ${number} sends to node ${formatValue(action.to)}, but the node ids are 0 to ${context.system.nodes - 1}.`,
        );
      }
      effects.push({
        action: 'send',
        to: action.to,
        message: checkSentMessage(context, action.message, number, effects),
      });
      return;
    case 'broadcast': {
      const message = checkMessage(context, action.message, number);
      for (let to = 0; to < context.system.nodes; to++)
        if (to !== context.id) effects.push({ action: 'send', to, message });
      return;
    }
    case 'setTimer':
      checkHandlerExists(context, 'timer', action.name, number);
      effects.push({
        action: 'setTimer',
        name: action.name,
        delay: checkTimerDelay(context, action, number),
      });
      return;
    case 'cancelTimer':
      checkHandlerExists(context, 'timer', action.name, number);
      effects.push({ action: 'cancelTimer', name: action.name });
      return;
    case 'toss':
      checkHandlerExists(context, 'toss', action.name, number);
      if (!isSides(action.sides)) {
        fail(
          context,
          `action ${number} tosses ${action.name} with ${formatValue(action.sides)} sides. The number of sides must be a whole number of at least 1.`,
        );
      }
      effects.push({ action: 'toss', name: action.name, sides: action.sides });
      return;
    case 'flip':
      checkHandlerExists(context, 'toss', action.name, number);
      if (!isChance(action.chance)) {
        fail(
          context,
          `action ${number} flips ${action.name} with probability ${formatValue(action.chance)}. The probability must be from 0 to 1. ${suggestFraction(action.chance)}`.trimEnd(),
        );
      }
      effects.push({ action: 'toss', name: action.name, sides: 2, chance: action.chance });
      return;
    case 'decide': {
      const value = checkPlain(context, action.value, `in action ${number}, the decided value`);
      if (result.decisions.some((other) => deepEqual(other, value))) return;
      result.decisions = [...result.decisions, value];
      result.decidedAfter ??= effects.length;
      return;
    }
    default:
      fail(
        context,
        `action ${number} is ${formatValue(given)}, which is not an action. Create actions with send, broadcast, setTimer, cancelTimer, toss, flip or decide.` +
          (Array.isArray(given) ? ' To return an array of actions, spread it: ...list.' : ''),
      );
  }
}

/** Validates a timer delay. Returns a frozen copy of a distribution, or the number for a constant one. */
function checkTimerDelay(
  context: HandlerContext,
  { name, delay }: { name: string; delay: unknown },
  number: number,
): number | RandomDelay {
  if (typeof delay === 'number' && Number.isFinite(delay) && delay >= 0) return delay;
  if (isOneRound(delay)) {
    const { network } = context.system;
    if (fitRound(network) < Infinity) return fitRound(network);
    return fail(
      context,
      `no round is long enough for every message, because the network's delay (${serializeDelay(network.delay)}) is unbounded. Use a delay such as uniform(1, 4), or give inRounds() a \`roundLength\` in ms, after which a message counts as lost.`,
    );
  }
  if (typeof delay !== 'object' || delay === null || !('law' in delay)) {
    return fail(
      context,
      `action ${number} sets timer ${name} to ${formatValue(delay)}. A delay must be a number of at least 0 (in ms), or a distribution such as uniform(150, 300).`,
    );
  }
  try {
    const law = checkDelay(checkPlain(context, delay, `the delay of timer ${name}`) as unknown as Delay);
    return law.law === 'constant' ? law.delay : law;
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    return fail(context, `action ${number} sets timer ${name} to an invalid delay. ${error.message}`);
  }
}

/** Reuses the previous copy when consecutive sends carry equal messages, which is common. */
function checkSentMessage(
  context: HandlerContext,
  message: unknown,
  number: number,
  before: readonly Effect[],
): Value {
  const last = before[before.length - 1];
  const isCopied = !context.isKnown && last?.action === 'send' && deepEqual(last.message, message);
  return isCopied ? last.message : checkMessage(context, message, number);
}

function checkMessage(context: HandlerContext, message: unknown, number: number): Value {
  const value = checkPlain(context, message, `in action ${number}, the message`);
  if (typeof (value as { type?: unknown } | null)?.type !== 'string') {
    fail(
      context,
      `the message of action ${number} has no type. A message must be an object with a string \`type\`, such as { type: 'Collect', round: 1 }.`,
    );
  }
  return value;
}

/** Rejects a timer or toss without a handler, which is almost always a misspelt name. */
function checkHandlerExists(
  context: HandlerContext,
  kind: 'timer' | 'toss',
  name: unknown,
  number: number,
): void {
  const table = context.system.roles[context.id]?.[kind] ?? {};
  if (typeof name === 'string' && Object.prototype.propertyIsEnumerable.call(table, name)) return;
  const handlers = Object.keys(table);
  const hint = handlers.length > 0 ? `Use one of: ${handlers.join(', ')}` : `Add one with ${kind}: { … }`;
  fail(
    context,
    `action ${number} uses the ${kind} ${formatValue(name)}, but the role has no handler for it. ${hint}.`,
  );
}

function checkPlain(context: HandlerContext, value: unknown, what: string): Value {
  try {
    if (!context.isKnown) return freezeCanonical(value, what);
    rejectHiddenProperties(value, what);
    return value as Value;
  } catch (error) {
    if (error instanceof HandlerMistake) return fail(context, error.message);
    if (!(error instanceof NotAValue)) throw error;
    if (!isThenable(value)) return fail(context, error.message);
    // A rejected promise without a handler would end the process before this error is seen.
    Promise.resolve(value).catch(() => {});
    return fail(context, `${error.message} A handler must not be async.`);
  }
}

function fail(context: HandlerContext, problem: string): never {
  throw new ProtocolError(context.id, context.handler, problem);
}
