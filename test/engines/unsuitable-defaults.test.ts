/** A default that does not suit a call gets a warning, whose advice gives the textbook's result when it is pasted. */
// @module-tag long
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { tellDefaultDepth } from '../../src/figures/narration/default-depth.js';
import * as library from '../../src/index.js';
import { sampleInParallel, sweepInParallel } from '../../src/parallel/sample-in-parallel.node.js';
import { called } from '../cli/run-cli.js';

const { candidates, compare, consistency, explore, floodSet, fuzz, oralMessages, paxos } = library;
const { paxosCrash, phaseKing, referencePaxos, run, sample, signedMessages, solve, sweep, system } = library;

const FEW = { trials: 60 };
let printed: string[] = [];
beforeEach(() => {
  printed = [];
  vi.spyOn(console, 'warn').mockImplementation((text) => void printed.push(text));
});
afterEach(() => vi.restoreAllMocks());

/** Returns all warnings since the last call. Yielding lets the same warning be printed again. */
async function takeWarnings(): Promise<string[]> {
  await Promise.resolve();
  return printed.splice(0);
}

const takeDefaultWarnings = async (): Promise<string[]> =>
  (await takeWarnings()).filter((text) => text.includes('has its default'));

const evaluate = (code: string) =>
  new Function(...Object.keys(library), `return ${code}`)(...Object.values(library));

const paste = (warning = ''): object => evaluate(`{ ${/case, give (\w+: [\w']+)/.exec(warning)?.[1]} }`);
const pasteDefault = (warning = ''): object => evaluate(`{ ${/default, give (.*)\.$/.exec(warning)?.[1]} }`);

type Case = [name: string, protocol: library.Experiment, given: object, outcome: string];
const SIGNED = { commander: 'traitor', strategy: 'targeted', signatures: 'symbolic' };

describe.each([
  ['OM(2)', oralMessages, { nodes: 7, traitors: 2, commander: 'traitor' }, 'both'],
  [
    'OM(2) with the worst commander',
    oralMessages,
    { nodes: 7, traitors: 2, commander: 'worst', strategy: 'targeted' },
    'both',
  ],
  ['SM(2)', signedMessages, { nodes: 4, traitors: 2, ...SIGNED }, 'both'],
  ['SM(4)', signedMessages, { nodes: 6, traitors: 4, ...SIGNED }, 'both'],
  ['three kings', phaseKing, { nodes: 9, traitors: 2, king: 'worst', strategy: 'targeted' }, 'both'],
  ['FloodSet', floodSet, { nodes: 4, crashed: 2 }, 'agreed'],
  ['Paxos with crashes', paxosCrash, { nodes: 5, crashed: 2 }, 'success'],
] as unknown as Case[])('%s', (_, protocol, given, outcome) => {
  const measureRate = (more: object) =>
    sample(protocol({ ...given, ...more }), { trials: 400 })[outcome]?.rate;

  test('fails with its default, and always succeeds with the advice', async () => {
    const rate = measureRate({});
    expect(rate).toBeLessThan(1);
    const [warning, ...others] = await takeWarnings();
    expect(others).toEqual([]);
    expect(measureRate(paste(warning))).toBe(1);
    expect(measureRate(pasteDefault(warning))).toBe(rate);
    expect(await takeWarnings()).toEqual([]);
  });
});

describe('one warning comes from', () => {
  const given = { nodes: 4, crashed: 2 };
  const onOneThread = { ...FEW, workers: 1 };
  test.each<[string, (more: object) => unknown]>([
    ['a loop of runs', (more) => [0, 1, 2].map((trial) => run(floodSet({ ...given, ...more }), { trial }))],
    [
      'measure',
      (more) => library.measure(floodSet({ ...given, ...more }), { sent: (one) => one.messages.length }, FEW),
    ],
    ['rare', (more) => library.rare(floodSet({ ...given, ...more }), { population: 10, repetitions: 10 })],
    ['solve', (more) => solve(floodSet({ ...given, ...more }))],
    ['everyRun', (more) => library.everyRun(floodSet({ ...given, ...more }))],
    ['explore', (more) => explore(floodSet({ ...given, ...more }), { limits: { states: 100 } })],
    ['fuzz', (more) => fuzz(floodSet({ ...given, ...more }), { limits: { steps: 100 } })],
    ['sampleInParallel', (more) => sampleInParallel(floodSet, { ...given, ...more }, onOneThread)],
    [
      'sweepInParallel',
      (more) => sweepInParallel('floodset', { nodes: 6, crashed: [1, 2, 3, 4], ...more }, onOneThread),
    ],
    [
      'a sweep and its plot',
      (more) =>
        library.lossCurve(sweep(floodSet, { nodes: 5, crashed: [2, 3], loss: [0, 0.1], ...more }, FEW)),
    ],
  ])('%s, and none after its advice', async (_, call) => {
    await call({});
    const warnings = await takeDefaultWarnings();
    expect(warnings).toEqual([expect.stringContaining('floodset has its default rounds: 2')]);
    await call(paste(warnings[0]));
    expect(await takeDefaultWarnings()).toEqual([]);
  });
});

