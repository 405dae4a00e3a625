/*
 * Decides whether `sample` and `fuzz` cache their steps, which affects only speed. In most protocols steps repeat, and
 * the miss rate falls. With growing terms, logical clocks or logs they do not, and caching is slower than calling the
 * handlers. If the miss rate is high and barely falling, caching pauses. It is retried after ever longer pauses,
 * because a system with many nodes takes long to warm up.
 */

/** The miss rate is first reviewed after this many misses. The interval then doubles each time. */
const FIRST_REVIEW = 1024;

/** A cache whose miss rate falls below this fraction of the previous one is still warming up. */
const WARMING_UP = 0.85;

/** A miss that takes this long is dominated by its handler, as when every call crosses into a sandbox. */
const SLOW_MISS_MS = 0.04;

export class CachePolicy {
  private readonly maxMissRate: number;
  /** The steps and misses since the last review, and the number of misses that triggers the next. */
  private steps = 0;
  private misses = 0;
  private missLimit = FIRST_REVIEW;
  /** The lowest time per miss since the last review. The minimum is immune to stalls of a busy machine. */
  private msPerMiss = Number.POSITIVE_INFINITY;
  private previousMissRate = 1;
  /** The remaining steps of the current pause. */
  private pauseLeft = 0;
  /** The length of the next pause, as a multiple of the period that precedes it. */
  private pauseFactor = 32;

  /** @param maxMissRate the miss rate at which the cache saves as much time as it costs */
  constructor(maxMissRate: number) {
    this.maxMissRate = maxMissRate;
  }

  get isCaching(): boolean {
    return this.pauseLeft <= 0;
  }

  /**
   * Records some steps, of which `misses` were not in the cache.
   *
   * @param ms how long they took, if the caller has timed them
   */
  record(steps: number, misses: number, ms = 0): void {
    if (!this.isCaching) {
      this.pauseLeft -= steps;
      return;
    }
    this.steps += steps;
    this.misses += misses;
    if (misses > 0) this.msPerMiss = Math.min(this.msPerMiss, ms / misses);
    if (this.misses >= this.missLimit) this.review();
  }

  private review(): void {
    const missRate = this.misses / this.steps;
    const isWorthwhile =
      missRate < this.maxMissRate ||
      missRate < WARMING_UP * this.previousMissRate ||
      this.msPerMiss >= SLOW_MISS_MS;
    if (isWorthwhile) {
      this.missLimit *= 2;
    } else {
      this.missLimit = FIRST_REVIEW;
      this.pauseLeft = this.pauseFactor * this.steps;
      this.pauseFactor *= 4;
    }
    this.previousMissRate = missRate;
    this.steps = 0;
    this.misses = 0;
    this.msPerMiss = Number.POSITIVE_INFINITY;
  }
}
