/** One step of a `machine`: it runs a handler that assigns and calls, and returns what a pure handler would have returned. */

import { formatValue } from '../../util/arguments/argument-checks.js';
import { isThenable } from '../../util/arguments/user-values.js';
import { type Action, lastAction } from '../actions.js';
import type { Delay } from '../network.js';
import type { Self } from '../role.js';
import { HandlerMistake } from '../step/handler-mistakes.js';
import { ActionCounter, countCopiedValues, runningHandler } from '../step/step-limits.js';
import { copyData, copyOwnData, type Fields, isObject } from '../values/copy-data.js';
import type { Value } from '../values/value.js';
import type { Memory } from './hidden-facts.js';
import { observeInput } from './input-reads.js';

/**
 * A node's identity, its input and what it can do. Every handler of a `machine` gets one, which is valid until it returns.
 * It has the fields `id`, `nodes` and `input`. `send` reaches one node, `broadcast` all others, and `toEveryone` this one too.
 * `toss` rolls a die, and `flip` flips a biased coin. There are also `setTimer`, `cancelTimer` and `decide`.
 *
 * @example
 * type Vote = { type: 'Vote'; yes: boolean };
 * function vote(node: Context<Vote>, yes: boolean) {
 *   node.send(0, { type: 'Vote', yes });
 *   if (!yes) node.decide('abort');
 * }
 * const voter = machine<{}, Vote>({
 *   state: () => ({}),
 *   start: (me, node) => node.setTimer('giveUp', 10),
 *   timer: { giveUp: (me, node) => vote(node, false) },
 * });
 * run(system({ nodes: 2, role: voter })).end.nodes[1].decided   // 'abort'
 */
export interface Context<Message, Input = unknown> extends Self<Input> {
  /** Sends a copy of a message to one node. A message to this node itself is never lost, and arrives right after the handler. */
  send(to: number, message: Message): void;
  /** Sends a message to every *other* node. */
  broadcast(message: Message): void;
  /** Sends a message to every node, including this one. */
  toEveryone(message: Message): void;
  /** Runs the handler `timer[name]` after `delay` ms, or after a random delay such as `uniform(150, 300)`. Restarts a running timer. */
  setTimer(name: string, delay: number | Delay): void;
  /** Cancels a timer, if it is running. */
  cancelTimer(name: string): void;
  /** Rolls a fair die. The handler `toss[name]` then gets a face from 0 to `sides` − 1. */
  toss(name: string, sides: number): void;
  /** Flips a biased coin. The handler `toss[name]` then gets 1 with probability `chance`, and 0 otherwise. */
  flip(name: string, chance: number): void;
  /** Decides a value irrevocably. A second, different decision is reported as a violation. */
  decide(value: Value): void;
}

export type Result = [state: Fields, ...actions: Action[]];

/** Calls the user's handler. It adds the objects of the message that it copies to `copies`. */
export type Handle = (me: Fields, node: Context<unknown>, copies: object[]) => unknown;

/**
 * Calls a machine's `state`.
 *
 * @param stable the fields that the state must have
 */
export function createState(
  state: (self: Self) => unknown,
  self: Self,
  stable: readonly string[] = [],
): Memory {
  const input = copyData(self.input, 'input');
  const initial = state(observeInput({ ...self, input }));
  if (typeof initial !== 'object' || initial === null || Array.isArray(initial) || isThenable(initial)) {
    throw new HandlerMistake(
      `\`state\` returned ${formatValue(initial)}, but must return an object. Note the parentheses in state: () => ({ round: 0 }).`,
    );
  }
  const missing = stable.find((field) => !Object.hasOwn(initial, field));
  if (missing !== undefined) {
    throw new HandlerMistake(
      `\`stable\` lists '${missing}', but the initial state has no such field. Check the spelling, or give the field a value in \`state\`, such as null.`,
    );
  }
  return { me: initial as Fields, input };
}

/**
 * Runs a handler, which changes `memory`.
 *
 * @throws HandlerMistake if the handler does something that would have no effect
 */
