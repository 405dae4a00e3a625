// @module-tag long
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { minimize } from '../../../src/engines/explore/minimize.js';
import { historyOf } from '../../../src/engines/linearizability/history.js';
import { linearizable, observed } from '../../../src/engines/linearizability/instrument-system.js';
import { linearize } from '../../../src/engines/linearizability/linearize.js';
import { measure } from '../../../src/engines/simulate/measure.js';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { broadcast, send, setTimer, toss } from '../../../src/model/actions.js';
import { constant } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import type { Call } from '../../../src/model/sequential-object.js';
import { type SystemOptions, system } from '../../../src/model/system.js';
import { type Client, primaryBackup, register, type Use } from './primary-backup.js';

const callsOf = ({ calls = [] }: Partial<Client>) => calls;
const watch = { clients: [2, 3, 4], calls: callsOf, object: register };

test('sampling a system wrapped in observed() gives the same linearizability rate as checking each history of the unwrapped system', () => {
  const uses = [
    [{ write: 1 }, 'read', { write: 2 }, 'read'],
    ['read', { write: 3 }, 'read'],
    [{ write: 5 }, 'read', 'read'],
  ] as const;
  const plain = primaryBackup(uses, 6);
  const isOne = (one: Parameters<typeof historyOf>[0]) =>
    Number(linearize(historyOf(one, callsOf), register) !== null);
  const { mean } = measure(plain, { isOne }, { trials: 200 }).isOne;
  const { rate } = sample(observed(plain, watch), { trials: 200 }).linearizable;
  expect(rate).toBeCloseTo(mean, 12);
  // Both results must occur, or the comparison is vacuous.
  expect(Math.min(rate, 1 - rate)).toBeGreaterThan(0.1);
});

describe('explore on a system wrapped in observed()', () => {
  const two = (patience?: number) =>
    observed(primaryBackup([[{ write: 1 }], ['read']], patience), { ...watch, clients: [2, 3] });

  test('finds a shortest stale read when a client fails over to the backup', () => {
    const [verdict] = explore(two(5), { properties: [linearizable] }).properties;
    expect(verdict?.verdict).toBe('violated');
    // One event starts the clients. The writer starts, times out, is served by the backup and gets the reply (4).
    // Then the reader starts, is served by the primary and gets the reply (3).
    expect(verdict?.run?.events).toHaveLength(1 + 4 + 3);
    const history = historyOf(verdict?.run as never, callsOf);
    expect(history).toMatchObject([
      { node: 2, operation: { write: 1 }, answer: 'ok' },
      { node: 3, operation: 'read', answer: 0 },
    ]);
    expect(history[0]?.answered).toBeLessThan(history[1]?.called as number);
  });

  test('finds no violation when all clients use the same server', () => {
    const { complete, properties } = explore(two(), { properties: [linearizable], faults: { lose: 'any' } });
    expect([complete, properties[0]?.verdict]).toEqual([true, 'holds']);
  });

  const pairs: readonly (readonly Use[])[] = [
    [{ write: 1 }],
    ['read', 'read'],
    [{ write: 2 }, 'read'],
    ['read', { write: 3 }],
  ];
  const cases = pairs.flatMap((one, i) => pairs.slice(i).map((other) => [one, other] as const));
  test.each(cases)('agrees with sample and linearize for clients that perform %j and %j', (...uses) => {
    for (const patience of [3, Infinity]) {
      const plain = primaryBackup(uses, patience);
      const watched = observed(plain, { ...watch, clients: [2, 3] });
      const [found] = explore(watched, { properties: [linearizable] }).properties;
      const { rate } = sample(watched, { trials: 3000 }).linearizable;
      // `explore` must find any violation that was sampled, and its counterexample must be non-linearizable.
      if (rate < 1) expect(found?.verdict).toBe('violated');
      if (found?.verdict === 'violated') {
        expect(linearize(historyOf(found.run as never, callsOf), register)).toBeNull();
      }
    }
  });

  test('allows servers to crash and recover, but not clients', () => {
    const search = (nodes: number[]) =>
      explore(two(), {
        properties: [linearizable],
        faults: { crash: { nodes, atMost: 1 }, recover: 1 },
      }).properties[0]?.verdict;
    // The server loses the written value.
    expect(search([0])).toBe('violated');
    expect(() => search([2])).toThrow(
      /clients 2 and 3 are merged into one node by observed\(\), .*\. Let only servers crash/,
    );
  });
});

type Talk = { type: 'Hello'; word: number } | { type: 'Well'; word: number };
type Heard = { heard: readonly unknown[] };

/** Nodes 1 and 3 log all the arguments of their handlers. Nodes 0 and 2 use every kind of action to reach them. */
const noting = role<Heard, Talk>({
  start: (self) => [{ heard: [self] }, broadcast({ type: 'Well', word: self.id })],
  on: {
    Hello: ({ heard }, message, from, self) => [
      { heard: [...heard, [message, from, self]] },
      send(from, { type: 'Well', word: message.word + 1 }),
    ],
    Well: ({ heard }, message, from, self) => ({ heard: [...heard, [message, from, self]] }),
  },
});
type Talker = Heard & { calls: readonly Call[] };
const talker = role<Talker, Talk>({
  start: (self) => [{ heard: [self], calls: [] }, toss('face', 1), setTimer('later', 3 + self.id)],
  toss: { face: (me, face, { id }) => [me, send(id === 0 ? 1 : 3, { type: 'Hello', word: 10 + face })] },
  timer: {
    later: (me, { id }) => [
      me,
      send(id, { type: 'Hello', word: 20 }),
      broadcast({ type: 'Hello', word: 30 }),
    ],
  },
  on: { Well: (me, message, from, self) => ({ ...me, heard: [...me.heard, [message, from, self]] }) },
});
const talk = (options: Partial<SystemOptions<never, unknown>> = {}) =>
  system({
    nodes: 4,
    role: (id) => (id % 2 === 0 ? talker : noting),
    inputs: ['a', 'b', 'c', 'd'],
    ...options,
  });
