// @module-tag long
import seedrandom from 'seedrandom';
import { describe, expect, test } from 'vitest';
import { wilson } from '../../src/stats/confidence-interval.js';
import { estimateCrossings, type GridPoint, solveCrossings } from '../../src/stats/level-crossings.js';

const spread = (step: number, last = 1): number[] =>
  Array.from({ length: Math.round(last / step) + 1 }, (_, i) => i * step);

describe('crossings of a formula', () => {
  const hump = (p: number) => p * (1 - p);

  test('are found on both sides of a peak, even between two points of the grid', () => {
    const found = solveCrossings(hump, [0, 0.3, 0.6, 1], 0.25 - 1e-6);
    expect(found.map(({ direction }) => direction)).toEqual(['rises', 'falls']);
    expect(found.map(({ value }) => value)).toEqual([expect.closeTo(0.499, 10), expect.closeTo(0.501, 10)]);
  });

  test('do not include a peak that only touches the level, or a constant', () => {
    expect(solveCrossings(hump, spread(0.1), 0.25)).toEqual([]);
    expect(solveCrossings(() => 0.5, spread(0.1), 0.5)).toEqual([]);
  });

  test('include one on a point of the grid once, also at its end', () => {
    for (const grid of [
      [0, 0.1, 0.2],
      [0, 0.1],
    ]) {
      expect(solveCrossings((p) => 1 - p, grid, 0.9)).toMatchObject([
        { value: expect.closeTo(0.1, 12), direction: 'falls' },
      ]);
    }
  });
});

/** Draws a binomial count from the gaps between the rarer results. */
function drawCount(random: () => number, trials: number, rate: number): number {
  if (rate > 0.5) return trials - drawCount(random, trials, 1 - rate);
  if (rate === 0) return 0;
  let count = -1;
  for (let trial = 0; trial <= trials; count++) trial += Math.ceil(Math.log(random()) / Math.log1p(-rate));
  return count;
}

const CURVES = {
  line: { at: (p: number) => 1 - p, inverse: (level: number) => 1 - level },
  steep: { at: (p: number) => (1 - p) ** 40, inverse: (level: number) => 1 - level ** (1 / 40) },
  flat: { at: (p: number) => 1 - p ** 4, inverse: (level: number) => (1 - level) ** (1 / 4) },
  sigmoid: {
    at: (p: number) => 1 / (1 + Math.exp(20 * (p - 0.33))),
    inverse: (level: number) => 0.33 + Math.log(1 / level - 1) / 20,
  },
  step: { at: (p: number) => (p < 0.39 ? 1 : 0), inverse: () => 0.39 },
};

describe('the 95% interval of a sampled crossing', () => {
  const REPEATS = 200;
  const measure = (name: keyof typeof CURVES, level: number, step: number, trials: number) => {
    const random = seedrandom.alea(`${name} ${level} ${step} ${trials}`);
    const { at, inverse } = CURVES[name];
    const [grid, truth] = [spread(step), inverse(level)];
    const found = Array.from({ length: REPEATS }, () => {
      const points = grid.map((x): GridPoint => {
        const count = drawCount(random, trials, at(x));
        const { rate, low, high } = wilson(count, trials);
        return { x, y: rate, low, high, joint: wilson(count, trials, 1 - 0.05 / grid.length) };
      });
      return estimateCrossings(points, level, true);
    });
    const share = (holds: (one: (typeof found)[number]) => boolean) => found.filter(holds).length / REPEATS;
    return {
      covered: share(
        (one) => one.length === 1 && one.every(({ low, high }) => low <= truth && truth <= high),
      ),
      widths: found.flat().map(({ low, high }) => high - low),
    };
  };

  const designs = [
    [0.01, 100],
    [0.05, 2000],
    [0.25, 2000],
  ] as const;
  test.each(Object.keys(CURVES) as (keyof typeof CURVES)[])(
    'is single and covers that of a %s curve',
    (name) => {
      for (const level of [0.5, 0.9, 0.99]) {
        for (const [step, trials] of designs) {
          // Three standard errors below 95%.
          expect(measure(name, level, step, trials).covered, `${level}, ${step}, ${trials}`).toBeGreaterThan(
            0.9,
          );
        }
      }
    },
  );

  test('is narrower than the grid where the curve is straight', () => {
    expect(Math.max(...measure('line', 0.75, 0.1, 10_000).widths)).toBeLessThan(0.05);
  });

  test.each(Object.entries(CURVES))(
    'covers the error of interpolation on a %s curve',
    (_, { at, inverse }) => {
      for (const step of [0.01, 0.05, 0.1, 0.2, 0.5]) {
        const points = spread(step).map((x) => ({
          x,
          y: at(x),
          low: at(x),
          high: at(x),
          joint: { low: at(x), high: at(x) },
        }));
        for (let level = 0.013; level < 0.995; level += 0.01) {
          const [found] = estimateCrossings(points, level, true);
          expect(found?.low).toBeLessThanOrEqual(inverse(level) + 1e-12);
          expect(found?.high).toBeGreaterThanOrEqual(inverse(level) - 1e-12);
        }
      }
    },
  );
});
