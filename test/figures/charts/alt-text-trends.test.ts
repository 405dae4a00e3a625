/** What the alt text of a line chart says about crossing lines and about flat ones. */
import { describe, expect, test } from 'vitest';
import { compare, curve, lossCurve, oralMessages, paxosRound, range } from '../../../src/index.js';
import { wilson } from '../../../src/stats/confidence-interval.js';

const readCrossing = ({ alt }: { alt: string }): string | undefined =>
  /The lines cross: the highest (.*?)\.( |$)/.exec(alt)?.[1];

/** Plots a user's own numbers at 1, 2, 3, … nodes. A null leaves its row out. */
const plotOwn = (lines: Record<string, readonly (number | null)[]>, options = {}) =>
  curve(
    Object.entries(lines).flatMap(([protocol, costs]) =>
      costs.flatMap((cost, i) => (cost === null ? [] : { protocol, nodes: i + 1, cost })),
    ),
    { x: 'nodes', y: 'cost', ...options },
  );

describe('crossing lines', () => {
  const loss = range(0, 0.6, 0.05);
  const solveRound = (nodes: number, at: number) => paxosRound({ nodes, loss: at }).exact.success as number;

  test("the README's plot says that nine nodes lead at first, and where three overtake them", () => {
    const rates = compare(paxosRound, { nodes: [3, 5, 9], loss }, { trials: 2000 });
    const meeting = range(0.01, 0.6, 0.001).find((at) => solveRound(3, at) > solveRound(9, at)) as number;
    for (const [options, error] of [
      [{}, 1],
      [{ exact: false }, 4],
    ] as const) {
      const [, place] =
        /^is 9 nodes at first and 3 nodes from about (\d+)% loss$/.exec(
          readCrossing(lossCurve(rates, options)) ?? '',
        ) ?? [];
      expect(Math.abs(Number(place) - 100 * meeting)).toBeLessThan(error);
    }
  });

  test('exact curves cross although their samples are too small to show it', () => {
    const rates = compare(paxosRound, { nodes: [5, 7], loss }, { trials: 20 });
    expect(readCrossing(lossCurve(rates))).toMatch(/^is 7 nodes at first and 5 nodes from/);
    expect(readCrossing(lossCurve(rates, { exact: false }))).toBeUndefined();
  });

  test('oral messages with 3, 4 and 7 nodes tie, and do not cross', () => {
    const rows = compare(oralMessages, { nodes: [3, 4, 7], traitors: [0, 1, 2, 3] }, { trials: 20 });
    for (const shown of [rows, rows.filter(({ traitors }) => (traitors as number) < 3)])
      expect(curve(shown, { x: 'traitors', y: 'success' }).alt).not.toContain('cross');
  });

  test('two samples of one protocol seldom cross, although their points usually do', () => {
    const draw = (protocol: string, seed: number) =>
      compare(paxosRound, { nodes: 3, loss }, { trials: 100, seed }).map((row) => ({
        protocol,
        loss: row.loss,
        success: wilson(row.success.count, row.success.trials),
      }));
    const pairs = range(1, 40, 1).map((seed) => [draw('A', seed), draw('B', 1000 + seed)] as const);
    const swapping = pairs.filter(([a, b]) => {
      const signs = a.map(({ success }, i) => Math.sign(success.rate - b[i]!.success.rate));
      return signs.includes(1) && signs.includes(-1);
    });
    const crossing = pairs.filter((pair) => readCrossing(curve(pair.flat(), { x: 'loss', y: 'success' })));
    expect(swapping.length).toBeGreaterThan(30);
    expect(crossing.length).toBeLessThanOrEqual(1);
  });

  test("a user's own intervals decide whether the lines cross", () => {
    const plot = (error: number) =>
      curve(
        Object.entries({ A: [10, 20], B: [20, 10] }).flatMap(([protocol, times]) =>
          times.map((time, i) => ({
            protocol,
            nodes: 3 + 4 * i,
            time,
            'time low': time - error,
            'time high': time + error,
          })),
        ),
        { x: 'nodes', y: 'time' },
      );
    expect(readCrossing(plot(4))).toBe('is B at first and A from about 6 nodes');
    expect(readCrossing(plot(6))).toBeUndefined();
  });

  test('a percentile has no interval, and so no lead', () => {
    const rows = Object.entries({ A: [10, 20], B: [20, 10] }).flatMap(([protocol, times]) =>
      times.flatMap((time, i) =>
        range(0, 29, 1).map((run) => ({ protocol, nodes: 3 + i, time: time + run / 10 })),
      ),
    );
    expect(readCrossing(curve(rows, { x: 'nodes', y: 'time' }))).toBe(
      'is B at first and A from about 4 nodes',
    );
    expect(readCrossing(curve(rows, { x: 'nodes', y: 'time p95' }))).toBeUndefined();
  });

  test.each([
    ['a tie and then a lead', { A: [9, 9, 1], B: [9, 9, 9] }],
    ['a lead and then a tie', { A: [1, 5, 9], B: [9, 9, 9] }],
    ['lines that only touch', { A: [9, 5, 9], B: [1, 5, 1] }],
    ['differences too small to see', { A: [0, 50.2, 99.8], B: [0, 49.8, 100] }],
    ['a crossing below the highest line', { A: [9, 9, 9], B: [1, 3, 5], C: [5, 3, 1] }],
    ['a highest line that ends', { A: [9, 9, null], B: [1, 2, 12] }],
    ['one curve on two grids', { A: [1, null, 90, null, 100], B: [1, 10, null, 98, 100] }],
  ])('%s is no crossing', (_, lines) => {
    expect(plotOwn(lines).alt).not.toContain('cross');
  });

  test.each([
    [{ A: [9, 5, 5, 1], B: [1, 5, 5, 9] }, 'is A at first and B from about 4 nodes'],
    [{ A: [9, 9, 1], B: [9, 9, 1], C: [5, 5, 5] }, 'is A tied with B at first and C from about 3 nodes'],
    [{ A: [9, 9, 9, 1], B: [9, 1, 1, 1], C: [5, 5, 5, 5] }, 'is A at first and C from about 4 nodes'],
    [{ A: [9, 1, 9], B: [5, 6, 4] }, 'is A at first, B from about 2 nodes and A from about 3 nodes'],
    [{ A: [9, 8, 2, 1], B: [1, 2, 8, 9], C: [null, null, 0, 0] }, 'is A at first and B from about 3 nodes'],
    [{ A: [9, null, 7, null, 1], B: [1, 2, null, 8, 9] }, 'is A at first and B from about 4 nodes'],
    [{ A: [9, 1, 9, 1, 9, 1], B: [1, 9, 1, 9, 1, 9] }, 'changes more than 3 times'],
  ])('of the lines %j, the highest %s', (lines, expected) => {
    expect(readCrossing(plotOwn(lines))).toBe(expected);
  });

  test('on a log axis, a lead is a ratio', () => {
    const lines = { A: [1, 10, 10_000], B: [3, 30, 3000] };
    expect(readCrossing(plotOwn(lines, { yType: 'log' }))).toBe('is B at first and A from about 3 nodes');
    expect(readCrossing(plotOwn(lines, { yType: 'linear' }))).toBeUndefined();
  });
});

describe('a flat line', () => {
  test('"stays at" a value only if it never leaves it', () => {
    const plot = (rates: number[]) =>
      curve(
        rates.map((unsafe, i) => ({ nodes: 3 + i, unsafe })),
        { x: 'nodes', y: 'unsafe', percent: true, yRange: [0, 100] },
      ).alt;
    expect(plot([0, 0, 0])).toContain('stays at 0%');
    expect(plot([0, 0.01, 0])).toMatch(/stays between 0% and 1(\.0)?%/);
    expect(plot([1, 1, 0.99])).toMatch(/stays between 99(\.0)?% and 100%/);
  });

  test('does not stand for the lines between the first and the last', () => {
    const flat = [5, 5];
    expect(plotOwn({ A: flat, B: flat, C: flat, D: flat, E: flat }).alt).toContain('Cost stays at 5.');
    expect(plotOwn({ A: flat, B: flat, C: [5, 1], D: flat, E: flat }).alt).toContain(
      'With A cost stays at 5 and with E it stays at 5.',
    );
  });
});
