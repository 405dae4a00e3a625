/* Builds a protocol's system for one point of the grid, with the loss and the crashes that the grid names and no others. */
import type { Crash } from '../../model/faults.js';
import { listEventHandlers } from '../../model/role.js';
import { localStep, UNSTARTED } from '../../model/step/local-step.js';
import { stoppingRoles } from '../../model/stop-after-sends.js';
import { isSystem, type Parameters, type System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { runMuted } from '../../util/mute-console.js';
import { printWarning } from '../../util/warn-in-cell.js';
import { restoreProtocol, sizeExperiment } from '../attacks/restore-protocol.js';
import { type ExperimentCall, experimentCalls, specifications } from '../specification.js';
import { type ComparedProtocol, FAULTS } from './options.js';

/** The parameters with which a Byzantine experiment scripts traitors of its own. */
const SCRIPTING_PARAMETERS = ['strategy', 'commander', 'king', 'sender'];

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
}

/** @param depth the number of traitors to tolerate. Without it, a built-in protocol takes its most, and any other 0. */
export function buildSystem(protocol: ComparedProtocol, point: Parameters, depth?: number): BuiltSystem {
  const built = callProtocol(protocol, point, depth);
  const crash = built.system.faults.crash.filter(({ chance }) => chance !== 0);
  let system: System = { ...built.system, faults: { ...built.system.faults, crash } };
  // A protocol may apply a fault in its own way, such as loss on some links only. It must not get that fault twice.
  const appliesItself = (fault: string, other: number, read: (system: System) => unknown): boolean => {
    if (!built.taken.has(fault)) return false;
    const changed = callProtocol(protocol, { ...point, [fault]: other }, depth).system;
    // If the function passes the fault through an outer variable, the guard must find this point's value there.
    callProtocol(protocol, point, depth);
    const isPassedOn =
      specifications.has(changed.outcomes) && changed.parameters[fault] !== system.parameters[fault];
    return isPassedOn || !deepEqual(read(changed), read(built.system));
  };
  const { loss, crashed = 0 } = point as { readonly loss?: number; readonly crashed?: number };
  if (
    loss !== undefined &&
    system.network.loss !== loss &&
    !appliesItself('loss', loss > 0 ? 0 : 0.1, ({ network }) => network.loss)
  )
    system = applyLoss(system, loss);
  if (crashed > 0 && !appliesItself('crashed', 0, listFaults)) system = applyCrashes(system, crashed);
  return { ...built, system };
}

const listFaults = (system: System) => [
  system.faults.crash,
  Object.keys(system.faults.byzantine),
  listStoppingNodes(system),
];

/** Lists the nodes whose role imitates a crash, as `stopping` and `silent` do. The engines consider them correct. */
export function listStoppingNodes(system: System): number[] {
  const { roles, faults } = system;
  return roles.flatMap((role, id) =>
    (stoppingRoles.has(role) || (listEventHandlers(role).length === 0 && !actsAtStart(system, id))) &&
    !(id in faults.byzantine) &&
    !faults.crash.some(({ node }) => node === id)
      ? id
      : [],
  );
}

/** The sender of a broadcast may need no handler but `start`. */
function actsAtStart(system: System, node: number): boolean {
  const { after, effects } = runMuted(() => localStep(system, node, UNSTARTED, { event: 'start' }));
  return effects.length > 0 || after.decisions.length > 0;
}

function applyLoss(system: System, loss: number): System {
  if (typeof system.network.loss !== 'number')
    throw new ArgumentError(
      "The system has a loss rate for each link, which the grid's `loss` would replace. Compute those rates from the parameter `loss`, or remove it from the grid.",
    );
  return { ...system, exact: {}, network: { ...system.network, loss } };
}

