import { expect, test } from 'vitest';
import { nextRound } from '../../../src/assignments/paxos-leaders/next-round-number.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

type Answer = (node: number, nodes: number, newest: number) => unknown;
const check = (answer: unknown) => nextRound(answer as never);
const { ceil, floor, max } = Math;

test.each<[string, Answer]>([
  [
    'counted up in steps',
    (node, nodes, newest) => {
      let round = node + 1;
      while (round <= newest) round += nodes;
      return round;
    },
  ],
  [
    'counted up one by one',
    (node, nodes, newest) => {
      for (let round = newest + 1; ; round++) if (round % nodes === (node + 1) % nodes) return round;
    },
  ],
  ['rounded up', (node, nodes, newest) => node + 1 + nodes * max(0, ceil((newest - node) / nodes))],
  ['rounded down', (node, nodes, newest) => node + 1 + nodes * (floor((newest - node - 1) / nodes) + 1)],
  ['by the rest', (node, nodes, newest) => newest + 1 + ((((node - newest) % nodes) + nodes) % nodes)],
])('7b.2: right: %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 3, assignment: '7b.2' });
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['no return', () => {}, 'wrong shape', /return missing/],
  ['one more', (_: number, __: number, r: number) => r + 1, 'known mistake', /may belong to another node/],
  ['one lap more', (_: number, n: number, r: number) => r + n, 'known mistake', /only if the newest round/],
  ['far too new', (i: number, n: number, r: number) => i + 1 + n * r, 'known mistake', /skips many/],
  [
    'the newest itself',
    (i: number, n: number, r: number) => i + 1 + n * max(0, ceil((r - i - 1) / n)),
    'known mistake',
    /must be newer than the newest/,
  ],
  [
    'from round 0 on',
    (i: number, n: number, r: number) => i + n * max(0, floor((r - i) / n) + 1),
    'known mistake',
    /node 0 begins with round 1/,
  ],
  [
    'of the next lap',
    (i: number, n: number, r: number) => i + 1 + n * ceil(r / n),
    'known mistake',
    /an earlier round that is also new/,
  ],
  [
    'of this lap',
    (i: number, n: number, r: number) => i + 1 + n * floor(r / n),
    'known mistake',
    /not always newer/,
  ],
  ['its first', (i: number) => i + 1, 'wrong', /must be newer than round 1/],
  ['its second', (i: number, n: number) => i + 1 + n, 'wrong', /comes first/],
  ['the number of the node', (i: number) => i, 'wrong', /must be newer than round 0/],
  ['the newest and its number', (i: number, _: number, r: number) => r + i + 1, 'wrong', /another node/],
  [
    'a share',
    (i: number, n: number, r: number) => (r + i + 1) / n,
    'known mistake',
    /must be a whole number/,
  ],
])('7b.2: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});
