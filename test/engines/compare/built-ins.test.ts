import { expect, test } from 'vitest';
import { compare, experiments } from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

test.each(experiments.map((one) => [one.experiment, one] as const))(
  '%s can succeed, and cannot under total loss',
  (name, experiment) => {
    captureWarnings();
    const grid = {
      loss: [0, 1],
      ...(name === 'duel' && { leaders: 1 }),
      ...(name === 'gossip' && { nodes: 5 }),
    };
    const [reliable, silent] = compare(experiment, grid, { trials: 10 });
    expect(reliable!.success.rate).toBeGreaterThan(0);
    // Two-phase commit aborts, and half of the random orders equal the default.
    if (name !== 'commit')
      expect(silent!.success.rate).toBeLessThan(name === 'traitor-probability' ? 1 : 0.01);
    expect(silent!.success.count + silent!.unsafe.count + silent!.undecided.count).toBe(10);
  },
);
