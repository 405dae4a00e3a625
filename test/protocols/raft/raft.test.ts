// @module-tag long
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { type Property, sometimes } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import type { ExploreFaults as Faults } from '../../../src/engines/state-space/fault-rules.js';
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

describe('a Raft election', () => {
  /*
   * With n timers uniform over w ms, the first node becomes a candidate x ms before the end of the interval. Nodes
   * whose timers expire within the message delay d become candidates too, and the rest vote for the first.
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

  test.each([2, 3, 4, 5, 9])(
    'among %i nodes elects a leader in the first term with the analytically predicted probability',
    (nodes) => {
      const spread = 60;
      const delay = 25;
      const trials = 4000;
      const once = system({
        nodes,
        role: raftNode({ election: uniform(200, 200 + spread), terms: 1 }),
        network: { delay: constant(delay) },
        outcomes: {
          leader: ({ nodes }: End<RaftNode>) => nodes.some(({ state }) => state.role === 'leader'),
        },
      });
      const exact = leaderInFirstTerm(nodes, spread, delay);
      const error = Math.sqrt((exact * (1 - exact)) / trials);
      expect(Math.abs(sample(once, { trials }).leader.rate - exact)).toBeLessThan(5 * error);
    },
  );
});

/** Nodes that recover with these logs, written as one term per entry. A node appends its input if it becomes leader. */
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

describe('with the logs of figure 7 of the Raft paper', () => {
  const logs = {
    leader: '1114455666',
    a: '111445566',
    b: '1114',
    c: '11144556666',
    d: '111445566677',
    e: '1114444',
    f: '11122233333',
  };
  // Only the first node becomes a candidate.
  const election = (node: number) => ({ election: constant(node === 0 ? 10 : 10_000) });
  const asInFigure = withLogs(Object.values(logs), ['x', ...Array(6).fill(null)], election);
  const { end, messages } = run(asInFigure, { until: 1000 });

  test('the leader gets votes only from nodes whose logs are not more up-to-date', () => {
    const granted = messages.filter(({ message }) => (message as { voteGranted?: boolean }).voteGranted);
    expect(granted.map(({ from }) => Object.keys(logs)[from])).toEqual(['a', 'b', 'e', 'f']);
  });

  test("all nodes adopt and commit the leader's log, including its new entry", () => {
    for (const { state } of end.nodes as readonly { readonly state: RaftNode }[]) {
      expect(state.log.map(({ term }) => term).join('')).toBe('11144556668');
      expect(state.commitIndex).toBe(11);
    }
  });
});

describe("Raft's five safety properties", () => {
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
    ['in two terms with two nodes', elected(2, 2), { duplicate: 2 }],
    ['in one term with three nodes and a crash', elected(3, 1), { crash: 1, recover: 1 }],
    [
      'after two leaders left different logs',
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
   * Each mutant violates the property that its removed rule protects. The last is figure 8 of the paper: the leader of
   * term 3 commits an entry of term 1 by counting replicas, and an entry of term 2 later overwrites it.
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
  ])('detect the deliberately broken variant %s, which violates %s', (_, name, model, faults) => {
    const property = raftSafety.find((one) => one.name === name) as Property;
    const { properties } = explore(model, {
      properties: [property],
      faults,
      limits: { states: 20_000_000 },
    });
    expect(properties[0]?.verdict).toBe('violated');
  });
});

test('random Raft runs are safe, and most elect a leader and commit its command', () => {
  const { leader, committed, unsafe } = sample(raftRuns({ nodes: 3, loss: 0.4 }), { trials: 500 }).outcomes;
  expect(unsafe.count).toBe(0);
  expect(Math.min(leader.rate, committed.rate)).toBeGreaterThan(0.8);
});
