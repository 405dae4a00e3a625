import type { Move } from '../../../engines/state-space/moves.js';
import type { System } from '../../../model/system.js';
import { type Game, type GameOptions, gameOf } from '../../../play/game.js';
import { searchForHint } from '../../../play/hint-search.js';
import { stageOf } from '../../../play/stage-view-model.js';
import type { Model, Shared } from '../widget-state.js';
import page from './index.js';

/**
 * A play in a page without a kernel: the engine runs in the page itself.
 *
 * @returns what the page and the engine share; `get('moves')` is what has been played
 */
export const mount = (el: HTMLElement, system: System, options: GameOptions = {}): Model =>
  mountGame(el, gameOf(system, options), []);

/** The same for a game, after some moves; `note` is said under its goal. */
export function mountGame(el: HTMLElement, game: Game, moves: readonly Move[], note = ''): Model {
  const state: { -readonly [key in keyof Shared]: Shared[key] } = {
    moves,
    stage: stageOf(game, moves),
    goal: game.goal,
    asks: game.asks,
    note,
    asked: null,
    answer: null,
  };
  const heard = new Map<string, Set<() => void>>();
  const tell = (key: keyof Shared): void => {
    for (const changed of heard.get(`change:${key}`) ?? []) changed();
  };
  /** Looks for a way, and lets the page paint in between; gives it up once the reader goes on. */
  const look = (asked: readonly Move[], looking: ReturnType<typeof searchForHint>): void => {
    setTimeout(() => {
      for (const until = performance.now() + 30; state.asked === asked && performance.now() < until; ) {
        const { done, value } = looking.next();
        if (!done) continue;
        state.answer = { ...value, from: asked };
        tell('answer');
        return;
      }
      if (state.asked === asked) look(asked, looking);
    });
  };
  const set = new Set<keyof Shared>();
  const model: Model = {
    get: (key) => state[key],
    set(key, value) {
      state[key] = value;
      set.add(key);
    },
    save_changes() {
      const keys = [...set];
      set.clear();
      if (keys.includes('moves')) {
        state.stage = stageOf(game, state.moves);
        state.asked = null;
        tell('stage');
      }
      const { asked } = state;
      if (!keys.includes('asked') || !asked) return;
      look(asked, searchForHint(game, asked));
    },
    on: (event, changed) => void heard.set(event, (heard.get(event) ?? new Set()).add(changed)),
    off: (event, changed) => void heard.get(event)?.delete(changed),
  };
  page.render({ model, el });
  return model;
}
