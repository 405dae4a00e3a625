import { expect, test } from 'vitest';
import {
  type AnyRole,
  compare,
  fuzz,
  lying,
  phaseKing,
  range,
  run,
  sameView,
  sometimes,
  system,
  tolerance,
  toleranceMap,
} from '../../../dist/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';
import { notebooks } from '../load-notebooks.js';

const { om, commander, lieutenant, adversary, assumeSame } = await evaluateCells('09a', [
  'assumeSame',
  'om',
  'commander',
  'lieutenant',
  'adversary',
]);

const readCell = (notebook: string, cell: string): string =>
  notebooks.find(({ file }) => file.startsWith(`${notebook}-`))!.cells.find(({ id }) => id === cell)!.source;

const findViolated = (attacked: Parameters<typeof fuzz>[0], byzantine: number, seed = 1): string[] =>
  fuzz(attacked, { ...adversary, faults: { byzantine }, seed, failFast: true, limits: { steps: 20_000 } })
    .properties.filter(({ verdict }) => verdict === 'violated')
    .map(({ name }) => name);

test('the code that the adversary attacks is the code that notebook 09 shows', () => {
  const shown = ['om-commander', 'om-resolve', 'om-lieutenant', 'om-system', 'experiment-setup']
    .map((id) => readCell('09', id))
    .join('\n\n');
  // The first paragraph holds a comment and the imports.
  const copied = readCell('09a', 'om-again').split('\n\n').slice(1).join('\n\n');
  expect(copied).toContain('function om(');
  expect(shown).toContain(copied.slice(0, copied.indexOf('// In place of')));
  expect(shown).toContain(copied.slice(copied.indexOf('// In place of')));
});

test('A receives the same messages whether B lies or the commander equivocates', async () => {
  const { lieutenantLies, commanderLies } = await evaluateCells('09a', ['lieutenantLies', 'commanderLies']);
  expect(sameView([lieutenantLies, commanderLies], { node: 1 }).alt).toContain('the same messages in both');
});

test('in the ring, the majority vote fails in scenario 2, where C0 decides 0 and A1 decides 1', async () => {
  const { covered } = await evaluateCells('09a', ['covered']);
  expect(covered.scenarios.map(({ broken }: { broken: unknown }) => broken !== null)).toEqual([
    false,
    true,
    false,
  ]);
  expect([covered.ring[2].decided, covered.ring[3].decided]).toEqual([0, 1]);
});

test('an extra round costs a general: against one traitor, OM(2) fails with four generals but not with five', () => {
  for (const seed of [1, 2, 3])
    expect(findViolated(om(4, 2, {}, assumeSame), 1, seed)).toContain('obedience');
  expect(findViolated(om(5, 2, {}, assumeSame), 1)).toEqual([]);
});

test('with other sizes and another seed, the search breaks OM(k) exactly where n ≤ 3k, and the control everywhere', {
  tags: ['release'],
}, () => {
  const attack = (shortfall: number) =>
    tolerance(
      ({ nodes, traitors }) => om(nodes, traitors - shortfall, {}, assumeSame),
      { nodes: [5, 8], traitors: [1, 2] },
      { ...adversary, seed: 2, limits: { steps: 50_000 } },
    );
  for (const { nodes, traitors, verdict, warning } of attack(0))
    expect({ verdict, warning }).toEqual({
      verdict: nodes > 3 * traitors ? 'open' : 'violated',
      warning: undefined,
    });
  for (const { nodes, traitors, verdict, run } of attack(1)) {
    expect(verdict).toBe('violated');
    // With enough nodes, only the missing round is to blame, which takes a traitorous commander.
    if (nodes > 3 * traitors) expect(run!.byzantine).toContain(0);
  }
});

test('the search of OM(2) with seven generals reaches runs in which the commander divides the loyal lieutenants', () => {
  const divided = sometimes('divided', ({ nodes }) => {
    const orders = nodes
      .slice(1)
      .filter(({ byzantine }) => !byzantine)
      .map(({ state }) => (state as { heard?: Record<string, number> })?.heard?.['0']);
    return orders.includes(0) && orders.includes(1);
  });
  const { properties } = fuzz(om(7, 2, {}, assumeSame), {
    ...adversary,
    properties: [divided],
    faults: { byzantine: 2 },
    limits: { steps: 20_000 },
  });
  expect(properties[0]!.run).not.toBeNull();
});