test('solve and a synchronous fuzz are not sent elsewhere, because the advice works there', async () => {
  const given = { nodes: 4, crashed: 2 };
  solve(floodSet(given));
  fuzz(floodSet(given), { timing: 'synchronous', limits: { steps: 100 } });
  const [ofSolve, ofFuzz] = await takeDefaultWarnings();
  expect(ofSolve).toContain('give rounds: 3; if solve then exceeds its limits, use sample().');
  expect(solve(floodSet({ ...given, ...paste(ofSolve) })).outcomes.agreed.at(0).value).toBe(1);
  expect(ofFuzz).toContain('give rounds: 3. If');
});

test.each([
  [{ nodes: 5, traitors: [1, 2, 3] }, 4],
  [{ nodes: [3, 4], traitors: [1, 3] }, 3],
])('compare counts the crashing traitors of %j', async (sizes, rounds) => {
  const measureRates = (more: object) =>
    compare(floodSet, { ...sizes, strategy: 'crash', ...more }, FEW).map(({ success }) => success.rate);
  expect(measureRates({})).toContain(0);
  const warnings = await takeDefaultWarnings();
  expect(warnings.map(paste)).toEqual([{ rounds }]);
  expect(new Set(measureRates(paste(warnings[0])))).toEqual(new Set([1]));
  expect(await takeDefaultWarnings()).toEqual([]);
});

test('tolerance refuses to crash the built-in FloodSet, and leads to compare', () => {
  expect(() => library.tolerance(floodSet, { nodes: [5], traitors: [2] }, { strategy: 'crash' })).toThrow(
    "use compare(protocol, { nodes, traitors, strategy: 'crash' })",
  );
});

describe('the faults of a search count', () => {
  const options = { properties: [consistency], timing: 'synchronous', limits: { steps: 100_000 } } as const;

  test.each([
    [{ byzantine: 2 }, oralMessages, { nodes: 7, traitors: 0 }, { depth: 2 }],
    [{ byzantine: 2 }, oralMessages, { nodes: 7 }, { depth: 2 }],
    [{ crash: 2 }, floodSet, { nodes: 4, crashed: 0 }, { rounds: 3 }],
    [{ crash: 3 }, floodSet, { nodes: 4, crashed: 0 }, { rounds: 3 }],
    [{ crash: 1 }, floodSet, { nodes: 4, crashed: 1 }, { rounds: 3 }],
    [{ crash: { nodes: [0, 1], atMost: 3 } }, floodSet, { nodes: 5, crashed: 0 }, { rounds: 3 }],
  ] as unknown as [library.FuzzFaults, library.Experiment, object, object][])(
    'in fuzz with %j (%#)',
    async (faults, protocol, given, advised) => {
      const search = (more: object) =>
        fuzz(protocol({ ...given, ...more }), { ...options, faults, seed: 2 }).properties[0]?.verdict;
      expect(search({})).toBe('violated');
      expect((await takeDefaultWarnings()).map(paste)).toEqual([advised]);
      expect(search(advised)).toBe('open');
      expect(await takeDefaultWarnings()).toEqual([]);
    },
  );

  test('in explore, which leads to fuzz, because sample would not have them', async () => {
    const limits = { states: 100 };
    explore(floodSet({ nodes: 4, crashed: 0 }), { faults: { crash: 2 }, limits });
    explore(oralMessages({ nodes: 7, traitors: 0 }), { faults: { byzantine: { 0: [], 1: [] } }, limits });
    explore(oralMessages({ nodes: 7, traitors: 1 }), { faults: { crash: 1 }, limits });
    const warnings = await takeDefaultWarnings();
    expect(warnings.map(paste)).toEqual([{ rounds: 3 }, { depth: 2 }, { depth: 2 }]);
    for (const warning of warnings) expect(warning).toContain("use fuzz() with timing: 'synchronous'");
    expect(warnings[2]).toContain('2 faulty nodes');
  });

  test.each([null, { crash: 2.5 }, { crash: { atMost: 2 } }, { crash: null }, { byzantine: 'two' }])(
    'only if they are valid, unlike %j',
    async (faults) => {
      try {
        explore(floodSet({ crashed: 0 }), { faults: faults as never, limits: { states: 100 } });
      } catch (error) {
        expect(error).toBeInstanceOf(library.ArgumentError);
      }
      expect(await takeDefaultWarnings()).toEqual([]);
    },
  );
});

