// @module-tag long
import { expect, test } from 'vitest';
import {
  createTraitor,
  listThresholdAttacks,
} from '../../../src/assignments/byzantine-lab/threshold-attacks.js';
import * as library from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { buildCell, evaluateCell } from './answers.js';

const { range, run, system } = library;

const cell = buildCell('textbook', [
  ['myBroadcast = (k: number)', 'myBroadcast = (echo, amplify, deliver)'],
  ['echoes > (self.nodes + k) / 2 || readies > k', 'echoes >= echo || readies >= amplify'],
  ['readies > 2 * k', 'readies >= deliver'],
]);
const createNode: (...thresholds: number[]) => library.AnyRole = evaluateCell(
  cell,
  library,
  'reliableBroadcast',
);

const survives = (role: library.AnyRole, nodes: number, count: number): boolean =>
  listThresholdAttacks(nodes, count).every(({ traitors, value, lies }) => {
    const byzantine = Object.fromEntries(traitors.map((id) => [id, createTraitor(lies)]));
    const { end } = run(
      system({ nodes, role, inputs: Array(nodes).fill(value ?? null), faults: { byzantine } }),
    );
    const loyal = end.nodes.filter((node) => !node.byzantine);
    return loyal.every(({ decided }) => decided === (value ?? loyal[0]?.decided));
  });

test.each([[4, 1], [5, 1], [7, 2], ...addForRelease([6, 1], [8, 2])])(
  "with n = %i and k = %i, the attacks break exactly the thresholds that Bracha's proof does not cover",
  (n, k) => {
    const thresholds = range(k, n - k + 1, 1);
    for (const echo of thresholds)
      for (const amplify of thresholds)
        for (const deliver of thresholds) {
          const isProved =
            2 * echo > n + k && amplify > k && deliver - k >= amplify && Math.max(echo, deliver) <= n - k;
          expect(
            survives(createNode(echo, amplify, deliver), n, k),
            `E, A, D = ${[echo, amplify, deliver]}`,
          ).toBe(isProved);
        }
  },
);
