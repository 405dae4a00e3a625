import { expect, test } from 'vitest';
import {
  breakThresholds,
  type SenderLie,
} from '../../../src/assignments/byzantine-without-clocks/break-thresholds.js';

const TYPES = ['Initial', 'Echo', 'Ready'] as const;
const tell = (bit: 0 | 1, ...receivers: number[][]): SenderLie[] =>
  receivers.map((to, i) => ({ type: TYPES[i]!, bit, to }));

const five = [...tell(0, [1, 2], [1, 2], [1, 2]), ...tell(1, [3, 4], [3, 4], [3, 4])];
const six = tell(1, [1, 2, 3, 4], [1, 2], [1]);

test('breakThresholds requires both systems to be broken', () => {
  expect(breakThresholds(() => ({ five, six })).verdict).toBe('right');
  expect(breakThresholds(() => ({ five, six: [] })).verdict).toBe('wrong');
  expect(breakThresholds(() => ({ five: [], six })).verdict).toBe('wrong');
});

test.each([
  ['a silent sender', []],
  ['a sender that follows the rules', tell(1, [1, 2, 3, 4], [1, 2, 3, 4], [1, 2, 3, 4])],
  ['the attack on echoes in the notebook', tell(1, [1, 2], [1])],
  ['the attack on Ready in the notebook', tell(1, [1, 2], [1, 2], [1])],
])('breakThresholds rejects %s', (_, lies) => {
  expect(breakThresholds(() => ({ five: lies, six: lies }))).toMatchObject({
    verdict: 'wrong',
    message: expect.stringContaining('Agreement and totality both hold.'),
  });
});

test('breakThresholds counts a repeated message once, and tells what each node did', () => {
  const repeated = [1, 2, 3].flatMap(() => tell(1, [], [], [1]));
  expect(breakThresholds(() => ({ five: repeated, six: repeated }))).toMatchObject({
    verdict: 'wrong',
    message: expect.stringContaining('Node 1 is not ready, and delivers nothing.'),
  });
});

test.each([
  [undefined, 'must be a list'],
  [{ five: [{ type: 'Echo', bit: 1, to: [5] }], six: [] }, 'loyal nodes of `five` are 1 to 4'],
  [{ five: [{ type: 'Echo', bit: 1, to: 2 }], six: [] }, 'is not a message'],
  [{ five: [null], six: [] }, 'is not a message'],
])('breakThresholds explains the shape of an answer, given %j', (answer, explanation) => {
  expect(breakThresholds(() => answer as never).message).toContain(explanation);
});
