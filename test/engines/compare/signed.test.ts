// @module-tag long
import { expect, test } from 'vitest';
import {
  compare,
  consistency,
  explain,
  obedience,
  run,
  signedMessages,
  termination,
} from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { captureWarnings, expectRate } from './protocols.js';
import { buildSignedBroadcast, buildSignedEchoes } from './signed-protocols.js';

const search = {
  properties: [obedience, consistency, termination],
  values: [0, 1],
  trials: 400,
  plans: 32,
  limits: { steps: 2_000 },
  workers: 1,
};

// The k traitors hand a signed order to one loyal lieutenant so late that its n - k - 1 relays must all arrive.
test.each([[3, 6, 1], ...addForRelease([3, 7, 1], [2, 7, 3], [2, 7, 10], [5, 8, 1])])(
  '%i traitors find the late order among %i generals, with seed %i',
  (traitors, nodes, seed) => {
    const [row] = compare(
      signedMessages,
      { nodes, traitors, depth: traitors, loss: 0.3 },
      { seed, workers: 1 },
    );
    expectRate(row!.success, 0.7 ** (nodes - traitors - 1));
    expect(explain(row!).attack).toMatch(/tells? nodes? .*Order\(bit/);
  },
);

test.each([
  ...addForRelease(['Ed25519', { kind: 'ed25519' }] as const),
  ...addForRelease(['relays at once', { isEager: true }] as const),
  [
    'signatures inside longer strings',
    { encode: (text: string) => `<${text}>`, decode: (text: string) => text.slice(1, -1) },
  ],
] as const)('a machine with %s meets the late order, and no forgery', (_, design) => {
  captureWarnings();
  const [lossless, lossy] = compare(
    buildSignedBroadcast(5, 2, design),
    { traitors: 2, loss: [0, 0.3] },
    search,
  );
  expect(lossless!.success.rate).toBe(1);
  expectRate(lossy!.success, 0.7 ** 2);
  expect(explain(lossy!).attack).toMatch(/tells? nodes? .*Chain\(bit/);
});

test('an asynchronous protocol is split only if its quorums need not share a loyal node, and the lie is named', () => {
  captureWarnings();
  const [small, large] = [2, 3].map(
    (quorum) =>
      compare(
        buildSignedEchoes(4, quorum, 'ed25519'),
        { traitors: 1 },
        { ...search, properties: [consistency] },
      )[0]!,
  );
  expect([small!.success.rate, large!.success.rate]).toEqual([0, 1]);
  expect(run(small!).byzantine).toEqual([0]);
  expect(explain(small!).attack).toMatch(/node 0 tells nodes? .*Order\(bit/);
  expect(explain(small!).attack).not.toMatch(/[\da-f]{20}/);
});

test('a protocol that encodes some of its signatures gets a warning', () => {
  const warnings = captureWarnings();
  const reverse = (text: string, signer: number) => (signer === 0 ? [...text].reverse().join('') : text);
  compare(buildSignedBroadcast(4, 1), { traitors: 1 }, search);
  expect(warnings()).not.toContain('without encoding');
  compare(buildSignedBroadcast(4, 1, { encode: reverse, decode: reverse }), { traitors: 1 }, search);
  expect(warnings()).toContain('without encoding');
});

test('the rows of a signed protocol are the same for any number of workers', () => {
  const [alone, shared] = [1, 3].map((workers) =>
    compare(
      buildSignedBroadcast(4, 1, { kind: 'ed25519' }),
      { traitors: 1, loss: [0.1, 0.3] },
      { ...search, workers },
    ),
  );
  expect(shared).toEqual(alone);
});
