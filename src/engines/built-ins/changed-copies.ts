/*
 * Keeps a changed copy of a built-in system truthful. What the user wrote takes effect or is refused, and the copy's name and
 * parameters describe no part that was replaced. Each protocol's `Specification` declares what its roles and outcomes assume.
 *
 * The refusals wait until the copy is run, because a search may replace the doubtful part, as the option `values` does the inputs.
 */

import type { AnyRole } from '../../model/role.js';
import {
  type CopyReview,
  copyReviews,
  type End,
  listStatedParts,
  type Parameters,
  type System,
  updateParameters,
} from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { printWarning } from '../../util/cells/warn-in-cell.js';
import { isMuted, runMuted } from '../../util/side-effects/mute-console.js';
import { isDownThroughout } from '../faults/faulty-nodes.js';
import { findLoyalRole, readInputIn, standInFor } from '../faults/loyal-roles.js';
import { LEADER_PARAMETERS } from '../faults/suspects.js';
import {
  type ExperimentCall,
  experimentCalls,
  inheritSpecification,
  listOwnOutcomes,
  type Specification,
  specifications,
} from './specification.js';
import { getUnprovenPoint } from './unproven-results.js';
import { worstChoices } from './worst-traitors.js';

/** The parameters with which a Byzantine experiment scripts traitors of its own. */
export const SCRIPTING_PARAMETERS = ['strategy', ...LEADER_PARAMETERS];

/** The built-in system from which a copy descends, perhaps through other copies. */
interface Origin {
  readonly original: System;
  readonly specification: Specification;
  readonly hasNewRole: boolean;
}

/** The reason to refuse a part of a copy, or a warning if that part may be right. */
export type Doubt = string | { readonly warning: string } | false;

export type Doubts = { readonly [part in 'inputs' | 'outcomes' | 'faults' | 'parameters']?: Doubt };

/** @throws ArgumentError unless all doubts are warnings, or an engine is repeating work on a copy of its own */
export function raiseDoubts(
  all: readonly (Doubt | undefined)[],
  warn: (text: string) => void = printWarning,
): void {
  const reason = all.find((doubt) => typeof doubt === 'string');
  if (reason !== undefined && !isMuted()) throw new ArgumentError(reason);
  for (const doubt of all) if (typeof doubt === 'object') warn(doubt.warning);
}

/** Keyed by a system's `roles`, and by its `outcomes`, which outlast the roles in a search. */
const origins = markAsCache(new WeakMap<object, Origin>());

/** Keyed by a copy's `exact`, which no two systems share. */
const doubts = markAsCache(new WeakMap<object, Doubts>());

/** The `inputs` that a copy has been given in place of the protocol's own. */
const chosenInputs = markAsCache(new WeakMap<object, true>());

/** The `roles` of the systems whose copies have stopped tossing their inputs. A worker's clone of such a system would give other copies. */
export const rewrittenRoles = markAsCache(new WeakMap<object, true>());

export function markAsChosen(inputs: System['inputs']): System['inputs'] {
  chosenInputs.set(inputs, true);
  return inputs;
}

export const hasChosenInputs = ({ inputs }: System): boolean => chosenInputs.has(inputs);

const findOrigin = ({ roles, outcomes }: System): Origin | undefined =>
  origins.get(roles) ?? origins.get(outcomes);

export const hasNewRole = (system: System): boolean => findOrigin(system)?.hasNewRole === true;

export const findOriginal = (system: System): System | undefined => findOrigin(system)?.original;

/** A new name is no change, and every copy loses the closed forms. */
const CHANGEABLE_PARTS = [
  'roles',
  'inputs',
  'network',
  'faults',
  'outcomes',
  'measures',
  'parameters',
  'until',
] as const;

/** Returns the name of the built-in protocol of which a system is a changed copy. Undefined for any other system. */
export function findChangedProtocol(system: System): string | undefined {
  const original = findOriginal(system);
  const isChanged = original && CHANGEABLE_PARTS.some((part) => !deepEqual(system[part], original[part]));
  return isChanged ? original.name : undefined;
}

