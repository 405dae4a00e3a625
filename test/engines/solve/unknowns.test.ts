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
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { isLikely } from '../statistics.js';
import { curveOf, polynomialsOf } from './unknowns-path-sum-oracle.js';

type Word = { type: 'Alive' };

/** Each other node reports to node 0 at its start, and node 0 counts the reports. */
const rollCall = (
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

/** With probability 1/5, the commander is a traitor who orders the second lieutenant to retreat. */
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

describe('solve with several unknowns', () => {
  test.each([
    ['at time 0, before sending', { at: 0 }, true],
    ['after zero events, before sending', { afterEvents: 0 }, true],
    ['at time 2, after sending', { at: 2 }, false],
    ['after one event, having sent', { afterEvents: 1 }, false],
  ])('matches the closed form in loss and crash probability when voters may crash %s', (_, when, before) => {
    const one = rollCall(3, { ...when, chance: 0.1 }, { loss: 0.3 });
    const value = curveOf(one, ['loss', 'crash'], 'majority');
    for (const [p, c] of POINTS) {
      // Each report arrives with probability s = (1 − p)(1 − c), here scaled by 10,000. Two of three arrive with 3s²
      // − 2s³.
      const s = (100 - p) * (before ? 100 - c : 100);
      expect(value(p, c)).toEqual(hundredths(3 * s ** 2 * 10_000 - 2 * s ** 3, 6));
    }
  });

  test("uses the system's own value for each parameter that is not an unknown", () => {
    const one = rollCall(1, { at: 0, chance: 0.1 }, { loss: 0.3 });
    expect(curveOf(one, ['loss', 'crash'], 'majority')(25, 50)).toEqual(rational(3n, 8n));
    // 7/10 · (1 − c), 9/10 · (1 − p), and 63/100.
    expect(curveOf(one, ['crash'], 'majority')(50)).toEqual(rational(7n, 20n));
    expect(curveOf(one, ['loss'], 'majority')(50)).toEqual(rational(9n, 20n));
    expect(curveOf(one, [], 'majority')()).toEqual(rational(63n, 100n));
  });

  test('solves for a probability even if its value in the system is 0 or 1', () => {
    for (const chance of [0, 0.5, 1]) {
      const one = rollCall(1, { at: 0, chance }, { loss: chance, duplication: chance });
      // The sender is up with probability 1 − c. Then one copy must arrive: of two with probability d, otherwise of
      // one.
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

  test('identifies each crash unknown by its probability if a system has several crash probabilities', () => {
    const crash: Crash[] = [
      { node: 1, at: 0, chance: 0.5 },
      { node: 2, at: 0, chance: 0.25 },
      { node: 3, at: 0 },
    ];
    const one = { ...rollCall(3, null, {}), faults: { crash, byzantine: {} } };
    // Node 3 always crashes, so both others must stay up.
    const value = curveOf(one, ['crash 0.25'], 'majority');
    expect(value(20)).toEqual(rational(2n, 5n));
    const both = curveOf(one, ['crash 0.25', 'crash 0.5'], 'majority');
    expect(both(20, 10)).toEqual(rational(18n, 25n));
  });

  test('solves for two different per-link loss rates', () => {
    const loss = [
      [0, 0, 0],
      [0.1, 0, 0],
      [0.4, 0, 0],
    ];
    const both = curveOf(rollCall(2, null, { loss }), ['loss 0.4', 'loss 0.1'], 'majority');
    expect(both(25, 60)).toEqual(rational(3n, 10n));
  });

  test('matches the closed form for a possible traitor, message loss and a lieutenant that may crash', () => {
    const crash = [{ node: 2, at: 0, chance: 0.3 }];
    const value = curveOf(army({ loss: 0.1 }, { crash }), ['loss', 'toss traitor', 'crash'], 'agreed');
    for (const [p, t, c] of POINTS) {
      // Both receive a loyal commander's order, or neither receives one. A crashed lieutenant receives nothing.
      const hears = 100 - p;
      const second = (100 - p) * (100 - c);
      const neither = p * (10_000 - second);
      expect(value(p, t, c)).toEqual(hundredths((100 - t) * hears * second + 100 * neither, 4));
    }
  });

  test('is exact when unknown coin and crash probabilities are combined with a known coin, a fair die and a recovery', () => {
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

test("sample agrees with a solution in three unknowns evaluated at the system's own values", () => {
  const crash = [{ node: 2, at: 0, chance: 0.3 }];
  const one = army({ loss: 0.1, duplication: 0.4 }, { crash });
  const { numerator, denominator } = curveOf(one, ['crash', 'toss traitor', 'loss'], 'agreed')(30, 20, 10);
  const trials = 100_000;
  const { agreed } = countOutcomes(one, { trials }).outcomes;
  expect(isLikely(agreed as number, trials, Number(numerator) / Number(denominator))).toBe(true);
});

describe('the `unknowns` of solve', () => {
  const plain = rollCall(1, null, { loss: 0.3 });

  test('default to the loss rate if all links share one, and to none for a loss matrix', () => {
    expect(resolveUnknowns(plain, undefined)).toMatchObject({ names: ['loss'], values: [0.3] });
    expect(
      resolveUnknowns(
        rollCall(1, null, {
          loss: [
            [0, 0.3],
            [0.3, 0],
          ],
        }),
        undefined,
      ).names,
    ).toEqual([]);
  });

  test('take their default values from the system, or for a coin flip from its first occurrence', () => {
    const one = army({ loss: 0.1, duplication: 0.4 });
    const unknowns = resolveUnknowns(one, ['duplication', 'toss traitor', 'loss']);
    expect(unknowns.values).toEqual([0.4, undefined, 0.1]);
    unknowns.flip('traitor', 0.2);
    expect(unknowns.values).toEqual([0.4, 0.2, 0.1]);
    expect(() => unknowns.checkAllFlipsOccurred()).not.toThrow();
  });

  test('can refer to a flip whose name contains spaces', () => {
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

  const several = rollCall(3, null, {
    loss: [
      [0, 0.1, 0.1, 0.1],
      [0.2, 0, 0.1, 0.1],
      [0.2, 0.1, 0, 0.1],
      [0.2, 0.1, 0.1, 0],
    ],
  });
  const crashing = {
    ...rollCall(2, null, {}),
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
      'a misspelt name',
      plain,
      ['losses'],
      "Cannot solve for 'losses': it is not a valid unknown. Use a name such as 'loss', 'loss 0.02', " +
        "'duplication', 'crash', 'crash 0.1', 'toss coin'.",
    ],
    ['a toss without a name', plain, ['toss'], "'toss': it is not a valid unknown"],
    [
      "'duplication' with a value",
      plain,
      ['duplication 0.2'],
      "'duplication 0.2': it is not a valid unknown",
    ],
    [
      'a number instead of a name',
      plain,
      [0.3],
      '`unknowns[0]` of solve must be a non-empty string, but is 0.3.',
    ],
    ['an empty name', plain, ['loss', ''], "`unknowns[1]` of solve must be a non-empty string, but is ''."],
    [
      'four unknowns',
      army({ loss: 0.1 }, { crash: [{ node: 1, at: 0, chance: 0.5 }] }),
      ['loss', 'crash', 'duplication', 'toss traitor'],
      'solve takes up to 3 unknowns, but was given 4.',
    ],
    ['a repeated name', plain, ['loss', 'loss'], "`unknowns` of solve lists 'loss' twice."],
    [
      'two spellings of the same unknown',
      plain,
      ['loss 0.30', 'loss'],
      "`unknowns` of solve lists 'loss 0.30' and 'loss', which are the same unknown.",
    ],
    ['a repeated toss', army({}), ['toss traitor', 'toss traitor'], "'toss traitor' twice."],
    [
      'a loss rate that no link has',
      several,
      ['loss 0.3'],
      "Cannot solve for 'loss 0.3': no link has that loss rate. The rates are: 0.1, 0.2.",
    ],
    [
      "'loss' followed by a space",
      army({ loss: 0 }),
      ['loss '],
      'no link has that loss rate. The rates are: 0.',
    ],
    [
      "'loss' followed by two spaces",
      army({ loss: 0 }),
      ['loss  '],
      'no link has that loss rate. The rates are: 0.',
    ],
    [
      'a loss rate that is not a number',
      several,
      ['loss x'],
      'no link has that loss rate. The rates are: 0.1, 0.2.',
    ],
    [
      "'loss' in a system with several loss rates",
      several,
      ['loss'],
      "Cannot solve for 'loss': it has several values in this system. Choose 'loss 0.1' or 'loss 0.2'.",
    ],
    [
      "'loss' in a system without links",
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
      "'crash' in a system without crashes",
      plain,
      ['crash'],
      "Cannot solve for 'crash': this system has no random crash. Add one, such as { node: 0, at: 0, chance: 0.1 }.",
    ],
    [
      "'crash' in a system whose crashes are all certain",
      { ...plain, faults: { byzantine: {}, crash: [{ node: 1, at: 0 }] } },
      ['crash'],
      'this system has no random crash',
    ],
    [
      'a crash probability that no crash has',
      crashing,
      ['crash 0.3'],
      "Cannot solve for 'crash 0.3': no crash has that probability. The probabilities are: 0.1, 0.2.",
    ],
    [
      "'crash' in a system with several crash probabilities",
      crashing,
      ['crash'],
      "Cannot solve for 'crash': it has several values in this system. Choose 'crash 0.1' or 'crash 0.2'.",
    ],
    [
      'a toss in a protocol without flips',
      plain,
      ['toss lie'],
      "Cannot solve for 'toss lie': no node calls flip('lie', …). This protocol has no flips.",
    ],
    [
      'a toss name that no node flips',
      army({}),
      ['toss lie'],
      "Cannot solve for 'toss lie': no node calls flip('lie', …). The flips are: traitor.",
    ],
    [
      'a flip with two different probabilities',
      flips(0.1, 0.2),
      ['toss lie'],
      "Cannot solve for 'toss lie': it is flipped with two probabilities, 0.1 and 0.2. Give each flip its own name.",
    ],
    [
      'a fair toss',
      flips(null),
      ['toss lie'],
      "Cannot solve for 'toss lie': toss('lie', …) has equally likely faces. Use flip('lie', chance) to give it a probability.",
    ],
    [
      'a name that is used for both a flip and a fair toss',
      flips(0.5, null),
      ['toss lie'],
      'has equally likely faces',
    ],
  ])('are rejected with an explanation for %s', (_, one, names, message) => {
    const attempt = () => polynomialsOf(one, names as string[]);
    expect(attempt).toThrow(ArgumentError);
    expect(attempt).toThrow(message);
  });

  test('place no restrictions on the flips and tosses that they do not name', () => {
    expect(curveOf(flips(0.1, 0.2, null), ['loss'], 'over')(50)).toEqual(rational(1n));
  });
});
