// @module-tag long
/** Who may fail, and the range of a measure, against a brute force on generated protocols. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compare, fuzz, run, survivorAgreement, tolerance } from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { captureWarnings } from '../compare/protocols.js';
import { bruteForceRanges, buildTwins, listAllowedSets, restrictedCases } from './brute-force-adversary.js';

const QUESTION = { properties: [survivorAgreement], values: [0, 1] };
const EFFORT = { trials: 5, workers: 1 };

test('a protocol in rounds gets the verdict and the ranges of the brute force, and a run that attains each', () => {
  captureWarnings();
  const meet = requireCases(
    'broken',
    'safe',
    'safe only by its lists',
    'partly chosen',
    'traitors',
    'crashed',
  );
  fc.assert(
    fc.property(restrictedCases, (traits) => {
      const { nodes, conduct, most, faulty } = traits;
      const expected = bruteForceRanges(traits);
      const isBroken = expected.dissenters.highest > 0;
      const protocol = buildTwins(traits).rounds;

      const size = tolerance(() => protocol, { nodes, [conduct]: most }, QUESTION)[0]!;
      expect(size.verdict === 'violated').toBe(isBroken);
      const row = compare(protocol, { [conduct]: most }, { ...QUESTION, ...EFFORT })[0]!;
      expect(row.success.rate).toBe(isBroken ? 0 : 1);
      for (const name of ['weight', 'dissenters'] as const) {
        expect(row[name]).toMatchObject(expected[name]);
        expect(row[name]!.exhaustive).toBeUndefined();
        for (const end of ['lowest', 'highest'] as const)
          expect(protocol.measures[name]!(run(row, { [end]: name }).end)).toBe(expected[name][end]);
      }

      meet(isBroken ? 'broken' : 'safe');
      meet(conduct);
      meet('partly chosen', faulty.length > 0 && faulty.length < most);
      const unrestricted = bruteForceRanges({ ...traits, loyal: [], faulty: [] });
      meet('safe only by its lists', !isBroken && unrestricted.dissenters.highest > 0);
    }),
    { numRuns: chooseByTier({ ci: 40, release: 200 }) },
  );
});

test('its twin as a machine gets the same ranges without loss, and only allowed nodes fail at any loss rate', () => {
  captureWarnings();
  const meet = requireCases('broken', 'safe', 'traitors', 'crashed');
  fc.assert(
    fc.property(restrictedCases, (traits) => {
      const { conduct, most } = traits;
      const expected = bruteForceRanges(traits);
      const protocol = buildTwins(traits).machine;
      const options = { ...QUESTION, ...EFFORT, plans: 8, limits: { steps: 20_000 } };
      const rows = compare(protocol, { [conduct]: most, loss: [0, 0.2] }, options);
      const row = rows[0]!;
      expect(row.success.rate).toBe(expected.dissenters.highest > 0 ? 0 : 1);
      expect(row.weight).toMatchObject(expected.weight);
      expect(row.dissenters).toMatchObject(expected.dissenters);
      expect(row.weight!.exhaustive).toBe(conduct === 'traitors' ? false : undefined);
      expect(rows[1]!.weight!.highest).toBeUndefined();

      for (const { end } of [...rows.map((one) => run(one, { trial: 0 })), run(row, { highest: 'weight' })]) {
        const failed = end.nodes.flatMap((node, id) => (node.byzantine || node.crashed ? id : []));
        const allowed = listAllowedSets(traits);
        if (conduct === 'traitors') expect(allowed).toContainEqual(failed);
        else expect(allowed.some((set) => failed.every((id) => set.includes(id)))).toBe(true);
      }
      meet(row.success.rate === 0 ? 'broken' : 'safe');
      meet(conduct);
    }),
    { numRuns: chooseByTier({ ci: 8, release: 40 }) },
  );
});

test('fuzz finds an attack on the twin exactly where the brute force does', () => {
  captureWarnings();
  const meet = requireCases('broken', 'safe');
  fc.assert(
    fc.property(restrictedCases, (traits) => {
      const { conduct, most } = traits;
      const faults = conduct === 'traitors' ? { byzantine: most } : { crash: most };
      const options = {
        ...QUESTION,
        faults,
        timing: 'synchronous',
        limits: { steps: 20_000 },
        failFast: true,
      } as const;
      const { verdict } = fuzz(buildTwins(traits).machine, options).properties[0]!;
      expect(verdict).toBe(bruteForceRanges(traits).dissenters.highest > 0 ? 'violated' : 'open');
      meet(verdict === 'violated' ? 'broken' : 'safe');
    }),
    { numRuns: chooseByTier({ ci: 15, release: 100 }) },
  );
});
