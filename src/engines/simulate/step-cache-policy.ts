/** The hit rate is first reviewed after this many misses. The interval then doubles each time. */
const FIRST_REVIEW = 1024;

/**
 * Decides whether caching steps is worthwhile. In most protocols steps repeat, and the miss rate falls. With growing
 * terms, logical clocks or logs they do not, and caching is slower than calling the handlers. If the miss rate is high
 * and barely falling, caching pauses. It is retried later, because a system with many nodes takes long to warm up.
 */
export class StepCachePolicy {
  /** The current period: its first event, its misses so far, and the number of misses that ends it. */
  private from = 0;
  private misses = 0;
  private missLimit = FIRST_REVIEW;
  /** The miss rate of the previous period. */
  private missRate = 1;
  /** The length of the next pause, as a multiple of the preceding period. */
  private pause = 32;

  /** Returns whether to cache in the next trial. `events` is the total number of events so far. */
  beginTrial(events: number): boolean {
    if (events < this.from) return false;
    // A pause ends in the middle of a trial, but the period after it begins with the next one.
    if (this.misses === 0) this.from = events;
    return true;
  }

  /** Records a miss, and returns whether to keep caching. */
  recordMiss(events: number): boolean {
    if (++this.misses < this.missLimit) return true;
    const length = events - this.from;
    const missRate = this.misses / length;
    const isWorthwhile = missRate < 1 / 4 || missRate < 0.85 * this.missRate;
    this.missRate = missRate;
    this.misses = 0;
    this.missLimit = isWorthwhile ? 2 * this.missLimit : FIRST_REVIEW;
    this.from = isWorthwhile ? events : events + this.pause * length;
    if (!isWorthwhile) this.pause *= 4;
    return isWorthwhile;
  }
}
