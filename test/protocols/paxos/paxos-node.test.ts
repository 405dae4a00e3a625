// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { consistency, decides, decisionsIn } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import type { ExploreFaults } from '../../../src/engines/state-space/fault-rules.js';
import { send, setTimer } from '../../../src/model/actions.js';
import { together } from '../../../src/model/compose-roles.js';
import { type Delay, exponential, uniform } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { type PaxosNodeMessage, Propose, paxosNode } from '../../../src/protocols/paxos/paxos-node.js';

/** Proposes its input, if it has one, and proposes another value after recovering from a crash. */
const wish = role<object, PaxosNodeMessage, string | null>({
  start: ({ id, input }) => (input === null ? {} : [{}, send(id, Propose(input))]),
  recover: (_: null, { id }) => [{}, send(id, Propose(`another one of node ${id}`))],
});

/** The same, but it proposes on a timer, which the search can fire at any time. */
const lateWish: typeof wish = {
  ...wish,
  start: ({ input }) => (input === null ? {} : [{}, setTimer('wish', 1)]),
  timer: { wish: (me, { id, input }) => [me, send(id, Propose(input))] },
};

describe('exhaustive search finds no conflicting Paxos decisions', () => {
  test.each<[string, (string | null)[], number, ExploreFaults, typeof wish]>([
    [
      'two nodes that each lead up to two rounds, and any message loss',
      ['tea', 'coffee'],
      2,
      { lose: 'any' },
      lateWish,
    ],
    [
      'two leaders among two nodes that crash and recover',
      ['tea', 'coffee'],
      2,
      { crash: 2, recover: 2 },
      wish,
    ],
    ['two leaders among three nodes and one loss', ['tea', 'coffee', null], 1, { lose: 1 }, lateWish],
    ['two leaders among three nodes and one crash', ['tea', 'coffee', null], 1, { crash: 1 }, wish],
    ['three leaders', ['tea', 'coffee', 'water'], 1, {}, wish],
    [
      'a leader that recovers and proposes another value',
      ['tea', null, null],
      2,
      { crash: { nodes: [0], atMost: 1 }, recover: 1 },
      wish,
    ],
    [
      'one leader and a crash and recovery of any node',
      ['tea', null, null],
      1,
      { crash: 1, recover: 1 },
      wish,
    ],
  ])('with %s', (_, inputs, rounds, faults, wish) => {
    const member = together({ wish, paxos: paxosNode({ timeout: 6, rounds }) });
    const nodes = system({ nodes: inputs.length, role: member, inputs });
    // Check that some value can be decided, so that consistency does not hold vacuously.
    const last = inputs.findLast((value) => value !== null) as string;
    const found = explore(nodes, { properties: [consistency, decides(last)], faults });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found']);
  });
});

describe('in simulated runs,', () => {
  const delays = fc.constantFrom<Delay>(uniform(0, 3), uniform(1, 20), exponential(2));
  const names = ['tea', 'coffee', 'water', 'milk', 'wine'];

  test('Paxos decides at most one value, and only a proposed value, despite random delays, crashes, recoveries and losses', () => {
    const crashes = fc.array(
      fc.record({ at: fc.integer({ min: 0, max: 30 }), recoverAfter: fc.integer({ min: 0, max: 30 }) }),
      { maxLength: 5 },
    );
    const given = fc.record({
      nodes: fc.integer({ min: 1, max: 5 }),
      crashes,
      delay: delays,
      loss: fc.constantFrom(0, 0.1, 0.4),
      seed: fc.nat(),
    });
    let decided = 0;
    fc.assert(
      fc.property(given, ({ nodes, crashes, delay, loss, seed }) => {
        const { end, events } = run(
          system({
            nodes,
            role: together({ wish, paxos: paxosNode({ timeout: 10, rounds: 8 }) }),
            inputs: names.slice(0, nodes),
            network: { delay, loss },
            faults: { crash: crashes.slice(0, nodes).map((crash, node) => ({ node, ...crash })) },
          }),
          { seed },
        );
        const values = decisionsIn(end);
        expect(values.length).toBeLessThanOrEqual(1);
        decided += values.length;
        const wanted = events.flatMap(({ message }) =>
          (message as { type?: string } | undefined)?.type === 'Propose'
            ? [(message as { value?: string }).value]
            : [],
        );
        for (const value of values) expect(wanted).toContain(value);
      }),
      { numRuns: 150 },
    );
    expect(decided).toBeGreaterThan(75);
  });

  test('every live Paxos proposer reaches a decision while a majority is up', () => {
    const given = fc.record({
      nodes: fc.integer({ min: 1, max: 5 }),
      delay: delays,
      loss: fc.constantFrom(0, 0.3),
      at: fc.integer({ min: 0, max: 20 }),
      seed: fc.nat(),
    });
    fc.assert(
      fc.property(given, ({ nodes, delay, loss, at, seed }) => {
        const down = Math.ceil(nodes / 2) - 1;
        const { end, finished } = run(
          system({
            nodes,
            role: together({ wish, paxos: paxosNode({ timeout: 10 }) }),
            inputs: names.slice(0, nodes),
            network: { delay, loss },
            faults: { crash: Array.from({ length: down }, (_, node) => ({ node, at })) },
          }),
          { seed },
        );
        expect(finished).toBe(true);
        for (const { crashed, decided } of end.nodes) expect(crashed || decided !== undefined).toBe(true);
      }),
      { numRuns: 100 },
    );
  });

  test('a Paxos node remembers the decision after a crash', () => {
    const late = role<object, PaxosNodeMessage>({
      start: () => [{}, setTimer('late wish', 40)],
      timer: { 'late wish': (me, { id }) => [me, send(id, Propose('too late'))] },
    });
    const { end, messages } = run(
      system({
        nodes: 3,
        role: (id) => together({ wish: id === 0 ? wish : late, paxos: paxosNode({ timeout: 6 }) }),
        inputs: ['tea', null, null],
        faults: { crash: [{ node: 1, at: 10, recoverAfter: 5 }] },
      }),
    );
    expect(end.nodes.map(({ decided }) => decided)).toEqual(['tea', 'tea', 'tea']);
    // No node starts a round after the decision.
    expect(messages.every(({ sent }) => sent < 10)).toBe(true);
  });
});
