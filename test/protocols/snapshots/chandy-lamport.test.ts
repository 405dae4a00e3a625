import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Run, type RunEvent, run } from '../../../src/engines/simulate/run.js';
import { send, setTimer } from '../../../src/model/actions.js';
import { constant } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { type System, system } from '../../../src/model/system.js';
import {
  type Recording,
  type Snapshotting,
  snapshotting,
} from '../../../src/protocols/snapshots/chandy-lamport.js';
import { channelsOf, distancesFrom, randomTopology, topology } from '../../../src/protocols/topology.js';
import { ProtocolError } from '../../../src/util/errors.js';
import { systems } from '../../engines/random-systems.js';
import { requireCases } from '../../support/require-cases.js';

const isMarker = ({ message }: { message?: unknown }) => (message as { type?: string })?.type === 'Marker';
const isInitiation = ({ kind, name }: RunEvent) => kind === 'timer' && name?.startsWith('snapshot ');

/** Returns a node's final recording of a snapshot. */
const recordingOf = (one: Run, node: number, snapshot = 1): Recording | undefined =>
  (one.end.nodes[node]?.state as Snapshotting | undefined)?.snapshots[snapshot];

describe('taking snapshots does not affect the computation', () => {
  const initiators = fc.array(fc.record({ node: fc.nat(3), at: fc.constantFrom(0, 0.5, 1, 2, 2.5, 4) }), {
    maxLength: 3,
  });

  /** Returns the events, messages and decisions of a run, without those of the snapshot protocol. */
  const stripSnapshots = ({ events, messages, end }: Run, own: (state: unknown) => unknown) => ({
    events: events
      .filter((event) => !isMarker(event) && !isInitiation(event))
      .map(({ index: _, number: __, setTimers, cancelTimers, before, after, ...event }) => ({
        ...event,
        after: own(after),
        before: own(before),
        setTimers: setTimers?.filter((name) => !name.startsWith('snapshot ')) ?? [],
      })),
    messages: messages
      .filter((message) => !isMarker(message))
      .map(({ from, to, message, sent, arrived }) => ({ from, to, message, sent, arrived })),
    decisions: end.nodes.map(({ decisions, crashed }) => ({ decisions, crashed })),
  });

  test('for random protocols, initiators and crashes', () => {
    fc.assert(
      fc.property(
        systems(),
        initiators,
        fc.constantFrom(0, 1, 2.5),
        fc.boolean(),
        (random, given, ms, fifo) => {
          // Markers would shift random network draws and event-counted crashes, so exclude both.
          const quiet: System = {
            ...random,
            network: { ...random.network, loss: 0, duplication: 0, delay: constant(ms), fifo },
            faults: { byzantine: {}, crash: random.faults.crash.filter((crash) => 'at' in crash) },
            outcomes: {},
          };
          const { nodes, roles } = quiet;
          const options = {
            topology: topology('complete', nodes),
            initiators: given.map(({ node, at }) => ({ node: node % nodes, at })),
          };
          const wrapped: System = { ...quiet, roles: roles.map((own) => snapshotting(own, options)) };
          const mostEvents = 300;
          const alone = run(quiet, { mostEvents });
          const watched = run(wrapped, { mostEvents: 2 * mostEvents });
          fc.pre(alone.finished);
          const own = (state: unknown) => (state === null ? null : (state as Snapshotting).own);
          expect(stripSnapshots(watched, own)).toEqual(stripSnapshots(alone, (state) => state));
        },
      ),
    );
  });
});

/** Nodes that send on all their channels three times, 1 ms apart, and count what they send and receive. */
const talkers = (of: ReturnType<typeof topology>) =>
  role<{ said: number; heard: number }, { type: 'Talk' }>({
    start: () => [{ said: 0, heard: 0 }, setTimer('talk', 1)],
    timer: {
      talk: (me, { id }) => [
        { ...me, said: me.said + 1 },
        ...(of.out[id] as number[]).map((to) => send(to, { type: 'Talk' as const })),
        ...(me.said < 2 ? [setTimer('talk', 1)] : []),
      ],
    },
    on: { Talk: (me) => ({ ...me, heard: me.heard + 1 }) },
  });

const createSystem = (of: ReturnType<typeof topology>, initiators: { node: number; at: number }[]) =>
  system({
    nodes: of.out.length,
    role: snapshotting(talkers(of), { topology: of, initiators }),
    network: { fifo: true },
  });

describe('a Chandy–Lamport snapshot', () => {
  const digraphs = fc
    .record({
      nodes: fc.integer({ min: 1, max: 6 }),
      chance: fc.constantFrom(0.15, 0.3, 0.6, 1),
      seed: fc.nat(),
      first: fc.nat(5),
      at: fc.constantFrom(0, 0.5, 2),
    })
    .map(({ nodes, chance, seed, first, at }) => ({
      graph: randomTopology(nodes, chance, seed),
      initiator: first % nodes,
      at,
    }));

  test('finishes at each node one message delay after the last of its incoming neighbours has recorded its state', () => {
    const meet = requireCases('a node that finishes', 'a node that never finishes');
    fc.assert(
      fc.property(digraphs, ({ graph, initiator, at }) => {
        const one = run(createSystem(graph, [{ node: initiator, at }]));
        const recordedAt = distancesFrom(graph, initiator).map((distance) => at + distance);
        const markers = one.messages.filter(isMarker);
        // One marker for each channel out of a node that was reached, and no other.
        const reached = channelsOf(graph).filter(({ from }) => recordedAt[from] !== Infinity);
        expect(markers.map(({ from, to }) => ({ from, to })).sort(byChannel)).toEqual(
          reached.sort(byChannel),
        );
        for (const node of graph.out.keys()) {
          const senders = channelsOf(graph).filter(({ to }) => to === node);
          const last = Math.max(
            recordedAt[node] as number,
            ...senders.map(({ from }) => (recordedAt[from] as number) + 1),
          );
          const finishing = one.events.find(
            ({ node: where, after }) =>
              where === node && (after as unknown as Snapshotting).snapshots[1]?.finished === true,
          );
          meet('a node that finishes', last < Infinity);
          meet('a node that never finishes', last === Infinity);
          expect(finishing?.time ?? Infinity).toBe(last);
        }
      }),
    );
  });

  const byChannel = (a: { from: number; to: number }, b: { from: number; to: number }) =>
    a.from - b.from || a.to - b.to;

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

test('each of several concurrent snapshots records the same state as it would if taken alone', () => {
  fc.assert(
    fc.property(
      fc.constantFrom('complete' as const, 'ring' as const, 'line' as const, 'star' as const),
      fc.array(fc.record({ node: fc.nat(3), at: fc.constantFrom(0, 1, 1.5, 2, 3) }), {
        minLength: 1,
        maxLength: 4,
      }),
      (shape, initiators) => {
        const graph = topology(shape, 4);
        const together = run(createSystem(graph, initiators));
        for (const [i, initiator] of initiators.entries()) {
          const alone = run(createSystem(graph, [initiator]));
          for (const node of graph.out.keys()) {
            expect(recordingOf(together, node, i + 1)).toEqual(recordingOf(alone, node));
          }
        }
      },
    ),
    { numRuns: 50 },
  );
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
