import { expect, test } from 'vitest';
import { compare, consistency, fuzz, oralMessages, range, run } from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';
import { listLoyalDecisions } from './always-agree.js';

const { runScript, firstRules, isLongEnough, allRules, signedBroadcast, following, adversary } =
  await evaluateCells('09b', [
    'runScript',
    'firstRules',
    'isLongEnough',
    'allRules',
    'signedBroadcast',
    'following',
    'adversary',
  ]);

test('each validation rule added to Dolev-Strong stops an attack that succeeds without it', () => {
  const attempts = [firstRules, [...firstRules, isLongEnough], allRules];
  const attack = (signers: number[]) =>
    attempts.map((rules) =>
      listLoyalDecisions(runScript(rules, [{ round: 2, to: 1, bit: 1, signers }])).join(),
    );
  expect(attack([0])).toEqual(['1,0', '0,0', '0,0']);
  expect(attack([0, 0])).toEqual(['1,0', '1,0', '0,0']);
});

test('two traitors can break agreement in Dolev-Strong with two rounds, but the same attack fails with three', () => {
  const traitors = { 0: following([]), 3: following([{ round: 2, to: 1, bit: 1, signers: [0, 3] }]) };
  expect(listLoyalDecisions(run(signedBroadcast(4, 2, allRules, traitors)))).toEqual([1, 0]);
  expect(listLoyalDecisions(run(signedBroadcast(4, 3, allRules, traitors)))).toEqual([1, 1]);
});

test('a scripted attack cannot forge the signature of a loyal node', () => {
  expect(() => runScript(allRules, [{ round: 2, to: 1, bit: 1, signers: [0, 2] }])).toThrow('only as node 0');
});

test('against the first attempt, one late message splits the lieutenants, but neither silence nor a punctual one does', () => {
  const countDecisions = (script: object[]) =>
    new Set(listLoyalDecisions(runScript(firstRules, script))).size;
  expect(countDecisions([])).toBe(1);
  for (const to of [1, 2])
    expect([1, 2].map((round) => countDecisions([{ round, to, bit: 1, signers: [0] }]))).toEqual([1, 2]);
});

test('with more generals and rounds too, a late order breaks the first attempt, and a repeated signer the second', () => {
  for (const [nodes, rounds] of [
    [4, 3],
    [6, 4],
  ] as const) {
    const countDecisions = (rules: unknown[], signers: number[]) => {
      const traitors = { 0: following([{ round: rounds, to: 1, bit: 1, signers }]) };
      return new Set(listLoyalDecisions(run(signedBroadcast(nodes, rounds, rules, traitors)))).size;
    };
    const repeated = Array(rounds).fill(0);
    expect(countDecisions(firstRules, [0])).toBe(2);
    expect(countDecisions([...firstRules, isLongEnough], repeated)).toBe(2);
    expect(countDecisions(allRules, repeated)).toBe(1);
  }
});

/** Whether the notebook's adversary breaks signed broadcast, by default with the notebook's budget. */
const isBroken = (nodes: number, rounds: number, rules: unknown[], seed: number, steps = 15_000): boolean =>
  fuzz(signedBroadcast(nodes, rounds, rules), {
    ...adversary,
    faults: { byzantine: 2 },
    seed,
    failFast: true,
    limits: { steps },
  }).properties.some(({ verdict }) => verdict === 'violated');

const without = (removed: unknown) => allRules.filter((rule: unknown) => rule !== removed);

test('with five generals, another seed and more steps, the search breaks the same four variants, and not the protocol', {
  tags: ['release'],
}, () => {
  for (const rule of [...firstRules, isLongEnough])
    expect(isBroken(5, 3, without(rule), 2, 30_000)).toBe(true);
  expect(isBroken(5, 2, allRules, 2, 30_000)).toBe(true);
  expect(isBroken(5, 3, allRules, 2, 30_000)).toBe(false);
});

test("with the notebook's budget, the search misses the unchecked length of a chain with some seeds only", {
  tags: ['release'],
}, () => {
  const found = range(1, 10, 1).map((seed) => isBroken(4, 3, without(isLongEnough), seed));
  expect(new Set(found)).toEqual(new Set([true, false]));
});

test("with the notebook's budget, the search usually misses the repeated signer", () => {
  const found = [2, 3, 4, 5, 6].filter((seed) => isBroken(4, 3, [...firstRules, isLongEnough], seed));
  expect(found.length).toBeLessThanOrEqual(2);
});

test('at another loss rate too, the strongest attack found is close to (1 − p)², and harms OM(1) more', {
  tags: ['release'],
}, () => {
  const [signed, oral] = compare(
    { signed: () => signedBroadcast(4, 2, allRules), oral: () => oralMessages({ nodes: 4, depth: 1 }) },
    { traitors: 1, loss: 0.4 },
    { ...adversary, plans: 48, seed: 2, limits: { steps: 5_000 } },
  );
  expect(Math.abs(signed!.success.rate - 0.6 ** 2)).toBeLessThan(0.05);
  expect(Math.abs(oral!.success.rate - 0.6 ** 4)).toBeLessThan(0.05);
  expect(signed!.undecided.rate).toBe(0);
});

test('malformed messages neither break Dolev-Strong nor make a handler fail', () => {
  const { stopped, warning } = fuzz(signedBroadcast(4, 2, allRules), {
    ...adversary,
    faults: { byzantine: 1 },
    malformed: true,
    failFast: true,
    limits: { steps: 20_000 },
  });
  expect({ stopped, warning }).toEqual({ stopped: 'steps', warning: undefined });
});

test("without the commander's signature, a traitor violates `consistency` although the lieutenants agree", () => {
  const traitors = { 3: following([{ round: 1, to: 1, bit: 0, signers: [3] }]) };
  const attacked = signedBroadcast(4, 3, without(firstRules[1]), traitors);
  const played = run(attacked);
  expect(listLoyalDecisions(played)).toEqual([1, 0, 0]);
  expect(consistency.holds(played.end, attacked)).toBe(false);
});
