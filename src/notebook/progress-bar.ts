import type { ExploreProgress } from '../engines/explore/explore.js';
import type { SolveProgress } from '../engines/solve/propagate-probabilities.js';
import { clearOutput, html, newDisplay } from '../jupyter/display.js';
import { kernel } from '../jupyter/kernel-bridge.js';
import { formatValue as given } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/** How far work is: so much of so much, or, where no one knows of how much, what a search has found. */
type Progress = { readonly done: number; readonly of: number } | ExploreProgress | SolveProgress;

/** Work that says how far it is, such as `sampleSteps(…)`, `sweepSteps(…)`, `exploreSteps(…)` or `solveSteps(…)`. */
export type Steps<Result> = Generator<Progress, Result, undefined>;

const PATIENCE = 300;
const REDRAW = 100;
/** Before that nobody can say how long it will take. */
const ENOUGH = 500;
/** How long the kernel is kept from hearing a request to stop, if a step does not take longer. */
const REST = 10;

/**
 * Does work a step at a time and draws meanwhile how far it is, so that a long cell shows that it is alive
 * and can be stopped. Work of less than 0.3 s shows nothing. When it is done the bar is gone, and with
 * it all else that the cell has shown so far: start the cell with it.
 *
 * Stopped, work that a variable holds can go on: give it to `withProgress` again.
 *
 * @param steps work that says after each step how far it is, such as `sampleSteps(…)`, `sweepSteps(…)`, `exploreSteps(…)` or `solveSteps(…)`
 * @returns what the work returns, whether or not a bar was drawn
 * @throws ArgumentError for anything else, such as `sweep(…)`, and what the work itself throws
 * @example
 * const steps = sweepSteps(paxosRound, { nodes: [3, 5], loss: range(0, 1, 0.5) }, { trials: 100 });
 * const swept = await withProgress(steps);
 * swept.points.length   // 6
 */
export async function withProgress<Result>(steps: Steps<Result>): Promise<Result> {
  if (typeof (steps as Partial<Steps<Result>> | null | undefined)?.next !== 'function') {
    throw new ArgumentError(
      `withProgress takes work in steps, such as sweepSteps(…) in the place of sweep(…), but was given ${given(steps)}.`,
    );
  }
  // The clock decides only when the bar is drawn, never what comes out.
  const started = performance.now();
  let drawn = started + PATIENCE - REDRAW;
  let rested = started;
  let first: Beginning | undefined;
  const display = newDisplay();
  let shown = false;
  try {
    for (;;) {
      const step = kernel()?.inStep?.(() => steps.next()) ?? steps.next();
      if (step.done) return step.value;
      const now = performance.now();
      first ??= { done: 'done' in step.value ? step.value.done : 0, at: now };
      if (now - drawn >= REDRAW) {
        drawn = now;
        shown = true;
        display.update(html(picture(step.value, now, started, first)));
      }
      if (now - rested < REST) continue;
      rested = now;
      // Lets the kernel send the picture, and hear a request to stop.
      await new Promise((resume) => setTimeout(resume, 0));
    }
  } finally {
    if (shown) clearOutput();
  }
}

/** How much was done, and when, after the first step: resumed work has some behind it. */
interface Beginning {
  readonly done: number;
  readonly at: number;
}

function picture(progress: Progress, now: number, started: number, first: Beginning): string {
  const whole = (number: number): string => Math.round(number).toLocaleString('en');
  if ('done' in progress) {
    const { done, of } = progress;
    const bar = `<progress max="${of}" value="${done}"></progress> ${whole(done)} of ${whole(of)}`;
    if (now - first.at < ENOUGH || done === first.done || done === of) return bar;
    const rate = ((done - first.done) / (now - first.at)) * 1000;
    const pace = rate >= 100 ? `, ${whole(rate)} a second` : '';
    return `${bar}${pace}, about ${whole(Math.ceil((of - done) / rate))} s left`;
  }
  if ('undecided' in progress) {
    const { states, waiting, undecided } = progress;
    return [
      `<progress></progress> ${whole(states)} states`,
      `${whole(waiting)} waiting`,
      `${(100 * undecided).toFixed(1)}% undecided`,
    ].join(', ');
  }
  const { states, depth, waiting, bytes } = progress;
  return [
    `<progress></progress> ${whole(states)} states`,
    `${whole((states / (now - started)) * 1000)} a second`,
    `up to ${whole(depth)} steps away`,
    `${whole(waiting)} waiting`,
    `${whole(bytes / 1e6)} MB`,
  ].join(', ');
}
