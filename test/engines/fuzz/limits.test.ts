import { afterEach, describe, expect, test, vi } from 'vitest';
import {
  always,
  eventually,
  type FuzzOptions,
  fuzz,
  fuzzSteps,
  machine,
  replay,
  system,
  tolerance,
} from '../../../src/index.js';

/** The handlers count their calls, which stand in for the time: a call takes 1 ms. */
let calls = 0;
const useCallsAsClock = () => vi.spyOn(performance, 'now').mockImplementation(() => calls);
afterEach(() => vi.restoreAllMocks());

/** Nobody decides, and no state repeats. */
const ticking = ({ nodes = 3 } = {}) =>
  system({
    nodes,
    inputs: Array.from({ length: nodes }, (_, id) => id),
    role: machine<{ round: number }, { type: 'Tick'; round: number }, number>({
      state: () => ({ round: 0 }),
      start: (_, node) => node.setTimer('round', 2),
      on: {
        Tick() {
          calls += 1;
        },
      },
      timer: {
        round(me, node) {
          calls += 1;
          me.round += 1;
          node.broadcast({ type: 'Tick', round: me.round });
          node.setTimer('round', 2);
        },
      },
    }),
  });
const harmless = always('harmless', () => true);
const waiting = { properties: [eventually('never', () => false)], bound: { steps: 1_000_000 } };

test('the fault-free runs before an attack count towards limits.steps', () => {
  calls = 0;
  const found = fuzz(ticking(), { properties: [harmless], faults: { byzantine: 1 }, limits: { steps: 100 } });
  expect(found.steps).toBe(100);
  expect(found.runs).toBeGreaterThan(0);
  // A checked step calls its handler several times.
  expect(calls).toBeLessThan(1_000);
});

test('tolerance cuts its last run off at limits.steps', () => {
  const [row] = tolerance(
    ticking,
    { nodes: [3], traitors: [1] },
    { ...waiting, timing: 'asynchronous', limits: { steps: 3_000 } },
  );
  expect(row?.steps).toBe(3_000);
});

describe.each<FuzzOptions>([{ faults: {} }, { faults: { byzantine: 1 } }])('with %j', (options) => {
  test('a search reports progress inside its first run, and can be stopped there', () => {
    const search = fuzzSteps(ticking(), { ...options, ...waiting, limits: { steps: 20_000 } });
    let progress = search.next().value as { done: number; runs: number };
    while (progress.runs === 0) progress = search.next().value as typeof progress;
    const found = search.next('stop').value as { steps: number };
    expect(found).toMatchObject({ stopped: 'interrupted', runs: 1 });
    expect(found.steps).toBeLessThan(12_000);
  });

  test('limits.seconds ends a search, and the result says so', () => {
    useCallsAsClock();
    const before = calls;
    const found = fuzz(ticking(), { ...options, ...waiting, limits: { seconds: 2 } });
    expect(found.stopped).toBe('seconds');
    expect(calls - before).toBeLessThan(2_200);
  });

  test('limits.seconds cuts the shrinking short, and the counterexample still replays', () => {
    const early = always('early', ({ nodes }) => {
      calls += 1;
      return nodes.every(({ state }) => ((state as { round: number } | null)?.round ?? 0) < 8);
    });
    useCallsAsClock();
    const search = (seconds: number) =>
      fuzz(ticking(), { ...options, properties: [early], limits: { steps: 2_000, seconds } });
    const before = calls;
    expect(search(1_000).warning ?? '').not.toMatch(/time limit/);
    const found = search((0.8 * (calls - before)) / 1000);
    const { moves, faults } = found.properties[0]!;
    expect(found.warning).toMatch(/time limit cut the shrinking short/);
    expect(early.holds(replay(ticking(), moves!, { faults: faults! }).end, ticking())).toBe(false);
  });
});

test('a size of tolerance that the time limit ended says so', () => {
  useCallsAsClock();
  const options = { properties: [harmless], timing: 'asynchronous', limits: { seconds: 1 } } as const;
  const rows = tolerance(ticking, { nodes: [3, 4], traitors: [1] }, options);
  expect(rows.map(({ stopped }) => stopped)).toEqual(['seconds', 'seconds']);
  expect(rows[0]?.warning).toMatch(/time limit ended the search/);
});

test.each([0, -1, Number.NaN, '5'])('limits.seconds refuses %o', (seconds) => {
  expect(() => fuzz(ticking(), { limits: { seconds: seconds as number } })).toThrow(
    /limits\.seconds.*above 0/,
  );
});

test('a very long run in which no property is waiting is cut off without a warning about a flood', () => {
  const role = machine({
    state: () => ({}),
    start: (_, node) => node.setTimer('tick', 2),
    timer: { tick: (_, node) => node.setTimer('tick', 2) },
  });
  const found = fuzz(system({ nodes: 40, role }), {
    properties: [harmless],
    timing: 'synchronous',
    faults: {},
    limits: { steps: 250_000 },
  });
  expect(found.abandoned).toBeUndefined();
  expect(found.warning ?? '').not.toMatch(/flood/);
});
