import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  anything,
  compare,
  fuzz,
  generals,
  lying,
  oralMessages,
  orderTree,
  range,
  role,
  run,
  send,
  setTimer,
  sometimes,
  system,
  tolerance,
} from '../../../dist/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';
import { alwaysAgree, listLoyalDecisions } from './always-agree.js';

const { om, commander, lieutenant, runPlot, adversary, positions } = await evaluateCells('09b', [
  'om',
  'commander',
  'lieutenant',
  'runPlot',
  'adversary',
  'positions',
]);

const findViolated = (attacked: Parameters<typeof fuzz>[0], byzantine: number, seed = 1): string[] =>
  fuzz(attacked, { ...adversary, faults: { byzantine }, seed, failFast: true, limits: { steps: 20_000 } })
    .properties.filter(({ verdict }) => verdict === 'violated')
    .map(({ name }) => name);

test('OM(1) holds against every strategy of one traitor among four or five generals, but not among three', () => {
  const createRole = (id: number) => (id === 0 ? commander : lieutenant(1));
  const survives = (nodes: number) =>
    range(0, nodes - 1, 1).every((traitor) =>
      [0, 1].every((order) =>
        // A loyal commander decides its own order, so agreement covers IC2 too.
        alwaysAgree({
          nodes,
          role: createRole,
          inputs: Array(nodes).fill(order),
          faults: { byzantine: { [traitor]: anything(createRole(traitor)) } },
        }),
      ),
    );
  expect([3, 4, 5].map(survives)).toEqual([false, true, true]);
});

test('the attack that breaks OM(1) with seven generals fails against OM(2)', () => {
  expect(listLoyalDecisions(runPlot(1))).toEqual([1, 1, 0, 0, 0]);
  expect(listLoyalDecisions(runPlot(2))).toEqual([0, 0, 0, 0, 0]);
});

test('the same plot splits OM(1) but never OM(2), whatever the number of generals and wherever F divides them', () => {
  for (const nodes of [7, 8, ...addForRelease(9)]) {
    for (const favoured of range(1, nodes - 3, 1)) {
      const countDecisions = (m: number) => {
        const traitors = {
          0: lying(commander, (_, to) => Number(to <= (nodes - 1) / 2)),
          [nodes - 1]: lying(lieutenant(m), (_, to) => Number(to <= favoured)),
        };
        return new Set(listLoyalDecisions(run(om(nodes, m, traitors)))).size;
      };
      expect([1, 2].map(countDecisions)).toEqual([2, 1]);
    }
  }
});

test("the lemma's bound n > 2k + m is exact against traitors that always say retreat", () => {
  for (const k of [1, 2]) {
    for (const m of [1, 2]) {
      const isObeyed = (nodes: number) => {
        const traitors = Object.fromEntries(range(1, k, 1).map((id) => [id, lying(lieutenant(m), () => 0)]));
        return listLoyalDecisions(run(om(nodes, m, traitors))).every((order) => order === 1);
      };
      expect([2 * k + m, 2 * k + m + 1].map(isObeyed)).toEqual([false, true]);
    }
  }
});

test('a traitor cannot change the decisions of OM(1) by forging relay paths or sending in the wrong round', () => {
  const forgeries = [[0], [0, 1], [0, 2], [0, 3], [3]].flatMap((path) =>
    [1, 2].map((to) => send(to, { type: 'Order', path, bit: 0 } as const)),
  );
  const forger = role<object, { type: 'Order'; path: number[]; bit: 0 }>({
    start: () => [{}, ...forgeries, setTimer('again', 2.5)],
    timer: { again: (me) => [me, ...forgeries] },
  });
  expect(listLoyalDecisions(run(om(4, 1, { 3: forger })))).toEqual([1, 1, 1]);
});

