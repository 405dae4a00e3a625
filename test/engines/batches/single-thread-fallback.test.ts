/** The number of workers never changes a count: what cannot be copied exactly runs on one thread, with a warning. */
// @module-tag long
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  decide,
  type End,
  measure,
  role,
  sample,
  sampleSteps,
  sweep,
  system,
  toss,
} from '../../../dist/index.js';
import { sampleInParallel, sweepInParallel } from '../../../dist/parallel.node.js';
import { requireCases } from '../../support/require-cases.js';
import { buildClosure, REFUSED, removeGlobals, shapeChains } from './random-closures.js';
import { waitForWorkers } from './wait-for-workers.js';

let warnings: string[];
const onWarning = (text: string) => void warnings.push(text);
beforeEach(() => {
  warnings = [];
  vi.spyOn(console, 'warn').mockImplementation(onWarning);
});
afterEach(() => {
  vi.restoreAllMocks();
  removeGlobals();
});

/** Throws a die, which is high with probability 1 - threshold / 6. */
const dice = (threshold: () => number) =>
  system({
    nodes: 1,
    role: role<null, never>({
      start: () => [null, toss('die', 6)],
      toss: { die: (me, face) => [me, decide(face >= threshold())] },
    }),
    outcomes: { high: ({ nodes }: End) => nodes[0]?.decided === true },
  });

test('sample gives equal counts with one and two workers for protocols that use randomly generated closures', () => {
  const meet = requireCases('two workers', 'the fallback');
  const batches = waitForWorkers();
  fc.assert(
    fc.property(shapeChains, fc.integer({ min: 1, max: 5 }), (shapes, threshold) => {
      const protocol = dice(buildClosure(shapes, threshold));
      const before = batches.answered;
      const { warning = '', ...two } = sample(protocol, { trials: 2_000, workers: 2 });
      expect(two).toEqual(sample(protocol, { trials: 2_000 }));
      expect(two.high.rate).toBeCloseTo(1 - threshold / 6, 1);
      // The serializer must be right without the help of the audit.
      expect(warning).not.toContain('discarded');
      meet('two workers', warning === '');
      meet('the fallback', warning !== '');
      if (warning === '') expect(batches.answered).toBeGreaterThan(before);
    }),
    { numRuns: 15 },
  );
});

test('sample, sweep and measure fall back to one thread with one warning that names the unserializable variable', async () => {
  const protocol = dice(buildClosure([REFUSED.getter], 3));
  const build = () => protocol;
  const warning = expect.stringMatching(/^Running on one thread: .*'held.q' .* is a getter/);
  const options = { precision: 0.02, workers: 2 };
  const { high } = sample(
    dice(() => 3),
    { precision: 0.02 },
  );
  const points = [{ sample: { high } }];
  expect(sample(protocol, options)).toMatchObject({ high, warning });
  expect(sweep(build, {}, options)).toMatchObject({ points, warning });
  expect(await sampleInParallel(protocol, {}, { ...options, onWarning })).toMatchObject({ high, warning });
  expect(await sweepInParallel(build, {}, { ...options, onWarning })).toMatchObject({ points, warning });
  expect(measure(protocol, { one: () => 1 }, { workers: 2 }).one.trials).toBe(1000);
  expect(await sampleInParallel(protocol, {}, { ...options, workers: 1, onWarning })).toMatchObject({ high });
  expect(warnings).toEqual(Array(5).fill(warning));
});

test('sampling falls back to one thread if a write to a frozen object throws only in the workers (strict mode)', async () => {
  waitForWorkers();
  const protocol = dice(
    buildClosure(
      [
        [
          'const held = (o) => { const alias = o; alias.q = 0; return o.q; };',
          'held(Object.freeze({ q: VALUE }))',
        ],
      ],
      3,
    ),
  );
  const options = { trials: 2_000, workers: 2 };
  const { high } = sample(protocol, { trials: options.trials });
  const warning = expect.stringMatching(
    /a worker threw an error that this thread could not reproduce .*'q'/s,
  );
  expect(sample(protocol, options)).toMatchObject({ high, warning });
  expect(await sampleInParallel(protocol, {}, { ...options, onWarning })).toMatchObject({ high, warning });
});

test('a measure function that indirectly mutates a captured array sees every trial once, in order, with a warning', () => {
  waitForWorkers();
  const seen: number[] = [];
  const append = (list: number[], trial: number) => list.push(trial);
  measure(
    dice(() => 3),
    { n: ({ trial }) => append(seen, trial as number) },
    { trials: 2_000, workers: 2 },
  );
  expect(seen).toEqual([...Array(2_000).keys()]);
  expect(warnings).toEqual([expect.stringMatching(/'seen' .* was modified/)]);
});

test('a paused sample resumes with its own protocol after another sample has used the workers', () => {
  const batches = waitForWorkers();
  const options = { trials: 2_000, workers: 2 };
  const steps = sampleSteps(
    dice(() => 3),
    options,
  );
  let step = steps.next();
  while (!step.done && step.value.done < 500) step = steps.next();
  expect(step.done).toBe(false);
  expect(batches.answered).toBeGreaterThan(0);
  sample(
    dice(() => 0),
    options,
  );
  const before = batches.answered;
  while (!step.done) step = steps.next();
  expect(batches.answered).toBeGreaterThan(before);
  expect(step.value).toEqual(
    sample(
      dice(() => 3),
      { trials: options.trials },
    ),
  );
});
