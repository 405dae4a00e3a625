/** Games saved as plain data, for pages without a kernel. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { always, broadcast, type Move, possibleMoves, role, setTimer, system } from '../../src/index.js';
import { gameOf } from '../../src/play/game.js';
import { wayOn } from '../../src/play/hint-search.js';
import { restoreGame, type SavedGame, saveGame } from '../../src/play/saved-game.js';
import { stageOf } from '../../src/play/stage-view-model.js';
import {
  type ChallengeName,
  challenges,
  createChallengeGame,
  describeChallenge,
} from '../../src/widgets/game/challenges.js';

/** Restores a game after a round trip through JSON. */
const roundTrip = (saved: SavedGame) => restoreGame(JSON.parse(JSON.stringify(saved)));

describe('after saving and restoring, the built-in game', () => {
  test.each(Object.entries(challenges))(
    '"%s" shows the same state and choices as the original after every move',
    (name, one) => {
      const game = createChallengeGame(name as ChallengeName);
      const saved = { ...saveGame(game, []), challenge: describeChallenge(name as ChallengeName) };
      expect(saved.system.isAll).toBe(true);
      const { game: again, lost } = roundTrip(saved);
      expect(lost).toEqual([]);
      const moves: Move[] = [];
      for (let turn = 0; turn < 25; turn++) {
        expect(stageOf(again, moves)).toEqual(stageOf(game, moves));
        const possible = possibleMoves(one.system, moves, { faults: game.faults });
        if (possible.length > 0) moves.push(possible[(5 * turn) % possible.length] as Move);
      }
    },
  );
});

type Tick = { readonly type: 'Tick'; readonly count: number };
const endless = role<{ readonly count: number }, Tick>({
  start: () => [{ count: 0 }, setTimer('next', 1)],
  timer: {
    next: ({ count }) => [
      { count: count + 1 },
      setTimer('next', 1),
      broadcast({ type: 'Tick', count } as const),
    ],
  },
  on: { Tick: (me, { count }) => ({ count: Math.max(me.count, count) }) },
});

test('a saved game with infinitely many states matches the original, and says when play reaches an unsaved state', () => {
  const game = gameOf(system({ nodes: 2, role: endless }), {
    properties: [always('nobody counts to a million', ({ nodes }) => nodes.every((n) => n.decided !== 1e6))],
  });
  const { game: again } = roundTrip(saveGame(game, []));
  expect(again.isAll).toBe(false);
  const moves: Move[] = [];
  const known = () => !JSON.stringify(stageOf(again, moves).nodes).includes('not in this page');
  while (known() && moves.length < 200) {
    expect(stageOf(again, moves).nodes).toEqual(stageOf(game, moves).nodes);
    const next = stageOf(again, moves).choices.find(
      ({ label, node }) => node === 0 && /start|next/.test(label),
    );
    moves.push(next?.move as Move);
  }
  expect(moves.length).toBeGreaterThan(10);
  expect(known()).toBe(false);
  // The hint search does not claim that an unsaved state is unreachable.
  expect(wayOn(again, moves, 1_000).never).toBe(false);
});

test('a property that captures an outer variable is reported and dropped from the restored game', () => {
  const most = 1;
  const few = always(
    'few have counted',
    ({ nodes }) => nodes.filter((n) => n.decided !== undefined).length <= most,
  );
  const whole = always('nobody has counted', ({ nodes }) => nodes.every((n) => n.decided === undefined));
  const game = gameOf(system({ nodes: 2, role: endless }), { properties: [few, whole] });
  const { game: again, lost } = roundTrip(saveGame(game, []));
  expect(lost).toEqual(['few have counted']);
  expect(again.properties.map(({ name }) => name)).toEqual(['nobody has counted']);
});
