import { expect, test } from 'vitest';
import {
  compare,
  consistency,
  fuzz,
  lying,
  obedience,
  oralMessages,
  type Run,
  range,
  run,
  system,
  termination,
  tolerance,
  unanimity,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { runScript, firstRules, isLongEnough, allRules, signedBroadcast, following, kingNode, adversary } =
  await evaluateCells('09b', [
    'runScript',
    'firstRules',
    'isLongEnough',
    'allRules',
    'signedBroadcast',
    'following',
    'kingNode',
    'adversary',
  ]);

const listLoyalDecisions = ({ end }: Run) =>
  end.nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided);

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

/** Runs the phase king against traitors that say 1 to the lower half of the nodes, and 0 to the others. */
function countKingDecisions(threshold: number, phases: number, traitors: number[], inputs: number[]): number {
  const role = kingNode(threshold, phases);
  const liar = lying(role, (_, to) => Number(to < inputs.length / 2));
  const byzantine = Object.fromEntries(traitors.map((id) => [id, liar]));
  return new Set(
    listLoyalDecisions(run(system({ nodes: inputs.length, role, inputs, faults: { byzantine } }))),
  ).size;
}

test.each([5, 7, 9])(
  'among %i nodes, only the threshold n/2 + k stops the attacks on both attempts at a phase king',
  (nodes) => {
    const thresholds = [nodes, nodes / 2, nodes / 2 + 1];
    const unanimous = Array(nodes).fill(1);
    const close = range(0, nodes - 1, 1).map((id) => Number(id < nodes / 2));
    expect(thresholds.map((threshold) => countKingDecisions(threshold, 2, [1], unanimous))).toEqual([
      2, 1, 1,
    ]);
    expect(thresholds.map((threshold) => countKingDecisions(threshold, 2, [0], close))).toEqual([1, 2, 1]);
  },
);

test('a traitorous last king undoes agreement at every size with n ≤ 4k, also those that the map omits, and at no other', () => {
  for (const k of [1, 2, 3]) {
    for (const nodes of range(2 * k + 2, 4 * k + 2, 1)) {
      const decisions = countKingDecisions(nodes / 2 + k, k + 1, range(1, k, 1), Array(nodes).fill(1));
      expect(decisions, `${k} of ${nodes}`).toBe(nodes > 4 * k ? 1 : 2);
    }
  }
});

test('at other sizes, the search breaks the control because all its kings are traitors, and proves the phase king', () => {
  const attack = (phases: number) =>
    tolerance(
      ({ nodes }) => system({ nodes, role: kingNode(nodes / 2 + 1, phases) }),
      { nodes: [5, 6], traitors: [1] },
      { ...adversary, properties: [consistency, unanimity, termination], seed: 2, limits: { steps: 30_000 } },
    );
  expect(attack(1).map(({ run }) => run?.byzantine)).toEqual([[0], [0]]);
  expect(attack(2).map(({ proved }) => proved)).toEqual([true, true]);
});

test('malformed messages neither break Dolev-Strong and Phase King nor make a handler fail', () => {
  for (const [attacked, validity] of [
    [signedBroadcast(4, 2, allRules), obedience],
    [system({ nodes: 5, role: kingNode(3.5, 2) }), unanimity],
  ]) {
    const { stopped, warning } = fuzz(attacked, {
      properties: [consistency, validity, termination],
      faults: { byzantine: 1 },
      timing: 'synchronous',
      values: [0, 1],
      failFast: true,
      limits: { steps: 20_000 },
    });
    expect({ stopped, warning }).toEqual({ stopped: 'steps', warning: undefined });
  }
});

test('the threshold that the text suggests can be drawn, and lets the loyal king unite the nodes', async () => {
  const { drawReign } = await evaluateCells('09b', ['drawReign']);
  const { alt } = drawReign({ threshold: 3.5, traitor: 0, inputs: [0, 1, 1, 0, 0] });
  expect(alt.match(/king B, adopts 1/g)).toHaveLength(4);
});

test("without the commander's signature, a traitor violates `consistency` although the lieutenants agree", () => {
  const traitors = { 3: following([{ round: 1, to: 1, bit: 0, signers: [3] }]) };
  const attacked = signedBroadcast(4, 3, without(firstRules[1]), traitors);
  const played = run(attacked);
  expect(listLoyalDecisions(played)).toEqual([1, 0, 0]);
  expect(consistency.holds(played.end, attacked)).toBe(false);
});
