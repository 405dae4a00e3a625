/** Arbitrary values of options, actions and moves. `arguments/` lists the expected refusals of each entry. */
import { expect, test } from 'vitest';
import * as library from '../../src/index.js';
import { ArgumentError, ProtocolError, paxosRound, role, run, system } from '../../src/index.js';
import { addForRelease } from '../support/release-tier.js';
import { explored, graphed, one, parts, rich, ring, rows, start, swept } from './arguments/fixtures.js';
import { call, ENTRIES, invalidValues, type Name, silenceConsole, thrownBy } from './arguments/refusals.js';

const runWithActions = (...given: unknown[]) =>
  run(system({ nodes: 1, role: { start: () => [{}, ...given] } as never }));

const liesOf = (tale: (bit: 0 | 1) => unknown) => {
  const liar = (general: library.AnyRole) => library.lying(general, tale as never);
  return () => run(library.generals({ nodes: 3, depth: 1, traitors: { 2: liar } }));
};

const describe = (given: unknown) =>
  typeof given === 'object' && given !== null
    ? Object.entries(given)
        .map(([option, value]) => `${option}: ${String(value)}`)
        .join(', ')
    : String(given);

silenceConsole();

test('every public export belongs to an entry point whose argument validation is tested', () => {
  const names = new Set(Object.values(ENTRIES).flatMap((entry) => Object.keys(entry)));
  expect([...names].sort()).toEqual(Object.keys(library).sort());
});

/** Functions that take options: valid leading arguments, valid options, and all option names. */
test.each<[Name, readonly unknown[], object, readonly string[]]>([
  ['run', [paxosRound()], {}, ['seed', 'point', 'trial', 'lose', 'until', 'limits']],
  [
    'sample',
    [paxosRound()],
    { trials: 2 },
    ['trials', 'precision', 'seed', 'from', 'point', 'confidence', 'until', 'limits'],
  ],
  [
    'sweep',
    [paxosRound, {}],
    { trials: 2 },
    ['trials', 'precision', 'seed', 'confidence', 'until', 'limits'],
  ],
  ['sweep', [paxosRound], {}, ['nodes', 'loss', 'delay']],
  [
    'rare',
    // Where no option is wrong it runs with its defaults: 50,000 times.
    [paxosRound({ nodes: 1 })],
    { population: 2, repetitions: 10 },
    ['outcome', 'level', 'population', 'repetitions', 'seed', 'confidence', 'until', 'limits'],
  ],
  ['defeat', [paxosRound({ nodes: 3 }), 'success'], {}, ['limits']],
  ['defeat', [paxosRound({ nodes: 3 })], {}, []],
  [
    'lossCurve',
    [swept],
    {},
    ['x', 'outcomes', 'exact', 'recorded', 'guess', 'asked', 'name', 'xTitle', 'yTitle'],
  ],
  ['curve', [rows], { x: 'nodes', y: 'rate' }, ['x', 'y', 'guess', 'name', 'xTitle', 'yTitle', 'percent']],
  ['explore', [paxosRound({ nodes: 3 })], {}, ['properties', 'faults', 'reduce', 'limits', 'workers']],
  ['replay', [paxosRound(), []], {}, ['faults']],
  ['spaceTime', [one], {}, ['names', 'label', 'from', 'to', 'cuts', 'name']],
  ['stateGraph', [graphed], {}, ['colour', 'names', 'label', 'name']],
  ['eventList', [one], {}, ['names', 'most']],
  ['explain', [one], {}, ['names', 'label', 'most']],
  [
    'snapshotting',
    [role({ start })],
    { topology: ring, initiators: [{ node: 0, at: 1 }] },
    ['topology', 'initiators'],
  ],
  [
    'bank',
    [],
    { ...rich, transfers: [{ at: 1, from: 0, to: 1, amount: 1 }] },
    ['topology', 'balances', 'transfers'],
  ],
  [
    'randomBank',
    [],
    { ...rich, payments: 1, every: 1, most: 1 },
    ['topology', 'balances', 'payments', 'every', 'most'],
  ],
  ['diners', [], { meals: 1, rest: 1, eat: 1 }, ['meals', 'rest', 'eat']],
  ['tokenRing', [], { topology: ring, hold: 1, passes: 1 }, ['topology', 'hold', 'passes']],
  ['workQueue', [], { topology: ring, work: 1, each: 1 }, ['topology', 'work', 'each']],
  ['widget', [], { esm: 'export default {}', state: {} }, ['esm', 'state', 'css', 'about']],
  ['experiment', [], parts, Object.keys(parts)],
  [
    'system',
    [],
    { nodes: 3, role: { start } },
    ['name', 'nodes', 'role', 'inputs', 'network', 'faults', 'outcomes', 'exact', 'parameters'],
  ],
  ['role', [], { start }, ['start', 'on', 'timer', 'toss', 'stable', 'recover']],
])('%s throws only ArgumentError for arbitrary option values', async (name, before, right, options) => {
  const more = [...invalidValues, 0, 1.5, Infinity, () => null, [{}], new Map()];
  const wrong = [
    ...more,
    ...options.flatMap((option) => more.map((given) => ({ ...right, [option]: given }))),
  ];
  for (const given of wrong) {
    const error = await thrownBy(() => {
      const made = call[name](...before, given);
      return name === 'experiment' ? made() : made;
    });
    if (error !== null) expect(error, describe(given)).toBeInstanceOf(ArgumentError);
  }
});

