/** A stopwatch subtracts two readings of the clock. It depends on all the code between them, although it uses none of its names. */
import type { Moment } from './find-mismatches.js';
import type { Execution, Step } from './notebook-state.js';

/** Lists an execution, and the definitions of the functions that it calls by name. */
function listRunning(execution: Execution): Execution[] {
  const { step, kept } = execution;
  const called = step.uses.flatMap(({ name, isCalled }) => (isCalled && kept.get(name)?.declaration) || []);
  return [execution, ...called.filter((one) => one.step.kind === 'definition')];
}

/** Whether a statement reads the clock once. With more readings, it is a whole stopwatch. */
export const readsClock = (execution: Execution): boolean =>
  execution.step.kind === 'code' &&
  listRunning(execution).reduce((sum, { step }) => sum + step.clockReadings, 0) === 1;

/** Its value is then a duration, and not a time of day. */
const subtracts = (execution: Execution): boolean =>
  listRunning(execution).some(({ step }) => step.signature.includes(' - '));

/**
 * If a statement ends a stopwatch, lists the code from its first reading to its last.
 * @param earlier the executions above it in Run All
 */
export function listTimed({ execution, state }: Moment, earlier: readonly Execution[]): Execution[] {
  if (execution.step.kind !== 'code' || !subtracts(execution)) return [];
  const places = listRunning(execution)
    .flatMap((user) => user.step.uses.flatMap((use) => state.resolve(user, use) ?? []))
    .map((binding) => state.listMakers(binding).at(-1) as Execution)
    .filter((maker) => readsClock(maker) && !subtracts(maker))
    .map((maker) => earlier.indexOf(maker))
    .filter((place) => place >= 0);
  if (readsClock(execution)) places.push(earlier.length);
  if (new Set(places).size < 2) return [];
  return earlier
    .slice(Math.min(...places), Math.max(...places) + 1)
    .filter(({ step }) => step.kind === 'code');
}

/** If `step` is one of its cell's `readings`, lists the steps from the first reading to it, which are supplied with it. */
export function listStepsSinceStart(step: Step, steps: readonly Step[], readings: readonly Step[]): Step[] {
  return readings.includes(step) ? steps.slice(steps.indexOf(readings[0] as Step), steps.indexOf(step)) : [];
}

/**
 * Whether a stopwatch would miss some of its work.
 * @param timed starts with its first reading
 * @param due the steps that are about to run
 * @param finished the versions that have run before
 */
export function skipsWork(
  timed: readonly Execution[],
  due: ReadonlySet<Step>,
  finished: ReadonlySet<unknown>,
): boolean {
  const startsNow = due.has((timed[0] as Execution).step);
  return timed.some(({ step, version }) => !due.has(step) && (startsNow || !finished.has(version)));
}
