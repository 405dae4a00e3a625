import { expect, test } from 'vitest';
import { safeQuorums } from '../../../src/assignments/paxos-rounds/flexible-quorums.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

type Answer = (lasts: number, accepts: number, nodes: number) => unknown;
const check = (answer: unknown) => safeQuorums(answer as never);

/** All groups of so many acceptors, as bits. */
const groups = (members: number, nodes: number) =>
  Array.from({ length: 2 ** nodes }, (_, bits) => bits).filter(
    (bits) => bits.toString(2).replaceAll('0', '').length === members,
  );

test.each<[string, Answer]>([
  ['a sum', (lasts, accepts, nodes) => lasts + accepts > nodes],
  ['what is left over', (lasts, accepts, nodes) => nodes - accepts < lasts],
  ['not too few', (lasts, accepts, nodes) => !(lasts + accepts <= nodes)],
  ['at least one shared', (lasts, accepts, nodes) => lasts + accepts - nodes >= 1],
  [
    'every group with every other',
    (lasts, accepts, nodes) =>
      groups(lasts, nodes).every((asked) =>
        groups(accepts, nodes).every((accepted) => (asked & accepted) > 0),
      ),
  ],
])('7.3: right: %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 3, assignment: '7.3' });
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['no function', true, 'wrong shape', /but got true/],
  ['a number', (l: number, a: number, n: number) => l + a - n, 'wrong shape', /must be true or false/],
  [
    'two majorities',
    (l: number, a: number, n: number) => l > n / 2 && a > n / 2,
    'known mistake',
    /^Two majorities are safe, but other numbers are safe, too\. safeQuorums\(\d, \d, \d\) should be true/,
  ],
  [
    'exactly all',
    (l: number, a: number, n: number) => l + a >= n,
    'known mistake',
    /exactly all acceptors.*safeQuorums\(1, 1, 2\) should be false\. Round 1 can be accepted by A\. .* only from B/,
  ],
  [
    'Accepts only',
    (_: number, a: number, n: number) => a > n / 2,
    'known mistake',
    /ignores the number of Last/,
  ],
  [
    'Lasts only',
    (l: number, _: number, n: number) => l > n / 2,
    'known mistake',
    /ignores the number of Accept/,
  ],
  [
    'one majority',
    (l: number, a: number, n: number) => l > n / 2 || a > n / 2,
    'known mistake',
    /One majority alone/,
  ],
  ['two halves', (l: number, a: number, n: number) => 2 * Math.min(l, a) >= n, 'known mistake', /Two halves/],
  ['the other way round', (l: number, a: number, n: number) => l + a <= n, 'known mistake', /the opposite/],
  ['always', () => true, 'wrong', /should be false/],
  ['never', () => false, 'wrong', /should be true: any 1 and any 1 of 1/],
  ['all of them', (l: number, a: number, n: number) => l === n && a === n, 'wrong', /should be true/],
  ['more Lasts', (l: number, a: number) => l >= a, 'wrong', /should be false/],
  ['a product', (l: number, a: number, n: number) => l * a > n, 'wrong', /should be/],
])('7.3: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});
