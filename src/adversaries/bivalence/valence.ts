import type { ConfigurationGraph } from './configuration-graph.js';
import type { Configuration } from './configurations.js';

/** What can still be decided: nothing, only 0, only 1, or both. */
export type Valence = 'none' | '0' | '1' | 'both';

/** The valence of each configuration of a graph: backwards from those in which somebody has decided. */
export function computeValences({ all, places, edges }: ConfigurationGraph): Valence[] {
  const before: number[][] = places.map(() => []);
  for (const [from, out] of edges.entries()) for (const { to } of out) before[to]?.push(from);
  const decides = (place: Configuration, value: number) =>
    place.locals.some((_, node) => all.decisions(place, node).includes(value));
  const [toZero, toOne] = [0, 1].map((value) => {
    const found = new Set([...places.keys()].filter((at) => decides(places[at] as Configuration, value)));
    // The set grows while it is walked through.
    for (const at of found) for (const from of before[at] as number[]) found.add(from);
    return found;
  });
  return places.map((_, at) => {
    if (toZero?.has(at)) return toOne?.has(at) ? 'both' : '0';
    return toOne?.has(at) ? '1' : 'none';
  });
}
