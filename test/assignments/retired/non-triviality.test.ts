// @module-tag long
import { describe, expect, test } from 'vitest';
import { type MayDecide, nonTrivial } from '../../../src/assignments/retired/non-triviality.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

describe('the assignment on non-triviality', () => {
  const check = (answer: unknown) => nonTrivial(answer as never);

  test('reports a stub as not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      id: 'nonTrivial',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a boolean instead of a function', true, /needs a function .* but got true/],
    [
      'a missing return',
      () => {},
      /isNonTrivial\(\[\[0\],\[0\],\[0\],\[0\]\]\) must be true or false.*return missing/,
    ],
    ['an async function', async () => true, /a Promise/],
    ['a number', (all: MayDecide) => all.length, /but is 4/],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({ verdict: 'wrong shape', message: expect.stringMatching(message) });
  });

  test.each<[string, (all: MayDecide) => boolean, RegExp]>([
    [
      'requiring both decisions for every input',
      (all) => all.every((one) => one.length === 2),
      /for every input vector/,
    ],
    [
      'requiring both decisions for one input',
      (all) => all.some((one) => one.length === 2),
      /for the same input vector/,
    ],
    [
      'checking validity instead',
      (all) => all[0]?.includes(0) === true && all.at(-1)?.includes(1) === true,
      /what validity and termination would give/,
    ],
    ['requiring only the decision 1', (all) => all.flat().includes(1), /only requires that 1/],
    ['requiring only the decision 0', (all) => all.flat().includes(0), /only requires that 0/],
    ['requiring any decision at all', (all) => all.flat().length > 0, /anything is ever decided/],
    ['requiring only that inputs matter', (all) => new Set(all.map(String)).size !== 1, /make a difference/],
    ['an inverted condition', (all) => new Set(all.flat()).size < 2, /is inverted/],
    ['always returning true', () => true, /true for every candidate/],
    ['always returning false', () => false, /false for every candidate/],
  ])('diagnoses a known mistake: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({
      verdict: 'known mistake',
      message: expect.stringMatching(message),
    });
  });

  test('refutes a wrong predicate with an example protocol that it misclassifies', () => {
    const firstAndLast = (all: MayDecide) => all[0]?.[0] === 0 && all[3]?.[0] === 1;
    expect(check(firstAndLast)).toMatchObject({
      verdict: 'wrong',
      message:
        'Take this candidate for two nodes: 1 if the bits differ, else 0. With the bits 00, 10, 01 and 11 it may decide: ' +
        '0; 1; 1; 0. Your function returns false, but should return true.',
    });
  });

  test.each<[string, (all: MayDecide) => boolean]>([
    ['using includes()', (all) => all.flat().includes(0) && all.flat().includes(1)],
    ['looping over both bits', (all) => [0, 1].every((bit) => all.some((one) => one.includes(bit)))],
    [
      'testing for a zero and a positive bit',
      (all) => all.flat().includes(0) && all.flat().some((bit) => bit > 0),
    ],
    ['using a Set', (all) => new Set(all.flat()).size === 2],
    [
      "emptying the argument's lists",
      (all) => new Set((all as number[][]).flatMap((one) => one.splice(0))).size > 1,
    ],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 3 });
  });
});
