import { expect, test } from 'vitest';
import { certain, pointDistance, resolveEdgePoint } from '../../../src/engines/random/random-delays.js';

/*
 * Computes the density of the ziggurat from its layers, instead of sampling it. The first draw picks one of 256
 * layers and one of 2^24 positions uniformly.
 */

const POINTS = 2 ** 24;

/** The probability that a second random number accepts a point of a layer. */
function passing(layer: number, x: number): number {
  let low = 0;
  let high = 1;
  for (let i = 0; i < 50; i++) {
    const u = (low + high) / 2;
    if (resolveEdgePoint(layer, x, u) >= 0) low = u;
    else high = u;
  }
  return low;
}

/** The density of the results of a single attempt, below the tail. */
function density(x: number): number {
  let sum = 0;
  for (let layer = 0; layer < 256; layer++) {
    const point = Math.floor(x / (pointDistance[layer] as number));
    if (point >= POINTS) continue;
    const share = point < (certain[layer] as number) ? 1 : layer === 0 ? 0 : passing(layer, x);
    sum += share / ((pointDistance[layer] as number) * POINTS * 256);
  }
  return sum;
}

const TAIL = (certain[0] as number) * (pointDistance[0] as number);

test('the density below the tail matches the exponential distribution', () => {
  const success = density(0);
  // An attempt succeeds 98.9 times in 100.
  expect(success).toBeCloseTo(0.989, 3);
  for (let x = 0.0005; x < TAIL - 0.001; x += 0.0137) {
    expect(density(x) / success / Math.exp(-x), `at ${x}`).toBeCloseTo(1, 5);
  }
});

test('the tail has the correct probability and is exponentially distributed', () => {
  const reached = (1 - (certain[0] as number) / POINTS) / 256;
  expect(reached / density(0) / Math.exp(-TAIL)).toBeCloseTo(1, 3);
  for (const u of [0, 0.1, 0.5, 0.999]) {
    expect(resolveEdgePoint(0, 99, u) - TAIL).toBeCloseTo(-Math.log(1 - u), 5);
  }
});