describe('a warning in a loop names', () => {
  test.each([
    ['oralMessages', 7, 4],
    ['signedMessages', 4, 3],
    ['phaseKing', 9, 3],
  ] as const)(
    'the sizes of %s that it is about, and those that its advice needs',
    async (name, from, least) => {
      const protocol: library.Experiment = evaluate(name);
      const build = (nodes: number, more = {}) => protocol({ nodes, traitors: 2, ...more });
      for (const nodes of [3, 4, 7, 9, 10]) run(build(nodes));
      const [warning, ...others] = await takeDefaultWarnings();
      expect(others).toEqual([]);
      expect(warning).toContain(`2 traitors among ${from} or more nodes`);
      expect(warning).toContain(`at least ${least} nodes`);
      expect(build(least, paste(warning)).parameters.depth).toBe(2);
      expect(() => build(least - 1, paste(warning))).toThrow(library.ArgumentError);
    },
  );

  test('the crashes that its rounds are for', async () => {
    for (const crashed of [2, 3]) run(floodSet({ nodes: 6, crashed }));
    expect(await takeDefaultWarnings()).toEqual([
      expect.stringMatching(/for 2 crashes\..* give rounds: 3\./),
      expect.stringMatching(/for 3 crashes\..* give rounds: 4\./),
    ]);
  });
});

test('an engine that ignores time, or may exceed its limits, says what to use', async () => {
  const given = { nodes: 4, crashed: 2 };
  explore(floodSet(given), { limits: { states: 100 } });
  library.everyRun(oralMessages({ nodes: 7, traitors: 2 }));
  const [ofExplore, ofEveryRun] = await takeDefaultWarnings();
  expect(ofExplore).toContain('rounds: 3, and use sample()');
  expect(ofEveryRun).toMatch(/depth: 'traitors'; if everyRun then exceeds its limits, use sample\(\)/);

  const options = { properties: [consistency], timing: 'synchronous', limits: { steps: 20_000 } } as const;
  expect(fuzz(floodSet(given), options).properties[0]?.verdict).toBe('violated');
  const [warning] = await takeDefaultWarnings();
  fuzz(floodSet(given), { limits: { steps: 100 } });
  expect(await takeDefaultWarnings()).toEqual([expect.stringContaining("search with timing: 'synchronous'")]);
  expect(fuzz(floodSet({ ...given, ...paste(warning) }), options).properties[0]?.verdict).not.toBe(
    'violated',
  );
});

describe('the advice for a sweep suits all its points:', () => {
  test('the rounds that the most crashes need', async () => {
    const grid = { nodes: [5, 6], crashed: [0, 1, 2, 3, 4] };
    sweep(floodSet, grid, FEW);
    const [warning] = await takeDefaultWarnings();
    expect(paste(warning)).toEqual({ rounds: 5 });
    const { points } = sweep(floodSet, { ...grid, rounds: 5 }, FEW);
    expect(points.filter((point) => point.sample.agreed.rate < 1)).toEqual([]);
  });

  test('a depth that follows the traitors', async () => {
    const grid = { nodes: [7, 10], traitors: [1, 2, 3], commander: 'traitor', strategy: 'targeted' } as const;
    sweep(oralMessages, grid, FEW);
    const warnings = await takeDefaultWarnings();
    expect(warnings.map(paste)).toEqual([{ depth: 'traitors' }]);
    const { points } = sweep(oralMessages, { ...grid, depth: 'traitors' }, FEW);
    const proven = points.filter(
      ({ parameters }) => Number(parameters.nodes) > 3 * Number(parameters.traitors),
    );
    expect(proven.map((point) => point.sample.both.rate)).toEqual([1, 1, 1, 1, 1]);
  });

  test('a depth without the smallest sizes, if compare would refuse the largest', async () => {
    sweep(oralMessages, { nodes: [3, 7, 16], traitors: 2 }, { trials: 1 });
    const [warning] = await takeDefaultWarnings();
    expect(warning).toContain('at least 4 nodes to run, so leave out the smaller sizes');
    const grid = { nodes: [4, 7, 16], traitors: 2, ...paste(warning) };
    expect(sweep(oralMessages, grid, { trials: 1 }).points).toHaveLength(3);
    expect(await takeDefaultWarnings()).toEqual([]);
  });

  test('compare, if a size has too few lieutenants for that depth', async () => {
    sweep(oralMessages, { nodes: [3, 4, 5, 6, 7], traitors: 2 }, FEW);
    const [warning = '', ...others] = await takeDefaultWarnings();
    expect(others).toEqual([]);
    expect(warning).not.toContain("'traitors'");
    const rows: library.ComparisonResult[] = evaluate(/compare\(.*\}\)/.exec(warning)?.[0] ?? '');
    // Two traitors need seven generals. Among three, the only loyal one has nobody to disagree with.
    expect(rows.slice(1).map(({ success }) => success.rate === 1)).toEqual([false, false, false, true]);
    expect(await takeDefaultWarnings()).toEqual([]);
  });
});

