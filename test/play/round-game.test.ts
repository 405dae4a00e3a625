/* The game in rounds against the simulator, the exact search and its own stored steps. */
// @module-tag long

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { poseRoundProblem } from '../../src/engines/tolerance/tolerance.js';
import { formatLink, readHistory } from '../../src/figures/diagrams/round-table/round-history.js';
import * as library from '../../src/index.js';
import { findPosition } from '../../src/play/rounds/convert-runs.js';
import { viewPosition } from '../../src/play/rounds/play-out.js';
import { isAllowed, listLies, type Position, type RoundRules } from '../../src/play/rounds/position.js';
import { RoundGame } from '../../src/play/rounds/round-game.js';
import { judgeStored, NotStored, restoreSteps } from '../../src/play/rounds/stored-steps.js';
import { defineProtocol, roundTraits } from '../engines/compare/generated-rounds.js';
import { readPackedFile } from '../support/releases.js';
import { floodMin, paxosInRounds, relay, twoRoundKing, vote } from '../support/round-protocols.js';

const { attackIn, challenge, play, replay, roundTable, scriptedRun, tolerance } = library;

const FAULTS = {
  lies: {},
  crashes: { strategy: 'crash' },
  'lies and loss': { faults: { lose: 'any' } },
  'crashes and loss': { strategy: 'crash', faults: { lose: 'any' } },
} as const;

const createGame = (system: library.System, faulty: number, options = {}) =>
  new RoundGame(poseRoundProblem('play()', system, faulty, options), null);

function generatePositions(rules: RoundRules): fc.Arbitrary<Position> {
  const ids = [...Array(rules.nodes).keys()];
  const links = rules.values.flatMap((_, i) =>
    ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ round: i + 1, from, to }))),
  );
  const crash = fc.record({
    node: fc.constantFrom(...ids),
    round: fc.integer({ min: 1, max: rules.values.length + 1 }),
    reached: fc.oneof(fc.subarray(ids), fc.constant('all' as const)),
  });
  return fc
    .record({
      inputs: fc.tuple(...rules.inputs.map((choices) => fc.constantFrom(...choices))),
      traitors: fc.subarray(ids, { minLength: rules.traitors, maxLength: rules.traitors }),
      said: fc.tuple(...links.map(({ round }) => fc.constantFrom(...listLies(rules, round)))),
      losses: rules.isLossy ? fc.subarray(links.map(formatLink), { maxLength: 4 }) : fc.constant([]),
      crashes: fc.uniqueArray(crash, { selector: ({ node }) => node, maxLength: rules.crashes }),
    })
    .map(({ said, ...position }) => ({
      ...position,
      lies: Object.fromEntries(
        links.flatMap((link, i) =>
          position.traitors.includes(link.from) && said[i] !== null ? [[formatLink(link), said[i]!]] : [],
        ),
      ),
    }));
}

const soundTraits = roundTraits
  .filter(({ judged }) => judged !== 'hearing')
  .map((traits) => ({ ...traits, flaw: null, until: undefined }));

describe.each(Object.entries(FAULTS))('with %s, on generated protocols', (_, faults) => {
  test('the table shows what the simulator does with its moves, and that run leads back to it', () => {
    fc.assert(
      fc.property(soundTraits, fc.nat(), (traits, seed) => {
        const game = createGame(defineProtocol(library, traits).build(), 1, faults);
        for (const position of fc.sample(generatePositions(game.rules), { numRuns: 5, seed })) {
          expect(isAllowed(game.rules, position)).toBe(true);
          const { grid } = game.view(position);
          const run = game.simulate(position);
          expect(roundTable(run).caption).toContain(grid.result);
          const again = findPosition(readHistory(run, position.inputs)!);
          expect(game.view(again).grid).toEqual(grid);
        }
      }),
      { numRuns: 12 },
    );
  });

  test('a hint is a win, and no position wins if it says that none exists', () => {
    const statuses = new Set<string>();
    fc.assert(
      fc.property(soundTraits, fc.nat(), (traits, seed) => {
        const game = createGame(defineProtocol(library, { ...traits, nodes: 3 }).build(), 1, faults);
        const hint = game.findHint([]);
        statuses.add(hint.status);
        if (hint.status === 'win') expect(game.view(hint.position).grid.violated).not.toBeNull();
        if (hint.status === 'impossible')
          for (const position of fc.sample(generatePositions(game.rules), { numRuns: 50, seed }))
            expect(game.view(position).grid.violated).toBeNull();
      }),
      { numRuns: 12 },
    );
    expect(statuses).toContain('win');
  });
});

