import { describe, expect, test } from 'vitest';
import { solve } from '../../../src/engines/solve/solve.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { send } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import type { Leader } from '../../../src/protocols/paxos/paxos.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';

const generals = (messages: number) => solve(twoGenerals({ messages })).outcomes;

describe('crossings() on two probability curves', () => {
  test('finds the single crossing p = 1/2 of the outcomes `both` and `alone` of two generals', () => {
    for (const messages of [1, 2, 5, 9]) {
      const { both, alone } = generals(messages);
      const half = { numerator: 1n, denominator: 2n, value: 0.5 };
      expect(both.crossings(alone)).toEqual([{ value: 0.5, between: [half, half], polynomial: ['1', '-2'] }]);
      expect(alone.crossings(both)).toEqual(both.crossings(alone));
    }
  });

  test('finds every point at which a curve equals a constant', () => {
    const [half, ...others] = generals(5).both.crossings(0.5);
    expect(others).toEqual([]);
    expect(half?.value).toBeCloseTo(1 - 0.5 ** (1 / 5), 15);
    const [low, high] = generals(3)
      .alone.crossings(0.1)
      .map(({ value }) => value);
    for (const p of [low, high] as number[]) expect(p * (1 - p) ** 2).toBeCloseTo(0.1, 15);
    expect(low).toBeLessThan(1 / 3);
    expect(high).toBeGreaterThan(1 / 3);
    expect(generals(3).alone.crossings(0.2)).toEqual([]);
  });

  test('reads a constant as an exact decimal, so 0.9 is 9/10', () => {
    expect(generals(1).both.crossings(0.9)[0]?.polynomial).toEqual(['1', '-10']);
  });

  test('throws if the curves are equal everywhere', () => {
    const { both } = generals(3);
    expect(() => both.crossings(both)).toThrow(ArgumentError);
    expect(() => both.crossings(both)).toThrow(/equal everywhere/);
  });

  test.each([
    [
      'undefined',
      undefined,
      /crossings\(\) takes another curve, such as .*, or a number, but was given undefined\./,
    ],
    ['a whole solution', solve(twoGenerals()), /but was given an object/],
    ['NaN', Number.NaN, /must be a number.*but is NaN/],
  ])('rejects %s as the other curve', (_, other, message) => {
    expect(() => generals(1).both.crossings(other as never)).toThrow(ArgumentError);
    expect(() => generals(1).both.crossings(other as never)).toThrow(message);
  });

  test('rejects curves in several unknowns or in different unknowns', () => {
    const twice = system({
      nodes: 2,
      role: role<object, { type: 'Hello' }>({
        start: ({ id }) => (id === 0 ? [{ heard: 0 }, send(1, { type: 'Hello' })] : { heard: 0 }),
        on: { Hello: () => ({ heard: 1 }) },
      }),
      network: { loss: 0.1, duplication: 0.2 },
      outcomes: { heard: ({ nodes }: End) => (nodes[1] as { state: { heard: number } }).state.heard > 0 },
    });
    const of = (...unknowns: string[]) => solve(twice, { unknowns }).outcomes.heard;
    expect(() => of('loss', 'duplication').crossings(0.5)).toThrow(/single unknown.*loss and duplication/);
    expect(() => of('loss').crossings(of('duplication'))).toThrow(
      /the same single unknown.*loss and duplication/,
    );
    expect(
      of('loss')
        .crossings(of())
        .map(({ value }) => value),
    ).toHaveLength(1);
  });
});

describe('crossings() on the probability curves of Paxos', () => {
  // With n = 2k + 1 nodes, k of the 2k others must reply, each with probability s = q². Two more nodes need one more
  // reply. That loses C(2k, k) s^k (1 − s)^(k + 2), where k reply and both new nodes are silent, and gains C(2k, k −
  // 1) s^(k + 1) (1 − s)^(k + 1), where k − 1 and both new nodes reply. These are equal at s = (k + 1) / (2k + 1).
  test.each([3, 5, 7, 9])(
    'finds the loss rate at which %i nodes reach a majority as often as two more nodes would',
    (nodes) => {
      const heard = ({ nodes: [first] }: End) =>
        (first as { state: { leader: Leader } }).state.leader.phase !== 'collect';
      const solved = (size: number) =>
        solve(paxosRound({ nodes: size }), { outcomes: { heard } }).outcomes.heard;
      const [found, ...others] = solved(nodes).crossings(solved(nodes + 2));
      const half = (nodes + 1) / 2;
      expect(others).toEqual([]);
      expect(found?.value).toBeCloseTo(1 - Math.sqrt(half / nodes), 15);
      // n (1 − p)² − half; for these n, the coefficients have no common divisor.
      expect(found?.polynomial).toEqual([nodes - half, -2 * nodes, nodes].map(String));
    },
  );
});
