// @module-tag long
import { afterEach, expect, test, vi } from 'vitest';
import { CachePolicy } from '../../../../src/engines/state-space/cache-policy.js';
import {
  consistency,
  type FuzzOptions,
  fuzz,
  generals,
  machine,
  type Property,
  system,
  termination,
  totality,
} from '../../../../src/index.js';

afterEach(() => vi.restoreAllMocks());

type Vote = { type: 'Vote'; bit: number; notes: { round: number }[] };

/** It counts messages instead of senders, so an attack repeats a lie. Shrinking can also shorten the `notes` of that lie. */
const counting = system({
  nodes: 4,
  inputs: [0, 1, 0, 1],
  role: machine<{ counts: number[] }, Vote, number>({
    state: () => ({ counts: [0, 0] }),
    start: (_, node) =>
      node.toEveryone({ type: 'Vote', bit: node.input, notes: [{ round: 1 }, { round: 2 }] }),
    on: {
      Vote(me, { bit }, _, node) {
        if ((bit !== 0 && bit !== 1) || me.counts.includes(5)) return;
        me.counts[bit]! += 1;
        if (me.counts[bit] === 5) node.decide(bit);
      },
    },
  }),
});

test.each([5, 6])('the attack of seed %i does not depend on whether the search caches its steps', (seed) => {
  const attack = (isCaching: boolean) => {
    vi.spyOn(CachePolicy.prototype, 'isCaching', 'get').mockReturnValue(isCaching);
    return fuzz(counting, { properties: [consistency], faults: { byzantine: 1 }, seed }).properties[0]?.moves;
  };
  const cached = attack(true);
  expect(cached).not.toBeNull();
  expect(attack(false)).toEqual(cached);
});

test.each([{ byzantine: 1 }, { byzantine: 1, crash: 1, recover: 1 }, { crash: 2 }])(
  'with %j, built-in properties get the same verdicts as copies that are checked after every step',
  (faults) => {
    const options: FuzzOptions = { faults, timing: 'synchronous', values: [0, 1], limits: { steps: 2_000 } };
    const search = (properties: Property[]) => {
      const found = fuzz(generals({ nodes: 3, depth: 0, order: 1 }), { ...options, properties });
      return [found.runs, found.properties.map(({ verdict, foundAfter }) => [verdict, foundAfter])];
    };
    const properties = [consistency, termination, totality];
    const copies = properties.map((one): Property => ({ ...one, holds: (at, of) => one.holds(at, of) }));
    expect(search(properties)).toEqual(search(copies));
  },
);
