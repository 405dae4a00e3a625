/** Results depend on neither the number of threads nor the batches. Worker threads need the built library. */
import { expect, test, vi } from 'vitest';
import type { TrialRange } from '../../../dist/engines/batches/batch-planner.js';
import { type BatchTask, runWithWorkers } from '../../../dist/engines/batches/sync-driver.js';
import { broadcast, measure, paxosRound, role, sample, sweep, system } from '../../../dist/index.js';
import { drain } from '../../../dist/util/algorithms/drain-generator.js';
import { waitForWorkers } from './wait-for-workers.js';

const runRanges = <Result>(counter: BatchTask<Result>, ranges: TrialRange[], workers: number) =>
  runWithWorkers(counter, workers, (count) => count(ranges));

/** Adds up the numbers of the trials. */
const trialSum: BatchTask<{ sum: number; order: number[] }> = {
  begin: () => {
    return ({ point, from, trials }) => {
      let sum = 0;
      for (let trial = from; trial < from + trials; trial++) sum += trial * (point + 1);
      return { sum, order: [from] };
    };
  },
  add: (a, b) => ({ sum: a.sum + b.sum, order: [...a.order, ...b.order] }),
  isEqual: (a, b) => a.sum === b.sum,
};

test('runWithWorkers sums the results of each range of trials in trial order', () => {
  const batches = waitForWorkers();
  const ranges = [
    { point: 0, from: 0, trials: 30_000 },
    { point: 1, from: 10, trials: 1 },
    { point: 2, from: 0, trials: 3_000 },
  ];
  const found = drain(runRanges(trialSum, ranges, 3)).result;
  expect(found.map(({ sum }) => sum)).toEqual([(30_000 * 29_999) / 2, 20, (3 * 3_000 * 2_999) / 2]);
  for (const { order } of found) expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(batches.answered).toBeGreaterThan(0);
});

test('throws the error of the first failing trial, whichever thread ran it', () => {
  waitForWorkers();
  const failing: BatchTask<number> = {
    begin: () => {
      const count = trialSum.begin();
      return (range: TrialRange) => {
        const end = range.from + range.trials;
        if (end > 9_000) throw new RangeError(`trial ${Math.max(9_000, range.from) - (range.from % 1)}`);
        return count(range).sum;
      };
    },
    add: (a, b) => a + b,
    isEqual: Object.is,
  };
  expect(() => drain(runRanges(failing, [{ point: 0, from: 0, trials: 40_000 }], 2))).toThrow('trial 9000');
});

test('falls back to one thread with a warning if the task cannot be serialized', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const known = new (class Cache {
    readonly #sums = 1;
    one = () => this.#sums;
  })();
  const counter = {
    ...trialSum,
    begin: () => {
      const count = trialSum.begin();
      return (s: TrialRange) => ({ ...count(s), known: known.one() });
    },
  };
  expect(drain(runRanges(counter, [{ point: 0, from: 0, trials: 20_000 }], 2)).result).toMatchObject([
    { sum: 199_990_000 },
  ]);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/'known' .* is an instance of Cache/)]]);
  warn.mockRestore();
});

test.each([
  ['return 2', 'a worker got a different result'],
  ['throw 2', 'a worker threw an error that this thread could not reproduce'],
])(
  'discards the results of the workers with a warning if only a worker thread executes `%s`',
  (inWorker, finding) => {
    waitForWorkers();
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    const source = `if (process.getBuiltinModule('worker_threads').isMainThread) return 1; ${inWorker}`;
    // The serializer does not follow a key that is held in a variable.
    const key = 'constructor';
    const counter: BatchTask<number> = {
      begin: () => (range) => range.trials * Reflect.get(Object, key)(source)(),
      add: (a, b) => a + b,
      isEqual: Object.is,
    };
    expect(drain(runRanges(counter, [{ point: 0, from: 0, trials: 1_000 }], 2))).toEqual({
      result: [1_000],
      warning: expect.stringContaining(finding),
    });
    warn.mockRestore();
  },
);

test('measure returns the same result with one and two workers', () => {
  const batches = waitForWorkers();
  const costs = { messages: ({ messages }: { messages: readonly unknown[] }) => messages.length };
  const options = { trials: 1_000, seed: 'a' };
  const one = measure(paxosRound({ loss: 0.2 }), costs, options);
  expect(measure(paxosRound({ loss: 0.2 }), costs, { ...options, workers: 2 })).toEqual(one);
  expect(batches.answered).toBeGreaterThan(0);
});

test('sample and sweep of a user-defined protocol do not depend on the number of workers', () => {
  const batches = waitForWorkers();
  const least = 2;
  const own = ({ nodes, loss }: { nodes: number; loss: number }) =>
    system({
      nodes,
      role: role<{ got: number }, { type: 'Hello' }>({
        start: () => [{ got: 0 }, broadcast({ type: 'Hello' })],
        on: { Hello: (me) => ({ got: me.got + 1 }) },
      }),
      network: { loss },
      outcomes: { enough: ({ nodes }) => nodes.every(({ state }) => state.got >= least) },
    });
  for (const options of [{ trials: 2_000 }, { precision: 0.015 }]) {
    const one = sample(own({ nodes: 4, loss: 0.3 }), options);
    expect(sample(own({ nodes: 4, loss: 0.3 }), { ...options, workers: 3 })).toEqual(one);
    const grid = { nodes: [3, 4], loss: [0, 0.3] };
    const swept = sweep(own, grid, { ...options, workers: 2 });
    expect(swept.points).toEqual(sweep(own, grid, options).points);
  }
  expect(batches.answered).toBeGreaterThan(0);
});
