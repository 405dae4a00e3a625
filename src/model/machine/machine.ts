import { checkOptionNames, formatValue, invalidArgument } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Needs } from '../network-requirements.js';
import { checkWithExample, MACHINE_EXAMPLE } from '../protocol-examples.js';
import {
  type AnyRole,
  checkRole,
  findWrappedHandlers,
  markWrapper,
  type Role,
  type Self,
  unwrapHandler,
} from '../role.js';
import { copyData, type Fields } from '../values/copy-data.js';
import { type Context, createState } from './call-handler.js';
import { FactTracker } from './fact-tracker.js';

export type { Context } from './call-handler.js';

/**
 * The behaviour of a node, written like a paper's pseudocode. A handler assigns to the fields of `me`, calls the methods of
 * `node`, and returns nothing. It must not use a clock, random numbers or any memory besides `me`. An event without a handler
 * leaves the node unchanged.
 *
 * A handler may print with `console.log`: `run` shows the output at once, and a search shows it under the steps of its
 * counterexample.
 *
 * @typeParam State an object of plain data, see `Value`
 * @typeParam Message a union of plain objects, discriminated by `type`
 */
export interface Machine<State, Message extends { readonly type: string }, Input = unknown> {
  /** Returns the initial state. */
  state(self: Self<Input>): State;
  /** The fields that survive a crash (stable storage). A restart gives the others their initial values. Default: none. */
  readonly stable?: readonly (keyof State)[];
  /** Runs when the node starts, and after a crash unless there is a `recover`. */
  start?(me: State, node: Context<Message, Input>): void;
  /** Runs instead of `start` when the node restarts after a crash. */
  recover?(me: State, node: Context<Message, Input>): void;
  /** One handler for each type of message. */
  readonly on?: {
    readonly [Type in Message['type']]?: (
      me: State,
      message: MessageOfType<Message, Type>,
      from: number,
      node: Context<Message, Input>,
    ) => void;
  };
  /** One handler for each timer, by its name. */
  readonly timer?: { readonly [name: string]: (me: State, node: Context<Message, Input>) => void };
  /** One handler for each toss or flip, by name. `face` is 0 to sides − 1 for a toss, and 0 or 1 for a flip. */
  readonly toss?: {
    readonly [name: string]: (me: State, face: number, node: Context<Message, Input>) => void;
  };
  /** The machine's assumptions about the network, each with its reason. A network that violates one is rejected. */
  readonly needs?: Needs;
  /** The types of message that pack several into one, as in a `Role`. */
  readonly bundles?: { readonly [type: string]: string };
}

/** The members of a union of messages that can have a type. Unlike `Extract`, it includes `{ type: 'Commit' | 'Abort' }`. */
type MessageOfType<Message, Type> = Message extends { readonly type: infer Types }
  ? Type extends Types
    ? Message
    : never
  : never;

export type Handler = (me: Fields, ...rest: unknown[]) => unknown;
type Handlers = { readonly [name: string]: Handler };

/** A validated copy of the argument of `machine`. */
export interface Definition {
  readonly state: (self: Self) => unknown;
  readonly stable?: readonly string[];
  readonly start?: Handler;
  readonly recover?: Handler;
  readonly on: Handlers;
  readonly timer: Handlers;
  readonly toss: Handlers;
  readonly needs?: Needs;
  readonly bundles?: AnyRole['bundles'];
}

/** Where a handler that `machine` has made comes from. */
export interface MachineOrigin {
  /** `machine(definition)` makes an equal role. */
  readonly definition: Definition;
  /** The keys that lead from that role to the handler, such as `['on', 'Vote']`. */
  readonly path: readonly string[];
  readonly tracker: FactTracker;
}

const origins = new WeakMap<object, MachineOrigin>();

export const findMachineOrigin = (handler: object): MachineOrigin | undefined => origins.get(handler);

/** Whether a role is a machine, or is put together from machines. */
export const isMachine = (role: AnyRole): boolean => isFromMachines(role.start);

const isFromMachines = (handler: object): boolean =>
  origins.has(handler) || (findWrappedHandlers(handler)?.every(isFromMachines) ?? false);

