/** A summary says that a built-in protocol was changed, if and only if it was. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import * as library from '../../src/index.js';
import { type Displayable, displaySymbol, type MimeBundle } from '../../src/jupyter/display.js';
import { summarize } from '../../src/notebook/summaries/summarize.js';

const { compare, explore, fuzz, oralMessages, ownBit, run, sample, solve, sweep, system, twoGenerals } =
  library;

/** Returns the protocols that the display of a value calls changed. */
async function listChanged(value: object): Promise<string[]> {
  const bundle = (await (summarize(value) ?? (value as Displayable))[displaySymbol]()) as MimeBundle;
  return String(bundle['text/plain']).match(/(?<=is a changed copy of )[\w-]+/g) ?? [];
}

const trials = { trials: 5 };
const search = { properties: [library.sometimes('true', () => true)] };
const steps = { ...search, limits: { steps: 50 } };
const sweepOf = (given: library.System) => sweep(() => given, { repeat: [1, 2] }, trials);
const rowsOf = (given: library.System) => compare(given, { nodes: given.nodes }, trials);

const RESULTS: Record<string, (given: library.System) => object> = {
  system: (given) => given,
  run: (given) => run(given, { until: 9 }),
  sample: (given) => sample(given, { ...trials, until: 9 }),
  sweep: sweepOf,
  'point of a sweep': (given) => sweepOf(given).points[0]!,
  'sweep in a list': (given) => [sweepOf(given)],
  'row of compare': (given) => rowsOf(given)[0]!,
  'rows of compare': (given) => [...rowsOf(given)],
  'comparison in an object': (given) => ({ rows: rowsOf(given) }),
  'replay of a row': (given) => run(rowsOf(given)[0]!),
  solution: (given) => solve(given),
  exploration: (given) => explore(given, search),
  'verdict of explore': (given) => explore(given, search).properties[0]!,
  'run of explore': (given) => explore(given, search).properties[0]!.run!,
  fuzzing: (given) => fuzz(given, steps),
  'verdict of fuzz': (given) => fuzz(given, steps).properties,
};

const idle = library.role({ start: () => ({}) });
const old = twoGenerals();
const partitions = [{ from: 0, until: 3, groups: [[0]] }];

describe.each(Object.entries(RESULTS))('the summary of a %s', (_, create) => {
  test('says that the protocol was changed', async () => {
    expect(await listChanged(create(system({ ...old, network: { ...old.network, fifo: true } })))).toEqual([
      'two-generals',
    ]);
  });

  test("does not say so of the original, of an equal copy, or of the user's own system", async () => {
    const own = system({
      name: old.name,
      nodes: 2,
      role: ownBit,
      inputs: [1, 1],
      outcomes: { ok: () => true },
    });
    const equal = system({ ...old, network: { ...old.network, partitions: [] } });
    for (const given of [old, equal, own]) expect(await listChanged(create(given))).toEqual([]);
  });
});

test.each<[string, () => library.System]>([
  ['a partition', () => system({ ...old, network: { loss: 0.2, partitions } })],
  ['another loss rate', () => system({ ...old, network: { loss: 0.5 } })],
  ['a crash', () => system({ ...old, faults: { crash: [{ node: 1, at: 0 }] } })],
  ['a traitor', () => system({ ...old, faults: { byzantine: { 1: idle } } })],
  ['another role', () => system({ ...old, role: idle })],
  ['a redefined outcome', () => system({ ...old, outcomes: { ...old.outcomes, both: () => true } })],
  ['a measure', () => system({ ...old, measures: { one: () => 1 } })],
  ['other parameters', () => system({ ...old, parameters: { ...old.parameters, batch: 9 } })],
  ['a time limit', () => system({ ...old, until: 1 })],
  ['a time limit, made without system()', () => ({ ...old, until: 1 })],
  ['only a new name, of a changed copy', () => system({ ...system({ ...old, until: 1 }), name: 'mine' })],
])('a copy with %s is changed', async (_, create) => {
  const copy = create();
  for (const value of [copy, run(copy), sample(copy, trials), rowsOf(copy)[0]!])
    expect(await listChanged(value)).toEqual(['two-generals']);
  expect(await listChanged(run(old))).toEqual([]);
});

test('a copy with other inputs is changed', async () => {
  const copy = system({ ...library.floodSet({ nodes: 2 }), inputs: [7, 7] });
  expect(await listChanged(run(copy))).toEqual(['floodset']);
});

test('the solution of a partitioned copy does not pass for that of the original', async () => {
  expect(await listChanged(solve(system({ ...old, network: { loss: 0.2, partitions } })))).toEqual([
    old.name,
  ]);
});

test.each(library.experiments.map((one) => [one.experiment, one] as const))(
  '%s is changed by a time limit, but not by copying or renaming',
  async (name, experiment) => {
    const built = experiment();
    expect(await listChanged(system({ ...built, until: 3 }))).toEqual([name]);
    expect(await listChanged(system({ ...built, name: 'mine' }))).toEqual([]);
    expect(await listChanged(built)).toEqual([]);
  },
);

test.each([
  ['the original', oralMessages, []],
  ['a changed copy', () => system({ ...oralMessages({ nodes: 3 }), until: 50 }), ['oral-messages']],
])("a search's own traitors and inputs do not count as a change of %s", async (_, build, changed) => {
  const size = { nodes: [3], traitors: [1] };
  const row = library.tolerance(build, size)[0]!;
  const compared = compare(build, size, trials)[0]!;
  for (const value of [row, row.attack!, row.run!, compared, run(compared)])
    expect(await listChanged(value)).toEqual(changed);
});

test('a comparison tells a changed copy from the original that shares its outcomes', async () => {
  const original = library.generals({ nodes: 4, depth: 1, order: 1 });
  const rows = compare({ original, copy: system({ ...original, until: 1 }) }, { loss: 0.1 }, trials);
  expect(await Promise.all(rows.map(listChanged))).toEqual([[], ['generals']]);
});
