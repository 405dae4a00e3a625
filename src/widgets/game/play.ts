import type { Run } from '../../engines/simulate/run.js';
import { checkMoves } from '../../engines/state-space/check-moves.js';
import type { Move } from '../../engines/state-space/moves.js';
import { replay } from '../../engines/state-space/replay.js';
import { spaceTime } from '../../figures/diagrams/space-time/space-time.js';
import type { Displayable } from '../../jupyter/display.js';
import { displaySymbol } from '../../jupyter/display.js';
import type { System } from '../../model/system.js';
import { type GameOptions, gameOf } from '../../play/game.js';
import { wayOn } from '../../play/hint-search.js';
import { linkOf, movesOf } from '../../play/move-link.js';
import { type Saved, savedOf } from '../../play/saved-game.js';
import { stageOf } from '../../play/stage-view-model.js';
import { checkOptionNames } from '../../util/argument-checks.js';
import { snapshotWidget } from '../snapshot-widget.js';
import { css, esm } from './game-bundle.js';
import { savedPage } from './saved-game-html.js';
import { endedText } from './status-text.js';
import type { Shared } from './widget-state.js';

export interface PlayOptions extends GameOptions {
  /** What has been played already: moves, or the `link` of a play of the same system. Default: nothing. */
  readonly from?: readonly Move[] | string;
}

/** A run that one plays by hand. */
export interface Play<Outcome extends string = string> extends Displayable {
  /** What has been played so far: plain data, for `replay` and `explore`, or for a file. */
  readonly moves: readonly Move[];
  /** The run that it makes, for `spaceTime`, `explain` and all else that takes one. */
  readonly run: Run<Outcome>;
  /** The same as a short text: `play(system, { from: link })` goes on from there. */
  readonly link: string;
  /** The same to be played in any page: HTML that needs neither a kernel nor anything else. */
  readonly html: string;
}

/**
 * A run in which you are the network: in the cell's output you choose which message arrives next, which one is lost and who crashes,
 * for any system, also one that you have just written. What can be clicked is what `explore` searches, so it can say whether it can
 * still go wrong from where you are, and show you how.
 *
 * @throws ArgumentError for an option that is unknown or out of range
 * @example
 * const game = play(referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept' }), {
 *   properties: [consistency],
 *   goal: 'Make the two leaders decide different values.',
 * });
 * game.moves        // []: nothing has been played yet
 */
export function play<Outcome extends string>(
  system: System<Outcome>,
  options: PlayOptions = {},
): Play<Outcome> {
  checkOptionNames('play', options, [
    ...['faults', 'properties', 'atRest', 'lasting', 'names', 'shows', 'goal', 'from'],
  ]);
  const { from = [], ...others } = options;
  const game = gameOf(system, others);
  const begun = stageOf(
    game,
    typeof from === 'string' ? movesOf(game, from) : checkMoves(from, system, 'play'),
  );
  const state: Shared = {
    moves: begun.moves,
    stage: begun,
    goal: game.goal,
    asks: game.asks,
    note: '',
    asked: null,
    answer: null,
  };
  const replayMoves = (moves: readonly Move[]): Run<Outcome> =>
    replay(system, moves, { faults: game.faults });
  // Recording the protocol is expensive, and does not depend on the moves.
  let saved: Saved | undefined;
  const renderHtml = (moves: readonly Move[]): string => {
    saved ??= savedOf(game, []);
    return savedPage({ ...saved, moves });
  };
  const page = snapshotWidget<Shared>(
    { esm, css, state },
    {
      input: 'stage',
      describe: describeGame,
      draw: ({ moves }) => (moves.length === 0 ? null : spaceTime(replayMoves(moves), { names: game.names })),
      html: ({ moves }) => renderHtml(moves),
    },
  );
  page.on('moves', (moves) => page.set({ stage: stageOf(game, moves), asked: null, answer: null }));
  page.on('asked', (moves) => {
    if (moves) page.set({ answer: { ...wayOn(game, moves), from: moves } });
  });
  return {
    get moves() {
      return page.get('moves');
    },
    get run() {
      return replayMoves(page.get('moves'));
    },
    get link() {
      return linkOf(game, page.get('moves'));
    },
    get html() {
      return renderHtml(page.get('moves'));
    },
    [displaySymbol]: page[displaySymbol],
  };
}

function describeGame({ goal, stage }: Shared): string {
  if (stage.moves.length === 0) return `To be played: run this cell. ${goal}`.trimEnd();
  const result = stage.ended ? `${endedText(stage)}.` : '';
  return `${goal} Moves played: ${stage.moves.length}. ${result}`.trim();
}