test.each([
  ['three generals', relay({ nodes: 3 }), {}, 'win'],
  ['four generals', relay({ nodes: 4 }), {}, 'impossible'],
  ['a vote', vote({ nodes: 3 }), {}, 'win'],
  ['FloodSet with one round', floodMin(1)({ nodes: 3 }), FAULTS.crashes, 'win'],
  ['FloodSet with two rounds', floodMin(2)({ nodes: 3 }), FAULTS.crashes, 'impossible'],
  ['FloodSet under loss', floodMin(2)({ nodes: 3 }), FAULTS['crashes and loss'], 'win'],
])('the stored steps of %s play every position as the kernel does', (_, system, faults, status) => {
  const [saved, game] = [createGame(system, 1, faults), createGame(system, 1, faults)];
  const stored = saved.store(saved.findStart([]));
  expect(stored.isComplete).toBe(true);
  const steps = JSON.parse(JSON.stringify(stored.steps));
  const hint = game.findHint([]);
  expect(hint.status).toBe(status);
  const positions = fc.sample(generatePositions(game.rules), { numRuns: 200, seed: 1 });
  for (const position of [...positions, ...(hint.status === 'win' ? [hint.position] : [])]) {
    const view = viewPosition(restoreSteps(steps, game.rules), game, position, (run) =>
      judgeStored(steps, run),
    );
    expect(view).toEqual(game.view(position));
  }
});

test('of a large game, the steps near the position are stored, and a distant one needs the kernel', () => {
  const game = createGame(twoRoundKing({ nodes: 9, traitors: 2 }), 2);
  const start = game.findStart([0, 1]);
  const { steps, isComplete } = structuredClone(game.store(start));
  const show = (position: Position) =>
    viewPosition(restoreSteps(steps, game.rules), game, position, (run) => judgeStored(steps, run));
  expect(isComplete).toBe(false);
  expect(show({ ...start, lies: { ...start.lies, '1 0 4': 1 } }).grid.violated).toBeNull();
  const [distant] = fc.sample(generatePositions(game.rules), { numRuns: 1, seed: 1 });
  expect(() => show({ ...distant!, inputs: [0, 1, 1, 0, 1, 0, 1, 1, 0] })).toThrow(NotStored);
});

test('a property of the user is judged after every move', () => {
  const isAhead = ({ state }: library.NodeEnd) =>
    (state as { currentRound?: number } | null)?.currentRound === 2;
  const together = library.always('together', ({ nodes }) => nodes.every(isAhead) || !nodes.some(isAhead));
  const game = createGame(vote({ nodes: 3 }), 0, { properties: [together] });
  expect(game.view(game.findStart([])).grid.violated).toBe('together');
  expect(game.findHint([])).toMatchObject({ status: 'unknown' });
});

const readState = (html: string) =>
  JSON.parse(
    /^<div data-ql-rounds='([^']*)'/
      .exec(html)![1]!
      .replaceAll('&#39;', "'")
      .replaceAll('&lt;', '<')
      .replaceAll('&amp;', '&'),
  );

/** Restores a saved table as a page without a kernel does. */
function restoreTable(html: string) {
  const { stored, rules, names, view } = readState(html);
  const show = (position: Position) =>
    viewPosition(restoreSteps(stored.steps, rules), { rules, names }, position, (run) =>
      judgeStored(stored.steps, run),
    );
  return { stored, view, show };
}

test("a challenge's table that release 1.8.0 saved can still be won", () => {
  const { html } = readPackedFile<string>('83156bf6', 'challenge-table.json.gz');
  const { stored, view, show } = restoreTable(html!);
  expect(show(view.position).grid.violated).toBeNull();
  expect(show(stored.hint.position).grid.violated).toBe('obedience');
});

test('tables that release 1.7.0 saved keep their named rounds, reminders and further properties', () => {
  const saved = readPackedFile<string>('1492f71f', 'tables-of-rounds.json.gz');
  const king = restoreTable(saved.king!);
  const { grid } = king.show(king.view.position);
  expect(grid.roundNames).toEqual(['vote', 'king A', 'vote', 'king B']);
  expect(JSON.stringify(grid.rows)).toContain('still isSure');

  // All inputs are 1, and a lie in the first round makes everyone decide 0.
  const flood = restoreTable(saved.flood!);
  const lies = { [formatLink({ round: 1, from: 3, to: 0 })]: 0 };
  expect(flood.show({ ...flood.view.position, lies })).toMatchObject({
    grid: { violated: null },
    alsoViolated: ['validity'],
  });
});

