// @module-tag long
import { expect, test } from 'vitest';
import { compare, majorityVote, oralMessages, phaseKing } from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { findWorstKing, findWorstOralMessages, findWorstVote } from './exact-worst-cases.js';
import { captureWarnings, wordyKing } from './protocols.js';

const loss = [0.05, 0.1, 0.2];
const average = (numbers: number[]) => numbers.reduce((a, b) => a + b) / numbers.length;
const findWorstBuiltInKing = (nodes: number, loss: number) => findWorstKing(nodes, loss, 'zero');

test('the exact worst cases agree with what is known by hand', () => {
  // The two loyal lieutenants need the commander's order and each other's copy.
  expect(findWorstOralMessages(4, 0.2)).toBeCloseTo(0.8 ** 4, 12);
  expect([3, 4].map((nodes) => findWorstOralMessages(nodes, 0))).toEqual([0, 1]);
  expect([4, 5].map((nodes) => findWorstBuiltInKing(nodes, 0))).toEqual([0, 1]);
  expect([4, 5].map((nodes) => findWorstKing(nodes, 0, 'nothing'))).toEqual([0, 1]);
  expect(findWorstVote(5, 0)).toBe(0);
});

// In CI, `protocols/byzantine/loss-curves` compares the phase king and the vote with the same exact values.
test.each([
  ...addForRelease(['the phase king', 5, phaseKing, findWorstBuiltInKing] as const),
  ...addForRelease(['the phase king', 6, phaseKing, findWorstBuiltInKing] as const),
  ...addForRelease(['the phase king', 7, phaseKing, findWorstBuiltInKing] as const),
  ['oral messages', 4, oralMessages, findWorstOralMessages],
  ...addForRelease(['oral messages', 5, oralMessages, findWorstOralMessages] as const),
  ...addForRelease(['the majority vote', 4, majorityVote, findWorstVote] as const),
  ...addForRelease(['the majority vote', 5, majorityVote, findWorstVote] as const),
  ...addForRelease([
    'a machine',
    5,
    wordyKing,
    (nodes: number, loss: number) => findWorstKing(nodes, loss, 'nothing'),
  ] as const),
] as const)(
  'the curve of %s with %i nodes is close to the exact worst case',
  (_, nodes, protocol, findWorst) => {
    captureWarnings();
    const exact = loss.map((rate) => findWorst(nodes, rate));
    const excesses = [1, ...addForRelease(2)].flatMap((seed) =>
      compare(protocol, { nodes, traitors: 1, loss }, { seed }).map(
        ({ success }, i) => success.rate - exact[i]!,
      ),
    );
    expect(average(excesses.map(Math.abs))).toBeLessThan(0.05);
    // No attack beats the worst case by four standard errors.
    expect(Math.min(...excesses)).toBeGreaterThan(-4 * Math.sqrt(0.25 / 1000));
  },
);

test('more plans find stronger attacks', { tags: ['release'] }, () => {
  const measure = (plans: number) =>
    average(
      [1, 2, 3].map(
        (seed) => compare(phaseKing, { nodes: 7, traitors: 1, loss: 0.05 }, { seed, plans })[0]!.success.rate,
      ),
    );
  expect(measure(96)).toBeLessThan(measure(1) - 0.05);
});
