import type { RandomDelay } from '../../model/network.js';
import { drawDelay } from './random-delays.js';
import { type Seed, type StreamState, trialStreams } from './random-streams.js';

/**
 * Draws random delays for one of several runs that are compared: in each of them the first such timer of a node runs as long, the
 * second one, and so on, whatever the other nodes do.
 */
export function createPairedDelays(seed: Seed): (node: number, delay: RandomDelay) => number {
  const nodes: { readonly stream: ReturnType<typeof trialStreams>; set: number }[] = [];
  const state: StreamState = { s0: 0, s1: 0, s2: 0, c: 1 };
  return (node, delay) => {
    nodes[node] ??= { stream: trialStreams(seed, node), set: 0 };
    const own = nodes[node];
    own.stream(own.set++, state);
    return drawDelay(delay, state);
  };
}
