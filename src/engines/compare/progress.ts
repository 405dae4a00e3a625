/* Tells how far a comparison is, and how long it will take. Its clock affects only what is shown, and never a result. */
import { drain } from '../../util/drain-generator.js';
import { runMuted } from '../../util/mute-console.js';
import { createLongJobWarning, LONG_JOB_SECONDS } from '../long-job-warning.js';
import { saveInspections } from '../purity/refuse-generators.js';
import type { ComparedProtocols, Settings } from './options.js';
import { type Axes, nameProtocol, type PlannedLine, planLines } from './plan-lines.js';
import type { Work } from './trials.js';
import { type Effort, estimateEffort } from './worst-case.js';

/** The progress of `compare`: the estimated share of the work that is `done`, out `of` 100. */
export interface CompareProgress {
  readonly done: number;
  readonly of: number;
  readonly unit: '%';
  /** The estimated time until the comparison ends, while nothing is done yet. */
  readonly secondsLeft?: number;
}

export type Steps<Result> = Generator<CompareProgress, Result, undefined>;

const YIELD_INTERVAL_MS = 50;

/** A grid of this many points, whose preparation has taken this long, gets a forecast from a few of them. */
const FORECAST = { leastPoints: 30, afterMs: 500, budgetMs: 150, searchSteps: 1_000 };

/** Where these points lie on each axis. */
const FORECAST_POSITIONS = [0.25, 0.75];

/** A first look overestimates, because the code is still cold. So a job that seems long, but not by far, gets a second. */
const LOOKS = [
  { budgetMs: 300, sureFromSeconds: 12 * LONG_JOB_SECONDS },
  { budgetMs: 1500, sureFromSeconds: LONG_JOB_SECONDS },
] as const;

/** After this time of measuring, the pace is worth more than the estimate. Before, cold code and empty caches distort it. */
const PACE_AFTER_MS = 8_000;

export class ComparisonProgress {
  private readonly protocols: ComparedProtocols;
  private readonly grid: Axes;
  private readonly settings: Settings;
  private readonly warn = createLongJobWarning('comparison', 'use fewer points, nodes or `trials`');
  private secondsLeft: number | undefined;
  private hasForecast = false;
  private readonly efforts: Effort[] = [];
  /** The estimated time of all lines, and of those that are finished. */
  private totalMs = Number.MIN_VALUE;
  private doneMs = 0;
  /** The time that the present stage has taken, without its pauses. */
  private spentMs = 0;

  constructor(protocols: ComparedProtocols, grid: Axes, settings: Settings) {
    this.protocols = protocols;
    this.grid = grid;
    this.settings = settings;
  }

  /** Follows work that precedes the trials. */
  prepare<Result>(work: Work<Result>): Steps<Result> {
    return this.follow(work, () => {
      if (!this.hasForecast && this.spentMs >= FORECAST.afterMs) this.forecast();
      return 0;
    });
  }

  /** Times a few trials of each line. */
  *estimate(lines: readonly PlannedLine[]): Steps<void> {
    for (const { budgetMs, sureFromSeconds } of LOOKS) {
      yield* this.prepare(this.lookAt(lines, budgetMs / Math.max(4, lines.length)));
      this.totalMs = this.efforts.reduce((sum, { ms }) => sum + ms, Number.MIN_VALUE);
      this.secondsLeft = this.totalMs / 1000;
      if (this.secondsLeft >= sureFromSeconds) this.warn(this.secondsLeft);
      yield this.report(0);
      if (this.secondsLeft >= sureFromSeconds || this.secondsLeft < LONG_JOB_SECONDS) break;
    }
    this.spentMs = 0;
  }

  /** Follows the trials of a line, given by its position among those that were estimated. */
  *measure<Result>(line: number, work: Work<Result>): Steps<Result> {
    const { trials, ms } = this.efforts[line] as Effort;
    const result = yield* this.follow(work, (done) => {
      const share = (this.doneMs + ms * Math.min(1, done / trials)) / this.totalMs;
      if (this.spentMs >= PACE_AFTER_MS && share > 0) this.warn((this.spentMs / 1000) * (1 / share - 1));
      return share;
    });
    this.doneMs += ms;
    return result;
  }

  private *lookAt(lines: readonly PlannedLine[], budgetMs: number): Work<void> {
    for (const [i, line] of lines.entries()) {
      try {
        this.efforts[i] = estimateEffort(line, budgetMs);
      } catch (error) {
        throw nameProtocol(error, line.label);
      }
      yield 0;
    }
  }

  /** @param toShare converts the trials so far to the share of the whole comparison that is done */
  private *follow<Result>(work: Work<Result>, toShare: (trials: number) => number): Steps<Result> {
    let trials = 0;
    let resumedAt = performance.now();
    for (let step = work.next(); ; step = work.next()) {
      const ms = performance.now() - resumedAt;
      if (step.done || ms >= YIELD_INTERVAL_MS) this.spentMs += ms;
      if (step.done) return step.value;
      trials += step.value;
      if (ms < YIELD_INTERVAL_MS) continue;
      const progress = this.report(toShare(trials));
      const restoreInspections = saveInspections();
      yield progress;
      restoreInspections();
      resumedAt = performance.now();
    }
  }

  private report(share: number): CompareProgress {
    const { secondsLeft } = this;
    return {
      done: Math.min(100, 100 * share),
      of: 100,
      unit: '%',
      ...(share === 0 && secondsLeft && { secondsLeft }),
    };
  }

  /** Plans a few points of a large grid by themselves, since planning all of them may take minutes. */
  private forecast(): void {
    this.hasForecast = true;
    const axes = Object.entries(this.grid);
    const points = axes.reduce((product, [, values]) => product * values.length, 1);
    if (points < FORECAST.leastPoints) return;
    const settings = { ...this.settings, limits: { ...this.settings.limits, steps: FORECAST.searchSteps } };
    const costs = FORECAST_POSITIONS.flatMap((position) => {
      const point = axes.map(([name, values]) => [name, [values[Math.floor(position * values.length)]]]);
      try {
        const lines = runMuted(() =>
          drain(planLines(this.protocols, Object.fromEntries(point), settings, () => {})),
        );
        const efforts = runMuted(() =>
          lines.map((line) => estimateEffort(line, FORECAST.budgetMs / lines.length)),
        );
        return efforts.reduce((sum, { ms }) => sum + ms, 0);
      } catch {
        // The point may have too many faulty nodes. Any mistake is reported when the whole grid is planned.
        return [];
      }
    });
    if (costs.length === 0) return;
    this.secondsLeft = (points * costs.reduce((sum, ms) => sum + ms)) / costs.length / 1000;
    if (this.secondsLeft >= 2 * LONG_JOB_SECONDS) this.warn(this.secondsLeft);
  }
}
