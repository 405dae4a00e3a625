import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { sweep, sweepSteps } from '../../src/engines/sweep/sweep.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import type { KernelBridge, MimeBundle, ProgressArea } from '../../src/jupyter/kernel-contract.js';
import { drainWithProgress, withProgress } from '../../src/notebook/progress-bar.js';
import { printWarning } from '../../src/util/cells/warn-in-cell.js';

const place = Symbol.for('quorumlab.kernel');
const host = globalThis as Record<symbol, unknown>;
let before: unknown;
let output: (string | 'cleared')[];

const bridge: KernelBridge = {
  display: (bundle, options) =>
    output.push(`${options?.update ? 'again' : 'first'} ${(bundle as MimeBundle)['text/html']}`),
  clearOutput: () => output.push('cleared'),
};

/** The simulated duration of a step, in ms. */
let stepMs: number;

function* steps(of: number, fails = false) {
  for (let done = 1; done <= of; done++) {
    now += stepMs;
    yield { done, of };
  }
  if (fails) throw new Error('the work failed');
  return `${of} done`;
}

let now: number;

beforeEach(() => {
  before = host[place];
  output = [];
  now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.spyOn(console, 'log').mockImplementation((line) => output.push(`printed ${line}`));
});

afterEach(() => {
  vi.restoreAllMocks();
  host[place] = before;
});

const bars = () => output.filter((one) => one.includes('<progress'));

describe('withProgress() in a Jupyter kernel', () => {
  beforeEach(() => {
    host[place] = bridge;
  });

  test('updates one progress bar in place during a slow task, and clears it at the end', async () => {
    stepMs = 200;
    expect(await withProgress(steps(5))).toBe('5 done');
    expect(bars()).toEqual(
      [2, 3, 4, 5].map(
        (done, i) =>
          `${i === 0 ? 'first' : 'again'} <progress max="5" value="${done}"></progress> ${done} of 5${done === 4 ? ', about 1 s left' : ''}`,
      ),
    );
    expect(output.at(-1)).toBe('cleared');
    expect(output.filter((one) => one === 'cleared')).toHaveLength(1);
  });

  test('prints the warnings of a slow task again after clearing the output', async () => {
    stepMs = 200;
    vi.spyOn(console, 'warn').mockImplementation((line) => output.push(line));
    function* warning() {
      printWarning('Look here.');
      return yield* steps(5);
    }
    await withProgress(warning());
    expect(output.slice(-2)).toEqual(['cleared', 'Warning: Look here.']);
  });

  test('neither draws a bar nor clears the output for a quick task', async () => {
    stepMs = 1;
    expect(await withProgress(steps(200))).toBe('200 done');
    expect(output).toEqual([]);
  });

  test('throttles updates of the progress bar', async () => {
    stepMs = 10;
    await withProgress(steps(100));
    // From 0.3 s to 1 s, every tenth of a second.
    expect(bars()).toHaveLength(8);
  });

  test('clears the bar and rethrows the error if the task fails', async () => {
    stepMs = 400;
    await expect(withProgress(steps(2, true))).rejects.toThrow('the work failed');
    expect(output.at(-1)).toBe('cleared');
  });
});

test('without a kernel, progress is printed as text and the result is unchanged', async () => {
  delete host[place];
  stepMs = 400;
  expect(await withProgress(steps(2))).toBe('2 done');
  expect(output).toEqual(['printed 1 of 2', 'printed 2 of 2']);
});

test('sweepSteps() returns the same result as sweep(), with or without a kernel', async () => {
  const grid = { nodes: [3, 5], loss: [0.1, 0.4] };
  const options = { trials: 300, seed: 9 };
  const plain = JSON.stringify(sweep(paxosRound, grid, options));
  stepMs = 0;
  delete host[place];
  expect(JSON.stringify(await withProgress(sweepSteps(paxosRound, grid, options)))).toBe(plain);
  host[place] = bridge;
  expect(JSON.stringify(await withProgress(sweepSteps(paxosRound, grid, options)))).toBe(plain);
});

test('withProgress() refuses a value that is not a generator, and suggests sweepSteps()', async () => {
  const whole = sweep(paxosRound, { loss: [0.1] }, { trials: 1 });
  await expect(withProgress(whole as never)).rejects.toThrow(
    /takes a generator, such as sweepSteps\(…\) instead of sweep\(…\), but was given an object/,
  );
  await expect(withProgress(undefined as never)).rejects.toThrow(/was given undefined/);
});

describe('the bar of a cell', () => {
  beforeEach(() => {
    const area: ProgressArea = {
      isDue: () => true,
      draw: (render) => output.push(String(render(now / 1000)['text/plain'])),
    };
    host[place] = { ...bridge, getProgressArea: () => area } satisfies KernelBridge;
  });

  test('shows the time during short calls, and the count of a long one', () => {
    stepMs = 250;
    for (let call = 0; call < 4; call++) expect(drainWithProgress(steps(2))).toBe('2 done');
    expect([...new Set(output)]).toEqual(['Running for 0 s', 'Running for 1 s', 'Running for 2 s']);
    drainWithProgress(steps(8));
    expect(output).toContain('4 of 8, about 1 s left');
  });

  test('shows the size of a job, and neither a percentage nor a pace, while its work is unknown', () => {
    function* searching() {
      for (const [done = 0, secondsLeft] of [[0], [5_000], [6_000, 3 * 3600]]) {
        now += 2000;
        const rows = { done, of: 20_000, trials: 1_000 };
        yield { done: done / 200, of: 100, unit: '%' as const, mayTakeLonger: true, rows, secondsLeft };
      }
    }
    drainWithProgress(searching());
    expect(output.slice(1)).toEqual([
      'Running for 2 s: 0 of 20,000 rows finished, 1,000 trials each',
      'Running for 4 s: 5,000 of 20,000 rows finished, 1,000 trials each',
      'Running for 6 s: 6,000 of 20,000 rows finished, 1,000 trials each, about 3 hours or more left',
    ]);
  });

  test('shows the time left within seconds, however small the finished share is', () => {
    function* slow() {
      for (let second = 1; second <= 3; second++) {
        now += 1000;
        yield { done: second / 108, of: 100, unit: '%' as const };
      }
    }
    drainWithProgress(slow());
    expect(output.slice(1)).toEqual(['0%', '0%', '0%, about 3 hours left']);
  });

  test("prefers a computation's own estimate to the pace of a count", () => {
    function* points() {
      for (let done = 1; done <= 3; done++) {
        now += 1000;
        yield { done, of: 4, secondsLeft: 600, mayTakeLonger: done === 1 };
      }
    }
    drainWithProgress(points());
    expect(output).toContain('1 of 4, about 10 minutes or more left');
    expect(output.at(-1)).toBe('3 of 4, about 10 minutes left');
  });

  test('shows the count of the outer call while an inner one runs', () => {
    stepMs = 1000;
    function* outer() {
      yield { done: 1, of: 2 };
      drainWithProgress(steps(5));
    }
    drainWithProgress(outer());
    expect(output.at(-1)).toBe('1 of 2');
  });

  test('stays away while withProgress() draws its own', async () => {
    stepMs = 1;
    function* outer() {
      yield { done: 1, of: 2 };
      drainWithProgress(steps(5));
    }
    await withProgress(outer());
    expect(output).toEqual([]);
  });
});