const talkers = { ...watch, clients: [2, 0] };

test('handlers receive the same messages, senders and node ids as in the unobserved system', () => {
  /** Sorted, as the clients of an observed system start last. */
  const heardBy = (state: unknown) => (state as Heard).heard.map((one) => JSON.stringify(one)).sort();
  const plain = run(talk()).end.nodes.map(({ state }) => heardBy(state));
  const [together, ...servers] = run(observed(talk(), talkers)).end.nodes.map(({ state }) => state);
  const { clients } = together as { clients: { [node: number]: unknown } };
  expect([clients[0], servers[0], clients[2], servers[1]].map(heardBy)).toEqual(plain);
  for (const heard of plain) expect(heard.length).toBeGreaterThan(2);
});

test('a client that receives a message at time 0 starts exactly once, before handling it', () => {
  const greeting = role<Heard, Talk>({
    start: ({ id }) => [
      { heard: ['start'] },
      ...(id === 0 ? [send(1, { type: 'Well' as const, word: 7 })] : []),
    ],
    on: { Well: ({ heard }, { word }, from) => ({ heard: [...heard, word, from] }) },
  });
  const two = system({ nodes: 2, role: greeting, network: { delay: constant(0) } });
  const [, client] = run(observed(two, { ...watch, clients: [1] })).end.nodes;
  expect(client?.state).toMatchObject({ clients: { 1: { heard: ['start', 7, 0] } } });
});

test('minimize shortens a sampled run and keeps its history non-linearizable', () => {
  const plain = primaryBackup(
    [
      [{ write: 1 }, { write: 2 }, 'read'],
      ['read', 'read', 'read'],
    ],
    3,
  );
  const watched = observed(plain, { ...watch, clients: [2, 3] });
  const met = Array.from({ length: 200 }, (_, trial) => run(watched, { trial })).find(
    ({ outcomes }) => !outcomes.linearizable,
  );
  const { run: short } = minimize(watched, met as Run, linearizable);
  expect(short.events.length).toBeLessThan((met as Run).events.length);
  expect(linearize(historyOf(short, callsOf), register)).toBeNull();
});

describe('observed() and linearizable throw an explanatory error', () => {
  test.each<[string, Partial<SystemOptions<never, unknown>>, RegExp]>([
    [
      'a client that crashes',
      { faults: { crash: [{ node: 2, at: 3 }] } },
      /^Node 2 crashes, so it cannot be a client/,
    ],
    ['a Byzantine client', { faults: { byzantine: { 0: noting } } }, /^Node 0 is Byzantine, so it cannot/],
    ['FIFO links', { network: { fifo: true } }, /^The network has FIFO links, .* Set fifo to false\.$/],
    [
      'a partition between clients',
      { network: { partitions: [{ from: 0, until: 9, groups: [[0, 1]] }] } },
      /^The network has a partition between clients, .* all clients in the same group\.$/,
    ],
    [
      'different loss rates for different clients',
      { network: { loss: [0, 1, 2, 3].map((from) => [0, from === 2 ? 0.5 : 0, 0, 0]) } },
      /^The network has different loss rates for different clients, /,
    ],
  ])('for %s', (_, options, reason) => {
    expect(() => observed(talk(options), talkers)).toThrow(reason);
  });

  test('for messages between clients', () => {
    const all = observed(talk({ role: noting }), talkers);
    expect(() => run(all)).toThrow(/client 0 sends Well to client 2, .*\. Let clients send only to servers/);
  });

  test('for a `calls` function that does not return an array', () => {
    const none = observed(talk(), { ...talkers, calls: () => 3 as never });
    expect(() => run(none)).toThrow(
      /must return an array of calls for each client, but returned 3 for node 0/,
    );
  });

  test('for a client that discards its calls', () => {
    const calls = [{ operation: 'read', answer: null }];
    const forgetful = role<{ calls: readonly Call[] }, never>({
      start: () => [{ calls }, setTimer('forget', 1)],
      timer: { forget: () => ({ calls: [] }) },
    });
    const one = observed(talk({ role: forgetful }), talkers);
    expect(() => run(one)).toThrow(/Node 0 has made 1 calls, but its state lists only 0\. Keep every call/);
  });

  test('for a system that was not created by observed()', () => {
    expect(() => explore(talk(), { properties: [linearizable] })).toThrow(/a system created by observed\(/);
  });
});

test('observed() maps server crashes, Byzantine servers, loss rates and partitions to the renumbered node ids', () => {
  const { faults, network } = observed(
    talk({
      faults: { crash: [{ node: 3, at: 5 }], byzantine: { 1: noting } },
      network: {
        loss: [0, 1, 2, 3].map((from) => Array(4).fill((from % 2) / 2)),
        partitions: [{ from: 0, until: 9, groups: [[0, 2, 1], [3]] }],
      },
    }),
    talkers,
  );
  expect(faults.crash).toEqual([{ node: 2, at: 5 }]);
  expect(Object.keys(faults.byzantine)).toEqual(['1']);
  expect(network.loss).toEqual([
    [0, 0, 0],
    [0.5, 0.5, 0.5],
    [0.5, 0.5, 0.5],
  ]);
  expect(network.partitions[0]?.groups).toEqual([[0, 1], [2]]);
});
