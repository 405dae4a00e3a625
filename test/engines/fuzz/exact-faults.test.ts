// @module-tag long
import {
  type AnyRole,
  always,
  attackIn,
  compare,
  consistency,
  type End,
  experiment,
  explain,
  inRounds,
  lossCurve,
  machine,
  run,
  type System,
  system,
  termination,
  tolerance,
  toleranceMap,
  toleranceSteps,
  unanimity,
  validity,
} from 'quorumlab';
import { expect, test, vi } from 'vitest';
import { Random } from '../../../src/engines/random/random.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { floodMin, paxosInRounds, twoRoundKing } from '../../support/round-protocols.ts';
import { captureWarnings } from '../compare/protocols.js';

const ANY_LOSS = { faults: { lose: 'any' } } as const;
const CRASH = { strategy: 'crash' } as const;
const QUICK = { trials: 100, workers: 1, plans: 4 };

const listResults = (rows: ReturnType<typeof tolerance>) =>
  toleranceMap(rows).rows.map(({ result }) => result);

const combine = <Item>(lists: Item[][]): Item[][] =>
  lists.reduce<Item[][]>((heads, list) => heads.flatMap((head) => list.map((item) => [...head, item])), [[]]);

const listSubsets = (count: number): number[][] =>
  Array.from({ length: 2 ** count }, (_, mask) => [...Array(count).keys()].filter((i) => mask & (1 << i)));

test('sizes with one survivor follow the others, and only with crashes', () => {
  const sizes = { nodes: [1, 2, 3, 4], traitors: [1, 2] };
  const listSizes = (options: object) =>
    tolerance(floodMin(3), sizes, options).map(({ nodes, traitors }) => `${traitors} of ${nodes}`);
  const usual = ['1 of 3', '1 of 4', '2 of 4'];
  expect(listSizes({})).toEqual(usual);
  expect(listSizes(CRASH)).toEqual([...usual, '1 of 2', '2 of 3']);
  expect(toleranceMap(tolerance(floodMin(3), { ...sizes, ...CRASH })).alt).toContain('at 2, 3 and 4 nodes');
  expect(() => tolerance(floodMin(3), { nodes: [2], traitors: [2] }, CRASH)).toThrow('leaves a survivor');
});

test.each([2, 3])('with one survivor, FloodSet needs only k rounds against k = %i crashes', (crashes) => {
  const size = { nodes: [crashes + 1], traitors: [crashes] };
  const rows = [crashes - 1, crashes].map((rounds) => tolerance(floodMin(rounds), size, CRASH));
  expect(rows.flatMap(listResults)).toEqual(['broken', 'proved']);
});

test('the random search also takes a size with one survivor', () => {
  const options = { ...CRASH, bound: { rounds: 60 }, limits: { steps: 5_000 } };
  const rows = [1, 2].flatMap((rounds) =>
    tolerance(floodMin(rounds), { nodes: [3], traitors: [2] }, options),
  );
  expect(rows.map(({ verdict }) => verdict)).toEqual(['violated', 'open']);
});

test('FloodSet needs k + 1 rounds against k crashes', () => {
  for (const crashes of [1, 2, 3]) {
    const size = { nodes: [crashes + 2], traitors: [crashes] };
    const results = [crashes, crashes + 1].flatMap((rounds) =>
      listResults(tolerance(floodMin(rounds), size, CRASH)),
    );
    expect(results).toEqual(['broken', 'proved']);
  }
});

test('Paxos is safe under any loss exactly if two quorums overlap', () => {
  const nodes = [3, 4, ...addForRelease(5)];
  for (const quorum of [1, 2, 3])
    expect(listResults(tolerance(paxosInRounds(quorum), { nodes }, ANY_LOSS))).toEqual(
      nodes.map((count) => (2 * quorum > count ? 'proved' : 'broken')),
    );
});

test('no protocol of one round saves the two generals, and nor does a longer exchange', () => {
  captureWarnings();
  // Each general decides by its input and what it hears. The table has the rule of each.
  const build = (rounds: number, table: readonly number[]) => () =>
    system({
      nodes: 2,
      role: inRounds({
        rounds,
        values: [0, 1],
        state: ({ input }) => ({ bit: input }),
        send: (me) => me.bit,
        receive(me, heard, round, node) {
          me.bit = table[6 * node.id + 3 * me.bit + (heard[1 - node.id] ?? 2)];
          if (round === rounds) node.decide(me.bit);
        },
      }),
    });
  // Unanimity fixes the entries in which a general hears nothing or its own bit.
  for (const [a, b, c, d] of combine(Array(4).fill([0, 1]) as number[][]))
    for (const rounds of [1, 2, 5]) {
      const table = [0, a, 0, b, 1, 1, 0, c, 0, d, 1, 1] as number[];
      const [row] = tolerance(build(rounds, table), { nodes: [2] }, ANY_LOSS);
      expect(row).toMatchObject({ search: 'exact', property: 'consistency' });
    }
});

