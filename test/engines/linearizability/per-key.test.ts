// @module-tag long
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Call, TimedCall } from '../../../src/index.js';
import {
  conflictIn,
  explore,
  historyOf,
  linearizable,
  linearize,
  observed,
  perKey,
  role,
  run,
  send,
  system,
} from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { Draw } from '../draw.js';
import { hasOrder, isValidOrder } from './random-histories.js';
import { cell, corruptLastRead, generateHistory, type Use } from './store-histories.js';

/** To run more cases: CASES=50000 npx vitest run per-key. */
const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 500, release: 1500 }));

const store = perKey(cell, ({ key }) => key);
const whole: typeof store = { ...store, apply: (state, use) => store.apply(state, use) };

const put = (node: number, key: number, called: number, answered: number): TimedCall<Use> => ({
  node,
  operation: { key, put: 1 },
  answer: 'ok',
  called,
  answered,
});
const miss = (node: number, key: number, called: number, answered: number): TimedCall<Use> => ({
  node,
  operation: { key },
  answer: null,
  called,
  answered,
});

test('twenty overlapping writes to different keys do not hide a stale read', () => {
  const puts = Array.from({ length: 20 }, (_, node) => put(node, node, 0, 5));
  const stale = miss(0, 0, 6, 7);
  expect(linearize([...puts, stale], store, { limits: { steps: 100 } })).toBeNull();
  expect(linearize([...puts, miss(0, 20, 6, 7)], store, { limits: { steps: 100 } })).toHaveLength(21);
  expect(conflictIn([...puts, stale], store)).toEqual([puts[0], stale]);
});

test('infers undeclared independent keys, and warns if the verdict depends on that inference', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const options = { limits: { steps: 100 } };
  const puts = Array.from({ length: 12 }, (_, node) => put(node, node, 0, 5));
  // This read comes before its key's write, which a search in call order tries last.
  expect(linearize([...puts, miss(12, 0, 1, 7)], whole, { limits: { steps: 15 } })).toHaveLength(13);
  expect(warn).not.toHaveBeenCalled();
  const stale = miss(0, 0, 6, 7);
  expect(linearize([...puts, stale], whole, options)).toBeNull();
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('(operation) => operation.key'));
  expect(conflictIn([...puts, stale], whole, options)).toEqual([puts[0], stale]);

  // The miss is right if the key was evicted, which a check of each key alone would not see.
  const evicting: typeof store = {
    ...store,
    apply: (state, use) => store.apply(use.put && Object.keys(state).length === 11 ? {} : state, use),
  };
  const allMiss = puts.map((_, key) => miss(key, key, 6, 7));
  expect(() => linearize([...puts, ...allMiss], evicting, options)).toThrow(/gave up/);
});

test("keys that are each linearizable can still conflict through the clients' program order", () => {
  // Each client writes one key, and in the same ms goes on to miss the other's write.
  const history = [put(0, 0, 0, 5), miss(0, 1, 5, 9), put(1, 1, 0, 5), miss(1, 0, 5, 9)];
  for (const key of [0, 1])
    expect(
      linearize(
        history.filter(({ operation }) => operation.key === key),
        store,
      ),
    ).not.toBeNull();
  expect(linearize(history, store)).toBeNull();
  expect(conflictIn(history, store)).toHaveLength(4);
});

test('a copy of a perKey object with another initial state or apply function is not split by key', () => {
  const hit = { ...miss(0, 0, 0, 1), answer: 1 };
  expect(linearize([hit], store)).toBeNull();
  expect(linearize([hit], { ...store, first: { 0: 1 } })).toEqual([hit]);
  expect(linearize([hit], { ...store, apply: (state) => [state, 1] })).toEqual([hit]);
});

/** Clients make their calls one after another, nearly all in the same ms, and reads return anything plausible. */
function drawTiedHistory(draw: Draw, clients: number, calls: number, keys: number): TimedCall<Use>[] {
  return draw
    .times(clients, (node) => {
      let now = draw.below(2);
      return draw.times(calls, (i): TimedCall<Use> => {
        const called = now;
        if (draw.chance(0.15)) now += 1;
        const writes = draw.chance(i === 0 ? 0.8 : 0.3);
        const operation = { key: draw.below(keys), ...(writes ? { put: 1 + draw.below(2) } : {}) };
        if (draw.chance(0.08)) return { node, operation, answer: null, called, answered: null };
        return {
          node,
          operation,
          answer: writes ? 'ok' : draw.one([null, null, 1, 2]),
          called,
          answered: now,
        };
      });
    })
    .flat();
}

