// @module-tag long
/** A function that draws random numbers is called again for each trial of `compare`, and refused where one system must serve. */
import crypto from 'node:crypto';
import seedrandom from 'seedrandom';
import { describe, expect, test } from 'vitest';
import {
  compare,
  consistency,
  curve,
  type End,
  experiment,
  lossCurve,
  machine,
  paxos,
  run,
  signedMessages,
  sweep,
  system,
  tolerance,
} from '../../../src/index.js';
import { sampleInParallel, sweepInParallel } from '../../../src/parallel.node.js';
import { announce, captureWarnings, expectRate } from './protocols.js';

const OPTIONS = { trials: 400, workers: 1 };
const QUICK = { trials: 20, workers: 1 };

const stubborn = machine<object, never, number>({
  state: () => ({}),
  start: (_, node) => node.decide(node.input),
});
const agree = ({ nodes }: End) => nodes.every(({ decided }) => decided === nodes[0]?.decided);
const coins =
  (random: () => number) =>
  ({ nodes }: { nodes: number }) =>
    system({
      nodes,
      role: stubborn,
      inputs: Array.from({ length: nodes }, () => Number(random() < 0.5)),
      outcomes: { success: agree },
    });
const fairCoins = coins(() => Math.random());

/** Node 0 floods a word through three nodes, of which each two are linked with probability p. */
function triangle({ p }: { p: number }) {
  const isLinked = [0, 1, 2].map(() => Math.random() < p);
  const spread = (
    me: { heard: boolean },
    node: { id: number; decide(bit: number): void; send(to: number, message: { type: 'Word' }): void },
  ) => {
    if (me.heard) return;
    me.heard = true;
    node.decide(1);
    for (const to of [0, 1, 2])
      if (to !== node.id && isLinked[3 - to - node.id]) node.send(to, { type: 'Word' });
  };
  const role = machine<{ heard: boolean }, { type: 'Word' }>({
    state: () => ({ heard: false }),
    start(me, node) {
      if (node.id === 0) spread(me, node);
    },
    on: { Word: (me, _word, _from, node) => spread(me, node) },
  });
  const success = ({ nodes }: End) => nodes.every(({ decided }) => decided === 1);
  return system({ nodes: 3, role, outcomes: { success, complete: () => isLinked.every(Boolean) } });
}

describe('compare averages over the draws', () => {
  test('of a topology, and claims no exact value', () => {
    const read = captureWarnings();
    const rows = compare(triangle, { p: [0.2, 0.5, 0.8] }, OPTIONS);
    for (const { p, success, undecided, complete } of rows) {
      expectRate(success, 3 * p ** 2 - 2 * p ** 3);
      expectRate(complete!, p ** 3);
      expect(undecided.count).toBe(OPTIONS.trials - success.count);
    }
    const { caption } = curve(rows, { x: 'p', y: 'success' });
    expect(caption).toContain('a system drawn at random for each trial');
    expect(caption).not.toMatch(/exact|proved/);
    expect(read()).toBe('');
  });

  test('of inputs', () => {
    for (const { nodes, success } of compare(fairCoins, { nodes: [2, 3, 4] }, OPTIONS))
      expectRate(success, 2 ** (1 - nodes));
  });

  test("of the user's own experiment", () => {
    const own = experiment({
      name: 'coins',
      about: 'do the coins agree?',
      slide: 'none',
      parameters: { nodes: { kind: 'whole', least: 2, most: 9, default: 2, about: 'coins' } },
      system: ({ nodes }) => {
        const inputs = Array.from({ length: nodes }, () => Number(Math.random() < 0.5));
        return { nodes, role: stubborn, inputs, outcomes: { success: agree } };
      },
    });
    expectRate(compare(own, { nodes: 3 }, OPTIONS)[0]!.success, 0.25);
  });

  test('of crashed nodes that the function places itself', () => {
    const build = ({ crashed }: { crashed: number }) => {
      const crash = crashed > 0 ? [{ node: Math.floor(4 * Math.random()), at: 0 }] : [];
      return announce({ faults: { crash } })({ nodes: 4 });
    };
    for (const { crashed, success } of compare(build, { crashed: [0, 1] }, OPTIONS))
      expectRate(success, 1 - crashed / 4);
  });

  test('of lossy links, also in the draws that have none', () => {
    const build = ({ loss }: { loss: number }) =>
      announce({
        network: {
          loss: [
            [0, Math.random() < 0.3 ? loss : 0],
            [0, 0],
          ],
        },
      })({ nodes: 2 });
    expectRate(compare(build, { loss: 0.5 }, OPTIONS)[0]!.success, 1 - 0.3 * 0.5);
  });

  test('at one point only, so that the others have no exact curve either', () => {
    const build = ({ loss }: { loss: number }) =>
      announce({ network: { loss, delay: loss > 0 ? 1 + Math.random() : 1 } })({ nodes: 2 });
    expect(lossCurve(compare(build, { loss: [0, 0.5] }, QUICK)).caption).not.toMatch(/exact/);
  });

  test("of a built-in protocol's parameter, and states no single draw", () => {
    const build = () => paxos({ nodes: 3, rounds: Math.random() < 0.5 ? 1 : 2 });
    const rows = compare(build, { loss: [0, 0.4] }, OPTIONS);
    const once = (1 - (1 - 0.6 ** 2) ** 2) ** 2;
    expectRate(rows[1]!.success, (once + 1 - (1 - once) ** 2) / 2);
    expect(lossCurve(rows).caption).not.toMatch(/exact|round/);
  });

  test('without calling them unlike a fixed system', () => {
    const read = captureWarnings();
    const fixed = coins(() => 0);
    compare({ drawn: fairCoins, fixed }, { nodes: 2 }, QUICK);
    expect(read()).toBe('');
  });
});

