import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  type AnyRole,
  anything,
  compare,
  type End,
  everyRun,
  generals,
  lying,
  oralMessages,
  orderTree,
  type Run,
  range,
  role,
  run,
  send,
  setTimer,
  system,
} from '../../../dist/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const { om, commander, lieutenant, voter, runPlot } = await evaluateCells('09', [
  'om',
  'commander',
  'lieutenant',
  'voter',
  'runPlot',
]);

const listLoyalDecisions = ({ end }: Run) =>
  end.nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided);

test('a vote that a Byzantine node sends three times is counted once', () => {
  const votes = [1, 2, 3].map(() => send(0, { type: 'Say', round: 1, value: 1 } as const));
  const repeater = role<object, { type: 'Say'; round: 1; value: 1 }>({ start: () => [{}, ...votes] });
  const election = system({
    nodes: 3,
    role: voter,
    inputs: [0, 0, 0],
    faults: { byzantine: { 2: repeater } },
  });
  expect(listLoyalDecisions(run(election))).toEqual([0, 0]);
});

test('the traitor of Figure 9.1 splits the vote', async () => {
  const { deceived } = await evaluateCells('09', ['deceived']);
  expect(listLoyalDecisions(run(deceived))).toEqual([1, 0]);
});

/** Whether the loyal nodes decide alike, whichever bits the traitor sends. */
function alwaysAgree(attacked: Parameters<typeof system>[0]): boolean {
  const outcomes = {
    agreement: ({ nodes }: End) =>
      new Set(nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided)).size === 1,
  };
  return everyRun(system({ ...attacked, outcomes })).outcomes.agreement!.broken === null;
}

test.each([3, 4, 5, 6, 7])(
  'a traitor, unlike an honest voter, splits %i voters exactly when the loyal ones are one short of a majority',
  (nodes) => {
    const listSplits = (last: AnyRole) =>
      range(0, nodes - 1, 1).filter((ones) => {
        const inputs = range(0, nodes - 1, 1).map((id) => Number(id < ones));
        return !alwaysAgree({ nodes, role: voter, inputs, faults: { byzantine: { [nodes - 1]: last } } });
      });
    expect(listSplits(anything(voter))).toEqual([Math.floor(nodes / 2)]);
    expect(listSplits(voter)).toEqual([]);
  },
);

test('two runs with the same decision have different loyal majorities', async () => {
  const { twoVotes } = await evaluateCells('09', ['twoVotes']);
  expect(twoVotes['run 1'].slice(-2)).toEqual(['1', '0']);
  expect(twoVotes['run 2'].slice(-2)).toEqual(['0', '0']);
});

const listRates = (rows: readonly { success: { rate: number } }[]) => rows.map(({ success }) => success.rate);

/** Whether a traitor sends the opposite of a loyal commander's order. */
function containsLie({ messages, byzantine, end }: Run): boolean {
  const opposite = 1 - Number(end.nodes[0]!.decided);
  return (
    !byzantine.includes(0) &&
    messages.some(
      ({ from, message }) => byzantine.includes(from) && (message as { bit?: number }).bit === opposite,
    )
  );
}