test('a table and a link that release 1.5.0 saved are still played, and still win', () => {
  const { html, link } = readPackedFile<string>('2e1f1040', 'table-of-rounds.json.gz');
  const { stored, view, show } = restoreTable(html!);
  expect(show(view.position).grid.violated).toBeNull();
  expect(show(stored.hint.position).grid.violated).toBe('consistency');

  const { end } = play(vote({ nodes: 3 }), { traitors: 1, from: link! }).run;
  expect(end.nodes.flatMap(({ decided }) => decided ?? []).sort()).toEqual([0, 1]);
});

describe('attack.play()', () => {
  test.each([
    ['lies', twoRoundKing, { nodes: [4], traitors: [1] }, {}],
    ['crashes', floodMin(2), { nodes: [4], traitors: [2] }, FAULTS.crashes],
    ['loss', paxosInRounds(2), { nodes: [4] }, FAULTS['lies and loss']],
    ['the random search', vote, { nodes: [3], traitors: [1] }, { bound: { steps: 500, rounds: 20 } }],
  ])(
    'opens an attack of %s on the table, with the results that it had as a game of moves',
    (_, build, sizes, options) => {
      const attack = attackIn(tolerance(build, sizes, options));
      const game = attack.play();
      expect(readState(game.html).view.grid.violated).toBe(attack.property);
      expect([game.moves, game.run.events]).toEqual([attack.moves, attack.run.events]);
      expect(attack.play({ from: game.link }).moves).toEqual(attack.moves);
      expect(roundTable(game).caption).toContain(`This violates '${attack.property}'.`);
    },
  );

  test('writes its script with the given names', () => {
    const { script } = attackIn(tolerance(vote, { nodes: [3], traitors: [1] })).play({
      names: ['P', 'Q', 'R'],
    });
    expect(script.join()).not.toContain('node');
  });

  test('goes move by move if the attack needs a late message, or an option needs moves', () => {
    const options = { properties: [library.consistency], timing: 'asynchronous', values: [0, 1] } as const;
    const late = attackIn(
      library.fuzz(vote({ nodes: 3 }), { ...options, faults: {}, failFast: true, limits: { steps: 5_000 } }),
    );
    const exact = attackIn(tolerance(vote, { nodes: [3], traitors: [1] }));
    for (const { html } of [late.play(), exact.play({ from: [] }), exact.play({ lasting: 3 })])
      expect(html).toMatch(/^<div data-ql-saved/);
  });
});

describe('play() with traitors', () => {
  const system = library.system({ nodes: 3, role: vote({ nodes: 3 }).roles[0]!, inputs: [0, 1, 1] });

  test('takes only named, built-in properties in alsoCheck, and only with traitors', () => {
    const own = library.always('unanimity', () => true);
    for (const alsoCheck of [{ validity: own }, [library.unanimity], library.unanimity, null])
      expect(() => play(system, { traitors: 1, alsoCheck: alsoCheck as never })).toThrow(
        /must be an object of built-in/,
      );
    expect(() => play(system, { alsoCheck: { validity: library.unanimity } })).toThrow(
      /together with `traitors`/,
    );
  });

  test('begins without a lie, and its moves, script and link repeat its run', () => {
    const game = play(system, { traitors: [2] });
    const decide = ({ end }: library.Run) => end.nodes.map(({ decided }) => decided);
    expect(decide(game.run)).toEqual([1, 1, undefined]);
    const faults = { byzantine: { 2: [{ type: 'Say', round: 1, value: 1 }] } };
    expect(decide(replay(system, game.moves, { faults }))).toEqual([1, 1, undefined]);
    expect(decide(scriptedRun(system, game.script, { faults }))).toEqual([1, 1, undefined]);
    expect(play(system, { traitors: 1, from: game.link }).run.byzantine).toEqual([2]);
  });

  test('leaves the game of moves to a call without them', () => {
    expect(play(system).moves).toEqual([]);
  });

  test('says that a protocol without decisions proves little', () => {
    const role = library.inRounds({
      rounds: 1,
      values: [0, 1],
      send: (_me, _round, node) => node.input,
      receive() {},
    });
    const silent = play(library.system({ nodes: 3, role }), {
      traitors: 1,
      properties: [library.consistency],
    });
    expect(readState(silent.html).stored.hint.caveat).toMatch(/No loyal node decided/);
  });

  test('stores no solution if the hints are off', () => {
    expect(readState(play(system, { traitors: 1 }).html).stored.hint.status).toBe('win');
    expect(readState(play(system, { traitors: 1, hints: false }).html).stored.hint).toBeNull();
  });

  test.each([
    [{ traitors: 3 }, /`traitors` of play\(\) must be .* 0 to 2/],
    [{ traitors: [1, 1] }, /different ids/],
    [{ traitors: 1, lasting: 3 }, /lasting/],
    [{ traitors: 1, faults: { crash: 1 } }, /strategy: 'crash'/],
    [{ strategy: 'crash' }, /only together with `traitors`/],
    [{ traitors: 1, from: 'rounds:nonsense' }, /not a link to a position of this game/],
    [{ traitors: 0, from: play(system, { traitors: 1 }).link }, /not a link to a position of this game/],
  ])('rejects %j', (options, message) => {
    expect(() => play(system, options as library.PlayOptions)).toThrow(message);
  });

  test('rejects a system that a table cannot show', () => {
    expect(() => play(library.paxosRound(), { traitors: 1 })).toThrow(/only for a protocol that inRounds/);
    expect(() => play(floodMin(1_000)({ nodes: 3 }), { traitors: 1 })).toThrow(/too large/);
  });
});