/**
 * Defines a role, which is the behaviour of a node: its initial state, and a handler for each type of message and each timer.
 * A handler changes the state `me`, and calls `node` to send, set timers and decide. The types in
 * `machine<State, Message, Input>` are those of the state, the messages and, optionally, the node's input.
 *
 * The result is an ordinary {@link Role}: each handler works on a copy of the state, and what it does takes effect at once when it returns.
 * Assign to the fields of `me`, because `me = …` would change nothing. A message or decision is copied when you send or decide it,
 * so the receiver may change its copy.
 *
 * Between steps, the state is stored as plain data, like JSON, and every step gets the original input. The engines refuse code that
 * would behave differently for that reason:
 *
 * | Refused | Write instead |
 * | --- | --- |
 * | `me.best = me.offers[0]`, if a later step changes that object or looks for it with `===` or `indexOf` | Keep its index, or a copy. |
 * | `me.log = EMPTY`, if that outer object is later compared with `===`, or changed and used again | `me.log = [...EMPTY]` |
 * | `node.input.pop()`, if a later step reads that list again | Copy the input into the state. |
 * | a getter or setter in a state, message or input | Write a helper function. |
 * | a later step that tests whether a stored value is frozen, has no prototype, or is −0 | Store that fact in a field. |
 *
 * Shared objects slow a step down even where they are allowed. To catch endless loops, a handler is stopped after 500,000 actions or 30
 * million values in its messages, or if it keeps pushing onto a field of `me`.
 *
 * @throws ArgumentError if `state` is missing, a key is unknown, or a handler is not a function or assigns to `me` itself
 * @example
 * type Ping = { type: 'Ping' };
 * const echo = machine<{ seen: number }, Ping>({
 *   state: () => ({ seen: 0 }),
 *   start(me, node) {
 *     if (node.id === 0) node.send(1, { type: 'Ping' });
 *   },
 *   on: {
 *     Ping(me, ping, from, node) {
 *       if (me.seen === 2) return;
 *       me.seen += 1;
 *       node.send(from, ping);
 *     },
 *   },
 * });
 * run(system({ nodes: 2, role: echo })).messages.length   // 5
 */
export function machine<State, Message extends { readonly type: string }, Input = unknown>(
  handlers: Machine<State, Message, Input>,
): Role<State, Message, Input> {
  const definition = checkMachine(handlers);
  const { state, stable, start = doNothing, recover = start, needs, bundles } = definition;

  const register = <Adapted extends object>(path: string[], calls: object[], adapted: Adapted): Adapted => {
    origins.set(adapted, { definition, path, tracker });
    return markWrapper(adapted, calls);
  };
  const adaptAll = (
    kind: 'on' | 'timer' | 'toss',
    adapt: (handler: Handler, name: string) => object,
  ): object =>
    Object.fromEntries(
      Object.entries(definition[kind]).map(([name, handler]) => [
        name,
        register([kind, name], [handler], adapt(handler, `${kind} ${name}`)),
      ]),
    );

  const looping = listHandlers(definition).filter(([, handler]) => hasOpenLoop(handler));
  const tracker = new FactTracker(new Set(looping.map(([name]) => name)));
  const role = {
    start: register(['start'], [state, start], (self: Self) =>
      tracker.start('start', createState(state, self, stable), self, (me, node) => start(me, node)),
    ),
    on: adaptAll(
      'on',
      (handler, name) => (before: Fields, message: unknown, from: number, self: Self) =>
        tracker.step(name, before, self, (me, node, copies) =>
          handler(me, copyData(message, 'message', copies), from, node),
        ),
    ),
    timer: adaptAll(
      'timer',
      (handler, name) => (before: Fields, self: Self) =>
        tracker.step(name, before, self, (me, node) => handler(me, node)),
    ),
    toss: adaptAll(
      'toss',
      (handler, name) => (before: Fields, face: number, self: Self) =>
        tracker.step(name, before, self, (me, node) => handler(me, face, node)),
    ),
    ...(needs && { needs }),
    ...(bundles && { bundles }),
  };
  if (stable === undefined && definition.recover === undefined) return role as AnyRole;

  const fields = stable ?? [];
  return {
    ...role,
    stable: register(['stable'], [], (me: Fields) => {
      const kept = selectFields(me, (field) => fields.includes(field));
      tracker.noteCrash(me, kept);
      return kept;
    }),
    recover: register(['recover'], [state, recover], (kept: Fields, self: Self) => {
      const initial = createState(state, self);
      const volatile = selectFields(initial.me, (field) => !fields.includes(field));
      const memory = { me: { ...volatile, ...tracker.readStorage(kept ?? {}, self) }, input: initial.input };
      return tracker.start('recover', memory, self, (me, node) => recover(me, node));
    }),
  } as AnyRole;
}

