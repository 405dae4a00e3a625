// @module-tag long
import { expect, test } from 'vitest';
import { majorityVote } from '../../../src/experiments/byzantine/majority-vote.js';
import { oralMessages } from '../../../src/experiments/byzantine/oral-messages.js';
import { phaseKing } from '../../../src/experiments/byzantine/phase-king.js';
import { underAttack } from '../../../src/experiments/byzantine/tolerance-table.js';

test('with k traitors, the oral messages algorithm can fail with 3k generals or fewer, but never with more', () => {
  const rows = underAttack(oralMessages, { nodes: [2, 3, 4, 5, 6, 7], traitors: [1, 2] });
  // At least two are loyal.
  expect(rows.map(({ nodes, traitors }) => `${nodes} ${traitors}`)).not.toContain('2 1');
  for (const { nodes, traitors, success } of rows) {
    expect(success === 1, `${nodes} with ${traitors}`).toBe(nodes > 3 * traitors);
  }
  // With four generals and two traitors, only a search finds the strategy that always does harm.
  expect(rows.find(({ nodes, traitors }) => nodes === 4 && traitors === 2)).toMatchObject({
    success: 0,
    strategy: 'worst',
    searched: true,
  });
});

test('with k silent traitors, a majority vote can fail with 2k nodes but not with 2k + 1', () => {
  const silent = { strategy: 'silent' } as const;
  const rows = underAttack(majorityVote, { nodes: [4, 5], traitors: [2] }, silent);
  // Two of the four nodes remain. Even if both vote 1, they are not a majority.
  expect(rows.map(({ success }) => success)).toEqual([1 - 1 / 4, 1]);
});

test('with one traitor that sends random values, the phase king algorithm sometimes fails with four nodes but never with five', () => {
  const random = { strategy: 'random', trials: 400, seed: 3 } as const;
  const [four, five] = underAttack(phaseKing, { nodes: [4, 5], traitors: [1] }, random);
  expect(four?.success).toBeGreaterThan(0.5);
  expect(four?.success).toBeLessThan(1);
  expect(five).toMatchObject({ success: 1, strategy: 'random', searched: false });
});

test('underAttack() reports `searched: false` if a fixed traitor strategy already makes every run fail', () => {
  expect(underAttack(oralMessages, { nodes: [5], traitors: [2] })).toEqual([
    { nodes: 5, traitors: 2, success: 0, strategy: 'liar', searched: false },
  ]);
});
