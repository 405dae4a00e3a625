// @module-tag long
import { describe, expect, test } from 'vitest';
import { isQuorum } from '../../../src/assignments/retired/majority-quorum.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

describe('check.isQuorum (majority quorum)', () => {
  const check = (answer: unknown) => isQuorum(answer as never);

  test('reports a stub as not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 2,
      id: 'isQuorum',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a value that is not a function', true, /isQuorum\(voices, nodes\), but got true/],
    [
      'a missing return',
      () => {},
      /isQuorum\(0, 1\) must be true or false, but is undefined \(is a return missing\?\)/,
    ],
    ['NaN', () => Number.NaN, /but is NaN/],
    [
      'a number instead of a boolean',
      (voices: number, nodes: number) => Number(voices > nodes / 2),
      /but is 0/,
    ],
    ['a string', () => 'yes', /but is 'yes', a string\.$/],
    ['an async function', async () => true, /is a Promise/],
    ['an async function that throws', async () => todo(), /is a Promise/],
    [
      'a function that throws for nine nodes',
      (voices: number, nodes: number) => {
        if (nodes === 9) throw new Error('too many');
        return voices > nodes / 2;
      },
      /isQuorum\(0, 9\) threw Error: too many/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, (voices: number, nodes: number) => boolean, RegExp]>([
    [
      'at least half of the nodes',
      (v, n) => 2 * v >= n,
      /Half of the nodes are not enough.* With 2 nodes you count 1 as a quorum. Then \{0\} and \{1\}/,
    ],
    ['half, rounded up', (v, n) => v >= Math.ceil(n / 2), /Half of the nodes are not enough/],
    ['half, rounded down', (v, n) => v >= Math.floor(n / 2), /rounded down/],
    [
      'requiring all nodes',
      (v, n) => v === n,
      /does not need all nodes.* With 3 nodes, 1 of them crashed, 2 are left/,
    ],
    ['requiring all nodes but one', (v, n) => v >= n - 1, /All but one/],
    ['a quorum that is one too large', (v, n) => v > n / 2 + 1, /one node too large/],
    ['a quorum that is one too large for odd n', (v, n) => v >= n / 2 + 1, /an odd number of nodes/],
    ['requiring over two thirds', (v, n) => 3 * v > 2 * n, /where nodes can lie/],
    ['accepting any single node', (v) => v >= 1, /One node out of several is not a quorum/],
    ['an inverted condition', (v, n) => v < n / 2, /is inverted/],
  ])('diagnoses a known mistake: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  test.each<[string, (voices: number, nodes: number) => boolean, RegExp]>([
    [
      'always false',
      () => false,
      /^With 3 nodes, 1 of them crashed, 2 are left\. Fewer than half have crashed/,
    ],
    ['always true', () => true, /^With 2 nodes you count 1 as a quorum\. Then \{0\} and \{1\}/],
    [
      'exactly two votes',
      (v) => v === 2,
      /^With 4 nodes you count 2 as a quorum\. Then \{0, 1\} and \{2, 3\}/,
    ],
    ['wrong only for a single node', (v, n) => n > 1 && v > n / 2, /^With 1 node up, there is no quorum/],
    [
      'wrong only for zero votes',
      (v, n) => v === 0 || v > n / 2,
      /^With 2 nodes you count 0 voices as a quorum/,
    ],
    ['correct only up to nine nodes', (v, n) => n > 9 || v > n / 2, /^With 10 nodes you count 1 as a quorum/],
    [
      'correct only up to eleven nodes',
      (v, n) => (n > 11 ? 2 * v >= n : v > n / 2),
      /^With 100 nodes you count 50 as a quorum\. Then \{0, …, 49\} and \{50, …, 99\} are both quorums/,
    ],
    [
      'wrong only for 101 nodes',
      (v, n) => n !== 101 && v > n / 2,
      /^With 101 nodes, 50 of them crashed, 51 are left/,
    ],
    [
      'correct only up to five nodes',
      (v, n) => (n > 5 ? v === n : v > n / 2),
      /With 6 nodes, 2 of them crashed, 4 are left/,
    ],
  ])('rejects a wrong answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
  });

  test.each<[string, (voices: number, nodes: number) => boolean]>([
    ['more than half', (v, n) => v > n / 2],
    ['doubling the votes', (v, n) => 2 * v > n],
    ['half rounded down, plus one', (v, n) => v >= Math.floor(n / 2) + 1],
    ['fewer missing votes than received votes', (v, n) => n - v < v],
    ['a bit shift', (v, n) => v > n >> 1],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 2 });
  });
});