/** The protocol behind each result of a changed copy. It is no field of the result, because results are stored. */
const changedProtocols = markAsCache(new WeakMap<object, string>());

/**
 * Records whether a result is of a changed copy, for its summary.
 *
 * @param key the result, or a part that its copies share
 * @param system as the user gave it, because the engines change systems too
 */
export function recordChange(key: object, system: System): void {
  const name = findChangedProtocol(system);
  // `tolerance` corrects what its own search has recorded.
  if (name === undefined) changedProtocols.delete(key);
  else changedProtocols.set(key, name);
}

export const findRecordedChange = (key: object): string | undefined => changedProtocols.get(key);

/** Returns the built-in experiment whose protocol a system runs, also after a search has restored its loyal roles. */
export function findBuilder(system: System): ExperimentCall['experiment'] | undefined {
  const origin = findOrigin(system);
  return origin && !origin.hasNewRole ? experimentCalls.get(origin.original.roles)?.experiment : undefined;
}

/** Whether a system has the runs and the problem of a built-in experiment whose proven range allows for traitors. */
export function hasProvenRange(system: System): boolean {
  const call = experimentCalls.get(system.roles);
  if (!call?.system || !hasSameRuns(call.system, system) || !specifications.has(system.outcomes))
    return false;
  return 'traitors' in call.experiment.parameters || drawsTraitors(system);
}

const drawsTraitors = (system: System): boolean =>
  Number(system.parameters.probability) > 0 &&
  specifications.get(findBuilder(system) ?? system.outcomes)?.randomTraitors !== undefined;

export const hasOwnTraitors = (system: System): boolean =>
  Object.keys(system.faults.byzantine).length > 0 || drawsTraitors(system);

/**
 * Whether a system has traitors whose attack nothing shows to be the strongest. Those of a system with a proven range do not count,
 * because its samples get a notice outside that range.
 */
export const hasUnprovenTraitors = (system: System): boolean =>
  hasOwnTraitors(system) && !hasProvenRange(system) && getUnprovenPoint(system) === undefined;

/** Whether the nodes draw their own inputs in the trials of `compare`. */
export const tossesInputs = (system: System): boolean =>
  specifications.get(system.outcomes)?.tossesInputs === true && !hasChosenInputs(system);

/** Makes `system({ ...original, … })` review its result. */
export function reviewCopiesOf(original: System, specification: Specification): void {
  recordOrigin(original, { original, specification, hasNewRole: false });
}

function recordOrigin({ roles, outcomes }: System, origin: Origin): void {
  origins.set(roles, origin).set(outcomes, origin);
  copyReviews.set(roles, reviewCopy);
}

/** Returns the doubts about a changed copy of a built-in system. Any other system has none. */
export function findDoubts(system: System): Doubts {
  const origin = origins.get(system.roles);
  const isPlainCopy = origin?.original.exact === system.exact && origin?.original.inputs !== system.inputs;
  if (origin && isPlainCopy && origin.specification.inputs !== 'read')
    return {
      inputs: 'The `inputs` of this copy of a system may have no effect. Write system({ ...old, inputs }).',
    };
  // A new role reads any inputs, such as those that a search puts in place of the placeholders.
  const hasInputs = hasNewRole(system) && system.inputs !== findOriginal(system)?.inputs;
  return { ...doubts.get(system.exact), ...(hasInputs && { inputs: false }) };
}

