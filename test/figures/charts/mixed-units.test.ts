// @module-tag long
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import {
  curve,
  guessed,
  heatMap,
  lossCurve,
  paxosRound,
  percent,
  range,
  sample,
  solve,
  sweep,
} from '../../../src/index.js';
import { called } from '../../cli/run-cli.js';

const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
afterAll(() => warn.mockRestore());
beforeEach(() => void warn.mockClear());

const swept = sweep(paxosRound, { loss: range(0, 1, 0.1) }, { trials: 200 });
const fine = sweep(paxosRound, { loss: [0.0001, 0.001, 0.003, 0.01, 0.1] }, { trials: 200 });
const grid = sweep(paxosRound, { nodes: [3, 5], loss: [0, 0.1, 0.3, 1] }, { trials: 100 });
const rows = [0, 0.1, 0.3].map((loss) => ({
  loss,
  success: 1 - loss,
  rare: loss / 100,
  shown: 100 - 100 * loss,
}));
const plot = (options: object) => curve(rows, { x: 'loss', y: 'success', percent: true, ...options });
const { success } = solve(paxosRound()).outcomes;
const inPercent = ({ loss }: { loss: number }) => paxosRound({ loss: loss / 100 });

test.each<[string, () => unknown, string]>([
  [
    'reference to percentages',
    () => plot({ y: 'shown', percent: false, reference: { label: '90%', y: () => 0.9 } }),
    'write 90.',
  ],
  ['level of percentages', () => plot({ y: 'shown', percent: false, level: 0.9 }), 'write 90.'],
  [
    'xRange on a log axis',
    () => lossCurve(fine, { xType: 'log', xRange: [0.0001, 0.1] }),
    'write [0.01, 10].',
  ],
  ['yRange', () => lossCurve(swept, { yRange: [0, 1.05] }), 'write [0, 105].'],
  ['yRange with failure', () => lossCurve(swept, { failure: true, yRange: [0.1, 100] }), 'write [0.001, 1].'],
  ['yRange of fractions', () => plot({ percent: false, yRange: [0, 100] }), 'write [0, 1].'],
  [
    'a heat map',
    () => heatMap(rows, { x: 'loss', y: 'rare', value: 'shown', percent: true }),
    'For 100%, write 1.',
  ],
  ['a column with percent', () => plot({ y: 'shown', percent: true }), 'For 100%, write 1.'],
  ['percent', () => percent(74.6), 'For 74.6%, write 0.746.'],
  ['a guess', () => guessed(80, 0.41, { unit: '%' }), 'For 80%, write 0.8.'],
  ['close', () => guessed(0.8, 0.41, { unit: '%', close: 5 }), 'For 5%, write 0.05.'],
])('%s in the wrong unit gets a warning', (_, call, advice) => {
  call();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(advice));
});

test.each<[string, () => unknown, string]>([
  ['xRange', () => lossCurve(swept, { xRange: [0, 0.3] }), 'For 0% to 30%, write [0, 30].'],
  ['yRange', () => plot({ y: ({ loss }: { loss: number }) => loss, yRange: [0, 1] }), 'write [0, 100].'],
  ['zRange', () => heatMap(grid, { zRange: [0, 1] }), 'write [0, 100].'],
  [
    'xRange of a heat map',
    () => heatMap(grid, { x: 'loss', y: 'nodes', xRange: [0, 0.3] }),
    'write [0, 30].',
  ],
])('%s in the wrong unit is refused if it would show nothing but zeros', (_, call, advice) => {
  expect(call).toThrow(advice);
});

test('a range that may be meant as a zoom into the tail of a curve is drawn, with a warning', () => {
  const tail = [1, 0.6, 0.3, 0.1, 0.005].map((success, nodes) => ({ nodes, success }));
  const { layout } = curve(tail, { x: 'nodes', y: 'success', percent: true, yRange: [0, 1] });
  expect(layout).toMatchObject({ yaxis: { range: [0, 1] } });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('write [0, 100].'));
});

test.each<[string, () => unknown]>([
  ['ranges in per cent', () => lossCurve(swept, { xRange: [0, 30], yRange: [50, 100] })],
  ['a zoom into low loss rates', () => lossCurve(fine, { xRange: [0, 0.3] })],
  ['a zoom into a rare outcome', () => plot({ y: ['success', 'rare'], yRange: [0, 1] })],
  ['a failure axis with room above', () => lossCurve(swept, { failure: true, yRange: [0.001, 2] })],
  ['a bound that exceeds 1', () => lossCurve(swept, { reference: { label: '8p', y: (loss) => 8 * loss } })],
  ['a slope above 1', () => success.derivative().crossings(2)],
  ['a ratio', () => percent(1.5)],
  ['a guess in ms', () => guessed(80, 41, { unit: 'ms' })],
])('%s: no warning', (_, call) => {
  call();
  expect(warn).not.toHaveBeenCalled();
});

