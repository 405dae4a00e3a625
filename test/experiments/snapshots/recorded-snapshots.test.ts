// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import {
  type Holdings,
  type PlacedSnapshot,
  snapshotOf,
  totalIn,
} from '../../../src/experiments/snapshots/assemble-snapshot.js';
import {
  type Cut,
  consistentCut,
  crossing,
  cutAt,
  orphans,
} from '../../../src/experiments/snapshots/consistent-cut.js';
import { reordered } from '../../../src/experiments/snapshots/reorder-run.js';
import { snapshotBank } from '../../../src/experiments/snapshots/snapshot-bank.js';
import { type Delay, exponential, pareto, uniform } from '../../../src/model/network.js';
import type { AnyRole } from '../../../src/model/role.js';
import { type System, system } from '../../../src/model/system.js';
import { type Account, randomBank, type Transfer } from '../../../src/protocols/snapshots/bank.js';
import { type Snapshotting, snapshotting } from '../../../src/protocols/snapshots/chandy-lamport.js';
import { type Diner, diners } from '../../../src/protocols/snapshots/dining-philosophers.js';
import { type TokenHolder, tokenRing } from '../../../src/protocols/snapshots/token-ring.js';
import { type Job, type QueueWorker, workQueue } from '../../../src/protocols/snapshots/work-queue.js';
import { randomTopology, type Topology, topology } from '../../../src/protocols/topology.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { systems } from '../../engines/random-systems.js';
import { chooseByTier } from '../../support/release-tier.js';

const delays = fc.constantFrom<Delay>(uniform(0, 4), exponential(2), pareto({ least: 0.5, shape: 1.2 }));

const schedules = fc.record({
  delay: delays,
  seed: fc.nat(),
  initiators: fc.array(fc.record({ node: fc.nat(9), at: fc.constantFrom(0, 1, 1.5, 2, 4, 8) }), {
    minLength: 1,
    maxLength: 3,
  }),
});

/** A computation on a topology, and the quantity that it conserves. */
interface Computation {
  readonly role: (graph: Topology) => AnyRole;
  readonly held: Holdings<never>;
  readonly total: (nodes: number) => number;
}

const BALANCES = [7, 0, 3, 12, 5, 9];

const computations: { readonly [name: string]: Computation } = {
  'a bank': {
    role: (graph) => {
      const balances = BALANCES.slice(0, graph.out.length);
      return randomBank({ topology: graph, balances, payments: 6, every: 0.7, most: 3 });
    },
    held: { state: ({ balance }: Account) => balance, message: ({ amount }: Transfer) => amount },
    total: (nodes) => BALANCES.slice(0, nodes).reduce((a, b) => a + b, 0),
  },
  'a work queue': {
    role: (graph) => workQueue({ topology: graph, work: 30, each: 0.5 }),
    held: { state: ({ pending, done }: QueueWorker) => pending + done, message: ({ units }: Job) => units },
    total: () => 30,
  },
};

const ring: Computation = {
  role: (graph) => tokenRing({ topology: graph, hold: 0.3, passes: 30 }),
  held: { state: ({ token }: TokenHolder) => (token === null ? 0 : 1), message: () => 1 },
  total: () => 1,
};

/** Builds a system for the computation alone, and one that also takes snapshots. */
function createSystems(
  role: AnyRole,
  graph: Topology,
  { delay, initiators }: { delay: Delay; initiators: readonly { node: number; at: number }[] },
): { alone: System; watched: System } {
  const nodes = graph.out.length;
  const network = { delay, fifo: true };
  const options = {
    topology: graph,
    initiators: initiators.map(({ node, at }) => ({ node: node % nodes, at })),
  };
  return {
    alone: system({ nodes, role, network }),
    watched: system({ nodes, role: snapshotting(role, options), network }),
  };
}

