import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import {
  buildStateGraph,
  findTerminalStates,
  getSearchSetup,
} from '../../../src/engines/explore/state-graph.js';
import { always } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { uniform } from '../../../src/model/network.js';
import { type End, system } from '../../../src/model/system.js';
import { type BullyNode, bully, bullyMessages } from '../../../src/protocols/election/bully.js';

const leadersIn = ({ nodes }: End) => nodes.map(({ state }) => (state as BullyNode | null)?.leader ?? null);
const downFrom = (up: number, nodes: number) =>
  Array.from({ length: nodes - up }, (_, i) => ({ node: up + i, at: 0 }));

/** The nodes that consider themselves the leader. */
const leading = (end: End) => [...leadersIn(end).entries()].filter(([id, leader]) => id === leader);

describe('the bully algorithm', () => {
  test('sends the number of messages that the formula predicts, for any initiator and number of crashes', () => {
    for (const nodes of [1, 2, 3, 5, 8]) {
      for (let up = 1; up <= nodes; up++) {
        for (let first = 0; first < up; first++) {
          const role = bully({ timeout: 3, initiators: [{ node: first, at: 1 }] });
          const { end, messages } = run(system({ nodes, role, faults: { crash: downFrom(up, nodes) } }));
          expect(messages).toHaveLength(bullyMessages(nodes, first, up));
          expect(leadersIn(end).slice(0, up)).toEqual(Array(up).fill(up - 1));
        }
      }
      expect([bullyMessages(nodes, nodes - 1), bullyMessages(nodes, 0)]).toEqual([nodes - 1, nodes ** 2 - 1]);
    }
  });

  test('elects the highest live node if replies arrive within the timeout', () => {
    const elections = fc.record({
      nodes: fc.integer({ min: 1, max: 6 }),
      down: fc.nat(5),
      initiators: fc.array(fc.record({ node: fc.nat(5), at: fc.integer({ min: 0, max: 9 }) }), {
        minLength: 1,
      }),
      seed: fc.nat(),
    });
    fc.assert(
      fc.property(elections, ({ nodes, down, initiators, seed }) => {
        const up = Math.max(1, nodes - down);
        const begin = initiators.map(({ node, at }) => ({ node: node % up, at }));
        const electing = system({
          nodes,
          role: bully({ timeout: 4.1, initiators: begin }),
          network: { delay: uniform(0, 2) },
          faults: { crash: downFrom(up, nodes) },
        });
        const { end } = run(electing, { seed });
        expect(leadersIn(end).slice(0, up)).toEqual(Array(up).fill(up - 1));
      }),
    );
  });

  test('elects a leader on each side of a partition, and a single leader in a new election after the partition heals', () => {
    const side = {
      from: 0,
      until: 20,
      groups: [
        [0, 1, 2],
        [3, 4],
      ],
    };
    const initiators = [
      { node: 0, at: 0 },
      { node: 3, at: 0 },
    ];
    const leaders = (begin: typeof initiators) =>
      leadersIn(
        run(
          system({
            nodes: 5,
            role: bully({ timeout: 3, initiators: begin }),
            network: { partitions: [side] },
          }),
        ).end,
      );
    expect(leaders(initiators)).toEqual([2, 2, 2, 4, 4]);
    expect(leaders([...initiators, { node: 0, at: 25 }])).toEqual([4, 4, 4, 4, 4]);
  });
});

describe('the bully algorithm with messages slower than the timeout', () => {
  const three = system({ nodes: 3, role: bully({ timeout: 3, initiators: [{ node: 0, at: 0 }] }) });

  test('can have two leaders after two timeouts', () => {
    const { properties } = explore(three, {
      properties: [always('at most one leader', (at) => leading(at).length <= 1)],
    });
    expect(properties[0]?.verdict).toBe('violated');
    // Node 0 starts an election, its message reaches a higher node, and both time out.
    const run = properties[0]?.run;
    expect(run?.events.map(({ kind, name }) => name ?? kind)).toEqual([
      'start',
      'notice 1',
      'message',
      'patience',
      'patience',
    ]);
    expect(run?.messages.filter(({ lost }) => lost)).toEqual([]);
  });

  test('always ends with one leader, but a node may still follow a former leader', () => {
    const exploration = explore(three);
    const searched = getSearchSetup(exploration) as NonNullable<ReturnType<typeof getSearchSetup>>;
    const graph = buildStateGraph(searched, exploration);
    const ends = findTerminalStates(graph).map((i) =>
      graph.states[i]?.locals.map(({ state }) => (state as unknown as BullyNode).leader),
    );
    expect(exploration.complete).toBe(true);
    expect(new Set(ends.map((leaders) => JSON.stringify(leaders)))).toEqual(new Set(['[2,2,2]', '[1,2,2]']));
  });
});
