/*
 * Adds the time left to the progress reports of one `sample` or `sweep`, and warns if that is long. The "steps" here
 * are those reports, which the generators of `sample.ts` yield. A *pilot* times a few trials of a point, and discards
 * their results; `batches/time-forecast.ts` makes the forecast from such timings.
 */

import { runMuted } from '../../util/side-effects/mute-console.js';
import { formatCount } from '../../util/text/format-text.js';
import type { TrialRange } from '../batches/batch-planner.js';
import { createLongJobWarning, type LongJobWarning } from '../batches/long-job-warning.js';
import type { BatchProgress, TrialsDone } from '../batches/sync-driver.js';
import {
  canAffordPilot,
  PILOT_SHARE,
  type Pilot,
  SETTLED_AFTER_MS,
  SLOW_TRIALS,
  TimeForecast,
} from '../batches/time-forecast.js';
import { saveInspections } from '../purity/refuse-generators.js';
import { addCounts, type Counts } from './count-outcomes.js';

/** While systems are being built, there is a step at this interval. */
const PREPARATION_STEP_MS = 200;
/** It can take almost this long to fill the step cache, after which trials may be a hundred times as fast. */
const MAX_PILOT_MS = 400;
const PILOT_BATCH_MS = 40;

/** What the pilots need to know of a job. */
export interface PilotedJob {
  /** Returns a simulator with a cache of its own. */
  readonly begin: () => (range: TrialRange) => Counts;
  /** Predicts from some of a range's counts how many trials its point needs after the range. */
  readonly countLaterTrials: (range: TrialRange, counts: Counts) => number;
}

export class SamplingProgress {
  /** Whether a machine has failed an audit in a pilot. The job's own trials would then not repeat that audit. */
  isDisputed = false;
  private readonly job: PilotedJob;
  private readonly warn: LongJobWarning;
  private elapsedMs = 0;

  constructor(name: 'sample' | 'sweep', job: PilotedJob) {
    this.job = job;
    const sizes = name === 'sweep' ? 'points, nodes' : 'nodes';
    this.warn = createLongJobWarning(name, `use fewer ${sizes} or \`trials\`, or more \`workers\``);
  }

  /**
   * Calls `prepare` for the point of each range, and yields if that takes long. The estimate rests on the points so far, because
   * building others out of order could change what a builder returns.
   */
  *preparePoints(
    ranges: readonly TrialRange[],
    prepare: (point: number) => void,
    workers: number,
  ): Generator<TrialsDone, void, undefined> {
    const of = ranges.reduce((sum, { trials }) => sum + trials, 0);
    const costs: number[] = [];
    let preparingMs = 0;
    let pilotMs = 0;
    let jobMs = 0;
    let resumedAt = performance.now();
    for (const [i, range] of ranges.entries()) {
      prepare(range.point);
      const stepMs = performance.now() - resumedAt;
      const waiting = ranges.length - 1 - i;
      // The first system also pays for loading the checks.
      if (i === 0) resumedAt = performance.now();
      if (i === 0 || waiting === 0 || stepMs < PREPARATION_STEP_MS) continue;
      preparingMs += stepMs;
      if (costs.length === 0 || canAffordPilot(pilotMs, preparingMs, jobMs)) {
        // A machine's first audit is the most thorough one, and must be that of the first point, as it is without pilots.
        const piloted = costs.length === 0 ? (ranges[0] as TrialRange) : range;
        const started = performance.now();
        const cost = this.runPilot(piloted, ranges.length / 2, PILOT_SHARE * of);
        costs.push(cost === null ? 0 : cost.ms + cost.laterMs);
        pilotMs += performance.now() - started;
      }
      const recent = costs.slice(costs.length >> 1);
      const pointMs = recent.reduce((sum, ms) => sum + ms, 0) / recent.length;
      jobMs = (preparingMs / i) * waiting + (pointMs * ranges.length) / workers;
      this.elapsedMs = preparingMs + pilotMs;
      if (this.elapsedMs >= SETTLED_AFTER_MS)
        this.warn(jobMs / 1000, `or longer if later points are larger than the first ${formatCount(i + 1)}`);
      const restoreInspections = saveInspections();
      yield { done: 0, of, stretches: 0, secondsLeft: jobMs / 1000, mayTakeLonger: true };
      restoreInspections();
      resumedAt = performance.now();
    }
  }

  /** Follows the simulation of a stage. The time between its steps, as when the job is paused, does not count. */
  *followStage<Result>(
    ranges: readonly TrialRange[],
    steps: Iterator<BatchProgress, Result>,
    hasLaterStages: boolean,
  ): Generator<TrialsDone, Result, undefined> {
    const forecast = new TimeForecast(ranges, this.runPilot, this.elapsedMs, hasLaterStages);
    for (;;) {
      const resumedAt = performance.now();
      const step = steps.next();
      if (step.done) return step.value;
      const secondsLeft = forecast.update(step.value, performance.now() - resumedAt);
      this.elapsedMs = forecast.elapsedMs;
      if (secondsLeft && forecast.isSettled) this.warn(secondsLeft);
      const { done, of, stretches } = step.value;
      yield { done, of, stretches, ...(secondsLeft ? { secondsLeft } : {}) };
    }
  }

  /** Simulates growing batches for as long as the cost that they predict warrants, and extrapolates from the last two. */
  private readonly runPilot: Pilot = (range, represented, maxTrials) => {
    const simulate = this.job.begin();
    const limit = Math.min(range.trials, Math.ceil(maxTrials));
    let sum: Counts | undefined;
    let done = 0;
    let spentMs = 0;
    let latestMsPerTrial = Infinity;
    for (let trials = 1; ; ) {
      const batch = { point: range.point, from: range.from + done, trials };
      const started = performance.now();
      try {
        const counts = runMuted(() => simulate(batch));
        this.isDisputed ||= counts.isDisputed === true;
        sum = sum === undefined ? counts : addCounts(sum, counts);
      } catch {
        // The job reports the first trial that fails, which may be an earlier one.
        return null;
      }
      const batchMs = performance.now() - started;
      const msPerTrial = Math.min(latestMsPerTrial, batchMs / trials);
      latestMsPerTrial = batchMs / trials;
      spentMs += batchMs;
      done += trials;
      const ms = spentMs + msPerTrial * (range.trials - done);
      const laterMs = msPerTrial * this.job.countLaterTrials(range, sum);
      const budgetMs = Math.min(MAX_PILOT_MS, PILOT_SHARE * represented * (ms + laterMs));
      if (done === limit || (done > SLOW_TRIALS && spentMs >= budgetMs)) return { ms, laterMs };
      const fitting = done <= SLOW_TRIALS ? 1 : Math.ceil(PILOT_BATCH_MS / msPerTrial);
      trials = Math.min(limit - done, done, fitting);
    }
  };
}
