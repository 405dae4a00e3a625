// @module-tag long
import {
  always,
  attackIn,
  compare,
  consistency,
  decide,
  type End,
  explain,
  inRounds,
  lossCurve,
  machine,
  type Property,
  replay,
  run,
  type System,
  system,
  termination,
  together,
  tolerance,
  toleranceMap,
  unanimity,
} from 'quorumlab';
import { expect, test } from 'vitest';
import { Random } from '../../../src/engines/random/random.js';
import { chooseByTier, runsReleaseTier } from '../../support/release-tier.js';
import { gathering, relay, threeRoundKing, twoRoundKing, vote } from '../../support/round-protocols.ts';

const FEW_STEPS = { limits: { steps: 500 }, workers: 1 };

const judge = (protocol: Parameters<typeof tolerance>[0], nodes: number[], traitors: number) =>
  toleranceMap(tolerance(protocol, { nodes, traitors: [traitors] })).rows.map(({ result }) => result);

test('the phase kings need n > 4k and n > 3k, and k + 1 phases', () => {
  expect(judge((size) => twoRoundKing(size), [4, 5], 1)).toEqual(['broken', 'proved']);
  if (runsReleaseTier) expect(judge((size) => twoRoundKing(size), [8, 9], 2)).toEqual(['broken', 'proved']);
  expect(judge((size) => threeRoundKing(size), [3, 4], 1)).toEqual(['broken', 'proved']);
  expect(judge((size) => threeRoundKing(size), [6, 7], 2)).toEqual(['broken', 'proved']);
  for (const king of [twoRoundKing, threeRoundKing])
    expect(judge((size) => king(size, size.traitors), [6], 1)).toEqual(['broken']);
});

test('relaying and information gathering need four nodes for one traitor', () => {
  for (const protocol of [relay, gathering]) expect(judge(protocol, [3, 4], 1)).toEqual(['broken', 'proved']);
});

test('an attack replays, and is told in rounds and values', () => {
  const { moves, faults, story } = attackIn(tolerance(vote, { nodes: [3], traitors: [1] }));
  expect(consistency.holds(replay(vote({ nodes: 3 }), moves, { faults }).end, vote({ nodes: 3 }))).toBe(
    false,
  );
  expect(story).toMatch(/Round 1:.*a traitor, says .*1 to [ABC]\./s);
});

test('there is no proof outside the model of the search', () => {
  const plain = relay({ nodes: 4 });
  const readsState = always('reads a state', ({ nodes }) => nodes.every(({ state }) => state !== undefined));
  const cases: [System, object][] = [
    [plain, { timing: 'partial' }],
    [plain, { properties: [readsState] }],
    [system({ ...plain, until: 3 }), {}],
    [
      system({ ...plain, role: together({ part: plain.roles[0] as never }) }),
      { properties: [consistency], timing: 'synchronous' },
    ],
  ];
  for (const [built, options] of cases) {
    const [row] = tolerance(() => built, { nodes: [4], traitors: [1] }, { ...FEW_STEPS, ...options });
    expect(row?.search).toBeUndefined();
  }
});

test('compare proves or breaks a size without loss, and attacks it under loss', () => {
  const options = { trials: 50, workers: 1, plans: 4 };
  const [broken, proved] = compare(relay, { nodes: [3, 4], traitors: 1 }, options);
  expect([broken?.unsafe.rate, proved?.success.rate]).toEqual([1, 1]);
  expect(explain(proved as never).attack).toContain('every lie was tried');

  const lossy = compare(relay, { nodes: [3, 4], traitors: 1, loss: [0, 0.3] }, options);
  expect(lossy.map(({ success }) => success.rate === 1)).toEqual([false, false, true, false]);
  expect(lossCurve(lossy).caption).toContain('Without loss, a success rate of 100% is proved');
});

const combine = <Item>(lists: Item[][]): Item[][] =>
  lists.reduce<Item[][]>((heads, list) => heads.flatMap((head) => list.map((item) => [...head, item])), [[]]);

