/** Compares `explore` with a naive reference search on small random protocols. */
// @module-tag long

import { expect, test } from 'vitest';
import { buildEnd } from '../../../src/engines/properties/end-state.js';
import { type End, replay } from '../../../src/index.js';
import { the } from '../../figures/inspect-figure.js';
import { chooseByTier } from '../../support/release-tier.js';
import { exploreAsWritten } from './explore-as-written.js';
import { type Found, plainSearch } from './oracles/plain-search.js';
import { randomCase } from './random-protocols.js';

/** To run more cases: CASES=5000 npx vitest run against-plain. */
const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 40, release: 80 }));

test(`explore matches the reference search in states, transitions, depth and verdicts on ${CASES} random protocols`, () => {
  let large = 0;
  let decided = 0;
  let saved = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties, found } = randomCase(seed);
    const { verdicts, ...plain } = found;
    const result = exploreAsWritten(system, { faults, properties });
    const { states, outside, transitions, depth } = result;
    expect({ seed, states, outside, transitions, depth }).toEqual({ seed, ...plain });
    expect(
      result.properties.map(({ name, kind, verdict, steps }) => ({
        name,
        kind,
        steps,
        verdict: verdict === 'never' ? 'not found' : verdict,
      })),
    ).toEqual(verdicts);
    // Dropping dead events changes neither the verdicts nor the trace lengths.
    const shorter = exploreAsWritten(system, { faults, properties, reduce: { dropDead: true } });
    expect(shorter.properties.map(({ verdict, steps }) => [verdict, steps])).toEqual(
      result.properties.map(({ verdict, steps }) => [verdict, steps]),
    );
    expect(shorter.states).toBeLessThanOrEqual(states);
    if (shorter.states < states) saved += 1;
    // Each trace has the reported length, ends in a state that justifies the verdict, and can be replayed.
    for (const [i, { kind, run, moves, steps }] of result.properties.entries()) {
      if (run === null || moves === null) continue;
      decided += 1;
      expect(moves).toHaveLength(steps as number);
      expect(properties[i]?.holds(run.end)).toBe(kind === 'sometimes');
      expect(replay(system, moves)).toEqual(run);
    }
    if (states > 500) large += 1;
  }
  // Guard against trivial cases: many state spaces must be large, and many properties must have a trace.
  expect(large).toBeGreaterThan(CASES / 20);
  expect(decided).toBeGreaterThan(CASES / 4);
  expect(saved).toBeGreaterThan(CASES / 10);
});

test('explore matches the reference search under random constraints, with and without reductions', () => {
  let cut = 0;
  let shown = 0;
  // Reuse protocols that the previous test generated.
  const cases = Math.ceil(CASES / 4);
  for (let seed = 1; seed <= cases; seed++) {
    const { system, faults, properties } = randomCase(seed);
    const node = seed % system.nodes;
    const value = seed % 3;
    const within = ({ nodes }: End) => {
      const { state, decided, crashed } = the(nodes[node]);
      return seed % 2 === 0
        ? (state as { s: number } | null)?.s !== value
        : decided === undefined && !(crashed && value === 0);
    };
    const inside = ({ locals }: { locals: Parameters<typeof buildEnd>[1] }) =>
      within(buildEnd(system, locals));
    const plainly = plainSearch(system, faults, properties, Infinity, undefined, undefined, inside);
    const { verdicts, ...plain } = plainly as Found;
    const result = exploreAsWritten(system, { faults, properties, within });
    const { states, outside, transitions, depth } = result;
    expect({ seed, states, outside, transitions, depth }).toEqual({ seed, ...plain });
    const steps = verdicts.map((verdict) => verdict.steps);
    expect(result.properties.map((verdict) => verdict.steps)).toEqual(steps);
    for (const { moves, run } of result.properties) {
      if (moves === null) continue;
      shown += 1;
      expect(replay(system, moves)).toEqual(run);
    }
    if (result.stopped === 'outside') cut += 1;
    const fewer = exploreAsWritten(system, { faults, properties, within, reduce: { dropDead: true } });
    expect(fewer.properties.map((verdict) => verdict.steps)).toEqual(steps);
    const inOrder = exploreAsWritten(system, { faults, properties, within, reduce: { partialOrder: true } });
    const isFound = inOrder.properties.map(({ moves }) => moves !== null);
    expect({ seed, isFound }).toEqual({ seed, isFound: steps.map((one) => one !== null) });
  }
  expect(Math.min(cut, shown)).toBeGreaterThan(cases / 10);
});
