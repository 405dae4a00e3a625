// @module-tag long
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { consistency, decides, validity } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { referencePaxos, referencePaxosFaults } from '../../../src/experiments/paxos/reference-paxos.js';
import { exponential } from '../../../src/model/network.js';
import type { System } from '../../../src/model/system.js';
import { type Mutant, mutants } from '../../../src/protocols/paxos/reference-paxos.js';
import type { Estimate } from '../../../src/stats/confidence-interval.js';

/** Three competing leaders, with occasional long delays. */
const racing = (mutant: Mutant, acceptors: number): System =>
  referencePaxos({ leaders: 3, acceptors, mutant, loss: 0.1, delay: exponential(5) });

/** The same, but the first acceptor crashes and loses its volatile state. */
const crashing = (mutant: Mutant): System => ({
  ...racing(mutant, 3),
  faults: { crash: [{ node: 3, at: 15, recoverAfter: 0 }], byzantine: {} },
});

const countInconsistentRuns = (system: System, trials: number) => {
  const { consistency, violations } = sample(system, { trials, seed: 'race' });
  expect(violations).toBe(0);
  return trials - (consistency as Estimate).count;
};

describe('conflicting decisions', () => {
  // The first mutant fails in one run of three, and the last in one of ten thousand.
  test.each<[Mutant, number, number]>([
    ['literal-accept', 3, 2000],
    ['half-quorum', 4, 5000],
    ['first-last', 3, 50_000],
  ])(
    'occur with the deliberately broken variant %s, but not with correct Paxos',
    (mutant, acceptors, trials) => {
      expect(countInconsistentRuns(racing(mutant, acceptors), trials)).toBeGreaterThan(0);
      expect(countInconsistentRuns(racing('none', acceptors), trials)).toBe(0);
    },
  );

  test('occur if an acceptor forgets its promise in a crash, but not if it persists it', () => {
    expect(countInconsistentRuns(crashing('forget-promise'), 5000)).toBeGreaterThan(0);
    expect(countInconsistentRuns(crashing('none'), 5000)).toBe(0);
    expect(countInconsistentRuns(racing('forget-promise', 3), 5000)).toBe(0);
  });

  test('do not occur with the half-quorum variant and three acceptors, because its quorum is still a majority', () => {
    expect(countInconsistentRuns(racing('half-quorum', 3), 5000)).toBe(0);
  });
});

test('referencePaxos() gives leaders the lowest node IDs, and each leader a distinct round number starting at 1', () => {
  const { nodes, messages } = run(referencePaxos({ leaders: 2, acceptors: 4, loss: 0 }));
  expect(nodes).toBe(6);
  expect(messages.slice(0, 8).map(({ from, to, message }) => [from, to, message])).toEqual(
    [0, 1].flatMap((leader) =>
      [2, 3, 4, 5].map((acceptor) => [leader, acceptor, { type: 'Collect', round: leader + 1 }]),
    ),
  );
});

test('the decided value is the input of one of the leaders', () => {
  const paxos = referencePaxos({ leaders: 2, acceptors: 3 });
  const properties = [validity, consistency, decides(1), decides(2)];
  expect(explore(paxos, { properties }).properties.map(({ verdict }) => verdict)).toEqual([
    'holds',
    'holds',
    'found',
    'found',
  ]);
});

test('referencePaxosFaults() allows one acceptor crash and recovery for the forget-promise variant, and no faults otherwise', () => {
  for (const mutant of mutants) {
    expect(referencePaxosFaults(referencePaxos({ leaders: 3, acceptors: 2, mutant }))).toEqual(
      mutant === 'forget-promise' ? { crash: { nodes: [3, 4], atMost: 1 }, recover: 1 } : {},
    );
  }
});
