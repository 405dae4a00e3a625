/*
 * Gets a system from whatever the user has passed to `compare` or `sweep` as a protocol:
 *
 * - A function is called with the point of the grid. A proxy records which parameters it reads.
 * - An experiment is called with the grid's values for its parameters.
 * - So is the experiment behind a system, such as `paxos({ rounds: 2 })`, whether it was passed or a function returned it. The user's
 *   arguments stay, and the grid fills in the others.
 * - Any other system is taken as it is.
 */

import { formatExample, MACHINE_EXAMPLE } from '../../model/protocol-examples.js';
import {
  checkCopiedParts,
  isSystem,
  type Parameters,
  type System,
  updateParameters,
} from '../../model/system.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import {
  applyInputs,
  type Doubts,
  findDoubts,
  hasChosenInputs,
  hasProvenRange,
  hasSameRuns,
  recordChange,
  repeatOutcomes,
  restateParameters,
  SCRIPTING_PARAMETERS,
} from '../built-ins/changed-copies.js';
import { countFaultyNodes, countTolerated, NODE_FAULTS } from '../built-ins/default-size.js';
import { type ExperimentCall, experimentCalls, specifications } from '../built-ins/specification.js';
import { LEADER_PARAMETERS } from '../faults/suspects.js';
import { restoreProtocol } from '../state-space/restore-protocol.js';
import { type ComparedProtocol, FAULTS } from './grid.js';
import { explainParameterObject } from './parameter-object.js';
import { buildSeeded } from './random-builder.js';

export { SCRIPTING_PARAMETERS };

export interface BuiltSystem {
  readonly system: System;
  /** The parameters that the protocol takes, whether or not the grid has them. */
  readonly taken: ReadonlySet<string>;
  /** Those that the user's function has read. Its handlers may add more while they run. */
  readonly read: ReadonlySet<string>;
  /** The number of traitors that it is built to tolerate, if it depends on one. */
  readonly depth: number | undefined;
  /** Whether an experiment has built it, so that its roles and its depth are known. */
  readonly isExperiment: boolean;
  /** Present if the user has passed or returned a system. */
  readonly doubts?: Doubts;
  /** Set if that system is the user's own, or a copy whose runs or problem differ from the experiment's. */
  readonly lacksProvenRange?: boolean;
  /** Set if that system is the user's own, or a copy with other runs than the experiment's. */
  readonly isChanged?: boolean;
  /** Set if the grid's `traitors` follow the `strategy` in the call of a built-in protocol, so that nothing searches for them. */
  readonly scriptsTraitors?: boolean;
  /** Whether the user's function has called `Math.random`. */
  readonly isDrawn?: boolean;
}

export interface CallOptions {
  /** The number of faulty nodes to build the protocol for. */
  readonly depth: number;
  /** Seeds the random numbers of the user's function or experiment. */
  readonly draw?: string | undefined;
  /** Set for `sweep`, which searches for nothing. An experiment then keeps its defaults, its scripted faults and its tossed inputs. */
  readonly isScripted?: boolean;
}

/** What the grid asks of a protocol, and which of its parameters the user's function has read. */
interface Context extends CallOptions {
  readonly point: Parameters;
  readonly read: Set<string>;
}

export function callProtocol(
  protocol: ComparedProtocol,
  point: Parameters,
  options: CallOptions,
): BuiltSystem {
  const build = (): BuiltSystem => buildProtocol(protocol, { ...options, point, read: new Set() });
  if (specifications.has(protocol)) return build();
  const { built, isDrawn } = buildSeeded(build, options.draw);
  return { ...built, isDrawn };
}

