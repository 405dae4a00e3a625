import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fuzz } from '../../src/engines/fuzz/fuzz.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { broadcast, send } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';
import { freezeCanonical, freezeChanges } from '../../src/model/values/freeze-canonical.js';

/** Lists every object and array in a value, once for each place where it occurs. */
const listObjects = (value: unknown): object[] =>
  typeof value === 'object' && value !== null ? [value, ...Object.values(value).flatMap(listObjects)] : [];

type Entry = { clock: number; tags: number[] };
type State = {
  clock: number;
  empty: [];
  alsoEmpty: [];
  log: Entry[];
  last: unknown;
  heard: unknown;
  input: unknown;
};
type Gossip = { type: 'Gossip'; entries: Entry[]; last: unknown };

/** Its handler puts the same objects into several places of its state and of its messages, which come back to it. */
function createSharingSystem() {
  const calls = { all: 0, shared: 0 };
  const gossiper = role<State, Gossip>({
    start: ({ id }) => [
      { clock: id, empty: [], alsoEmpty: [], log: [], last: null, heard: null, input: null },
      broadcast({ type: 'Gossip', entries: [], last: null }),
    ],
    on: {
      Gossip: (me, gossip, from, { input }) => {
        const objects = listObjects([me, gossip, input]);
        calls.all += 1;
        if (new Set(objects).size < objects.length) calls.shared += 1;
        const clock = (me.clock * 31 + from + 7) % 1_000_003;
        const log = [...me.log.slice(-2), ...gossip.entries.slice(0, 1), { clock, tags: [] }];
        const next = { ...me, clock, log, last: me.log.at(-1) ?? null, heard: gossip.entries, input };
        return [
          next,
          send(from, {
            type: 'Gossip',
            entries: [...gossip.entries.slice(-1), ...me.log],
            last: me.log[0] ?? null,
          }),
        ];
      },
    },
  });
  const inputs = [{ list: [0] }, { list: [1] }, { list: [2] }];
  return {
    calls,
    target: system({ nodes: 3, role: gossiper, inputs, network: { duplication: 0.01 }, until: 100 }),
  };
}

test.each<[string, (target: ReturnType<typeof createSharingSystem>['target']) => unknown]>([
  ['sample', (target) => sample(target, { trials: 3 })],
  [
    'sample without duplication',
    (target) =>
      sample({ ...target, network: { ...target.network, duplication: 0 } }, { trials: 1, until: 400 }),
  ],
  ['fuzz', (target) => fuzz(target, { faults: { duplicate: 1000 }, limits: { steps: 12_000 } })],
])("under %s, a handler's arguments never contain two references to the same object", (_, engine) => {
  const { calls, target } = createSharingSystem();
  engine(target);
  expect(calls.all).toBeGreaterThan(2000);
  expect(calls.shared).toBe(0);
});

test('freezeChanges returns the frozen canonical value, whatever the previous value was', () => {
  const key = fc.constantFrom('a', 'b', '1', '__proto__', 'length');
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(0, -0, 1, '', null, false),
      fc.array(tie('value'), { maxLength: 2 }),
      fc.array(fc.tuple(key, tie('value')), { maxLength: 2 }).map(Object.fromEntries),
    ),
  }));
  fc.assert(
    fc.property(value, value, (next, earlier) => {
      const previous = freezeCanonical(earlier, 'previous');
      const frozen = freezeChanges(next, previous);
      expect(JSON.stringify(frozen)).toBe(JSON.stringify(freezeCanonical(next, 'next')));
      expect(listObjects(frozen).every(Object.isFrozen)).toBe(true);
      expect(freezeChanges(earlier, previous)).toBe(previous);
    }),
    { numRuns: 1000 },
  );
});