/** Nodes count the ones and the silences that they hear. They may keep quiet, and may decide in any round, or never. */
function generateProtocol(random: Random, rounds: number) {
  const least = random.pick([1, 2, 3, 3]);
  const adopts = random.pick(['least', 'least', 'leader', 'own']);
  const isQuiet = random.pick([false, false, true]);
  const firstDecision = random.pick([1, rounds, rounds]);
  const needsSame = random.pick([true, false]);
  return inRounds({
    rounds,
    values: [0, 1],
    state: ({ input }) => ({ bit: input, isDone: false }),
    send: (me, round) => (isQuiet && round > 1 && me.bit === 1 ? null : me.bit),
    receive(me, heard, round, node) {
      const bits = heard.filter((bit) => bit !== null);
      if (adopts === 'least') me.bit = Math.min(me.bit, ...bits);
      if (adopts === 'leader') me.bit = heard[round - 1] ?? me.bit;
      const isSure = bits.filter((bit) => !needsSame || bit === me.bit).length >= Math.min(least, node.nodes);
      if (round >= firstDecision && isSure && !me.isDone) node.decide(me.bit);
      me.isDone ||= round >= firstDecision && isSure;
    },
  });
}

test('the search agrees with every pattern of loss in the simulator, on generated protocols', () => {
  captureWarnings();
  const random = new Random(2, 0);
  const properties = [consistency, validity];
  const verdicts = Array.from({ length: chooseByTier({ ci: 16, release: 40 }) }, (_, i) => {
    const [nodes, rounds] = i % 2 === 0 ? [2, 2] : [3, 1];
    const role = generateProtocol(random, rounds);
    const isSafe = combine(Array(nodes).fill([0, 1]) as number[][]).every((inputs) => {
      const built = system({ nodes, role, inputs });
      return listSubsets(nodes * (nodes - 1) * rounds).every((lose) => {
        const end = runLosing(built, lose);
        return end === null || properties.every(({ holds }) => holds(end, built));
      });
    });
    const [row] = tolerance(() => system({ nodes, role }), { nodes: [nodes] }, { ...ANY_LOSS, properties });
    expect(row?.search).toBe('exact');
    expect(row?.verdict === 'holds').toBe(isSafe);
    return row?.verdict;
  });
  expect(new Set(verdicts)).toEqual(new Set(['holds', 'violated']));
});

/** Returns null if the run has fewer messages than are to be lost. */
function runLosing(built: System, lose: number[]) {
  try {
    return run(built, { lose }).end;
  } catch (error) {
    if (/lose/.test(String(error))) return null;
    throw error;
  }
}

test('the search agrees with running every crash in the simulator, on generated protocols', () => {
  captureWarnings();
  const random = new Random(3, 0);
  const verdicts = Array.from({ length: chooseByTier({ ci: 10, release: 30 }) }, (_, i) => {
    const [nodes, crashes] = i % 5 === 0 ? [4, 2] : [3, 1];
    const role = generateProtocol(random, random.pick([1, 2, crashes + 1]));
    const properties = i % 2 === 0 ? [consistency, validity] : [consistency, unanimity, termination];
    const options = { properties, values: [0, 1] };
    // With a further timer, the role is no longer one in rounds, so `compare` runs each crash.
    const hidden = { ...role, timer: { ...role.timer, unused: (me: object) => me } };
    const [each, exact] = [hidden, role as AnyRole].map(
      (one) =>
        compare(
          () => system({ nodes, role: one }),
          { traitors: crashes, ...CRASH },
          { trials: 10, workers: 1, ...options },
        )[0],
    );
    expect(explain(each as never).attack).not.toContain('exact search');
    expect([exact?.success.rate, exact?.unsafe.rate]).toEqual([each?.success.rate, each?.unsafe.rate]);

    const [row] = tolerance(
      () => system({ nodes, role }),
      { nodes: [nodes], traitors: [crashes] },
      { ...options, ...CRASH },
    );
    expect(row?.search).toBe('exact');
    expect(row?.verdict === 'holds').toBe(each?.success.rate === 1);
    return row?.verdict;
  });
  expect(new Set(verdicts)).toEqual(new Set(['holds', 'violated']));
});

