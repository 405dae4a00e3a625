// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../../src/index.js';
import { DRAFT, REPAIRS } from '../../../assignments/retired/phase-king-repairs.js';
import { applyEdits, evaluateAfter } from '../../../assignments/shared/edit-cell.js';
import { addForRelease, chooseByTier } from '../../../support/release-tier.js';

const { consistency, fuzz, machine, obedience, signingWith, system, termination, tolerance, unanimity } =
  library;
const model = { timing: 'synchronous', values: [0, 1] } as const;

/** Attacks the solution of the assignment repairedKing, which tolerates k traitors exactly if n > 3k. */
function attackKing(nodes: number, traitors: number, options: { seed?: number; limits?: { steps: number } }) {
  const createKing: (traitors: number) => library.AnyRole = evaluateAfter(
    applyEdits(DRAFT, Object.values(REPAIRS)),
    library,
    'draftKing',
  );
  return tolerance(
    () => system({ nodes, role: createKing(traitors) }),
    { nodes: [nodes], traitors: [traitors] },
    { ...model, properties: [consistency, unanimity, termination], ...options },
  )[0]!;
}

test.each([3, ...addForRelease(1, 2)])(
  'two traitors break the three-round phase king among six nodes, with seed %i',
  (seed) => {
    const { verdict, run } = attackKing(6, 2, { seed });
    expect(verdict).toBe('violated');
    expect(run?.byzantine).toHaveLength(2);
  },
);

test.each([
  [4, 1],
  [7, 2],
])('the three-round phase king is not accused with n = %i and k = %i', (nodes, traitors) => {
  const { verdict, warning = '' } = attackKing(nodes, traitors, {
    limits: { steps: chooseByTier({ ci: 20_000, release: 50_000 }) },
  });
  expect(verdict).toBe('open');
  expect(warning).not.toMatch(/discarded|flood/);
});

test.each(['symbolic', 'ed25519'] as const)(
  'traitors cannot use a loyal %s signature from a fault-free run with another input',
  (scheme) => {
    const { sign, isSignedBy } = signingWith(scheme);
    const role = machine<{ isDone: boolean }, { type: 'Order'; bit: number; seal: string }, number>({
      state: () => ({ isDone: false }),
      start(_, node) {
        if (node.id === 0) node.broadcast({ type: 'Order', bit: node.input, seal: sign(0, `${node.input}`) });
      },
      on: {
        Order(me, { bit, seal }, _from, node) {
          if (me.isDone || !isSignedBy(0, `${bit}`, seal)) return;
          me.isDone = true;
          node.decide(bit);
        },
      },
    });
    const { stopped, warning } = fuzz(system({ nodes: 3, role, inputs: [1, null, null] }), {
      ...model,
      properties: [obedience],
      faults: { byzantine: 1 },
      malformed: false,
      limits: { steps: 3_000 },
    });
    // The audit would discard a forgery, and warn of it.
    expect({ stopped, warning }).toEqual({ stopped: 'steps', warning: undefined });
  },
);