function buildProtocol(protocol: ComparedProtocol, context: Context): BuiltSystem {
  const isUsersFunction = !isSystem(protocol) && !experimentCalls.has(protocol);
  const result = isUsersFunction ? callFunction(protocol, context) : protocol;
  if (isSystem(result)) checkCopiedParts(result);
  const call = experimentCalls.get(isSystem(result) ? result.roles : result);
  const hasOwnDelay = isSystem(result) && result.network.delay !== call?.system?.network.delay;
  const called = call
    ? repeatCall(call, context, hasOwnDelay, countAllFaulty(result, call, context))
    : describeOwnSystem(result as System, context);
  const system = call?.system ? repeatChanges(call.system, result as System, called.system) : called.system;
  if (context.isScripted) return { ...called, system, doubts: findDoubts(result as System) };
  const built = isSystem(result)
    ? {
        ...called,
        isChanged: !call?.system || !hasSameRuns(call.system, result),
        doubts: findRemainingDoubts(result, system, call),
        lacksProvenRange: !hasProvenRange(result),
      }
    : called;
  if (isSystem(result)) recordChange(system.parameters, result);

  const specification = specifications.get(built.system.outcomes);
  if (!specification?.needsWorstInputs?.(system.parameters)) return { ...built, system };
  if (system.outcomes !== built.system.outcomes && !hasChosenInputs(system))
    throw new ArgumentError(
      'compare() chooses the inputs of this experiment, so it cannot take other `outcomes`. Use the option `properties` instead, or give the copy `inputs` too.',
    );
  return { ...built, system: removeScripting(system, call, context) };
}

/** Leaves out the doubts about parts of a copy that `compare` replaces. Whether it replaces the inputs is not known yet. */
function findRemainingDoubts(copy: System, rebuilt: System, call: ExperimentCall | undefined): Doubts {
  const { faults = false, outcomes = false, ...others } = findDoubts(copy);
  const isByzantine = specifications.get(rebuilt.outcomes)?.needsWorstInputs?.(rebuilt.parameters);
  return { ...others, outcomes: !isByzantine && outcomes, faults: (!call || namesTraitors(call)) && faults };
}

/** Counts a system's own faulty nodes, and those that the grid adds. The grid's traitors replace its own. */
function countAllFaulty(protocol: unknown, call: ExperimentCall, context: Context): number {
  const { point, read } = context;
  const isNamedInGrid = !namesTraitors(call) && asksForTraitors(call, context);
  if (!isSystem(protocol) && !isNamedInGrid) return 0;
  const scripted = isSystem(protocol) ? Object.keys(protocol.faults.byzantine).length : 0;
  const own = isSystem(protocol) ? countFaultyNodes(protocol) : 0;
  const hasGridTraitors = 'traitors' in point || read.has('traitors');
  const isReplaced =
    hasGridTraitors || (namesTraitors(call) && !context.isScripted && !asksForTraitors(call, context));
  // A function that reads a number of crashes may have applied it already.
  const added = ['traitors', ...['crashed', 'down'].filter((name) => !read.has(name))];
  return added.reduce(
    (sum, name) => sum + Number(point[name] ?? 0),
    own + Number(isNamedInGrid) - (isReplaced ? scripted : 0),
  );
}

function describeOwnSystem(system: System, { depth, read }: Context): BuiltSystem {
  const takesDepth = read.has('depth') || read.has('traitors');
  return { system, taken: read, read, depth: takesDepth ? depth : undefined, isExperiment: false };
}

const namesTraitors = ({ given }: ExperimentCall): boolean =>
  ['traitors', ...SCRIPTING_PARAMETERS].some((name) => name in given);

/**
 * Whether the user has asked a built-in protocol for scripted traitors besides the faults of the grid. Naming its leader does, unless
 * that only keeps the leader out of the grid's faults.
 */
function asksForTraitors({ experiment, given }: ExperimentCall, { point, read }: Context): boolean {
  if ('traitors' in point || read.has('traitors')) return false;
  if ('traitors' in given || 'strategy' in given) return true;
  const name = LEADER_PARAMETERS.find((one) => one in experiment.parameters);
  const leader = name && specifications.has(experiment) ? (given[name] ?? point[name]) : undefined;
  return leader === 'loyal' ? !NODE_FAULTS.some((fault) => fault in point) : leader !== undefined;
}

