/** Compares the hint search, which uses the plain successor function, with the explorer's WebAssembly search. */
// @module-tag long
import { expect, test } from 'vitest';
import {
  always,
  broadcast,
  consistency,
  decide,
  type ExploreFaults,
  explore,
  type Move,
  possibleMoves,
  referencePaxos,
  role,
  type System,
  setTimer,
  sometimes,
  system,
  toss,
} from '../../src/index.js';
import { gameOf } from '../../src/play/game.js';
import { wayOn } from '../../src/play/hint-search.js';

type Word = { readonly type: 'Word'; readonly face: number };
/** Exercises coin tosses, timers, crashes that lose state, and order-dependent messages. */
const gossip = role<{ readonly heard: readonly number[]; readonly waits: boolean }, Word>({
  start: () => [{ heard: [], waits: true }, toss('coin', 2), setTimer('wait', 5)],
  toss: { coin: (me, face) => [me, broadcast({ type: 'Word', face } as const)] },
  timer: { wait: (me) => ({ ...me, waits: false }) },
  on: {
    Word: (me, { face }) => {
      const heard = [...me.heard, face].slice(-2);
      return me.waits ? { ...me, heard } : [{ ...me, heard }, decide(heard.join(''))];
    },
  },
  stable: ({ heard }) => heard,
  recover: (heard: readonly number[]) => ({ heard, waits: false }),
});
const pair = (fifo: boolean) => system({ nodes: 2, role: gossip, network: { fifo } });
const apart = sometimes('one has decided 10, the other nothing', ({ nodes: [a, b] }) => {
  return a?.decided === '10' && b?.decided === undefined;
});
const twice = sometimes('one has decided 00', ({ nodes }) => nodes.some(({ decided }) => decided === '00'));

const cases: [string, System, ExploreFaults][] = [
  ['losses', pair(false), { lose: 1 }],
  ['duplicates', pair(false), { duplicate: 2 }],
  ['crashes and recoveries', pair(false), { crash: 1, recover: 1, duplicate: 1 }],
  ['ordered channels', pair(true), { lose: 1, duplicate: 2 }],
  [
    'a traitor',
    pair(false),
    {
      byzantine: {
        1: [
          { type: 'Word', face: 0 },
          { type: 'Word', face: 1 },
        ],
      },
    },
  ],
];

test.each(cases)(
  'in a game with %s, a hint is a legal path to the goal and as short as the one that explore() finds',
  (_, of, faults) => {
    for (const property of [apart, twice]) {
      const game = gameOf(of, { faults, properties: [property] });
      const moves: Move[] = [];
      for (let turn = 0; turn < 8; turn++) {
        const [found] = explore(of, { faults, properties: [property], from: moves }).properties;
        const way = wayOn(game, moves);
        expect(way.moves?.length).toBe(found?.moves?.length);
        expect(way.never).toBe(found?.verdict === 'never');
        // Every move of the hint is legal.
        for (const [i, move] of (way.moves ?? []).entries()) {
          expect(possibleMoves(of, [...moves, ...(way.moves ?? []).slice(0, i)], { faults })).toContainEqual(
            move,
          );
        }
        const possible = possibleMoves(of, moves, { faults });
        if (possible.length === 0) break;
        moves.push(possible[(7 * turn) % possible.length] as Move);
      }
    }
  },
);

test('the hint search checks `atRest` properties only when no message is in transit', () => {
  const of = system({
    nodes: 2,
    role: role<{ got: boolean }, { type: 'Hello' }>({
      start: ({ id }) => (id === 0 ? [{ got: true }, broadcast({ type: 'Hello' } as const)] : { got: false }),
      on: { Hello: () => ({ got: true }) },
    }),
  });
  const all = always<{ got: boolean }>(
    'all have it, or none',
    ({ nodes: [a, b] }) => (a?.state?.got ?? false) === b?.state.got,
  );
  expect(
    wayOn(gameOf(of, { faults: { lose: 1 }, atRest: [all] }), []).moves?.map(({ move }) => move),
  ).toEqual(['start', 'lose']);
});

test('reports an inconclusive result when the search reaches its state limit', () => {
  const game = gameOf(referencePaxos({ leaders: 2, acceptors: 2 }), { properties: [consistency] });
  expect(wayOn(game, [], 100)).toMatchObject({ moves: null, never: false });
});

test('does not report a goal as unreachable when a node has more than 65,536 states', () => {
  const counter = role<{ n: number }, never>({
    start: () => [{ n: 0 }, setTimer('tick', 1)],
    timer: { tick: ({ n }) => [{ n: n + 1 }, setTimer('tick', 1)] },
  });
  const far = sometimes<{ n: number }>('far', ({ nodes: [one] }) => one?.state?.n === 70_000);
  expect(wayOn(gameOf(system({ nodes: 1, role: counter }), { properties: [far] }), []).never).toBe(false);
});