/** Checks that a snapshot is correct, and returns whether it finished. */
function expectCorrectSnapshot(
  one: Run,
  number: number,
  alone: System,
  total?: number,
  held?: Holdings<never>,
): boolean {
  const snapshot = snapshotOf(one, number) as PlacedSnapshot<never>;
  if (snapshot.cut.includes(null)) return false;
  expect(orphans(one, snapshot.cut)).toEqual([]);
  if (!snapshot.finished) return false;
  // Each channel's recording consists of the messages that cross the cut.
  const applicationMessages = crossing(one, snapshot.cut).filter(
    ({ message }) => (message as { type: string }).type !== 'Marker',
  );
  for (const { from, to, messages } of snapshot.channels) {
    const held = applicationMessages.filter((each) => each.from === from && each.to === to);
    expect(messages).toEqual(held.map(({ message }) => message));
  }
  expect(applicationMessages.length).toBe(snapshot.channels.flatMap(({ messages }) => messages).length);
  if (held !== undefined) expect(totalIn(snapshot, held)).toBe(total);
  const { passes, why, run: other, cut, at } = reordered(one, number, alone);
  expect({ passes, why }).toEqual({ passes: true, why: null });
  // In the reordered run, every event before the cut precedes every event after it.
  expect(consistentCut(other, cut)).toBe(true);
  for (const { node, time, index } of other.events) expect(index < (cut[node] ?? Infinity)).toBe(time < at);
  return true;
}

/** Each run takes up to three snapshots. */
const RUNS = { numRuns: chooseByTier({ ci: 20, release: 50 }) };

describe('every finished snapshot is a consistent, reachable global state that includes all in-transit messages', () => {
  const digraphs = fc
    .record({ nodes: fc.integer({ min: 1, max: 6 }), chance: fc.constantFrom(0.3, 0.6, 1), seed: fc.nat() })
    .map(({ nodes, chance, seed }) => randomTopology(nodes, chance, seed));

  test.each(Object.entries(computations))('for %s on any directed graph', (_, { role, held, total }) => {
    let finished = 0;
    fc.assert(
      fc.property(digraphs, schedules, (graph, schedule) => {
        const { alone, watched } = createSystems(role(graph), graph, schedule);
        const one = run(watched, { seed: schedule.seed });
        const all = total(graph.out.length);
        for (const i of schedule.initiators.keys())
          if (expectCorrectSnapshot(one, i + 1, alone, all, held)) finished++;
      }),
      RUNS,
    );
    expect(finished).toBeGreaterThan(25);
  });

  test('for a token ring', () => {
    fc.assert(
      fc.property(fc.integer({ min: 2, max: 6 }), schedules, (nodes, schedule) => {
        const graph = topology('ring', nodes);
        const { alone, watched } = createSystems(ring.role(graph), graph, schedule);
        const one = run(watched, { seed: schedule.seed });
        for (const i of schedule.initiators.keys()) {
          expect(expectCorrectSnapshot(one, i + 1, alone, ring.total(nodes), ring.held)).toBe(true);
        }
      }),
      RUNS,
    );
  });

  test('for random protocols with timers, coin tosses and self-messages', () => {
    let finished = 0;
    fc.assert(
      fc.property(systems(), schedules, (random, schedule) => {
        const { nodes, inputs } = random;
        // Give every message a handler, because unhandled messages are not recorded.
        const roles = random.roles.map((own): AnyRole => ({ ...own, on: { X: (me) => me, ...own.on } }));
        const graph = topology('complete', nodes);
        const initiators = schedule.initiators.map(({ node, at }) => ({ node: node % nodes, at }));
        const network = { delay: schedule.delay, fifo: true };
        const alone = system({ nodes, inputs, network, role: (id) => roles[id] as AnyRole });
        const wrapped = roles.map((own) => snapshotting(own, { topology: graph, initiators }));
        const watched = { ...alone, roles: wrapped };
        const one = run(watched, { seed: schedule.seed, limits: { events: 300 } });
        // A truncated run may lack the result of its last toss.
        fc.pre(one.finished);
        for (const i of initiators.keys()) if (expectCorrectSnapshot(one, i + 1, alone)) finished++;
      }),
      RUNS,
    );
    expect(finished).toBeGreaterThan(chooseByTier({ ci: 4, release: 15 }));
  });
});

