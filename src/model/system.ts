import {
  checkArray,
  checkFunction,
  checkInteger,
  checkNumber,
  checkOptionNames,
  checkString,
  formatValue,
} from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { createFaults, type FaultOptions, type Faults } from './faults.js';
import { createNetwork, type Network, type NetworkOptions } from './network.js';
import { checkNetwork } from './network-requirements.js';
import { type AnyRole, checkRole } from './role.js';
import { checkPlainValue, type Value } from './value.js';

/** One node at the end of a run. */
export interface NodeEnd<State = unknown> {
  /** Its last state; null where it crashed before it started. */
  readonly state: State;
  /** What it decided first; undefined where it decided nothing. */
  readonly decided: Value | undefined;
  /** Every different value it decided, in order. More than one is a violation. */
  readonly decisions: readonly Value[];
  readonly crashed: boolean;
  readonly byzantine: boolean;
}

/** All nodes at the end of a run; for `explore`, in any state. Outcomes and properties get this. */
export interface End<State = unknown> {
  readonly nodes: readonly NodeEnd<State>[];
}

/** Outcomes by name: each tells whether a run that ended so belongs to it. */
export type Outcomes<Name extends string, State> = { readonly [name in Name]: (end: End<State>) => boolean };

/** What to measure at the end of a run, by name: a number, or null where there is none. */
export type Measures<State> = { readonly [name: string]: (end: End<State>) => number | null };

/** The numbers and words a system was made from, as notebooks and files name them. */
export type Parameters = { readonly [name: string]: number | string };

export interface SystemOptions<Outcome extends string, State> {
  /** What to call it in figures and files. Default 'system'. */
  readonly name?: string;
  /** How many nodes, numbered from 0. */
  readonly nodes: number;
  /** The one role that all nodes have, or which role each node has. */
  readonly role: AnyRole | ((node: number) => AnyRole);
  /** An input for each node. Default: null for each. */
  readonly inputs?: readonly unknown[];
  readonly network?: NetworkOptions;
  readonly faults?: FaultOptions;
  /** Default: none. */
  readonly outcomes?: Outcomes<Outcome, State>;
  /** What else `sample` averages over the runs, such as the number of rounds. Default: nothing. */
  readonly measures?: Measures<State>;
  /** The exact probability of each outcome, where a formula gives it. */
  readonly exact?: { readonly [name in Outcome]?: number };
  /** What the system was made from. Default: none. */
  readonly parameters?: Parameters;
  /**
   * Groups of interchangeable nodes: when two nodes of a group are exchanged everywhere, the same runs are possible.
   * `explore` can merge states that differ only so; it checks that this is true. Default: none.
   */
  readonly symmetry?: readonly (readonly number[])[];
  /**
   * For a protocol that never ends, such as one with heartbeats: when runs stop and are judged, in ms. The engines' own
   * option `until` comes first. Default: at the end of each run.
   */
  readonly until?: number;
}

/** A protocol on nodes with inputs, a network and faults: what every engine takes. Make it with {@link system}. */
export interface System<Outcome extends string = string, State = unknown> {
  readonly name: string;
  readonly nodes: number;
  /** The role of each node; of a Byzantine one, its strategy. */
  readonly roles: readonly AnyRole[];
  readonly inputs: readonly Value[];
  readonly network: Network;
  readonly faults: Faults;
  // A method, so that a System<'success', PaxosState> is a System<string, unknown> to an engine.
  readonly outcomes: {
    readonly [name in Outcome]: { bivarianceHack(end: End<State>): boolean }['bivarianceHack'];
  };
  // biome-ignore lint/suspicious/noExplicitAny: as with the outcomes, whatever the states are
  readonly measures: Measures<any>;
  readonly exact: { readonly [name in Outcome]?: number };
  readonly parameters: Parameters;
  /** Groups of nodes that are declared interchangeable. */
  readonly symmetry: readonly (readonly number[])[];
  /** When runs stop and are judged, in ms; absent where they come to an end. */
  readonly until?: number | undefined;
}

