/*
 * Estimates the time that a simulation still needs. The points of a sweep can differ in cost by orders of magnitude, so the recent
 * pace is not enough: pilot runs measure some of the points ahead. A pilot's results are discarded, so timing affects only the estimate.
 */
import type { TrialRange } from './batch-planner.js';
import type { BatchProgress } from './sync-driver.js';

/** The time that a range of trials is expected to take on one thread, and that of its point's later stages. */
export interface RangeCost {
  readonly ms: number;
  readonly laterMs: number;
}

/**
 * Measures a range by simulating up to `maxTrials` of its trials. Returns null if one fails.
 *
 * @param represented the number of ranges that the result stands for, which determines how much time it is worth
 */
export type Pilot = (range: TrialRange, represented: number, maxTrials: number) => RangeCost | null;

/** A shorter job gets neither pilots nor an estimate. */
const ESTIMATE_AFTER_MS = 500;
/** By this time the code is optimized, and the estimate is good enough to print. */
export const SETTLED_AFTER_MS = 1200;
/** The first trials of a point are audited, and can take a hundred times as long as the others. */
export const SLOW_TRIALS = 2;

/** The share of a job's time that pilots may add. */
export const PILOT_SHARE = 0.02;
const MAX_PILOTS = 32;
/** Its multiples spread evenly over a grid, without falling into step with an axis. */
const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/** The pace is measured over one to two periods of this length, or of a tenth of the time so far if that is longer. */
const PERIOD_MS = 400;

/** Whether another pilot is affordable. Pilots also leave half of the time so far to the job, so that its progress shows. */
export const canAffordPilot = (pilotMs: number, workMs: number, jobMs: number): boolean =>
  pilotMs < Math.min(workMs, PILOT_SHARE * jobMs);

/** The progress after some time of simulating. */
interface Mark extends BatchProgress {
  readonly ms: number;
}

/** The forecast for ranges of trials that are simulated in order. */
export class TimeForecast {
  private readonly ranges: readonly TrialRange[];
  private readonly pilot: Pilot;
  private readonly earlierMs: number;
  private readonly hasLaterStages: boolean;
  /** For each range and for the end, the number of trials before it. */
  private readonly trialsBefore: number[] = [0];
  /** The positions of the ranges that may still get a pilot, and the results of the others, by position. */
  private unmeasured: number[];
  private readonly measured: (RangeCost & { readonly position: number })[] = [];
  private pilotMs = 0;
  /** The pace is that from `baseline` to `latest`. After each period, the baseline moves up to `next`. */
  private latest: Mark = { done: 0, doneHere: 0, of: 0, stretches: 0, ms: 0 };
  private baseline = this.latest;
  private next = this.latest;

  /** @param earlierMs the time that the job has already taken */
  constructor(ranges: readonly TrialRange[], pilot: Pilot, earlierMs: number, hasLaterStages: boolean) {
    this.ranges = ranges;
    this.pilot = pilot;
    this.earlierMs = earlierMs;
    this.hasLaterStages = hasLaterStages;
    for (const [i, { trials }] of ranges.entries())
      this.trialsBefore.push((this.trialsBefore[i] as number) + trials);
    // The last point is usually the largest.
    const positions = new Set([ranges.length - 1]);
    for (let i = 1; positions.size < Math.min(MAX_PILOTS, ranges.length); i++)
      positions.add(Math.floor(((i * GOLDEN_RATIO) % 1) * ranges.length));
    this.unmeasured = [...positions];
  }

  /** The time that the job has taken, without its pauses. */
  get elapsedMs(): number {
    return this.earlierMs + this.latest.ms + this.pilotMs;
  }

  /** Whether the slow start no longer distorts the estimate. */
  get isSettled(): boolean {
    const { baseline, latest } = this;
    const isWarm = baseline.done >= SLOW_TRIALS && latest.ms - baseline.ms >= PERIOD_MS;
    return isWarm && this.elapsedMs >= SETTLED_AFTER_MS;
  }

  /** Records the progress after a further `ms`, and runs a pilot if one is due. Returns the seconds left, unless it is too early. */
  update(progress: BatchProgress, ms: number): number | undefined {
    const latest = { ...progress, ms: this.latest.ms + ms };
    const isPeriodOver = latest.ms - this.next.ms >= Math.max(PERIOD_MS, latest.ms / 10);
    if (isPeriodOver || this.baseline.done < SLOW_TRIALS) [this.baseline, this.next] = [this.next, latest];
    this.latest = latest;
    if (this.elapsedMs < ESTIMATE_AFTER_MS || latest.done === latest.of) return undefined;
    if (!this.hasLaterStages) this.unmeasured = this.unmeasured.filter((one) => one > latest.stretches);
    if (this.pilotMs === 0 || canAffordPilot(this.pilotMs, latest.ms, this.estimateMs())) this.runPilot();
    return this.estimateMs() / 1000;
  }

  /** Sums the cost of the remaining ranges. Between those that are measured, the cost of a trial changes evenly. */
  private estimateMs(): number {
    const { latest, baseline, measured } = this;
    const findStart = (position: number): number => this.trialsBefore[position] as number;
    const trials = latest.done - baseline.done;
    const threads = trials / Math.max(1, latest.doneHere - baseline.doneHere);
    // A pace that includes earlier points says less about the current one than its pilot does.
    const current = latest.stretches + (baseline.stretches === latest.stretches ? 1 : 0);
    let msPerTrial = (latest.ms - baseline.ms) / trials;
    let reached = Math.max(latest.done, findStart(current));
    let sum = (reached - latest.done) * msPerTrial;
    for (const { position, ms } of measured) {
      const [start, end] = [findStart(position), findStart(position + 1)];
      if (end <= reached) continue;
      const own = ms / threads / (end - start);
      sum += (Math.max(0, start - reached) * (msPerTrial + own)) / 2 + (end - Math.max(start, reached)) * own;
      [reached, msPerTrial] = [end, own];
    }
    const laterMs = measured.reduce((total, one) => total + one.laterMs / measured.length, 0);
    return sum + (latest.of - reached) * msPerTrial + (laterMs * this.ranges.length) / threads;
  }

  private runPilot(): void {
    const maxTrials = Math.floor(PILOT_SHARE * this.latest.of);
    const position = this.unmeasured.shift();
    if (position === undefined || maxTrials <= SLOW_TRIALS) return;
    const started = performance.now();
    const represented = (this.ranges.length - this.latest.stretches) / 2;
    const cost = this.pilot(this.ranges[position] as TrialRange, represented, maxTrials);
    if (cost !== null) this.measured.push({ ...cost, position });
    this.measured.sort((a, b) => a.position - b.position);
    this.pilotMs += performance.now() - started;
  }
}
