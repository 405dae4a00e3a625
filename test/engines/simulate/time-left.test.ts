/** The clock is simulated: it advances by a known time for each trial and each built system. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  machine,
  range,
  sample,
  sampleSteps,
  sweep,
  sweepSteps,
  system,
  withProgress,
} from '../../../src/index.js';
import { drain } from '../../../src/util/algorithms/drain-generator.js';

let now: number;
let warnings: string[];

beforeEach(() => {
  now = 0;
  warnings = [];
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.spyOn(console, 'warn').mockImplementation((text) => warnings.push(text));
});
afterEach(() => vi.restoreAllMocks());

/** Every trial ends in another state, so its outcomes are evaluated once for each trial. */
const roller = machine<{ face: number }, never>({
  state: () => ({ face: 0 }),
  start(_, node) {
    node.toss('die', 2 ** 30);
  },
  toss: {
    die(me, face) {
      me.face = face;
    },
  },
});

function buildTimed({ trialMs = 1, buildMs = 0, fails = 0 }) {
  now += buildMs;
  return system({
    nodes: 1,
    role: roller,
    outcomes: {
      even: ({ nodes }) => {
        now += trialMs;
        if (fails > 0) throw new Error(`failure ${fails}`);
        return (nodes[0]?.state.face ?? 0) % 2 === 0;
      },
    },
  });
}

/** Takes steps until the clock shows `ms`, and returns the last estimate. */
function estimateAt(ms: number, steps: Iterator<{ readonly secondsLeft?: number }, unknown>): number {
  let estimate: number | undefined;
  while (now < ms) {
    const step = steps.next();
    if (step.done) break;
    estimate = step.value.secondsLeft;
  }
  return estimate ?? Number.NaN;
}

describe('the time left', () => {
  test('is known after a second, however many trials remain', () => {
    expect(estimateAt(1000, sampleSteps(buildTimed({}), { trials: 5e8 })) / 5e5).toBeCloseTo(1);
  });

  test('is known after the first trial if that is slow', () => {
    const { value } = sampleSteps(buildTimed({ trialMs: 2000 }), { trials: 101 }).next();
    expect(value).toMatchObject({ done: 1, of: 101, secondsLeft: 200 });
  });

  test('includes the later stages that `precision` needs', () => {
    const trials = 0.25 * (1.96 / 1e-5) ** 2;
    const estimate = estimateAt(2000, sampleSteps(buildTimed({}), { precision: 1e-5 }));
    expect(estimate / (trials / 1000)).toBeCloseTo(1, 1);
  });

  test('accounts for the larger points that a sweep has not reached', () => {
    const steps = sweepSteps(buildTimed, { trialMs: [1, 2, 50] }, { trials: 1e6 });
    expect(estimateAt(3000, steps) / 53_000).toBeCloseTo(1);
  });

  test('is known when a quick point is followed by a very slow one', () => {
    const steps = sweepSteps(buildTimed, { trialMs: [0.001, 500] }, { trials: 2000 });
    expect(estimateAt(2000, steps) / 1000).toBeCloseTo(1, 1);
    expect(now).toBeLessThan(3000);
  });

  test('is known before all systems of a huge grid are built', () => {
    const steps = sweepSteps(buildTimed, { buildMs: 1, repeat: range(1, 100_000, 1) }, { trials: 1000 });
    expect(estimateAt(2000, steps) / 100_100).toBeCloseTo(1);
    expect(warnings).toEqual([
      expect.stringMatching(/sweep will take about 28 hours, or longer if later points/),
    ]);
  });

  test('does not count a pause', () => {
    const steps = sampleSteps(buildTimed({}), { trials: 1e6 });
    estimateAt(1000, steps);
    now += 3_600_000;
    expect(estimateAt(now + 100, steps) / 1000).toBeCloseTo(1);
  });
});

describe('estimating', () => {
  const listRates = (trialMs: number, buildMs: number) => {
    let built = 0;
    const build = () => ({ ...buildTimed({ trialMs, buildMs }), exact: { even: built++ / 10 } });
    return sweep(build, { repeat: range(1, 8, 1) }, { trials: 500 }).points;
  };

  test('changes neither the results nor the order in which systems are built', () => {
    expect(listRates(5, 150)).toEqual(listRates(0, 0));
  });

  test('does not change which error is reported', () => {
    expect(() => sweep(buildTimed, { fails: [0, 1, 2] }, { trials: 1000 })).toThrow('failure 1');
  });

  test('adds only a few percent to the time of a job', () => {
    sweep(buildTimed, { repeat: range(1, 20, 1) }, { trials: 500 });
    expect(now).toBeLessThan(1.05 * 20 * 500);
  });
});

describe('without a progress bar', () => {
  test('a job of more than five minutes warns once of the time that it needs', () => {
    estimateAt(5000, sampleSteps(buildTimed({ trialMs: 10 }), { trials: 1e6 }));
    expect(warnings).toEqual([
      expect.stringMatching(/^Warning: This sample will take about 3 hours\. To shorten/),
    ]);
  });

  test('a shorter job does not warn', () => {
    sample(buildTimed({ trialMs: 100 }), { trials: 2500 });
    expect(warnings).toEqual([]);
  });

  test('slow first trials cause no warning', () => {
    const slow = buildTimed({ trialMs: 0 });
    let calls = 0;
    const tick = (): boolean => {
      now += calls++ < 2 ? 2000 : 1;
      return true;
    };
    drain(sampleSteps({ ...slow, outcomes: { even: tick } }, { trials: 3000 }));
    expect(warnings).toEqual([]);
  });
});

test('withProgress() shows the time left instead of the warning', async () => {
  const lines: string[] = [];
  vi.spyOn(console, 'log').mockImplementation((line) => lines.push(line));
  await withProgress(sampleSteps(buildTimed({ trialMs: 60_000 }), { trials: 11 }));
  expect(lines[0]).toBe('1 of 11, about 10 minutes left');
  expect(warnings).toEqual([]);
});
