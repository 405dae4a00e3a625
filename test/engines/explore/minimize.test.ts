/** `minimize` shrinks a failing random run to one that still fails and needs every move. */
import { expect, test } from 'vitest';
import {
  always,
  consistency,
  decide,
  explore,
  minimize,
  type Run,
  referencePaxos,
  replay,
  role,
  run,
  send,
  setTimer,
  sometimes,
  system,
  toss,
  twoGenerals,
} from '../../../src/index.js';

/** Returns the first random run that fails. */
function findFailingRun(sampled: Parameters<typeof run>[0], fails: (one: ReturnType<typeof run>) => boolean) {
  for (let trial = 0; trial < 100_000; trial++) {
    const one = run(sampled, { seed: 1, trial });
    if (fails(one)) return one;
  }
  throw new Error('No run failed.');
}

test.each(['literal-accept', 'half-quorum'] as const)(
  'shrinks a run in which the Paxos mutant %s decides two values, until no single move can be removed',
  (mutant) => {
    const acceptors = mutant === 'half-quorum' ? 4 : 3;
    const paxos = referencePaxos({ leaders: 2, acceptors, mutant, loss: 0.2 });
    const found = findFailingRun(paxos, ({ outcomes }) => !outcomes.consistency);
    const { moves, run: short, before } = minimize(paxos, found, consistency);
    expect(moves.length).toBeLessThan(before);
    const decided = new Set(short.end.nodes.flatMap(({ decisions }) => decisions));
    expect(decided.size).toBe(2);
    expect(replay(paxos, moves)).toEqual(short);
    // It cannot be shorter than the shortest counterexample, which needs no losses.
    const [best] = explore(paxos, {
      properties: [consistency],
      faults: {},
      reduce: { dropDead: true },
    }).properties;
    expect(moves.length).toBeGreaterThanOrEqual(best?.steps as number);
    // Removing any one move makes the failure disappear.
    for (const [i] of moves.entries()) {
      const rest = moves.toSpliced(i, 1);
      expect(fails(paxos, rest)).toBe(false);
    }
  },
);

/** Whether two values are decided when the moves are replayed, skipping those that are impossible. */
function fails(paxos: Parameters<typeof replay>[0], moves: Parameters<typeof replay>[1]): boolean {
  let done: typeof moves = [];
  for (const move of moves) {
    try {
      const { end } = replay(paxos, [...done, move]);
      done = [...done, move];
      if (new Set(end.nodes.flatMap(({ decisions }) => decisions)).size > 1) return true;
    } catch {
      // Skip an impossible move.
    }
  }
  return false;
}

test('shrinks a run in which the two generals disagree to the length of the shortest counterexample', () => {
  const generals = twoGenerals({ messages: 5, loss: 0 });
  const agree = always('both or none', ({ nodes: [a, b] }) => a?.decided === b?.decided);
  const { moves } = minimize(generals, run(generals, { lose: [5] }), agree);
  const [shortest] = explore(generals, { properties: [agree], faults: { lose: 'any' } }).properties;
  expect(moves).toHaveLength(shortest?.steps as number);
});

test('keeps only the timer and the toss outcome that cause the failure', () => {
  const gambler = role<{ rings: number; last: number }, never>({
    start: () => [{ rings: 0, last: 0 }, setTimer('ring', 1)],
    timer: {
      ring: (me) =>
        me.rings < 20 ? [{ ...me, rings: me.rings + 1 }, toss('die', 6), setTimer('ring', 1)] : me,
    },
    toss: { die: (me, last) => ({ ...me, last }) },
  });
  const one = system({ nodes: 2, role: gambler });
  const noSix = always<{ last: number }>('no six', ({ nodes: [, b] }) => b?.state?.last !== 5);
  const { moves } = minimize(one, run(one, { seed: 3 }), noSix);
  expect(moves).toEqual([
    { move: 'start', node: 1 },
    { move: 'timer', node: 1, name: 'ring', faces: [5] },
  ]);
});

test('rejects a run that does not fail, and a property that is not an invariant', () => {
  const generals = twoGenerals({ messages: 3, loss: 0 });
  const never = always('never', () => true);
  expect(() => minimize(generals, run(generals), never)).toThrow(
    "The property 'never' does not fail in this run",
  );
  expect(() =>
    minimize(
      generals,
      run(generals),
      sometimes('once', () => true),
    ),
  ).toThrow('created by always');
});

type Order = { readonly type: 'Order'; readonly value: string };
const order = (value: string): Order => ({ type: 'Order', value });
const heardOnce = always<{ heard: number }>('heard once', ({ nodes: [, b] }) => (b?.state?.heard ?? 0) < 2);

test('keeps the Byzantine messages and duplicates that the failure needs', () => {
  const believer = role<{ heard: number }, Order>({
    start: ({ id }) => (id === 1 ? { heard: 0 } : [{ heard: 0 }, send(1, order('wait'))]),
    on: { Order: (me, { value }) => [{ heard: me.heard + 1 }, decide(value)] },
  });
  const army = system({ nodes: 3, role: believer });
  const faults = { byzantine: { 0: [order('attack'), order('retreat')] } };
  const [lied] = explore(army, { faults, properties: [consistency] }).properties;
  const short = minimize(army, lied?.run as Run, consistency);
  expect(short.moves.map(({ move }) => move).filter((move) => move === 'lie')).not.toEqual([]);
  expect(short.moves).toHaveLength(lied?.steps as number);
  expect(short.run.byzantine).toEqual([0]);
  expect(replay(army, short.moves, { faults })).toEqual(short.run);

  const sender = role<{ heard: number }, Order>({
    start: ({ id }) => (id === 0 ? [{ heard: 0 }, send(1, order('attack'))] : { heard: 0 }),
    on: { Order: (me) => ({ heard: me.heard + 1 }) },
  });
  const pair = system({ nodes: 2, role: sender });
  const [twice] = explore(pair, { faults: { duplicate: 1 }, properties: [heardOnce] }).properties;
  expect(minimize(pair, twice?.run as Run, heardOnce).moves).toEqual(twice?.moves);
});
