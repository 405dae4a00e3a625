import { restoreGame, type SavedGame } from '../../../play/saved-game.js';
import { warnOfUnsavedMoves } from '../../page/store-snapshots.js';
import { describeMissingProperties } from '../status-text.js';
import { mountGame } from './run-without-kernel.js';

/*
 * Embedded after each saved game. It mounts every game that is not yet mounted, so running it again is harmless.
 */

for (const el of document.querySelectorAll<HTMLElement>('[data-ql-saved]')) {
  const saved: SavedGame = JSON.parse(el.dataset.qlSaved as string);
  delete el.dataset.qlSaved;
  const { game, lost } = restoreGame(saved);
  const repair = saved.repair && { ...restoreGame(saved.repair).game, isChallenge: true, isRepair: true };
  const model = mountGame(el, game, saved.moves, describeMissingProperties(lost), saved.challenge, repair);
  if (saved.repair?.isShown) {
    model.set('wantsRepair', true);
    model.set('moves', saved.repair.moves);
  }
  if (!saved.challenge) warnOfUnsavedMoves(el, model, 'moves');
}