test("a bug in the notebook's code changes the map: the search breaks a lieutenant that does not check the sender", () => {
  const checking: AnyRole = lieutenant(1);
  const trusting: AnyRole = {
    ...checking,
    on: {
      Order: (me, order, from, self) => checking.on!.Order!(me, order, order.path?.at?.(-1) ?? from, self),
    },
  };
  const four = system({
    nodes: 4,
    role: (id) => (id === 0 ? commander : trusting),
    inputs: [1, null, null, null],
  });
  expect(findViolated(four, 1)).not.toEqual([]);
});

test('under loss, four generals are close to (1 − p)⁴ against a traitor, and more do worse', () => {
  const rows = compare(
    ({ nodes }: { nodes: number }) => om(nodes, 1),
    { nodes: [4, 5, ...addForRelease(6, 7)], traitors: 1, loss: [0.15, ...addForRelease(0.25)] },
    { ...adversary, trials: 500, seed: 2, limits: { steps: 5_000 } },
  );
  for (const { nodes, loss, success, undecided } of rows) {
    if (nodes === 4) expect(Math.abs(success.rate - (1 - loss) ** 4)).toBeLessThan(0.06);
    else expect(success.high).toBeLessThan((1 - loss) ** 4);
    expect(undecided.rate).toBe(0);
  }
});

test('once a commander has divided five lieutenants three to two, each lost relay of attack splits them', () => {
  const divided = om(6, 1, { 0: lying(commander, (_, to) => Number(to <= 3)) });
  const countDecisions = (lose: number[]) =>
    new Set(
      run(divided, { lose })
        .end.nodes.slice(1)
        .map(({ decided }) => decided),
    ).size;
  expect(countDecisions([])).toBe(1);
  const { messages } = run(divided);
  const fatal = range(1, messages.length, 1).filter((number) => countDecisions([number]) === 2);
  expect(fatal.map((number) => messages[number - 1]!.from)).toEqual([1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3]);
});

test('with seven nodes and two traitors, OM(2) gets at least the runs that break the control, also with other seeds', {
  tags: ['release'],
}, async () => {
  const SIZES = { nodes: [7], traitors: [2] };
  const attack = async (seed: number, name: string) =>
    (await evaluateCells('09a', [name], { SIZES, adversary: { ...adversary, seed } }))[name][0];
  const survivor = await attack(1, 'oralRows');
  expect(survivor.verdict).toBe('open');
  for (const seed of [1, 2, 3, 4]) {
    const control = await attack(seed, 'controlRows');
    expect(control.verdict).toBe('violated');
    expect(control.runs).toBeLessThanOrEqual(survivor.runs);
  }
});

test("with the notebook's effort, the search breaks the phase king exactly where n ≤ 4k, as the rubric expects", async () => {
  const { LIMITS } = await evaluateCells('09a', ['LIMITS']);
  const rows = tolerance(phaseKing, { nodes: range(3, 9, 1), traitors: [1, 2] }, { limits: LIMITS });
  for (const { nodes, traitors, verdict } of rows)
    expect(verdict, `${nodes} nodes, ${traitors} traitors`).toBe(nodes > 4 * traitors ? 'open' : 'violated');
});

test("the reader's relay rule needs three generals against a crash, and four against a liar", async () => {
  const { crashRows, relayRows } = await evaluateCells('09a', ['crashRows', 'relayRows']);
  const listResults = (rows: typeof relayRows) => toleranceMap(rows).rows.map(({ result }) => result);
  expect(listResults(crashRows)).toEqual(['proved', 'proved', 'proved']);
  expect(listResults(relayRows)).toEqual(['broken', 'proved', 'proved']);
});

test('among three generals, a crash defeats the control but not OM(1)', () => {
  const rows = compare(
    ({ depth }: { depth: number }) => om(3, depth, {}, assumeSame),
    { depth: [0, 1], traitors: 1, strategy: 'crash' },
    { ...adversary, trials: 10 },
  );
  expect(rows.map(({ success }) => success.rate)).toEqual([0, 1]);
});
