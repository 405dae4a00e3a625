/* Synchronous rounds on top of `machine`. `engines/rounds/` tries every fault against such a role. */

import {
  checkArray,
  checkFunction,
  checkInteger,
  checkNumberAbove,
  checkOptionNames,
  checkString,
  type Fields,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { NotInferred } from '../util/arguments/not-inferred.js';
import { formatPrinted } from '../util/text/format-printed.js';
import { type Context, checkKeepsState, findMachineOrigin, machine } from './machine/machine.js';
import { ONE_ROUND } from './network.js';
import { checkWithExample, ROUNDS_EXAMPLE } from './protocol-examples.js';
import { type AnyRole, findWrappedHandlers, markWrapper, type Role, type Self } from './role.js';
import { HandlerMistake } from './step/handler-mistakes.js';
import { copyData, isObject } from './values/copy-data.js';
import { checkPlainValue, deepEqual, type Value } from './values/value.js';

/** What `send` and `receive` of {@link inRounds} know of their node: `id`, `nodes` and `input`. Its only action is `decide`. */
export interface RoundContext<Input = unknown> extends Self<Input> {
  /** Decides a value irrevocably. A second, different decision is reported as a violation. */
  decide(value: Value): void;
}

/** The message of a role that {@link inRounds} has made. */
export interface RoundMessage<Said = Value> {
  readonly type: 'Say';
  readonly round: number;
  readonly value: Said;
}

// biome-ignore lint/suspicious/noExplicitAny: nothing in a definition says what an input, or a field that starts empty, will hold
type Unchecked = any;

/** Lets a field that starts as `null` or `[]` take other values later, without a type annotation. */
type Widened<State> = {
  [Field in keyof State]: [State[Field]] extends [null]
    ? Unchecked
    : [State[Field]] extends [never[]]
      ? Unchecked[]
      : State[Field];
};

/**
 * A protocol in synchronous rounds, for {@link inRounds}. Rounds are numbered from 1.
 *
 * @typeParam State an object of plain data, see `Value`
 * @typeParam Values the type of the list of values
 */
export interface Rounds<State, Values extends readonly unknown[], Input = unknown> {
  /** The number of rounds. */
  readonly rounds: number;
  /** Returns a short name for a round, such as 'vote' or 'king B', or '' for none. Tables, games and stories show it with the round's number. */
  roundName?(round: number): string | undefined;
  /** Everything that a message can hold, as plain data: a list, or a function from the round to a list. */
  readonly values: Values | ((round: number) => Values);
  /** Returns the initial state. Default: an empty object. */
  state?(self: Self<Input>): State;
  /** Returns the value that the node tells everyone in this round, itself included, or null to say nothing. */
  send(
    me: Widened<NotInferred<State>>,
    round: number,
    node: RoundContext<Input>,
  ): NotInferred<Values[number]> | null | undefined;
  /** Ends a round. `heard[sender]` is one of `values`, or null if that node was silent, or its message was lost or invalid. */
  receive(
    me: Widened<NotInferred<State>>,
    heard: (NotInferred<Values[number]> | null)[],
    round: number,
    node: RoundContext<Input>,
  ): void;
  /** The length of a round in ms. Default: the network's longest delay plus 1 ms. An unbounded delay needs it. */
  readonly roundLength?: number;
}

/** The fields that {@link inRounds} keeps in the state, beside the user's. */
export interface RoundState {
  /** After the last round, it is one more than their number. */
  currentRound: number;
  /** By sender. The node's own entry is what it has sent. */
  heardSoFar: Value[];
}

/** A role that {@link inRounds} has made, as the engines see it. */
export interface RoundProtocol {
  /** `inRounds(options)` makes an equal role. */
  readonly options: Rounds<object, readonly Value[]>;
  /** The values of each round, without null. Round 1 is at index 0. */
  readonly values: readonly (readonly Value[])[];
  /** The name of each round. Empty without `roundName`. */
  readonly roundNames: readonly string[];
  /** The handler of the timer: it calls `receive`, and then `send` for the next round. */
  readonly endRound: (me: RoundState, node: Context<RoundMessage>) => unknown;
}

export const ROUND_TIMER = 'endOfRound';

const MAX_ROUNDS = 10_000;

/** Keyed by the definition of the machine. */
const protocols = new WeakMap<object, RoundProtocol>();

/**
 * For each function that stands for one in the grader's sandbox: builds the role of which it is `receive`, or returns undefined. Called
 * one by one, such handlers would get copies of the state, and a mistake such as a shared array would pass.
 */
export const sandboxBuilders = new WeakMap<
  object,
  (options: RoundProtocol['options']) => AnyRole | undefined
>();

export const findProtocolOfMachine = (definition: object): RoundProtocol | undefined =>
  protocols.get(definition);

/** Returns the protocol of a role from {@link inRounds}, unless one of its handlers has been added, removed or replaced. */
export function findRoundProtocol(role: AnyRole): RoundProtocol | undefined {
  const { start, on = {}, timer = {}, toss = {}, ...others } = role;
  const definition = findMachineOrigin(start)?.definition;
  const handlers = { start, 'on.Say': on.Say, [`timer.${ROUND_TIMER}`]: timer[ROUND_TIMER] };
  const isOriginal = Object.entries(handlers).every(([path, handler]) => {
    const origin = handler && findMachineOrigin(handler);
    return origin?.definition === definition && origin?.path.join('.') === path;
  });
  const hasMore = [on, timer, toss, others].flatMap(Object.keys).length > 2;
  return definition && isOriginal && !hasMore ? protocols.get(definition) : undefined;
}

/** How long the nodes of a system have said that they run. All are 0 if no role comes from {@link inRounds}. */
export interface DeclaredLength {
  /** The most rounds of any node. */
  readonly rounds: number;
  /** The most events that these nodes cause without faults: their starts, messages and timers. */
  readonly events: number;
  /** The events that a default limit must allow, so that the rounds also end among lies, duplicates and restarts. */
  readonly allowedEvents: number;
}

/** A traitor of the random search may send several messages where a loyal node sends one. */
const FAULT_FACTOR = 8;

/** Measures the rounds of a system's roles. The engines derive their default limits from it, so that no run is judged before they end. */
export function measureDeclaredLength(roles: readonly AnyRole[]): DeclaredLength {
  let rounds = 0;
  let events = 0;
  for (const { timer = {} } of roles) {
    for (const { options } of Object.values<object>(timer).flatMap(listProtocolsBehind)) {
      rounds = Math.max(rounds, options.rounds);
      events += 1 + options.rounds * roles.length;
    }
  }
  return { rounds, events, allowedEvents: FAULT_FACTOR * events };
}

/** Lists the names of a system's rounds, as its first role with `roundName` gives them. Round 1 is at index 0. */
export function listRoundNames(roles: readonly AnyRole[]): readonly string[] {
  const all = roles.flatMap(({ timer = {} }) => Object.values<object>(timer).flatMap(listProtocolsBehind));
  return all.find(({ roundNames }) => roundNames.length > 0)?.roundNames ?? [];
}

/** Looks through wrappers such as `stopping` and `together`, which leave the rounds as they are. */
function listProtocolsBehind(handler: object): RoundProtocol[] {
  const origin = findMachineOrigin(handler);
  const protocol = origin && protocols.get(origin.definition);
  return protocol ? [protocol] : (findWrappedHandlers(handler)?.flatMap(listProtocolsBehind) ?? []);
}

/**
 * Defines a role that works in synchronous rounds, as a textbook writes it. In each round, `send` returns the one value that the
 * node tells everyone. `receive` then gets one entry from each sender, changes the state `me`, and may call `node.decide`.
 *
 * You need not check the messages: one that arrives outside its round, repeats a sender or is not among `values` is ignored. The state
 * gets two more fields, `currentRound` and `heardSoFar`. The rules for the handlers of a {@link machine} apply.
 *
 * Because `values` lists all that a traitor can say, `tolerance` and `compare` can try every lie, and prove a small size correct.
 * The defaults of `limits.events` and of `bound` grow with `rounds`, so that a run is not judged before its last round.
 *
 * @throws ArgumentError if a key is unknown or invalid. An engine throws a ProtocolError if `send` returns an undeclared value, or
 *   if the network's delay is unbounded and there is no `roundLength`.
 * @example
 * const voter = inRounds({
 *   rounds: 1,
 *   values: [0, 1],
 *   state: ({ input }) => ({ bit: input }),
 *   send: (me) => me.bit,
 *   receive(me, heard, round, node) {
 *     node.decide(heard.filter((bit) => bit === 1).length > node.nodes / 2 ? 1 : 0);
 *   },
 * });
 * decisionsIn(run(system({ nodes: 3, role: voter, inputs: [1, 0, 1] })).end)   // [1]
 */
export function inRounds<
  State extends object = object,
  Values extends readonly unknown[] = Value[],
  Input = Unchecked,
>(protocol: Rounds<State, Values, Input>): Role<State & RoundState, RoundMessage<Values[number]>, Input> {
  const { options, values, roundNames } = checkRounds(protocol);
  const sandboxed = sandboxBuilders.get(options.receive)?.(options);
  if (sandboxed !== undefined) return sandboxed;
  const { rounds, state = createEmptyState, send, receive, roundLength = ONE_ROUND } = options;
  const tests = new Map([...new Set(values)].map((list) => [list, createMembershipTest(list)]));
  const isDeclared = (value: unknown, round: number): boolean =>
    tests.get(values[round - 1] as Value[])?.(value) === true;

  function beginRound(me: RoundState, round: number, node: Context<RoundMessage>): void {
    const returned = round > rounds ? null : send(me, round, new NodeInRounds(node));
    const said = copyData(returned ?? null, 'the result of send') as Value;
    me.currentRound = round;
    const heard: Value[] = [];
    me.heardSoFar = heard;
    if (round > rounds) return;
    for (let sender = 0; sender < node.nodes; sender++) heard.push(null);
    if (said !== null) {
      if (!isDeclared(said, round)) throw createUndeclaredError(said, round, values[round - 1] as Value[]);
      heard[node.id] = said;
      node.broadcast({ type: 'Say', round, value: said });
    }
    node.setTimer(ROUND_TIMER, roundLength);
  }

  function start(me: RoundState, node: Context<RoundMessage>): void {
    if ('currentRound' in me || 'heardSoFar' in me)
      throw new HandlerMistake(
        '`state` has a field `currentRound` or `heardSoFar`, which inRounds() keeps itself. Choose another name.',
      );
    beginRound(me, 1, node);
  }

  function hear(me: RoundState, { round, value }: RoundMessage, from: number): void {
    if (round === me.currentRound && me.heardSoFar[from] === null && isDeclared(value, round))
      me.heardSoFar[from] = value;
  }

  function endRound(me: RoundState, node: Context<RoundMessage>): unknown {
    const round = me.currentRound;
    const returned: unknown = receive(me, me.heardSoFar, round, new NodeInRounds(node));
    if (returned === undefined) beginRound(me, round + 1, node);
    // `machine` rejects a handler that returns something, such as a new state.
    return returned;
  }

  const role = machine<RoundState, RoundMessage>({
    state: state as () => RoundState,
    start: markWrapper(start, [send]),
    on: { Say: markWrapper(hear, [ignoreMessage]) },
    timer: { [ROUND_TIMER]: markWrapper(endRound, [receive, send]) },
  });
  protocols.set(findMachineOrigin(role.start)?.definition as object, {
    options,
    values,
    roundNames,
    endRound,
  });
  return role as AnyRole;
}

const createEmptyState = (): object => ({});

/** Stands for `hear` in the analyses of users' handlers, because that calls none of them. */
function ignoreMessage(): void {}

/** Offers no other action than `decide`, so that the exact search knows all that a node can do. */
export class NodeInRounds implements RoundContext {
  readonly id: number;
  readonly nodes: number;
  readonly decide: (value: Value) => void;
  readonly #node: RoundContext;

  constructor(node: RoundContext) {
    this.id = node.id;
    this.nodes = node.nodes;
    this.decide = node.decide;
    this.#node = node;
  }

  /** A getter, because the exact search merges the runs from different inputs once no handler reads them. */
  get input(): unknown {
    return this.#node.input;
  }
}

for (const action of ['send', 'broadcast', 'toEveryone', 'setTimer', 'cancelTimer', 'toss', 'flip']) {
  Reflect.set(NodeInRounds.prototype, action, () => {
    throw new HandlerMistake(
      `called node.${action}(…), but a node of inRounds() can only decide, and return a value from \`send\`. For other messages, timers or coins, use machine().`,
    );
  });
}

function createMembershipTest(list: readonly Value[]): (value: unknown) => boolean {
  const members = new Set<unknown>(list);
  return (value) => (isObject(value) ? list.some((one) => deepEqual(one, value)) : members.has(value));
}

const createUndeclaredError = (said: Value, round: number, list: readonly Value[]): HandlerMistake =>
  new HandlerMistake(
    `\`send\` returned ${formatPrinted([[said]], 80).slice(1, -1)} in round ${round}, but the \`values\` of that round are ${formatPrinted([list], 80)}. ` +
      `Add it to \`values\`, or return null to say nothing.${round === 1 ? " If it comes from an input, check the system's `inputs`, or the option `values` of the search." : ''}`,
  );

const KEYS = ['rounds', 'values', 'state', 'send', 'receive', 'roundLength', 'roundName'];

function checkParts(given: unknown): Fields {
  const parts = { ...checkOptionNames('inRounds()', given, KEYS) };
  if (parts.state !== undefined)
    checkFunction('state of inRounds()', parts.state, 'that returns the initial state');
  checkFunction('send of inRounds()', parts.send, 'from (me, round, node) to a value or null');
  checkFunction('receive of inRounds()', parts.receive, 'of (me, heard, round, node)');
  const missing = ['rounds', 'values'].find((key) => parts[key] === undefined);
  if (missing !== undefined) throw new ArgumentError(`inRounds() needs \`${missing}\`.`);
  return parts;
}

function checkRounds(given: unknown): Omit<RoundProtocol, 'endRound'> {
  const parts = checkWithExample(ROUNDS_EXAMPLE, () => checkParts(given));
  const rounds = checkInteger('rounds of inRounds()', parts.rounds, 1, MAX_ROUNDS);
  for (const name of ['send', 'receive']) checkKeepsState(name, parts[name] as () => void);
  if (parts.roundLength !== undefined) checkNumberAbove('roundLength of inRounds()', parts.roundLength, 0);

  const declared = parts.values;
  const values: (readonly Value[])[] =
    typeof declared === 'function'
      ? Array.from({ length: rounds }, (_, i) => checkValues(`values(${i + 1})`, declared(i + 1)))
      : Array(rounds).fill(checkValues('values', declared));
  if (values.every((list) => list.length === 0))
    throw new ArgumentError(
      '`values` of inRounds() is empty. List all that a message can hold, such as [0, 1].',
    );
  const options = { ...parts, values: (round: number) => values[round - 1] };
  return {
    options: options as unknown as RoundProtocol['options'],
    values,
    roundNames: checkRoundNames(parts.roundName, rounds),
  };
}

function checkRoundNames(roundName: unknown, rounds: number): string[] {
  if (roundName === undefined) return [];
  checkFunction('roundName of inRounds()', roundName, "from the round to a name, such as 'vote'");
  return Array.from({ length: rounds }, (_, i) => {
    const name = (roundName as (round: number) => unknown)(i + 1) ?? '';
    return name === '' ? name : checkString(`roundName(${i + 1}) of inRounds()`, name);
  });
}

/** Returns the distinct values of a list. Null is always allowed, and means silence. */
function checkValues(name: string, given: unknown): readonly Value[] {
  const list = Array.from(checkArray(`The ${name} of inRounds()`, given), (value, i) =>
    checkPlainValue(`${name}[${i}]`, value),
  );
  const distinct = new Map(list.map((value) => [JSON.stringify(value), value]));
  return Object.freeze([...distinct.values()].filter((value) => value !== null));
}
