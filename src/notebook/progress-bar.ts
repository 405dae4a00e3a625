import type { ExploreProgress } from '../engines/explore/explore.js';
import type { SolveProgress } from '../engines/solve/propagate-probabilities.js';
import { collectWarnings } from '../engines/warn-in-cell.js';
import { clearOutput, displaySymbol, html, newDisplay } from '../jupyter/display.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import { formatValue } from '../util/argument-checks.js';
import { drain } from '../util/drain-generator.js';
import { ArgumentError } from '../util/errors.js';
import { formatPercent } from '../util/format-text.js';

/** Either a count out of a known total, or the statistics of a search whose size is unknown. */
type Progress =
  | { readonly done: number; readonly of: number; readonly unit?: '%' }
  | ExploreProgress
  | SolveProgress;

/** A computation that yields its progress, such as `sampleSteps(…)`, `sweepSteps(…)` or `exploreSteps(…)`. */
export type Steps<Result> = Generator<Progress, Result, undefined>;

const FIRST_DRAW_MS = 300;
const SLOW_CELL_MS = 1_000;
const REDRAW_MS = 100;
/** The time and the share of the work that a useful estimate of the remaining time needs. The first steps are the slowest. */
const ESTIMATE_AFTER_MS = 500;
const ESTIMATE_AFTER_SHARE = 0.05;
/** The interval at which the loop yields, so that the kernel can handle an interrupt. */
const YIELD_MS = 10;

/**
 * Runs a stepwise computation with a progress bar, and lets the user interrupt it. No bar appears for the first 0.3 s.
 * Removing the bar also clears the cell's earlier output, so call this first in the cell.
 *
 * To resume an interrupted computation, keep `steps` in a variable and pass it to `withProgress` again.
 *
 * @param steps a generator such as `sampleSteps(…)`, `sweepSteps(…)`, `exploreSteps(…)` or `solveSteps(…)`
 * @returns the result of the computation
 * @throws ArgumentError if `steps` is not a generator, and any error from the computation
 * @example
 * const steps = sweepSteps(paxosRound, { nodes: [3, 5], loss: range(0, 1, 0.5) }, { trials: 100 });
 * const swept = await withProgress(steps);
 * swept.points.length   // 6
 */
export async function withProgress<Result>(steps: Steps<Result>): Promise<Result> {
  if (typeof (steps as Partial<Steps<Result>> | null | undefined)?.next !== 'function') {
    throw new ArgumentError(
      `withProgress takes a generator, such as sweepSteps(…) instead of sweep(…), but was given ${formatValue(steps)}.`,
    );
  }
  const bar = new ProgressBar(FIRST_DRAW_MS);
  const warnings = new Set<string>();
  const advance = () => collectWarnings(warnings, () => steps.next());
  let yieldedAt = performance.now();
  try {
    for (;;) {
      const step = getKernel()?.inStep?.(advance) ?? advance();
      if (step.done) return step.value;
      bar.update(step.value);
      if (performance.now() - yieldedAt < YIELD_MS) continue;
      yieldedAt = performance.now();
      // Let the kernel send the update and handle an interrupt.
      await new Promise((resume) => setTimeout(resume, 0));
    }
  } finally {
    if (bar.isVisible && getKernel()) {
      clearOutput();
      for (const warning of warnings) console.warn(warning);
    }
  }
}

/** The bar of the code that is running, until it waits. A cell with many short calls thus gets one bar, once it has taken long. */
let cell: { readonly bar: ProgressBar; isBusy: boolean } | null = null;

/** Runs a stepwise computation to its end. In a cell that takes over a second, it shows a progress bar, and leaves the other output as it is. */
export function drainWithProgress<Result>(steps: Steps<Result>): Result {
  if (!getKernel() || cell?.isBusy) return drain(steps);
  if (cell === null) {
    cell = { bar: new ProgressBar(SLOW_CELL_MS), isBusy: false };
    // An interrupt ends synchronous code without running its `finally`, and also cancels the cell's promises and timers.
    AbortSignal.timeout(0).addEventListener('abort', () => {
      cell?.bar.hide();
      cell = null;
    });
  }
  const current = cell;
  current.isBusy = true;
  try {
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done) return step.value;
      current.bar.update(step.value);
    }
  } finally {
    current.isBusy = false;
    current.bar.hide();
  }
}

/** Its clock affects only the display, never the result. */
class ProgressBar {
  isVisible = false;
  private readonly display = newDisplay();
  private readonly started = performance.now();
  private drawnAt: number;
  private first: Baseline | undefined;

  constructor(firstDrawMs: number) {
    this.drawnAt = this.started + firstDrawMs - REDRAW_MS;
  }

  update(progress: Progress): void {
    const now = performance.now();
    // A comparison stays at 0% while it plans, which says nothing about its pace.
    if ('unit' in progress && progress.done === 0) this.first = undefined;
    this.first ??= { done: 'done' in progress ? progress.done : 0, at: now };
    if (now - this.drawnAt < REDRAW_MS) return;
    this.drawnAt = now;
    this.isVisible = true;
    this.display.update(html(renderProgress(progress, now, this.started, this.first)));
  }

  /** Jupyter cannot remove a single output, so this leaves an empty one. */
  hide(): void {
    if (this.isVisible) this.display.update({ [displaySymbol]: () => ({ 'text/plain': '' }) });
    this.isVisible = false;
    this.first = undefined;
  }
}

/** The progress after the first step. A resumed computation does not start at zero. */
interface Baseline {
  readonly done: number;
  readonly at: number;
}

function renderProgress(progress: Progress, now: number, started: number, first: Baseline): string {
  const formatCount = (number: number): string => Math.round(number).toLocaleString('en');
  if ('done' in progress) {
    const { done, of, unit } = progress;
    const amount = unit ? `${formatCount(done)}${unit}` : `${formatCount(done)} of ${formatCount(of)}`;
    const bar = `<progress max="${of}" value="${done}"></progress> ${amount}`;
    if (now - first.at < ESTIMATE_AFTER_MS || done - first.done < of * ESTIMATE_AFTER_SHARE || done === of)
      return bar;
    const rate = ((done - first.done) / (now - first.at)) * 1000;
    const pace = rate >= 100 && !unit ? `, ${formatCount(rate)} a second` : '';
    const seconds = Math.ceil((of - done) / rate);
    return `${bar}${pace}, about ${seconds < 120 ? `${seconds} s` : `${formatCount(seconds / 60)} minutes`} left`;
  }
  if ('undecided' in progress) {
    const { states, waiting, undecided } = progress;
    return [
      `<progress></progress> Computing an exact probability: ${formatCount(states)} states`,
      `${formatCount(waiting)} waiting`,
      `${formatPercent(undecided, 1)} of the probability left`,
    ].join(', ');
  }
  const { states, depth, waiting, bytes } = progress;
  return [
    `<progress></progress> ${formatCount(states)} states`,
    `${formatCount((states / (now - started)) * 1000)} a second`,
    `up to ${formatCount(depth)} steps away`,
    `${formatCount(waiting)} waiting`,
    `${formatCount(bytes / 1e6)} MB`,
  ].join(', ');
}
