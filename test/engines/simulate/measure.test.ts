import { describe, expect, test } from 'vitest';
import { measure } from '../../../src/engines/simulate/measure.js';
import { countOutcomes, sample } from '../../../src/engines/simulate/sample.js';
import { flip, send, setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';

/** Flips a coin each ms until it shows 1: the number of flips is geometric. */
const patient = (chance: number) =>
  system({
    nodes: 1,
    role: role<number, never>({
      start: () => [0, flip('coin', chance)],
      toss: { coin: (flips, face) => [flips + 1, ...(face === 1 ? [] : [setTimer('again', 1)])] },
      timer: { again: (flips) => [flips, flip('coin', chance)] },
    }),
    measures: { flips: ({ nodes }: End<number>) => nodes[0]?.state as number },
  });

describe('a geometric number of flips, p = 1/4', () => {
  const { flips } = sample(patient(0.25), { trials: 40_000 }).measured;

  test('has the mean 4, within the interval', () => {
    expect(flips?.trials).toBe(40_000);
    // The standard deviation is √(1 − p) / p = 3.46; five of the mean's are less than one in a million.
    expect(Math.abs((flips?.mean as number) - 4)).toBeLessThan((5 * 3.46) / 200);
    const half = (1.96 * Math.sqrt(0.75)) / 0.25 / 200;
    expect((flips?.high as number) - (flips?.mean as number)).toBeCloseTo(half, 2);
    expect((flips?.mean as number) - (flips?.low as number)).toBeCloseTo(half, 2);
  });

  test('of which 95 % are at most 11: 0.75^11 is 4.2 %, 0.75^10 is 5.6 %', () => {
    expect(flips?.p95).toBe(11);
  });

  test('is the same measured run by run, and there the time is known too', () => {
    const seen = measure(
      patient(0.25),
      {
        flips: ({ end }) => end.nodes[0]?.state as number,
        time: ({ events }) => events.at(-1)?.time as number,
      },
      { trials: 2_000 },
    );
    expect(seen.flips).toEqual(sample(patient(0.25), { trials: 2_000 }).measured.flips);
    expect(seen.time.mean).toBeCloseTo(seen.flips.mean - 1, 9);
  });
});

test('what is measured of two parts of a sample adds up to what is measured of the whole', () => {
  const whole = countOutcomes(patient(0.5), { trials: 300 });
  const parts = [
    countOutcomes(patient(0.5), { trials: 100 }),
    countOutcomes(patient(0.5), { from: 100, trials: 200 }),
  ];
  const sum = (value: string) => parts.reduce((all, one) => all + (one.measures.flips?.[value] ?? 0), 0);
  for (const [value, times] of Object.entries(whole.measures.flips ?? {})) expect(sum(value)).toBe(times);
});

test('a run that has no such number does not count', () => {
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
