// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { TimedCall } from '../../../src/engines/linearizability/history.js';
import { conflictIn } from '../../../src/engines/linearizability/minimal-conflict.js';
import type { SequentialObject } from '../../../src/model/sequential-object.js';
import { chooseByTier } from '../../support/release-tier.js';
import { hasOrder, parseHistory, queue, queues, register, registers, type Use } from './random-histories.js';

/** Returns the conflicting operations in short notation: `A W5`, `B R0`. */
const conflictOf = (...events: readonly string[]) =>
  conflictIn(parseHistory(...events) as TimedCall<Use>[], register).map(
    ({ node, operation, answer }) =>
      `${'ABCD'[node]} ${operation === 'read' ? `R${answer}` : `W${operation.write}`}`,
  );

describe('the minimal set of conflicting operations in a history', () => {
  test('is a write and a later stale read, regardless of unrelated operations', () => {
    const stale = ['A W(5)', 'A ok', 'B R()', 'B 0'];
    expect(conflictOf(...stale)).toEqual(['A W5', 'B R0']);
    expect(conflictOf('C R()', 'C 0', 'D W(0)', ...stale, 'D ok')).toEqual([]);
    expect(conflictOf('C R()', 'C 0', 'D W(3)', ...stale, 'C R()', 'C 5', 'D ok')).toEqual(['A W5', 'B R0']);
  });

  test('is a single read if it returns a value that was never written', () => {
    expect(conflictOf('A W(1)', 'A ok', 'B R()', 'B 3', 'C R()', 'C 1')).toEqual(['B R3']);
  });

  test('is a read and the later write whose value it returns, even if that write is unanswered', () => {
    expect(conflictOf('B R()', 'B 3', 'A W(3)')).toEqual(['B R3', 'A W3']);
  });

  test('is two reads if the second returns an older value during a long write', () => {
    expect(conflictOf('A W(1)', 'B R()', 'B 1', 'C R()', 'C 0', 'A ok')).toEqual(['B R1', 'C R0']);
  });

  test('is empty for a linearizable history', () => {
    expect(conflictOf('A W(1)', 'B R()', 'B 1', 'A ok')).toEqual([]);
    expect(conflictIn([], register)).toEqual([]);
  });
});

test.each<[string, fc.Arbitrary<unknown>, unknown]>([
  ['register', registers, register],
  ['queue', queues, queue],
])(
  'brute force confirms that each conflict in small %s histories is non-linearizable and minimal',
  (_, histories, given) => {
    const object = given as SequentialObject<never, never>;
    const sizes = new Set<number>();
    fc.assert(
      fc.property(histories as fc.Arbitrary<TimedCall<never>[]>, (history) => {
        const conflict = conflictIn(history, object as never);
        sizes.add(conflict.length);
        for (const call of conflict) expect(history).toContain(call);
        /** Whether a linearization exists if all other calls may take effect at any time, or never. */
        const isPossible = (kept: readonly TimedCall<never>[]) =>
          hasOrder(
            history.map((call) =>
              kept.includes(call) ? call : { ...call, node: 9, called: 0, answered: null, answer: null },
            ),
            object,
          );
        if (conflict.length === 0) expect(hasOrder(history, object)).toBe(true);
        else expect(isPossible(conflict)).toBe(false);
        for (const one of conflict) expect(isPossible(conflict.filter((other) => other !== one))).toBe(true);
      }),
      { numRuns: chooseByTier({ ci: 1000, release: 2000 }) },
    );
    // Conflicts of several sizes must occur, or the comparison is weak.
    expect(sizes.size).toBeGreaterThan(3);
  },
);

test('finds a conflict of three operations for one stale read among thirty operations', () => {
  const write = (value: number, called: number) => ({
    node: value % 4,
    operation: { write: value },
    answer: 'ok',
    called,
    answered: called + 3,
  });
  const writes = Array.from({ length: 29 }, (_, i) => write(i + 1, i));
  const read = { node: 4, operation: 'read' as const, answer: 7, called: 20, answered: 21 };
  const conflict = conflictIn([...writes, read], register);
  // 7 was written from 6 to 9 ms, and a later write finished before 20 ms.
  expect(conflict).toHaveLength(3);
  expect(conflict).toContain(read);
  expect(conflict).toContain(writes[6]);
  expect(conflict.some(({ called, answered }) => called > 9 && answered < 20)).toBe(true);
});
