// @module-tag long
import { expect, test } from 'vitest';
import { applyFaults, resolveFaults } from '../../../src/engines/state-space/fault-rules.js';
import { Behaviour } from '../../../src/engines/state-space/local-transitions.js';
import { StateSpace } from '../../../src/engines/state-space/successors.js';
import { plainSearch } from '../explore/oracles/plain-search.js';
import { randomCase } from '../explore/random-protocols.js';

const CASES = Number(process.env.CASES ?? 30);

test.each(['grouped', 'sorted', 'age'] as const)(
  'states and transitions match the reference search with the move order %s',
  (order) => {
    let compared = 0;
    for (let seed = 0; seed < CASES; seed++) {
      const { system, faults } = randomCase(seed);
      const expected = plainSearch(system, faults, [], 1000);
      if (expected === null) continue;
      const rules = resolveFaults(faults, system);
      const space = new StateSpace(new Behaviour(applyFaults(system, rules)), rules, { order });
      const states = new Map([[space.key(space.initial()), space.initial()]]);
      let transitions = 0;
      for (const state of states.values()) {
        for (const move of space.moves(state)) {
          const next = space.apply(state, move);
          states.set(space.key(next), next);
          transitions++;
        }
      }
      expect([seed, states.size, transitions]).toEqual([seed, expected.states, expected.transitions]);
      compared++;
    }
    expect(compared).toBeGreaterThan(CASES / 3);
  },
);
