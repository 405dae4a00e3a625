import { restoreGame, type SavedGame } from '../../../play/saved-game.js';
import { dispatchMove } from '../../page/store-snapshots.js';
import { describeGame, describeMissingProperties } from '../status-text.js';
import { storeMoves } from '../widget-state.js';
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
  model.on('change:stage', () => {
    const stage = model.get('stage');
    const state = storeMoves(
      saved,
      { moves: stage.moves, attack: model.get('attack') },
      stage.isRepair === true,
    );
    dispatchMove(el, state, describeGame(model.get('goal'), stage, model.get('challenge')));
  });
}
