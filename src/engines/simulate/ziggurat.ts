import { exp, ln } from '../../stats/stdlib/special-functions.js';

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
