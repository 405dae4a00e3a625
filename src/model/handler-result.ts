import { formatValue } from '../util/argument-checks.js';
import { ArgumentError, ProtocolError } from '../util/errors.js';
import type { Action } from './actions.js';
import type { Effect } from './event.js';
import { freezeCanonical, NotAValue, rejectHiddenProperties } from './freeze-canonical.js';
import { checkDelay, type Delay, type RandomDelay } from './network.js';
import type { System } from './system.js';
import { deepEqual, firstDifference, type Value } from './value.js';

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

/** How many sides a toss can have, and how likely a flip can be to show 1. */
export const isSides = (sides: unknown): boolean =>
  Number.isInteger(sides) && (sides as number) >= 1 && (sides as number) <= 2 ** 31;
export const isChance = (chance: unknown): boolean =>
  typeof chance === 'number' && chance >= 0 && chance <= 1;

/** What a handler returned, read and checked. */
export interface HandlerResult {
  readonly state: Value;
  readonly decisions: readonly Value[];
  readonly effects: readonly Effect[];
}

/**
 * Reads what a handler returned: the next state, or `[state, ...actions]`.
 *
 * @param earlier what the node had decided before
 * @param isKnown whether the same answer was read before: then its values are not copied, but searched for properties that a
 *   copy would lose
 * @throws ProtocolError saying which part of the answer is not allowed, and what is
 */
export function parseHandlerResult(
  system: System,
  id: number,
  handler: string,
  answer: unknown,
  earlier: readonly Value[],
  isKnown = false,
): HandlerResult {
  const by: Handler = { system, id, handler, isKnown };
  const isList = Array.isArray(answer);
  const next: unknown = isList ? answer[0] : answer;
  if (next === undefined) {
    refuse(
      by,
      'returned nothing; return the state, as it is where nothing changes (is a `return` missing?).',
    );
  }
  const state = plain(by, next, 'the state it returned');
  if (Array.isArray(state)) {
    refuse(by, 'the state it returned is an array; put a list into an object, such as { list: [] }.');
  }
  if (isAction(state)) {
    refuse(
      by,
      `it returned the action ${state.action} in the place of the next state; return [me, ${state.action}(…)].`,
    );
  }
  const read: Reading = { state, decisions: earlier, effects: [] };
  if (isList) for (let i = 1; i < answer.length; i++) readAction(by, answer[i], i, read);
  return read;
}

/** Whose answer is read, for errors. The functions below take it as an argument: closures would be made anew for each answer. */
interface Handler {
  readonly system: System;
  readonly id: number;
  readonly handler: string;
  readonly isKnown: boolean;
}

interface Reading {
  readonly state: Value;
  decisions: readonly Value[];
  readonly effects: Effect[];
}

/** Reads the action with that number, from 1, and adds what it comes to. */
function readAction(by: Handler, given: unknown, number: number, read: Reading): void {
  const { effects } = read;
  const action = (typeof given === 'object' && given !== null ? given : { action: null }) as Action;
  switch (action.action) {
    case 'send':
      if (!Number.isInteger(action.to) || action.to < 0 || action.to >= by.system.nodes) {
        refuse(
          by,
          `${where(number)} sends to node ${formatValue(action.to)}; the nodes are 0 to ${by.system.nodes - 1}.`,
        );
      }
      effects.push({
        action: 'send',
        to: action.to,
        message: sentMessage(by, action.message, number, effects),
      });
      return;
    case 'broadcast': {
      const message = messageOf(by, action.message, number);
      for (let to = 0; to < by.system.nodes; to++)
        if (to !== by.id) effects.push({ action: 'send', to, message });
      return;
    }
    case 'setTimer':
      known(by, 'timer', action.name, number);
      effects.push({ action: 'setTimer', name: action.name, delay: delayOf(by, action, number) });
      return;
    case 'cancelTimer':
      known(by, 'timer', action.name, number);
      effects.push({ action: 'cancelTimer', name: action.name });
      return;
    case 'toss':
      known(by, 'toss', action.name, number);
      if (!isSides(action.sides)) {
        refuse(
          by,
          `${where(number)} tosses ${action.name} with ${formatValue(action.sides)} sides; it needs a whole number from 1.`,
        );
      }
      effects.push({ action: 'toss', name: action.name, sides: action.sides });
      return;
    case 'flip':
      known(by, 'toss', action.name, number);
      if (!isChance(action.chance)) {
        refuse(
          by,
          `${where(number)} flips ${action.name} with the chance ${formatValue(action.chance)}; it needs a number from 0 to 1.`,
        );
      }
      effects.push({ action: 'toss', name: action.name, sides: 2, chance: action.chance });
      return;
    case 'decide': {
      const value = plain(by, action.value, `the value decided by ${where(number)}`);
      if (!read.decisions.some((other) => firstDifference(other, value, '') === null))
        read.decisions = [...read.decisions, value];
      return;
    }
    default:
      refuse(
        by,
        `${where(number)} is ${formatValue(given)}; actions are made by send, broadcast, setTimer, cancelTimer, toss, flip and decide` +
          `${Array.isArray(given) ? ' (spread a list of them: ...list)' : ''}.`,
      );
  }
}

