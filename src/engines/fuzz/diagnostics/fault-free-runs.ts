/* Experiments that show what a protocol does with its inputs when nothing goes wrong. */
import { constant, createNetwork } from '../../../model/network.js';
import type { System } from '../../../model/system.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { ProtocolError } from '../../../util/arguments/errors.js';
import { runMuted } from '../../../util/side-effects/mute-console.js';
import { fillInputs } from '../../question/input-values.js';
import type { Problem, TimedModel } from '../../question/problem.js';
import { createRunner, type Run } from '../../simulate/run.js';

/** A run has at most this many events, and this share of the steps that the adversary may spend on fault-free runs. */
const MAX_EVENTS = 1_000;
const SHARE_OF_STEPS = 0.2;

/** A message takes this share of the delay bound, so that it is on time even if the protocol's rounds are too short. */
export const FAST_DELAY = 0.001;

/** Runs a system without faults, on a fast network. Returns null if a handler fails, as it may on inputs of our choosing. */
export function runFaultFree({ system, timed }: Problem, inputs: readonly Value[]): Run | null {
  const { delayBound, profileSteps } = timed as TimedModel;
  const maxEvents = Math.min(MAX_EVENTS, Math.ceil(SHARE_OF_STEPS * profileSteps) + 1);
  const delay = constant(FAST_DELAY * delayBound);
  const faultFree: System = {
    ...system,
    inputs,
    network: createNetwork({ delay, fifo: system.network.fifo }, system.nodes),
    faults: { ...system.faults, crash: [] },
    outcomes: {},
  };
  try {
    return runMuted(() => createRunner(faultFree, maxEvents)({}));
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

/** Whether the nodes behave differently if all have one of two inputs or all have the other. Null if the runs do not tell. */
export function dependsOnInputs(problem: Problem, values: readonly Value[]): boolean | null {
  const [first, second] = values.map((value) => runFaultFree(problem, fillInputs(problem.system, value)));
  if (!first || !second) return null;
  const observe = ({ messages, end }: Run) => [
    messages.map(({ from, to, message }) => [from, to, message]),
    end.nodes.map(({ state, decisions }) => [state as Value, decisions]),
  ];
  if (!deepEqual(observe(first), observe(second))) return true;
  return first.finished ? false : null;
}
