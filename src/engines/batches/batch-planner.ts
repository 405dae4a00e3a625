/*
 * Splits ranges of trials into batches, estimates their duration, and adds up their results. A *driver*
 * (`sync-driver.ts`, or `src/parallel/async-driver.node.ts`) decides the size of each batch and where it runs; neither
 * affects the sums. A *point* is one combination of the parameters of a sweep. A plain sample has a single point.
 *
 * Results may arrive in any order, but are added in trial order. If trials 0 to 99 are split into the batches 0 to 39
 * and 40 to 99, and the second finishes first, its result waits in `early` until that of the first has been added.
 */

/** Consecutive trials of one point of a sweep. */
export interface TrialRange {
  readonly point: number;
  readonly from: number;
  readonly trials: number;
}

/** A slice of one of a planner's ranges. */
export interface Batch extends TrialRange {
  /** The position of that range. */
  readonly index: number;
}

/** The result of some consecutive trials. */
export interface BatchResult<Result> {
  readonly from: number;
  readonly trials: number;
  readonly result: Result;
}

export class BatchPlanner<Result> {
  /** For each range, the sum of its trials up to the first unfinished one. Absent if that is the first trial. */
  readonly sums: Result[] = [];
  readonly total: number;
  /** The number of finished trials. */
  done = 0;
  /** The number of leading ranges that are complete. */
  completeRanges = 0;

  private readonly add: (a: Result, b: Result) => Result;
  /** For each range: the first trial not in its sum, its end, and the results that arrived early, by first trial. */
  private readonly progress: { next: number; end: number; early: Map<number, BatchResult<Result>> }[];
  /** The trials that have not been handed out, last first. */
  private readonly unassigned: Batch[];
  /** The ms per trial of the latest timed batches. */
  private timings: number[] = [];

  /** @param stored results from a checkpoint, for a point. They may overlap each other or exceed the range. */
  constructor(
    ranges: readonly TrialRange[],
    add: (a: Result, b: Result) => Result,
    stored: (point: number) => readonly BatchResult<Result>[] = () => [],
  ) {
    this.add = add;
    this.total = ranges.reduce((sum, { trials }) => sum + trials, 0);
    this.progress = ranges.map(({ from, trials }) => ({ next: from, end: from + trials, early: new Map() }));
    const gaps: Batch[] = [];
    for (const [index, { point, from, trials }] of ranges.entries()) {
      let next = from;
      for (const batch of stored(point).toSorted((a, b) => a.from - b.from)) {
        if (batch.from < next || batch.from + batch.trials > from + trials) continue;
        gaps.push({ index, point, from: next, trials: batch.from - next });
        this.complete({ index, point, from: batch.from, trials: batch.trials }, batch.result);
        next = batch.from + batch.trials;
      }
      gaps.push({ index, point, from: next, trials: from + trials - next });
    }
    this.unassigned = gaps.filter(({ trials }) => trials > 0).reverse();
  }

  /** Hands out the next batch of up to `size` trials, rounded up. Returns undefined if none are left. */
  nextBatch(size: number): Batch | undefined {
    const range = this.unassigned.pop();
    const trials = Math.max(1, Math.ceil(size));
    if (range === undefined || range.trials <= trials) return range;
    this.unassigned.push({ ...range, from: range.from + trials, trials: range.trials - trials });
    return { ...range, trials };
  }

  /** Records the result of a batch. Each batch must be completed once. */
  complete({ index, from, trials }: Batch, result: Result): void {
    const range = this.progress[index] as (typeof this.progress)[number];
    range.early.set(from, { from, trials, result });
    for (let next = range.early.get(range.next); next !== undefined; next = range.early.get(range.next)) {
      range.early.delete(range.next);
      range.next += next.trials;
      this.sums[index] = index in this.sums ? this.add(this.sums[index] as Result, next.result) : next.result;
    }
    this.done += trials;
    const isComplete = (one: typeof range | undefined) => one !== undefined && one.next === one.end;
    while (isComplete(this.progress[this.completeRanges])) this.completeRanges++;
  }

  recordDuration({ trials }: Batch, ms: number): void {
    this.timings = [...this.timings.slice(-2), ms / trials];
  }

  /** The estimated ms per trial, or 0 if unknown. It is the best of three, so one stalled batch does not shrink the next ones. */
  get msPerTrial(): number {
    return this.timings.length === 0 ? 0 : Math.min(...this.timings);
  }
}
