/* What the engines know about a built-in protocol: the problem that it solves, and the call that built a system of it. */
import type { End, Parameters, System } from '../../model/system.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import type { Property } from '../properties/properties.js';
import type { UnprovenPoint } from './unproven-results.js';

/** The problem that a built-in protocol solves, for `compare` and `tolerance`. */
export interface Specification {
  /** Completes "Success means that …". */
  readonly success: string;
  /** Completes "A run is unsafe if …". Every problem with an `always` property has it. */
  readonly unsafe?: string;
  /** Completes "A run is undecided if it is safe, but …". Default: a correct node has not decided. */
  readonly undecided?: string;
  /** A caption's sentence on a traitor whose position makes every run succeed. */
  readonly harmlessTraitor?: string;
  /** A caption's sentence on a way in which the experiment differs from the textbook's, if it does with these parameters. */
  readonly describeVariant?: (parameters: Parameters) => string | false;
  /** Set for consensus and Byzantine agreement, which is what a reader takes success to mean. Captions then do not define it. */
  readonly isTextbook?: true;
  /** `compare` judges them at the end of a run, so a violation of safety must still show there. */
  readonly properties: readonly Property[];
  /** What the roles do with the system's `inputs`: read them, toss coins in their place, or need none. */
  readonly inputs: 'read' | 'tossed' | 'unused';
  /** Returns the reason to refuse a changed copy if the roles cannot use its inputs as they are. */
  readonly checkInputs?: (copy: System) => string | false;
  /** What the outcomes and measures read. Those that read only decisions suit any other role. */
  readonly outcomesRead: 'decisions' | 'states';
  /** A parameter whose fault is built into the roles, so that a copy cannot replace it. `remedy` completes "Write …". */
  readonly faultInRoles?: { readonly parameter: 'crashed' | 'loss'; readonly remedy: string };
  /** The outcome whose closed form is the probability of success. */
  readonly closedForm?: string;
  /** The timing model in which traitors attack. Without one, the protocol takes no traitors. */
  readonly timing?: 'synchronous' | 'asynchronous';
  /** Returns the most traitors that the protocol can be built to tolerate. */
  readonly maxTraitors?: (nodes: number) => number;
  /** The parameters whose defaults follow the faults or the mutant, such as `depth`. */
  readonly sizes?: readonly string[];
  /** Returns the `sizes` that so many faulty nodes need. They replace the experiment's defaults. */
  readonly chooseSizes?: (faulty: number, parameters: Parameters) => { readonly [name: string]: number };
  /** Whether the experiment's own inputs would hide failures, so that the worst bits must replace them. */
  readonly needsWorstInputs?: (parameters: Parameters) => boolean;
  /** Set if each node tosses a coin for its input even in `compare`, unless a copy has given it one. */
  readonly tossesInputs?: true;
  /** Set if the roles apply the parameter `loss` themselves, to markers only. */
  readonly losesOnlyMarkers?: true;
  /** Set if each node becomes a traitor with the parameter `probability`. `conduct` completes "Traitors …". */
  readonly randomTraitors?: { readonly conduct: string; readonly mark: (end: End) => End };
  /** What its cost includes beyond the textbook's. They complete "Time includes …" and "Messages include …". */
  readonly overhead?: { readonly time: string; readonly messages: string };
  /** Replaces defaults of the experiment. */
  readonly defaults?: Parameters;
  /** Returns the parameters for a number of nodes, if the experiment counts them differently. */
  readonly resize?: (nodes: number) => Parameters;
  /** Returns the closed forms for when some nodes other than node 0 are down from the start. */
  readonly exactWithCrashes?: (parameters: Parameters, crashed: number) => System['exact'];
  /** Set if success has no meaning once a node is down. */
  readonly refusesCrashes?: true;
  /** The outcomes that a copy has added. They only measure. */
  readonly addedOutcomes?: readonly string[];
}

/** The call of an experiment, without the defaults. */
export interface ExperimentCall {
  readonly experiment: ((given: object) => System) & {
    readonly experiment: string;
    readonly unproven: (given: object) => UnprovenPoint | undefined;
    readonly parameters: {
      readonly [name: string]: { readonly default: number | string; readonly choices?: readonly string[] };
    };
  };
  readonly given: { readonly [name: string]: unknown };
  readonly system?: System;
}

