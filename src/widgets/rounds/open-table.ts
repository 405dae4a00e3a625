/* Turns the arguments of `play`, or an attack, into a game in rounds. */

import { attackRecords } from '../../engines/fuzz/timed/attack-record.js';
import {
  BUILT_IN_PROPERTIES,
  checkProperties,
  hasBuiltInPredicate,
} from '../../engines/properties/properties.js';
import { isInRounds, NoProof } from '../../engines/question/round-model.js';
import { runSystems } from '../../engines/results/result-provenance.js';
import type { Run } from '../../engines/results/run-record.js';
import { poseRoundProblem, type ToleranceOptions } from '../../engines/tolerance/tolerance.js';
import { resolveNodeNames } from '../../figures/core/check-arguments.js';
import { readHistory } from '../../figures/diagrams/round-table/round-history.js';
import { checkSystem, isSystem, type System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { findPosition } from '../../play/rounds/convert-runs.js';
import { isAllowed, type RoundRules } from '../../play/rounds/position.js';
import { RoundGame } from '../../play/rounds/round-game.js';
import { listNodes } from '../../util/algorithms/collections.js';
import {
  checkBoolean,
  checkInteger,
  checkOptionNames,
  checkString,
  invalidArgument,
  isRecord,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Play, PlayOptions } from '../game/play-types.js';
import { isTableLink, parseTableLink, playRounds, type TableSetup } from './play-rounds.js';

const PRESENTATION = ['names', 'goal', 'hints', 'from'];

const declaresLoss = ({ network }: System): boolean => [network.loss].flat(2).some((loss) => loss > 0);

/** Under loss, only safety can be judged. */
const asksOnlyForSafety = ({ properties }: PlayOptions): boolean =>
  properties === undefined ||
  (checkProperties(properties).every(({ kind }) => kind === 'always') && properties.length > 0);

const ANY_LOSS = { lose: 'any' } as const;

/** Whether this is a protocol in rounds whose only fault is loss, and no option needs single moves. */
export function asksForTableWithLoss(system: System, options: PlayOptions): boolean {
  if (!isSystem(system) || !isInRounds(system)) return false;
  const isLossy =
    options.faults === undefined ? declaresLoss(system) : deepEqual(options.faults as Value, ANY_LOSS);
  return isLossy && !needsMoves(options, ['values', 'faults']) && asksOnlyForSafety(options);
}

/** @param others the options besides `properties` and those of presentation that this table takes */
const needsMoves = (options: PlayOptions, others: readonly string[] = []): boolean =>
  Object.keys(options).some((name) => ![...PRESENTATION, 'properties', ...others].includes(name)) ||
  (options.from !== undefined && !isTableLink(options.from));

/** Implements `play` with the option `traitors`. */
export function playTable(system: System, options: PlayOptions): Play {
  checkSystem('play()', system);
  checkOptionNames('play() with `traitors`', options, [
    'traitors',
    'strategy',
    'faults',
    'properties',
    'values',
    'alsoCheck',
    ...PRESENTATION,
  ]);
  if (!isInRounds(system))
    throw new ArgumentError(
      'play() takes `traitors` only for a protocol that inRounds() has made. For any other, list what each traitor can say in `faults.byzantine`.',
    );
  const { names, goal, hints, from, alsoCheck, traitors: given, ...asked } = options;
  const faulty = listFaultyNodes(given, system.nodes);
  if (declaresLoss(system) && asksOnlyForSafety(options)) asked.faults ??= ANY_LOSS;
  let game: RoundGame;
  try {
    const posed = poseRoundProblem('play()', system, faulty.length, asked as Partial<ToleranceOptions>);
    game = new RoundGame(posed, checkNames(system, names), checkOtherProperties(alsoCheck));
  } catch (error) {
    if (!(error instanceof NoProof)) throw error;
    throw new ArgumentError(
      `play() cannot show this system as a table of rounds, because ${error.message}. Leave out \`traitors\` to play it move by move.`,
      { cause: error },
    );
  }
  if (from !== undefined && !isTableLink(from))
    throw invalidArgument('from of play() with `traitors`', 'the `link` of such a game', from);
  const position =
    from === undefined ? game.findStart(game.rules.traitors > 0 ? faulty : []) : parseTableLink(game, from);
  return playRounds({ game, position, ...checkTexts(options) });
}

/** A number stands for the first nodes, which are the leaders of most protocols. */
function listFaultyNodes(given: PlayOptions['traitors'], nodes: number): readonly number[] {
  if (!Array.isArray(given)) return listNodes(checkInteger('traitors of play()', given, 0, nodes - 1));
  const ids = Array.from(given, (id) => checkInteger('Each of `traitors` of play()', id, 0, nodes - 1));
  if (new Set(ids).size === ids.length && ids.length < nodes) return ids;
  throw invalidArgument(
    'traitors of play()',
    'a number, or a list of different ids that leaves a node loyal',
    given,
  );
}

function checkOtherProperties(given: PlayOptions['alsoCheck']): RoundRules['alsoCheck'] {
  if (given === undefined) return undefined;
  if (isRecord(given) && Object.values(given).every((one) => BUILT_IN_PROPERTIES.includes(one)))
    return Object.fromEntries(Object.entries(given).map(([label, { name }]) => [label, name]));
  throw invalidArgument(
    'alsoCheck of play()',
    'an object of built-in properties, such as { validity: unanimity }',
    given,
  );
}

const checkNames = (
  { nodes }: { readonly nodes: number },
  names: PlayOptions['names'],
): readonly string[] | null => (names === undefined ? null : resolveNodeNames(nodes, names));

const checkTexts = ({ goal, hints }: PlayOptions): Pick<TableSetup, 'goal' | 'hints'> => ({
  goal: goal ? checkString('goal of play()', goal) : undefined,
  hints: checkBoolean('hints of play()', hints ?? true),
});

/**
 * Opens an attack on the table. Returns null if the attack or an option needs the order of single moves.
 *
 * @param original opens the attack move by move
 */
export function playAttackOnTable(run: Run, options: PlayOptions, original: () => Play): Play | null {
  const posed = attackRecords.get(run.events)?.posed;
  const { from, names } = options;
  const properties = options.properties && checkProperties(options.properties);
  const isUnfit =
    needsMoves(options) || properties?.length === 0 || properties?.some(({ kind }) => kind === 'sometimes');
  const history = posed && !isUnfit && readHistory(run, runSystems.get(run.events)?.inputs ?? []);
  if (!history) return null;

  const problem = {
    ...posed.problem,
    ...(properties && { properties, hasOnlyBuiltInPredicates: properties.every(hasBuiltInPredicate) }),
  };
  const question = posed.question && {
    ...posed.question,
    criterion: { ...posed.question.criterion, properties: problem.properties },
  };
  let game: RoundGame;
  try {
    game = new RoundGame({ ...posed, problem, ...(question && { question }) }, checkNames(run, names));
  } catch (error) {
    if (error instanceof NoProof) return null;
    throw error;
  }
  const position = findPosition(history);
  if (!isAllowed(game.rules, position)) return null;
  const isWin = game.view(position).grid.violated !== null;
  // The random search may have found a violation that depends on the order of the moves within a round.
  if (!isWin && !properties) return null;
  return playRounds({
    game,
    position: isTableLink(from) ? parseTableLink(game, from) : position,
    attack: { position, isWin, run, original },
    ...checkTexts(options),
  });
}
