// @module-tag long
import { describe, expect, test } from 'vitest';
import { chooseByTier, runsReleaseTier } from '../../support/release-tier.js';
import { isLongAssignment } from '../shared/long-assignments.js';
import { compareVerdicts, listDesigns, shuffleMutants } from './audit.ts';
import { toScript } from './mutate.ts';
import { loadSubjects } from './subject.ts';

/** Their oracles enumerate every run. CI tries designs for these assignments in the tests of their chapters. */
const SLOW_ORACLES = ['broadcastInRounds', 'commitInRounds'];

const subjects = (await loadSubjects()).filter(
  ({ id, sample }) =>
    sample !== 0 && (runsReleaseTier || !(isLongAssignment(id) || SLOW_ORACLES.includes(id))),
);

describe.each(subjects)('the check $id and its oracle', (subject) => {
  const { sample, sampledDesigns, rivals = {}, known = {} } = subject;
  const designs = listDesigns(subject).filter(({ name }) => sampledDesigns?.includes(name) ?? true);

  test.each(chooseByTier({ ci: designs.slice(0, 1), release: designs }))(
    'pass the design $name',
    (design) => {
      const { outcome, explanation } = compareVerdicts(subject, design);
      expect(outcome, explanation).toBe('right');
    },
  );

  for (const [name, cell] of Object.entries(rivals))
    test(`refute the rival that ${name}`, { tags: ['release'] }, () => {
      const { outcome, explanation } = compareVerdicts(subject, { name, code: toScript(cell) });
      expect(outcome, explanation).toBe('wrong');
    });

  test('agree on a sample of mutants, some of which are wrong', () => {
    const count = sample === undefined ? Infinity : Math.ceil(sample * chooseByTier({ ci: 0.5, release: 1 }));
    const results = shuffleMutants(designs)
      .slice(0, count)
      .map((mutant) => compareVerdicts(subject, mutant));
    expect(results.filter(({ name, outcome }) => (outcome === 'disagreement') !== name in known)).toEqual([]);
    expect(results.map(({ outcome }) => outcome)).toContain('wrong');
  });
});
