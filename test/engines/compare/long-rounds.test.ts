// @module-tag long
import { expect, test } from 'vitest';
import { setUp } from '../../../src/engines/trials/set-up.js';
import { resolveSettings } from '../../../src/engines/trials/settings.js';
import { TrialRunner } from '../../../src/engines/trials/trials.js';
import { compare, run, system, termination } from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { waiting } from '../models/waiting.js';

const OPTIONS = { trials: 1, properties: [termination], workers: 1 };

/** Has 104,020 events. */
const large = () => system({ nodes: 20, role: waiting(260) });

test('run reaches the last round after more than 100,000 events, unless the user limits them', () => {
  expect(run(large()).finished).toBe(true);
  expect(run(large(), { limits: { events: 1_000 } }).finished).toBe(false);
});

test('compare counts a decision after more than 100,000 events as a success', { tags: ['release'] }, () => {
  const [row] = compare({ large }, { loss: [0] }, { ...OPTIONS, values: 'fixed' });
  expect(row?.success.rate).toBe(1);
});

// A whole call of `compare` would first run thousands of such trials to choose the traitors.
test('a trial of compare reaches the last round while a traitor lies', () => {
  const inputs = [0, 1, 0, 1];
  const slow = system({ nodes: 4, role: waiting(2_000), inputs });
  const setup = setUp(slow, resolveSettings(OPTIONS), { hasTraitors: true, variesInputs: true });
  const runner = new TrialRunner(setup, 0, () => {}, true);
  for (const trial of [0, ...addForRelease(1, 2)]) {
    const { ending, verdict } = runner.runTrial({ kind: 'random', cast: { traitors: [3], inputs } }, trial);
    expect([ending, verdict.success]).toEqual(['rest', true]);
  }
});
