import {
  type AnyRole,
  decisionsIn,
  type End,
  exponential,
  inRounds,
  machine,
  type NetworkOptions,
  run,
  sample,
  solve,
  system,
  together,
  uniform,
} from 'quorumlab';
import { expect, test } from 'vitest';
import { waitForWorkers } from '../engines/batches/wait-for-workers.ts';
import { floodBits, gathering, gradecast, relay, twoRoundKing, vote } from '../support/round-protocols.ts';

/** Says 10 × round + id, and logs what it hears. */
const createLogger = (roundLength?: number) =>
  inRounds({
    rounds: 2,
    values: (round) => [0, 1, 2].map((id) => 10 * round + id),
    state: () => ({ log: [] }),
    send: (_me, round, node) => 10 * round + node.id,
    receive(me, heard) {
      me.log.push(heard);
    },
    ...(roundLength && { roundLength }),
  });

const EVERYTHING = [
  [10, 11, 12],
  [20, 21, 22],
];

const readLog = (network: NetworkOptions, role: AnyRole = createLogger(), byzantine = {}) =>
  run(system({ nodes: 3, role, network, faults: { byzantine } })).end.nodes[0]?.state;

/** Sends each message to node 0 at its time. */
const scriptTraitor = (script: [time: number, message: object][]) =>
  machine<object, { type: string }>({
    state: () => ({}),
    start(_me, node) {
      for (const [i, [time]] of script.entries()) node.setTimer(`t${i}`, time);
    },
    timer: Object.fromEntries(
      script.map(([, message], i) => [`t${i}`, (_me, node) => node.send(0, { type: 'Say', ...message })]),
    ),
  });

test.each([0, 0.1, 1, 50, uniform(0, 7)])('every message arrives in its round with the delay %j', (delay) => {
  expect(readLog({ delay })).toMatchObject({ log: EVERYTHING });
  expect(readLog({ delay, duplication: 1 })).toMatchObject({ log: EVERYTHING });
  expect(readLog({ delay }, together({ part: createLogger() }))).toMatchObject({ part: { log: EVERYTHING } });
  const complete = ({ nodes }: End<{ log: unknown[][] }>) =>
    nodes.every(({ state }) => !state.log.flat().includes(null));
  const logged = system({ nodes: 3, role: createLogger(), network: { delay }, outcomes: { complete } });
  expect(sample(logged, { trials: 600, workers: 1 }).complete.rate).toBe(1);
});

test('an unbounded delay needs a round length, after which a message counts as lost', () => {
  expect(() => readLog({ delay: exponential(1) })).toThrow(/exponential:1.*unbounded.*roundLength/);
  expect(readLog({ delay: exponential(1) }, createLogger(1000))).toMatchObject({ log: EVERYTHING });
  expect(readLog({ delay: 3 }, createLogger(2))).toMatchObject({
    log: [
      [10, null, null],
      [20, null, null],
    ],
  });
});

test.each<[string, [number, object][], (number | null)[]]>([
  ['an early message', [[0, { round: 2, value: 20 }]], [null, null]],
  ['a late message', [[2, { round: 1, value: 10 }]], [null, null]],
  ['a value of another round', [[0, { round: 1, value: 20 }]], [null, null]],
  [
    'malformed messages',
    [
      [0, {}],
      [0, { round: '1', value: 10 }],
      [0, { round: 1, value: [10] }],
      [9, { round: 3, value: 10 }],
    ],
    [null, null],
  ],
  [
    'a second value',
    [
      [0, { round: 1, value: 11 }],
      [0.5, { round: 1, value: 10 }],
    ],
    [11, null],
  ],
])('%s from a traitor does not count', (_, script, heard) => {
  expect(readLog({}, createLogger(), { 2: scriptTraitor(script) })).toMatchObject({
    log: [
      [10, 11, heard[0]],
      [20, 21, heard[1]],
    ],
  });
});

test('0, false and the empty string are values, and the keys of an object may have any order', () => {
  const said = [0, false, '', { b: 1, a: 2 }, null];
  const role = inRounds({
    rounds: 1,
    values: [0, false, '', { a: 2, b: 1 }],
    send: (_me, _round, node) => said[node.id],
    receive: (_me, heard, _round, node) => node.decide(heard),
  });
  expect(decisionsIn(run(system({ nodes: 5, role })).end)).toEqual([said]);
});

test('an undeclared value is an error that names the round and the value', () => {
  const role = inRounds({ rounds: 2, values: ['a'], send: (_me, round) => ' ab'[round], receive() {} });
  expect(() => run(system({ nodes: 2, role }))).toThrow(/returned 'b' in round 2.*\['a'\]/);
});

test.each<[object, RegExp]>([
  [{ receive: () => ({ bit: 1 }) }, /returned an object/],
  [{ send: (_me: object, _round: number, node: { flip(): void }) => node.flip() }, /node\.flip.*machine\(\)/],
  [{ state: () => ({ currentRound: 0 }) }, /currentRound.*another name/],
  [{ send: () => (Math.random() < 2 ? 0 : null) }, /Math\.random/],
])('a mistake in a definition is reported: %#', (part, message) => {
  const role = inRounds({ rounds: 1, values: [0], send: () => 0, receive() {}, ...part });
  expect(() => run(system({ nodes: 2, role }))).toThrow(message);
});

test('textbook protocols decide without faults', () => {
  const size = { nodes: 5, traitors: 1 };
  const inputs = [1, 0, 1, 1, 0];
  const decide = (built: ReturnType<typeof vote>) => decisionsIn(run(built).end);
  for (const build of [vote, twoRoundKing, gathering])
    expect(decide(system({ ...build(size), inputs }))).toEqual([1]);
  expect(decide(system({ ...floodBits(size), inputs }))).toEqual([0]);
  expect(decide(relay(size))).toEqual(['attack']);
  expect(decide(gradecast(size))).toEqual([{ value: 1, grade: 2 }]);
});

test('solve and worker threads take the role', () => {
  const outcomes = { one: ({ nodes }: End) => nodes[0]?.decided === 1 };
  const lossy = system({ ...vote({ nodes: 3 }), inputs: [1, 1, 1], network: { loss: 0.5 }, outcomes });
  // Node 0 needs one of the two other votes.
  expect(solve(lossy).outcomes.one.at(0.5).value).toBe(0.75);
  const batches = waitForWorkers();
  const [alone, shared] = [1, 2].map((workers) => sample(lossy, { trials: 20_000, workers }));
  expect(batches.answered).toBeGreaterThan(0);
  expect(shared?.warning).toBeUndefined();
  expect(shared?.one).toEqual(alone?.one);
});

test('worker threads take a role whose values differ between rounds', () => {
  const outcomes = { all: ({ nodes }: End) => !JSON.stringify(nodes[0]?.state).includes('null') };
  const lossy = system({ nodes: 3, role: createLogger(), network: { loss: 0.2 }, outcomes });
  const batches = waitForWorkers();
  const [alone, shared] = [1, 2].map((workers) => sample(lossy, { trials: 5_000, workers }));
  expect(batches.answered).toBeGreaterThan(0);
  expect(shared?.warning).toBeUndefined();
  expect(shared?.all).toEqual(alone?.all);
  // Node 0 must hear two others in both rounds.
  expect(shared?.all.rate).toBeCloseTo(0.8 ** 4, 1);
});
