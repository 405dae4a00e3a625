import { expect, test } from 'vitest';
import { formatShare } from '../../src/figures/core/format-text.js';
import { curve, guessed, paxosRound, percent, sample, table } from '../../src/index.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { describeSliders } from '../../src/widgets/sliders/static-figure.js';
import { called } from '../cli/run-cli.js';

const GAPS = Array.from({ length: 15 }, (_, i) => 10 ** -(i + 1)).flatMap((gap) => [gap, 4.9 * gap]);

test('percent() shows one failure in 10,000 trials', () => {
  const { success } = sample(paxosRound({ nodes: 3, loss: 0.003 }), { trials: 10_000, seed: 7 });
  expect([success.count, percent(success.rate), percent(1 - success.rate)]).toEqual([
    9999,
    '99.99%',
    '0.01%',
  ]);
});

test.each([0, 1, 4, 20])('percent() with %i digits gives 0% and 100% only for 0 and 1', (digits) => {
  for (const rate of [...GAPS, ...GAPS.map((gap) => 1 - gap), 1 - 2 ** -53, 1e-300]) {
    const shown = Number.parseFloat(percent(rate, digits));
    expect(shown).toBeGreaterThan(0);
    expect(shown).toBeLessThan(100);
    expect(Math.abs(shown - 100 * rate)).toBeLessThan(0.5 * 10 ** -digits + 1e-13);
  }
  expect([0, 1].map((rate) => Number.parseFloat(percent(rate, digits)))).toEqual([0, 100]);
});

test('percent() adds only the digits that it needs', () => {
  expect([percent(0.996, 0), percent(0.994, 0), percent(-0.0002), percent(2e-20)]).toEqual([
    '99.6%',
    '99%',
    '-0.02%',
    '2e-18%',
  ]);
});

test('a table does not round a rate up to 1 or 100', () => {
  const shown = table([{ rate: 0.99999998, percentage: 99.999997 }])[displaySymbol]();
  expect(shown).toMatchObject({ 'text/plain': expect.stringMatching(/0\.99999998 +99\.999997$/) });
});

test('a guess of 100% is not right for a rate with failures', () => {
  expect(guessed(1, 0.9999, { unit: '%' })[displaySymbol]()).toMatchObject({
    'text/html': expect.stringContaining('you said 100.0%, and it is 99.99%'),
  });
});

test('the texts of a chart do not round a loss rate to 0%, or an axis to 100%', () => {
  const rows = [0.5, 0.9, 0.5].map((success, i) => ({ loss: 0.001 * (i + 1), success }));
  expect(curve(rows, { x: 'loss', y: 'success', percent: true }).alt).toContain('to 90% at 0.2% loss');
  const high = [0.999991, 0.999999].map((success, nodes) => ({ nodes, success }));
  expect(curve(high, { x: 'nodes', y: 'success', percent: true, yRange: [99.999, 100] }).alt).toContain(
    '99.999 to 100%',
  );
  expect([0.99994, 0.9999, 0.00004].map(formatShare)).toEqual(['> 99.99%', '99.99%', '< 0.01%']);
});

test('sliders do not read 100% or 0% for a rate that is not', () => {
  const curves = { '': { words: '', rows: [[0.9998], [1e-9], [1]] } };
  const data = { outcomes: ['often', 'rarely', 'always'], parameters: [], curves };
  expect(describeSliders({ data, values: { loss: 0 } })).toContain(
    'often 99.98%, rarely < 0.01%, always 100%.',
  );
});

test.each([
  // A round of three nodes fails with probability about 8 loss².
  ['solve paxos-round --nodes 3 --loss 0.0001', /success +0\.9999999 /],
  ['solve paxos-round --nodes 3 --loss 1e-10', /success +> 0\.999999 /],
  ['sample paxos-round --nodes 3 --loss 0.0001 --trials 100 --workers 1', / 0\.9999999\n/],
])('the command `%s` does not print a probability of 1', async (command, expected) => {
  expect((await called(command.split(' '))).stdout).toMatch(expected);
});
