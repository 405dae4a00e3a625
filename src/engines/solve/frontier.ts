import { add, type Polynomial } from './algebra/polynomial.js';
import { type Configuration, configurationKey } from './configuration.js';
import { chargeWork } from './work-limit.js';

/** A configuration, and the probability that a run passes through it. */
export interface Weighted {
  readonly configuration: Configuration;
  weight: Polynomial;
  /** The same as a float, with the values that the unknowns have in the system. */
  likely: number;
  /** How often chance decided on the way here, at most. */
  draws: number;
}

/**
 * The configurations that were reached and not expanded yet. Equal ones are merged: their probabilities add up.
 *
 * They are taken in the order of their next event's time. Where that is equal, those with the most events due at that
 * time come first: then nearly all predecessors of a configuration are taken before it.
 */
export class Frontier {
  /** By time, then by how many events are due then, then by key. */
  private readonly waiting = new Map<number, Map<string, Weighted>[]>();
  /** The times, the latest first. */
  private readonly times: number[] = [];
  /** One iterator for each level: a new one would scan all deleted entries again, which takes quadratic time. */
  private readonly cursors = new WeakMap<object, Iterator<[string, Weighted], undefined>>();
  private peakSize = 0;
  size = 0;

  add({ configuration, weight, likely, draws }: Weighted): void {
    const time = configuration.dues[0] as number;
    const due = configuration.dues.filter((other) => other === time).length;
    const levels = this.levelsAt(time);
    levels[due] ??= new Map();
    const key = configurationKey(configuration);
    const known = levels[due].get(key);
    if (known === undefined) {
      levels[due].set(key, { configuration, weight, likely, draws });
      this.size++;
      if (this.size > this.peakSize) {
        // Memory that stays in use is charged on top of the time.
        this.peakSize = this.size;
        chargeWork(80 + 2 * (configuration.locals.length + configuration.items.length + weight.terms.size));
      }
    } else {
      known.weight = add(known.weight, weight);
      known.likely += likely;
      known.draws = Math.max(known.draws, draws);
    }
  }

  private levelsAt(time: number): Map<string, Weighted>[] {
    let levels = this.waiting.get(time);
    if (levels === undefined) {
      levels = [];
      this.waiting.set(time, levels);
      chargeWork(this.times.length / 16);
      const at = this.times.findIndex((other) => other < time);
      this.times.splice(at < 0 ? this.times.length : at, 0, time);
    }
    return levels;
  }

  /** Removes the first one and returns it; undefined where there is none. */
  take(): Weighted | undefined {
    for (;;) {
      const time = this.times.at(-1);
      if (time === undefined) return undefined;
      const levels = this.waiting.get(time) as Map<string, Weighted>[];
      while (levels.length > 0) {
        const level = levels.at(-1);
        if (level !== undefined && level.size > 0) {
          const cursor = this.cursors.get(level) ?? level.entries();
          this.cursors.set(level, cursor);
          const [key, first] = cursor.next().value as [string, Weighted];
          level.delete(key);
          this.size--;
          return first;
        }
        levels.pop();
      }
      this.waiting.delete(time);
      this.times.pop();
    }
  }

  /** All of them. */
  *all(): Generator<Weighted> {
    for (const levels of this.waiting.values()) for (const level of levels) yield* level?.values() ?? [];
  }
}
