import { describe, expect, test } from 'vitest';
import { allAgree } from '../../../src/assignments/fault-tolerance/agreement-probability.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { candidates } from '../../../src/experiments/consensus/naive-protocols.js';

describe('3.1, the chance that three voters decide the same', () => {
  const check = (answer: unknown) => allAgree(answer as never);

  test('not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 2,
      assignment: '3.1',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a number', 0.5, /needs a function that it can call as allAgree\(loss\), but got 0\.5/],
    ['no return', () => {}, /allAgree\(0\) must be a probability, .* undefined \(is a return missing/],
    ['below 0', (loss: number) => -3 * loss, /must be a probability, .* but is -0\.03/],
  ])('wrong shape: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({ verdict: 'wrong shape', message: expect.stringMatching(message) });
  });

  test.each<[string, (loss: number) => number, RegExp]>([
    ['both votes', (loss) => (1 - loss) ** 2, /One is enough: a tie is a 0/],
    ['all messages', (loss) => (1 - loss) ** 6, /all six messages arrive/],
    ['any message', (loss) => 1 - loss ** 6, /any of the six/],
    ['everyone hears', (loss) => (1 - loss * loss) ** 3, /everyone hears somebody/],
    ['the other way round', (loss) => loss * loss, /You need the opposite/],
    ['one message', (loss) => 1 - loss, /one message mattered/],
    ['added up', (loss) => 2 - 2 * loss, /cannot add the chances/],
    ['exactly one', (loss) => 2 * loss * (1 - loss), /exactly one of the others/],
    ['per cent', (loss) => 100 - 100 * loss * loss, /correct as a percentage/],
    ['rounded', (loss) => Math.round(100 * (1 - loss * loss)) / 100, /That is close/],
  ])('known mistake: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({
      verdict: 'known mistake',
      message: expect.stringMatching(message),
    });
  });

  test('wrong: where it is off, and what to think of', () => {
    const found = check(() => 0.5);
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toMatch(/^allAgree\(0\) is 0\.5\. Which of the three nodes can decide differently/);
  });

  test('right: in any form, and as the protocol itself has it', () => {
    const vote = candidates({ candidate: 'majority-by-deadline', nodes: 3 });
    const { consistent } = solve(vote).outcomes;
    for (const answer of [
      (loss: number) => (1 - loss) * (1 + loss),
      (loss: number) => consistent.at(loss).value,
    ]) {
      expect(check(answer)).toMatchObject({ verdict: 'right', points: 2 });
    }
  });
});
