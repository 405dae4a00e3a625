/*
 * Tells the loops of a search when to pause for a progress report, and when to stop. The loops are generators, and a
 * pause is a `yield`. It does not affect the result, so only the time limit makes a search depend on the speed of the
 * machine.
 */

/** A search pauses after this many steps, or sooner if they take this long. */
const STEPS_PER_PAUSE = 2_000;
const MS_PER_PAUSE = 20;

/** Reading the clock takes about as long as a cached step. */
const STEPS_PER_READING = 16;

/** The share of the time limit that a search leaves for shrinking, once it has a witness. */
const SHRINKING_SHARE = 0.25;

export class Pacer {
  /** Why the work must end now, or null. */
  stop: 'seconds' | 'interrupted' | null = null;
  readonly seconds: number;
  private readonly started = performance.now();
  private share = 1;
  private steps = 0;
  private readAt = 0;
  private pausedAt = this.started;

  constructor(seconds = Number.POSITIVE_INFINITY) {
    this.seconds = seconds;
  }

  /** Counts a step after which the caller cannot pause. */
  count(): void {
    this.steps += 1;
  }

  /** Counts a step. Returns true if the caller should pause. */
  tick(): boolean {
    if (++this.steps < this.readAt) return false;
    const now = this.readClock();
    const isDue = this.steps >= STEPS_PER_PAUSE || now - this.pausedAt >= MS_PER_PAUSE;
    if (isDue) {
      this.steps = 0;
      this.pausedAt = now;
    }
    this.readAt = this.steps + STEPS_PER_READING;
    return isDue;
  }

  /** Reads the clock, and says whether the work must end. */
  mustStop(): boolean {
    this.readClock();
    return this.stop !== null;
  }

  reserveTimeForShrinking(): void {
    this.share = 1 - SHRINKING_SHARE;
  }

  /** Whatever ended the search, its witnesses may be shrunk in the time that is left. */
  beginShrinking(): void {
    this.share = 1;
    this.stop = null;
  }

  private readClock(): number {
    const now = performance.now();
    if (now - this.started >= 1000 * this.seconds * this.share) this.stop ??= 'seconds';
    return now;
  }
}

/** Work that pauses when a {@link Pacer} says so. It yields the number of steps that it has taken. */
export type Paced<Result> = Generator<number, Result, undefined>;

/** Runs each stretch of some work inside `scope`, which must not stay open during a pause. */
export function* resumeWithin<Result>(
  scope: <Step>(resume: () => Step) => Step,
  work: Paced<Result>,
): Paced<Result> {
  for (;;) {
    const step = scope(() => work.next());
    if (step.done) return step.value;
    yield step.value;
  }
}
