import { isInRounds, NoProof } from '../../engines/question/round-model.js';
import type { Run } from '../../engines/simulate/run.js';
import { checkMoves, type Move } from '../../engines/state-space/moves.js';
import { replay } from '../../engines/state-space/replay.js';
import { displaySymbol } from '../../jupyter/display.js';
import { isSystem, type System } from '../../model/system.js';
import { GAME_OPTIONS, type Game, type GameOptions, gameOf } from '../../play/game.js';
import { wayOn } from '../../play/hint-search.js';
import { linkOf, movesOf } from '../../play/move-link.js';
import { type ChallengeInfo, type SavedGame, saveGame } from '../../play/saved-game.js';
import { stageOf } from '../../play/stage-view-model.js';
import { writeScript } from '../../play/write-script.js';
import { checkChoice, checkOptionNames, isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { silenceHandlers } from '../../util/side-effects/mute-console.js';
import { gameScripts } from '../game-scripts.js';
import { isTableChallenge, tableChallenges } from '../rounds/generals-challenges.js';
import { asksForTableWithLoss, playTable } from '../rounds/open-table.js';
import { isTableLink } from '../rounds/play-rounds.js';
import { embedState } from '../standalone-html.js';
import { snapshotWidget } from '../widget-state-snapshot.js';
import { challenges, createChallengeGame, createRepairGame, describeChallenge } from './challenges.js';
import { css, esm } from './game-bundle.js';
import { drawOpening } from './opening-figure.js';
import type { Play, PlayOptions } from './play-types.js';
import { drawGame } from './static-figure.js';
import { describeGame, formatInvitation, isWon } from './status-text.js';
import { createGameState, type GameState, storeMoves, switchProtocol } from './widget-state.js';

export type { Play, PlayOptions };

/**
 * Creates a game in which you are the network: you choose which message arrives next, which is lost, and which node
 * crashes. It works for any system. The available moves are those that `explore` searches, so the game can tell you
 * whether a property can still be violated, and show you how. That search stops after 500,000 states. You win by making an `always`
 * property false, or a `sometimes` property true. Of identical messages, the oldest arrives.
 *
 * A protocol from `inRounds` is played on a table of rounds instead if you give the option `traitors` or `faults: { lose: 'any' }`,
 * or if its network has loss. You click what a traitor says, a message or an input, and the whole run follows at once. The exact
 * search shows a win, or proves that there is none.
 *
 * A saved notebook holds the game's state as `text/html`, which is playable without a kernel, and its caption as
 * `text/plain`. The kernel draws a picture, `image/svg+xml`, of the opening position, and again a moment after each move.
 * Reports show it, and so do pages that run no scripts. A move without a kernel removes that picture, and the site's kernel draws
 * none; a report then draws it. Outside the workbook, `nbconvert --execute` needs `--ExecutePreprocessor.store_widget_state=False`.
 *
 * @throws ArgumentError if an option is unknown or out of range
 * @example
 * const game = play(referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept' }), {
 *   properties: [consistency],
 *   goal: 'Make the two leaders decide different values.',
 * });
 * show(game);
 * game.moves        // []: nothing has been played yet
 */
export function play<Outcome extends string>(
  system: System<Outcome>,
  options: PlayOptions = {},
): Play<Outcome> {
  if (givesLossRate(options)) throw createLossError(system);
  checkOptionNames('play()', options, [
    ...GAME_OPTIONS,
    'from',
    'traitors',
    'strategy',
    'values',
    'alsoCheck',
  ]);
  const { from = [], traitors, strategy, values, alsoCheck, ...others } = options;
  if (traitors !== undefined) return playTable(system, options) as Play<Outcome>;
  if (alsoCheck !== undefined)
    throw new ArgumentError(
      'play() takes `alsoCheck` only together with `traitors`. Add that option, as in traitors: 1.',
    );
  let note = TABLE_NOTE;
  if (asksForTableWithLoss(system, options)) {
    try {
      return playTable(system, { ...options, traitors: 0 }) as Play<Outcome>;
    } catch (error) {
      // Single moves need no timing, and let the player step up to a handler that throws.
      const canFallBack = error instanceof ArgumentError || error instanceof ProtocolError;
      if (!canFallBack || isTableLink(from) || values !== undefined) throw error;
      note = explainFallback(error);
    }
  }
  if (strategy !== undefined || values !== undefined || isTableLink(from))
    throw new ArgumentError(
      'play() takes `strategy`, `values` or the link of a table only together with `traitors`. Add that option, as in traitors: 1.',
    );
  const game = gameOf(system, others);
  const moves = typeof from === 'string' ? movesOf(game, from) : checkMoves(from, system, 'play()');
  return createPlay(game, moves, undefined, isInRounds(system) && moves.length === 0 ? note : '');
}

/**
 * Starts a predefined game in which you break a protocol by hand; see {@link play}. The goal states the length of the
 * shortest solution. When you win, the game compares your moves with it, and says why you won. `'money from nowhere'`,
 * `'half is enough'` and `'an overlap is not enough'` then offer the repaired protocol, and show the step at which it stops your attack.
 *
 * | name | flaw | fewest moves |
 * | --- | --- | --- |
 * | `'slow or dead'` | a timeout mistakes a slow leader for a crashed one | 3 |
 * | `'lone attack'` | none: two generals cannot agree | 4 |
 * | `'money from nowhere'` | messages can overtake a snapshot's markers | 5 |
 * | `'a traitor counts twice'` | one of three voters lies | 8 |
 * | `'two leaders'` | in this Raft a server may vote for two candidates | 8 |
 * | `'half is enough'` | half of the acceptors count as a majority | 10 |
 * | `'an overlap is not enough'` | the only acceptor accepts every Begin | 10 |
 * | `'a traitor votes'` | an acceptor lies, and Paxos tolerates only crashes | 18 |
 * | `'the slide to the letter'` | an acceptor accepts every Begin | 18 |
 * | `'a promise forgotten'` | an acceptor forgets its promise in a crash | 20 |
 * | `'nobody decides'` | none: keep Paxos undecided for 20 moves | 20 |
 *
 * `'three generals'` and `'four generals'` are played on a table of rounds. In both, you are one traitor against oral messages.
 *
 * @param name one of these two, or a name from the table, which runs from easiest to hardest
 * @throws ArgumentError for any other name
 * @example
 * const game = challenge('lone attack');
 * show(game);
 * game.moves   // []: nothing has been played yet
 */
export function challenge(name: keyof typeof challenges | keyof typeof tableChallenges): Play {
  checkChoice('The challenge', name, Object.keys({ ...challenges, ...tableChallenges }));
  if (isTableChallenge(name)) return tableChallenges[name]();
  return createPlay(createChallengeGame(name), [], {
    info: describeChallenge(name),
    repair: createRepairGame(name),
  });
}

const LOSSY_TABLE = "play(system, { faults: { lose: 'any' } })";

const TABLE_NOTE = `This protocol works in rounds. To play it on a table, write ${LOSSY_TABLE} to lose messages, or play(system, { traitors: 1 }) to lie.`;

const explainFallback = ({ cause, message }: Error): string =>
  cause instanceof NoProof
    ? `This game goes move by move, and not on a table of rounds, because ${cause.message}.`
    : `This game goes move by move, because the table of rounds reports an error: ${message.split('\n')[0]}`;

function givesLossRate(options: unknown): boolean {
  if (!isRecord(options)) return false;
  const { faults } = options as { readonly faults?: { readonly lose?: unknown } };
  const lose = faults?.lose;
  const isRate = lose === true || (typeof lose === 'number' && lose > 0 && lose < 1);
  return isRate || 'loss' in options || 'network' in options || (isRecord(faults) && 'loss' in faults);
}

function createLossError(system: unknown): ArgumentError {
  const remedy =
    isSystem(system) && isInRounds(system)
      ? `Write ${LOSSY_TABLE}.`
      : 'Leave that option out: by default, you can lose any message.';
  return new ArgumentError(
    `play() takes no loss rate or network, because you choose which messages are lost. ${remedy}`,
  );
}

/** Opens a check's counterexample. The protocol is the student's own, so the violation is not shown as a win. */
export function reviewCounterexample(system: System, moves: readonly Move[], options: GameOptions): Play {
  return createPlay({ ...gameOf(system, options), isReview: true }, moves);
}

function createPlay<Outcome extends string>(
  first: Game,
  from: readonly Move[],
  { info: challenge, repair }: { readonly info?: ChallengeInfo; readonly repair?: Game | undefined } = {},
  note = '',
): Play<Outcome> {
  /** The game on the board, which is `repair` once the player has switched to it. */
  let game = first;
  const state = createGameState(game, from, note, challenge);
  const replayMoves = (moves: readonly Move[]): Run<Outcome> =>
    silenceHandlers(() => replay(game.given as System<Outcome>, moves, { faults: game.faults }));
  // Recording the protocol is expensive, and does not depend on the moves.
  let saved: SavedGame | undefined;
  const renderHtml = (current: Pick<GameState, 'moves' | 'attack'>): string => {
    saved ??= {
      ...saveGame(first, []),
      ...(challenge && { challenge }),
      ...(repair && { repair: { ...saveGame(repair, []), isShown: false } }),
    };
    const stored = storeMoves(saved, current, game === repair);
    return embedState('saved', stored, formatInvitation(first.goal)) + gameScripts.saved();
  };
  const page = snapshotWidget<GameState>(
    { esm, css, state },
    {
      input: 'stage',
      describe: ({ goal, stage, challenge }) => describeGame(goal, stage, challenge),
      draw: ({ moves, stage }) =>
        moves.length === 0 ? drawOpening(stage) : drawGame(replayMoves(moves), first),
      html: renderHtml,
      isWon: ({ stage }) => isWon(stage),
    },
  );
  const readMoves = (): Pick<GameState, 'moves' | 'attack'> => ({
    moves: page.get('moves'),
    attack: page.get('attack'),
  });
  page.on('moves', (moves) => page.set({ stage: stageOf(game, moves), asked: null, answer: null }));
  page.on('asked', (moves) => {
    if (moves) page.set({ answer: { ...wayOn(game, moves), from: moves } });
  });
  page.on('wantsRepair', (wantsRepair) => {
    game = wantsRepair && repair ? repair : first;
    page.set(switchProtocol(game, readMoves()));
  });
  return {
    get moves() {
      return page.get('moves');
    },
    get run() {
      return replayMoves(page.get('moves'));
    },
    get script() {
      return writeScript(game.given, page.get('moves'), game);
    },
    get link() {
      return linkOf(game, page.get('moves'));
    },
    get html() {
      return renderHtml(readMoves());
    },
    save: async (path, options) => drawGame(replayMoves(page.get('moves')), first).save(path, options),
    [displaySymbol]: page[displaySymbol],
  };
}
