/** On small generated protocols, `fuzz` agrees with an exhaustive search under the same faults. */
// @module-tag long
import { expect, test } from 'vitest';
import { eventually, explore, fuzz, possibleMoves, replay } from '../../../src/index.js';
import { requireCases } from '../../support/require-cases.js';
import { randomCase } from '../explore/random-protocols.js';

const SEEDS = Array.from({ length: Number(process.env.CASES ?? 20) }, (_, seed) => seed);

test('fuzz finds a trace exactly when explore does, at most twice as long as the shortest, on random protocols', () => {
  const meet = requireCases('a trace', 'no trace');
  for (const seed of SEEDS) {
    const { system, faults, properties } = randomCase(seed);
    if (properties.length === 0) {
      expect(fuzz(system, { faults, limits: { steps: 300 } }).properties).toEqual([]);
      continue;
    }
    const exact = explore(system, { properties, faults }).properties;
    const random = fuzz(system, { properties, faults, seed, limits: { steps: 10_000 } }).properties;
    for (const [i, { verdict, moves, run }] of random.entries()) {
      expect(verdict, `seed ${seed}`).toBe(exact[i]?.moves ? exact[i].verdict : 'open');
      meet(moves === null ? 'no trace' : 'a trace');
      if (moves === null) continue;
      expect(moves.length, `seed ${seed}`).toBeLessThanOrEqual(2 * (exact[i]?.steps as number));
      expect(replay(system, moves), `seed ${seed}`).toEqual(run);
      // This throws if the moves exceed the budget.
      possibleMoves(system, moves, { faults });
    }
  }
});

test('a liveness counterexample that ends in quiescence is confirmed by explore, on random protocols', () => {
  const meet = requireCases('quiescence');
  const properties = [
    eventually('someone decides', ({ nodes }) => nodes.some((node) => node.decided !== undefined)),
  ];
  for (const seed of SEEDS) {
    const { system, faults } = randomCase(seed);
    const options = { properties, faults, seed, limits: { steps: 3_000 }, bound: { steps: 200 } };
    const [random] = fuzz(system, options).properties;
    expect(random?.verdict, `seed ${seed}`).toBe(random?.moves ? 'violated' : 'open');
    if (!random?.moves) continue;
    const next = possibleMoves(system, random.moves, { faults });
    const decisions = random.run?.events.filter(({ decided }) => decided !== undefined);
    expect(decisions, `seed ${seed}`).toEqual([]);
    if (random.cycle !== 0) continue;
    meet('quiescence');
    const steps = next.filter(({ move }) => move !== 'crash' && move !== 'recover');
    expect(steps, `seed ${seed}`).toEqual([]);
    expect(explore(system, { properties, faults }).properties[0]?.verdict, `seed ${seed}`).toBe('violated');
  }
});
