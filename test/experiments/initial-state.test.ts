import { expect, test } from 'vitest';
import { experiments } from '../../src/experiments/registry.js';
import type { End } from '../../src/model/system.js';

// `explore` asks in every state, the first one included.
test.each(experiments.map((one) => [one.experiment, one] as const))(
  '%s: each outcome can be asked for before anybody has started',
  (_, experiment) => {
    const { nodes, outcomes } = experiment();
    const end = {
      nodes: Array.from({ length: nodes }, () => ({
        state: null,
        decided: undefined,
        decisions: [],
        crashed: false,
        byzantine: false,
      })),
    } as End;
    for (const holds of Object.values(outcomes)) expect(typeof holds(end)).toBe('boolean');
  },
);