/** The last nodes crash, because node 0 usually leads, and few protocols can replace it. */
function applyCrashes(system: System, crashed: number): System {
  const { refusesCrashes, crashWarning, exactWithCrashes } = specifications.get(system.outcomes) ?? {};
  if (crashWarning) printWarning(crashWarning);
  if (refusesCrashes)
    throw new ArgumentError(
      '`crashed` cannot be applied, because the experiment is about nodes that are up. Remove it from the grid.',
    );
  const down = listLiveNodes(system).slice(-crashed);
  const crash = [
    ...system.faults.crash.filter(({ node }) => !down.includes(node)),
    ...down.map((node) => ({ node, at: 0 })),
  ];
  // A system that has been changed has already lost its closed forms.
  const isPlain = Object.keys(system.exact).length > 0 && crash.length === crashed && !down.includes(0);
  const exact = isPlain ? exactWithCrashes?.(system.parameters, crashed) : undefined;
  return { ...system, exact: exact ?? {}, faults: { ...system.faults, crash } };
}

export const isDownThroughout = (crash: Crash): boolean =>
  'at' in crash && crash.at === 0 && (crash.chance ?? 1) === 1 && crash.recoverAfter === undefined;

/** Lists the nodes that are neither Byzantine nor down throughout. */
export const listLiveNodes = ({ roles, faults }: System): number[] =>
  [...roles.keys()].filter(
    (id) =>
      !(id in faults.byzantine) &&
      !faults.crash.some((crash) => crash.node === id && isDownThroughout(crash)),
  );

function callProtocol(protocol: ComparedProtocol, point: Parameters, depth: number | undefined): BuiltSystem {
  const read = new Set<string>();
  const result =
    isSystem(protocol) || experimentCalls.has(protocol)
      ? protocol
      : callFunction(protocol, point, depth ?? 0, read);
  const call = experimentCalls.get(isSystem(result) ? result.roles : result);
  const built = call
    ? repeatCall(call, point, depth, read)
    : {
        system: result as System,
        taken: read,
        read,
        depth: read.has('depth') || read.has('traitors') ? (depth ?? 0) : undefined,
        isExperiment: false,
      };
  const system = call?.system ? repeatChanges(call.system, result as System, built.system) : built.system;
  if (!specifications.get(built.system.outcomes)?.needsWorstInputs?.(system.parameters))
    return { ...built, system };
  if (system.outcomes !== built.system.outcomes)
    throw new ArgumentError(
      'compare() chooses the inputs of this experiment, which other `outcomes` cannot see. Use the option `properties` instead.',
    );

  // A Byzantine experiment tosses its inputs and scripts its traitors. These stay only if the user has asked for them.
  const keepsTraitors =
    !('traitors' in point) && !read.has('traitors') && (!call || 'traitors' in call.given);
  const ignored = SCRIPTING_PARAMETERS.find((name) => call && name in call.given && !read.has(name));
  if (!keepsTraitors && ignored)
    throw new ArgumentError(
      `compare() chooses the traitors, so the experiment's \`${ignored}\` would have no effect. Remove it, or give the experiment a fixed number of \`traitors\` and the grid none.`,
    );
  return { ...built, system: restoreProtocol(system, keepsTraitors) ?? system };
}

/** Makes the changes to `rebuilt` that a copy such as `{ ...paxos(), until: 50 }` has made to its original. */
function repeatChanges(original: System, copy: System, rebuilt: System): System {
  if (copy === original) return rebuilt;
  if (copy.inputs !== original.inputs && copy.inputs.length !== rebuilt.nodes)
    throw new ArgumentError(
      `The system has ${copy.inputs.length} inputs, but ${rebuilt.nodes} nodes. Write a function of \`nodes\` that gives each node an input.`,
    );
  const merge = <Part extends object>(select: (system: System) => Part): Part => {
    const changed = Object.entries(select(copy)).filter(
      ([key, value]) => value !== Reflect.get(select(original), key),
    );
    return { ...select(rebuilt), ...Object.fromEntries(changed) };
  };
  return {
    ...merge((system) => system),
    network: merge(({ network }) => network),
    faults: merge(({ faults }) => faults),
    exact: {},
  };
}

