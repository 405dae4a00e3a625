import { expect, test } from 'vitest';
import { createHistogram, describeHistogram } from '../../src/stats/histogram.js';

const describeValues = (values: number[]) => describeHistogram(createHistogram(values), 0.95);

test('the interval of a mean comes from the sample variance, whose divisor is n − 1', () => {
  // The squared deviations from the mean 5 add up to 9 + 3 · 1 + 2 · 0 + 4 + 16 = 32.
  const { mean, low, high } = describeValues([2, 4, 4, 4, 5, 5, 7, 9]);
  const half = 1.959964 * Math.sqrt(32 / 7 / 8);
  expect(mean).toBe(5);
  expect(low).toBeCloseTo(5 - half, 5);
  expect(high).toBeCloseTo(5 + half, 5);
});

test.each([
  [[7], 7],
  [[30, 10, 20], 20],
  [[100, 9], 54.5],
  [[1, 1, 1, 5, 8, 8], 3],
])('the median of %j is %d', (values, median) => {
  expect(describeValues(values).median).toBe(median);
});

test('the 95th percentile is the smallest value that 19 of 20 runs do not exceed', () => {
  expect(describeHistogram({ 3: 19, 50: 1 }, 0.95).p95).toBe(3);
  expect(describeHistogram({ 3: 18, 50: 2 }, 0.95).p95).toBe(50);
});
