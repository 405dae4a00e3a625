import type { Configuration, Configurations } from './configurations.js';
import { findViolation, type Violation } from './safety-conditions.js';

export interface Edge {
  readonly event: number;
  readonly to: number;
}

/** The configurations that can be reached from the first one, by their numbers. */
export interface ConfigurationGraph {
  readonly all: Configurations;
  readonly places: readonly Configuration[];
  readonly edges: readonly (readonly Edge[])[];
  /** The events that lead to a place, as few as there can be. */
  readonly wayTo: (place: number) => number[];
  /** Whether these are all. */
  readonly isComplete: boolean;
  /** The first place where agreement or validity is broken. */
  readonly wrong: (Violation & { readonly place: number }) | null;
}

/**
 * Looks at one configuration after the other, in order of their distance.
 *
 * @param most how many there may be
 * @param crashed a node that has crashed before it did anything
 */
export function buildConfigurationGraph(
  all: Configurations,
  most: number,
  crashed: number | null = null,
): ConfigurationGraph {
  const places = [all.without(all.first(), crashed)];
  const found = new Map([[all.key(places[0] as Configuration), 0]]);
  const foundBy = [{ from: -1, event: -1 }];
  const edges: Edge[][] = [];
  const wayTo = (place: number): number[] => {
    const way: number[] = [];
    for (let at = place; at > 0; at = foundBy[at]?.from as number) way.push(foundBy[at]?.event as number);
    return way.reverse();
  };
  for (const [at, place] of places.entries()) {
    const wrong = findViolation(all, place);
    if (wrong) return { all, places, edges, wayTo, isComplete: false, wrong: { ...wrong, place: at } };
    if (places.length > most) return { all, places, edges, wayTo, isComplete: false, wrong: null };
    edges.push(
      all.possible(place).map((event) => {
        const next = all.without(all.after(place, event), crashed);
        const key = all.key(next);
        const known = found.get(key);
        if (known !== undefined) return { event, to: known };
        found.set(key, places.length);
        foundBy.push({ from: at, event });
        return { event, to: places.push(next) - 1 };
      }),
    );
  }
  return { all, places, edges, wayTo, isComplete: true, wrong: null };
}
