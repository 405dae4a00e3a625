/*
 * Keeps the beginnings of timed runs that have reached something new (see `situation.ts`), so that `timed-runner.ts`
 * can continue them differently, as Go-Explore does. An attack that takes several views is too unlikely to be drawn at
 * once, but each of its views is not.
 *
 * No state is saved. Each epoch of a run (see `plan.ts`) draws from a numbered random stream, so a beginning is just a
 * list of those numbers. Run 3 uses the streams 192, 193, 194, and so on. If run 7 draws the beginning [192, 193], it
 * repeats two epochs of run 3, and then goes on with a stream of its own, 450.
 */

import type { Random } from '../../random/random.js';
import type { Summary } from './situation.js';

/** The random stream of each epoch of a run. Another run repeats its beginning by using the first of these. */
export type Streams = readonly number[];

/** The beginning of a run, up to the end of an epoch. */
export interface Checkpoint extends Summary {
  readonly streams: Streams;
}

/** The checkpoints with one description. */
interface Entry {
  readonly hasDecision: boolean;
  readonly beginnings: Streams[];
  score: number;
  /** How many runs have come here, and how many have continued from here. */
  visits: number;
  picks: number;
}

const MAX_BEGINNINGS = 8;

/** A situation is familiar once this many runs have reached it. */
const FAMILIAR_VISITS = 4;

/** The share of runs that start afresh. The others continue from before a decision or after one, in equal parts. */
const FRESH_SHARE = 0.4;

export class Corpus {
  private readonly entries = new Map<string, Entry>();

  add({ description, hasDecision, score, streams }: Checkpoint, random: Random): void {
    const entry = this.entries.get(description) ?? {
      hasDecision,
      beginnings: [],
      score: Number.NEGATIVE_INFINITY,
      visits: 0,
      picks: 0,
    };
    this.entries.set(description, entry);
    entry.visits += 1;
    // A short beginning is cheaper to repeat.
    entry.score = Math.max(entry.score, score - streams.length);
    const { beginnings } = entry;
    if (beginnings.some((other) => other[0] === streams[0])) return;
    const index = beginnings.length < MAX_BEGINNINGS ? beginnings.length : random.below(MAX_BEGINNINGS);
    if (streams.length <= (beginnings[index] ?? streams).length) beginnings[index] = streams;
  }

  isFamiliar({ description }: Summary): boolean {
    return (this.entries.get(description)?.visits ?? 0) >= FAMILIAR_VISITS;
  }

  /** Returns the beginning for the next run, which is empty for a fresh one. It prefers high scores and untried entries. */
  draw(random: Random): Streams {
    if (random.chance(FRESH_SHARE)) return [];
    const isLate = random.chance(0.5);
    const entries = [...this.entries.values()].filter(({ hasDecision }) => hasDecision === isLate);
    const weights = entries.map(({ score, picks }) => 2 ** score / ((1 + picks) * (1 + picks)));
    let left = random.fraction() * weights.reduce((sum, weight) => sum + weight, 0);
    for (const [i, entry] of entries.entries()) {
      left -= weights[i] as number;
      if (left >= 0) continue;
      entry.picks += 1;
      return random.pick(entry.beginnings);
    }
    return [];
  }
}
