import type { ConfigurationGraph } from './configuration-graph.js';
import type { Configuration } from './configurations.js';

/** The values that can still be decided in a configuration. */
export type Valence = 'none' | '0' | '1' | 'both';

/** Computes each configuration's valence by searching backwards from the decided ones. */
export function computeValences({ all, tree, edges }: ConfigurationGraph): Valence[] {
  const { states } = tree;
  const before: number[][] = states.map(() => []);
  for (const [from, out] of edges.entries()) for (const { to } of out) before[to]?.push(from);
  const decides = (state: Configuration, value: number) =>
    state.locals.some((_, node) => all.decisions(state, node).includes(value));
  const [toZero, toOne] = [0, 1].map((value) => {
    const found = new Set([...states.keys()].filter((at) => decides(states[at] as Configuration, value)));
    // The set grows during iteration.
    for (const at of found) for (const from of before[at] as number[]) found.add(from);
    return found;
  });
  return states.map((_, at) => {
    if (toZero?.has(at)) return toOne?.has(at) ? 'both' : '0';
    return toOne?.has(at) ? '1' : 'none';
  });
}