test.each<[string, unknown, RegExp]>([
  ['send', library.send('x' as never, { type: 'Ping' }), /sends to node 'x'/],
  ['send, without a message', library.send(0, undefined), /in action 1, the message is undefined/],
  ['broadcast', library.broadcast(3), /message of action 1 has no type/],
  ['setTimer', library.setTimer('wake', -1), /timer 'wake'/],
  ['cancelTimer', library.cancelTimer(3 as never), /timer 3/],
  ['toss', library.toss('coin', 0), /toss 'coin'/],
  ['flip', library.flip('coin', 2), /toss 'coin'/],
  ['decide', library.decide(Number.NaN), /NaN/],
])('an invalid action (%s) causes a ProtocolError when a handler returns it', (_, given, expectedMessage) => {
  expect(() => runWithActions(given)).toThrow(ProtocolError);
  expect(() => runWithActions(given)).toThrow(expectedMessage);
});

test('lying() refuses a strategy that returns neither a bit nor null', () => {
  expect(liesOf((bit) => bit * 2)).toThrow(/lying\(\) must return 0, 1, or null for silence, but returned 2/);
  expect(liesOf(() => undefined)).toThrow(/lying\(\) must return .*, but returned undefined/);
  expect(liesOf(() => null)).not.toThrow();
});

test.each(['lose', 'duplicate', 'crash', 'recover', 'byzantine'])(
  'explore() throws only ArgumentError for arbitrary values of faults.%s',
  async (fault) => {
    for (const given of [...invalidValues, [{}], new Map()]) {
      const error = await thrownBy(() => explored({ faults: { [fault]: given }, limits: { depth: 3 } }));
      if (error !== null) expect(error, describe({ [fault]: given })).toBeInstanceOf(ArgumentError);
    }
  },
);

test.each(['dropDead', 'partialOrder', 'symmetry'])(
  'explore() throws only ArgumentError for arbitrary values of reduce.%s',
  async (option) => {
    for (const given of [...invalidValues, [{}], new Map()]) {
      const error = await thrownBy(() => explored({ reduce: { [option]: given }, limits: { depth: 3 } }));
      if (error !== null) expect(error, describe({ [option]: given })).toBeInstanceOf(ArgumentError);
    }
  },
);

test.each(['move', 'node', 'from', 'to', 'name', 'message', 'faces', 'place'])(
  "replay() throws only ArgumentError for arbitrary values of a move's `%s` field",
  async (part) => {
    const coin = role<object, never>({
      start: () => [{}, library.setTimer('ring', 1)],
      timer: { ring: (me) => [me, library.toss('coin', 2)] },
      toss: { coin: (me) => me },
    });
    const message = { type: 'Collect', round: 1, value: 'v0' };
    const moves = [
      { move: 'start', node: 0, faces: undefined },
      ...['deliver', 'lose', 'duplicate', 'lie'].map((move) => ({ move, from: 0, to: 1, message })),
      { move: 'timer', node: 0, name: 'ring', faces: [1] },
      ...['crash', 'recover'].map((move) => ({ move, node: 1 })),
    ];
    for (const tried of [
      ...addForRelease(paxosRound({ nodes: 3 })),
      system({ nodes: 2, role: coin, network: { fifo: true } }),
    ]) {
      for (const move of moves) {
        for (const given of [...invalidValues, undefined, 0.5, 77, 'length', [{}], ['x'], new Map()]) {
          const begun = move.move === 'start' ? [] : moves.slice(0, 1);
          const error = await thrownBy(() => call.replay(tried, [...begun, { ...move, [part]: given }]));
          if (error !== null) expect(error, describe({ [part]: given })).toBeInstanceOf(ArgumentError);
        }
      }
    }
  },
);