test("the notebook's OM(m) relays the same orders and reaches the same decisions as the library's", () => {
  // An odd step keeps both a loyal and a lying commander.
  for (let lies = 0; lies < 32; lies += chooseByTier({ ci: 3, release: 1 })) {
    const corrupt = (loyal: AnyRole) => lying(loyal, (bit, to) => bit ^ ((lies >> (to - 1)) & 1));
    const first = lies % 2;
    const roles = { [first]: corrupt(first === 0 ? commander : lieutenant(2)), 5: corrupt(lieutenant(2)) };
    const ours = run(om(6, 2, roles));
    const theirs = run(
      generals({ nodes: 6, depth: 2, order: 1, traitors: { [first]: corrupt, 5: corrupt } }),
    );
    expect(listLoyalDecisions(ours)).toEqual(listLoyalDecisions(theirs));
    expect(orderTree(ours, { lieutenant: 2 }).rows).toEqual(orderTree(theirs, { lieutenant: 2 }).rows);
  }
});

test('an extra round costs a general: against one traitor, OM(2) fails with four generals but not with five', () => {
  for (const seed of [1, 2, 3]) expect(findViolated(om(4, 2), 1, seed)).toContain('obedience');
  expect(findViolated(om(5, 2), 1)).toEqual([]);
});

test('with other sizes and another seed, the search breaks OM(k) exactly where n ≤ 3k, and the control everywhere', {
  tags: ['release'],
}, () => {
  const attack = (shortfall: number) =>
    tolerance(
      ({ nodes, traitors }) => om(nodes, traitors - shortfall),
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
  const { properties } = fuzz(om(7, 2), {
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

describe('the assignment on depth and loss', async () => {
  const { oral, search } = await evaluateCells('09b', ['oral', 'search']);
  const options = { ...search, trials: 1000, seed: 9 };

  test('further generals do not make up for a missing round, and the short search finds that attack', () => {
    const rows = compare(oral, { nodes: [7, 8, 10], depth: 1, traitors: 2 }, { ...options, trials: 10 });
    expect(rows.map(({ success }) => success.rate)).toEqual([0, 0, 0]);
  });

  test('two silent traitors make the lieutenants of OM(2) disobey among six generals, but not among seven', () => {
    const silent = role<object, never>({ start: () => [{}] });
    const decide = (nodes: number) => listLoyalDecisions(run(om(nodes, 2, { 4: silent, 5: silent })));
    expect(decide(6)).toEqual([1, 0, 0, 0]);
    expect(decide(7)).toEqual([1, 1, 1, 1, 1]);
  });

  test.each([
    [4, 1],
    [5, 1],
    [6, 1],
    [5, 2],
  ])('among %i generals, loss alone breaks OM(%i), and a traitor makes it worse', (nodes, depth) => {
    const grid = { nodes, depth, loss: 0.1, traitors: [0, 1] };
    const [alone, attacked] = compare(oral, grid, { ...options, trials: 300 });
    expect(alone!.success.high).toBeLessThan(1);
    expect(attacked!.success.high).toBeLessThan(alone!.success.low);
    expect([alone!.undecided.rate, attacked!.undecided.rate]).toEqual([0, 0]);
  });

  test.each([0.1, 0.3])('at a loss of %f, five generals do worse than four or six', (loss) => {
    const [five, ...others] = compare(oral, { nodes: [5, 4, 6], depth: 1, loss }, options);
    for (const { success } of others) expect(success.low).toBeGreaterThan(five!.success.high);
  });

  test.each([["the library's", oralMessages], ...addForRelease(["the notebook's", oral])])(
    'among seven generals, %s OM(2) beats OM(1) at low loss only',
    (_, protocol) => {
      const [low, high] = [0.1, 0.3].map((loss) =>
        compare(protocol, { nodes: 7, depth: [1, 2], loss }, { ...options, trials: 400 }).map(
          (row) => row.success,
        ),
      );
      expect(low![1]!.low).toBeGreaterThan(low![0]!.high);
      expect(high![1]!.low).toBeLessThan(high![0]!.high);
    },
  );
});

test('OM(1) is broken with a loyal commander exactly if n ≤ 2k + 1, and with a traitorous one exactly if k > 1', () => {
  const bounds = {
    'loyal commander': (nodes: number, traitors: number) => nodes <= 2 * traitors + 1,
    'traitorous commander': (_: number, traitors: number) => traitors > 1,
  };
  for (const [name, isBroken] of Object.entries(bounds)) {
    expect(positions[name]).toHaveLength(7);
    for (const { nodes, traitors, verdict } of positions[name])
      expect(verdict, `${name}, ${nodes}, ${traitors}`).toBe(isBroken(nodes, traitors) ? 'violated' : 'open');
  }
});