describe('a protocol in rounds with loss', () => {
  const veto = library.inRounds({
    rounds: 2,
    values: ['go', 'stop'],
    state: ({ input }) => ({ plan: input }),
    send: (me) => me.plan,
    receive(me, heard, round, node) {
      me.plan = heard.every((one) => one === 'go') ? 'go' : 'stop';
      if (round === 2) node.decide(me.plan);
    },
  });
  const plain = library.system({ nodes: 3, role: veto });
  const lossy = library.system({ nodes: 3, role: veto, network: { loss: 0.2 } });
  const ANY = { faults: { lose: 'any' } } as const;
  const CALL = "play(system, { faults: { lose: 'any' } })";

  test.each([
    ['the network', lossy, {}, 0],
    ['`faults`', plain, ANY, 0],
    ['`faults`, without traitors', plain, { ...ANY, traitors: 0 }, 0],
    ['the network, beside a traitor', lossy, { traitors: 1 }, 1],
  ] as const)('is played on the table if the loss comes from %s', (_, system, options, traitors) => {
    const game = play(system, options);
    const { rules, restriction, stored } = readState(game.html);
    expect([rules.isLossy, rules.traitors, stored.hint.status]).toEqual([true, traitors, 'win']);
    expect(restriction).not.toContain('loss');
    expect(play(system, { ...options, from: game.link }).link).toBe(game.link);
  });

  test('keeps a network reliable if `faults` says so, and then says that its loss is left out', () => {
    const { rules, restriction } = readState(play(lossy, { traitors: 0, faults: {} }).html);
    expect([rules.isLossy, restriction]).toEqual([false, expect.stringContaining('loss')]);
  });

  test('keeps a property that cannot be judged under loss', () => {
    for (const properties of [[library.termination], [library.consistency, library.termination]])
      expect(readState(play(lossy, { traitors: 1, properties }).html).rules.isLossy).toBe(false);
  });

  test('goes move by move if no table is possible', () => {
    const faulty = library.inRounds({
      rounds: 2,
      values: [0],
      state: () => ({}),
      send: () => 0,
      receive(_me, _heard, round) {
        if (round === 2) throw new Error('unfinished');
      },
    });
    const timed = library.inRounds({
      rounds: 1,
      roundLength: 5,
      values: [0],
      state: () => ({}),
      send: () => 0,
      receive: (_me, _heard, _round, node) => node.decide(0),
    });
    for (const [role, network] of [
      [faulty, { loss: 0.2 }],
      [timed, { loss: 0.2, delay: library.exponential(1) }],
      [timed, { loss: 0.2, delay: 9 }],
    ] as const) {
      // A table starts with the moves of a whole run.
      expect(play(library.system({ nodes: 3, role, network })).moves).toEqual([]);
    }
  });

  test.each([{ from: [] }, { from: '0' }, { lasting: 3 }, { shows: {} }, { faults: { lose: 1 } }])(
    'goes move by move with %j',
    (options) => {
      expect(play(lossy, options).html).toContain('data-ql-saved');
    },
  );

  test.each([
    { loss: 0.2 },
    { network: { loss: 0.2 } },
    { traitors: 1, loss: 0.2 },
    { faults: { loss: 0.2 } },
    { faults: { lose: 0.2 } },
    { faults: { lose: true } },
  ])('names the call in the error about %j', (options) => {
    expect(() => play(plain, options as library.PlayOptions)).toThrow(CALL);
  });
});

test('one traitor beats three generals, but not four, also without a kernel', () => {
  const [three, four] = (['three generals', 'four generals'] as const).map((name) =>
    readState(challenge(name).html),
  );
  expect([three.view.grid.violated, four.view.grid.violated]).toEqual([null, null]);
  expect([three.stored.hint.status, four.stored.hint.status]).toEqual(['win', 'impossible']);
  expect(three.stored.hint.position.traitors).toEqual(three.view.position.traitors);
});