test.each<[string, () => unknown, string]>([
  ['a small loss', () => paxosRound({ loss: 2.5 }), 'For 2.5%, write 0.025.'],
  ['a loss as text', () => paxosRound({ loss: '20%' as never }), 'For 20%, write 0.2.'],
  ['confidence', () => sample(paxosRound(), { confidence: 99 }), 'For 99%, write 0.99.'],
  ['precision', () => sample(paxosRound(), { precision: 1 }), 'For 1%, write 0.01.'],
  ['a guessed rate', () => lossCurve(swept, { guess: { loss: 0.2, success: 90 } }), 'For 90%, write 0.9.'],
  ['a guessed loss', () => lossCurve(swept, { guess: { loss: 20, success: 0.9 } }), 'For 20%, write 0.2.'],
  ['a guess of curve', () => plot({ guess: 70 }), 'For 70%, write 0.7.'],
  ['a range without data', () => plot({ yRange: [0.9, 1] }), 'write [90, 100].'],
  [
    'a failure range without data',
    () => plot({ failure: true, percent: false, yRange: [10, 30] }),
    'write [0.1, 0.3].',
  ],
  ['reference', () => plot({ reference: { label: '90%', y: () => 90 } }), 'For 90%, write 0.9.'],
  [
    'reference with failure',
    () => lossCurve(swept, { failure: true, reference: { label: 'a', y: () => 99 } }),
    'write 0.99.',
  ],
  ['x of a mark', () => plot({ marks: [{ x: 20, y: 0.8, label: 'a' }] }), 'For 20%, write 0.2.'],
  ['y of a mark', () => plot({ marks: [{ x: 0.2, y: 80, label: 'a' }] }), 'For 80%, write 0.8.'],
  ['exact of curve', () => plot({ exact: () => 80 }), 'For 80%, write 0.8.'],
  ['exact of lossCurve', () => lossCurve(swept, { exact: () => ({ success: 80 }) }), 'For 80%, write 0.8.'],
  ['a column of losses', () => curve([{ loss: 20, y: 1 }], { x: 'loss', y: 'y' }), 'For 20%, write 0.2.'],
  [
    'a swept loss',
    () => lossCurve(sweep(inPercent, { loss: [0, 50] }, { trials: 10 })),
    'For 50%, write 0.5.',
  ],
  ['crossings', () => success.crossings(90), 'For 90%, write 0.9.'],
])('the error for %s says what to write', (_, call, advice) => {
  expect(call).toThrow(advice);
});

test.each(['sample paxos-round --loss 20%', 'sweep paxos-round --loss 0:20%:5'])(
  '`%s` says what to write',
  async (command) => {
    expect((await called(command.split(' '))).stderr).toContain('For 20%, write 0.2.');
  },
);

test('a reference outside the plot is reported, and not announced as if it were drawn', () => {
  const figure = plot({ reference: { label: 'target', y: () => 0.2 }, yRange: [60, 100], showlegend: true });
  expect(figure.data.map(({ name }) => name)).not.toContain('target');
  expect(figure.alt).not.toContain('target');
  const note = "The reference line 'target' is outside the plot";
  expect(figure.caption).toContain(note);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(note));
});

test('a loop prints the same warning once', () => {
  for (let i = 0; i < 3; i++) percent(90);
  expect(warn).toHaveBeenCalledOnce();
});

test('ratios above 200% are drawn as they are, with a warning', () => {
  const ratios = rows.map(({ loss }) => ({ loss, overhead: 2 + 5 * loss }));
  const exact = (loss: number) => 2 + 5 * loss;
  const marks = [{ x: 0.1, y: 2.5, label: 'a' }];
  const { data } = curve(ratios, { x: 'loss', y: 'overhead', percent: true, exact, marks });
  expect(data.map(({ y }) => y)).toContainEqual([200, 250, 350]);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('3.5 means 350%'));
  expect(percent(2.5, 0)).toBe('250%');
});

test('a level below 1 is drawn among larger numbers that are no percentages, with a warning', () => {
  const times = [0.5, 1, 80].map((time, nodes) => ({ nodes, time }));
  expect(curve(times, { x: 'nodes', y: 'time', level: 0.75 }).crossings[0]?.value).toBe(0.5);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('If they are in per cent'));
});
