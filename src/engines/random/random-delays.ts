/*
 * Draws the delays of messages and timers from their distributions, using a stream of `random-streams.ts`. A delay has
 * a fixed part and a random one, which the simulator adds to the time separately: `uniform(2, 5)` is 2 ms plus a draw
 * between 0 and 3 ms.
 */

import type { Delay, RandomDelay } from '../../model/network.js';
import { exp, ln } from '../../stats/stdlib/special-functions.js';
import { createStream, drawFrom, type Seed, type StreamState, trialStreams } from './random-streams.js';

/** Draws a delay in ms. */
export function drawDelay(delay: Delay, stream: StreamState): number {
  return getFixedPart(delay) + drawRandomPart(delay, stream);
}

/** Returns the part of a delay that is not drawn, in ms. */
export function getFixedPart(delay: Delay): number {
  if (delay.law === 'constant') return delay.delay;
  return delay.law === 'uniform' ? delay.low : 0;
}

/** Draws what a delay adds to its fixed part, in ms. */
export function drawRandomPart(delay: Delay, stream: StreamState): number {
  switch (delay.law) {
    case 'constant':
      return 0;
    case 'uniform':
      return (delay.high - delay.low) * drawFrom(stream);
    case 'exponential':
      return delay.mean * drawExponential(stream);
    case 'pareto':
      // The logarithm of a Pareto variate is exponential.
      return delay.least * exp(drawExponential(stream) * (1 / delay.shape));
  }
}

/**
 * Returns a source of common random numbers for runs that are compared. A node's k-th random timer gets the same delay
 * in every run, whatever the other nodes do.
 */
export function createPairedDelays(seed: Seed): (node: number, delay: RandomDelay) => number {
  const nodes: { readonly stream: ReturnType<typeof trialStreams>; set: number }[] = [];
  const state = createStream();
  return (node, delay) => {
    nodes[node] ??= { stream: trialStreams(seed, node), set: 0 };
    const own = nodes[node];
    own.stream(own.set++, state);
    return drawDelay(delay, state);
  };
}

/*
 * Exponential variates by the ziggurat method (G. Marsaglia and W. W. Tsang, "The ziggurat method for generating random
 * variables", Journal of Statistical Software 5, 2000). The area under e^−x is covered by 256 layers of equal area. A
 * random point in a random layer nearly always lies under the curve, which takes a multiplication and a comparison
 * instead of a logarithm. One point in ninety is near the edge and needs an exact test.
 *
 * `ln` and `exp` are pure JavaScript implementations, so every platform draws the same numbers.
 */
const LAYERS = 256;
/** Where the bottom layer's rectangle ends, and the area of each layer, for 256 of them. */
const TAIL = 7.69711747013105;
const AREA = 0.003949659822581557;
/** 24 bits of a draw choose a point in a layer, and the other 8 choose the layer. */
const POINTS = 2 ** 24;

/** The right end of each layer's rectangle, from the bottom (0, which stands for the tail too) to the top. */
const ends = computeLayerEnds();
const heights = ends.map((x) => exp(-x));

/** In layer i, point k lies at `pointDistance[i] * k`, and under the curve for certain if k < `certain[i]`. */
export const pointDistance = ends.map((x) => x / POINTS);
export const certain = Uint32Array.from(ends, (x, i) => ((ends[i + 1] as number) / x) * POINTS);

function computeLayerEnds(): Float64Array {
  const x = new Float64Array(LAYERS + 1);
  x[0] = AREA * exp(TAIL);
  x[1] = TAIL;
  for (let i = 2; i < LAYERS; i++) {
    const below = x[i - 1] as number;
    x[i] = -ln(exp(-below) + AREA / below);
  }
  return x;
}

/** Draws an exponential variate with mean 1. */
function drawExponential(stream: StreamState): number {
  for (;;) {
    const bits = drawFrom(stream) * 2 ** 32;
    const layer = bits & (LAYERS - 1);
    const point = bits >>> 8;
    const x = (pointDistance[layer] as number) * point;
    if (point < (certain[layer] as number)) return x;
    const resolved = resolveEdgePoint(layer, x, drawFrom(stream));
    if (resolved >= 0) return resolved;
  }
}

/**
 * Tests a point near the edge of its layer. Returns the variate, or −1 if the point is rejected.
 *
 * @param u another uniform number in [0, 1)
 */
export function resolveEdgePoint(layer: number, x: number, u: number): number {
  if (layer === 0) return TAIL - ln(1 - u);
  const low = heights[layer] as number;
  const high = heights[layer + 1] as number;
  return low + u * (high - low) < exp(-x) ? x : -1;
}