test('maps and stories speak of crashes and of lost messages', () => {
  const crashed = tolerance(floodMin(1), { nodes: [3], traitors: [1] }, CRASH);
  expect(attackIn(crashed).story).toMatch(/crashes while sending, and reaches only [A-D]/);
  expect(toleranceMap(crashed).caption).toContain('nodes and crashes');
  expect(toleranceMap(crashed).caption).not.toContain('traitor');

  const lossy = tolerance(paxosInRounds(2), { nodes: [3, 4] }, ANY_LOSS);
  expect(attackIn(lossy, { nodes: 4 }).story).toMatch(/messages? from [A-D] to .* (is|are) lost/);
  expect(toleranceMap(lossy).caption).toContain('only safety is judged');
  expect(lossy[0]?.properties).not.toContain('termination');
});

test('compare tells a safe Paxos from a lucky one, whatever the inputs of its trials', () => {
  const warnings = captureWarnings();
  const withInputs = (quorum: number) => () =>
    system({ ...paxosInRounds(quorum)({ nodes: 5 }), inputs: [1, 1, 0, 0, 0] });
  const measure = (quorum: number, options = {}) =>
    compare(withInputs(quorum), { loss: [0, 0.05, 0.1] }, { ...QUICK, ...options });

  const safe = lossCurve(measure(3), { outcomes: ['success', 'unsafe'] });
  expect(safe.caption).toContain('proved safe under any loss, for all inputs among 0 and 1');
  expect(lossCurve(measure(2, { values: 'fixed' })).caption).toContain(
    'only for fixed inputs ([1, 1, 0, 0, 0])',
  );
  expect(warnings()).toBe('');

  const lucky = measure(2);
  expect(lucky.map(({ unsafe }) => unsafe.rate)).toEqual([0, 0, 0]);
  expect(warnings()).toContain('An unsafe run exists, although no trial met it');
  expect(lossCurve(lucky).caption).not.toContain('proved');
  expect(warnings()).toContain('It has other inputs than the trials');
  const { end, messages } = run(lucky[1] as never);
  expect(consistency.holds(end, withInputs(2)())).toBe(false);
  expect(messages.filter(({ lost }) => lost).length).toBeLessThanOrEqual(8);
});

test('nothing is claimed under loss about a property that the search cannot judge', () => {
  const properties = [
    always('reads a state', ({ nodes }) => nodes.every(({ state }) => state !== undefined)),
  ];
  const rows = compare(paxosInRounds(2), { nodes: 3, loss: [0.1, 0.2] }, { ...QUICK, properties });
  expect(lossCurve(rows, { outcomes: ['unsafe'] }).caption).not.toContain('proved');
});

test('a commit is judged by its outcome and by agreement, in compare and in tolerance', () => {
  captureWarnings();
  const commit = (onSilence: string | null) => () =>
    system({
      nodes: 3,
      inputs: ['yes', 'yes', 'yes'],
      role: inRounds({
        rounds: 2,
        values: (round): string[] => (round === 1 ? ['yes', 'no'] : ['commit', 'abort']),
        state: () => ({ result: null as string | null }),
        send: (me, round, node) => (round === 1 ? node.input : me.result),
        receive(me, heard, round, node) {
          if (round === 1 && node.id === 0)
            me.result = heard.every((vote) => vote === 'yes') ? 'commit' : 'abort';
          const result = heard[0] ?? onSilence;
          if (round === 2 && result !== null) node.decide(result);
        },
      }),
      outcomes: { success: ({ nodes }) => nodes.every((node) => node.crashed || node.decided === 'commit') },
    });
  const judge = (onSilence: string | null) => [
    listResults(tolerance(commit(onSilence), { nodes: [3] }, ANY_LOSS))[0],
    /proved safe|not safe/.exec(
      lossCurve(compare(commit(onSilence), { loss: [0, 1e-6] }, QUICK)).caption ?? '',
    )?.[0],
  ];
  expect(lossCurve(compare(commit(null), { loss: [0, 0.1] }, QUICK)).caption).toContain(
    'covers agreement only',
  );
  expect([judge(null), judge('abort')]).toEqual([
    ['proved', 'proved safe'],
    ['broken', 'not safe'],
  ]);
});