/** Three nodes and two rounds. Each node folds what it hears from one or two senders, and perhaps its input, into its bit. */
function generateProtocol(random: Random) {
  const table = Array.from({ length: 18 }, () => random.pick([0, 0, 0, 0, 0, 0, 0, 1]));
  const senders = [random.pick([0, 1, 2]), random.pick([0, 1, 2])];
  const readsInput = random.pick([true, false]);
  return inRounds({
    rounds: 2,
    values: [0, 1],
    state: ({ input }) => ({ bit: input }),
    send: (me) => me.bit,
    receive(me, heard, round, node) {
      const [first, second] = senders.map((from) => heard[from] ?? 2) as [number, number];
      me.bit = table[9 * (readsInput ? node.input : me.bit) + 3 * first + second];
      if (round === 2) node.decide(me.bit);
    },
  });
}

/** Tries every position, input and lie of one traitor through `run`. */
function survivesEveryRun(role: ReturnType<typeof generateProtocol>, properties: Property[]): boolean {
  const lies = combine(Array(4).fill([0, 1, null]) as (number | null)[][]);
  return [0, 1, 2].every((traitor) =>
    lies.every((told) => {
      const speak = (round: number, node: { send(to: number, message: { type: string }): void }) => {
        for (const i of [0, 1]) {
          const message = { type: 'Say', round, value: told[2 * (round - 1) + i] };
          node.send((traitor + 1 + i) % 3, message);
        }
      };
      const liar = machine<object, { type: string }>({
        state: () => ({}),
        start(_me, node) {
          speak(1, node);
          node.setTimer('second', 2);
        },
        timer: { second: (_me, node) => speak(2, node) },
      });
      return combine([0, 1, 2].map((id) => (id === traitor ? [0] : [0, 1]))).every((inputs) => {
        const attacked = system({ nodes: 3, role, inputs, faults: { byzantine: { [traitor]: liar } } });
        const end: End = run(attacked).end;
        return properties.every(({ holds }) => holds(end, attacked));
      });
    }),
  );
}

test('the search agrees with brute force on generated protocols', () => {
  const random = new Random(1, 0);
  const verdicts = Array.from({ length: chooseByTier({ ci: 6, release: 12 }) }, (_, i) => {
    const role = generateProtocol(random);
    const properties = [consistency, termination, ...(i % 4 === 0 ? [unanimity] : [])];
    const [row] = tolerance(
      ({ nodes }) => system({ nodes, role }),
      { nodes: [3], traitors: [1] },
      { properties },
    );
    expect(row?.search).toBe('exact');
    // A protocol that survives is not called proved if its inputs make no difference.
    expect(row?.verdict !== 'violated').toBe(survivesEveryRun(role, properties));
    return row?.verdict;
  });
  expect(new Set(verdicts.map((verdict) => verdict === 'violated'))).toEqual(new Set([true, false]));
});

test('nothing is proved if a round is longer than the delay only by a rounding error', () => {
  const role = inRounds({
    rounds: 2,
    roundLength: 0.1 * 3,
    values: [0],
    send: () => 0,
    receive: (_me, heard, round, node) => void (round === 2 && node.decide(heard.includes(null) ? 1 : 0)),
  });
  const build = () => system({ nodes: 3, role, network: { delay: 0.3 } });
  const [row] = tolerance(build, { nodes: [3], traitors: [0] }, { ...FEW_STEPS, properties: [termination] });
  expect(row?.proved).toBeUndefined();
  expect(row?.whyNoProof).toContain('as long as a round');
});

test('a proof on fixed inputs does not claim every input', () => {
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: () => null,
    receive: (_me, _heard, _round, node) => node.decide(node.input as number),
  });
  const build = () => system({ nodes: 3, role, inputs: [1, 1, 1] });
  const { caption } = toleranceMap(tolerance(build, { nodes: [3], traitors: [1] }, { values: 'fixed' }));
  expect(caption).toContain('every lie was tried, only for fixed inputs (all 1)');
});