/** Whether the call of a built-in protocol says what the grid's traitors do, as `oralMessages({ strategy: 'liar' })` does. */
const scriptsGridTraitors = (
  { experiment, given }: ExperimentCall,
  { point, isScripted }: Context,
): boolean =>
  !isScripted &&
  specifications.has(experiment) &&
  'strategy' in given &&
  'traitors' in point &&
  !('strategy' in point);

/** A Byzantine experiment tosses its inputs and scripts its traitors. The traitors stay only if the user has asked for them. */
function removeScripting(system: System, call: ExperimentCall | undefined, context: Context): System {
  const { point, read } = context;
  const keepsTraitors = call
    ? asksForTraitors(call, context) || scriptsGridTraitors(call, context)
    : !('traitors' in point || read.has('traitors'));
  if (!keepsTraitors && call?.given.strategy !== undefined && !read.has('strategy'))
    throw new ArgumentError(
      'traitors' in point
        ? "Both the grid and the protocol's call have a `strategy`. Keep the grid's to search for the worst positions, or the call's to script the traitors."
        : "The protocol's call has a `strategy`, but the grid has no traitors to follow it. Add their number to the grid, as in traitors: [0, 1].",
    );
  return restoreProtocol(system, keepsTraitors) ?? system;
}

/** Calls a user's function with the grid's values, and with its size as `traitors`. */
function callFunction(build: (parameters: object) => unknown, context: Context): System {
  const { point, depth, read, isScripted } = context;
  const size = { traitors: depth, depth };
  if (!isScripted) return watchCall(build, { loss: 0, crashed: 0, down: 0, ...point, ...size }, context);
  // In a sweep, the grid's `traitors` is a fault that the function scripts.
  if ('down' in point) return watchCall(build, { ...size, ...point }, context);
  const system = watchCall(build, { traitors: depth, ...point }, context);
  // So a size must not become a fault that nobody has named.
  const mayScriptSize = read.has('traitors') && !('traitors' in point) && countFaultyNodes(system) > 0;
  return mayScriptSize ? watchCall(build, point, context) : system;
}

/** Calls a user's function, and records in `read` which parameters it looks at. */
function watchCall(build: (parameters: object) => unknown, values: Parameters, context: Context): System {
  const { point, read, isScripted } = context;
  const caller = isScripted ? 'sweep' : 'compare';
  if (build.length > 1)
    throw new ArgumentError(
      `${caller}() passes the parameters as one object. Write ({ nodes }) => system({ … }).`,
    );
  const names = Object.keys(point);
  // `{ ...parameters }` hands on what the grid names, in `compare` with both names for the depth.
  const all = new Set(names);
  if (!isScripted && ('traitors' in point || 'depth' in point)) all.add('traitors').add('depth');
  if (!isScripted && 'traitors' in point) all.delete('strategy');
  let isSpread = false;
  const callWith = (listed: string[]): unknown =>
    build(
      new Proxy(values, {
        ownKeys() {
          isSpread = true;
          return listed;
        },
        get(target, name) {
          if (typeof name === 'string') read.add(name);
          return Reflect.get(target, name);
        },
      }),
    );
  let system: unknown;
  try {
    system = callWith([...all]);
  } catch (error) {
    const missing = [...read].find((name) => !(name in values));
    // A built-in protocol refuses the names that it lacks. It needs no number of faulty nodes, because the grid applies those.
    if (isSpread && error instanceof ArgumentError && NODE_FAULTS.some((name) => all.has(name))) {
      read.clear();
      const other = callWith(names.filter((name) => all.has(name) && !NODE_FAULTS.includes(name)));
      const call = isSystem(other) && experimentCalls.get(other.roles);
      if (call && !NODE_FAULTS.some((name) => name in call.given)) return other as System;
    }
    const isExplained = explainParameterObject(error, { caller, build, parameters: values, names });
    if (!isExplained && missing !== undefined && error instanceof Error)
      error.message += ` The function reads \`${missing}\`, which the grid lacks.`;
    throw error;
  }
  if (isSystem(system)) return system;
  throw new ArgumentError(
    `${caller}() takes a system. The function returned ${formatValue(system)}. Return system({ nodes, role, inputs }).${formatExample(MACHINE_EXAMPLE)}`,
  );
}