const where = (number: number): string => `action ${number} it returned`;

/** A random delay is copied, as everything that a handler returns; a constant one becomes its number. */
function delayOf(
  by: Handler,
  { name, delay }: { name: string; delay: unknown },
  number: number,
): number | RandomDelay {
  if (typeof delay === 'number' && Number.isFinite(delay) && delay >= 0) return delay;
  if (typeof delay !== 'object' || delay === null || !('law' in delay)) {
    return refuse(
      by,
      `${where(number)} sets timer ${name} to ${formatValue(delay)} ms; a delay is a number of at least 0, or random, such as uniform(150, 300).`,
    );
  }
  try {
    const law = checkDelay(plain(by, delay, `the delay of timer ${name}`) as unknown as Delay);
    return law.law === 'constant' ? law.delay : law;
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    return refuse(by, `${where(number)} sets timer ${name} to a delay that cannot be: ${error.message}`);
  }
}

/** Many nodes are often sent equal messages, one by one: then one copy does for all. */
function sentMessage(by: Handler, message: unknown, number: number, before: readonly Effect[]): Value {
  const last = before[before.length - 1];
  const isCopied = !by.isKnown && last?.action === 'send' && deepEqual(last.message, message);
  return isCopied ? last.message : messageOf(by, message, number);
}

function messageOf(by: Handler, message: unknown, number: number): Value {
  const value = plain(by, message, `the message of ${where(number)}`);
  if (typeof (value as { type?: unknown } | null)?.type !== 'string') {
    refuse(
      by,
      `the message of ${where(number)} has no type; a message is an object such as { type: 'Collect', round: 1 }.`,
    );
  }
  return value;
}

/** Refuses a timer or a toss without a handler: it is almost always a misspelt name, and would do nothing. */
function known(by: Handler, kind: 'timer' | 'toss', name: unknown, number: number): void {
  const there = by.system.roles[by.id]?.[kind] ?? {};
  if (typeof name === 'string' && Object.prototype.propertyIsEnumerable.call(there, name)) return;
  const handlers = Object.keys(there);
  const instead = handlers.length > 0 ? `it has ${handlers.join(', ')}` : `it has none (add ${kind}: { … })`;
  refuse(
    by,
    `${where(number)} names the ${kind} ${formatValue(name)}, for which the role has no handler; ${instead}.`,
  );
}

function plain(by: Handler, value: unknown, what: string): Value {
  try {
    if (!by.isKnown) return freezeCanonical(value, what);
    rejectHiddenProperties(value, what);
    return value as Value;
  } catch (error) {
    if (!(error instanceof NotAValue)) throw error;
    if (typeof (value as { then?: unknown } | null)?.then !== 'function') return refuse(by, error.message);
    // A rejected promise without a handler would end the process before this error is seen.
    Promise.resolve(value).catch(() => {});
    return refuse(by, `${error.message} (A handler may not be async.)`);
  }
}

function refuse(by: Handler, problem: string): never {
  throw new ProtocolError(by.id, by.handler, problem);
}
