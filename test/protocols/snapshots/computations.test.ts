import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { type Delay, exponential, uniform } from '../../../src/model/network.js';
import type { AnyRole } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { type Account, bank, randomBank, type Transfer } from '../../../src/protocols/snapshots/bank.js';
import { type Diner, diners } from '../../../src/protocols/snapshots/dining-philosophers.js';
import { type TokenHolder, tokenRing } from '../../../src/protocols/snapshots/token-ring.js';
import { type Job, type QueueWorker, workQueue } from '../../../src/protocols/snapshots/work-queue.js';
import { randomTopology, type Topology, topology } from '../../../src/protocols/topology.js';
import { requireCases } from '../../support/require-cases.js';

const topologies: fc.Arbitrary<Topology> = fc
  .record({ nodes: fc.integer({ min: 1, max: 6 }), chance: fc.constantFrom(0.3, 0.6, 1), seed: fc.nat() })
  .map(({ nodes, chance, seed }) => randomTopology(nodes, chance, seed));

const delays = fc.constantFrom<Delay>(uniform(0, 4), exponential(2));

const runOnTopology = (role: AnyRole, { out }: Topology, delay: Delay, seed: number) =>
  run(system({ nodes: out.length, role, network: { delay } }), { seed });

/** Returns, for each event, the total held by the nodes and by the messages in transit. */
function totals(
  { nodes, events, messages }: Run,
  held: (state: unknown) => number,
  carried: (message: unknown) => number,
): number[] {
  const now: number[] = Array.from({ length: nodes }, () => 0);
  return events.map(({ index, node, after }) => {
    now[node] = held(after);
    const inTransit = messages.filter(
      ({ sentBy, receivedBy }) => (sentBy as number) <= index && (receivedBy ?? Infinity) > index,
    );
    return [...now, ...inTransit.map(({ message }) => carried(message))].reduce((a, b) => a + b, 0);
  });
}

const amountOf = (message: unknown) => (message as Transfer).amount;

describe('a bank', () => {
  const openings = fc.array(fc.nat(9), { minLength: 6, maxLength: 6 });

  test('with random transfers conserves money and overdraws no account', () => {
    fc.assert(
      fc.property(topologies, openings, delays, fc.nat(), (graph, opening, delay, seed) => {
        const balances = opening.slice(0, graph.out.length);
        const branch = randomBank({ topology: graph, balances, payments: 4, every: 1, most: 3 });
        const one = runOnTopology(branch, graph, delay, seed);
        const all = balances.reduce((a, b) => a + b, 0);
        // Skip the events before all accounts are open.
        const after = totals(one, (state) => (state as Account).balance, amountOf).slice(
          graph.out.length - 1,
        );
        expect(new Set(after)).toEqual(new Set([all]));
        for (const { after } of one.events)
          expect((after as unknown as Account).balance).toBeGreaterThanOrEqual(0);

        // Each transfer appears once in the ledgers of its payer and its payee.
        const numbers = one.messages.map(({ message }) => (message as unknown as Transfer).number);
        expect(new Set(numbers).size).toBe(numbers.length);
        for (const [id, { state }] of one.end.nodes.entries()) {
          const numbersOf = (end: 'from' | 'to') =>
            one.messages
              .filter((each) => each[end] === id)
              .map(({ message }) => (message as unknown as Transfer).number)
              .sort((a, b) => a - b);
          expect((state as Account).paid).toEqual(numbersOf('from'));
          expect((state as Account).received).toEqual(numbersOf('to'));
        }
      }),
    );
  });

  test('makes the scheduled transfers, except those with insufficient funds', () => {
    const branch = bank({
      topology: topology('ring', 3),
      balances: [5, 0, 1],
      transfers: [
        { at: 1, from: 0, to: 1, amount: 3 },
        { at: 1, from: 1, to: 2, amount: 1 },
        { at: 3, from: 1, to: 2, amount: 3 },
        { at: 9, from: 2, to: 0, amount: 4 },
      ],
    });
    const { end, messages } = run(system({ nodes: 3, role: branch }));
    expect(messages.map(({ sent, message }) => [sent, message])).toEqual([
      [1, { type: 'Transfer', number: 1, amount: 3 }],
      [3, { type: 'Transfer', number: 3, amount: 3 }],
      [9, { type: 'Transfer', number: 4, amount: 4 }],
    ]);
    expect(end.nodes.map(({ state }) => state)).toEqual([
      { balance: 6, paid: [1], received: [4] },
      { balance: 0, paid: [3], received: [1] },
      { balance: 0, paid: [4], received: [3] },
    ]);
  });
});