test('per-key verdicts match brute force and a search that does not split keys', () => {
  let valid = 0;
  let invalid = 0;
  let onlyTogether = 0;
  for (let seed = 0; seed < CASES; seed++) {
    const draw = new Draw(`tied ${seed}`);
    const [clients, calls] = draw.one([
      [2, 2],
      [2, 3],
      [3, 2],
      [3, 3],
      [4, 3],
    ] as const);
    const history = drawTiedHistory(draw, clients, calls, 2 + draw.below(2));
    const order = linearize(history, store);
    expect(order !== null, `seed ${seed}`).toBe(linearize(history, whole) !== null);
    if (order !== null) {
      valid += 1;
      expect(isValidOrder(order as never, store as never, history as never)).toBe(true);
      expect(history.filter((call) => call.answered !== null && !order.includes(call))).toEqual([]);
      continue;
    }
    invalid += 1;
    const isEachValid = [0, 1, 2].every((key) =>
      linearize(
        history.filter(({ operation }) => operation.key === key),
        cell,
      ),
    );
    if (isEachValid) onlyTogether += 1;
    if (history.length <= (isEachValid || seed % 8 === 0 ? 6 : 4))
      expect(hasOrder(history as never, store as never), `seed ${seed}`).toBe(false);
  }
  expect(Math.min(valid, invalid)).toBeGreaterThan(CASES / 10);
  expect(onlyTogether).toBeGreaterThan(CASES / 500);
});

test.each([
  ['tied times', { delay: 2 }],
  ['timeouts and retries', { delay: 10, timeouts: 0.05 }],
])('checks 2,000 operations by 50 clients on 10 keys within the default limit, with %s', (_, workload) => {
  const history = generateHistory({ clients: 50, operations: 2000, keys: 10, ...workload }, 1);
  const order = linearize(history, store) ?? [];
  expect(order.filter(({ answered }) => answered !== null)).toHaveLength(
    history.filter(({ answered }) => answered !== null).length,
  );
  expect(isValidOrder(order as never, store as never, history as never)).toBe(true);
  expect(linearize(corruptLastRead(history), store)).toBeNull();
});

test('a call whose answer is null counts as answered with `done: true`, and is rejected without a `done` field', () => {
  type Message = { type: 'Put' | 'Ok' | 'Get' | 'Missing' };
  const forgetful = role<null, Message>({
    start: () => null,
    on: { Put: (me) => [me, send(1, { type: 'Ok' })], Get: (me) => [me, send(1, { type: 'Missing' })] },
  });
  const build = (mark: (done: boolean) => object) => {
    const written = { operation: { key: 0, put: 1 }, answer: 'ok' };
    const read = (done: boolean) => ({ operation: { key: 0 }, answer: null, ...mark(done) });
    const client = role<{ calls: readonly Call<Use>[] }, Message>({
      start: () => [{ calls: [{ ...written, answer: null }] }, send(0, { type: 'Put' })],
      on: {
        Ok: () => [{ calls: [written, read(false)] }, send(0, { type: 'Get' })],
        Missing: () => ({ calls: [written, read(true)] }),
      },
    });
    return system({ nodes: 2, role: (id) => (id === 0 ? forgetful : client) });
  };
  const calls = (state: { calls: readonly Call<Use>[] } | null) => state?.calls ?? [];
  const check = (model: ReturnType<typeof build>) =>
    explore(observed(model, { clients: [1], calls, object: store }), { properties: [linearizable] });
  const marked = build((done) => ({ done }));
  expect(linearize(historyOf(run(marked), calls), store)).toBeNull();
  expect(check(marked).properties[0]?.verdict).toBe('violated');
  const unmarked = build(() => ({}));
  expect(() => linearize(historyOf(run(unmarked), calls), store)).toThrow(/Add `done: false`/);
  expect(() => check(unmarked)).toThrow(/Add `done: false`/);
});
