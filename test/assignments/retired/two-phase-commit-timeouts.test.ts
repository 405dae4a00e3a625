// @module-tag long
import { describe, expect, test } from 'vitest';
import { onTimeout } from '../../../src/assignments/retired/two-phase-commit-timeouts.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import type { Run } from '../../../src/engines/simulate/run.js';

describe('check.onTimeout (timeout actions in two-phase commit)', () => {
  const check = (answer: unknown) => onTimeout(answer as never);
  /** Checks the answer with these actions on a timeout for Prepare, the votes and the decision. */
  const checkActions = (prepare: unknown, votes: unknown, decision: unknown) =>
    check((awaited: string) => ({ Prepare: prepare, votes, decision })[awaited]);
  const decided = (run: Run | null | undefined) => run?.end.nodes.map((node) => node.decided);

  test('reports a stub as not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      id: 'onTimeout',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a string', 'wait', /needs a function that it can call as onTimeout\('decision'\), but got 'wait'/],
    ['a missing return', () => {}, /onTimeout\('Prepare'\) must be .* is undefined \(is a return missing/],
    ['an unknown action', () => 'Abort', /'abort', 'commit' or 'wait', but is 'Abort'/],
    ['an async function that throws', async () => todo(), /is a Promise \(the function must not be async\)/],
    [
      'a missing case',
      (awaited: string) => (awaited === 'votes' ? undefined : 'abort'),
      /onTimeout\('votes'\) must be/,
    ],
    [
      'a function that throws',
      () => {
        throw new TypeError('oh');
      },
      /TypeError: oh/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, string[], RegExp]>([
    ['aborting after voting yes', ['abort', 'abort', 'abort'], /for the decision, your node chooses 'abort'/],
    [
      'committing on its own yes vote',
      ['abort', 'abort', 'commit'],
      /for the decision, your node chooses 'commit'/,
    ],
    [
      'treating a missing vote as yes',
      ['abort', 'commit', 'wait'],
      /for the votes, your node chooses 'commit'/,
    ],
    ['committing without a Prepare', ['commit', 'abort', 'wait'], /for Prepare, your node chooses 'commit'/],
  ])('diagnoses the mistake of %s, with a run in which two participants disagree', (_, answers, message) => {
    const found = checkActions(...(answers as [string, string, string]));
    expect(found.message).toMatch(message);
    expect(found.verdict).toBe('known mistake');
    const [, a, b] = decided(found.run) ?? [];
    expect([a, b].sort()).toEqual(['abort', 'commit']);
  });

  test.each<[string, string[], RegExp, string]>([
    [
      'for a vote',
      ['abort', 'wait', 'wait'],
      /for the votes, your node chooses 'wait'. Waiting is safe/,
      'participant B',
    ],
    [
      'for Prepare',
      ['wait', 'abort', 'wait'],
      /for Prepare, your node chooses 'wait'. Waiting is safe/,
      'coordinator',
    ],
  ])('diagnoses needless blocking while waiting %s', (_, answers, message, gone) => {
    const found = checkActions(...(answers as [string, string, string]));
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 2 });
    expect(decided(found.run)).toEqual([undefined, undefined, undefined]);
    const crashed = found.run?.end.nodes.findIndex((node) => node.crashed) as number;
    expect(found.names?.[crashed]).toBe(gone);
  });

  test('accepts exactly one of the 27 possible answers, and reports safety violations before needless blocking', () => {
    const words = ['abort', 'commit', 'wait'];
    const all = words.flatMap((a) => words.flatMap((b) => words.map((c) => [a, b, c] as const)));
    for (const answers of all) {
      const { verdict, message, points } = checkActions(...answers);
      const right = answers.join() === 'abort,abort,wait';
      expect(verdict).toBe(right ? 'right' : 'known mistake');
      // One point per correct action, but none for the same action everywhere.
      const places = answers.filter((does, i) => does === ['abort', 'abort', 'wait'][i]).length;
      expect(points).toBe(new Set(answers).size === 1 ? 0 : places);
      const [prepare, votes, decision] = answers;
      const isSafe = prepare !== 'commit' && votes !== 'commit' && decision === 'wait';
      if (!right) expect(message.includes('Waiting is safe')).toBe(isSafe);
    }
  });
});