const reviewCopy: CopyReview = (old, given, role) => {
  const known = origins.get(old.roles) as Origin;
  const isReplaced =
    given.nodes !== old.nodes || listLoyalNodes(given).some((id) => given.roles[id] !== old.roles[id]);
  const origin = { ...known, hasNewRole: known.hasNewRole || isReplaced };
  const keepsParameters = given.parameters === old.parameters;
  const keepsProblem = inheritSpecification(old, given);

  const replaced = isReplaced ? replaceProtocol(given, origin, role) : given;
  let copy = given.inputs === origin.original.inputs ? replaced : applyInputs(replaced);
  if (copy !== replaced) rewrittenRoles.set(old.roles, true);
  // Figures describe a system without parameters by its size, network and faults.
  if (keepsParameters) copy = { ...copy, parameters: isReplaced ? {} : restateParameters(old, copy) };

  refuseReplacedFault(copy, origin);
  recordOrigin(copy, origin);
  doubts.set(copy.exact, {
    inputs: doubtInputs(copy, origin),
    outcomes: doubtOutcomes(copy, origin),
    faults: doubtFaults(copy, origin),
    parameters: keepsParameters
      ? (doubts.get(old.exact)?.parameters ?? false)
      : doubtParameters(copy, origin),
  });
  // A copy that only measures more is as far outside the proven range as the experiment's own system.
  const called = experimentCalls.get(old.roles)?.system;
  const unproven = keepsProblem && called && hasSameRuns(called, copy) && getUnprovenPoint(called);
  return { ...copy, ...(unproven && { unproven }) };
};

export const hasSameRuns = (old: System, copy: System): boolean =>
  (['roles', 'inputs', 'network', 'until'] as const).every((part) => copy[part] === old[part]) &&
  copy.faults.crash === old.faults.crash;

/** Returns a copy's outcomes for another system of its experiment, whose own outcomes may depend on the parameters. */
export function repeatOutcomes(original: System, copy: System, rebuilt: System): System['outcomes'] {
  if (copy.outcomes === original.outcomes) return rebuilt.outcomes;
  if (!inheritSpecification(original, copy)) return copy.outcomes;
  const added = listOwnOutcomes(copy).map((name) => [name, copy.outcomes[name]]);
  const outcomes = { ...rebuilt.outcomes, ...Object.fromEntries(added) };
  inheritSpecification(rebuilt, { outcomes });
  origins.set(outcomes, findOrigin(rebuilt) as Origin);
  return outcomes;
}

const listLoyalNodes = ({ roles, faults }: System): number[] =>
  [...roles.keys()].filter((id) => !(id in faults.byzantine));

const takesBit = (role: AnyRole | undefined): boolean =>
  role !== undefined && findLoyalRole(role)?.hasInput === true;

/** Makes the loyal nodes read the system's inputs instead of tossing coins, unless all those are null. */
export function applyInputs(system: System): System {
  if (system.inputs.every((input) => input === null)) return system;
  markAsChosen(system.inputs);
  const roles = Object.freeze(
    system.roles.map((role, id) => (id in system.faults.byzantine ? role : readInputIn(role))),
  );
  if (roles.every((role, id) => role === system.roles[id])) return system;
  // It is still the same protocol, which `compare` may build again for another depth or delay.
  const call = experimentCalls.get(system.roles);
  if (call?.system) experimentCalls.set(roles, { ...call, system: { ...call.system, roles } });
  return { ...system, roles };
}

/** Removes from a copy with a new role what described the old one. The definition of success stays. */
function replaceProtocol(
  copy: System,
  { original }: Origin,
  role: AnyRole | ((id: number) => AnyRole) | undefined,
): System {
  const outcomes = Object.freeze({ ...copy.outcomes });
  const specification = specifications.get(copy.outcomes);
  if (specification) {
    const { overhead: _, tossesInputs: __, needsWorstInputs, ...kept } = specification;
    specifications.set(outcomes, {
      ...kept,
      ...(needsWorstInputs && { needsWorstInputs: () => needsWorstInputs(original.parameters) }),
    });
  }
  // A search that chooses its own traitors must give the scripted ones the new role.
  const roles = copy.roles.map((one, id) => {
    if (!(id in copy.faults.byzantine && findLoyalRole(one))) return one;
    const loyal = typeof role === 'function' ? role(id) : role;
    return isRecord(loyal) ? standInFor(loyal as AnyRole, one) : one;
  });
  return {
    ...copy,
    roles: Object.freeze(roles),
    outcomes,
    name: copy.name === original.name ? 'system' : copy.name,
  };
}

