/*
 * What `explore` says of the reference model and its mutants, held against the same model written a second time, with a
 * search of its own: `reference-model.ts`, `reference-search.ts`.
 *
 * How long a shortest way to two values is, one can say on paper, too. For a leader to decide with a quorum of q takes
 * d(q) = 1 + 4q moves: its start, and q messages of each of four kinds. No move serves two leaders. So two values
 * take 2 d(q) moves, and more where that alone is safe:
 *
 * - forget-promise: nothing is forgotten without a crash and a recovery, 2 moves.
 * - first-last: two leaders are safe (below, searched in full). So they are with a third whose Begin no acceptor heeds:
 *   all else it can do is raise promises, and what is ignored for those might as well be late. So a third Begin is
 *   heeded, which takes its leader's start, q Collects, q Lasts, and itself: 2 + 2q moves.
 */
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
import { decided, initial, type Model, make } from './oracles/reference-model.js';
import { inItsWords, inOurWords } from './oracles/reference-moves.js';
import { type Searched, search } from './oracles/reference-search.js';

const d = (quorum: number): number => 1 + 4 * quorum;
const two = { leaders: 2, acceptors: 3, crash: false };
/** All that the other search can leave out. (What is dead is not counted; states that are alike are, each of them.) */
const least = { alike: true, withoutDead: true };
const [dropDead, symmetry] = [true, true];

function asOurs({ leaders, acceptors, mutant }: Model): System {
  return referencePaxos({ leaders, acceptors, mutant });
}

/** `explore`, asked for consistency. */
function explored(model: Model, options: Pick<ExploreOptions, 'limits' | 'reduce'> = {}): Exploration {
  // The same faults with the mutant and without it.
  const faults = model.crash ? referencePaxosFaults(asOurs({ ...model, mutant: 'forget-promise' })) : {};
  return explore(asOurs(model), { properties: [consistency], faults, ...options });
}

/** That a run is one in both models, and that it is only its last move that makes a second value. */
function expectDisagreement(model: Model, moves: readonly Move[]): void {
  const decidedIn = (some: readonly Move[]) =>
    new Set(replay(asOurs(model), some).end.nodes.flatMap(({ decisions }) => decisions));
  expect(decidedIn(moves).size).toBe(2);
  expect(decidedIn(moves.slice(0, -1)).size).toBe(1);
  const there = moves.map((move) => inItsWords(model, move));
  // Each can be made there, and its message says the same.
  expect(inOurWords(model, there)).toEqual(moves);
  const end = there.reduce((state, move) => make(model, state, move)!, initial(model));
  expect(decided(model, end)).toEqual(decidedIn(moves));
}

