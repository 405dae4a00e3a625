import { describe, expect, test } from 'vitest';
import { experiments } from '../../src/experiments/registry.js';
import {
  compare,
  type End,
  machine,
  mutualExclusion,
  paxosRound,
  run,
  type System,
  sample,
  solve,
  sweep,
  system,
  twoGenerals,
} from '../../src/index.js';

const role = machine<Record<string, never>, { type: 'Hello' }>({
  state: () => ({}),
  start(_me, node) {
    if (node.id === 0) node.toEveryone({ type: 'Hello' });
  },
  on: { Hello: (_me, _message, _from, node) => node.decide(1) },
});
const mute = machine({ state: () => ({}), start() {} });
const success = ({ nodes }: End): boolean => nodes.every(({ decided }) => decided === 1);
const options = { nodes: 3, role, network: { loss: 0.5, fifo: true }, outcomes: { success } };
const old = system({ ...options, exact: { success: 0.25 } });

describe('system({ ...old, part })', () => {
  test.each<object>([
    { network: { delay: 'uniform:1:4' } },
    { network: { ...old.network, fifo: false } },
    { faults: { crash: [{ node: 1, at: 0 }] } },
    { faults: { byzantine: { 2: mute } } },
    { inputs: [1, 2, 3] },
    { outcomes: { other: success } },
    { measures: { one: () => 1 } },
    { role: mute },
    { role, nodes: 5 },
    { until: 3, name: 'short' },
    { network: {}, exact: { success: 1 } },
  ])('equals the system that is built from scratch with %j', (change) => {
    expect(system({ ...old, ...change })).toEqual(system({ ...options, ...change }));
    expect(system({ ...system({ ...old }), ...change })).toEqual(system({ ...options, ...change }));
  });

  test('refuses to guess a role', () => {
    expect(() => system({ ...old, nodes: 4 })).toThrow(/roles for 3 nodes.*Give `role` too/);
    const betrayed = system({ ...old, faults: { byzantine: { 2: mute } } });
    expect(() => system({ ...betrayed, faults: {} })).toThrow(/Node 2 was a traitor/);
  });

  test('is suggested for a plain copy with an incomplete part', () => {
    for (const change of [{ network: { delay: 2 } }, { faults: { crash: [] } }]) {
      const copy = { ...old, ...change } as unknown as System;
      expect(() => run(copy)).toThrow(/Write system\(\{ \.\.\.old, (network|faults)/);
      expect(() => compare(copy, {})).toThrow(/Write system\(/);
    }
  });
});

describe('a changed built-in system', () => {
  test.each(experiments.map((one) => [one.experiment, one] as const))(
    '%s runs as before under a new name',
    (_, build) => {
      expect(run(system({ ...build(), name: 'copy' })).events).toEqual(run(build()).events);
    },
  );

  test('has neither the closed form nor the loss of the old one', () => {
    const change = ({ loss }: { loss: number }) => system({ ...paxosRound({ nodes: 3 }), network: { loss } });
    expect(change({ loss: 1 }).parameters).toMatchObject({ nodes: 3, loss: 1 });
    expect(sample(change({ loss: 1 }), { trials: 10 }).success.rate).toBe(0);
    expect(sweep(change, { loss: 0.5 }, { trials: 10 }).points[0]?.exact).toEqual({});
    expect(solve(change({ loss: 0.5 })).outcomes.success.at(0.5).value).toBeCloseTo(
      paxosRound({ nodes: 3, loss: 0.5 }).exact.success!,
      12,
    );
  });

  const count = (protocol: Parameters<typeof compare>[0], grid = {}) =>
    compare(protocol, grid, { trials: 100, workers: 1 }).map((row) => row.success.count);

  test('still takes the size and the loss of a grid', () => {
    const grid = { nodes: [3, 5], loss: [0, 0.3] };
    for (const network of [{ fifo: true }, { loss: 0.2 }, { loss: 0.9 }])
      expect(count(system({ ...paxosRound(), network }), grid)).toEqual(count(paxosRound, grid));
  });

  test('keeps a new loss in a comparison, even if it equals the default', () => {
    expect(count(system({ ...twoGenerals(), network: { loss: 0.2 } }))).toEqual(
      count(twoGenerals, { loss: 0.2 }),
    );
  });

  test('does not pretend to take the delay of a grid if it has its own', () => {
    expect(() => count(system({ ...paxosRound(), network: { delay: 2 } }), { delay: [1, 3] })).toThrow(
      /delay/,
    );
  });
});

test('a changed system states neither its old channels nor its old numeric delay', () => {
  expect(system({ ...mutualExclusion(), network: { fifo: false } }).parameters.channels).toBe('unordered');
  const slow = system({ ...options, network: { delay: 2 }, parameters: { delay: 2 } });
  expect(system({ ...slow, network: { delay: 5 } }).parameters).toEqual({ delay: 5 });
  expect(system({ ...slow, until: 9 }).parameters).toEqual({ delay: 2 });
});