/** Removes from the call of a built-in protocol the grid's numbers that a function has only handed on, so that they keep their meaning. */
function omitHandedOn({ experiment, given }: ExperimentCall, context: Context): ExperimentCall['given'] {
  const { point, depth, read, isScripted } = context;
  if (!specifications.has(experiment)) return given;
  const isSize = read.has('traitors') && given.traitors === depth;
  if (isScripted)
    return isSize && 'down' in point && !('traitors' in point) ? { ...given, traitors: 0 } : given;
  const { crashed, depth: givenDepth, ...others } = given;
  const isSearched = ['crashed', 'traitors'].some((name) => read.has(name) && crashed === point[name]);
  const isDefaultDepth = isSize && read.has('depth') && givenDepth === depth && !('depth' in point);
  return {
    ...others,
    ...(crashed !== undefined && !isSearched && { crashed }),
    ...(givenDepth !== undefined && !isDefaultDepth && { depth: givenDepth }),
  };
}

/** Calls an experiment without any default fault that its author has given it, and with those parameters of the grid that the user's call left open. */
function repeatCall(
  call: ExperimentCall,
  context: Context,
  hasOwnDelay: boolean,
  faulty: number,
): BuiltSystem {
  const { point, depth, read, isScripted } = context;
  const { experiment } = call;
  const { parameters } = experiment;
  const { chooseSizes, resize, defaults } = specifications.get(experiment) ?? {};
  const scriptsTraitors = scriptsGridTraitors(call, context);
  const handedOn = omitHandedOn(call, context);
  const given = scriptsTraitors ? { ...handedOn, traitors: point.traitors } : handedOn;
  const open = listOpenParameters(call, context, hasOwnDelay);

  const hasDefaultFault = (name: string): boolean => Number(parameters[name]?.default) > 0;
  const noFaults = Object.fromEntries(FAULTS.filter(hasDefaultFault).map((name) => [name, 0]));
  const size = typeof point.nodes === 'number' ? resize?.(point.nodes) : undefined;
  const fromGrid = Object.fromEntries(Object.entries(point).filter(([name]) => open.includes(name)));
  const values: { [name: string]: unknown } = {
    ...(!isScripted && { ...noFaults, ...defaults, ...size }),
    ...fromGrid,
  };
  // Naming the leader scripts a traitor, and 'worst' searches for its position. That is wasted if it is removed afterwards.
  if (
    !isScripted &&
    specifications.has(experiment) &&
    LEADER_PARAMETERS.some((name) => name in fromGrid) &&
    !asksForTraitors(call, context)
  )
    values.traitors = 0;

  const taken = new Set([...read, ...open]);
  // `commit` has `participants` instead of `nodes`. It follows `nodes` unless the user or the grid sets those.
  const isUnset = (name: string): boolean => open.includes(name) && !(name in point);
  if (!isScripted && resize && Object.keys(resize(0)).every(isUnset)) taken.add('nodes');

  const nodes = Number(given.nodes ?? values.nodes ?? parameters.nodes?.default);
  // Only a built-in protocol has a minimum size.
  const isGiven = ('depth' in point && !isScripted) || !specifications.has(experiment);
  // Traitors that were handed on as `crashed` have been counted twice.
  const repeated = 'traitors' in point && !('crashed' in given) ? Number(call.given.crashed ?? 0) : 0;
  const tolerated = isGiven ? depth : countTolerated(Math.max(depth, faulty - repeated), nodes);
  // An experiment sizes itself for its scripted faults, but does not know of the nodes that are down.
  const sizes =
    (!isScripted || Number(point.down) > 0) && chooseSizes ? chooseSizes(tolerated, { nodes }) : {};
  Object.assign(values, sizes, fromGrid);
  const depthNames = isScripted ? [] : listDepthParameters(call);
  for (const name of depthNames.filter((one) => !(one in given))) {
    values[name] = isGiven ? tolerated : (sizes[name] ?? tolerated);
    taken.add('depth');
  }
  const isComplete = isScripted && given === call.given && Object.keys(values).every((name) => name in given);
  const system = (isComplete && call.system) || experiment({ ...values, ...given });
  const [depthName] = depthNames;
  const builtDepth = depthName === undefined ? undefined : Number(system.parameters[depthName]);
  return { system, taken, read, depth: builtDepth, isExperiment: true, scriptsTraitors };
}

