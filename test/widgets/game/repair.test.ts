/** After a win, a challenge replays the attack on its repaired protocol. An end without a win explains itself. */
import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/engines/random/random.js';
import type { Move } from '../../../src/engines/state-space/moves.js';
import type { Game } from '../../../src/play/game.js';
import { wayOn } from '../../../src/play/hint-search.js';
import { restoreGame, type SavedGame, saveGame } from '../../../src/play/saved-game.js';
import { type Stage, stageOf } from '../../../src/play/stage-view-model.js';
import {
  createChallengeGame,
  createRepairGame,
  describeChallenge,
} from '../../../src/widgets/game/challenges.js';
import { describeDeadEnd, describeHint } from '../../../src/widgets/game/status-text.js';
import { switchProtocol } from '../../../src/widgets/game/widget-state.js';
import { chooseByTier } from '../../support/release-tier.js';
import { readPackedFile } from '../../support/releases.js';

/** Makes moves until the game ends or none is left. */
function playOut(game: Game, choose: (moves: Move[]) => Move, canLose = false): Stage {
  for (let stage = stageOf(game, []); ; ) {
    const possible = stage.choices.flatMap(({ move, lose }) => [move ?? [], (canLose && lose) || []].flat());
    if (stage.ended || possible.length === 0) return stage;
    stage = stageOf(game, [...stage.moves, choose(possible)]);
  }
}

describe.each([
  ['money from nowhere', 'Transfer must arrive before Marker'],
  ['half is enough', 'adopts tea: told by acceptor B'],
  ['an overlap is not enough', 'refuses: promised leader 2'],
] as const)("the repair of '%s'", (name, label) => {
  const [broken, repair] = [createChallengeGame(name), createRepairGame(name)!];
  const shortest = wayOn(broken, []).moves!;

  test('stops the shortest attack at the step of its rule, and gives the win back', () => {
    const repaired = switchProtocol(repair, { moves: shortest, attack: [] });
    expect(repaired.stage).toMatchObject({
      ended: null,
      safeguards: expect.arrayContaining([expect.objectContaining({ label })]),
    });
    expect(switchProtocol(broken, repaired).stage.ended?.result).toBe('won');
  });

  test('marks a step for every random win, and every other end has a reason', () => {
    const random = new Random(1);
    const results = Array.from({ length: chooseByTier({ ci: 40, release: 400 }) }, () => {
      const { ended, moves, safeguards } = playOut(
        broken,
        (possible) => possible[random.below(possible.length)]!,
      );
      const { stage } = switchProtocol(repair, { moves, attack: [] });
      expect(stage.ended).toBeNull();
      expect(
        ended ? stage.safeguards?.[0] : (safeguards?.[0] ?? describeChallenge(name).whyNot),
      ).toBeDefined();
      return ended === null;
    });
    expect(new Set(results)).toEqual(new Set([true, false]));
  });

  test('gives only reasons that are true, also if messages are lost', () => {
    const random = new Random(2);
    for (let game = 0; game < chooseByTier({ ci: 60, release: 500 }); game++) {
      const choose = (possible: Move[]): Move => possible[random.below(possible.length)]!;
      const { ended, moves, nodes, safeguards = [] } = playOut(broken, choose, game % 2 === 0);
      for (const { text } of safeguards) expect(text).not.toMatch(/answered (leader \d).* of \1/);
      if (name === 'half is enough') expect(JSON.stringify(safeguards)).not.toContain('promise');
      if (ended || name === 'money from nowhere') continue;
      const deciders = nodes.filter(({ decided }) => decided !== null).length;
      if (deciders === 2) expect(safeguards[0]?.label).toMatch(/^adopts/);
      if (safeguards.length === 0) expect(moves.map(({ move }) => move)).toContain('lose');
    }
  });

  test('cannot be beaten, which the hint says only after a complete search, also without a kernel', () => {
    for (const game of [repair, restoreGame(saveGame(repair, [])).game])
      expect(describeHint(wayOn(game, []), true)).toMatch(/^No win exists/);
    expect(describeHint(wayOn(repair, [], 3), true)).toMatch(/^Unknown/);
  });
});

test('leaders who run one after the other agree, and the board shows the Last that makes the second adopt tea', () => {
  const deliverFirst = (moves: Move[]): Move => moves.find(({ move }) => move === 'deliver') ?? moves[0]!;
  const stage = playOut(createChallengeGame('an overlap is not enough'), deliverFirst);
  expect(describeDeadEnd(stage)).toContain('leader 1 and leader 2 decide tea');
  expect(stage.safeguards).toMatchObject([{ node: 1, label: 'adopts tea' }]);
  expect(stage.arrows.map(({ caption }) => caption)).toContainEqual(['Last', 'round 2', 'accepted tea']);
});

test('the repair with majorities shows a shared acceptor carry tea to leader 2, also without a kernel', () => {
  const repair = createRepairGame('half is enough')!;
  for (const game of [repair, { ...restoreGame(saveGame(repair, [])).game, isRepair: true }]) {
    const { stage, moves } = switchProtocol(game, { moves: [], attack: [] });
    expect(stage.nodes[0]?.decided).toBe('tea');
    expect(stage.arrows.map(({ caption }) => caption)).toContainEqual(['Last', 'accepted tea']);
    expect(stage.safeguards).toMatchObject([
      { node: 1, text: expect.stringContaining('both leaders have asked') },
    ]);
    // Stepping back to the first Last shows why one acceptor is no longer enough.
    expect(stageOf(game, moves.slice(0, 4)).safeguards?.[0]?.label).toBe('waits: 1 of 2 is no majority');
  }
});

test('a game that release 1.6.0 saved can still be won, and its repair cannot', () => {
  const { state } = readPackedFile<SavedGame & { repair: SavedGame }>('ebcab089', 'game-with-repair.json.gz');
  expect(wayOn(restoreGame(state!).game, []).moves).not.toBeNull();
  expect(wayOn(restoreGame(state!.repair).game, []).never).toBe(true);
});
