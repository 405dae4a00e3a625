import { expect, test } from 'vitest';
import { addCounts, countOutcomes } from '../../src/engines/simulate/count-outcomes.js';
import {
  type AnyRole,
  consistency,
  decide,
  explore,
  role,
  run,
  sample,
  send,
  setTimer,
  sweep,
  system,
  toss,
  uniform,
} from '../../src/index.js';
import { extractKeyOrderWarning } from '../../src/model/step/key-order-check.js';

type Tally = { readonly [value: string]: number };

test('explore, run, sample and sweep warn if a handler breaks a tie by the order of Object.entries', () => {
  const voter: AnyRole = { start: ({ input }) => [{}, send(2, { type: 'Vote', value: input })] };
  const counter = role<{ tally: Tally }, { type: 'Vote'; value: string }>({
    start: () => ({ tally: { red: 1, blue: 1 } }),
    on: {
      Vote: (me, { value }) => {
        const tally = { ...me.tally, [value]: 2 };
        if (Object.values(tally).includes(1)) return { tally };
        return [{ tally }, decide(Object.entries(tally).sort((a, b) => b[1] - a[1])[0]?.[0] ?? null)];
      },
    },
  });
  const election = system({
    nodes: 3,
    role: (id) => (id < 2 ? voter : counter),
    inputs: ['red', 'blue', null],
    network: { delay: uniform(1, 9) },
  });
  const { warning } = explore(election, { properties: [consistency] });
  expect(warning).toMatch(/^The handler 'on Vote' depends on the order of object keys/);
  expect(run(election).warning).toBe(warning);
  expect(sample(election, { trials: 1 }).warning).toBe(warning);
  expect(sweep(() => election, { x: [1, 2] }, { trials: 10 }).warning).toBe(warning);
  expect(extractKeyOrderWarning(`${warning} All trials were cut off.`)).toBe(warning);
});

test('a handler that lists keys in an order that never matters keeps its result beside the warning', () => {
  const tally = { red: 1, blue: 1 };
  const counter = role<{ values: string[] }, { type: 'Votes'; tally: Tally }>({
    start: ({ id }) => [{ values: [] }, send(1 - id, { type: 'Votes', tally })],
    on: { Votes: (_, { tally }) => [{ values: Object.keys(tally) }, decide(Object.keys(tally).length)] },
  });
  const { properties, warning } = explore(system({ nodes: 2, role: counter }), { properties: [consistency] });
  expect(properties[0]?.verdict).toBe('holds');
  expect(warning).toContain('order of object keys');
});

/** The warnings for a handler that gets the same object in its nested state, in a message, and as its input. */
function collectWarnings(handle: (tally: Tally) => unknown, fifo = false): (string | undefined)[] {
  const tally = { a: 0.1, b: 0.2, c: 0.3 };
  const ignore = (me: object) => me;
  return [0, 1, 2].map((source) => {
    const node: AnyRole = {
      start: ({ id }) => (id === 0 ? [{ deep: [tally] }, send(0, { type: 'Go', tally })] : {}),
      on: {
        Go: (me: { deep: Tally[] }, message: { tally: Tally }, _: number, self: { input: Tally }) =>
          handle([me.deep[0], message.tally, self.input][source] as Tally),
        Item: ignore,
      },
      timer: { a: ignore, b: ignore, c: ignore },
    };
    return explore(system({ nodes: 4, role: node, inputs: [tally, 0, 0, 0], network: { fifo } })).warning;
  });
}

const sendEach = (to: (key: string) => number) => (tally: Tally) => [
  {},
  ...Object.keys(tally).map((key) => send(to(key), { type: 'Item', key })),
];

test.each<[string, (tally: Tally) => unknown, boolean?]>([
  ['takes the first of Object.values', (tally) => ({ first: Object.values(tally)[0] })],
  [
    'takes the last key of a for-in loop',
    (tally) => {
      let last = '';
      for (const key in tally) last = key;
      return { last };
    },
  ],
  [
    'returns an invalid state if the keys are in another order',
    (tally) => (Object.keys(tally)[0] === 'a' ? {} : undefined),
  ],
  ['sends in key order on one FIFO channel', sendEach(() => 1), true],
  ['sends in key order to its own node', sendEach(() => 0)],
])('explore warns about dependence on key order if a handler %s', (_, handle, fifo) => {
  for (const warning of collectWarnings(handle, fifo))
    expect(warning).toMatch(/'on Go' depends on the order/);
});

test.each<[string, (tally: Tally) => unknown, boolean?]>([
  ['sorts the keys', (tally) => ({ keys: Object.keys(tally).sort() })],
  ['sums floating-point values', (tally) => ({ sum: Object.values(tally).reduce((a, b) => a + b) })],
  ['sends in key order on an unordered channel', sendEach(() => 1)],
  ['sends in key order on different FIFO channels', sendEach((key) => ' abc'.indexOf(key)), true],
  [
    'sets a different timer for each key',
    (tally) => [{}, ...Object.keys(tally).map((key) => setTimer(key, 1))],
  ],
])('explore gives no warning about key order if a handler %s', (_, handle, fifo) => {
  const deciding = (tally: Tally) => [...[handle(tally)].flat(), decide(1)];
  expect(collectWarnings(deciding, fifo)).toEqual([undefined, undefined, undefined]);
});

test('a handler that alternates between two results is reported as impure, not as dependent on key order', () => {
  let calls = 0;
  expect(() => collectWarnings(() => ({ odd: calls++ % 2 }))).toThrow(/returned a different result/);
});

test('sampling detects the same dependence on key order with and without the step cache', () => {
  // Steps never recur, so a simulation that is reused stops caching them, while a fresh one still does.
  const wanderer = role<{ left: number; face: number; key: string }, { type: 'Look' }>({
    start: () => [{ left: 10, face: 0, key: '' }, toss('die', 1e6)],
    toss: {
      die: (me, face) =>
        me.left === 0
          ? me
          : [{ ...me, left: me.left - 1, face }, send(0, { type: 'Look' }), toss('die', 1e6)],
    },
    on: { Look: (me) => (me.face % 3 === 0 ? { ...me, key: Object.keys(me)[0] as string } : me) },
  });
  const model = system({ nodes: 1, role: wanderer });
  const learned = {};
  const batches = Array.from({ length: 100 }, (_, i) => ({ from: 5 * i, trials: 5 }));
  const fresh = batches.map((batch) => countOutcomes(model, batch));
  expect(batches.map((batch) => countOutcomes(model, batch, learned))).toEqual(fresh);
  expect(learned).toHaveProperty('simulation.checked.isCaching', false);
  expect(new Set(fresh.slice(50).map(({ keyOrder }) => keyOrder?.join()))).toEqual(
    new Set([undefined, 'on Look']),
  );
  expect(fresh.reduce(addCounts)).toEqual(countOutcomes(model, { trials: 500 }));
});
