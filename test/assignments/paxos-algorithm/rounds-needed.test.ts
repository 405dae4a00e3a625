import { expect, test } from 'vitest';
import { roundsFor } from '../../../src/assignments/paxos-algorithm/rounds-needed.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

const check = (answer: unknown) => roundsFor(answer as never);
const { log } = Math;

test('6.4: right by logarithms, or by counting', () => {
  const counted = (success: number, sure: number) => {
    let [rounds, failed] = [0, 1];
    while (failed > 1 - sure) {
      rounds++;
      failed *= 1 - success;
    }
    return rounds;
  };
  for (const answer of [counted, (s: number, sure: number) => Math.ceil(log(1 - sure) / log(1 - s))]) {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 3, assignment: '6.4' });
  }
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /yours to write/],
  [
    'not rounded',
    (s: number, sure: number) => log(1 - sure) / log(1 - s),
    'known mistake',
    /next whole number/,
  ],
  [
    'rounded down',
    (s: number, sure: number) => Math.floor(log(1 - sure) / log(1 - s)),
    'known mistake',
    /one too few/,
  ],
  ['added up', (s: number, sure: number) => Math.ceil(sure / s), 'known mistake', /cannot add/],
  ['on average', (s: number) => Math.ceil(1 / s), 'known mistake', /on average/],
  [
    'always one',
    () => 1,
    'wrong',
    /^roundsFor\(0\.05, 0\.5\) is 1\. So many succeed with 0\.05000: not sure/,
  ],
  ['always many', () => 1000, 'wrong', /One round fewer would do/],
  ['none', () => 0, 'wrong', /Without a round/],
])('6.4: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found).toMatchObject({ verdict, points: 0 });
  expect(found.message).toMatch(message);
});