/** Names that the result of `sample` uses itself, so no outcome can have them. */
const RESERVED = [
  'about',
  'outcomes',
  'warning',
  'trials',
  'seed',
  'point',
  'until',
  'traffic',
  'measured',
  'violations',
  'unfinished',
  'parameters',
  'system',
];

/**
 * Puts a system together and checks every part of it.
 *
 * @throws ArgumentError where an option is unknown or out of range, or the network is not what a role needs; it says what is
 *   allowed
 * @example
 * const pair = system({
 *   nodes: 2,
 *   role: role<{ got: number }, { type: 'Hello' }>({
 *     start: () => [{ got: 0 }, broadcast({ type: 'Hello' })],
 *     on: { Hello: (me) => ({ got: me.got + 1 }) },
 *   }),
 *   network: { loss: 0.5 },
 *   outcomes: { met: ({ nodes }) => nodes.every((node) => node.state.got === 1) },
 * });
 * sample(pair, { trials: 100_000 }).met.rate   // about 0.25
 */
// biome-ignore lint/suspicious/noExplicitAny: outcomes written in a cell read their states without a type argument
export function system<Outcome extends string = never, State = any>(
  options: SystemOptions<Outcome, State>,
): System<Outcome, State> {
  checkOptionNames('system', options, [
    ...[
      'name',
      'nodes',
      'role',
      'inputs',
      'network',
      'faults',
      'outcomes',
      'measures',
      'exact',
      'parameters',
      'symmetry',
      'until',
    ],
  ]);
  const { name = 'system', role, outcomes = {}, measures = {}, exact = {} } = options;
  const { parameters = {}, symmetry = [], until } = options;
  const nodes = checkInteger('nodes', options.nodes, 1, 10_000);
  const failing = createFaults(options.faults ?? {}, nodes);
  const counted = checkedOutcomes(outcomes);
  // All parts are frozen copies: a later change of the options does not change the system.
  const made = Object.freeze({
    name: checkString('name of a system', name),
    nodes,
    roles: Object.freeze(Array.from({ length: nodes }, (_, id) => failing.byzantine[id] ?? roleOf(role, id))),
    inputs: Object.freeze(inputsOf(options.inputs, nodes)),
    network: createNetwork(options.network ?? {}, nodes),
    faults: failing,
    outcomes: counted as System<Outcome, State>['outcomes'],
    measures: checkedMeasures(measures),
    exact: checkedExact(exact, Object.keys(counted)) as System<Outcome, State>['exact'],
    parameters: checkedParameters(parameters),
    symmetry: checkedSymmetry(symmetry, nodes),
    ...(until === undefined ? {} : { until: checkNumber('until of a system', until, 0) }),
  });
  checkNetwork(made);
  return made;
}

/**
 * Refuses anything but a system; often that is an experiment that was not called. A copy of a system with another network,
 * such as `{ ...system, network }`, is refused where its roles need more of the network.
 *
 * @param what the function that was given it
 */
export function checkSystem(what: string, given: unknown): void {
  if (isSystem(given)) {
    checkNetwork(given as System);
    return;
  }
  const hint = typeof given === 'function' ? ' (call it: paxosRound(), not paxosRound)' : '';
  throw new ArgumentError(
    `${what} takes a system, such as paxosRound({ nodes: 5 }), but was given ${formatValue(given)}${hint}.`,
  );
}

/** Whether something has the parts of a system: `{ ...system, name: 'another' }` is one, too. */
export function isSystem(given: unknown): given is System {
  if (typeof given !== 'object' || given === null) return false;
  const { nodes, roles, inputs, network, faults, outcomes } = given as Partial<System>;
  return (
    Array.isArray(roles) &&
    roles.length === nodes &&
    Array.isArray(inputs) &&
    [network, faults, outcomes].every((part) => typeof part === 'object' && part !== null)
  );
}

function roleOf(role: AnyRole | ((node: number) => AnyRole), id: number): AnyRole {
  return checkRole(`The role of node ${id}`, typeof role === 'function' ? role(id) : role);
}

