/*
 * Combines the reductions: dead events, symmetry and partial order. No combination changes a verdict, and only
 * partial order may change a trace length. The oracles are an unreduced search, and one that enumerates dead events
 * and node permutations explicitly.
 */
// @module-tag long

import { describe, expect, test } from 'vitest';
import { BreadthFirstSearch } from '../../../../dist/engines/explore/breadth-first-search.js';
import { planReductions } from '../../../../dist/engines/explore/reduction/plan-reductions.js';
import {
  SearchWorkers,
  SingleThreadRequired,
} from '../../../../dist/engines/explore/workers/parallel-search.js';
import { resolveFaults } from '../../../../dist/engines/state-space/fault-rules.js';
import { Behaviour } from '../../../../dist/engines/state-space/local-transitions.js';
// Worker threads run the built library: see workers/parallel-search.test.ts.
import * as built from '../../../../dist/index.js';
import { decisionsIn } from '../../../../src/engines/properties/properties.js';
import {
  always,
  consistency,
  type ExploreOptions,
  explore,
  type Move,
  type Mutant,
  type Property,
  type ReduceOptions,
  referencePaxos,
  referencePaxosFaults,
  replay,
  type System,
  sometimes,
} from '../../../../src/index.js';
import { chooseByTier } from '../../../support/release-tier.js';
import { exploreAsWritten } from '../explore-as-written.js';
import { plainDead } from '../oracles/plain-dead-events.js';
import {
  type Faults,
  type Found,
  type Property as PlainProperty,
  plainSearch,
} from '../oracles/plain-search.js';
import { orbits, type Renamer } from '../oracles/symmetry-orbits.js';
import { randomCase } from '../random-protocols.js';
import { randomSymmetricCase } from '../symmetry/random-symmetric-protocols.js';
import { withWorkers } from '../workers/with-workers.js';

/** To run more cases: CASES=1000 npx vitest run combined. */
const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 5, release: 10 }));

/** Combinations with symmetry. `reductions.test.ts` and `symmetry.test.ts` cover the others. */
const COMBINATIONS: readonly Required<ReduceOptions>[] = [
  { dropDead: true, symmetry: true, partialOrder: false },
  { dropDead: false, symmetry: true, partialOrder: true },
  { dropDead: true, symmetry: true, partialOrder: true },
];

/** Properties of decisions that are symmetric in the nodes, and whose verdict no later step can undo. */
const onDecisions: readonly Property[] = [
  always('one value at most', (end) => decisionsIn(end).length < 2),
  sometimes('someone decides 0', (end) => decisionsIn(end).includes(0)),
  sometimes('everyone decides', ({ nodes }) => nodes.every(({ decisions }) => decisions.length > 0)),
].map((property) => ({ ...property, sees: 'decisions' as const }));
/** A property without a witness, which forces a complete search. */
const never = sometimes('never', () => false);

/** Checks that a run stays within the fault budgets. */
function expectWithin(
  { lose = 0, duplicate = 0, crash = 0, recover = 0 }: Faults,
  moves: readonly Move[],
): void {
  const count = (kind: Move['move']) => moves.filter(({ move }) => move === kind).length;
  if (lose !== 'any') expect(count('lose')).toBeLessThanOrEqual(lose);
  expect(count('duplicate')).toBeLessThanOrEqual(duplicate);
  expect(count('recover')).toBeLessThanOrEqual(recover);
  expect(count('crash')).toBeLessThanOrEqual(typeof crash === 'number' ? crash : crash.atMost);
  for (const one of moves) {
    if (one.move === 'crash' && typeof crash !== 'number') expect(crash.nodes).toContain(one.node);
  }
}

/** Checks that `explore` matches the reference verdicts and that its traces replay. Returns the state count. */
function expectSame(
  system: System,
  options: { faults: Faults; properties: readonly Property[]; reduce: Required<ReduceOptions> },
  { verdicts }: Pick<Found, 'verdicts'>,
): number {
  const { faults, properties, reduce } = options;
  const result = exploreAsWritten(system, options);
  const expected = new Map(verdicts.map((one) => [one.name, one]));
  for (const [k, { name, kind, verdict, steps, moves, run }] of result.properties.entries()) {
    const wanted = expected.get(name);
    expect({ reduce, name, verdict: verdict === 'never' ? 'not found' : verdict }).toEqual({
      reduce,
      name,
      verdict: wanted?.verdict,
    });
    if (!reduce.partialOrder) expect({ reduce, name, steps }).toEqual({ reduce, name, steps: wanted?.steps });
    if (steps === null) {
      expect(moves).toBeNull();
      continue;
    }
    // The trace may be longer than the shortest one, but not shorter.
    expect(steps).toBeGreaterThanOrEqual(wanted?.steps as number);
    expect(moves).toHaveLength(steps);
    const again = replay(system, moves ?? []);
    expect(again).toEqual(run);
    expectWithin(faults, moves ?? []);
    expect(properties[k]?.holds(again.end, system)).toBe(kind === 'sometimes');
  }
  return result.states;
}