describe('the second model', () => {
  test('has the states and transitions that other model checkers counted', () => {
    const sound = { mutant: 'none', acceptors: 3, crash: false } as const;
    expect(search({ ...sound, leaders: 1 })).toMatchObject({ states: 210, way: null });
    const { visited, ...pair } = search({ ...sound, leaders: 2 }, { alike: true });
    expect(pair).toEqual({ states: 101_408, transitions: 518_682, way: null });
    // To leave out which acceptor is which is what `explore` calls symmetry.
    expect(explored({ ...sound, leaders: 2 }, { reduce: { symmetry } }).states).toBe(visited);
  });

  test('is as far from two values whatever its search leaves out', () => {
    const sizes = [
      { leaders: 2, acceptors: 1, crash: false },
      { leaders: 2, acceptors: 1, crash: true },
      { leaders: 2, acceptors: 2, crash: false },
      { leaders: 2, acceptors: 2, crash: true },
      { leaders: 3, acceptors: 1, crash: true },
      { leaders: 3, acceptors: 2, crash: false },
    ];
    const small = mutants.flatMap((mutant) => sizes.map((size) => ({ mutant, ...size })));
    const unsafe = new Set<Mutant>();
    let [all, left] = [0, 0];
    for (const model of small) {
      const { way, visited: _, ...counts } = search(model);
      const steps = way?.length;
      const [alike, fewest] = [search(model, { alike: true }), search(model, least)];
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
])('$mutant, $leaders leaders, $acceptors acceptors', ({ steps, ...model }) => {
  let ours: Exploration;
  let other: Searched;
  beforeAll(() => {
    ours = explored(model);
    other = search(model, { alike: true });
  });

  test(`both searches find two values ${steps} moves away`, () => {
    expect(ours.properties).toMatchObject([{ verdict: 'violated', steps }]);
    expect(other.way).toHaveLength(steps);
    // They have looked at the same: all that is nearer, and all that is as far away.
    const { states, transitions } = other;
    expect(ours).toMatchObject({ states, transitions, depth: steps });
  });

  test('each shows a run that leads there in both models', () => {
    const { moves, run } = ours.properties[0]!;
    expect(moves).toHaveLength(steps);
    expect(replay(asOurs(model), moves!)).toEqual(run);
    expectDisagreement(model, moves!);
    expectDisagreement(model, inOurWords(model, other.way!));
  });

  test('without the mutant there are none', () => {
    expect(explored({ ...model, mutant: 'none' })).toMatchObject({
      complete: true,
      properties: [{ verdict: 'holds' }],
    });
  });
});

describe.each<Model & { steps: number }>([
  { ...two, mutant: 'literal-accept', steps: 2 * d(2) },
  { ...two, mutant: 'half-quorum', acceptors: 4, steps: 2 * d(2) },
  { ...two, mutant: 'forget-promise', crash: true, steps: 2 * d(2) + 2 },
])('$mutant, $leaders leaders, $acceptors acceptors, without what is dead', ({ steps, ...model }) => {
  test(`both searches find two values ${steps} moves away`, () => {
    const { states, transitions, way } = search(model, least);
    expect(way).toHaveLength(steps);
    const ours = explored(model, { reduce: { dropDead } });
    expect(ours).toMatchObject({
      ...{ states, transitions, depth: steps },
      properties: [{ verdict: 'violated', steps }],
    });
    expectDisagreement(model, ours.properties[0]!.moves!);
    expectDisagreement(model, inOurWords(model, way!));
  });

  test('without the mutant there are none', () => {
    const sound: Model = { ...model, mutant: 'none' };
    const { states, transitions, way } = search(sound, least);
    expect(way).toBeNull();
    expect(explored(sound, { reduce: { dropDead } })).toMatchObject({
      ...{ complete: true, states, transitions },
      properties: [{ verdict: 'holds' }],
    });
  });
});

test.each<Model & { why: string }>([
  { ...two, mutant: 'half-quorum', why: 'more than half of three is two, and so is half of it' },
  { ...two, mutant: 'first-last', why: 'of two leaders, one can find one old value' },
  { ...two, mutant: 'forget-promise', why: 'nobody crashes' },
])('$mutant is safe where $why', ({ why: _, ...model }) => {
  const { states, transitions, way } = search(model, { alike: true });
  expect(way).toBeNull();
  const holds = { complete: true, properties: [{ verdict: 'holds' }] };
  expect(explored(model)).toMatchObject({ ...holds, states, transitions });
});

/*
 * With three leaders a test cannot wait until all states are visited. Both searches were run in full once, `explore` with
 * limits: { states: 40_000_000 } and the other with { alike: true }, and printed the same: 25,116,140 states,
 * 150,028,641 transitions, two values 24 moves away. Here both leave out what is dead, and then `explore` leaves out
 * which acceptor is which as well.
 */
describe('first-last, 3 leaders, 3 acceptors', () => {
  const model: Model = { mutant: 'first-last', leaders: 3, acceptors: 3, crash: false };
  const sound: Model = { ...model, mutant: 'none' };
  const steps = 2 * d(2) + (2 + 2 * 2);

  test(`both searches find two values ${steps} moves away`, () => {
    const { states, transitions, way } = search(model, least);
    expect(way).toHaveLength(steps);
    expectDisagreement(model, inOurWords(model, way!));
    expect(explored(model, { reduce: { dropDead } })).toMatchObject({
      ...{ states, transitions, depth: steps },
      properties: [{ verdict: 'violated', steps }],
    });
  });

  test('explore shows a whole run that leads there', () => {
    const { properties, depth } = explored(model, { reduce: { dropDead, symmetry } });
    expect({ properties, depth }).toMatchObject({
      properties: [{ verdict: 'violated', steps }],
      depth: steps,
    });
    const { moves, run } = properties[0]!;
    expect(moves).toHaveLength(steps);
    expect(replay(asOurs(model), moves!)).toEqual(run);
    expectDisagreement(model, moves!);
  });

  test('without the mutant there are none', () => {
    const holds = { complete: true, properties: [{ verdict: 'holds' }] };
    const { states, transitions, way } = search(sound, least);
    expect(way).toBeNull();
    expect(explored(sound, { reduce: { dropDead } })).toMatchObject({ ...holds, states, transitions });
    expect(explored(sound, { reduce: { dropDead, symmetry } })).toMatchObject(holds);
  });

  test('up to 12 moves away both see the same with nothing left out', () => {
    const { states, transitions, way } = search(model, { alike: true, depth: 12 });
    expect(way).toBeNull();
    expect(explored(model, { limits: { depth: 12 } })).toMatchObject({
      ...{ states, transitions, depth: 12, stopped: 'depth' },
      properties: [{ verdict: 'open' }],
    });
  });
});
