/** `fuzz` finds planted bugs with default settings, and its counterexamples work in the other tools. */
// @module-tag long
import { expect, test } from 'vitest';
import { fuzz, play, replay, spaceTime } from '../../../src/index.js';
import { BUGGY, CORRECT } from '../models/planted-bugs.js';

/** `npm run bench -- fuzz` tries all bugs. These cover duplicates, restarts, tosses, FIFO channels and lies. */
const QUICK = [
  'Raft: vote-not-kept',
  'two-phase commit: counts-twice',
  'two-phase commit: silent-after-restart',
  'alternating bit: any-ack',
  'alternating bit: no-second-ack',
  'reliable broadcast: majority-echo',
  'leases: fence-not-kept',
];

test.each(BUGGY.filter(({ name }) => QUICK.includes(name)))(
  'finds the planted bug $name, with a counterexample that can be replayed and drawn',
  ({ system, options }) => {
    const { properties, stopped } = fuzz(system, { ...options, failFast: true });
    const { moves, run, faults } = properties.find(({ verdict }) => verdict === 'violated') ?? {};
    expect(['violated', 'decided']).toContain(stopped);
    if (!moves || !run || !faults) throw new Error('No counterexample was found.');
    expect(replay(system, moves, { faults })).toEqual(run);
    expect(play(system, { from: moves, faults }).run).toEqual(run);
    expect(() => spaceTime(run)).not.toThrow();
  },
);

test.each(CORRECT)(
  'finds no violation in the correct $name model, and covers all its handlers',
  ({ system, options }) => {
    const { properties, steps, stopped, coverage, warning } = fuzz(system, {
      ...options,
      limits: { steps: 10_000 },
    });
    expect(new Set(properties.map(({ verdict }) => verdict))).toEqual(new Set(['open']));
    expect([steps, stopped, coverage.neverRan, warning]).toEqual([10_000, 'steps', [], undefined]);
  },
);