test.each([
  ['the search for the worst strategy', { strategy: 'worst' }, 'traitors: 2 })'],
  ['the worst positions under loss', { commander: 'worst', loss: 0.1 }, 'traitors: 2, loss: 0.1 })'],
] as const)('compare is advised in place of a deeper %s', async (_, given, ending) => {
  run(oralMessages({ nodes: 7, traitors: 2, ...given }));
  expect(await takeDefaultWarnings()).toEqual([
    expect.stringContaining(`compare(oralMessages, { nodes: 7, ${ending}`),
  ]);
});

test.each<[string, () => unknown]>([
  ['16 nodes with 5 traitors', () => run(oralMessages({ nodes: 16, traitors: 5 }))],
  [
    'a search with as many',
    () => fuzz(oralMessages({ nodes: 16 }), { faults: { byzantine: 5 }, limits: { steps: 100 } }),
  ],
  ['a sweep up to there', () => sweep(oralMessages, { nodes: [7, 16], traitors: [2, 5] }, { trials: 1 })],
])('no call is advised for %s, where OM(5) sends too many orders', async (_, call) => {
  call();
  const [warning] = await takeDefaultWarnings();
  expect(warning).toContain('try fewer nodes and traitors');
  expect(warning).not.toMatch(/compare|'traitors'|depth: 5/);
});

test.each([
  ['half-quorum', explore],
  ['first-last', fuzz],
] as const)('the mutant %s is caught at the advised size, by the advised search', async (mutant, search) => {
  const options = { properties: [consistency] };
  expect(explore(referencePaxos({ mutant }), options).properties[0]?.verdict).toBe('holds');
  const [warning] = await takeDefaultWarnings();
  expect(warning?.includes('fuzz()')).toBe(search === fuzz);
  expect(search(referencePaxos({ mutant, ...paste(warning) }), options).properties[0]?.verdict).toBe(
    'violated',
  );
  expect(await takeDefaultWarnings()).toEqual([]);
});

test('the story of a run advises only a depth that can be built', () => {
  const tell = (nodes: number, traitors: number) => tellDefaultDepth(run(oralMessages({ nodes, traitors })));
  expect(tell(7, 2)).toEqual([expect.stringMatching(/give depth: 2\.$/)]);
  expect(tell(16, 5)).toEqual([expect.stringMatching(/it faces 5\.$/)]);
});

test('default loss is also added to the crashes of a copy, and to those of a candidate', async () => {
  const crashTwo = (given: object) =>
    system({ ...paxos({ nodes: 5, ...given }), faults: { crash: [3, 4].map((node) => ({ node, at: 0 })) } });
  expect(sample(crashTwo({}), FEW).success.rate).toBeLessThan(1);
  const [warning] = await takeDefaultWarnings();
  expect(sample(crashTwo(paste(warning)), FEW).success.rate).toBe(1);
  sample(candidates({ crashed: 1 }), FEW);
  expect((await takeDefaultWarnings()).map(paste)).toEqual([{ loss: 0 }]);
});

test('the warning is printed instead of the notice, which the result keeps', async () => {
  const { warning } = sample(oralMessages({ nodes: 7, traitors: 2 }), FEW);
  const swept = sweep(oralMessages, { nodes: [7, 8], traitors: 2 }, FEW);
  for (const text of [warning, swept.warning]) expect(text).toContain('outside its proven range');
  expect(await takeWarnings()).toEqual([expect.stringContaining('has its default depth: 1')]);
});