/** Calls a user's function, and records in `read` which parameters it looks at. */
function callFunction(
  build: (parameters: object) => unknown,
  point: Parameters,
  depth: number,
  read: Set<string>,
): System {
  if (build.length > 1)
    throw new ArgumentError(
      'compare() passes the parameters as one object. Write ({ nodes }) => system({ … }).',
    );
  const values: Parameters = { loss: 0, crashed: 0, ...point, traitors: depth, depth };
  // `{ ...parameters }` hands on what the grid names, as in a sweep, with both names for the depth.
  const listed = new Set([
    ...Object.keys(point),
    ...('traitors' in point || 'depth' in point ? ['traitors', 'depth'] : []),
  ]);
  if ('traitors' in point) listed.delete('strategy');
  const parameters = new Proxy(values, {
    ownKeys: () => [...listed],
    get(target, name) {
      if (typeof name === 'string') read.add(name);
      return Reflect.get(target, name);
    },
  });
  let system: unknown;
  try {
    system = build(parameters);
  } catch (error) {
    const missing = [...read].find((name) => !(name in values));
    if (missing !== undefined && error instanceof Error)
      error.message += ` The function reads \`${missing}\`, which the grid lacks.`;
    throw error;
  }
  if (isSystem(system)) return system;
  throw new ArgumentError(
    `The function returned ${formatValue(system)}. Return system({ nodes, role, inputs }).`,
  );
}

/** Calls an experiment without its default faults, and with those parameters of the grid that the user's call left open. */
function repeatCall(
  { experiment, given }: ExperimentCall,
  point: Parameters,
  depth: number | undefined,
  read: ReadonlySet<string>,
): BuiltSystem {
  const { parameters } = experiment;
  const specification = specifications.get(experiment);
  const { maxTraitors, resize, createRole, defaults } = specification ?? {};
  const withheld = ['depth', 'traitors', ...(specification ? [...SCRIPTING_PARAMETERS, 'crashed'] : [])];
  // A function that reads a fault may apply it in its own way, and one that reads a word may mean something else by it.
  const isUsers = (name: string): boolean =>
    read.has(name) &&
    (FAULTS.includes(name) || parameters[name]?.choices?.includes(String(point[name])) === false);
  const open = [...Object.keys(parameters), 'delay'].filter(
    (name) => !withheld.includes(name) && !isUsers(name) && !(name in given),
  );
  const values: { [name: string]: unknown } = {
    ...Object.fromEntries(FAULTS.filter((name) => name in parameters).map((name) => [name, 0])),
    ...defaults,
    ...(typeof point.nodes === 'number' && resize?.(point.nodes)),
    ...Object.fromEntries(Object.entries(point).filter(([name]) => open.includes(name))),
  };
  const isResized = resize && Object.keys(resize(0)).every((name) => open.includes(name) && !(name in point));
  const taken = new Set([...read, ...open, ...(isResized ? ['nodes'] : [])]);

  const depthNames = specification
    ? Object.keys(sizeExperiment(experiment, { traitors: 0 }))
    : ['depth', 'traitors'].filter((name) => name in parameters);
  const nodes = Number(given.nodes ?? values.nodes ?? parameters.nodes?.default);
  for (const name of depthNames.filter((one) => !(one in given))) {
    values[name] = depth ?? maxTraitors?.(nodes) ?? 0;
    taken.add('depth');
  }
  const plain = experiment({ ...values, ...given });
  const system = createRole ? { ...plain, roles: Array(plain.nodes).fill(createRole(plain.nodes)) } : plain;
  const [depthName] = depthNames;
  return {
    system,
    taken,
    read,
    depth: depthName === undefined ? undefined : Number(system.parameters[depthName]),
    isExperiment: true,
  };
}
