import { describe, expect, test } from 'vitest';
import { measure } from '../../../src/engines/simulate/measure.js';
import { countOutcomes, sample } from '../../../src/engines/simulate/sample.js';
import { flip, send, setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';

/** Flips a coin each ms until it shows 1: the number of flips is geometric. */
const flipUntilHeads = (chance: number) =>
  system({
    nodes: 1,
    role: role<number, never>({
      start: () => [0, flip('coin', chance)],
      toss: { coin: (flips, face) => [flips + 1, ...(face === 1 ? [] : [setTimer('again', 1)])] },
      timer: { again: (flips) => [flips, flip('coin', chance)] },
    }),
    measures: { flips: ({ nodes }: End<number>) => nodes[0]?.state as number },
  });

describe('measuring a geometrically distributed number of flips with p = 1/4', () => {
  const { flips } = sample(flipUntilHeads(0.25), { trials: 40_000 }).measured;

  test('estimates the mean 4 with a confidence interval of the expected width', () => {
    expect(flips?.trials).toBe(40_000);
    // The standard deviation is √(1 − p) / p = 3.46. An error of five standard errors has probability below 10⁻⁶.
    expect(Math.abs((flips?.mean as number) - 4)).toBeLessThan((5 * 3.46) / 200);
    const half = (1.96 * Math.sqrt(0.75)) / 0.25 / 200;
    expect((flips?.high as number) - (flips?.mean as number)).toBeCloseTo(half, 2);
    expect((flips?.mean as number) - (flips?.low as number)).toBeCloseTo(half, 2);
  });

  test('reports 11 as the 95th percentile, because 0.75^11 < 5 % < 0.75^10', () => {
    expect(flips?.p95).toBe(11);
  });

  test('gives the same result with measure() as with sample(), and measure() can also read event times', () => {
    const seen = measure(
      flipUntilHeads(0.25),
      {
        flips: ({ end }) => end.nodes[0]?.state as number,
        time: ({ events }) => events.at(-1)?.time as number,
      },
      { trials: 2_000 },
    );
    expect(seen.flips).toEqual(sample(flipUntilHeads(0.25), { trials: 2_000 }).measured.flips);
    expect(seen.time.mean).toBeCloseTo(seen.flips.mean - 1, 9);
  });
});

test.each([
  [0.8, 1.281552],
  [0.99, 2.575829],
])(
  'measure() gives an interval at the confidence level %d, of %d standard errors',
  (confidence, quantile) => {
    const { once } = measure(
      flipUntilHeads(0.5),
      { once: ({ end }) => Number(end.nodes[0]?.state === 1) },
      { trials: 200, confidence },
    );
    // Values of 0 and 1 with the mean p have the sample variance p (1 − p) n / (n − 1).
    const standardError = Math.sqrt((once.mean * (1 - once.mean)) / 199);
    expect(standardError).toBeGreaterThan(0);
    expect(once.confidence).toBe(confidence);
    expect(once.high - once.mean).toBeCloseTo(quantile * standardError, 6);
  },
);

test('the measurements of two parts of a sample add up to those of the whole', () => {
  const whole = countOutcomes(flipUntilHeads(0.5), { trials: 300 });
  const parts = [
    countOutcomes(flipUntilHeads(0.5), { trials: 100 }),
    countOutcomes(flipUntilHeads(0.5), { from: 100, trials: 200 }),
  ];
  const sum = (value: string) => parts.reduce((all, one) => all + (one.measures.flips?.[value] ?? 0), 0);
  for (const [value, times] of Object.entries(whole.measures.flips ?? {})) expect(sum(value)).toBe(times);
});

test('a run whose measurement is null is excluded from the statistics', () => {
  const hello = system({
    nodes: 2,
    role: {
      start: ({ id }) => (id === 0 ? [0, send(1, { type: 'Hello' })] : 0),
      on: { Hello: () => 1 },
    },
    network: { loss: 0.5 },
  });
  const { arrival, never } = measure(hello, {
    arrival: ({ messages }) => messages[0]?.arrived ?? null,
    never: () => null,
  });
  expect(arrival).toMatchObject({ mean: 1, low: 1, high: 1, p95: 1 });
  expect(arrival.trials).toBeGreaterThan(400);
  expect(arrival.trials).toBeLessThan(600);
  expect(never).toMatchObject({ trials: 0, mean: Number.NaN, p95: Number.NaN });
});
