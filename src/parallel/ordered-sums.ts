import type { Stretch } from '../engines/batches/batch-planner.js';
import { addCounts, type Counts } from '../engines/simulate/sample.js';

/** The counts of each stretch so far. Its parts may come in any order, but are added in that of their trials. */
export class Sums {
  /** Where a stretch was not counted to its end: of its first trials, or undefined. */
  readonly ofStretches: Counts[] = [];
  /** How many trials are still to be counted. */
  left: number;
  readonly total: number;
  private readonly from: readonly number[];
  /** Parts that came before another one, by their first trial. */
  private readonly early: readonly Map<number, Counts>[];

  constructor(stretches: readonly Stretch[]) {
    this.from = stretches.map(({ from }) => from);
    this.early = stretches.map(() => new Map());
    this.total = this.left = stretches.reduce((sum, { trials }) => sum + trials, 0);
  }

  take(index: number, from: number, counts: Counts): void {
    const early = this.early[index] as Map<number, Counts>;
    early.set(from, counts);
    for (;;) {
      const sum = this.ofStretches[index];
      const at = (this.from[index] as number) + (sum?.trials ?? 0);
      const next = early.get(at);
      if (next === undefined) break;
      early.delete(at);
      this.ofStretches[index] = sum === undefined ? next : addCounts(sum, next);
    }
    this.left -= counts.trials;
  }
}
