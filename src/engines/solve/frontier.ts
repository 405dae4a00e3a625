import { add, type Polynomial } from './algebra/polynomial.js';
import { type Configuration, configurationKey } from './configuration.js';
import { chargeWork } from './work-limit.js';

/** A configuration, and the probability that a run passes through it. */
export interface Weighted {
  readonly configuration: Configuration;
  weight: Polynomial;
  /** `weight` as a float, evaluated at the system's own rates. */
  estimate: number;
  /** The largest number of random choices on any path to this configuration. */
  draws: number;
}

/**
 * A priority queue of configurations that are reached but not yet expanded. Equal ones are merged by adding their
 * probabilities.
 *
 * They are ordered by the time of their next event, and then by the number of events due at that time, most first. That
 * way nearly all predecessors of a configuration are expanded before it.
 */
export class Frontier {
  /** Indexed by time, then by the number of events due at that time, then by key. */
  private readonly waiting = new Map<number, Map<string, Weighted>[]>();
  /** The keys of `waiting`, in descending order. */
  private readonly times: number[] = [];
  /** One iterator for each level: a new one would scan all deleted entries again, which takes quadratic time. */
  private readonly cursors = new WeakMap<object, Iterator<[string, Weighted], undefined>>();
  private peakSize = 0;
  size = 0;

  add({ configuration, weight, estimate, draws }: Weighted): void {
    const time = configuration.dues[0] as number;
    const due = configuration.dues.filter((other) => other === time).length;
    const levels = this.levelsAt(time);
    levels[due] ??= new Map();
    const key = configurationKey(configuration);
    const known = levels[due].get(key);
    if (known === undefined) {
      levels[due].set(key, { configuration, weight, estimate, draws });
      this.size++;
      if (this.size > this.peakSize) {
        // Memory that stays in use is charged on top of the time.
        this.peakSize = this.size;
        chargeWork(80 + 2 * (configuration.locals.length + configuration.items.length + weight.terms.size));
      }
    } else {
      known.weight = add(known.weight, weight);
      known.estimate += estimate;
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

  /** Removes and returns the first configuration, or undefined if the queue is empty. */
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

  *all(): Generator<Weighted> {
    for (const levels of this.waiting.values()) for (const level of levels) yield* level?.values() ?? [];
  }
}
