/** What a board says about a run: its labels, its notes and the quantity in question. */
import { expect, test } from 'vitest';
import { always, type Move, referencePaxos, twoGenerals } from '../../src/index.js';
import { type Game, type GameOptions, gameOf } from '../../src/play/game.js';
import { type Stage, stageOf } from '../../src/play/stage-view-model.js';
import { challenges, createChallengeGame } from '../../src/widgets/game/challenges.js';

/** Clicks the first button whose caption starts with each of `clicks`, or for `lose …` its ×. */
function playButtons(game: Game, ...clicks: readonly string[]): Stage {
  const moves: Move[] = [];
  for (const click of clicks) {
    const text = click.replace(/^lose /, '');
    const choice = stageOf(game, moves).choices.find(({ caption }) => caption.join(' ').startsWith(text));
    moves.push((text === click ? choice?.move : choice?.lose) as Move);
  }
  return stageOf(game, moves);
}

test.each([
  [['record'], '2 + ? = ?', false],
  [['pay B', 'record', 'Marker', 'Marker'], '1 + 2 = 3', true],
  [['record', 'pay B', 'Transfer', 'Marker', 'Marker'], '2 + 3 = 5', true],
  [['pay B', 'Transfer', 'record', 'Marker', 'Marker'], '1 + 3 = 4', false],
])("after %j, the snapshot's total is %s", (clicks, sum, isWon) => {
  const { total, ended } = playButtons(createChallengeGame('money from nowhere'), 'start', ...clicks);
  expect([total, ended !== null]).toEqual([`Total recorded: ${sum}`, isWon]);
});

test("a challenge tells a timer as the node's action, and leaves out the fields that play no part", () => {
  const { said, arrows } = playButtons(createChallengeGame('money from nowhere'), 'start', 'pay B');
  expect(said).toMatch(/^Account A chooses to pay B/);
  expect(said).not.toMatch(/timer|timeout|number/);
  expect(arrows.map(({ caption }) => caption)).toEqual([['Transfer', 'amount 1']]);
});

test('the option `timers` names an action on its button, in the diagram and in the narration', () => {
  const { system, options } = challenges['slow or dead'];
  const playTimer = (more: GameOptions, click: string): Stage =>
    playButtons(gameOf(system, { ...options, ...more }), 'start', 'start', click);
  const { events, said } = playTimer({ timers: { wait: 'give up' } }, 'give up');
  expect(events.at(-1)?.notes[0]).toBe('give up');
  expect(said).toMatch(/^Deputy chooses to give up/);
  expect(playTimer({}, 'timeout wait').events.at(-1)?.notes[0]).toBe('timeout wait');
});

test('the option `timers` refuses an unknown timer, and an action that is no text', () => {
  const { system } = challenges['slow or dead'];
  expect(() => gameOf(system, { timers: { wiat: 'give up' } })).toThrow(/'wiat'.* Use one of: wait\.$/);
  expect(() => gameOf(system, { timers: { wait: '' } })).toThrow('must be a non-empty string');
  expect(() => gameOf(system, { timers: 'wait' as never })).toThrow('must be an object');
  expect(() => gameOf(twoGenerals({ messages: 3 }), { timers: { wait: 'give up' } })).toThrow(
    'Leave that option out',
  );
});

test('a challenge has the same word for a value in messages, states and decisions, but not in moves', () => {
  const game = createChallengeGame('an overlap is not enough');
  const { arrows, events, moves } = playButtons(game, 'start', 'Collect', 'Last', 'Begin', 'Accept');
  expect(arrows[2]?.caption).toEqual(['Begin', 'round 1', 'value tea']);
  expect(events.flatMap(({ notes }) => notes)).toEqual(['proposes tea', 'accepted tea']);
  expect(events.at(-1)?.decided).toBe('tea');
  expect(moves[3]).toMatchObject({ message: { round: 1, value: 1 } });
});

test('the events of any game note what they changed, or that they ignored a message', () => {
  const game = gameOf(referencePaxos({ leaders: 2, acceptors: 1 }), {});
  const { events } = playButtons(game, 'start', 'start', 'Collect round 2', 'Collect round 1');
  expect(events.slice(2).map(({ notes }) => notes)).toEqual([['promised 2'], ['ignores it']]);
});

test('a node is marked as undecided only once the game has ended at rest', () => {
  const both = always('both attack, or neither', ({ nodes: [a, b] }) => a?.decided === b?.decided);
  const game = gameOf(twoGenerals({ messages: 2 }), { atRest: [both] });
  const listMarks = (...clicks: string[]) =>
    playButtons(game, ...clicks).nodes.map(({ undecided }) => undecided);
  expect(listMarks('start', 'Propose')).toEqual([undefined, undefined]);
  expect(listMarks('start', 'Propose', 'lose Acknowledge')).toEqual(['never decides', undefined]);
});