const BRIEFLY = { limits: { steps: 200 }, workers: 1 };
test.each<[string, () => unknown]>([
  ['every protocol with its defaults', () => library.experiments.map((one) => run(one()))],
  ['more traitors than any depth withstands', () => run(oralMessages({ nodes: 6, traitors: 2 }))],
  [
    'a search that replaces the traitors by fewer',
    () => fuzz(oralMessages({ nodes: 7, traitors: 2 }), { faults: { byzantine: 1 }, ...BRIEFLY }),
  ],
  [
    'a traitor in FloodSet, which no rounds withstand',
    () => fuzz(floodSet({ nodes: 5, crashed: 0 }), { faults: { byzantine: 1, crash: 2 }, ...BRIEFLY }),
  ],
  ['compare with one crashing traitor', () => compare(floodSet, { traitors: 1, strategy: 'crash' }, FEW)],
  ['a single survivor', () => run(floodSet({ nodes: 4, crashed: 3 }))],
  ['no crashes', () => run(paxosCrash({ crashed: 0 }))],
  ['a mutant with one leader', () => run(referencePaxos({ mutant: 'half-quorum', leaders: 1 }))],
  ['a mutant with two acceptors', () => run(referencePaxos({ mutant: 'first-last', acceptors: 2 }))],
  [
    'a copy with its own network',
    () => run(system({ ...paxosCrash({ crashed: 2 }), network: { loss: 0.2 } })),
  ],
  [
    'a search that does not use the loss rate',
    () => explore(paxosCrash({ crashed: 2 }), { limits: { states: 100 } }),
  ],
  ['compare with traitors', () => compare(oralMessages({ nodes: 7, traitors: 2 }), {}, FEW)],
  ['compare with crashes', () => compare([paxos, paxosCrash, floodSet], { nodes: 5, crashed: 2 }, FEW)],
  ['tolerance', () => library.tolerance(oralMessages, { nodes: [7], traitors: [2] }, BRIEFLY)],
  [
    'tolerance of a function',
    () => library.tolerance((size) => oralMessages(size), { nodes: [7], traitors: [2] }, BRIEFLY),
  ],
  [
    'underAttack',
    () => library.underAttack(oralMessages, { nodes: [7], traitors: [2] }, { strategy: 'split' }),
  ],
])('there is no warning for %s', async (_, call) => {
  call();
  expect(await takeDefaultWarnings()).toEqual([]);
});

describe('the command line', () => {
  const callWith = (line: string) => called(line.split(' '));
  const SAMPLING = '--trials 60 --workers 1';

  test.each([
    [
      `sample oral-messages --nodes 7 --traitors 2 --commander traitor ${SAMPLING}`,
      '--depth traitors',
      /both +60 /,
    ],
    [`sweep floodset --nodes 5 --crashed 2,3 ${SAMPLING}`, '--rounds 4', /agreed,60,60[\s\S]*agreed,60,60/],
    ['rare paxos-crash --crashed 2 --population 10 --repetitions 10', '--loss 0', /success +1/],
    ['explore reference-paxos --mutant half-quorum', '--acceptors 4', /violated/],
  ])('advises a flag for %s', async (line, flag, result) => {
    await callWith(line);
    expect(await takeDefaultWarnings()).toEqual([expect.stringContaining(`case, give ${flag}.`)]);
    expect((await callWith(`${line} ${flag}`)).stdout).toMatch(result);
    expect(await takeDefaultWarnings()).toEqual([]);
  });

  test('leaves later calls of the library their own spelling', async () => {
    await callWith(`sample floodset ${SAMPLING}`);
    run(floodSet({ crashed: 2 }));
    expect((await takeDefaultWarnings()).map(paste)).toEqual([{ rounds: 3 }]);
  });

  test('advises tolerance, because it has no compare', async () => {
    await callWith(`sweep oral-messages --nodes 3:7:1 --traitors 2 ${SAMPLING}`);
    const [warning = ''] = await takeDefaultWarnings();
    const { stdout, stderr } = await callWith(`${/run quorumlab (.*), which/.exec(warning)?.[1]} --json`);
    expect(stderr).not.toContain('quorumlab:');
    const rows: { nodes: number; verdict: string }[] = JSON.parse(stdout);
    expect(rows.filter(({ verdict }) => verdict === 'violated').map(({ nodes }) => nodes)).toEqual([4, 5, 6]);
  });
});
