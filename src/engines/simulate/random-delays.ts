import type { RandomDelay } from '../../model/network.js';
import { exp } from '../../stats/stdlib/special-functions.js';
import { drawFrom, type StreamState } from './random-streams.js';
import { certain, pointDistance, resolveEdgePoint } from './ziggurat.js';

/**
 * Draws a random delay, in ms, from a stream. The simulation draws the delays of messages in its own loop, for speed; both
 * draw the same from the same stream.
 */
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

/** With mean 1, by the ziggurat of exponential.ts. */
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
