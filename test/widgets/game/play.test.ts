/** The data model of interactive games: what is displayed, which moves are offered, and how a game ends. */
import { describe, expect, test } from 'vitest';
import {
  always,
  broadcast,
  challenge,
  consistency,
  decide,
  eventually,
  explore,
  type Move,
  paxosRound,
  play,
  possibleMoves,
  referencePaxos,
  role,
  setTimer,
  system,
  toss,
  twoGenerals,
} from '../../../src/index.js';
import { gameOf } from '../../../src/play/game.js';
import { wayOn } from '../../../src/play/hint-search.js';
import { restoreGame, saveGame } from '../../../src/play/saved-game.js';
import { stageOf } from '../../../src/play/stage-view-model.js';
import {
  type Challenge,
  challenges,
  createChallengeGame,
  describeChallenge,
} from '../../../src/widgets/game/challenges.js';
import { assignSlots, type Slot } from '../../../src/widgets/game/page/node-lanes.js';
import type { PlayOptions } from '../../../src/widgets/game/play.js';
import { describeEnding, isWon } from '../../../src/widgets/game/status-text.js';

describe('a built-in challenge game', () => {
  test.each(Object.entries(challenges))(
    '"%s" has a shortest win of exactly the number of moves that it advertises',
    (name, { system: of, ...one }: Challenge) => {
      const options: PlayOptions = one.options;
      const game = gameOf(of, options);
      const { faults, properties } = game;
      // The explorer supports neither `lasting` nor `atRest`.
      const isLong = options.lasting !== undefined || options.atRest !== undefined;
      const moves = isLong
        ? wayOn(game, []).moves
        : explore(of, { faults, properties, reduce: { dropDead: true } }).properties[0]?.moves;
      expect(moves).toHaveLength(one.fewest);
      const won = stageOf(game, moves as readonly Move[]);
      expect(won.ended?.after).toBe(one.fewest);
      expect(stageOf(game, (moves as readonly Move[]).slice(0, -1)).ended).toBeNull();
      expect(challenge(name as keyof typeof challenges).moves).toEqual([]);
    },
  );

  test('shows the minimum number of moves after a longer win', () => {
    const stage = stageOf(createChallengeGame('lone attack'), []);
    const ended = { name: 'p', kind: 'always', after: 11, result: 'won' } as const;
    expect(describeEnding({ ...stage, ended }, describeChallenge('two leaders'))).toMatch(
      /^You won in 11 moves \(the minimum is 8\)/,
    );
  });

  test('that requires 20 moves without a decision ends when a value is decided', () => {
    const { system: paxos, options } = challenges['nobody decides'];
    const game = gameOf(paxos, options);
    const decided = explore(paxos, { properties: game.properties, reduce: { dropDead: true } }).properties[0];
    expect(stageOf(game, decided?.moves as readonly Move[]).ended?.name).toBe('nothing is decided');
    // Without losses or a rival leader, the decision cannot be delayed that long.
    const alone = gameOf(referencePaxos({ leaders: 1, acceptors: 3 }), {
      faults: {},
      properties: options.properties,
      lasting: 20,
    });
    expect(wayOn(alone, [])).toMatchObject({ moves: null, never: true });
  });
});

const names = ['leader', 'acceptor 1', 'acceptor 2'];
const paxos = () => gameOf(paxosRound({ nodes: 3, loss: 0 }), { names });

test('a game offers the player exactly the moves that possibleMoves() returns', () => {
  const game = paxos();
  const moves: Move[] = [];
  for (let i = 0; i < 6; i++) {
    const { choices, nodes } = stageOf(game, moves);
    const offered = [
      ...choices.flatMap(({ move, lose, duplicate }) => [move, lose, duplicate]),
      ...nodes.map(({ crash }) => crash),
    ].filter((move) => move !== null);
    const possible = possibleMoves(game.given, moves, { faults: game.faults });
    expect(new Set(offered.map((move) => JSON.stringify(move)))).toEqual(
      new Set(possible.map((move) => JSON.stringify(move))),
    );
    moves.push(choices.find(({ move }) => move !== null)?.move as Move);
  }
});

test('the preview of a move matches its effect', () => {
  const game = paxos();
  const begun = stageOf(game, []);
  const [start] = begun.choices;
  expect(start).toMatchObject({ node: 0, label: 'start', from: null, idle: false });
  expect(start?.tells).toMatch(
    /^Leader starts and sends Collect\(round 1\) to acceptor 1 and acceptor 2\. Leader receives /,
  );
  const after = stageOf(game, [start?.move as Move]);
  expect(after.said).toBe(start?.tells);
  expect(after.choices.map(({ label, from, node }) => [label, from, node])).toEqual([
    ['Collect 1', 0, 1],
    ['Collect 1', 0, 2],
  ]);
  // A lost message is drawn up to its loss, and is no longer offered.
  const lost = stageOf(game, [start?.move as Move, after.choices[0]?.lose as Move]);
  expect(lost.arrows[0]).toMatchObject({ sent: 0, ended: 1, lost: true });
  expect(lost.choices).toHaveLength(1);
});

