import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import type { ExploreFaults as Faults } from '../../../src/engines/state-space/fault-rules.js';
import { type Property, sometimes } from '../../../src/engines/state-space/properties.js';
import { raft as raftRuns } from '../../../src/experiments/raft/raft.js';
import { raftSafety, withHistory } from '../../../src/experiments/raft/raft-safety.js';
import { constant, uniform } from '../../../src/model/network.js';
import type { AnyRole, Self } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import {
  type RaftMutant,
  type RaftNode,
  type RaftOptions,
  raftNode,
} from '../../../src/protocols/raft/raft.js';

describe('an election', () => {
  /*
   * Of n nodes with timers uniform over w ms, the first one stands at x ms before the last moment. The others stand as well where
   * their timers run out within the delay d of a message; all the rest vote for the first.
   */
  const leaderInFirstTerm = (n: number, w: number, d: number): number => {
    const steps = 10_000;
    let chance = 0;
    for (let i = 0; i < steps; i++) {
      const x = (w * (i + 0.5)) / steps;
      const p = Math.min(1, d / x);
      const density = (n / w) * (x / w) ** (n - 1);
      let ways = 1;
      for (let rivals = 0; 2 * (n - rivals) > n && rivals < n; rivals++) {
        chance += (w / steps) * density * ways * p ** rivals * (1 - p) ** (n - 1 - rivals);
        ways = (ways * (n - 1 - rivals)) / (rivals + 1);
      }
    }
    return chance;
  };

  test.each([2, 3, 4, 5, 9])('of %i nodes is split as often as the timers say', (nodes) => {
    const [spread, delay, trials] = [60, 25, 4000];
    const once = system({
      nodes,
      role: raftNode({ election: uniform(200, 200 + spread), terms: 1 }),
      network: { delay: constant(delay) },
      outcomes: { leader: ({ nodes }: End<RaftNode>) => nodes.some(({ state }) => state.role === 'leader') },
    });
    const exact = leaderInFirstTerm(nodes, spread, delay);
    const error = Math.sqrt((exact * (1 - exact)) / trials);
    expect(Math.abs(sample(once, { trials }).leader.rate - exact)).toBeLessThan(5 * error);
  });
});

/** Nodes that come back with these logs, a term for each entry, and `inputs` for whoever leads. */
function withLogs(
  logs: readonly string[],
  inputs: readonly unknown[],
  options: (node: number) => RaftOptions,
) {
  const currentTerm = Math.max(...logs.join('').split('').map(Number));
  const back = (node: number): AnyRole => {
    const handlers = raftNode(options(node)) as Required<AnyRole>;
    const log = [...(logs[node] as string)].map((term) => ({
      term: Number(term),
      command: `set in ${term}`,
    }));
    const kept = { currentTerm, votedFor: null, log } as never;
    return { ...handlers, start: (self: Self) => handlers.recover(kept, self) } as AnyRole;
  };
  return system({ nodes: logs.length, role: (node) => withHistory(back(node)), inputs });
}

describe('the logs of figure 7', () => {
  const logs = {
    leader: '1114455666',
    a: '111445566',
    b: '1114',
    c: '11144556666',
    d: '111445566677',
    e: '1114444',
    f: '11122233333',
  };
  // Only the first one stands for election.
  const election = (node: number) => ({ election: constant(node === 0 ? 10 : 10_000) });
  const asInFigure = withLogs(Object.values(logs), ['x', ...Array(6).fill(null)], election);
  const { end, messages } = run(asInFigure, { until: 1000 });

  test('let the leader be elected by those whose logs are not more up-to-date', () => {
    const granted = messages.filter(({ message }) => (message as { voteGranted?: boolean }).voteGranted);
    expect(granted.map(({ from }) => Object.keys(logs)[from])).toEqual(['a', 'b', 'e', 'f']);
  });

  test("become the leader's, with its new entry, and are committed", () => {
    for (const { state } of end.nodes as readonly { readonly state: RaftNode }[]) {
      expect(state.log.map(({ term }) => term).join('')).toBe('11144556668');
      expect(state.commitIndex).toBe(11);
    }
  });
});

describe('the five properties of figure 3', () => {
  const elected = (nodes: number, terms: number, mutant: RaftMutant = 'none') =>
    system({
      nodes,
      role: withHistory(raftNode({ terms, mutant })),
      inputs: Array.from({ length: nodes }, (_, node) => `v${node}`),
    });
  const committed = sometimes('committed', ({ nodes }: End<RaftNode | null>) =>
    nodes.some(({ state }) => (state?.commitIndex ?? 0) > 0),
  );

  test.each<[string, System, Faults]>([
    ['in two terms of two nodes', elected(2, 2), { duplicate: 2 }],
    ['in a term of three nodes that may crash', elected(3, 1), { crash: 1, recover: 1 }],
    [
      'where two leaders left different logs',
      withLogs(['1', '', '2'], ['x', 'y', 'z'], () => ({ terms: 3 })),
      {},
    ],
  ])('hold %s', (_, model, faults) => {
    const found = explore(model, { properties: [...raftSafety, committed], faults });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ verdict }) => verdict)).toEqual([
      ...raftSafety.map(() => 'holds'),
      'found',
    ]);
  });

  /*
   * Each mutant loses the property that its rule is for. The last one is figure 8: a leader of term 3 counts the replicas of its
   * entry of term 1, and the entry of term 2, whose log is more up-to-date, then takes its place.
   */
  test.each<[RaftMutant, string, System, Faults]>([
    ['votes-twice', 'Election Safety', elected(3, 1, 'votes-twice'), {}],
    ['forgets-vote', 'Election Safety', elected(3, 1, 'forgets-vote'), { crash: 1, recover: 1 }],
    ['old-leader', 'Leader Append-Only', elected(3, 2, 'old-leader'), {}],
    [
      'no-check',
      'Log Matching',
      withLogs(['2', '1'], ['x', null], () => ({ terms: 3, mutant: 'no-check' })),
      {},
    ],
    ['any-log', 'Leader Completeness', elected(3, 2, 'any-log'), {}],
    [
      'old-entry',
      'Leader Completeness',
      withLogs(['1', '', '2'], [null, null, null], () => ({ terms: 4, mutant: 'old-entry' })),
      {},
    ],
  ])('are lost by %s: %s', (_, name, model, faults) => {
    const property = raftSafety.find((one) => one.name === name) as Property;
    const { properties } = explore(model, {
      properties: [property],
      faults,
      limits: { states: 20_000_000 },
    });
    expect(properties[0]?.verdict).toBe('violated');
  });
});

test('random runs are safe, and most have a leader that has committed its command', () => {
  const { leader, committed, unsafe } = sample(raftRuns({ nodes: 3, loss: 0.4 }), { trials: 500 }).outcomes;
  expect(unsafe.count).toBe(0);
  expect(Math.min(leader.rate, committed.rate)).toBeGreaterThan(0.8);
});