/** Keyed by an experiment, or by the `outcomes` of its system, which a copy shares or extends: see `inheritSpecification`. */
export const specifications = markAsCache(new WeakMap<object, Specification>());

/** Keyed by the `roles` of the system that a call returned, which its copies share, or by a function that stands for the experiment. */
export const experimentCalls = markAsCache(new WeakMap<object, ExperimentCall>());

/** Leads from the roles of a restored system to those that its experiment has built. */
export const originalRoles = new WeakMap<System['roles'], System['roles']>();

/** Lists the outcomes that the user has written. */
export function listOwnOutcomes({ outcomes }: System): readonly string[] {
  const specification = specifications.get(outcomes);
  return specification ? (specification.addedOutcomes ?? []) : Object.keys(outcomes);
}

/**
 * Decides whether a copy solves the same problem as the built-in system `old`, and records that. It does if it keeps all the protocol's
 * outcomes, and adds none that is named after a verdict.
 */
export function inheritSpecification(old: System, { outcomes }: Pick<System, 'outcomes'>): boolean {
  const specification = specifications.get(old.outcomes);
  if (!specification) return false;
  const builtIn = Object.keys(old.outcomes).filter((name) => !specification.addedOutcomes?.includes(name));
  const defining = ['success', 'unsafe', 'undecided', ...builtIn];
  if (defining.some((name) => outcomes[name] !== old.outcomes[name])) return false;
  const addedOutcomes = Object.keys(outcomes).filter((name) => !builtIn.includes(name));
  if (!specifications.has(outcomes)) specifications.set(outcomes, { ...specification, addedOutcomes });
  return true;
}

/** Wraps the function of an experiment, so that it and its systems are found in the two maps. */
export function declareExperiment<Built extends System>(
  build: (given: object) => Built,
  specification: Specification | undefined,
): (given?: object) => Built {
  const experiment = (given: object = {}): Built => {
    const system = build(given);
    const defined = Object.entries(given).filter(([, value]) => value !== undefined);
    experimentCalls.set(system.roles, {
      experiment: experiment as never,
      given: Object.fromEntries(defined),
      system,
    });
    if (specification) specifications.set(system.outcomes, specification);
    return system;
  };
  experimentCalls.set(experiment, { experiment: experiment as never, given: {} });
  if (specification) specifications.set(experiment, specification);
  return experiment;
}

/**
 * Returns the name of the built-in experiment that a system is, perhaps with further outcomes or under another name. A user's system
 * may have the same name, or be a copy that defines an outcome or success differently.
 */
export function findExperiment({ name, roles, outcomes }: System): string | undefined {
  const original = experimentCalls.get(originalRoles.get(roles) ?? roles)?.system;
  if (original === undefined) return specifications.has(outcomes) ? name : undefined;
  const keepsOutcomes = ['success', ...Object.keys(original.outcomes)].every(
    (outcome) => outcomes[outcome] === original.outcomes[outcome],
  );
  return specifications.has(original.outcomes) && keepsOutcomes ? original.name : undefined;
}

/** Whether a system has the roles of an experiment that loses only markers, and a network that loses nothing else. */
export function losesOnlyMarkers({ roles, network: { loss } }: System): boolean {
  const experiment = experimentCalls.get(roles)?.experiment;
  const isLossless = typeof loss !== 'number' && loss.flat().every((rate) => rate === 0);
  return isLossless && experiment !== undefined && specifications.get(experiment)?.losesOnlyMarkers === true;
}

/** Whether traitors send malformed messages by default in an assignment's check. A built-in protocol that tolerates none does not check its messages. */
export function expectsMalformed({ outcomes }: System): boolean {
  const specification = specifications.get(outcomes);
  return specification === undefined || specification.maxTraitors !== undefined;
}

/** The predicates of specifications that are written for the end of a run, so that no earlier step can be said to violate them. */
export const endPredicates = new WeakSet<Property['holds']>();

/** Lists the names of the outcomes that do not come from a built-in protocol. */
export function listUserOutcomes({ outcomes }: System): readonly string[] {
  const specification = specifications.get(outcomes);
  return specification ? (specification.addedOutcomes ?? []) : Object.keys(outcomes);
}

/** Says how a built-in system differs from the textbook's protocol. Empty if it does not. */
export const describeVariant = ({ outcomes, parameters }: System): string =>
  specifications.get(outcomes)?.describeVariant?.(parameters) || '';
