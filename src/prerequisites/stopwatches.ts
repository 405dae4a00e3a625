/** A stopwatch depends on all the lines between its readings of the clock, although it uses none of their names. */
import type { Moment } from './find-mismatches.js';
import type { Execution, Step } from './notebook-state.js';

/** Whether a statement reads the clock once, itself or through a function. With more readings, it is a whole stopwatch. */
export function readsClock({ step, kept }: Execution): boolean {
  if (step.kind !== 'code') return false;
  const called = step.uses.flatMap(
    ({ name, isCalled }) => (isCalled && kept.get(name)?.declaration.step) || [],
  );
  const functions = called.filter(({ kind }) => kind === 'definition');
  return [step, ...functions].reduce((sum, { clockReadings }) => sum + clockReadings, 0) === 1;
}

/**
 * Lists what a reading of the clock has timed: the code from the reading that it uses, or else from the previous one in its cell.
 * @param earlier the executions above it in Run All
 */
export function listTimed({ execution, state }: Moment, earlier: readonly Execution[]): Execution[] {
  if (!readsClock(execution)) return [];
  const used = [...execution.kept.values()].map((one) => one && state.listMakers(one).at(-1));
  const readings = earlier.filter(readsClock);
  const start =
    readings.find((one) => used.includes(one)) ??
    readings.findLast(({ step }) => step.cell === execution.step.cell);
  return start ? earlier.slice(earlier.indexOf(start)).filter(({ step }) => step.kind === 'code') : [];
}

interface TimedCell {
  readonly steps: readonly Step[];
  /** Those of its steps that read the clock. */
  readonly readings: readonly Step[];
}

/** If `step` is a reading, lists the steps of its cell from the first reading to it, which are supplied with it. */
export function listTimedSteps(step: Step, { steps, readings }: TimedCell): Step[] {
  if (!readings.includes(step)) return [];
  return steps.slice(steps.indexOf(readings[0] as Step), steps.indexOf(step));
}

/** Finds the start of a stopwatch that runs across cells, if some of the lines that it times are not among the `due` ones. */
export function findSkippedTiming(page: readonly TimedCell[], due: ReadonlySet<Step>): Step | undefined {
  let start: Step | undefined;
  let hasSkipped = false;
  for (const { steps, readings } of page) {
    for (const step of steps) {
      if (!due.has(step)) hasSkipped ||= step.kind === 'code';
      else if (readings.includes(step)) {
        // A cell with two readings is a stopwatch of its own.
        const isEnd = readings.length === 1 || step.uses.some(({ name }) => start?.declares.includes(name));
        if (start && isEnd && hasSkipped) return start;
        [start, hasSkipped] = [readings.length === 1 ? step : undefined, false];
      }
    }
  }
  return undefined;
}