describe('snapshots detect stable properties', () => {
  const isIdle = ({ pending }: QueueWorker) => pending === 0;

  test('termination is detected after the work is done, and never before', () => {
    const answers = { true: 0, false: 0 };
    fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 5 }),
        schedules,
        fc.integer({ max: 12, min: 1 }),
        (nodes, schedule, work) => {
          const graph = topology('complete', nodes);
          const { watched } = createSystems(workQueue({ topology: graph, work, each: 0.5 }), graph, schedule);
          const one = run(watched, { seed: schedule.seed });
          const lastWork = one.events.findLast(({ name }) => name === 'work')?.time as number;
          for (const [i, { at }] of schedule.initiators.entries()) {
            const { states, channels, finishedAt } = snapshotOf<QueueWorker>(one, i + 1);
            const isOver =
              (states as QueueWorker[]).every(isIdle) &&
              channels.every(({ messages }) => messages.length === 0);
            if (isOver) expect(lastWork).toBeLessThanOrEqual(Math.max(...(finishedAt as number[])));
            if (at > lastWork) expect(isOver).toBe(true);
            answers[`${isOver}`]++;
          }
        },
      ),
      { numRuns: 100 },
    );
    expect(answers.true).toBeGreaterThan(10);
    expect(answers.false).toBeGreaterThan(10);
  });

  /** Each diner holds one fork and waits for the other, and no fork is in transit. */
  const isDeadlock = ({ states, channels }: PlacedSnapshot<Diner>) =>
    states.every((diner, id) => diner?.doing === 'waits for the next' && diner.holder === id) &&
    channels.every(({ messages }) =>
      messages.every((message) => (message as { type: string }).type === 'Request'),
    );

  test('deadlock of the dining philosophers is detected after it occurs, and never falsely', () => {
    const answers = { true: 0, false: 0 };
    const role = diners({ meals: 4, rest: 1, eat: 2 });
    const bothWays = (nodes: number) => ({
      out: topology('ring', nodes).out.map(([next], id) => [
        ...new Set([next as number, (id + nodes - 1) % nodes]),
      ]),
    });
    fc.assert(
      fc.property(fc.integer({ min: 2, max: 5 }), schedules, (nodes, schedule) => {
        const later = {
          ...schedule,
          initiators: schedule.initiators.map(({ node, at }) => ({ node, at: at * 4 })),
        };
        const { alone, watched } = createSystems(role, bothWays(nodes), later);
        const one = run(watched, { seed: schedule.seed });
        // The run has ended although some diners have meals left.
        const isStuck = one.end.nodes.some(({ state }) => (state as Snapshotting<Diner>).own.left > 0);
        const last = one.events.filter(isOfDiners).at(-1)?.time as number;
        for (const [i, { at }] of later.initiators.entries()) {
          expect(expectCorrectSnapshot(one, i + 1, alone)).toBe(true);
          const seen = isDeadlock(snapshotOf<Diner>(one, i + 1));
          if (seen) expect(isStuck).toBe(true);
          if (isStuck && at > last) expect(seen).toBe(true);
          answers[`${seen}`]++;
        }
      }),
      { numRuns: 100 },
    );
    expect(answers.true).toBeGreaterThan(10);
    expect(answers.false).toBeGreaterThan(10);
  });

  const isOfDiners = ({ kind, name, message }: Run['events'][number]) =>
    kind === 'timer'
      ? !name?.startsWith('snapshot ')
      : (message as { type: string } | undefined)?.type !== 'Marker';

  test('a lost token is detected after the loss, and never before', () => {
    const answers = { true: 0, false: 0 };
    fc.assert(
      fc.property(fc.integer({ min: 2, max: 5 }), schedules, fc.nat(12), (nodes, schedule, which) => {
        const graph = topology('ring', nodes);
        const { watched } = createSystems(
          tokenRing({ topology: graph, hold: 0.3, passes: 12 }),
          graph,
          schedule,
        );
        const tokens = ({ messages }: Run) =>
          messages.filter(({ message }) => (message as { type: string }).type === 'Token');
        const lost = tokens(run(watched, { seed: schedule.seed, lose: [] }))[which];
        fc.pre(lost !== undefined);
        const one = run(watched, { seed: schedule.seed, lose: [lost?.number as number] });
        const lostAt = tokens(one).find((token) => token.lost)?.sent as number;
        for (const [i, { at }] of schedule.initiators.entries()) {
          const snapshot = snapshotOf<TokenHolder>(one, i + 1);
          const isGone = totalIn(snapshot, ring.held as Holdings<TokenHolder>) === 0;
          if (isGone) expect(lostAt).toBeLessThanOrEqual(Math.max(...(snapshot.finishedAt as number[])));
          if (at > lostAt) expect(isGone).toBe(true);
          answers[`${isGone}`]++;
        }
      }),
      { numRuns: 100 },
    );
    expect(answers.true).toBeGreaterThan(10);
    expect(answers.false).toBeGreaterThan(10);
  });
});