test("a message's label has the round first, as in the diagram of the same moves", () => {
  const voter = role({ start: () => [{}, broadcast({ type: 'Vote', bit: 0, round: 1 })] });
  const game = gameOf(system({ nodes: 2, role: voter }), {});
  const { arrows } = stageOf(game, [{ move: 'start', node: 0 }]);
  expect(arrows.map(({ label }) => label)).toEqual(['Vote 1, 0']);
  expect(arrows.map(({ caption }) => caption)).toEqual([['Vote', 'round 1', 'bit 0']]);
});

test('a game offers each result of a coin toss as a move, and marks a timeout as early while a message is pending', () => {
  const coins = role<{ side?: number }, { type: 'Hello' }>({
    start: (self) => (self.id === 0 ? [{}, toss('coin', 2)] : [{}, setTimer('wait', 5)]),
    toss: { coin: (_, side) => [{ side }, broadcast({ type: 'Hello' } as const)] },
    timer: { wait: (me) => [me, decide('late')] },
    on: { Hello: (me) => [me, decide('in time')] },
  });
  const game = gameOf(system({ nodes: 2, role: coins }), {});
  const faces = stageOf(game, []).choices.filter(({ node }) => node === 0);
  expect(faces.map(({ label }) => label)).toEqual(['start · 0', 'start · 1']);
  const started = stageOf(game, [faces[1]?.move as Move]);
  expect(started.nodes[0]?.state).toEqual([{ name: 'side', text: '1' }]);
  const other = started.choices.find(({ label }) => label === 'start');
  const both = stageOf(game, [...started.moves, other?.move as Move]);
  expect(both.choices.map(({ label, early }) => [label, early])).toEqual([
    ['Hello', false],
    ['wait', true],
  ]);
});

test('a game displays only the state fields listed in `shows`, under their labels', () => {
  const pair = system({
    nodes: 2,
    role: role<{ account: { balance: number }; note: string }, never>({
      start: () => ({ account: { balance: 2 }, note: 'long' }),
    }),
  });
  const game = gameOf(pair, { shows: { money: 'account.balance', debts: 'account.debts' } });
  expect(stageOf(game, []).nodes[0]?.state).toEqual([{ name: 'money', text: '2' }]);
});

test('a game narrates only the fields that it shows, and calls no hidden change ignoring', () => {
  const system = referencePaxos({ leaders: 1, acceptors: 3 });
  const game = gameOf(system, { shows: { step: 'phase' } });
  const moves: Move[] = [];
  const said = ['start', 'Collect 1', 'Last 1'].map((label) => {
    const choice = stageOf(game, moves).choices.find((one) => one.label.startsWith(label));
    moves.push(choice?.move as Move);
    expect(choice?.tells).toBe(stageOf(game, moves).said);
    return stageOf(game, moves).said;
  });
  // The acceptor's promise, and the leader's list of one reply, are hidden.
  expect(said.slice(1).join(' ')).not.toMatch(/sets|ignores/);
  expect(stageOf(gameOf(system, {}), moves).said).toContain('sets lasts');
});

test('a game colours each message by the node start that began its causal chain', () => {
  const game = gameOf(referencePaxos({ leaders: 2, acceptors: 2 }), {});
  const moves: Move[] = [];
  for (const label of ['start', 'start', 'Collect 2']) {
    moves.push(stageOf(game, moves).choices.find((one) => one.label === label)?.move as Move);
  }
  const { arrows } = stageOf(game, moves);
  expect(arrows.map(({ label, thread }) => [label, thread])).toEqual([
    ['Collect 1', 0],
    ['Collect 1', 0],
    ['Collect 2', 1],
    ['Collect 2', 1],
    ['Last 2', 1],
  ]);
});

test('the hint search returns a path to the goal, or reports that it is unreachable', () => {
  const game = gameOf(referencePaxos({ leaders: 2, acceptors: 2, mutant: 'half-quorum' }), {
    properties: [consistency],
  });
  const way = wayOn(game, []).moves as readonly Move[];
  expect(wayOn(game, way.slice(0, 4)).moves).toHaveLength(way.length - 4);
  expect(wayOn(game, way)).toMatchObject({ moves: [], never: false });
  const right = gameOf(referencePaxos({ leaders: 2, acceptors: 2 }), { properties: [consistency] });
  expect(wayOn(right, [])).toMatchObject({ moves: null, never: true });
  const both = always('both attack, or neither', ({ nodes: [a, b] }) => a?.decided === b?.decided);
  const safe = gameOf(twoGenerals({ messages: 1 }), { faults: {}, atRest: [both] });
  expect(wayOn(safe, [])).toMatchObject({ moves: null, never: true });
});

