import { describe, expect, test } from 'vitest';
import { countOutcomes } from '../../../src/engines/simulate/sample.js';
import { rational } from '../../../src/engines/solve/algebra/rational-number.js';
import { resolveUnknowns } from '../../../src/engines/solve/unknowns.js';
import { broadcast, decide, flip, send, toss } from '../../../src/model/actions.js';
import type { Crash, FaultOptions } from '../../../src/model/faults.js';
import type { NetworkOptions } from '../../../src/model/network.js';
import { perhaps } from '../../../src/model/probabilistic-traitor.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/errors.js';
import { isLikely } from '../statistics.js';
import { curveOf, polynomialsOf } from './unknowns-path-sum-oracle.js';

type Word = { type: 'Alive' };

/** Node 0 counts the others that are there: each tells it so at the start. */
const roll = (
  others: number,
  crash: { at?: number; afterEvents?: number; chance: number } | null,
  network: NetworkOptions,
) => {
  const counts = role<{ alive: number }, Word>({
    start: () => ({ alive: 0 }),
    on: { Alive: ({ alive }) => ({ alive: alive + 1 }) },
  });
  const tells = role<object, Word>({ start: () => [{}, send(0, { type: 'Alive' })] });
  const nodes = Array.from({ length: others }, (_, i) => i + 1);
  return system({
    nodes: others + 1,
    role: (id) => (id === 0 ? counts : tells),
    network,
    faults: crash === null ? {} : { crash: nodes.map((node) => ({ node, ...crash }) as Crash) },
    outcomes: {
      majority: ({ nodes }: End<{ alive: number }>) => 2 * (nodes[0]?.state.alive as number) > others,
    },
  });
};

/** A commander, one in five of whom tells the second of two that it should retreat. */
const army = (network: NetworkOptions, faults: FaultOptions = {}) => {
  const order = (word: string) => ({ type: 'Order', word });
  const liar = { start: () => [{}, send(1, order('attack')), send(2, order('retreat'))] } as AnyRole;
  const commander = { start: () => [{}, broadcast(order('attack'))] } as AnyRole;
  const lieutenant: AnyRole = {
    start: () => ({}),
    on: { Order: (me, { word }) => [me, decide(word)] },
  };
  return system({
    nodes: 3,
    role: (id) => (id === 0 ? perhaps(0.2, liar, commander) : lieutenant),
    network,
    faults,
    outcomes: { agreed: ({ nodes: [, a, b] }) => a?.decided === b?.decided },
  });
};

const POINTS = [
  [0, 0, 0],
  [100, 0, 50],
  [20, 30, 10],
  [7, 91, 44],
  [50, 50, 50],
  [33, 12, 99],
] as const;

const hundredths = (numerator: number, power: number) => rational(BigInt(numerator), 100n ** BigInt(power));

