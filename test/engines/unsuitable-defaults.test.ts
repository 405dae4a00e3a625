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

test('an engine that ignores time, or may exceed its limits, says what to use', async () => {
  const given = { nodes: 4, crashed: 2 };
  explore(floodSet(given), { limits: { states: 100 } });
  library.everyRun(oralMessages({ nodes: 7, traitors: 2 }));
  const [ofExplore, ofEveryRun] = await takeDefaultWarnings();
  expect(ofExplore).toContain('rounds: 3, and use sample()');
  expect(ofEveryRun).toContain("depth: 'traitors', and use sample()");

  const options = { properties: [consistency], timing: 'synchronous', limits: { steps: 20_000 } } as const;
  expect(fuzz(floodSet(given), options).properties[0]?.verdict).toBe('violated');
  const [warning] = await takeDefaultWarnings();
  expect(warning).toContain("timing: 'synchronous'");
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
