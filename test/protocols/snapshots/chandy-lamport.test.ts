import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { send } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { snapshotting } from '../../../src/protocols/snapshots/chandy-lamport.js';
import { distancesFrom, topology } from '../../../src/protocols/topology.js';
import { ProtocolError } from '../../../src/util/arguments/errors.js';
import { createSystem, isMarker, recordingOf } from './talking-nodes.js';

describe('a Chandy–Lamport snapshot', () => {
  test('records the messages in transit, and none on the channel of the first marker', () => {
    // Node 0 records at 1.5 ms, and node 1 at 2.5 ms. The messages that node 1 sent at 1 and 2 ms cross that cut.
    const one = run(createSystem(topology('complete', 2), [{ node: 0, at: 1.5 }]));
    const talk = { type: 'Talk' };
    expect(recordingOf(one, 0)).toMatchObject({
      state: { said: 1, heard: 0 },
      channels: { 1: [talk, talk] },
    });
    expect(recordingOf(one, 1)).toMatchObject({ state: { said: 2, heard: 1 }, channels: { 0: [] } });
  });

  test('finishes everywhere one message delay after it reaches the node farthest from the initiator', () => {
    for (const shape of ['complete', 'ring', 'line', 'star'] as const) {
      for (const n of [2, 3, 5, 8]) {
        for (const node of [0, n - 1]) {
          const graph = topology(shape, n);
          const one = run(createSystem(graph, [{ node, at: 10 }]));
          const last = Math.max(...one.messages.filter(isMarker).map(({ arrived }) => arrived as number));
          expect(last, `${shape} ${n} from ${node}`).toBe(10 + Math.max(...distancesFrom(graph, node)) + 1);
          expect(one.end.nodes.every((_, id) => recordingOf(one, id)?.finished)).toBe(true);
        }
      }
    }
  });

  test('does not finish if a marker is lost', () => {
    const ring = createSystem(topology('ring', 3), [{ node: 0, at: 10 }]);
    const { messages } = run(ring);
    for (const { number, to } of messages.filter(isMarker)) {
      const one = run(ring, { lose: [number] });
      expect(recordingOf(one, to)?.finished ?? false).toBe(false);
      expect(recordingOf(one, 0)?.recording).toEqual([2]);
    }
  });

  test('does not finish if a node is unreachable from the initiator', () => {
    // Node 1 is reachable, but node 2, which has a channel to node 1, is not.
    const graph = { out: [[1], [0], [1]] };
    const one = run(createSystem(graph, [{ node: 0, at: 0 }]));
    expect(recordingOf(one, 0)?.finished).toBe(true);
    expect(recordingOf(one, 1)?.recording).toEqual([2]);
    expect(recordingOf(one, 2)).toBeUndefined();
  });
});

describe('snapshotting rejects', () => {
  const failure = (nodes: number, of: ReturnType<typeof topology>): unknown => {
    const shout = role<{ [key: string]: never }, { type: 'Hello' }>({
      start: ({ id }) => (id === 0 ? [{}, send(2, { type: 'Hello' })] : {}),
    });
    try {
      return run(system({ nodes, role: snapshotting(shout, { topology: of, initiators: [] }) }));
    } catch (error) {
      return error;
    }
  };

  test('a message sent over a channel that is not in the topology', () => {
    const error = failure(4, topology('line', 4)) as ProtocolError;
    expect(error).toBeInstanceOf(ProtocolError);
    expect(error.message).toMatch(
      /[Nn]ode 0.*start.*sends to node 2, but the topology has no such channel\. It can only send to 1/,
    );
  });

  test('a topology with a different number of nodes than the system', () => {
    expect((failure(3, topology('star', 4)) as Error).message).toMatch(
      /The topology has 4 nodes, but the system has 3/,
    );
  });
});