test('a token ring always has exactly one token, which visits the nodes in order', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 6 }),
      fc.nat(20),
      delays,
      fc.nat(),
      (nodes, passes, delay, seed) => {
        const graph = topology('ring', nodes);
        const one = runOnTopology(tokenRing({ topology: graph, hold: 1, passes }), graph, delay, seed);
        const has = (state: unknown) => ((state as TokenHolder).token === null ? 0 : 1);
        expect(new Set(totals(one, has, () => 1))).toEqual(new Set([1]));
        expect(one.messages.map(({ from }) => from)).toEqual(
          Array.from({ length: passes }, (_, i) => i % nodes),
        );
        expect(one.end.nodes.findIndex(({ state }) => has(state) === 1)).toBe(passes % nodes);
      },
    ),
  );
});

describe('dining philosophers', () => {
  test('never eat at the same time as a neighbour, and either finish or deadlock', () => {
    const meet = requireCases('all meals eaten', 'a deadlock');
    // Philosophers who all rest equally long deadlock before their first meal.
    const pauses = fc.array(fc.integer({ min: 1, max: 20 }), { minLength: 2, maxLength: 6 });
    fc.assert(
      fc.property(pauses, delays, fc.nat(), (rests, delay, seed) => {
        const nodes = rests.length;
        const role = (id: number) => diners({ meals: 3, rest: rests[id] as number, eat: 1 });
        const { events, end, finished } = run(system({ nodes, role, network: { delay } }), { seed });
        expect(finished).toBe(true);
        const doing: (string | undefined)[] = [];
        for (const { node, after } of events) {
          doing[node] = (after as unknown as Diner).doing;
          // Neighbours share a fork, so they cannot both eat.
          if (doing[node] === 'eats') expect(doing[(node + 1) % nodes]).not.toBe('eats');
          if (doing[node] === 'eats') expect(doing[(node + nodes - 1) % nodes]).not.toBe('eats');
        }
        // In the end all have eaten, or all wait for each other.
        const all = end.nodes.map(({ state }) => state as Diner);
        const areDone = all.every(({ left }) => left === 0);
        meet('all meals eaten', areDone);
        meet('a deadlock', !areDone);
        expect(areDone || all.every((diner, id) => diner.holder === id && diner.left > 0)).toBe(true);
      }),
    );
  });
});

test('a work queue processes each unit exactly once and terminates', () => {
  fc.assert(
    fc.property(topologies, fc.nat(40), delays, fc.nat(), (graph, work, delay, seed) => {
      const one = runOnTopology(workQueue({ topology: graph, work, each: 1 }), graph, delay, seed);
      const units = (state: unknown) => (state as QueueWorker).pending + (state as QueueWorker).done;
      expect(new Set(totals(one, units, (message) => (message as Job).units))).toEqual(new Set([work]));
      expect(one.finished).toBe(true);
      expect(one.end.nodes.every(({ state }) => (state as QueueWorker).pending === 0)).toBe(true);
      // Each unit of work takes one timer event at the node that processed it.
      for (const [id, { state }] of one.end.nodes.entries()) {
        const timeouts = one.events.filter(({ node, kind }) => node === id && kind === 'timer');
        expect((state as QueueWorker).done).toBe(timeouts.length);
      }
    }),
  );
});
