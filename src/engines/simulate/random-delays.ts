import type { RandomDelay } from '../../model/network.js';
import { exp } from '../../stats/stdlib/special-functions.js';
import { drawFrom, type Seed, type StreamState, trialStreams } from './random-streams.js';
import { certain, pointDistance, resolveEdgePoint } from './ziggurat.js';

/** Draws a delay in ms. The simulation loop inlines the same computation for messages, and the two must agree. */
export function drawDelay(delay: RandomDelay, stream: StreamState): number {
  switch (delay.law) {
    case 'uniform':
      return delay.low + (delay.high - delay.low) * drawFrom(stream);
    case 'exponential':
      return delay.mean * drawExponential(stream);
    case 'pareto':
      // Its logarithm is exponential.
      return delay.least * exp(drawExponential(stream) * (1 / delay.shape));
  }
}

/** Draws an exponential variate with mean 1. See `ziggurat.ts`. */
function drawExponential(stream: StreamState): number {
  for (;;) {
    const bits = drawFrom(stream) * 2 ** 32;
    const [layer, point] = [bits & 255, bits >>> 8];
    const drawn = (pointDistance[layer] as number) * point;
    if (point < (certain[layer] as number)) return drawn;
    const closer = resolveEdgePoint(layer, drawn, drawFrom(stream));
    if (closer >= 0) return closer;
  }
}

/**
 * Returns a source of common random numbers for runs that are compared. A node's k-th random timer gets the same delay
 * in every run, whatever the other nodes do.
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
