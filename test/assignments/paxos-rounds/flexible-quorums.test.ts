import { expect, test } from 'vitest';
import { safeQuorums } from '../../../src/assignments/paxos-rounds/flexible-quorums.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

type Answer = (lasts: number, accepts: number, nodes: number) => unknown;
const check = (answer: unknown) => safeQuorums(answer as never);

/** Lists all acceptor sets of the given size as bit masks. */
const groups = (members: number, nodes: number) =>
  Array.from({ length: 2 ** nodes }, (_, bits) => bits).filter(
    (bits) => bits.toString(2).replaceAll('0', '').length === members,
  );

test.each<[string, Answer]>([
  ['adds the quorum sizes', (lasts, accepts, nodes) => lasts + accepts > nodes],
  ['counts the acceptors outside a quorum', (lasts, accepts, nodes) => nodes - accepts < lasts],
  ['negates the unsafe condition', (lasts, accepts, nodes) => !(lasts + accepts <= nodes)],
  ['computes the minimum overlap', (lasts, accepts, nodes) => lasts + accepts - nodes >= 1],
  [
    'intersects all pairs of quorums',
    (lasts, accepts, nodes) =>
      groups(lasts, nodes).every((asked) =>
        groups(accepts, nodes).every((accepted) => (asked & accepted) > 0),
      ),
  ],
])('check.safeQuorums accepts a solution that %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 3, id: 'safeQuorums' });
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['a value that is not a function', true, 'wrong shape', /but got true/],
  ['a number', (l: number, a: number, n: number) => l + a - n, 'wrong shape', /must be true or false/],
  [
    'requiring two majorities',
    (l: number, a: number, n: number) => l > n / 2 && a > n / 2,
    'known mistake',
    /^Two majorities are safe, but other numbers are safe, too\. safeQuorums\(\d, \d, \d\) should be true/,
  ],
  [
    'allowing sizes that sum to exactly n',
    (l: number, a: number, n: number) => l + a >= n,
    'known mistake',
    /exactly all acceptors.*safeQuorums\(1, 1, 2\) should be false\. Round 1 can be accepted by A\. .* only from B/,
  ],
  [
    'checking only the Accept quorum',
    (_: number, a: number, n: number) => a > n / 2,
    'known mistake',
    /ignores the number of Last/,
  ],
  [
    'checking only the Last quorum',
    (l: number, _: number, n: number) => l > n / 2,
    'known mistake',
    /ignores the number of Accept/,
  ],
  [
    'requiring either majority',
    (l: number, a: number, n: number) => l > n / 2 || a > n / 2,
    'known mistake',
    /One majority alone/,
  ],
  [
    'allowing two halves',
    (l: number, a: number, n: number) => 2 * Math.min(l, a) >= n,
    'known mistake',
    /Two halves/,
  ],
  ['an inverted condition', (l: number, a: number, n: number) => l + a <= n, 'known mistake', /the opposite/],
  ['always returning true', () => true, 'wrong', /should be false/],
  ['always returning false', () => false, 'wrong', /should be true: any 1 and any 1 of 1/],
  [
    'requiring all acceptors',
    (l: number, a: number, n: number) => l === n && a === n,
    'wrong',
    /should be true/,
  ],
  ['comparing the two sizes', (l: number, a: number) => l >= a, 'wrong', /should be false/],
  ['multiplying the two sizes', (l: number, a: number, n: number) => l * a > n, 'wrong', /should be/],
])('check.safeQuorums explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});
