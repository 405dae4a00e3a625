import { gameFrom, type Saved } from '../../../play/saved-game.js';
import { lostText } from '../status-text.js';
import { mountGame } from './run-without-kernel.js';

/*
 * What a saved notebook has beside each play: it makes all plays of the page that are not yet there, so it does not matter how often
 * the page has it.
 */

for (const el of document.querySelectorAll<HTMLElement>('[data-ql-saved]')) {
  const saved: Saved = JSON.parse(el.dataset.qlSaved as string);
  delete el.dataset.qlSaved;
  const { game, lost } = gameFrom(saved);
  mountGame(el, game, saved.moves, lostText(lost));
}