describe('beat the traitor', async () => {
  type Rule = (order: number | null, relayed: number[]) => number;
  const { attackRule, testRule, myRule, takeMajority } = await evaluateCells('09', [
    'attackRule',
    'testRule',
    'myRule',
    'takeMajority',
  ]);

  test.each<[string, Rule, number[], number[]]>([
    ['plain obedience falls to a crash', myRule, [0, 0], [0, 0]],
    ['always retreating disobeys the commander', () => 0, [0, 0], [0, 0]],
    [
      'trusting a relay survives a crash, but not a lie',
      (order, relayed) => order ?? relayed[0] ?? 0,
      [1, 1],
      [0, 0],
    ],
    [
      'attacking on any report survives a crash, but not a lie',
      (order, relayed) => Math.max(order ?? 0, ...relayed),
      [1, 1],
      [0, 0],
    ],
    [
      'following the last relay without an order falls to a commander that both lies and omits',
      (order, relayed) => (order === null ? (relayed.at(-1) ?? 0) : takeMajority(order, relayed)),
      [1, 1],
      [0, 0],
    ],
    ['the majority falls only to a traitor among three', takeMajority, [1, 1], [0, 1]],
  ])('%s', (_, rule, crashes, lies) => {
    expect(listRates(attackRule(rule, [3, 4], 'crash'))).toEqual(crashes);
    expect(listRates(attackRule(rule, [3, 4], 'strongest'))).toEqual(lies);
    expect(testRule(rule).alt).toContain('Space-time');
  });

  test('the run that beats the majority contains a lie', () => {
    expect(containsLie(run(attackRule(takeMajority, [3], 'strongest')[0]))).toBe(true);
  });

  const truthTables = range(0, 511, chooseByTier({ ci: 17, release: 1 }));
  test(`a traitor defeats each of ${truthTables.length} rules for three generals`, () => {
    // Most rules fail even without a fault, of which `compare` warns.
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    for (const truthTable of truthTables) {
      // The order and the one relay are each 0, 1 or missing, which makes nine cases.
      const rule: Rule = (order, [relay]) => (truthTable >> (3 * (order ?? 2) + (relay ?? 2))) & 1;
      const [row] = attackRule(rule, [3], 'strongest');
      expect(row.success.rate, `rule ${truthTable}`).toBe(0);
      expect(new Set(listLoyalDecisions(run(row))), `rule ${truthTable}`).toEqual(new Set([0, 1]));
    }
  }, 900_000);
});

test('if k nodes are down from the start, 2k + 1 voters agree on valid bits, but 2k do not', () => {
  for (const down of [1, 2, 3]) {
    const vote = (inputs: number[]) => {
      const crash = range(0, down - 1, 1).map((node) => ({ node, at: 0 }));
      return listLoyalDecisions(
        run(system({ nodes: inputs.length, role: voter, inputs, faults: { crash } })),
      ).slice(down);
    };
    const nodes = 2 * down + 1;
    for (const ones of range(0, down + 1, 1)) {
      const inputs = range(1, nodes, 1).map((place) => Number(place > nodes - ones));
      expect(new Set(vote(inputs))).toEqual(new Set([Number(ones === down + 1)]));
    }
    expect(vote(Array(2 * down).fill(1))).toEqual(Array(down).fill(0));
  }
});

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
  for (const nodes of [7, 8, 9]) {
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
  for (let lies = 0; lies < 32; lies++) {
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

describe('the experiment', async () => {
  const { oral, search } = await evaluateCells('09', ['oral', 'search']);
  const options = { ...search, seed: 9 };

  const attack = async (changes: object) =>
    (await evaluateCells('09', ['attacked'], { search: options, ...changes })).attacked;

  test.each([1, ...addForRelease(2)])(
    'with %i faulty, only 3k generals fail, and only to a lie',
    async (K) => {
      const rows = await attack({ K });
      expect(listRates(rows)).toEqual([1, 0, 1, 1]);
      expect(rows[1]).toMatchObject({ nodes: 3 * K, strategy: 'strongest' });
      expect(containsLie(run(rows[1]))).toBe(true);
    },
  );

  test('traitors that only stay silent do not defeat 3k generals', async () => {
    expect(listRates(await attack({ FAULTS: ['silent'] }))).toEqual([1, 1]);
  });

  test.each([1, ...addForRelease(2)])(
    'if silence counts as retreat, %i crashes defeat 3k generals too',
    async (K) => {
      expect(listRates(await attack({ K, PROTOCOL: oral, FAULTS: ['crash'] }))).toEqual([0, 1]);
    },
  );

  test('four or five generals withstand two crashes, but not two traitors', {
    tags: ['release'],
  }, async () => {
    expect(listRates(await attack({ GENERALS: [4, 5] }))).toEqual([1, 0, 1, 0]);
  });

  test('under loss, a crash harms the majority rule, and a lie harms it more', async () => {
    const { lossy } = await evaluateCells('09', ['lossy'], { LOSS: [0.2], search: options });
    const [faultless, crash, traitor] = lossy.map(({ success }: { success: object }) => success);
    expect(faultless.high).toBeLessThan(1);
    expect(crash.high).toBeLessThan(faultless.low);
    expect(traitor.high).toBeLessThan(crash.low);
  });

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
