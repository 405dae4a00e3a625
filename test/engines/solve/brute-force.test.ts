// @module-tag long
import { expect, test } from 'vitest';
import { solve } from '../../../src/engines/solve/solve.js';
import type { System } from '../../../src/model/system.js';
import { chooseByTier } from '../../support/release-tier.js';
import { allRuns, denominator, type Leaf, probabilityOf, type Twentieths } from './brute-force-oracle.js';
import { randomSystem } from './random-systems.js';

/**
 * The maximum number of messages or tosses in a run. Polynomials of this degree that agree at more points are equal.
 */
const SCALE = 16;
const FEWEST_RUNS = 4;
const MOST_RUNS = 1500;
const SYSTEMS = chooseByTier({ ci: 20, release: 40 });

const UNKNOWN = 0.25;

/** The loss rate of each link, in twentieths, for a given value of the unknown. */
const lossAt =
  ({ network: { loss } }: System, twentieths: number): Twentieths =>
  (from, to) => {
    const rate = typeof loss === 'number' ? loss : (loss[from]?.[to] as number);
    return rate === UNKNOWN ? twentieths : Math.round(20 * rate);
  };

const hasUnknown = ({ network: { loss } }: System) =>
  typeof loss === 'number' ||
  loss.some((row, from) => row.some((rate, to) => rate === UNKNOWN && to !== from));

/** Whether the enumerated runs are complete, and neither too few nor too long. */
function isUsable(system: System, leaves: readonly Leaf[] | null): leaves is readonly Leaf[] {
  if (leaves === null || leaves.length < FEWEST_RUNS) return false;
  if (leaves.some(({ messages, coins, dice }) => messages.length > SCALE || coins + dice > SCALE))
    return false;
  return [3, 17].every(
    (twentieths) => probabilityOf(leaves, lossAt(system, twentieths), SCALE) === denominator(SCALE),
  );
}

test('solve matches a brute-force sum over all runs on random protocols with tosses, crashes and partitions', () => {
  const seen = { systems: 0, runs: 0, tosses: 0, crashes: 0, partitions: 0, links: 0, degrees: 0 };
  for (let seed = 0; seen.systems < SYSTEMS; seed++) {
    const system = randomSystem(seed);
    const leaves = allRuns(system, MOST_RUNS);
    if (!isUsable(system, leaves)) continue;
    const { outcomes, complete } = solve(system, hasUnknown(system) ? { unknowns: [`loss ${UNKNOWN}`] } : {});
    expect(complete, `seed ${seed}`).toBe(true);
    for (let twentieths = 0; twentieths <= SCALE; twentieths++) {
      for (const [name, { at }] of Object.entries(outcomes)) {
        const holding = leaves.filter((leaf) => leaf.outcomes.includes(name));
        const { numerator, denominator: below } = at(hasUnknown(system) ? twentieths / 20 : {});
        expect(numerator * denominator(SCALE), `seed ${seed}: ${name} at ${twentieths}/20`).toBe(
          probabilityOf(holding, lossAt(system, twentieths), SCALE) * below,
        );
      }
    }
    const degrees = Object.values(outcomes).map(({ degree }) => degree);
    expect(Math.max(...degrees)).toBeLessThanOrEqual(SCALE);
    seen.systems++;
    seen.runs += leaves.length;
    seen.tosses += leaves.some(({ coins, dice }) => coins + dice > 0) ? 1 : 0;
    seen.crashes += system.faults.crash.length > 0 ? 1 : 0;
    seen.partitions += system.network.partitions.length;
    seen.links += typeof system.network.loss === 'number' ? 0 : 1;
    seen.degrees += Math.max(...degrees) > 3 ? 1 : 0;
  }
  // Guard against trivial cases.
  expect(seen.runs).toBeGreaterThan(chooseByTier({ ci: 1250, release: 2500 }));
  for (const many of [seen.tosses, seen.crashes, seen.partitions, seen.links, seen.degrees]) {
    expect(many).toBeGreaterThan(SYSTEMS / 8);
  }
});