/** Lists the parameters of an experiment that the grid may set. */
function listOpenParameters(call: ExperimentCall, context: Context, hasOwnDelay: boolean): string[] {
  const { point, read, isScripted } = context;
  const { parameters } = call.experiment;
  const withheld = isScripted ? [] : ['depth', 'traitors'];
  if (!isScripted && specifications.has(call.experiment))
    withheld.push('strategy', 'crashed', ...LEADER_PARAMETERS.filter((name) => !(name in point)));
  if (hasOwnDelay && !read.has('delay')) withheld.push('delay');

  return [...Object.keys(parameters), 'delay'].filter((name) => {
    if (withheld.includes(name) || name in call.given) return false;
    if (!read.has(name)) return true;
    // A function that reads a fault may apply it in its own way, such as `loss` to one link only.
    if (FAULTS.includes(name)) return false;
    // A word that the experiment does not know is meant for the function alone.
    const choices = parameters[name]?.choices;
    return !choices || choices.includes(String(point[name]));
  });
}

/** Lists the parameters that say how many traitors an experiment is built to tolerate. */
function listDepthParameters({ experiment }: ExperimentCall): string[] {
  const names = specifications.has(experiment) ? ['depth'] : ['depth', 'traitors'];
  return names.filter((name) => name in experiment.parameters);
}

/** Makes the changes to `rebuilt` that a copy such as `{ ...paxos(), until: 50 }` has made to its original. */
function repeatChanges(original: System, copy: System, rebuilt: System): System {
  if (copy === original) return rebuilt;
  if (rebuilt === original) return copy;
  if (copy.inputs !== original.inputs && copy.inputs.length !== rebuilt.nodes)
    throw new ArgumentError(
      `The system has ${copy.inputs.length} inputs, but ${rebuilt.nodes} nodes. Write a function of \`nodes\` that gives each node an input.`,
    );
  const absent = [...(copy.loyal ?? []), ...(copy.faulty ?? [])].find((node) => node >= rebuilt.nodes);
  if (absent !== undefined)
    throw new ArgumentError(
      `The system lists node ${absent} in \`loyal\` or \`faulty\`, but has only ${rebuilt.nodes} nodes here. Write a function of \`nodes\` that lists nodes which exist.`,
    );
  const merge = <Part extends object>(select: (system: System) => Part): Part => {
    const changed = Object.entries(select(copy)).filter(
      ([key, value]) => value !== Reflect.get(select(original), key),
    );
    return { ...select(rebuilt), ...Object.fromEntries(changed) };
  };
  // A network that shares nothing with the original is the user's in full, even where it repeats a default.
  const isNewNetwork =
    copy.network.delay !== original.network.delay && copy.network.partitions !== original.network.partitions;
  const changed = {
    ...merge((system) => system),
    network: isNewNetwork ? copy.network : merge(({ network }) => network),
    faults: merge(({ faults }) => faults),
    parameters: merge(({ parameters }) => parameters),
    outcomes: repeatOutcomes(original, copy, rebuilt),
    exact: {},
  };
  if (!specifications.has(original.outcomes))
    return { ...changed, parameters: updateParameters(rebuilt, changed) };
  const restated = { ...changed, parameters: restateParameters(rebuilt, changed) };
  return copy.inputs === original.inputs ? restated : applyInputs(restated);
}