describe('several unknowns, by hand', () => {
  test.each([
    ['before it can say so', { at: 0 }, true],
    ['when it has seen nothing', { afterEvents: 0 }, true],
    ['after it has said so', { at: 2 }, false],
    ['when it has started', { afterEvents: 1 }, false],
  ])('a majority of three that crash, %s, and whose messages are lost', (_, when, before) => {
    const one = roll(3, { ...when, chance: 0.1 }, { loss: 0.3 });
    const value = curveOf(one, ['loss', 'crash'], 'majority');
    for (const [p, c] of POINTS) {
      // Each is heard of with s = (1 − p)(1 − c), in hundredths of hundredths; two of three are: 3s² − 2s³.
      const s = (100 - p) * (before ? 100 - c : 100);
      expect(value(p, c)).toEqual(hundredths(3 * s ** 2 * 10_000 - 2 * s ** 3, 6));
    }
  });

  test('what is not asked for has the system’s own value', () => {
    const one = roll(1, { at: 0, chance: 0.1 }, { loss: 0.3 });
    expect(curveOf(one, ['loss', 'crash'], 'majority')(25, 50)).toEqual(rational(3n, 8n));
    // 7/10 · (1 − c), 9/10 · (1 − p), and 63/100.
    expect(curveOf(one, ['crash'], 'majority')(50)).toEqual(rational(7n, 20n));
    expect(curveOf(one, ['loss'], 'majority')(50)).toEqual(rational(9n, 20n));
    expect(curveOf(one, [], 'majority')()).toEqual(rational(63n, 100n));
  });

  test('a chance is unknown whatever the system says, even 0 or 1', () => {
    for (const chance of [0, 0.5, 1]) {
      const one = roll(1, { at: 0, chance }, { loss: chance, duplication: chance });
      // Twice with d: 1 − c, and then of both at least one, or of one the one.
      const value = curveOf(one, ['crash', 'loss', 'duplication'], 'majority');
      for (const [c, p, d] of POINTS) {
        expect(value(c, p, d)).toEqual(
          d === 0
            ? hundredths((100 - c) * (100 - p), 2)
            : rational(
                BigInt(100 - c) *
                  (BigInt(100 - d) * BigInt(100 - p) * 100n + BigInt(d) * (10_000n - BigInt(p) ** 2n)),
                100n ** 4n,
              ),
        );
      }
    }
  });

  test('of crashes with several chances, those that are named', () => {
    const crash: Crash[] = [
      { node: 1, at: 0, chance: 0.5 },
      { node: 2, at: 0, chance: 0.25 },
      { node: 3, at: 0 },
    ];
    const one = { ...roll(3, null, {}), faults: { crash, byzantine: {} } };
    // The third never is: both others have to be.
    const value = curveOf(one, ['crash 0.25'], 'majority');
    expect(value(20)).toEqual(rational(2n, 5n));
    const both = curveOf(one, ['crash 0.25', 'crash 0.5'], 'majority');
    expect(both(20, 10)).toEqual(rational(18n, 25n));
  });

  test('links with rates of their own, of which two are unknown', () => {
    const loss = [
      [0, 0, 0],
      [0.1, 0, 0],
      [0.4, 0, 0],
    ];
    const both = curveOf(roll(2, null, { loss }), ['loss 0.4', 'loss 0.1'], 'majority');
    expect(both(25, 60)).toEqual(rational(3n, 10n));
  });

  test('a traitor who orders one thing and another, with losses and a lieutenant that may be gone', () => {
    const crash = [{ node: 2, at: 0, chance: 0.3 }];
    const value = curveOf(army({ loss: 0.1 }, { crash }), ['loss', 'toss traitor', 'crash'], 'agreed');
    for (const [p, t, c] of POINTS) {
      // Both hear and the commander is loyal, or none hears: the second hears nothing, too, where it is gone.
      const [hears, second] = [100 - p, (100 - p) * (100 - c)];
      const neither = p * (10_000 - second);
      expect(value(p, t, c)).toEqual(hundredths((100 - t) * hears * second + 100 * neither, 4));
    }
  });

  test('a crash may come back; a flip may be known; a toss stays fair', () => {
    const one = system({
      nodes: 1,
      role: role<{ ones: number }, never>({
        start: () => [{ ones: 0 }, flip('known', 0.25), flip('sought', 0.5), toss('fair', 3)],
        toss: {
          known: (me, face) => ({ ones: me.ones + face }),
          sought: (me, face) => ({ ones: me.ones + face }),
          fair: (me, face) => ({ ones: me.ones + (face === 2 ? 1 : 0) }),
        },
        stable: ({ ones }) => ones,
        recover: (kept: number) => ({ ones: kept + 1 }),
      }),
      faults: { crash: [{ node: 0, at: 1, recoverAfter: 1, chance: 0.5 }] },
      outcomes: { all: ({ nodes }: End<{ ones: number }>) => nodes[0]?.state.ones === 4 },
    });
    expect(curveOf(one, ['toss sought', 'crash'], 'all')(60, 20)).toEqual(rational(1n, 100n));
  });
});

