/** What a board says about a run: its labels, its notes and the quantity in question. */
import { describe, expect, test } from 'vitest';
import {
  always,
  consistency,
  decide,
  type Move,
  referencePaxos,
  role,
  setTimer,
  survivorAgreement,
  system,
  twoGenerals,
} from '../../src/index.js';
import { type Game, type GameOptions, gameOf } from '../../src/play/game.js';
import { wayOn } from '../../src/play/hint-search.js';
import { type Stage, stageOf } from '../../src/play/stage-view-model.js';
import { type ChallengeName, challenges, createChallengeGame } from '../../src/widgets/game/challenges.js';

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

test.each(Object.keys(challenges) as ChallengeName[])(
  "the challenge '%s' narrates no field and no timer",
  (name) => {
    const game = createChallengeGame(name);
    const moves: Move[] = [];
    const sentences: string[] = [];
    for (let move = 0; move < 12; move++) {
      const { choices, said } = stageOf(game, moves);
      sentences.push(said, ...choices.map(({ tells }) => tells));
      const possible = choices.flatMap((choice) => choice.move ?? []);
      if (possible.length > 0) moves.push(possible[(move * 7) % possible.length] as Move);
    }
    expect(sentences.join(' ')).toContain('receives');
    expect(sentences.join(' ')).not.toMatch(/ sets | timer|timeout|a traitor,/);
  },
);

test.each([
  ['half is enough', 'leader 1 decides tea, but leader 2 decides coffee'],
  ['lone attack', 'general A decides to attack, but general B stays home'],
  ['a traitor counts twice', expect.stringMatching(/^A decides (0, but B decides 1|1, but B decides 0)$/)],
  ['money from nowhere', undefined],
  ['two leaders', undefined],
] as const)("a win in '%s' names a contradiction only if the goal is one", (name, contradiction) => {
  const game = createChallengeGame(name);
  const { ended } = stageOf(game, wayOn(game, []).moves as Move[]);
  expect([ended?.result, ended?.contradiction]).toEqual(['won', contradiction]);
});

describe('the contradiction of a game', () => {
  /** Decides its input when it starts, and something else on its timeout. */
  const fickle = role({
    start: ({ input }) => [{}, decide(String(input)), setTimer('doubt', 1)],
    timer: { doubt: (me) => [me, decide('z')] },
  });
  const three = system({ nodes: 3, role: fickle, inputs: ['a', 'b', 'c'] });
  const start = (node: number): Move => ({ move: 'start', node });
  const findEnd = (options: GameOptions, ...moves: Move[]) =>
    stageOf(gameOf(three, { names: ['A', 'B', 'C'], faults: { crash: 1 }, ...options }), moves).ended;

  test('is not named if another property has won, although nodes disagree', () => {
    const properties = [always('C stays out', ({ nodes }) => nodes[2]?.decided === undefined)];
    const ended = findEnd({ properties }, start(0), start(1), start(2));
    expect(ended).toEqual({ name: 'C stays out', kind: 'always', after: 3, result: 'won' });
  });

  test('is that of the winning move, whatever is played afterwards', () => {
    const ended = findEnd({ properties: [consistency] }, start(1), start(2), start(0));
    expect(ended?.contradiction).toBe('B decides b, but C decides c');
  });

  test('involves a crashed node only if the property counts its decision', () => {
    const moves: Move[] = [start(0), { move: 'crash', node: 0 }, start(1), start(2)];
    expect(findEnd({ properties: [consistency] }, ...moves)?.contradiction).toMatch(/^A .* but B /);
    expect(findEnd({ properties: [survivorAgreement] }, ...moves)?.contradiction).toMatch(/^B .* but C /);
  });

  test('may be that of a single node', () => {
    const ended = findEnd({ properties: [consistency] }, start(0), { move: 'timer', node: 0, name: 'doubt' });
    expect(ended?.contradiction).toBe('A decides a, but then decides z');
  });
});
