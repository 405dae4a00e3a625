import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { always, eventually } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { exponential } from '../../../src/model/network.js';
import { system } from '../../../src/model/system.js';
import {
  type RingNode,
  ringElection,
  ringElectionMessages,
} from '../../../src/protocols/election/ring-election.js';

/** Lists the arrangements of the IDs 1 to n in a ring, up to rotation. */
const listRings = (n: number): number[][] => {
  const orders = (names: readonly number[]): number[][] =>
    names.length === 0
      ? [[]]
      : names.flatMap((name) => orders(names.filter((one) => one !== name)).map((rest) => [name, ...rest]));
  return orders(Array.from({ length: n - 1 }, (_, i) => i + 1)).map((rest) => [n, ...rest]);
};

const election = (names: readonly number[]) => {
  const { end, messages } = run(system({ nodes: names.length, role: ringElection(), inputs: names }));
  const sent = (type: string) =>
    messages.filter(({ message }) => (message as { type: string }).type === type);
  const leaders = end.nodes.map(({ state }) => (state as RingNode).leader);
  return { leaders, candidates: sent('Candidate').length, announced: sent('Leader').length };
};

describe('an election in a ring', () => {
  test.each([2, 3, 4, 5, 6, 7])(
    'of %i nodes has the minimum, mean and maximum message counts of the Chang–Roberts formulas over all ID orders',
    (n) => {
      const all = listRings(n).map(election);
      for (const { leaders, announced } of all) {
        expect(new Set(leaders)).toEqual(new Set([n]));
        expect(announced).toBe(n);
      }
      const counts = all.map(({ candidates }) => candidates);
      const { least, mean, most } = ringElectionMessages(n);
      expect([Math.min(...counts), Math.max(...counts)]).toEqual([least, most]);
      expect(counts.reduce((sum, one) => sum + one, 0) / counts.length).toBeCloseTo(mean, 10);
    },
  );

  test('sends the fewest messages with ascending IDs, and the most with descending IDs', () => {
    expect(election([1, 2, 3, 4, 5]).candidates).toBe(2 * 5 - 1);
    expect(election([5, 4, 3, 2, 1]).candidates).toBe(5 + 4 + 3 + 2 + 1);
  });

  test('of three nodes elects the largest ID for any initiators and any schedule', () => {
    const isLeader =
      (name: number) =>
      ({ state }: { state: RingNode | null }) =>
        state?.leader === name;
    for (const names of listRings(3)) {
      for (const who of [[0], [1], [2], [0, 1], [1, 2], [0, 2], [0, 1, 2]]) {
        const initiators = who.map((node) => ({ node, at: 0 }));
        const ring = system({ nodes: 3, role: ringElection({ initiators }), inputs: names });
        const { complete, properties } = explore(ring, {
          properties: [
            always<RingNode | null>(
              'nobody else',
              ({ nodes }) => !nodes.some(isLeader(1)) && !nodes.some(isLeader(2)),
            ),
            eventually<RingNode | null>('the largest, for all', ({ nodes }) => nodes.every(isLeader(3))),
          ],
        });
        expect([complete, ...properties.map(({ verdict }) => verdict)]).toEqual([true, 'holds', 'holds']);
      }
    }
  });

  test('elects no leader if the ring is partitioned', () => {
    const partitions = [{ from: 0, until: 100, groups: [[0, 1, 2]] }];
    const cut = system({ nodes: 5, role: ringElection(), network: { partitions } });
    expect(run(cut).end.nodes.map(({ state }) => (state as RingNode).leader)).toEqual(Array(5).fill(null));
  });

  test('sends a number of messages that does not depend on the random delays', () => {
    const slow = system({
      nodes: 5,
      role: ringElection(),
      network: { delay: exponential(4) },
      inputs: [2, 5, 1, 4, 3],
    });
    // 2 and 1 go one step, 4 three (past 3 and 2), 3 two, 5 all five; and 5 more for the leader.
    for (const seed of [1, 2, 3]) expect(run(slow, { seed }).messages).toHaveLength(1 + 1 + 3 + 2 + 5 + 5);
  });
});
