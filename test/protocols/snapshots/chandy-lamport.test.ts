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

const isMarker = ({ message }: { message?: unknown }) => (message as { type?: string })?.type === 'Marker';
const isInitiation = ({ kind, name }: RunEvent) => kind === 'timer' && name?.startsWith('snapshot ');

/** What one node has recorded in the end. */
const recordingOf = (one: Run, node: number, snapshot = 1): Recording | undefined =>
  (one.end.nodes[node]?.state as Snapshotting | undefined)?.snapshots[snapshot];

describe('the computation goes on as it would by itself', () => {
  const initiators = fc.array(fc.record({ node: fc.nat(3), at: fc.constantFrom(0, 0.5, 1, 2, 2.5, 4) }), {
    maxLength: 3,
  });

  /** What it did, and when, without what snapshots add to it. */
  const done = ({ events, messages, end }: Run, own: (state: unknown) => unknown) => ({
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

  test('whatever it is, whoever takes snapshots, and whoever crashes', () => {
    fc.assert(
      fc.property(
        systems(),
        initiators,
        fc.constantFrom(0, 1, 2.5),
        fc.boolean(),
        (random, given, ms, fifo) => {
          // No draw of the network's, which markers would shift; no crash that counts events, as markers are some.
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
          const [alone, watched] = [run(quiet, { mostEvents }), run(wrapped, { mostEvents: 2 * mostEvents })];
          fc.pre(alone.finished);
          const own = (state: unknown) => (state === null ? null : (state as Snapshotting).own);
          expect(done(watched, own)).toEqual(done(alone, (state) => state));
        },
      ),
    );
  });
});

/** Nodes that count what they have sent and got: every ms, three times, each sends into all its channels. */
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

const talking = (of: ReturnType<typeof topology>, initiators: { node: number; at: number }[]) =>
  system({
    nodes: of.out.length,
    role: snapshotting(talkers(of), { topology: of, initiators }),
    network: { fifo: true },
  });

describe('it terminates', () => {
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

  test('at each node when the marker has come through all its channels: one delay after the last sender recorded', () => {
    fc.assert(
      fc.property(digraphs, ({ graph, initiator, at }) => {
        const one = run(talking(graph, [{ node: initiator, at }]));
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
          expect(finishing?.time ?? Infinity).toBe(last);
        }
      }),
    );
  });

  const byChannel = (a: { from: number; to: number }, b: { from: number; to: number }) =>
    a.from - b.from || a.to - b.to;

  test('as a whole after the longest shortest path from the initiator, and one channel more', () => {
    for (const shape of ['complete', 'ring', 'line', 'star'] as const) {
      for (const n of [2, 3, 5, 8]) {
        for (const node of [0, n - 1]) {
          const graph = topology(shape, n);
          const one = run(talking(graph, [{ node, at: 10 }]));
          const last = Math.max(...one.messages.filter(isMarker).map(({ arrived }) => arrived as number));
          expect(last, `${shape} ${n} from ${node}`).toBe(10 + Math.max(...distancesFrom(graph, node)) + 1);
          expect(one.end.nodes.every((_, id) => recordingOf(one, id)?.finished)).toBe(true);
        }
      }
    }
  });

  test('not where a marker is lost: the channel it was to come by is recorded for ever', () => {
    const ring = talking(topology('ring', 3), [{ node: 0, at: 10 }]);
    const { messages } = run(ring);
    for (const { number, to } of messages.filter(isMarker)) {
      const one = run(ring, { lose: [number] });
      expect(recordingOf(one, to)?.finished ?? false).toBe(false);
      expect(recordingOf(one, 0)?.recording).toEqual([2]);
    }
  });

  test('not where no way leads from the initiator to everyone', () => {
    // Node 1 hears of it, node 2, from which a channel leads to node 1, does not.
    const graph = { out: [[1], [0], [1]] };
    const one = run(talking(graph, [{ node: 0, at: 0 }]));
    expect(recordingOf(one, 0)?.finished).toBe(true);
    expect(recordingOf(one, 1)?.recording).toEqual([2]);
    expect(recordingOf(one, 2)).toBeUndefined();
  });
});

test('several at once know nothing of each other: each is what it would be alone', () => {
  fc.assert(
    fc.property(
      fc.constantFrom('complete' as const, 'ring' as const, 'line' as const, 'star' as const),
      fc.array(fc.record({ node: fc.nat(3), at: fc.constantFrom(0, 1, 1.5, 2, 3) }), {
        minLength: 1,
        maxLength: 4,
      }),
      (shape, initiators) => {
        const graph = topology(shape, 4);
        const together = run(talking(graph, initiators));
        for (const [i, initiator] of initiators.entries()) {
          const alone = run(talking(graph, [initiator]));
          for (const node of graph.out.keys()) {
            expect(recordingOf(together, node, i + 1)).toEqual(recordingOf(alone, node));
          }
        }
      },
    ),
    { numRuns: 50 },
  );
});

describe('a computation that the channels do not fit is refused, and told where', () => {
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

  test('where it sends to a node without a channel', () => {
    const error = failure(4, topology('line', 4)) as ProtocolError;
    expect(error).toBeInstanceOf(ProtocolError);
    expect(error.message).toMatch(
      /[Nn]ode 0.*start.*sends to node 2, but the topology has no such channel\. It can only send to 1/,
    );
  });

  test('where the topology is of more nodes, or fewer', () => {
    expect((failure(3, topology('star', 4)) as Error).message).toMatch(
      /The topology has 4 nodes, but the system has 3/,
    );
  });
});
