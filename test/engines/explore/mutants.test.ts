/*
 * Compares `explore` on reference Paxos and its mutants with an independent model and search (`reference-model.ts`
 * and `reference-search.ts`).
 *
 * The length of a shortest disagreement can also be derived by hand. A leader with a quorum of q needs d(q) = 1 + 4q
 * moves to decide: its start, and q messages of each of four types. No move serves two leaders, so deciding two
 * values takes at least 2 d(q) moves. Two mutants need more:
 *
 * - forget-promise forgets nothing without a crash and a recovery, which add 2 moves.
 *
 * - first-last is safe with two leaders (searched exhaustively below). It is also safe with a third leader whose
 * Begin no acceptor accepts: that leader can only raise promises, and a message ignored for that reason could equally
 * have been delayed. So a third Begin must be accepted, which takes its leader's start, q Collects, q Lasts and the
 * Begin itself: 2 + 2q moves.
 */
// @module-tag long
import { beforeAll, describe, expect, test } from 'vitest';
import {
  consistency,
  type Exploration,
  type ExploreOptions,
  explore,
  type Move,
  type Mutant,
  mutants,
  referencePaxos,
  referencePaxosFaults,
  replay,
  type System,
} from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { decided, initial, type Model, make } from './oracles/reference-model.js';
import { toExploreMoves, toModelMove } from './oracles/reference-moves.js';
import { type Searched, search } from './oracles/reference-search.js';

const d = (quorum: number): number => 1 + 4 * quorum;
const two = { leaders: 2, acceptors: 3, crash: false };
/** All reductions of the independent search. Dead events are not counted, but each symmetric state is. */
const allReductions = { alike: true, withoutDead: true };
const dropDead = true;
const symmetry = true;

function buildSystem({ leaders, acceptors, mutant }: Model): System {
  return referencePaxos({ leaders, acceptors, mutant });
}

/** Checks consistency with `explore`. */
function checkConsistency(
  model: Model,
  options: Pick<ExploreOptions, 'limits' | 'reduce'> = {},
): Exploration {
  // The same faults with the mutant and without it.
  const faults = model.crash ? referencePaxosFaults(buildSystem({ ...model, mutant: 'forget-promise' })) : {};
  return explore(buildSystem(model), { properties: [consistency], faults, ...options });
}

/** Checks that a run is valid in both models, and that only its last move decides a second value. */
function expectDisagreement(model: Model, moves: readonly Move[]): void {
  const decidedIn = (some: readonly Move[]) =>
    new Set(replay(buildSystem(model), some).end.nodes.flatMap(({ decisions }) => decisions));
  expect(decidedIn(moves).size).toBe(2);
  expect(decidedIn(moves.slice(0, -1)).size).toBe(1);
  const translated = moves.map((move) => toModelMove(model, move));
  // Each move is possible in the independent model, and carries the same message.
  expect(toExploreMoves(model, translated)).toEqual(moves);
  const end = translated.reduce((state, move) => make(model, state, move)!, initial(model));
  expect(decided(model, end)).toEqual(decidedIn(moves));
}

describe('the independent Paxos model', () => {
  test('has the same state and transition counts as other model checkers report', () => {
    const sound = { mutant: 'none', acceptors: 3, crash: false } as const;
    expect(search({ ...sound, leaders: 1 })).toMatchObject({ states: 210, way: null });
    const { visited, ...pair } = search({ ...sound, leaders: 2 }, { alike: true });
    expect(pair).toEqual({ states: 101_408, transitions: 518_682, way: null });
    // Treating acceptors as interchangeable is what `explore` calls symmetry.
    expect(checkConsistency({ ...sound, leaders: 2 }, { reduce: { symmetry } }).states).toBe(visited);
  });

  test('has the same shortest counterexample length with and without reductions', () => {
    const sizes = [
      { leaders: 2, acceptors: 1, crash: false },
      { leaders: 2, acceptors: 1, crash: true },
      { leaders: 2, acceptors: 2, crash: false },
      { leaders: 2, acceptors: 2, crash: true },
      { leaders: 3, acceptors: 1, crash: true },
      ...addForRelease({ leaders: 3, acceptors: 2, crash: false }),
    ];
    const small = mutants.flatMap((mutant) => sizes.map((size) => ({ mutant, ...size })));
    const unsafe = new Set<Mutant>();
    let all = 0;
    let left = 0;
    for (const model of small) {
      const { way, visited: _, ...counts } = search(model);
      const steps = way?.length;
      const alike = search(model, { alike: true });
      const fewest = search(model, allReductions);
      expect({ model, ...alike, way: alike.way?.length }).toMatchObject({ model, ...counts, way: steps });
      expect({ model, steps: fewest.way?.length }).toEqual({ model, steps });
      [all, left] = [all + counts.states, left + fewest.states];
      if (way !== null) unsafe.add(model.mutant);
    }
    expect(left).toBeLessThan(all);
    expect([...unsafe].sort()).toEqual(['forget-promise', 'half-quorum', 'literal-accept']);
  });
});