test('the draws follow the seed, on any number of threads, and Math.random is restored', () => {
  const { random } = Math;
  const count = (options: object) =>
    compare(triangle, { p: 0.5, loss: [0, 0.1, 0.2] }, { trials: 100, ...options }).map(
      ({ success }) => success.count,
    );
  const first = count({ seed: 1, workers: 1 });
  expect(count({ seed: 1, workers: 2 })).toEqual(first);
  expect(count({ seed: 2, workers: 1 })).not.toEqual(first);
  expect(Math.random).toBe(random);
});

test('run(row) replays the draw of each trial', () => {
  const [row] = compare(fairCoins, { nodes: 3 }, { trials: 40, workers: 1 });
  const ends = Array.from({ length: 40 }, (_, trial) => run(row!, { trial }).end);
  expect(ends.filter(agree)).toHaveLength(row!.success.count);
  expect(agree(run(row!).end)).toBe(false);
});

describe('a call that needs one system is refused, and the call that it names works', () => {
  test.each([
    ['sweep', () => sweep(fairCoins, { nodes: 2 }, QUICK)],
    ['tolerance', () => tolerance(fairCoins, { nodes: [2], traitors: [0] }, { properties: [consistency] })],
  ])('%s', (_, call) => {
    expect(call).toThrow('call compare(build, grid)');
  });

  test('sampleInParallel and sweepInParallel', async () => {
    const build = ({ nodes = 2 }) => fairCoins({ nodes });
    await expect(sampleInParallel(build, {}, QUICK)).rejects.toThrow('call compare(build, grid)');
    await expect(sweepInParallel(build, { nodes: 2 }, QUICK)).rejects.toThrow('call compare(build, grid)');
  });

  test('compare with `traitors` or `values`', () => {
    const build = () => announce({ network: { delay: 1 + Math.random() } })({ nodes: 3 });
    expect(compare(build, { down: 1 }, QUICK)[0]!.success.rate).toBe(1);
    expect(() => compare(build, { traitors: 1 })).toThrow('write `down` in place of `traitors`');
    expect(() => compare(fairCoins, { nodes: 3 }, { values: [0, 1] })).toThrow('Remove the option `values`');
  });

  test('compare of nodes that read inputs, but are given none', () => {
    const build = (parts: object) => () =>
      system({ nodes: 2, role: stubborn, network: { delay: 1 + Math.random() }, ...parts });
    expect(() => compare(build({}), {}, QUICK)).toThrow('Give the system its `inputs`');
    expect(compare(build({ inputs: [1, 1] }), {}, QUICK)[0]!.success.rate).toBe(1);
  });

  test('compare of a drawn number of nodes', () => {
    const build = () => fairCoins({ nodes: 2 + Math.floor(3 * Math.random()) });
    expect(() => compare(build, {}, QUICK)).toThrow('List the sizes in the grid');
  });
});

describe('a source that cannot be seeded is refused', () => {
  const { random } = Math;
  const sources = [
    ['a generator outside the function', seedrandom('report')],
    ['an alias', () => random()],
    ['crypto', () => crypto.randomInt(2)],
  ] as const;

  test.each(sources)('%s', (_, source) => {
    const advice = 'Write Math.random() in full';
    expect(() => compare(coins(source), { nodes: 2 }, QUICK)).toThrow(advice);
    expect(() => sweep(coins(source), { nodes: 2 }, QUICK)).toThrow(advice);
    expect(() =>
      tolerance(coins(source), { nodes: [2], traitors: [0] }, { properties: [consistency] }),
    ).toThrow(advice);
  });

  test('an alias that only system() calls, through options from outside the function', () => {
    const { roles, inputs } = fairCoins({ nodes: 2 });
    const options = { nodes: 2, inputs, role: () => roles[Math.floor(2 * random())]! };
    expect(() => compare(() => system(options), { loss: 0 }, QUICK)).toThrow('Write Math.random() in full');
  });
});

test('one draw that is made before the function, or from a fixed seed within it, is left alone', () => {
  const face = Math.random();
  const seeded = ({ nodes }: { nodes: number }) => coins(seedrandom('fixed'))({ nodes });
  captureWarnings();
  for (const build of [coins(() => face), seeded]) {
    const [row] = compare(build, { nodes: 2 }, QUICK);
    expect([0, 1]).toContain(row!.success.rate);
    expect(sweep(build, { nodes: 2 }, QUICK).points[0]?.sample.success?.rate).toBe(row!.success.rate);
  }
});

test('real signatures are no random draw', () => {
  const build = () => signedMessages({ nodes: 3, signatures: 'ed25519' });
  for (const protocol of [build, build()])
    expect(compare(protocol, {}, { trials: 2, workers: 1 })[0]!.success.rate).toBe(1);
});