/** Returns the parameters of a changed built-in system, which state its new parts and none that it has lost. */
export function restateParameters(old: System, copy: System): Parameters {
  if (Object.keys(copy.parameters).length === 0) return copy.parameters;
  const [before, after] = [listStatedParts(old), listStatedParts(copy)];
  // A network without loss leaves the loss that is built into the roles.
  const added = ['loss', 'delay', 'duplication'].filter(
    (name) => after[name] !== before[name] && after[name] !== 0,
  );
  const traitors = Object.keys(copy.faults.byzantine).map(Number);
  const hasOtherTraitors = copy.roles.some((_, id) => copy.faults.byzantine[id] !== old.faults.byzantine[id]);
  const replaced = [
    ...(JSON.stringify(copy.faults.crash) === JSON.stringify(old.faults.crash) ? [] : ['crash']),
    ...(copy.until === old.until ? [] : ['within']),
    ...(hasOtherTraitors ? SCRIPTING_PARAMETERS : []),
  ];
  return Object.freeze({
    ...Object.fromEntries(
      Object.entries(updateParameters(old, copy)).filter(([name]) => !replaced.includes(name)),
    ),
    ...(Object.fromEntries(added.map((name) => [name, after[name]])) as Parameters),
    ...(hasOtherTraitors && { traitors: traitors.length }),
  });
}

const GIVE_BITS = 'system({ ...old, inputs: Array(old.nodes).fill(1) })';

export const TOSSED_INPUTS =
  'The nodes toss their inputs, so a property or an outcome that reads `inputs`, such as validity, sees only placeholders.';

/** Doubts the outcomes or properties of a system whose nodes toss their inputs. One that takes the system may read other parts of it. */
export function doubtInputReaders(
  system: System,
  readers: readonly ((end: End, system: System) => unknown)[],
): Doubt {
  const suspects = readers.filter(({ length }) => length > 1);
  const node = { state: {}, decided: 0, decisions: [0], crashed: false, byzantine: false };
  let isRead = false;
  const get = (target: System, part: string | symbol): unknown => {
    isRead ||= part === 'inputs';
    return Reflect.get(target, part);
  };
  for (const read of suspects) {
    try {
      runMuted(() => read({ nodes: system.roles.map(() => node) }, new Proxy(system, { get })));
    } catch {
      // It needs the states of a real run.
    }
  }
  const text = `${TOSSED_INPUTS} Give a copy inputs, as in ${GIVE_BITS}, which the option \`values\` can then vary.`;
  return isRead ? text : suspects.length > 0 && { warning: text };
}

/** Whether the nodes draw their inputs, unless a search restores the protocol behind their roles. */
export const hasTossingRoles = (system: System): boolean =>
  !hasChosenInputs(system) && system.roles.some(takesBit);

/** Whether the system's `inputs` are not those of its runs, because the nodes toss their own. */
export const hasPlaceholders = (system: System): boolean => tossesInputs(system) || hasTossingRoles(system);

function doubtInputs(copy: System, { original, specification, hasNewRole }: Origin): string | false {
  const { name } = original;
  const loyal = listLoyalNodes(copy);
  if (copy.inputs === original.inputs)
    return (
      specification.inputs === 'tossed' &&
      loyal.some(
        (id) => takesBit(original.roles[id]) && !takesBit(copy.roles[id]) && !copy.roles[id]?.toss?.input,
      ) &&
      `The nodes of ${name} toss their inputs, but the new role gets the placeholder 0 at every node. Give it inputs, as in system({ ...old, role, inputs: Array(old.nodes).fill(1) }), or try all with compare(copy, {}, { values: [0, 1] }).`
    );
  if (hasNewRole || !hasChosenInputs(copy)) return false;
  if (specification.inputs === 'unused')
    return `The nodes of ${name} do not read \`inputs\`. Remove them, or give a role that does: system({ ...old, role, inputs }).`;
  if (specification.inputs === 'tossed' && !loyal.some((id) => takesBit(copy.roles[id])))
    return `In ${name}, only a traitor has an input here, and it need not follow that. To choose what it sends, give it a role, as in generals({ nodes: 4, depth: 1, order: 1, traitors: { 0: (loyal) => lying(loyal, (bit, to) => to % 2) } }).`;
  if (loyal.some((id) => takesBit(copy.roles[id]) && copy.inputs[id] !== 0 && copy.inputs[id] !== 1))
    return `The nodes of ${name} work only on the inputs 0 and 1. Give those, as in ${GIVE_BITS}.`;
  const isUnread = (id: number): boolean =>
    !takesBit(copy.roles[id]) && copy.inputs[id] !== null && copy.inputs[id] !== copy.inputs[0];
  if (specification.inputs === 'tossed' && loyal.some(isUnread))
    return `In ${name}, only node 0 reads its input. Give the others null, as in inputs: [1, null, null, null].`;
  return specification.checkInputs?.(copy) ?? false;
}