// biome-ignore lint/suspicious/noExplicitAny: each test has a state and values of its own shape
type Loose = any;
type Fields = Record<string, Loose>;

/**
 * Nine nodes follow node 0. `rarely` runs in one step only, in which node 4 hears a 1 from nodes 2 and 6 alone. It changes no field
 * in sorted order, so that step leads to a known state.
 */
function searchWithRareStep(
  state: () => Fields,
  rarely: (me: Fields, said: Fields, input: Fields) => void,
  {
    wrap = (bit: number): unknown => bit,
    inputs = [0, 1] as unknown[],
    later = (_me: Fields): void => {},
  } = {},
) {
  const unwrap = (value: Loose): number => value.bit ?? value;
  const role = inRounds<Fields, Loose[]>({
    rounds: 2,
    values: [wrap(0), wrap(1)],
    state: () => ({ ...state(), bit: 0 }),
    send: (_me, round, node) => (round === 1 ? wrap(unwrap(node.input)) : null),
    receive(me, heard, round, node) {
      if (round === 2) {
        later(me);
        node.decide(me.bit);
        return;
      }
      me.bit = unwrap(heard[0]);
      if (node.id === 4 && heard.map(unwrap).join('') === '001000100') rarely(me, heard[0], node.input);
    },
  });
  const options = { ...FEW_STEPS, values: inputs as never, properties: [consistency] };
  return tolerance(({ nodes }) => system({ nodes, role }), { nodes: [9], traitors: [0] }, options)[0];
}

const tag = (bit: number) => ({ bit, tag: 'x' });
const flipUnless = (me: Fields, isSorted: boolean): void => {
  if (!isSorted) me.bit = 1 - me.bit;
};
const isSorted = (object: Fields): boolean =>
  Object.keys(object).join() === Object.keys(object).sort().join();

test.for<[where: string, ...Parameters<typeof searchWithRareStep>]>([
  ['a field', () => ({ votes: [{ a: 1, b: 1 }] }), (me) => flipUnless(me, isSorted(me.votes[0]))],
  ['the state itself', () => ({}), (me) => flipUnless(me, isSorted(me))],
  ['a message', () => ({}), (me, said) => flipUnless(me, isSorted(said)), { wrap: tag }],
  ['the input', () => ({}), (me, _, input) => flipUnless(me, isSorted(input)), { inputs: [0, 1].map(tag) }],
])('a single step that depends on the order of keys in %s stops the proof', ([, ...parts]) => {
  expect(searchWithRareStep(...parts)?.whyNoProof).toBe('a handler depends on the order of keys');
});

test('a single step that shares an object stops the proof only if a later step can tell', () => {
  const state = () => ({ a: [], b: [] });
  const share = (me: Fields): void => {
    me.a = me.b;
  };
  expect(searchWithRareStep(state, share)?.proved).toBe(true);
  const later = (me: Fields): void => void me.a.push(1);
  expect(() => searchWithRareStep(state, share, { later })).toThrow(/are the same object/);
});

test('a single step that calls an imported action, or stores a set, stops the proof', () => {
  const storeSet = (me: Fields): void => {
    me.seen = new Set([1]);
  };
  expect(
    searchWithRareStep(
      () => ({}),
      () => void decide(1),
    )?.whyNoProof,
  ).toMatch(/imported decide/);
  expect(searchWithRareStep(() => ({ seen: {} }), storeSet)?.whyNoProof).toMatch(/me\.seen/);
});

test('a handler that copies its state, or lists keys in a way that cannot matter, keeps its proof', () => {
  const count = (me: Fields): void => flipUnless(me, Object.keys(structuredClone(me).votes).length === 2);
  expect(searchWithRareStep(() => ({ votes: { a: 1, b: 1 } }), count)?.proved).toBe(true);
});

test('running out of memory means too many states, and is not blamed on a handler', () => {
  const grow = (me: Fields): void => {
    me.log = Array(1_600_000).fill(0);
  };
  expect(searchWithRareStep(() => ({ log: [] }), grow)?.whyNoProof).toContain('too many states');
});
