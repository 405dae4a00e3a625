/**
 * Forces small protocols into sparse states, from the start or after a restart, and compares with the reference
 * search.
 */
// @module-tag isolated
import { afterEach, expect, test, vi } from 'vitest';
import * as walks from '../../../src/engines/explore/packed-states/event-numbering.js';
import * as widths from '../../../src/engines/explore/packed-states/field-widths.js';
import { PackedStates } from '../../../src/engines/explore/packed-states/packed-states.js';
import { SequenceSet } from '../../../src/engines/explore/sparse-states/sequence-set.js';
import { buildEnd } from '../../../src/engines/properties/end-state.js';
import {
  always,
  type End,
  type ExploreOptions,
  explore,
  replay,
  role,
  type System,
  send,
  setTimer,
  system,
} from '../../../src/index.js';
import { requireCases } from '../../support/require-cases.js';
import raft from '../models/raft.js';
import { type Found, plainSearch } from './oracles/plain-search.js';
import { randomCase } from './random-protocols.js';
import { randomSymmetricCase } from './symmetry/random-symmetric-protocols.js';

/** To run more cases: CASES=2000 npx vitest run sparse-states. */
const CASES = Number(process.env.CASES ?? 30);

const { maxEvents } = PackedStates;
afterEach(() => {
  PackedStates.maxEvents = maxEvents;
  vi.restoreAllMocks();
});

/** Explores with packed states up to a number of events; -1 means sparse states from the start. */
function exploreWith(events: number, model: System, options: ExploreOptions) {
  PackedStates.maxEvents = events;
  return explore(model, options);
}

function expectFound(result: ReturnType<typeof explore>, { verdicts, ...counts }: Found, seed: number): void {
  expect(result, `seed ${seed}`).toMatchObject({
    ...counts,
    properties: verdicts.map(({ steps }) => ({ steps })),
  });
}

test('state counts and shortest traces match the reference search, no matter when explore switches from packed to sparse state encoding', () => {
  vi.spyOn(walks, 'numberEventsByWalks').mockReturnValue();
  const expand = vi.spyOn(PackedStates.prototype, 'expand');
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties, found } = randomCase(seed);
    const { coverage, warning } = exploreWith(maxEvents, system, { faults, properties });
    for (const events of [-1, 2 + (seed % 6)]) {
      const result = exploreWith(events, system, { faults, properties });
      expectFound(result, found, seed);
      expect([result.coverage, result.warning]).toEqual([coverage, warning]);
      for (const [i, { kind, moves, steps }] of result.properties.entries()) {
        if (moves === null) continue;
        expect(moves).toHaveLength(steps as number);
        expect(properties[i]?.holds(replay(system, moves).end)).toBe(kind === 'sometimes');
      }
    }
  }
  const restarts = expand.mock.results.filter(({ value }) => value.isOutgrown && value.next > 0);
  expect(restarts.length).toBeGreaterThan(CASES / 4);
});

test('a search with sparse state encoding matches the reference search under a `within` constraint', () => {
  const meet = requireCases('a state outside the constraint');
  vi.spyOn(walks, 'numberEventsByWalks').mockReturnValue();
  for (let seed = 1; seed <= CASES / 2; seed++) {
    const { system, faults, properties } = randomCase(seed);
    const within = ({ nodes }: End<{ s: number }>) => nodes[seed % system.nodes]?.state?.s !== 1 + (seed % 2);
    const found = plainSearch(system, faults, properties, Infinity, undefined, undefined, ({ locals }) =>
      within(buildEnd(system, locals) as never),
    );
    meet('a state outside the constraint', Number(found?.outside) > 0);
    for (const events of [-1, 4])
      expectFound(exploreWith(events, system, { faults, properties, within }), found as Found, seed);
  }
});