test(`no combination of reductions changes a verdict on ${CASES} random protocols`, () => {
  const fewer = new Map<string, number>();
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, properties: generated } = randomSymmetricCase(seed);
    const allProperties = [...generated, ...onDecisions, never];
    const found = plainSearch(system, faults, allProperties as PlainProperty[]) as Found;
    for (const properties of [
      [...generated, never],
      [...onDecisions, { ...never, sees: 'decisions' as const }],
    ]) {
      for (const reduce of COMBINATIONS) {
        const states = expectSame(system, { faults, properties, reduce }, found);
        expect(states).toBeLessThanOrEqual(found.states);
        const key = JSON.stringify(reduce);
        fewer.set(key, (fewer.get(key) ?? 0) + (states < found.states ? 1 : 0));
      }
    }
  }
  // Each combination must remove states in many cases.
  expect(Math.min(...fewer.values())).toBeGreaterThan(CASES / 10);
});

test(`combining dropDead with symmetry reduction keeps one state per symmetry class on ${CASES} random protocols`, () => {
  let both = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults, renamer } = randomSymmetricCase(seed);
    const dropDeadEvents = plainDead(system, faults, 20_000);
    if (dropDeadEvents === null) continue;
    const { lose: _, ...others } = faults;
    const left = orbits(system, others, renamer, dropDeadEvents);
    const states = (reduce: ReduceOptions) => explore(system, { faults, reduce }).states;
    expect({
      seed,
      states: states({ dropDead: true }),
      orbits: states({ dropDead: true, symmetry: true }),
    }).toEqual({ seed, ...left });
    const alike = states({ symmetry: true });
    if (left.orbits < Math.min(left.states, alike)) both += 1;
  }
  // In many cases, each reduction must remove states that the other keeps.
  expect(both).toBeGreaterThan(CASES / 10);
});

/** A leader sorts its Lasts and Accepts by acceptor id, except that first-last keeps Lasts in arrival order. */
type Leader = { readonly lasts?: readonly { readonly from: number }[]; readonly accepts?: readonly number[] };
const paxos = (mutant: Mutant): Renamer => ({
  state: ({ lasts, accepts, ...others }: Leader, to) => {
    const renamed = lasts?.map((last) => ({ ...last, from: to(last.from) }));
    if (mutant !== 'first-last') renamed?.sort((a, b) => a.from - b.from);
    return {
      ...others,
      ...(renamed ? { lasts: renamed } : {}),
      ...(accepts ? { accepts: accepts.map(to).sort((a, b) => a - b) } : {}),
    };
  },
  message: (message) => message,
});

