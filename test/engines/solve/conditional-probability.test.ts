import { describe, expect, test } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { paxos, paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../../src/experiments/two-generals.js';
import type { End } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { untilAcknowledged } from './cyclic-protocols.js';

const someAttack = ({ nodes }: End) => nodes.some(({ decided }) => decided === 'attack');

describe('conditional probabilities', () => {
  test.each([1, 2, 5])(
    'for two generals with %i messages, P(one attacks alone | anyone attacks) is the loss rate',
    (messages) => {
      const { outcomes, method } = solve(twoGenerals({ messages }), { given: someAttack });
      // p q^(m − 1) / q^(m − 1)
      expect(outcomes.alone.coefficients).toEqual(['0', '1']);
      expect(outcomes.both.coefficients).toEqual(['1', '-1']);
      expect(outcomes.neither.coefficients).toEqual(['0']);
      expect(method).toBe('rational function');
    },
  );

  test('are returned in lowest terms, as for two generals with three tries', () => {
    const { alone } = solve(twoGeneralsResend({ tries: 3 }), { given: someAttack }).outcomes;
    // p³ ((2 − p)³ − 1) / (1 − p³), and both have the factor 1 − p: p³ (7 − 5p + p²) / (1 + p + p²).
    expect(alone.numerator.coefficients).toEqual(['0', '0', '0', '7', '-5', '1']);
    expect(alone.denominator.coefficients).toEqual(['1', '1', '1']);
    expect(alone.at(0.5).value).toBe((0.125 * (7 - 2.5 + 0.25)) / 1.75);
  });

  test('are undefined where the condition has probability 0', () => {
    const { alone } = solve(twoGenerals({ messages: 3 }), { given: someAttack }).outcomes;
    expect(() => alone.at(1)).toThrow(
      new ArgumentError(
        'The curve is undefined at this point, because the given condition has probability 0. Evaluate it at another point.',
      ),
    );
    expect(alone.at(0).value).toBe(0);
  });

  test('equal P(A and B) / P(B) under symmetry reduction', () => {
    const accepted = ({ nodes }: End) =>
      nodes.filter(({ state }) => JSON.stringify(state).includes('"accepted":{')).length > 2;
    const fails = ({ nodes }: End) => nodes[0]?.decided === undefined;
    const asked = {
      outcomes: { accepted, fails, acceptedAndFails: (end: End) => accepted(end) && fails(end) },
    };
    const one = paxosRound({ nodes: 5 });
    const { outcomes, symmetry } = solve(one, { ...asked, given: fails });
    const all = solve(one, asked).outcomes;
    expect(symmetry).toEqual([[1, 2, 3, 4]]);
    for (const p of [0.1, 0.3, 0.9]) {
      expect(outcomes.accepted.at(p).value).toBeCloseTo(
        all.acceptedAndFails.at(p).value / all.fails.at(p).value,
        12,
      );
      expect(outcomes.fails.at(p).value).toBe(1);
    }
  });

  test('can be computed for a protocol with unbounded runs', () => {
    const { outcomes } = solve(untilAcknowledged(), { given: ({ nodes }) => nodes[0]?.decided === 'done' });
    expect(outcomes.done.coefficients).toEqual(['1']);
  });

  test('agree with sampled frequencies', () => {
    const one = twoGeneralsResend({ tries: 2, loss: 0.4 });
    const trials = 40_000;
    const found = sample(one, { trials });
    const attacked = trials - found.neither.count;
    const exact = solve(one, { given: someAttack }).outcomes.alone.at(0.4).value;
    // Five standard deviations.
    expect(Math.abs(found.alone.count / attacked - exact)).toBeLessThan(
      5 * Math.sqrt((exact * (1 - exact)) / attacked),
    );
  });

  test('have bounds that enclose the exact value if a limit is reached', () => {
    const one = paxos({ nodes: 3, rounds: 2 });
    const asked = {
      outcomes: { success: ({ nodes }: End) => nodes[0]?.decided !== undefined },
      given: ({ nodes }: End) => nodes[1]?.decided !== undefined || nodes[0]?.decided === undefined,
    };
    const exact = solve(one, asked).outcomes.success;
    for (const states of [20, 60, 100]) {
      const { success } = solve(one, { ...asked, limits: { states } }).outcomes;
      for (const p of [0.05, 0.3, 0.6, 0.95]) {
        expect(success.lower.at(p).value).toBeLessThanOrEqual(exact.at(p).value);
        expect(success.upper.at(p).value).toBeGreaterThanOrEqual(exact.at(p).value);
        expect(success.upper.at(p).value).toBeLessThanOrEqual(1);
      }
    }
  });
});

describe('solve rejects a `given` condition', () => {
  const one = twoGenerals({ messages: 1 });
  test.each([
    ['that never holds', () => false, /^The `given` condition is false at the end of every run/],
    [
      'that does not return a boolean',
      () => 1,
      /^The `given` condition must return true or false, but returned 1\.$/,
    ],
    [
      'that throws',
      (): boolean => {
        throw new Error('oh');
      },
      /^The `given` condition threw Error: oh\.$/,
    ],
  ] as [string, () => unknown, RegExp][])('%s', (_, given, message) => {
    expect(() => solve(one, { given: given as () => boolean })).toThrow(message);
  });
});
