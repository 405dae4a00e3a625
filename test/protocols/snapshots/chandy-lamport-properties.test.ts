// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Run, type RunEvent, run } from '../../../src/engines/simulate/run.js';
import { constant } from '../../../src/model/network.js';
import type { System } from '../../../src/model/system.js';
import { type Snapshotting, snapshotting } from '../../../src/protocols/snapshots/chandy-lamport.js';
import { channelsOf, distancesFrom, randomTopology, topology } from '../../../src/protocols/topology.js';
import { systems } from '../../engines/random-systems.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { createSystem, isMarker, recordingOf } from './talking-nodes.js';

const isInitiation = ({ kind, name }: RunEvent) => kind === 'timer' && name?.startsWith('snapshot ');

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
          const maxEvents = 300;
          const alone = run(quiet, { limits: { events: maxEvents } });
          const watched = run(wrapped, { limits: { events: 2 * maxEvents } });
          fc.pre(alone.finished);
          const own = (state: unknown) => (state === null ? null : (state as Snapshotting).own);
          expect(stripSnapshots(watched, own)).toEqual(stripSnapshots(alone, (state) => state));
        },
      ),
      { numRuns: chooseByTier({ ci: 30, release: 100 }) },
    );
  });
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
    { numRuns: chooseByTier({ ci: 20, release: 50 }) },
  );
});
