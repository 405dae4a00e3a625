/** Whether steps recur is decided after so many new ones, and then after twice as many each time. */
const FIRST_LOOK = 1024;

/**
 * Decides whether it pays to remember the steps of a simulation. Most protocols repeat their steps, so the more are
 * remembered, the fewer are new. But terms, logical clocks and logs keep growing: to remember such steps takes longer
 * than to call the handlers. So where many steps are new, and hardly fewer than before, none are remembered for a
 * while. Then it tries again, since with many nodes it takes long until most steps are known.
 */
export class StepCachePolicy {
  /** The present period: the event at which it began, how many steps were new since, and how many end it. */
  private from = 0;
  private misses = 0;
  private enough = FIRST_LOOK;
  /** The share of new steps in the last period. */
  private share = 1;
  /** The length of the next pause, in lengths of the period before it. */
  private pause = 32;

  /** Called before each trial, with the number of events so far: whether to remember, as no pause is under way. */
  begins(events: number): boolean {
    if (events < this.from) return false;
    // A pause ends in the middle of a trial, but the period after it begins with the next one.
    if (this.misses === 0) this.from = events;
    return true;
  }

  /** Called for each new step, with the number of events so far: whether to go on remembering. */
  isLikely(events: number): boolean {
    if (++this.misses < this.enough) return true;
    const length = events - this.from;
    const share = this.misses / length;
    const isLikely = share < 1 / 4 || share < 0.85 * this.share;
    this.share = share;
    this.misses = 0;
    this.enough = isLikely ? 2 * this.enough : FIRST_LOOK;
    this.from = isLikely ? events : events + this.pause * length;
    if (!isLikely) this.pause *= 4;
    return isLikely;
  }
}
