import { expect, test } from 'vitest';
import { breakEarlyStopping } from '../../../src/assignments/signatures-and-synchrony/break-early-stopping.js';

const ATTACK_TO_ALL = [1, 2, 3].map((to) => ({ round: 1, to, bit: 1, signers: [0] }));

test.each([
  [
    'a second order in round 2',
    [...ATTACK_TO_ALL, { round: 2, to: 1, bit: 0, signers: [0, 4] }],
    3,
    '0, 1, 1',
  ],
  ['a first order in round 2', [{ round: 2, to: 3, bit: 1, signers: [0, 4] }], 3, '0, 0, 1'],
  ['plain equivocation', [...ATTACK_TO_ALL, { round: 1, to: 1, bit: 0, signers: [0] }], 0, 'All loyal'],
  ['too few signatures for its round', [{ round: 2, to: 1, bit: 1, signers: [0] }], 0, 'needs 2 signatures'],
  ['a repeated signer', [{ round: 3, to: 1, bit: 1, signers: [0, 4, 4] }], 0, 'signed it twice'],
  [
    'a first signer who is not the commander',
    [{ round: 2, to: 1, bit: 1, signers: [4, 0] }],
    0,
    'not the commander',
  ],
  ['a forged signature', [{ round: 3, to: 1, bit: 1, signers: [0, 2, 4] }], 0, 'cannot sign for 2'],
  ['a fourth round', [{ round: 4, to: 1, bit: 1, signers: [0] }], 0, 'is not a chain'],
  ['no messages', [], 0, 'decide 0. Lieutenants 1 to 3 stop after rounds 2, 2, 2'],
])(
  'breakEarlyStopping gives the expected points and feedback for an attack with %s',
  (_, chains, points, explanation) => {
    expect(breakEarlyStopping(() => chains)).toMatchObject({
      points,
      message: expect.stringContaining(explanation),
    });
  },
);