describe.each<Model & { steps: number }>([
  { ...two, mutant: 'literal-accept', steps: 2 * d(2) },
  { ...two, mutant: 'half-quorum', acceptors: 2, steps: 2 * d(1) },
  { ...two, mutant: 'forget-promise', acceptors: 1, crash: true, steps: 2 * d(1) + 2 },
])('the Paxos mutant $mutant with $leaders leaders and $acceptors acceptors', ({ steps, ...model }) => {
  let ours: Exploration;
  let other: Searched;
  beforeAll(() => {
    ours = checkConsistency(model);
    other = search(model, { alike: true });
  });

  test(`explore and the independent search both find a disagreement after ${steps} moves`, () => {
    expect(ours.properties).toMatchObject([{ verdict: 'violated', steps }]);
    expect(other.way).toHaveLength(steps);
    // Both searches visited the same states: all those up to the depth of the counterexample.
    const { states, transitions } = other;
    expect(ours).toMatchObject({ states, transitions, depth: steps });
  });

  test('the counterexamples of explore and the independent search are valid in both the library model and the independent model', () => {
    const { moves, run } = ours.properties[0]!;
    expect(moves).toHaveLength(steps);
    expect(replay(buildSystem(model), moves!)).toEqual(run);
    expectDisagreement(model, moves!);
    expectDisagreement(model, toExploreMoves(model, other.way!));
  });

  test('consistency holds once the mutation is removed', () => {
    expect(checkConsistency({ ...model, mutant: 'none' })).toMatchObject({
      complete: true,
      properties: [{ verdict: 'holds' }],
    });
  });
});

describe.each<Model & { steps: number }>([
  { ...two, mutant: 'literal-accept', steps: 2 * d(2) },
  { ...two, mutant: 'half-quorum', acceptors: 4, steps: 2 * d(2) },
  { ...two, mutant: 'forget-promise', crash: true, steps: 2 * d(2) + 2 },
])(
  'the Paxos mutant $mutant with $leaders leaders and $acceptors acceptors, under the dropDead reduction',
  ({ steps, ...model }) => {
    test(`explore and the independent search both find a disagreement after ${steps} moves`, () => {
      const { states, transitions, way } = search(model, allReductions);
      expect(way).toHaveLength(steps);
      const ours = checkConsistency(model, { reduce: { dropDead } });
      expect(ours).toMatchObject({
        states,
        transitions,
        depth: steps,
        properties: [{ verdict: 'violated', steps }],
      });
      expectDisagreement(model, ours.properties[0]!.moves!);
      expectDisagreement(model, toExploreMoves(model, way!));
    });

    test('consistency holds once the mutation is removed', () => {
      const sound: Model = { ...model, mutant: 'none' };
      const { states, transitions, way } = search(sound, allReductions);
      expect(way).toBeNull();
      expect(checkConsistency(sound, { reduce: { dropDead } })).toMatchObject({
        complete: true,
        states,
        transitions,
        properties: [{ verdict: 'holds' }],
      });
    });
  },
);

test.each<Model & { why: string }>([
  { ...two, mutant: 'half-quorum', why: 'half of three acceptors rounds up to a majority' },
  { ...two, mutant: 'first-last', why: 'two leaders allow at most one earlier value' },
  { ...two, mutant: 'forget-promise', why: 'no node crashes' },
])('the Paxos mutant $mutant is safe when $why', ({ why: _, ...model }) => {
  const { states, transitions, way } = search(model, { alike: true });
  expect(way).toBeNull();
  const holds = { complete: true, properties: [{ verdict: 'holds' }] };
  expect(checkConsistency(model)).toMatchObject({ ...holds, states, transitions });
});

/*
 * With three leaders, an unreduced search is too slow for a test. Run in full (`explore` with limits: { states:
 * 40_000_000 }, the independent search with { alike: true }), both report 25,116,140 states, 150,028,641 transitions
 * and a disagreement after 24 moves. Here both drop dead events, and `explore` also runs with symmetry reduction.
 */
describe('the Paxos mutant first-last with 3 leaders and 3 acceptors', () => {
  const model: Model = { mutant: 'first-last', leaders: 3, acceptors: 3, crash: false };
  const sound: Model = { ...model, mutant: 'none' };
  const steps = 2 * d(2) + (2 + 2 * 2);

  test(`explore and the independent search both find a disagreement after ${steps} moves`, () => {
    const { states, transitions, way } = search(model, allReductions);
    expect(way).toHaveLength(steps);
    expectDisagreement(model, toExploreMoves(model, way!));
    expect(checkConsistency(model, { reduce: { dropDead } })).toMatchObject({
      states,
      transitions,
      depth: steps,
      properties: [{ verdict: 'violated', steps }],
    });
  });

  test('explore returns a replayable counterexample under symmetry reduction', () => {
    const { properties, depth } = checkConsistency(model, { reduce: { dropDead, symmetry } });
    expect({ properties, depth }).toMatchObject({
      properties: [{ verdict: 'violated', steps }],
      depth: steps,
    });
    const { moves, run } = properties[0]!;
    expect(moves).toHaveLength(steps);
    expect(replay(buildSystem(model), moves!)).toEqual(run);
    expectDisagreement(model, moves!);
  });

  test('consistency holds once the mutation is removed', () => {
    const holds = { complete: true, properties: [{ verdict: 'holds' }] };
    const { states, transitions, way } = search(sound, allReductions);
    expect(way).toBeNull();
    expect(checkConsistency(sound, { reduce: { dropDead } })).toMatchObject({
      ...holds,
      states,
      transitions,
    });
    expect(checkConsistency(sound, { reduce: { dropDead, symmetry } })).toMatchObject(holds);
  });

  test('explore and the independent search count the same states and transitions up to depth 12 without the dropDead reduction', () => {
    const { states, transitions, way } = search(model, { alike: true, depth: 12 });
    expect(way).toBeNull();
    expect(checkConsistency(model, { limits: { depth: 12 } })).toMatchObject({
      states,
      transitions,
      depth: 12,
      stopped: 'depth',
      properties: [{ verdict: 'open' }],
    });
  });
});