function doubtOutcomes(copy: System, { original, specification, hasNewRole }: Origin): Doubt {
  if (!hasNewRole)
    return (
      (specification.inputs === 'tossed' || specification.tossesInputs === true) &&
      !hasChosenInputs(copy) &&
      doubtInputReaders(copy, Object.values(copy.outcomes))
    );
  const listReaders = ({ outcomes, measures }: System): unknown[] =>
    [outcomes, measures].flatMap(Object.values);
  return (
    specification.outcomesRead === 'states' &&
    listReaders(copy).some((one) => listReaders(original).includes(one)) && {
      warning: `The outcomes and measures of ${original.name} are written for the states of its own nodes, and may be wrong for the new role. Give your own: system({ ...old, role, outcomes, measures: {} }).`,
    }
  );
}

function doubtFaults(copy: System, { original: { name }, hasNewRole }: Origin): Doubt {
  const scripted = Object.values(copy.faults.byzantine).filter(findLoyalRole);
  if (hasNewRole)
    return (
      scripted.length > 0 && {
        warning: `The traitors still send the messages of ${name}, which may mean nothing to the new role. To attack that role, write compare(copy, { traitors: ${scripted.length} }).`,
      }
    );
  if (hasChosenInputs(copy) && scripted.some((role) => worstChoices.has(role)))
    return `In ${name}, 'worst' chooses the traitors for random inputs. To attack the given ones, leave out 'worst' and write compare(copy, { traitors: ${scripted.length} }).`;
  return false;
}

/** Refuses a copy that replaces a fault which the roles would go on applying. */
function refuseReplacedFault(copy: System, { original, specification, hasNewRole }: Origin): void {
  if (hasNewRole || specification.faultInRoles === undefined) return;
  const { name, parameters, faults, network } = original;
  const { parameter, remedy } = specification.faultInRoles;
  const { crash } = copy.faults;
  const keepsCrashes =
    faults.crash.length > 0 &&
    faults.crash.every(({ node }) => crash.some((one) => one.node === node && isDownThroughout(one)));
  const isKept =
    parameter === 'loss' ? copy.network.loss === network.loss : crash === faults.crash || keepsCrashes;
  if (isKept || !(Number(parameters[parameter]) > 0)) return;
  throw new ArgumentError(
    `In ${name}, \`${parameter}: ${parameters[parameter]}\` is built into the roles, so a copy cannot replace it. Leave it out, as in ${remedy}.`,
  );
}

function doubtParameters(copy: System, { original, hasNewRole }: Origin): string | false {
  if (hasNewRole || copy.name !== original.name) return false;
  const actual = restateParameters(original, { ...copy, parameters: original.parameters });
  const [name, value] =
    Object.entries(copy.parameters).find(([key, given]) => given !== (actual[key] ?? given)) ?? [];
  return (
    name !== undefined &&
    `\`parameters\` only labels a system, so ${original.name} still runs with ${name}: ${actual[name]}. Pass { ${name}: ${JSON.stringify(value)} } to the function that builds it.`
  );
}