test('a link encodes all moves of a game, and an invalid link is rejected', () => {
  const round = paxosRound({ nodes: 3, loss: 0 });
  const moves: Move[] = [];
  for (let i = 0; i < 5; i++) moves.push(possibleMoves(round, moves, { faults: { lose: 'any' } })[0] as Move);
  const played = play(round, { from: moves });
  expect(played.link).toMatch(/^\d+(\.\d+){4}$/);
  expect(play(round, { from: played.link }).moves).toEqual(moves);
  expect(played.run.messages.length).toBeGreaterThan(0);
  expect(() => play(round, { from: '0.99' })).toThrow(
    /'0\.99' is not a link to a game of this system: move 2 \('99'\) is not possible/,
  );
});

test('play() rejects eventually() properties and a wrong number of node names', () => {
  const never = eventually('somebody decides', () => false);
  expect(() => play(twoGenerals(), { properties: [never] })).toThrow(/Use always\(\) or sometimes\(\)/);
  expect(() => play(twoGenerals(), { names: ['A'] })).toThrow(/`names` must be an array of 2 strings/);
});

test('a move button keeps its position while other buttons are added and removed', () => {
  const slots = new Map<string, Slot>();
  const assign = (...labels: string[]) => {
    assignSlots(
      slots,
      labels.map((label) => ({ key: label.charAt(0), caption: [label] })),
    );
    return Object.fromEntries([...slots].map(([key, { place }]) => [key, place]));
  };
  assign('a', 'b', 'c');
  expect(assign('b', 'c')).toEqual({ b: 1, c: 2 });
  // A long label takes the first row that is free.
  expect(assign('b', 'c', 'x'.repeat(40), 'd', 'e', 'f')).toEqual({ b: 1, c: 2, x: 4, d: 0, e: 3, f: 6 });
});

test.each([
  [
    [
      { round: 2, accepted: null },
      { round: 2, accepted: { round: 1, value: 'north' } },
    ],
    ['Promise 2, none', 'Promise 2, (1, north)'],
  ],
  [[{ value: 'a rather long value', round: 1 }], ['Promise 1, a rather long value']],
  [
    [{ votes: { A: 1 } }, { votes: { B: 1 } }],
    ['Promise(votes (A 1))', 'Promise(votes (B 1))'],
  ],
  [
    [{ value: 1 }, { value: '1' }],
    ['Promise 1', "Promise '1'"],
  ],
])('the buttons of the messages %j show every value, and differ', (contents, labels) => {
  const sender = {
    start: () => [{}, ...contents.map((fields) => broadcast({ type: 'Promise', ...fields }))],
  };
  const game = gameOf(system({ nodes: 2, role: sender as never }), {});
  const { choices } = stageOf(game, [{ move: 'start', node: 0 }]);
  const sent = choices.filter(({ from }) => from === 0);
  expect(sent.map(({ label }) => label)).toEqual(labels);
  expect(new Set(sent.map(({ caption }) => caption.join())).size).toBe(labels.length);
});

describe('the result of a game', () => {
  const paxos = referencePaxos({ leaders: 2, acceptors: 2, mutant: 'half-quorum' });
  const properties = [{ ...consistency, name: 'agreement' }];
  const moves = wayOn(gameOf(paxos, { properties }), []).moves as readonly Move[];

  test.each([
    [{}, /^You won in 10 moves: you broke 'agreement'/, true],
    [{ lasting: 20 }, /^You lost at move 10/, false],
    [{ lasting: 5 }, /^You won: you lasted 5 moves/, true],
    [{ isReview: true }, /^'agreement' is violated/, false],
  ])('with the rules %j is the same in a saved game', (rules, text, isWin) => {
    const game = { ...gameOf(paxos, { properties }), ...rules };
    for (const one of [game, restoreGame(JSON.parse(JSON.stringify(saveGame(game, [])))).game]) {
      const stage = stageOf(one, moves);
      expect([describeEnding(stage, null), isWon(stage)]).toEqual([expect.stringMatching(text), isWin]);
    }
  });
});

test('a game opens although a handler will throw in a later move', () => {
  const faulty = role({
    start: () => [{}, setTimer('fail', 1)],
    timer: {
      fail() {
        throw new Error('not yet written');
      },
    },
  });
  expect(play(system({ nodes: 2, role: faulty })).moves).toEqual([]);
});
