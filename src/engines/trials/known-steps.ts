/*
 * Lets the trials of a line reuse each other's steps, across casts and loss rates.
 *
 * In the event loop, all casts at one loss rate share a step cache, so a state's key includes the node's input and whether it is
 * silenced. Loss rates share it too if their delays are equal, and their roles are the same objects or come from calls of a built-in
 * experiment that differ only in `loss`. Any other role may have captured the rate, as those of `snapshot` and an experiment's own
 * traitors can. test/engines/compare/shared-steps.test.ts compares shared caches with separate ones.
 */
import { DirectStepper } from '../../model/fast-paths/direct-stepper.js';
import { EffectList } from '../../model/fast-paths/effect-list.js';
import { localStep } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { experimentCalls, originalRoles, specifications } from '../built-ins/specification.js';
import { StepCache } from '../simulate/step-cache.js';
import type { GetTable } from './rounds/round-trials.js';
import type { Setup } from './set-up.js';

export type GetCache = () => StepCache;

/** What the loss rates of a line share. A `TrialRunner` creates its own in place of a missing part. */
export interface KnownSteps {
  readonly getTable?: GetTable | undefined;
  readonly getCache?: GetCache | undefined;
}

/**
 * Creates a cache when it is first needed, and again after a simulation has retired it. That happens when the cache is full, or misses
 * so often that the simulation stops using it.
 */
export function deferCache({ system }: Setup): GetCache {
  let cache: StepCache | undefined;
  const step = findBuiltInCall(system) ? createTrustingStep() : localStep;
  return () => {
    if (cache === undefined || cache.isRetired) cache = new StepCache(system, undefined, step);
    return cache;
  };
}

/** The library's own handlers are known to be pure, so a miss can skip the checks, which take most of its time. */
function createTrustingStep(): typeof localStep {
  const sink = new EffectList();
  const steppers = new WeakMap<System, DirectStepper>();
  return (system, node, before, event) => {
    const stepper = steppers.get(system) ?? new DirectStepper(system, sink, 'freeze');
    steppers.set(system, stepper);
    sink.discard();
    const after = stepper.take(node, before, event, null);
    return after ? { after, effects: sink.effects, calls: [] } : localStep(system, node, before, event);
  };
}

/** Returns one cache for all these setups, or undefined unless it is certain that they take the same steps. */
export function shareCache(first: Setup, others: Iterable<Setup>): GetCache | undefined {
  return [...others].every(({ system }) => haveSameSteps(first.system, system))
    ? deferCache(first)
    : undefined;
}

/** A user's role that is built anew for each loss rate may have captured that rate, even if no run has shown it yet. */
function haveSameSteps(a: System, b: System): boolean {
  // The delay sets the length of a round.
  if (a.nodes !== b.nodes || !deepEqual(a.network.delay, b.network.delay)) return false;
  if (a.roles.every((role, node) => role === b.roles[node])) return true;
  const [first, second] = [a, b].map(findBuiltInCall);
  return (
    first !== undefined && first.experiment === second?.experiment && deepEqual(first.given, second.given)
  );
}

/**
 * Finds the call of a built-in experiment that made a system's roles, without its loss. Undefined if they may depend on the loss, or if
 * any of them may be the user's.
 */
function findBuiltInCall({ roles, faults }: System): { experiment: object; given: object } | undefined {
  const call = experimentCalls.get(originalRoles.get(roles) ?? roles);
  const specification = call && specifications.get(call.experiment);
  // An experiment may choose its own traitors' strategy by the loss.
  const hasTraitors = Object.keys(faults.byzantine).length > 0;
  if (!call || !specification || specification.faultInRoles?.parameter === 'loss' || hasTraitors)
    return undefined;
  return { experiment: call.experiment, given: { ...call.given, loss: 0 } };
}