test('sparse and packed state encodings give the same results with symmetry reduction, Byzantine nodes, `from` and `limits.copies`', () => {
  const meet = requireCases('a resumed search', 'a traitor');
  const summarize = (events: number, model: System, options: ExploreOptions) => {
    const { states, transitions, outside, depth, properties } = exploreWith(events, model, options);
    return { states, transitions, outside, depth, steps: properties.map(({ steps }) => steps) };
  };
  const compare = (model: System, options: ExploreOptions) =>
    expect(summarize(-1, model, options), model.name).toEqual(summarize(maxEvents, model, options));
  for (let seed = 1; seed <= CASES / 2; seed++) {
    const symmetric = randomSymmetricCase(seed);
    compare(symmetric.system, { faults: symmetric.faults, reduce: { symmetry: true } });
    const { system, faults, properties } = randomCase(seed);
    compare(system, {
      faults: { ...faults, duplicate: 2 },
      properties,
      limits: { copies: 1 + (seed % 2), depth: 7 },
    });
    const moves = explore(system, { faults, properties }).properties.find((one) => one.moves)?.moves;
    meet('a resumed search', Boolean(moves?.length));
    meet('a traitor', !system.network.fifo);
    if (moves) compare(system, { faults, properties, from: moves });
    const byzantine = { 0: [{ type: 'X', hops: 0 }] };
    if (!system.network.fifo) compare(system, { faults: { byzantine }, properties, limits: { depth: 7 } });
  }
});

/** Node 0 sends 0, 1, 2, … and waits for each echo. */
const counting = (last: number) =>
  system({
    nodes: 2,
    role: role<number, { type: 'Count'; n: number }>({
      start: ({ id }) => (id === 0 ? [0, send(1, { type: 'Count', n: 0 })] : 0),
      on: {
        Count: (_, { n }, from) => {
          if (n === last) throw new Error('too far');
          return [n, send(from, { type: 'Count', n: n + 1 })];
        },
      },
    }),
  });

test('the search of an unbounded counter switches to sparse state encoding automatically and uses under 100 bytes per state', () => {
  const below = always('below 1000', ({ nodes }: End<number>) => nodes.every(({ state }) => state < 1000));
  const { states, bytes, properties } = explore(counting(-1), { properties: [below] });
  // The start, and then one delivery for each of 0 to 1000.
  expect([states, properties[0]?.steps, properties[0]?.moves?.length]).toEqual([1003, 1002, 1002]);
  expect(bytes / states).toBeLessThan(100);
});

test('a handler error after the switch to sparse state encoding includes its trace', () => {
  expect(() => explore(counting(600))).toThrow(
    /too far.* 602\. node 1 receives Count \{ n: 600 \} from node 0$/s,
  );
});

test('the state count is exact with up to 200 copies of one message in flight', () => {
  const sender = role<number, { type: 'Ping' }>({
    start: ({ id }) => (id === 0 ? [0, setTimer('tick', 1)] : 0),
    timer: { tick: (n) => (n < 200 ? [n + 1, send(1, { type: 'Ping' }), setTimer('tick', 1)] : n) },
    on: { Ping: (me) => me },
  });
  // After n sends, 0 to n copies are in flight. The last tick adds 201 states without the timer, and the start one more.
  expect(exploreWith(-1, system({ nodes: 2, role: sender }), {}).states).toBe((201 * 202) / 2 + 201 + 1);
});

test('packed and sparse encodings give equal state and transition counts for Raft when all packed message counters must be widened', () => {
  const widen = vi.spyOn(widths, 'widenFields');
  const [packed, sparse] = [maxEvents, -1].map((events) => {
    const model = raft({ maxTerm: 2, maxLog: 1 }) as unknown as System;
    const { states, transitions } = exploreWith(events, model, { limits: { depth: 11 } });
    return { states, transitions };
  });
  expect(packed).toEqual(sparse);
  expect(widen.mock.calls.some(([, , , , widensAll]) => widensAll)).toBe(true);
});

test('SequenceSet assigns consecutive ids to distinct sequences, across storage blocks and despite hash collisions', () => {
  const set = new SequenceSet();
  const words = new Int32Array(3);
  const fill = (i: number): number => {
    words.set([Math.imul(i >> 1, 0x2545f491), i >> 1, 0]);
    return 2 + (i & 1);
  };
  // So many 32-bit hashes contain about ten collisions.
  const count = 300_000;
  let wrong = 0;
  for (let pass = 0; pass < 2; pass++)
    for (let i = 0; i < count; i++) if (set.add(words, fill(i)) !== i) wrong++;
  expect([wrong, set.size]).toEqual([0, count]);
  const read = new Int32Array(3);
  set.read(65_535, read);
  fill(65_535);
  expect(read).toEqual(words);
});
