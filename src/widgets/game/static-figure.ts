import type { Run } from '../../engines/simulate/run.js';
import { replay } from '../../engines/state-space/replay.js';
import { spaceTime } from '../../figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../figures/figure/figure.js';
import type { Game } from '../../play/game.js';
import { restoreSystem } from '../../play/record-handler-results.js';
import { restoreGame, type SavedGame } from '../../play/saved-game.js';
import { stageOf } from '../../play/stage-view-model.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import { silenceHandlers } from '../../util/side-effects/mute-console.js';
import { drawOpening } from './opening-figure.js';

/** Draws the run of a game, in the game's own words. */
export function drawGame(run: Run, { names, wording }: Pick<Game, 'names' | 'wording'>): Figure {
  const values = wording?.values;
  return spaceTime(run, { names, undelivered: 'show', ...(values && { values }) });
}

/**
 * Draws the moves of a saved game, or its opening position if it has none. The notebook may be somebody else's, so the game's
 * properties, which are source code, are not restored.
 */
export function drawSavedGame(saved: SavedGame): Figure {
  const shown = saved.repair?.isShown ? saved.repair : saved;
  const { system, moves, faults } = shown;
  // A larger number could exhaust the memory.
  checkInteger('nodes of a saved game', system.nodes, 1, system.answers.length);
  if (moves.length === 0)
    return drawOpening(stageOf(restoreGame({ ...shown, properties: [], atRest: [] }).game, []));
  const run = silenceHandlers(() => replay(restoreSystem(system), moves, { faults }));
  return drawGame(run, saved);
}