export function callMachineHandler(
  memory: Memory,
  self: Self,
  handle: Handle,
  copies: object[],
  isThorough: boolean,
): Result {
  const { me } = memory;
  const step = { result: [me] as Result, isOver: false };
  const node = createContext(self, memory.input, step, isThorough);
  lastAction.name = null;
  let returned: unknown;
  try {
    returned = handle(me, observeInput(node), copies);
  } catch (error) {
    // The error's stack refers to `node`, and would keep the actions of an endless loop in memory.
    step.result.length = 1;
    throw error;
  } finally {
    step.isOver = true;
  }

  if (isThenable(returned)) {
    // A rejected promise without a handler would end the process before this error is seen.
    returned.then(undefined, () => {});
    throw new HandlerMistake(
      'is async, but a handler cannot wait. Remove `async`, and continue in the handler of the reply or of a timer.',
    );
  }
  if (lastAction.name !== null) {
    throw new HandlerMistake(
      `called the imported ${lastAction.name}(…), which has no effect in a machine. Call node.${lastAction.name}(…) instead; \`node\` is the handler's last parameter.`,
    );
  }
  if (returned !== undefined) {
    throw new HandlerMistake(
      `returned ${formatValue(returned)}, but the handler of a machine returns nothing. Assign to the fields of \`me\`, decide with node.decide(value), and put the body of an arrow function in braces.`,
    );
  }
  memory.input = node.input;
  if (isThorough) checkContext(node, me, self);
  return step.result;
}

/** How many of the values that a handler call sends are checked for getters and hidden properties. */
const MAX_CHECKED_VALUES = 500_000;

/** The methods are closures, so that a handler may destructure them. The engines check their arguments. */
function createContext(
  self: Self,
  input: unknown,
  step: { readonly result: Result; readonly isOver: boolean },
  isThorough: boolean,
): Context<unknown> {
  const counter = runningHandler.counter?.restart() ?? new ActionCounter(self.id, '');
  let copied = countCopiedValues();
  const copiedAtFirst = copied;
  // The checks take ten times as long as the copy, which would slow down the fast path and keep an endless loop of large messages running.
  const copyMessage = (message: unknown): unknown =>
    (isThorough && copied - copiedAtFirst < MAX_CHECKED_VALUES ? copyOwnData : copyData)(message, 'message');
  const act = (action: Action): void => {
    if (step.isOver) {
      throw new HandlerMistake(
        "uses a `node` that was kept after its handler returned. Use the handler's own `node`, which is its last parameter.",
      );
    }
    counter.add(action.action, countCopiedValues() - copied);
    copied = countCopiedValues();
    step.result.push(action);
  };
  return {
    id: self.id,
    nodes: self.nodes,
    input,
    send: (to, message) => act({ action: 'send', to, message: copyMessage(message) }),
    broadcast: (message) => act({ action: 'broadcast', message: copyMessage(message) }),
    toEveryone(message) {
      const copy = copyMessage(message);
      act({ action: 'broadcast', message: copy });
      act({ action: 'send', to: self.id, message: copy });
    },
    setTimer: (name, delay) =>
      act({ action: 'setTimer', name, delay: isObject(delay) ? { ...delay } : delay }),
    cancelTimer: (name) => act({ action: 'cancelTimer', name }),
    toss: (name, sides) => act({ action: 'toss', name, sides }),
    flip: (name, chance) => act({ action: 'flip', name, chance }),
    decide: (value) => act({ action: 'decide', value: copyOwnData(value, 'decision') as Value }),
  };
}

/** The number of members of a {@link Context}. */
export const CONTEXT_SIZE = 11;

/** Rejects the uses of `node` as memory. */
function checkContext(node: Context<unknown>, me: Fields, self: Self): void {
  const assigned =
    node.id !== self.id ? 'id' : node.nodes !== self.nodes ? 'nodes' : Object.keys(node)[CONTEXT_SIZE];
  if (assigned !== undefined) {
    throw new HandlerMistake(
      `assigned to node.${assigned}, but every handler gets a new \`node\`. Keep the value in the state, as me.${assigned}.`,
    );
  }
  for (const field in me) {
    if (me[field] === node) {
      throw new HandlerMistake(
        `stored \`node\` in me.${field}. Do not keep \`node\` for later: every handler gets its own.`,
      );
    }
  }
}

function refuseKeptState(): never {
  throw new HandlerMistake(
    'uses a `me` that was kept after its handler returned. Every handler gets the current state; to remember an old one, copy the fields that you need.',
  );
}

const RETIRED_FIELD: PropertyDescriptor = { get: refuseKeptState, set: refuseKeptState };

const RETIRED_PROTOTYPE = new Proxy({}, { get: refuseKeptState, set: refuseKeptState });

/** Moves the fields of `me` to a new object. Any later use of a field of `me` throws, because it would see an old state or be lost. */
export function retireState(me: Fields): Fields {
  const state = { ...me };
  const [first, ...others] = Object.keys(state);
  // A getter is slow to define. One stops a copy of `me`, and the prototype answers for the deleted fields.
  for (const field of others) Reflect.deleteProperty(me, field);
  if (first !== undefined) Reflect.defineProperty(me, first, RETIRED_FIELD);
  Reflect.setPrototypeOf(me, RETIRED_PROTOTYPE);
  return state;
}
