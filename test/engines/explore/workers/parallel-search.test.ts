/**
 * Results must not depend on the number of threads. Workers start from a file, so these tests use the built library.
 */
// @module-tag long

import { once } from 'node:events';
import type { Worker } from 'node:worker_threads';
import workers from 'node:worker_threads';
import { expect, test } from 'vitest';
import { BreadthFirstSearch } from '../../../../dist/engines/explore/breadth-first-search.js';
import {
  SearchWorkers,
  SingleThreadRequired,
} from '../../../../dist/engines/explore/workers/parallel-search.js';
import { resolveFaults } from '../../../../dist/engines/state-space/fault-rules.js';
import { Activity } from '../../../../dist/engines/state-space/handler-activity.js';
import { Behaviour } from '../../../../dist/engines/state-space/local-transitions.js';
import {
  always,
  consistency,
  decide,
  type ExploreOptions,
  explore,
  exploreSteps,
  referencePaxos,
  role,
  send,
  sometimes,
  system,
  validity,
} from '../../../../dist/index.js';
import { randomCase } from '../random-protocols.js';
import { withWorkers } from './with-workers.js';

const withoutBytes = ({ bytes: _, ...rest }: ReturnType<typeof explore>) => rest;

function expectSameWithWorkers(
  model: Parameters<typeof explore>[0],
  options: ExploreOptions,
  counts: readonly number[] = [2, 3],
) {
  const one = withoutBytes(explore(model, options));
  for (const threads of counts)
    expect({ threads, ...withoutBytes(explore(model, { ...options, workers: threads })) }).toEqual({
      threads,
      ...one,
    });
  return one;
}

test('Paxos state counts with two and five threads match those of other model checkers', () => {
  const found = expectSameWithWorkers(
    referencePaxos({ leaders: 2, acceptors: 3 }),
    { properties: [consistency] },
    [2, 5],
  );
  expect(found).toMatchObject({ states: 101_408, transitions: 518_682, depth: 23, complete: true });
  const losable = explore(referencePaxos({ leaders: 2, acceptors: 3 }), {
    properties: [consistency, validity],
    faults: { lose: 'any' },
    workers: 2,
  });
  expect(losable).toMatchObject({ states: 895_971, transitions: 7_159_994, complete: true });
});

test('finds the same counterexample with any number of threads', () => {
  const mutant = referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept' });
  const { properties, complete, stopped } = expectSameWithWorkers(mutant, { properties: [consistency] });
  expect(properties).toMatchObject([{ verdict: 'violated', steps: 18 }]);
  expect({ complete, stopped }).toEqual({ complete: false, stopped: 'decided' });
});

test('state and depth limits stop the search at the same point with one and two threads', () => {
  const model = referencePaxos({ leaders: 2, acceptors: 4 });
  const byStates = expectSameWithWorkers(
    model,
    { properties: [consistency], limits: { states: 150_000 } },
    [2],
  );
  expect(byStates).toMatchObject({ complete: false, stopped: 'states', properties: [{ verdict: 'open' }] });
  const byDepth = expectSameWithWorkers(model, { properties: [consistency], limits: { depth: 14 } }, [2]);
  expect(byDepth).toMatchObject({ complete: false, stopped: 'depth', depth: 14 });
});

test('reports the same handler error and trace with one and two threads', () => {
  // Three nodes count each other's messages, and the last node throws at a limit.
  const counter = role<number, { type: 'Up' }>({
    start: ({ id }) => [0, send((id + 1) % 3, { type: 'Up' }), send((id + 2) % 3, { type: 'Up' })],
    on: {
      Up: (count, _, from, { id }) => {
        if (id === 2 && count === 39) throw new Error('too many');
        return [count + 1, send(from, { type: 'Up' })];
      },
    },
  });
  const model = system({ nodes: 3, role: () => counter });
  const getError = (threads: number) => {
    try {
      explore(model, { workers: threads, limits: { states: 1_000_000 } });
    } catch (error) {
      return String(error);
    }
    return 'nothing';
  };
  expect(getError(1)).toMatch(/too many/);
  expect(getError(2)).toBe(getError(1));
});

test('reports the same error with any number of threads when a property throws in many states', () => {
  const throwing = always('picky', ({ nodes }) => {
    if (nodes[0]?.decided === undefined || nodes[1]?.decided === undefined) return true;
    throw new Error(JSON.stringify(nodes));
  });
  const getError = (threads: number) => {
    try {
      explore(referencePaxos({ leaders: 2, acceptors: 3 }), {
        workers: threads,
        properties: [throwing],
      });
    } catch (error) {
      return String(error);
    }
    return 'nothing';
  };
  const one = getError(1);
  expect(one).toMatch(/picky/);
  for (const threads of [3, 3]) expect(getError(threads)).toBe(one);
});

test('the search terminates even if a property wrongly declares that it reads only decisions', () => {
  const claim = sometimes<{ promised: number; accepted: unknown }>('promised early', ({ nodes }) =>
    nodes.every(({ state, decided }, node) =>
      node < 2 ? decided === undefined : state?.promised === 2 && state.accepted === null,
    ),
  );
  const properties = [{ ...claim, sees: 'decisions' as const }, sometimes('never', () => false)];
  const found = expectSameWithWorkers(referencePaxos({ leaders: 2, acceptors: 3 }), { properties }, [2]);
  expect(found.properties).toMatchObject([{ verdict: 'found' }, { verdict: 'never' }]);
});

