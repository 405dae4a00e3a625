/** A step cache that casts and loss rates share gives the same trials as a cache for each. */
// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { buildSystem } from '../../../src/engines/builders/build-system.js';
import type { ComparedProtocol } from '../../../src/engines/builders/grid.js';
import type { Cast } from '../../../src/engines/fuzz/timed/arena.js';
import { StepCache } from '../../../src/engines/simulate/step-cache.js';
import { deferCache, type GetCache, shareCache } from '../../../src/engines/trials/known-steps.js';
import { type Setup, setUp } from '../../../src/engines/trials/set-up.js';
import { resolveSettings } from '../../../src/engines/trials/settings.js';
import { TrialRunner } from '../../../src/engines/trials/trials.js';
import { experiments } from '../../../src/experiments/registry.js';
import {
  compare,
  decide,
  oralMessages,
  paxos,
  phaseKing,
  role,
  send,
  setTimer,
  snapshot,
  system,
} from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { SEED } from '../../support/seed.js';
import { Draw } from '../draw.js';
import { drawBothStyles } from '../random-machines.js';
import { systems } from '../random-systems.js';

const CASES = chooseByTier({ ci: 6, release: 60 });
const settings = resolveSettings({ values: 'fixed', limits: { events: 200 } });

const setUpRates = (protocol: ComparedProtocol): Setup[] =>
  [0, 0.2, 0.5].map((loss) =>
    setUp(buildSystem(protocol, { loss }).system, settings, { hasTraitors: false, variesInputs: false }),
  );

const share = (setups: readonly Setup[]) => shareCache(setups[0]!, setups);

/** The simulations take turns, so that each finds the cache as another has left it. */
function expectSameTrials(setups: readonly Setup[], casts: readonly Cast[], getCache = share(setups)): void {
  const createRunner = (setup: Setup, get?: GetCache) =>
    new TrialRunner(setup, 1, () => {}, false, { getCache: get });
  const pairs = setups.map((setup) => [
    createRunner(setup, getCache),
    createRunner(setup, () => new StepCache(setup.system)),
  ]);
  for (let trial = 0; trial < 4; trial++)
    for (const cast of casts)
      for (const pair of pairs) {
        const [shared, separate] = pair.map((runner) => runner.runTrial({ kind: 'silent', cast }, trial));
        expect(shared).toEqual(separate);
      }
}

const CASTS: Cast[] = [
  { traitors: [], inputs: [0, 0, 0] },
  { traitors: [], inputs: [1, 0, 1] },
  { traitors: [0], inputs: [1, 0, 1] },
  { traitors: [2], inputs: [1, 1, 0] },
];

test('generated machines and roles have the same trials, also when the cache fills up', () => {
  const meet = requireCases('retired', 'kept');
  for (let i = 0; i < CASES; i++) {
    const styles = drawBothStyles(new Draw(`${SEED} ${i}`), { fuel: 4, modulus: 5 });
    for (const drawn of Object.values(styles)) {
      const setups = setUpRates(system({ nodes: 3, role: drawn, inputs: [0, 0, 0] }));
      const cache = new StepCache(setups[0]!.system, i % 2 === 0 ? 300 : undefined);
      expectSameTrials(setups, CASTS, () => cache);
      meet(cache.isRetired ? 'retired' : 'kept');
    }
  }
});

test('generated roles that are built from the loss rate have the same trials', () => {
  for (let i = 0; i < CASES / 4; i++) {
    const build = ({ loss }: { loss: number }) => {
      const styles = drawBothStyles(new Draw(`${SEED} ${i}`), { fuel: 4, modulus: 3 + 10 * loss });
      return system({ nodes: 3, role: styles.role, inputs: [0, 0, 0] });
    };
    expectSameTrials(setUpRates(build), CASTS);
  }
});

test('generated systems with crashes, traitors and faulty networks have the same trials', () => {
  fc.assert(
    fc.property(systems(), (drawn) => {
      const setups = setUpRates({ ...drawn, network: { ...drawn.network, loss: 0 } });
      const assignments = [drawn.inputs, drawn.inputs.map((bit) => 1 - Number(bit))];
      expect(share(setups)).toBeDefined();
      expectSameTrials(
        setups,
        assignments.map((inputs) => ({ traitors: [], inputs })),
      );
    }),
    { numRuns: CASES },
  );
});

test.each(experiments.map((one) => [one.experiment, one] as const))(
  '%s has the same trials',
  (_, experiment) => {
    const setups = setUpRates(experiment);
    expectSameTrials(setups, [{ traitors: [], inputs: setups[0]!.system.inputs }]);
  },
);

/** Node 0 greets the others. A node that hears nothing decides what `fallBack` says, so that no state reveals it earlier. */
const createListener = (fallBack: (input: number) => number) =>
  role<{ heard: boolean }, { type: 'Hello' }, number>({
    start: ({ id }) => [
      { heard: false },
      setTimer('end', 5),
      ...(id === 0 ? [0, 1, 2].map((to) => send(to, { type: 'Hello' as const })) : []),
    ],
    on: { Hello: () => ({ heard: true }) },
    timer: { end: (me, { input }) => [me, decide(me.heard ? 0 : fallBack(input))] },
  });

test('a handler may read its input for the first time in its last step', () => {
  expectSameTrials(
    setUpRates(system({ nodes: 3, role: createListener((input) => input), inputs: [0, 0, 0] })),
    CASTS,
  );
});

test('a handler may read the loss rate only after a message is lost', () => {
  const build = (point: { loss: number }) =>
    system({ nodes: 3, role: createListener(() => Number(point.loss === 1)), inputs: [0, 1, 1] });
  const rows = compare(build, { loss: [0, 0.5, 1] }, { trials: 20, values: 'fixed', workers: 1 });
  expect(rows.map(({ unsafe }) => unsafe.rate)).toEqual([0, 0, 1]);
});

test('the loss rates of a built-in protocol share a cache, unless its roles may depend on the rate', () => {
  for (const protocol of [
    phaseKing,
    oralMessages,
    paxos({ rounds: 2 }),
    ({ loss }: { loss: number }) => paxos({ loss }),
  ])
    expect(share(setUpRates(protocol))).toBeDefined();
  for (const protocol of [
    snapshot,
    phaseKing({ traitors: 1 }),
    ({ loss }: { loss: number }) => paxos({ loss, rounds: 1 + 10 * loss }),
  ])
    expect(share(setUpRates(protocol))).toBeUndefined();
});

test('a role of the user’s in a copy of a built-in system is still checked', () => {
  const old = phaseKing({ nodes: 5 });
  let calls = 0;
  const impure = role<{ calls: number }, never, number>({ start: () => ({ calls: calls++ }) });
  const roles = [...old.roles.slice(0, 4), impure];
  const cache = deferCache({ system: { ...old, roles } } as unknown as Setup)();
  expect(() => cache.fill(4, cache.unstarted(4), cache.event(4, { event: 'start' }))).toThrow(
    'returned a different result',
  );
});
