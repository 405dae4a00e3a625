import { expect, test } from 'vitest';
import { nextRound } from '../../../src/assignments/paxos-leaders/next-round-number.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

type Answer = (node: number, nodes: number, newest: number) => unknown;
const check = (answer: unknown) => nextRound(answer as never);
const { ceil, floor, max } = Math;

test.each<[string, Answer]>([
  [
    'counts up in steps of n',
    (node, nodes, newest) => {
      let round = node + 1;
      while (round <= newest) round += nodes;
      return round;
    },
  ],
  [
    'counts up by one',
    (node, nodes, newest) => {
      for (let round = newest + 1; ; round++) if (round % nodes === (node + 1) % nodes) return round;
    },
  ],
  ['uses Math.ceil', (node, nodes, newest) => node + 1 + nodes * max(0, ceil((newest - node) / nodes))],
  ['uses Math.floor', (node, nodes, newest) => node + 1 + nodes * (floor((newest - node - 1) / nodes) + 1)],
  ['uses the remainder', (node, nodes, newest) => newest + 1 + ((((node - newest) % nodes) + nodes) % nodes)],
])('nextRound accepts a solution that %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 3, id: 'nextRound' });
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['a missing return', () => {}, 'wrong shape', /return missing/],
  [
    'the newest round plus 1',
    (_: number, __: number, r: number) => r + 1,
    'known mistake',
    /may belong to another node/,
  ],
  [
    'the newest round plus n',
    (_: number, n: number, r: number) => r + n,
    'known mistake',
    /only if the newest round/,
  ],
  [
    'a round that skips too far ahead',
    (i: number, n: number, r: number) => i + 1 + n * r,
    'known mistake',
    /skips many/,
  ],
  [
    'a round that may equal the newest',
    (i: number, n: number, r: number) => i + 1 + n * max(0, ceil((r - i - 1) / n)),
    'known mistake',
    /must be newer than the newest/,
  ],
  [
    'numbering rounds from 0',
    (i: number, n: number, r: number) => i + n * max(0, floor((r - i) / n) + 1),
    'known mistake',
    /node 0 begins with round 1/,
  ],
  [
    'always using the next block of n rounds',
    (i: number, n: number, r: number) => i + 1 + n * ceil(r / n),
    'known mistake',
    /an earlier round that is also new/,
  ],
  [
    'always using the current block of n rounds',
    (i: number, n: number, r: number) => i + 1 + n * floor(r / n),
    'known mistake',
    /not always newer/,
  ],
  ["always the node's first round", (i: number) => i + 1, 'wrong', /must be newer than round 1/],
  ["always the node's second round", (i: number, n: number) => i + 1 + n, 'wrong', /comes first/],
  ['the node id', (i: number) => i, 'wrong', /must be newer than round 0/],
  [
    "the newest round plus the node's number",
    (i: number, _: number, r: number) => r + i + 1,
    'wrong',
    /another node/,
  ],
  [
    'a fractional result',
    (i: number, n: number, r: number) => (r + i + 1) / n,
    'known mistake',
    /must be a whole number/,
  ],
])('nextRound explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});