test('workers exit when the search ends, and are not started if it fails in the initial state', async () => {
  const ends: Promise<unknown>[] = [];
  const { Worker } = workers;
  workers.Worker = class extends Worker {
    constructor(...given: ConstructorParameters<typeof Worker>) {
      super(...given);
      ends.push(once(this, 'exit'));
    }
  };
  try {
    explore(referencePaxos({ leaders: 1, acceptors: 3 }), { workers: 3 });
    expect(ends).toHaveLength(2);
    const broken = always('no answer', () => {
      throw new Error('none');
    });
    const options = { workers: 3, properties: [broken] };
    expect(() => explore(referencePaxos({ leaders: 1, acceptors: 3 }), options)).toThrow(/none/);
    expect(ends).toHaveLength(2);
  } finally {
    workers.Worker = Worker;
  }
  await Promise.all(ends);
});

test('two threads give the same result as one when newly discovered local states force a wider state encoding', () => {
  // An order-dependent sum of many messages has more local states than the numbering walks reach.
  const adder = role<number, { type: 'Add'; what: number }>({
    start: () => 0,
    on: { Add: (sum, { what }) => (sum + what > 4000 ? [sum, decide(sum)] : (3 * sum + what) % 5000) },
  });
  const source = role<null, { type: 'Add'; what: number }>({
    start: () => [
      null,
      ...Array.from({ length: 8 }, (_, i) => send(2, { type: 'Add' as const, what: 2 ** i })),
    ],
  });
  const model = system({ nodes: 3, role: (id) => (id === 2 ? adder : source) });
  const asked = { properties: [sometimes('decides', ({ nodes }) => nodes[2]?.decided !== undefined)] };
  const { states } = expectSameWithWorkers(model, { ...asked, limits: { states: 3_000_000 } }, [2]);
  expect(states).toBeGreaterThan(50_000);
});

test('matches the reference search on random protocols when workers are used from the first level', () => {
  let shared = 0;
  for (let seed = 1; seed <= 60 && shared < 3; seed++) {
    const { system: model, faults, properties, found } = randomCase(seed);
    if (model.network.fifo) continue;
    // A first search discovers all steps, because workers leave new steps to the main thread.
    const behaviour = new Behaviour(model);
    const searchFor = () => new BreadthFirstSearch(resolveFaults(faults, model), properties, behaviour);
    for (const first = searchFor(); !first.complete; ) first.advance(1000);
    const alone = searchFor();
    if (alone.complete || alone.decided) continue;
    const pool = new SearchWorkers(2, 1);
    const search = withWorkers(pool, alone);
    try {
      while (!search.complete && !(search.decided && !search.isMidLevel)) search.advance(50);
    } catch (error) {
      if (!(error instanceof SingleThreadRequired)) throw error;
      continue;
    } finally {
      pool.end();
    }
    shared += 1;
    const { states, transitions, depth } = found;
    expect({ seed, states: search.states, transitions: search.transitions }).toEqual({
      seed,
      states,
      transitions,
    });
    expect(search.waiting === 0 ? search.depth - 1 : search.depth).toBe(depth);
    for (const { name, steps } of found.verdicts) expect(search.found.get(name)?.depth ?? null).toBe(steps);
  }
  expect(shared).toBe(3);
});

test('uses under 45 bytes per state even when workers hand many states back to the main thread', () => {
  const model = referencePaxos({ leaders: 2, acceptors: 3 });
  const pool = new SearchWorkers(2, 1);
  const search = withWorkers(
    pool,
    new BreadthFirstSearch(resolveFaults({}, model), [], new Behaviour(model)),
  );
  while (!search.complete) search.advance(1 << 16);
  pool.end();
  expect(search.states).toBe(101_408);
  expect(search.bytes / search.states).toBeLessThan(45);
});

test('handler coverage includes the handlers that workers reach, but not those reached only by the warm-up random walks', () => {
  const model = referencePaxos({ leaders: 1, acceptors: 3 });
  const activity = new Activity(model.nodes);
  const pool = new SearchWorkers(2, 1);
  const search = withWorkers(
    pool,
    new BreadthFirstSearch(resolveFaults({}, model), [], new Behaviour(model, activity)),
  );
  while (search.depth < 3) search.advance(50);
  const early = new Set(activity.ran[0]);
  while (!search.complete) search.advance(50);
  pool.end();
  expect(early).toEqual(new Set(['start', 'on Last']));
  expect(activity.ran[0]).toEqual(new Set(['start', 'on Last', 'on Accept']));
});

test('completes the search on one thread if a worker is terminated', async () => {
  const model = referencePaxos({ leaders: 2, acceptors: 3 });
  let worker: Worker | undefined;
  process.once('worker', (started: Worker) => {
    worker = started;
  });
  const steps = exploreSteps(model, { workers: 2 });
  // Advance until the worker has joined the search.
  for (let found = 0; found < 30_000; found = steps.next().value.states)
    await new Promise((turn) => setTimeout(turn, 10));
  await worker?.terminate();
  for (;;) {
    const { done, value } = steps.next();
    if (!done) continue;
    expect(value).toMatchObject({ states: 101_408, transitions: 518_682, complete: true });
    break;
  }
});
