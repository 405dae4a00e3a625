// @module-tag long
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import {
  crossing,
  curve,
  type End,
  Figure,
  lossCurve,
  machine,
  panels,
  paxosRound,
  range,
  recorded,
  sample,
  solve,
  sweep,
  system,
  table,
  twoGenerals,
  wilson,
} from '../../../src/index.js';
import { axisOf, labelsOf, the, tracesOf } from '../inspect-figure.js';

const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
afterAll(() => warn.mockRestore());
afterEach(() => warn.mockClear());

const loss = range(0, 0.5, 0.05);
const rates = sweep(paxosRound, { nodes: 5, loss }, { trials: 2000 });
const solveFor = (nodes: number, level: number) =>
  the(solve(paxosRound({ nodes })).outcomes.success.crossings(level)[0]).value;
const truth = solveFor(5, 0.9);

const expectCovered = (figure: Figure, value: number): void => {
  expect(figure.crossings).toMatchObject([{ exact: false }]);
  expect(figure.crossings[0]?.low).toBeLessThan(value);
  expect(figure.crossings[0]?.high).toBeGreaterThan(value);
};

describe('a solved curve', () => {
  test('has its level drawn, and its crossing marked, described and returned', () => {
    const figure = lossCurve(rates, { level: 0.9 });
    const value = expect.closeTo(truth, 11);
    expect(figure.crossings).toEqual([
      { line: 'success', direction: 'falls', value, low: value, high: value, exact: true },
    ]);
    expect(tracesOf(figure, 'level')).toMatchObject([{ x: [0, 50], y: [90, 90] }]);
    expect(tracesOf(figure, 'crossing')).toMatchObject([{ x: [expect.closeTo(100 * truth, 8)], y: [90] }]);
    for (const text of [figure.alt, figure.caption]) {
      expect(text).toContain('falls below 90% at 13.5% loss');
    }
    expect(labelsOf(figure)).toEqual(['13.5% loss', '90%']);
    expect(warn).not.toHaveBeenCalled();
  });

  test('has the same crossing on failure and log axes, in panels and in a copy', () => {
    const failure = lossCurve(rates, { level: 0.9, failure: true, xType: 'log' });
    expect(tracesOf(failure, 'crossing')).toMatchObject([{ y: [0.1] }]);
    const both = panels([new Figure({ ...lossCurve(rates, { level: 0.9 }) }), failure]);
    expect(both.crossings).toMatchObject([
      { line: '(a) success', direction: 'falls', value: expect.closeTo(truth, 11) },
      { line: '(b) failure', direction: 'rises', value: expect.closeTo(truth, 11) },
    ]);
    expect(tracesOf(both, 'crossing')).toHaveLength(2);
  });

  test('has a crossing for each size, as rows for a table', () => {
    const { crossings } = lossCurve(sweep(paxosRound, { nodes: [3, 5], loss }, { trials: 10 }), {
      level: 0.9,
    });
    expect(crossings).toMatchObject([
      { line: '3 nodes', value: expect.closeTo(solveFor(3, 0.9), 11) },
      { line: '5 nodes', value: expect.closeTo(truth, 11) },
    ]);
    expect(() => table(crossings)).not.toThrow();
  });

  test('can cross twice', () => {
    // With two messages, one general attacks alone with probability p (1 − p).
    const swept = sweep(twoGenerals, { messages: 2, loss: range(0, 1, 0.25) }, { trials: 10 });
    const figure = lossCurve(swept, { outcomes: 'alone', level: 0.16 });
    expect(figure.crossings).toMatchObject([
      { direction: 'rises', value: 0.2 },
      { direction: 'falls', value: 0.8 },
    ]);
    expect(figure.alt).toContain('crosses 16% at 20% loss and at 80% loss');
  });

  test('says so if it does not cross, and keeps the level on a fitted axis', () => {
    const figure = lossCurve(sweep(paxosRound, { loss: [0, 0.01, 0.02] }, { trials: 2000 }), { level: 0.9 });
    expect(figure.crossings).toEqual([]);
    expect(figure.caption).toContain('stays above 90% from 0% to 2% loss');
    expect(axisOf(figure, 'y').range[0]).toBeLessThan(90);
  });

  test('returns a crossing that the ranges hide, without marking it', () => {
    expect(tracesOf(lossCurve(rates, { level: 0.9, xRange: [20, 50] }), 'crossing')).toEqual([]);
    const figure = lossCurve(rates, { level: 0.9, yRange: [0, 50] });
    expect([figure.crossings.length, tracesOf(figure, 'level').length]).toEqual([1, 0]);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('The level 90% is outside the plot'));
  });
});

