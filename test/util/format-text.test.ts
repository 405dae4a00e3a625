import { expect, test } from 'vitest';
import { formatDuration } from '../../src/util/text/format-text.js';

test.each([
  [0.2, '1 s'],
  [40, '40 s'],
  [119, '119 s'],
  [119.5, '2 minutes'],
  [12 * 60, '12 minutes'],
  [90 * 60, '90 minutes'],
  [3.2 * 3600, '3 hours'],
  [36 * 3600, '36 hours'],
  [50 * 3600, '2 days'],
  [1500 * 365 * 86_400, '1,500 years'],
])('a duration of %d seconds reads "%s"', (seconds, text) => {
  expect(formatDuration(seconds)).toBe(text);
});