test('what is sampled lies where it is solved to be, at the system’s own values', () => {
  const crash = [{ node: 2, at: 0, chance: 0.3 }];
  const one = army({ loss: 0.1, duplication: 0.4 }, { crash });
  const { numerator, denominator } = curveOf(one, ['crash', 'toss traitor', 'loss'], 'agreed')(30, 20, 10);
  const trials = 100_000;
  const { agreed } = countOutcomes(one, { trials }).outcomes;
  expect(isLikely(agreed as number, trials, Number(numerator) / Number(denominator))).toBe(true);
});

describe('unknowns', () => {
  const plain = roll(1, null, { loss: 0.3 });

  test('are the loss rate, where there is one for all links and nothing is asked for', () => {
    expect(resolveUnknowns(plain, undefined)).toMatchObject({ names: ['loss'], values: [0.3] });
    expect(
      resolveUnknowns(
        roll(1, null, {
          loss: [
            [0, 0.3],
            [0.3, 0],
          ],
        }),
        undefined,
      ).names,
    ).toEqual([]);
  });

  test('say what they are in the system; a flip, when it is met', () => {
    const one = army({ loss: 0.1, duplication: 0.4 });
    const unknowns = resolveUnknowns(one, ['duplication', 'toss traitor', 'loss']);
    expect(unknowns.values).toEqual([0.4, undefined, 0.1]);
    unknowns.flip('traitor', 0.2);
    expect(unknowns.values).toEqual([0.4, 0.2, 0.1]);
    expect(() => unknowns.checkAllFlipsOccurred()).not.toThrow();
  });

  test('may have a name of several words', () => {
    const one = system({
      nodes: 1,
      role: {
        start: () => [{}, flip('first lie', 0.5)],
        toss: { 'first lie': (me, face) => [me, decide(face)] },
      },
      outcomes: { lied: ({ nodes }) => nodes[0]?.decided === 1 },
    });
    expect(curveOf(one, ['toss first lie'], 'lied')(30)).toEqual(rational(3n, 10n));
  });

  const several = roll(3, null, {
    loss: [
      [0, 0.1, 0.1, 0.1],
      [0.2, 0, 0.1, 0.1],
      [0.2, 0.1, 0, 0.1],
      [0.2, 0.1, 0.1, 0],
    ],
  });
  const crashing = {
    ...roll(2, null, {}),
    faults: {
      byzantine: {},
      crash: [
        { node: 1, at: 0, chance: 0.1 },
        { node: 2, at: 0, chance: 0.2 },
      ],
    },
  };
  const flips = (...chances: (number | null)[]) =>
    system({
      nodes: 1,
      role: {
        start: () => [
          {},
          ...chances.map((chance) => (chance === null ? toss('lie', 2) : flip('lie', chance))),
        ],
        toss: { lie: (me) => me },
      },
      outcomes: { over: () => true },
    });

  test.each<[string, Parameters<typeof resolveUnknowns>[0], readonly unknown[], string]>([
    [
      'a word it does not know',
      plain,
      ['losses'],
      "Cannot solve for 'losses': it is not a valid unknown. Use a name such as 'loss', 'loss 0.02', " +
        "'duplication', 'crash', 'crash 0.1', 'toss coin'.",
    ],
    ['a toss without a name', plain, ['toss'], "'toss': it is not a valid unknown"],
    [
      'a duplication of something',
      plain,
      ['duplication 0.2'],
      "'duplication 0.2': it is not a valid unknown",
    ],
    ['a number', plain, [0.3], '`unknowns[0]` of solve must be a non-empty string, but is 0.3.'],
    [
      'nothing in a text',
      plain,
      ['loss', ''],
      "`unknowns[1]` of solve must be a non-empty string, but is ''.",
    ],
    [
      'four',
      army({ loss: 0.1 }, { crash: [{ node: 1, at: 0, chance: 0.5 }] }),
      ['loss', 'crash', 'duplication', 'toss traitor'],
      'solve takes up to 3 unknowns, but was given 4.',
    ],
    ['one twice', plain, ['loss', 'loss'], "`unknowns` of solve lists 'loss' twice."],
    [
      'one twice in other words',
      plain,
      ['loss 0.30', 'loss'],
      "`unknowns` of solve lists 'loss 0.30' and 'loss', which are the same unknown.",
    ],
    ['a toss twice', army({}), ['toss traitor', 'toss traitor'], "'toss traitor' twice."],
    [
      'a loss rate that no link has',
      several,
      ['loss 0.3'],
      "Cannot solve for 'loss 0.3': no link has that loss rate. The rates are: 0.1, 0.2.",
    ],
    [
      'a loss rate with nothing behind a space',
      army({ loss: 0 }),
      ['loss '],
      'no link has that loss rate. The rates are: 0.',
    ],
    [
      'two spaces, which are not 0',
      army({ loss: 0 }),
      ['loss  '],
      'no link has that loss rate. The rates are: 0.',
    ],
    [
      'a loss rate that is no number',
      several,
      ['loss x'],
      'no link has that loss rate. The rates are: 0.1, 0.2.',
    ],
    [
      'the loss rate, of which there are several',
      several,
      ['loss'],
      "Cannot solve for 'loss': it has several values in this system. Choose 'loss 0.1' or 'loss 0.2'.",
    ],
    [
      'the loss rate of no links',
      system({
        nodes: 1,
        role: { start: () => 0 },
        network: { loss: [[0.5]] },
        outcomes: { over: () => true },
      }),
      ['loss'],
      "Cannot solve for 'loss': this system has no links.",
    ],
    [
      'a crash, where none is',
      plain,
      ['crash'],
      "Cannot solve for 'crash': this system has no random crash. Add one, such as { node: 0, at: 0, chance: 0.1 }.",
    ],
    [
      'a crash, where all are sure',
      { ...plain, faults: { byzantine: {}, crash: [{ node: 1, at: 0 }] } },
      ['crash'],
      'this system has no random crash',
    ],
    [
      'a crash of a chance that none has',
      crashing,
      ['crash 0.3'],
      "Cannot solve for 'crash 0.3': no crash has that probability. The probabilities are: 0.1, 0.2.",
    ],
    [
      'the crash, of which there are several',
      crashing,
      ['crash'],
      "Cannot solve for 'crash': it has several values in this system. Choose 'crash 0.1' or 'crash 0.2'.",
    ],
    [
      'a toss where nothing is flipped',
      plain,
      ['toss lie'],
      "Cannot solve for 'toss lie': no node calls flip('lie', …). This protocol has no flips.",
    ],
    [
      'a toss that nobody flips',
      army({}),
      ['toss lie'],
      "Cannot solve for 'toss lie': no node calls flip('lie', …). The flips are: traitor.",
    ],
    [
      'a toss with several chances',
      flips(0.1, 0.2),
      ['toss lie'],
      "Cannot solve for 'toss lie': it is flipped with two probabilities, 0.1 and 0.2. Give each flip its own name.",
    ],
    [
      'a toss that is fair',
      flips(null),
      ['toss lie'],
      "Cannot solve for 'toss lie': toss('lie', …) has equally likely faces. Use flip('lie', chance) to give it a probability.",
    ],
    ['a toss that is fair at times', flips(0.5, null), ['toss lie'], 'has equally likely faces'],
  ])('are refused: %s', (_, one, names, says) => {
    const attempt = () => polynomialsOf(one, names as string[]);
    expect(attempt).toThrow(ArgumentError);
    expect(attempt).toThrow(says);
  });

  test('of several chances or fair, a toss that is not asked for is taken as it is', () => {
    expect(curveOf(flips(0.1, 0.2, null), ['loss'], 'over')(50)).toEqual(rational(1n));
  });
});