describe('a protocol that has changed since its sweep', () => {
  test('is solved as it was, if the sweep built it from something else', () => {
    let nodes = 5;
    const before = sweep(({ loss }) => paxosRound({ nodes, loss: Number(loss) }), { loss }, { trials: 10 });
    nodes = 3;
    expect(lossCurve(before, { level: 0.9 }).crossings).toMatchObject([
      { exact: true, value: expect.closeTo(truth, 11) },
    ]);
  });

  test('is not solved, if its runs read something that has changed', () => {
    let needed = 2;
    const role = machine<{ heard: number }, { type: 'Hi' }>({
      state: () => ({ heard: 0 }),
      start(_, node) {
        node.toEveryone({ type: 'Hi' });
      },
      on: {
        Hi(me, _, __, node) {
          if (++me.heard === needed) node.decide(1);
        },
      },
    });
    const outcomes = { success: (end: End) => end.nodes[0]?.decided === 1 };
    const build = ({ loss }: { loss: number }) => system({ nodes: 3, role, network: { loss }, outcomes });
    const before = sweep(build, { loss }, { trials: 500 });
    needed = 3;
    // A node hears itself, and one of two others with probability 1 − p².
    expectCovered(lossCurve(before, { level: 0.9 }), Math.sqrt(0.1));
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('no longer gives the rates in this sweep'));
  });
});

describe('a sampled curve', () => {
  test('has an interval around the exact crossing, on any axes', () => {
    const figure = lossCurve(rates, { level: 0.9, exact: false });
    expectCovered(figure, truth);
    expect(figure.alt).toMatch(/falls below 90% at 1\d\.?\d?% loss \(1[\d.]+–1[\d.]+%\)/);
    expect(figure.caption).toContain('Interpolated crossings have 95% intervals');
    expect(tracesOf(figure, 'crossing interval')).toHaveLength(1);
    expectCovered(lossCurve(rates, { level: 0.9, exact: false, failure: true, xType: 'log' }), truth);
  });

  test('is not replaced by a formula that misses it', () => {
    expectCovered(
      lossCurve(rates, { level: 0.9, exact: ({ loss }) => ({ success: 1 - Number(loss) }) }),
      truth,
    );
  });

  test('can come from a file', () => {
    const { crossings } = lossCurve(recorded('paxos-round'), { level: 0.9 });
    const { low, high } = the(crossings.find(({ line }) => line === '5 nodes'));
    expect(low - 1e-9).toBeLessThan(truth);
    expect(high + 1e-9).toBeGreaterThan(truth);
  });

  const plot = (counts: readonly number[]) =>
    curve(
      counts.map((count, i) => ({ loss: i / 10, success: wilson(count, 200) })),
      { x: 'loss', y: 'success', level: 0.9 },
    );

  test('has one crossing where noise crosses repeatedly, with an interval around all of it', () => {
    const { low, high } = the(plot([200, 182, 178, 183, 177, 100]).crossings[0]);
    expect(plot([200, 182, 178, 183, 177, 100]).crossings).toHaveLength(1);
    expect([low < 0.1, high > 0.4]).toEqual([true, true]);
  });

  test('says where it is too close to the level to tell', () => {
    const figure = plot([200, 183, 178, 184]);
    expect(figure.crossings).toEqual([]);
    expect(figure.alt).toContain('is too close to 90% to tell from 10% to 30% loss');
  });

  test('has an open interval if the last point is not clearly beyond the level', () => {
    const figure = plot([200, 195, 178]);
    expect(figure.crossings).toMatchObject([{ high: 1 }]);
    expect(figure.alt).toContain('(at least 10%)');
  });
});