/** Whether a handler has a `while` loop, or a `for` loop without a condition. */
export const hasOpenLoop = (handler: object): boolean =>
  unwrapHandler(handler).some((inner) => /\bwhile\s*\(|;\s*;/.test(String(inner)));

function doNothing(): void {}

/** Lists the handlers with their names in errors, such as `on Vote`. */
const listHandlers = ({ start = doNothing, recover = start, ...tables }: Definition): [string, Handler][] => [
  ['start', start],
  ['recover', recover],
  ...(['on', 'timer', 'toss'] as const).flatMap((kind) =>
    Object.entries(tables[kind]).map(([name, handler]): [string, Handler] => [`${kind} ${name}`, handler]),
  ),
];

const selectFields = (state: Fields, isSelected: (field: string) => boolean): Fields =>
  Object.fromEntries(Object.entries(state).filter(([field]) => isSelected(field)));

const MACHINE_KEYS = ['state', 'stable', 'start', 'recover', 'on', 'timer', 'toss', 'needs', 'bundles'];

function checkMachine(given: unknown): Definition {
  const definition = checkWithExample(MACHINE_EXAMPLE, () => checkParts(given));
  for (const [name, handler] of listHandlers(definition)) checkKeepsState(name, handler);
  return definition;
}

function checkParts(given: unknown): Definition {
  const { state, stable, ...handlers } = checkOptionNames('machine()', given, MACHINE_KEYS);
  if (typeof state !== 'function') {
    throw invalidArgument(
      'state of machine()',
      'a function that returns the initial state',
      state,
      'Write, for example, state: () => ({ round: 0 }).',
    );
  }
  if (stable !== undefined) checkStableFields(stable);
  // The other parts have the same shape as in a role.
  const { start, recover, on, timer, toss, needs, bundles } = handlers;
  checkRole('The argument of machine()', { ...handlers, start: start === undefined ? doNothing : start });

  return {
    state,
    ...(stable !== undefined && { stable: [...(stable as string[])] }),
    start,
    recover,
    needs,
    bundles,
    on: { ...(on as Handlers) },
    timer: { ...(timer as Handlers) },
    toss: { ...(toss as Handlers) },
  } as unknown as Definition;
}

function checkStableFields(stable: unknown): void {
  const hint = "Write, for example, stable: ['promised', 'accepted'].";
  if (!Array.isArray(stable))
    throw invalidArgument('stable of machine()', 'an array of field names', stable, hint);
  for (const field of stable) {
    if (typeof field !== 'string')
      throw new ArgumentError(
        `\`stable\` of machine() must list field names, but has ${formatValue(field)}. ${hint}`,
      );
  }
}

/** Rejects `me = …`. It changes only a local variable, so running the handler would not reveal it. */
export function checkKeepsState(name: string, handler: Handler): void {
  const found = findReplacedParameter(String(handler));
  if (found === undefined) return;
  const { variable, isField } = found;
  throw new ArgumentError(
    isField
      ? `The handler '${name}' assigns to \`${variable}\`, which is only a copy of a field of the node's state. Name the first ` +
          `parameter \`me\`, without braces, and assign to me.${variable}, or to a local copy.`
      : `The handler '${name}' assigns to \`${variable}\` itself, which does not change the node's state. Assign to its fields, ` +
          `as in ${variable}.round = 2, or to several with Object.assign(${variable}, { … }).`,
  );
}

/* The rest of this file reads source code without a parser, which would add half to the size of the library in a page. */

/** Comments and string literals. A regular expression is not told apart from a division, and stays. */
const NOT_CODE = /\/\/.*|\/\*[\s\S]*?\*\/|(["'`])(?:\\[\s\S]|(?!\1)[^\\])*\1/g;

/** The start of a function, up to its first parameter: `me =>`, `Vote(me, …`, `function name(me, …` or `({ round }, …`. */
const FIRST_PARAMETER = /^(?:async\s+)?([\w$]+)(?=\s*=>)|^[^(]*\(\s*(?:([\w$]+)|\{([\w$\s,:]*)\})(?=\s*[,)])/;

/** What can precede an assignment that is a statement or a branch. */
const BEFORE_ASSIGNMENT = '(?:[;{})\\n:?]|=>\\s*\\(?|\\belse|(?:&&|\\|\\||[?:])\\s*\\()\\s*';

/**
 * Finds an assignment to a function's first parameter, or to a field that is destructured from it. A name that the function
 * declares a second time is skipped.
 */
export function findReplacedParameter(
  source: string,
): { readonly variable: string; readonly isField: boolean } | undefined {
  const code = source.replace(NOT_CODE, ' ');
  const [head = '', bare, listed, fields] = FIRST_PARAMETER.exec(code) ?? [];
  const names = (bare ?? listed ?? fields ?? '').match(/[\w$]+(?=\s*(?:,|$))/g) ?? [];
  const variable = names.find((name) => isAssigned(name, code.slice(head.length)));
  return variable === undefined ? undefined : { variable, isField: fields !== undefined };
}

function isAssigned(name: string, body: string): boolean {
  const word = `(?<![\\w$.#])${name.replaceAll('$', '\\$')}(?![\\w$])`;
  const assignments = [
    `${BEFORE_ASSIGNMENT}${word}\\s*(?:[-+*/%]|\\?\\?|\\|\\||&&)?=(?![=>])`,
    `${word}(?:\\+\\+|--)`,
    `(?:\\+\\+|--)${word}(?!\\s*[.[])`,
  ];
  if (!new RegExp(assignments.join('|')).test(body)) return false;

  const redeclarations = [
    // let me, or let a = 1, me
    `\\b(?:let|const|var)\\s+(?:[^;(){}[\\]]*,\\s*)?${word}`,
    // const { me } = …
    `\\b(?:let|const|var)\\s*[{[][^\\]}]*${word}`,
    // me => …, or (me, i) => …
    `${word}(?:\\s*|[^();]*\\)\\s*)=>`,
    `\\b(?:function\\b[^(]*|catch\\s*)\\([^)]*${word}`,
  ];
  return !new RegExp(redeclarations.join('|')).test(body);
}