describe('a cut', () => {
  /** Returns each event's vector clock, which counts the event itself. */
  function computeVectorClocks({ nodes, events, messages }: Run): number[][] {
    const latest = Array.from({ length: nodes }, () => Array.from({ length: nodes }, () => 0));
    const known: number[][] = [];
    for (const { index, node, number } of events) {
      const sentBy = number === undefined ? null : (messages[number - 1]?.sentBy ?? null);
      const heard = sentBy === null ? [] : (known[sentBy] as number[]);
      const now = (latest[node] as number[]).map((count, i) => Math.max(count, heard[i] ?? 0));
      now[node] = (latest[node]?.[node] as number) + 1;
      latest[node] = now;
      known[index] = now;
    }
    return known;
  }

  test('is consistent exactly when vector clocks show that no event before the cut depends on an event after the cut', () => {
    const graph = topology('complete', 3);
    const role = randomBank({ topology: graph, balances: [9, 9, 9], payments: 3, every: 1, most: 2 });
    const answers = new Set<boolean>();
    fc.assert(
      fc.property(
        delays,
        fc.nat(),
        fc.array(fc.nat(), { minLength: 3, maxLength: 3 }),
        (delay, seed, places) => {
          const one = run(system({ nodes: 3, role, network: { delay } }), { seed });
          const cut: Cut = places.map((place) => (place % 7 === 0 ? null : place % (one.events.length + 1)));
          const known = computeVectorClocks(one);
          const past = (node: number) =>
            one.events.filter((event) => event.node === node && event.index < (cut[node] ?? Infinity));
          // No node's last event before the cut depends on an event after the cut.
          const right = [0, 1, 2].every((node) => {
            const last = past(node).at(-1);
            return (
              last === undefined ||
              (known[last.index] as number[]).every((count, of) => count <= past(of).length)
            );
          });
          expect(consistentCut(one, cut)).toBe(right);
          answers.add(right);
        },
      ),
      { numRuns: 300 },
    );
    expect(answers.size).toBe(2);
  });
});

describe('cutAt()', () => {
  const one = run(snapshotBank(), { seed: 21 });
  const balances = (...times: number[]) => cutAt<Account>(one, times).states.map(({ balance }) => balance);

  test("returns each node's state at the time given for that node", () => {
    // A pays 3 at 1 ms, B pays 4 at 2 ms, and C pays 5 at 3 ms. A cut includes the events at exactly its time.
    expect(balances(0.9, 1.9, 2.9)).toEqual([10, 10, 10]);
    expect(balances(1, 2, 3)).toEqual([7, 6, 5]);
  });

  test('applies a single time to all nodes', () => {
    expect(cutAt(one, 2)).toEqual(cutAt(one, [2, 2, 2]));
    expect(consistentCut(one, cutAt(one, 2).cut)).toBe(true);
  });

  test('rejects a time at which a node has not started yet', () => {
    const late = { ...one, events: one.events.map((event) => ({ ...event, time: event.time + 1 })) };
    expect(() => cutAt(late, [1, 0.5, 1])).toThrow('At 0.5 ms node 1 has not started, so it has no state.');
  });
});

describe('reordered()', () => {
  const graph = topology('ring', 3);
  const role = tokenRing({ topology: graph, hold: 1, passes: 9 });
  const { alone, watched } = createSystems(role, graph, {
    delay: uniform(1, 1),
    initiators: [{ node: 0, at: 2 }],
  });

  test('rejects an incomplete snapshot', () => {
    const marker = run(watched).messages.find(
      ({ message }) => (message as { type: string }).type === 'Marker',
    );
    const cutOff = run(watched, { lose: [marker?.number as number] });
    expect(snapshotOf(cutOff, 1)).toMatchObject({ cut: [expect.any(Number), null, null], finished: false });
    expect(snapshotOf(cutOff, 1).states.slice(1)).toEqual([undefined, undefined]);
    expect(() => reordered(cutOff, 1, alone)).toThrow(
      new ArgumentError('Snapshot 1 is incomplete: node 1 has not recorded its state.'),
    );
  });

  test('reports a failure with a reason if the given system differs from the system that produced the run', () => {
    const other = system({
      nodes: 3,
      role: tokenRing({ topology: graph, hold: 1, passes: 8 }),
      network: { fifo: true },
    });
    const { passes, why } = reordered(run(watched), 1, other);
    expect(passes).toBe(false);
    expect(why).toMatch(/cannot be made|has the state/);
  });
});
