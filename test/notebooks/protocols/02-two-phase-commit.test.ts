import { expect, test } from 'vitest';
import {
  always,
  commitByPaxos,
  consistency,
  decides,
  decisionsIn,
  type End,
  eventually,
  explore,
  fuzz,
  type Machine,
  machine,
  type Run,
  run,
  sometimes,
  system,
  uniform,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { transaction, requirements, agreement, impatient, committed, aborted, settle, timing } =
  await evaluateCells('02', [
    'transaction',
    'requirements',
    'agreement',
    'impatient',
    'committed',
    'aborted',
    'settle',
    'timing',
  ]);
const neverCommits = always('nobody commits', (end: End) => !decisionsIn(end).includes('commit'));
const listVerdicts = ({ properties }: { properties: readonly { verdict: string }[] }) =>
  properties.map(({ verdict }) => verdict);

test('three participants agree in every execution with a crash and a recovery', () => {
  const found = explore(transaction(['yes', 'yes', 'yes']), {
    properties: [consistency, decides('commit'), decides('abort')],
    faults: { crash: 1, recover: 1 },
  });
  expect(listVerdicts(found)).toEqual(['holds', 'found', 'found']);
});

test.each([
  { votes: ['yes', 'yes', 'yes', 'yes'], properties: [consistency, decides('commit')], last: 'found' },
  { votes: ['yes', 'no', 'yes', 'yes'], properties: [consistency, neverCommits], last: 'open' },
])(
  'fuzzing with loss, duplication and restarts finds no violation of agreement or validity for the votes $votes',
  ({ votes, properties, last }) => {
    const faults = { lose: 'any', duplicate: 1000, crash: 1000, recover: 1000 } as const;
    const found = fuzz(transaction(votes), { properties, faults, limits: { steps: 50_000 } });
    expect(listVerdicts(found)).toEqual(['open', last]);
  },
);

test('every node decides if all crashed nodes recover', () => {
  const allDecide = eventually('all decide', ({ nodes }: End) =>
    nodes.every(({ decided }) => decided !== undefined),
  );
  const found = fuzz(transaction(['yes', 'yes', 'yes']), {
    properties: [allDecide],
    faults: { crash: 5, recover: 5 },
    limits: { steps: 50_000 },
  });
  expect(listVerdicts(found)).toEqual(['open']);
});

test.each([
  { who: 'a bank', nodes: [1, 2, 3], termination: 'holds' },
  { who: 'the coordinator', nodes: [0], termination: 'violated' },
])(
  'with three banks, termination is "$termination" if $who crashes, and a no prevents commit',
  ({ nodes, termination }) => {
    const crashesLate = sometimes(
      'a crash while a bank is uncertain',
      (end: End<{ status?: string }>) =>
        end.nodes.some(({ crashed }) => crashed) &&
        end.nodes.some(({ state }) => state?.status === 'uncertain'),
    );
    for (const [vote, commit] of [
      ['yes', 'found'],
      ['no', 'never'],
    ]) {
      const found = explore(transaction([vote, 'yes', 'yes']), {
        properties: [...requirements, crashesLate],
        faults: { crash: { nodes, atMost: 1 } },
      });
      expect(listVerdicts(found)).toEqual(['holds', 'holds', termination, commit, 'found']);
    }
  },
);

test('the counterexample to termination has a coordinator that stays down, and an uncertain bank', async () => {
  const { search } = await evaluateCells('02', ['search']);
  for (const vote of ['yes', 'no']) {
    const [coordinator, ...banks] = search(['yes', vote], [0]).properties[2].run.end.nodes;
    expect(coordinator.crashed).toBe(true);
    expect(banks).toContainEqual(expect.objectContaining({ state: { status: 'uncertain' } }));
  }
});

test('a misspelt vote is refused instead of counting as no', () => {
  expect(() => transaction(['Yes', 'yes'])).toThrow("must be 'yes' or 'no'");
});

test("the notebook's search exposes a coordinator that always aborts, and one that always commits", async () => {
  const searchWith = async (value: string, votes: string[]) => {
    const overrides = { settle: (me: object, node: object) => settle(me, node, value) };
    const { search } = await evaluateCells('02', ['search'], overrides);
    const [, validity, , commits] = listVerdicts(search(votes, [1, 2]));
    return { validity, commits };
  };
  expect(await searchWith('abort', ['yes', 'yes'])).toEqual({ validity: 'holds', commits: 'never' });
  expect(await searchWith('commit', ['yes', 'no'])).toEqual({ validity: 'violated', commits: 'found' });
});

test('the two runs of the blocking proof lose no message, and look the same to the banks', () => {
  const listViews = ({ events }: Run) =>
    events
      .filter(({ node }) => node > 0)
      .map(({ node, kind, message, after }) => [node, kind, message, after]);
  expect(listViews(committed)).toEqual(listViews(aborted));
  expect([decisionsIn(committed.end), decisionsIn(aborted.end)]).toEqual([['commit'], ['abort']]);
  for (const { messages, end } of [committed, aborted] as Run[]) {
    expect(end.nodes[0]?.crashed).toBe(true);
    expect(messages.filter(({ lost }) => lost)).toEqual([]);
    expect(JSON.stringify(messages)).not.toContain('Decision');
  }
});

test.each([1, 2, 3])('with %d banks, aborting on a timeout violates agreement without a crash', (banks) => {
  const votes = Array(banks).fill('yes');
  const search = (options: object) =>
    listVerdicts(explore(transaction(votes, options), { properties: [agreement] }));
  expect(search({ bank: impatient })).toEqual(['violated']);
  expect(search({})).toEqual(['holds']);
});

test('with consensus the banks decide alike whenever the coordinator crashes, but not if a majority is down', () => {
  const listDecisions = (crash: { node: number; at: number }[], seed = 1) => {
    const network = { delay: uniform(0.5, 1) };
    const banks = system({ nodes: 3, role: commitByPaxos(timing), network, faults: { crash } });
    return run(banks, { seed, until: 300 }).end.nodes.map(({ decided }) => decided);
  };
  const outcomes = new Set<unknown>();
  for (let step = 1; step <= 28; step++) {
    const [coordinator, a, b] = listDecisions([{ node: 0, at: step / 4 }], step);
    expect([coordinator ?? a, b]).toEqual([a, a]);
    outcomes.add(a);
  }
  expect(outcomes).toEqual(new Set(['abort', 'commit']));
  expect(listDecisions([0, 1].map((node) => ({ node, at: 1.3 })))[2]).toBeUndefined();
});

test.each([
  { flaw: 'forgets its vote', change: { stable: [] }, property: 'agreement' },
  { flaw: 'does not ask for the decision', change: { recover() {} }, property: 'termination' },
])("the notebook's search exposes a bank that $flaw when it restarts", async ({ change, property }) => {
  const { participant } = await evaluateCells('02', ['participant']);
  const { search } = await evaluateCells('02', ['search'], { participant: { ...participant, ...change } });
  expect(search(['yes', 'yes'], [1, 2]).properties).toContainEqual(
    expect.objectContaining({ name: property, verdict: 'violated' }),
  );
});

test("the notebook's search exposes a coordinator that does not store its decision", async () => {
  const { coordinator } = await evaluateCells('02', ['coordinator'], {
    machine: (handlers: Machine<object, { type: string }>) => machine({ ...handlers, stable: [] }),
  });
  const { search } = await evaluateCells('02', ['search'], { coordinator });
  expect(search(['yes', 'yes'], [0]).properties[0]).toMatchObject({ name: 'agreement', verdict: 'violated' });
});