test('an outcome that counts crashed nodes is refused with crashes, but not under loss', () => {
  captureWarnings();
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive(_me, heard, _round, node) {
      if (!heard.includes(null)) node.decide(heard[0] ?? 0);
    },
  });
  const success = ({ nodes }: End) => nodes.every(({ decided }) => decided !== undefined);
  const blocking = () => system({ nodes: 3, role, inputs: [0, 1, 1], outcomes: { success } });
  expect(() => tolerance(blocking, { nodes: [3], traitors: [1] }, CRASH)).toThrow(
    '`success` also counts faulty nodes',
  );
  expect(toleranceMap(tolerance(blocking, { nodes: [3] }, ANY_LOSS)).caption).toContain(
    'covers agreement only',
  );
});

test('a handler prints nothing during the exact search or the trials in rounds', () => {
  captureWarnings();
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive(_me, heard, _round, node) {
      console.log('from a handler');
      node.decide(heard[0] ?? 0);
    },
  });
  const talkative = () => system({ nodes: 3, role });
  tolerance(talkative, { nodes: [3], traitors: [1] }, CRASH);
  compare(talkative, { loss: [0, 0.1] }, QUICK);
  const lines = log.mock.calls.flat();
  log.mockRestore();
  expect(lines).not.toContain('from a handler');
});

test('an election is not called safe just because no node changes its decision', () => {
  captureWarnings();
  const role = inRounds({
    rounds: 1,
    values: ['here'],
    send: () => 'here',
    receive: (_me, heard, _round, node) =>
      node.decide(heard.indexOf('here') === node.id ? 'leader' : 'follower'),
  });
  const success = ({ nodes }: End) => nodes.filter(({ decided }) => decided === 'leader').length === 1;
  const rows = compare(() => system({ nodes: 3, role, outcomes: { success } }), { loss: [0, 0.4] }, QUICK);
  expect(lossCurve(rows).caption).not.toContain('proved');
});

test('a proof does not carry over to a protocol that is built differently for another loss rate', () => {
  captureWarnings();
  const build = ({ loss }: { loss: number }) => ({
    ...paxosInRounds(loss > 0.002 ? 2 : 3)({ nodes: 4 }),
    network: { loss },
  });
  const adaptive = experiment({
    name: 'adaptive',
    about: 'A Paxos whose quorum shrinks as the loss grows.',
    slide: 'none',
    parameters: { loss: { kind: 'probability', default: 0, about: 'probability that a message is lost' } },
    system: ({ loss }) => ({
      nodes: 4,
      role: build({ loss }).roles[0] as AnyRole,
      network: { loss },
      outcomes: {},
    }),
  });
  const { caption } = lossCurve(compare({ adaptive }, { loss: [0.001, 0.003] }, { ...QUICK, trials: 20 }));
  expect(caption).toMatch(/as built for loss 0\.1%\) is proved safe.*as built for loss 0\.3%\) is not safe/);
});

test('a size with too many states still meets the chain of crashes', () => {
  const rows = tolerance(floodMin(4), { nodes: [9], traitors: [4] }, { ...CRASH, bound: { rounds: 60 } });
  expect(rows[0]).toMatchObject({ verdict: 'violated', property: 'consistency' });
  expect(rows[0]?.search).toBeUndefined();
  expect(attackIn(rows).story.match(/crashes/g)).toHaveLength(4);
});

test('another protocol is refused, and told which search it can use', () => {
  const idle = ({ nodes }: { nodes: number }) =>
    system({ nodes, role: machine({ state: () => ({}), start() {} }) });
  const size = { nodes: [3], traitors: [1] };
  expect(() => tolerance(idle, size, { properties: [consistency], ...CRASH })).toThrow('use compare(');
  expect(() => tolerance(idle, size, { properties: [consistency], ...ANY_LOSS })).toThrow('use explore(');
  expect(() => tolerance(floodMin(1), size, { properties: [termination], ...ANY_LOSS })).toThrow(
    'only safety',
  );
});

test('progress is reported during the exact search', () => {
  const reports = [...toleranceSteps((size) => twoRoundKing(size), { nodes: [9], traitors: [2] })];
  const done = reports.map((one) => one.done);
  expect(new Set(done).size).toBeGreaterThan(5);
  expect(done).toEqual(done.toSorted((a, b) => a - b));
});

test('a million values are declined without a search', () => {
  const role = inRounds({
    rounds: 1,
    values: Array.from({ length: 1_000_000 }, (_, i) => i),
    send: (_me, _round, node) => node.input,
    receive: (_me, _heard, _round, node) => node.decide(node.input),
  });
  const build = () => system({ nodes: 3, role, inputs: [0, 1, 1] });
  const [row] = tolerance(
    build,
    { nodes: [3], traitors: [1] },
    { properties: [termination], limits: { steps: 200 } },
  );
  expect(row?.whyNoProof).toContain('too many states');
});