function inputsOf(inputs: readonly unknown[] | undefined, nodes: number): readonly Value[] {
  if (inputs === undefined) return Array.from({ length: nodes }, () => null);
  if (checkArray('inputs', inputs).length !== nodes) {
    throw new ArgumentError(
      `inputs must be an array of ${nodes}, one a node, but is ${formatValue(inputs)}.`,
    );
  }
  return Array.from(inputs, (input, id) => checkPlainValue(`inputs[${id}]`, input));
}

function checkedOutcomes(outcomes: object): object {
  if (typeof outcomes !== 'object' || outcomes === null || Array.isArray(outcomes)) {
    throw new ArgumentError(`outcomes must hold functions by name, but is ${formatValue(outcomes)}.`);
  }
  for (const [name, holds] of Object.entries(outcomes)) {
    if (RESERVED.includes(name)) {
      throw new ArgumentError(
        `An outcome cannot be called '${name}': the result of sample uses that name itself.`,
      );
    }
    if (typeof holds !== 'function') {
      throw new ArgumentError(
        `The outcome '${name}' must be a function of how the run ended, but is ${formatValue(holds)}.`,
      );
    }
  }
  return Object.freeze({ ...outcomes });
}

function checkedMeasures<State>(measures: Measures<State>): Measures<State> {
  checkOptionNames('measures', measures, Object.keys(measures ?? {}));
  for (const [name, measure] of Object.entries(measures)) {
    checkFunction(`The measure '${name}'`, measure, 'from how a run ended to a number');
  }
  return Object.freeze({ ...measures });
}

/** By how much an exact probability may be outside 0 to 1, as a formula has rounding errors. */
const ROUNDING = 1e-9;

function checkedExact(exact: object, outcomes: readonly string[]): object {
  if (typeof exact !== 'object' || exact === null || Array.isArray(exact)) {
    throw new ArgumentError(`exact must give a probability by outcome, but is ${formatValue(exact)}.`);
  }
  const given = Object.entries(exact).filter(([, value]) => value !== undefined);
  for (const [name, value] of given) {
    if (!outcomes.includes(name)) {
      const there = outcomes.length > 0 ? `the outcomes are ${outcomes.join(', ')}` : 'there are no outcomes';
      throw new ArgumentError(`exact is about '${name}', which is no outcome; ${there}.`);
    }
    if (!(typeof value === 'number' && value >= -ROUNDING && value <= 1 + ROUNDING)) {
      throw new ArgumentError(
        `exact of '${name}' must be a number from 0 to 1, but is ${formatValue(value)}.`,
      );
    }
  }
  return Object.freeze(
    Object.fromEntries(given.map(([name, value]) => [name, Math.min(1, Math.max(0, value as number))])),
  );
}

function checkedParameters(parameters: Parameters): Parameters {
  if (typeof parameters !== 'object' || parameters === null || Array.isArray(parameters)) {
    throw new ArgumentError(
      `parameters must hold numbers and texts by name, but is ${formatValue(parameters)}.`,
    );
  }
  for (const [name, value] of Object.entries(parameters)) {
    if (typeof value === 'string' || Number.isFinite(value)) continue;
    throw new ArgumentError(
      `The parameter '${name}' must be a finite number or a text, but is ${formatValue(value)}.`,
    );
  }
  return Object.freeze({ ...parameters });
}

function checkedSymmetry(given: unknown, nodes: number): readonly (readonly number[])[] {
  const seen = new Set<number>();
  const groups = Array.from(checkArray('symmetry', given), (group, i) => {
    const members = Array.from(
      checkArray(`symmetry[${i}], a group of interchangeable nodes,`, group),
      (node) => {
        const member = checkInteger('A node of symmetry', node, 0, nodes - 1);
        if (seen.has(member)) throw new ArgumentError(`symmetry names node ${member} twice.`);
        seen.add(member);
        return member;
      },
    );
    if (members.length < 2) {
      throw new ArgumentError(`symmetry[${i}] must name two nodes or more, but names ${members.length}.`);
    }
    return Object.freeze(members.sort((a, b) => a - b));
  });
  return Object.freeze(groups);
}
