/*
 * Makes random choices from the numbered streams of a seed (`random-streams.ts`), which are the same on every platform.
 * The searches and the assignments' checks use it. `fuzz` restarts it at stream n for untimed run n, so that the run
 * does not depend on earlier ones.
 */

import type { Toss } from '../../model/event.js';
import type { Delay } from '../../model/network.js';
import { drawDelay } from './random-delays.js';
import { createStream, drawFrom, type Seed, type StreamState, trialStreams } from './random-streams.js';

const UNIT_EXPONENTIAL = { law: 'exponential', mean: 1 } as const;

export class Random {
  private readonly state: StreamState = createStream();
  private readonly streams: ReturnType<typeof trialStreams>;

  /** @param purpose separates the streams that one seed gives to different users */
  constructor(seed: Seed, purpose = 0) {
    this.streams = trialStreams(seed, purpose);
    this.restart(0);
  }

  /** Goes to the start of a stream. */
  restart(stream: number): this {
    this.streams(stream, this.state);
    return this;
  }

  fraction(): number {
    return drawFrom(this.state);
  }

  chance(probability: number): boolean {
    return probability > 0 && drawFrom(this.state) < probability;
  }

  below(count: number): number {
    return Math.floor(drawFrom(this.state) * count);
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }

  /** An exponential variate with mean 1. */
  exponential(): number {
    return drawDelay(UNIT_EXPONENTIAL, this.state);
  }

  delay(delay: number | Delay): number {
    if (typeof delay === 'number') return delay;
    return delay.law === 'constant' ? delay.delay : drawDelay(delay, this.state);
  }

  /** The outcome of a toss, with its real probabilities. */
  face({ sides, chance }: Toss): number {
    return chance === undefined ? this.below(sides) : Number(this.chance(chance));
  }
}
