// @module-tag long
import { expect, test } from 'vitest';
import {
  bracha,
  compare,
  consistency,
  majorityVote,
  obedience,
  oralMessages,
  phaseKing,
  signedMessages,
  type system,
  termination,
} from '../../../dist/index.js';
import {
  findWorstKing,
  findWorstOralMessages,
  findWorstVote,
} from '../../engines/compare/exact-worst-cases.js';
import { captureWarnings, expectRate } from '../../engines/compare/protocols.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';
import { addForRelease } from '../../support/release-tier.js';
import { findWorstBracha, findWorstSignedMessages } from './enumerate-broadcasts.js';

const loss = [0.1, ...addForRelease(0.15), 0.5];

test('the enumerations agree with formulas', () => {
  const [p, q] = [0.1, 0.9];
  // A traitorous commander tells one lieutenant, who must reach the other two: directly, or with depth 2 also through each other.
  expect(findWorstSignedMessages(4, 1, p)).toBeCloseTo(q ** 2, 12);
  expect(findWorstSignedMessages(4, 2, p)).toBeCloseTo(q ** 2 * (1 + 2 * p), 12);
  // Two Initial and six Ready messages must arrive, and two of the three loyal nodes must get both echoes.
  expect(findWorstBracha(p)).toBeCloseTo(q ** 8 * (3 * q ** 4 - 2 * q ** 6), 12);
});

/** A protocol in rounds always decides, so each of its failures is unsafe. */
function expectCurves(rows: ReturnType<typeof compare>, findWorst: (loss: number) => number): void {
  for (const [i, { success, unsafe }] of rows.entries()) {
    const exact = findWorst(loss[i]!);
    expectRate(success, exact);
    expectRate(unsafe, 1 - exact);
  }
}

test.each([
  ['oral messages', { nodes: 4 }, oralMessages, (p: number) => findWorstOralMessages(4, p)],
  ['oral messages', { nodes: 5 }, oralMessages, (p: number) => findWorstOralMessages(5, p)],
  ['signed messages', { nodes: 3 }, signedMessages, (p: number) => findWorstSignedMessages(3, 1, p)],
  ['signed messages', { nodes: 4 }, signedMessages, (p: number) => findWorstSignedMessages(4, 1, p)],
  [
    'signed messages',
    { nodes: 4, depth: 2 },
    signedMessages,
    (p: number) => findWorstSignedMessages(4, 2, p),
  ],
  ['the phase king', { nodes: 5 }, phaseKing, (p: number) => findWorstKing(5, p, 'zero')],
  ['the majority vote', { nodes: 4 }, majorityVote, (p: number) => findWorstVote(4, p)],
] as const)(
  'success and unsafe of %s with %j are those of the worst traitor',
  (_, size, protocol, findWorst) => {
    captureWarnings();
    expectCurves(compare(protocol, { ...size, traitors: 1, loss }, { workers: 1 }), findWorst);
  },
);

test("Bracha's broadcast succeeds as often as against the worst traitor, and is never unsafe", () => {
  captureWarnings();
  for (const [i, row] of compare(bracha, { nodes: 4, traitors: 1, loss }, { workers: 1 }).entries()) {
    expectRate(row.success, findWorstBracha(loss[i]!));
    expect(row.unsafe.rate).toBe(0);
  }
});

test("the notebooks' versions of the protocols have the same curves", { tags: ['release'] }, async () => {
  captureWarnings();
  const { om, signedBroadcast, allRules } = await evaluateCells('09b', ['om', 'signedBroadcast', 'allRules']);
  const attack = (build: () => ReturnType<typeof system>): ReturnType<typeof compare> =>
    compare(
      build,
      { traitors: 1, loss },
      {
        properties: [consistency, obedience, termination],
        values: [0, 1],
        plans: 48,
        limits: { steps: 5_000 },
        workers: 1,
      },
    );

  expectCurves(
    attack(() => om(4, 1)),
    (p) => findWorstOralMessages(4, p),
  );
  expectCurves(
    attack(() => signedBroadcast(4, 2, allRules)),
    (p) => findWorstSignedMessages(4, 1, p),
  );
});