describe('rows', () => {
  const rows = loss.map((loss) => ({ loss, ...sample(paxosRound({ nodes: 5, loss }), { trials: 500 }) }));

  test('have an interval, or the exact crossing of a formula that fits them', () => {
    expectCovered(curve(rows, { x: 'loss', y: 'success', level: 0.9 }), truth);
    const { success } = solve(paxosRound({ nodes: 5 })).outcomes;
    const figure = curve(rows, { x: 'loss', y: 'success', level: 0.9, exact: (p) => success.at(p).value });
    expect(figure.crossings).toMatchObject([{ exact: true, value: expect.closeTo(truth, 11) }]);
  });

  test('keep their formula after a single unlikely failure', () => {
    const unlucky = [
      { loss: 0.00002, success: wilson(999, 1000) },
      { loss: 0.2, success: wilson(800, 1000) },
    ];
    const { crossings } = curve(unlucky, { x: 'loss', y: 'success', level: 0.9, exact: (p) => 1 - p });
    expect(crossings).toMatchObject([{ exact: true, value: 0.1 }]);
  });

  test.each([
    ['no value', (rounds: number) => [0.6, 0.84, 0.936][rounds - 1] ?? Number.NaN],
    ['steps', (rounds: number) => 1 - 0.4 ** Math.ceil(rounds)],
  ])('cross between two whole numbers if their formula has %s between them', (_, exact) => {
    const byRounds = [1, 2, 3].map((rounds) => ({ rounds, success: exact(rounds) }));
    expect(curve(byRounds, { x: 'rounds', y: 'success', level: 0.9, exact, percent: true }).alt).toContain(
      'rises above 90% between 2 and 3 rounds',
    );
  });

  test('of plain numbers cross between two whole numbers, and the caption claims no confidence', () => {
    const times = [3, 5, 7].map((nodes) => ({ nodes, time: nodes ** 2 }));
    const figure = curve(times, { x: 'nodes', y: 'time', level: 30 });
    expect(figure.crossings).toMatchObject([{ direction: 'rises', low: 5, high: 7 }]);
    expect(figure.caption).toMatch(/between 5 and 7 nodes.*only for the spacing/);
  });

  test('that repeat each point cross where their means do', () => {
    const plot = (given: typeof rows) =>
      curve(given, { x: 'loss', y: 'success', level: 0.9 }).crossings[0]?.value;
    expect(plot([...rows, ...rows])).toBeCloseTo(plot(rows) as number);
  });
});

test.each([
  [90, 'For 90%, write 0.9.'],
  ['99.9%', 'For 99.9%, write 0.999.'],
  [1, 'such as 0.999'],
  [0, 'such as 0.001'],
  [[0.9], 'must be a number'],
])('the level %j is refused with advice', (level, advice) => {
  expect(() => lossCurve(rates, { level: level as number })).toThrow(advice);
});

test('a level is the rate of the outcome, also with `failure`', () => {
  expect(lossCurve(rates, { level: 0.4, failure: true }).alt).toContain('rises above 0.6');
  expect(warn).not.toHaveBeenCalled();
});

describe('other attempts to mark 90%', () => {
  const reference = { label: '90%', y: () => 0.9 };

  test('`reference` draws its line, in lossCurve and in curve of a sweep', () => {
    const figure = lossCurve(rates, { reference });
    expect(new Set(the(tracesOf(figure, 'exact').find(({ name }) => name === '90%')).y)).toEqual(
      new Set([90]),
    );
    expect(figure.alt).toContain('Reference line: 90%.');
    expect(curve(rates, { x: 'loss', y: 'success', reference }).data).toEqual(figure.data);
  });

  test('the others name the way that works', () => {
    expect(() => crossing(rates, 0.9)).toThrow('lossCurve(swept, { level: 0.9 }).crossings');
    expect(() => lossCurve(rates, { reference: 0.9 as never })).toThrow('use { level: 0.9 }');
  });
});
