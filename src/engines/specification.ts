/* What the engines know about a built-in protocol: the problem that it solves, and the call that built a system of it. */
import type { Parameters, System } from '../model/system.js';
import { markAsCache } from '../util/memoize.js';
import type { Timing } from './fuzz/options.js';
import type { Property } from './state-space/properties.js';

/** The problem that a built-in protocol solves, for `compare` and `tolerance`. */
export interface Specification {
  /** Completes "Success means that …". */
  readonly success: string;
  /** `compare` judges them at the end of a run, so a violation of safety must still show there. */
  readonly properties: readonly Property[];
  /** The outcome whose closed form is the probability of success. */
  readonly closedForm?: string;
  /** The timing model in which traitors attack. Without one, the protocol takes no traitors. */
  readonly timing?: Timing;
  /** Returns the most traitors that the protocol can be built to tolerate. */
  readonly maxTraitors?: (nodes: number) => number;
  /** Whether the experiment's own inputs would hide failures, so that the worst bits must replace them. */
  readonly needsWorstInputs?: (parameters: Parameters) => boolean;
  /** Replaces defaults of the experiment, such as a fault that it has unasked. */
  readonly defaults?: Parameters;
  /** Returns the parameters for a number of nodes, if the experiment counts them differently. */
  readonly resize?: (nodes: number) => Parameters;
  /** 'own' if the experiment's parameter `crashed` also configures the protocol, and 'refused' if success needs every node. */
  readonly crashes?: 'own' | 'refused';
}

/** The call of an experiment, without the defaults. */
export interface ExperimentCall {
  readonly experiment: ((given: object) => System) & {
    readonly experiment: string;
    readonly parameters: { readonly [name: string]: { readonly default: number | string } };
  };
  readonly given: { readonly [name: string]: unknown };
}

/** Keyed by an experiment, or by the `outcomes` of its system, which a copy shares unless it asks another question. */
export const specifications = markAsCache(new WeakMap<object, Specification>());

/** Keyed by the system that a call returned, or by a function that stands for the experiment. */
export const experimentCalls = markAsCache(new WeakMap<object, ExperimentCall>());

/** Wraps the function of an experiment, so that it and its systems are found in the two maps. */
export function declareExperiment<Built extends System>(
  build: (given: object) => Built,
  specification: Specification | undefined,
): (given?: object) => Built {
  const record = (result: object, key: object, given: object): void => {
    const defined = Object.entries(given).filter(([, value]) => value !== undefined);
    experimentCalls.set(result, {
      experiment: experiment as unknown as ExperimentCall['experiment'],
      given: Object.fromEntries(defined),
    });
    if (specification) specifications.set(key, specification);
  };
  const experiment = (given: object = {}): Built => {
    const system = build(given);
    record(system, system.outcomes, given);
    return system;
  };
  record(experiment, experiment, {});
  return experiment;
}

/** Whether traitors send malformed messages by default. A built-in protocol that tolerates none does not check its messages. */
export function expectsMalformed({ outcomes }: System): boolean {
  const specification = specifications.get(outcomes);
  return specification === undefined || specification.maxTraitors !== undefined;
}