describe('combined reductions on reference Paxos and its mutants', () => {
  const decided = sometimes('some leader decides', ({ nodes }) =>
    nodes.some(({ decided }) => decided !== undefined),
  );

  test.each<[Mutant, number, number, Faults]>([
    ['none', 1, 3, { lose: 'any' }],
    ['none', 1, 3, { lose: 1, duplicate: 1 }],
    ['none', 2, 2, { lose: 1 }],
    ['literal-accept', 2, 2, {}],
    ['half-quorum', 2, 2, {}],
    ['first-last', 2, 2, {}],
    ['forget-promise', 2, 2, {}],
  ])(
    'match the reference search for mutant %s with %i leaders, %i acceptors and faults %o',
    (mutant, leaders, acceptors, more) => {
      const system = referencePaxos({ leaders, acceptors, mutant });
      const faults = { ...more, ...referencePaxosFaults(system) };
      const allProperties = [consistency, decided, never];
      const found = plainSearch(system, faults, allProperties as PlainProperty[]) as Found;
      for (const properties of [allProperties, [consistency, { ...never, sees: 'decisions' as const }]]) {
        for (const reduce of COMBINATIONS) expectSame(system, { faults, properties, reduce }, found);
      }
      const dropDeadEvents = plainDead(system, faults, 100_000) ?? undefined;
      const { lose: _, ...others } = faults;
      const left = orbits(system, others, paxos(mutant), dropDeadEvents);
      const states = (reduce: ReduceOptions) => explore(system, { faults, reduce }).states;
      expect({
        states: states({ dropDead: true }),
        orbits: states({ dropDead: true, symmetry: true }),
      }).toEqual(left);
    },
  );

  // `mutants.test.ts` derives these lengths.
  test.each<[Mutant, number, number, number]>([
    ['literal-accept', 2, 3, 18],
    ['half-quorum', 2, 2, 10],
    ['half-quorum', 2, 4, 18],
    ['forget-promise', 2, 3, 20],
    ['first-last', 3, 3, 24],
  ])(
    'still find the consistency violation of mutant %s with %i leaders and %i acceptors',
    (mutant, leaders, acceptors, steps) => {
      const system = referencePaxos({ leaders, acceptors, mutant });
      const verdict = { name: 'consistency', kind: 'always', verdict: 'violated', steps } as const;
      for (const reduce of COMBINATIONS) {
        // These need both dropDead and partialOrder to be fast enough. `mutants.test.ts` covers them without
        // partialOrder.
        const isLarge = acceptors === 4 || ['forget-promise', 'first-last'].includes(mutant);
        if (isLarge && !(reduce.dropDead && reduce.partialOrder)) continue;
        const faults = referencePaxosFaults(system);
        expectSame(system, { faults, properties: [consistency], reduce }, { verdicts: [verdict] });
      }
    },
  );
});

const withoutBytes = ({ bytes: _, ...rest }: ReturnType<typeof built.explore>) => rest;

describe('explore with the dropDead reduction and two worker threads', () => {
  test.each<[string, Parameters<typeof built.referencePaxos>[0], ExploreOptions]>([
    ['a complete search', { leaders: 2, acceptors: 4 }, { faults: { lose: 'any' } }],
    ['a search that finds a violation', { leaders: 2, acceptors: 4, mutant: 'half-quorum' }, {}],
    ['a search with a state limit', { leaders: 3, acceptors: 3 }, { limits: { states: 100_000 } }],
    // These fall back to one thread.
    ['a search with symmetry reduction', { leaders: 2, acceptors: 3 }, { reduce: { symmetry: true } }],
    [
      'a search with partial-order reduction',
      { leaders: 2, acceptors: 3 },
      { reduce: { partialOrder: true } },
    ],
  ])('returns the same result as one thread for %s', (_, size, more) => {
    const model = built.referencePaxos(size);
    const search = (threads: number) =>
      withoutBytes(
        built.explore(model, {
          properties: [built.consistency],
          ...more,
          reduce: { ...(more.reduce as ReduceOptions), dropDead: true },
          workers: threads,
        }),
      );
    expect(search(2)).toEqual(search(1));
  });

  test('matches the reference search on random protocols when workers are used from the first level', () => {
    let shared = 0;
    for (let seed = 1; seed <= 30 && shared < 3; seed++) {
      const { system, faults } = randomCase(seed);
      const dropDeadEvents = plainDead(system, faults, 20_000);
      if (system.network.fifo || dropDeadEvents === null) continue;
      const { lose: _, ...others } = faults;
      const left = plainSearch(system, others, [], Infinity, dropDeadEvents) as Found;
      const { rules, reductionOf } = planReductions(
        resolveFaults(faults, system),
        { dropDead: true },
        system,
        [],
      );
      const behaviour = new Behaviour(system);
      const searchFor = () => new BreadthFirstSearch(rules, [], behaviour, reductionOf?.(behaviour));
      for (const first = searchFor(); !first.complete; ) first.advance(1000);
      const alone = searchFor();
      if (alone.complete) continue;
      const pool = new SearchWorkers(2, 1);
      const search = withWorkers(pool, alone);
      try {
        while (!search.complete) search.advance(1000);
      } catch (error) {
        if (!(error instanceof SingleThreadRequired)) throw error;
        continue;
      } finally {
        pool.end();
      }
      shared += 1;
      const { states, transitions } = search;
      expect({ seed, states, transitions }).toEqual({
        seed,
        states: left.states,
        transitions: left.transitions,
      });
    }
    expect(shared).toBe(3);
  });
});
