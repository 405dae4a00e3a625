import { expect, test } from 'vitest';
import { stillDuelling } from '../../../src/assignments/paxos-leaders/duelling-leaders-probability.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { duel } from '../../../src/experiments/paxos/leader-duel.js';

const check = (answer: unknown) => stillDuelling(answer as never);
const right = (faces: number, rounds: number) => (1 / faces) ** (rounds - 1);

test('stillDuelling accepts equivalent forms of the formula, which matches the exact result of duel()', () => {
  const answers = [
    right,
    (f: number, r: number) => f ** (1 - r),
    (f: number, r: number) => f / f ** r,
    (f: number, r: number) => Math.exp((1 - r) * Math.log(f)),
    (f: number, r: number) => Array.from({ length: r - 1 }, () => 1 / f).reduce((all, one) => all * one, 1),
  ];
  for (const answer of answers) {
    expect(check(answer), String(answer)).toMatchObject({ verdict: 'right', points: 3, id: 'stillDuelling' });
  }
  // Three rounds per leader are six in total.
  expect(1 - right(4, 6)).toBeCloseTo(duel({ backoff: 'random', rounds: 3 }).exact.decided as number, 12);
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  [
    'an exponent that is one too large',
    (f: number, r: number) => f ** -r,
    'known mistake',
    /the first round is pre-empted/,
  ],
  [
    'the complementary probability',
    (f: number, r: number) => 1 - right(f, r),
    'known mistake',
    /the leaders have decided/,
  ],
  [
    'using the probability of waiting',
    (f: number, r: number) => (1 - 1 / f) ** (r - 1),
    'known mistake',
    /shows 0\. That has probability 1 \/ faces/,
  ],
  ['considering only one round', (f: number) => 1 / f, 'known mistake', /only one round that may fail/],
  [
    'adding instead of multiplying',
    (f: number, r: number) => (r === 1 ? 1 : 1 / (f * (r - 1))),
    'known mistake',
    /multiplied/,
  ],
  [
    'an exponent that is one too small',
    (f: number, r: number) => f ** (2 - r),
    'wrong shape',
    /from 0 to 1, but is/,
  ],
  [
    'a rounded result',
    (f: number, r: number) => Number(right(f, r).toFixed(2)),
    'known mistake',
    /Do not round/,
  ],
  [
    'the probability of waiting in every round',
    (f: number, r: number) => (1 - 1 / f) ** r,
    'wrong',
    /After one round nothing is decided yet/,
  ],
  ['a percentage', (f: number, r: number) => 100 * right(f, r), 'wrong shape', /from 0 to 1/],
  [
    'a sum of per-round probabilities',
    (f: number, r: number) => Math.min(1, (r - 1) / f),
    'wrong',
    /After one round/,
  ],
  ['the number of faces', (f: number) => f, 'wrong shape', /from 0 to 1/],
  ['a constant', () => 0.5, 'wrong', /After one round nothing is decided yet/],
])('stillDuelling explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found).toMatchObject({ verdict, points: 0 });
  expect(found.message).toMatch(message);
});
