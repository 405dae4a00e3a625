import { expect, test } from 'vitest';
import { CachePolicy } from '../../src/engines/state-space/cache-policy.js';

const STEPS_PER_RUN = 100;

/** Records runs until the policy switches, and returns their steps. Returns null if it does not switch. */
function countStepsUntilSwitch(policy: CachePolicy, missRate: number, msPerMiss = 0): number | null {
  const { isCaching } = policy;
  const misses = missRate * STEPS_PER_RUN;
  for (let steps = STEPS_PER_RUN; steps <= 1_000_000; steps += STEPS_PER_RUN) {
    policy.record(STEPS_PER_RUN, misses, misses * msPerMiss);
    if (policy.isCaching !== isCaching) return steps;
  }
  return null;
}

test('keeps caching while the miss rate is below the limit', () => {
  expect(countStepsUntilSwitch(new CachePolicy(0.25), 0.2)).toBeNull();
});

test('pauses caching if the miss rate stays above the limit', () => {
  expect(countStepsUntilSwitch(new CachePolicy(0.25), 0.3)).not.toBeNull();
});

test('keeps caching if handlers are slow, whatever the miss rate', () => {
  expect(countStepsUntilSwitch(new CachePolicy(0.25), 1, 1)).toBeNull();
});

test('resumes caching after a pause, and makes the next pause longer', () => {
  const policy = new CachePolicy(0.25);
  const measurePause = (): number => {
    countStepsUntilSwitch(policy, 1);
    return countStepsUntilSwitch(policy, 1) ?? Number.NaN;
  };
  const first = measurePause();
  expect(measurePause()).toBeGreaterThan(first);
});
