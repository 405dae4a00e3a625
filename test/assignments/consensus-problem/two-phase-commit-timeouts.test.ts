import { describe, expect, test } from 'vitest';
import { onTimeout } from '../../../src/assignments/consensus-problem/two-phase-commit-timeouts.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import type { Run } from '../../../src/engines/simulate/run.js';

describe('2.1, what a node may do that has waited in vain', () => {
  const check = (answer: unknown) => onTimeout(answer as never);
  /** One that says these things of Prepare, the votes and the decision. */
  const saying = (prepare: unknown, votes: unknown, decision: unknown) =>
    check((awaited: string) => ({ Prepare: prepare, votes, decision })[awaited]);
  const decided = (run: Run | null | undefined) => run?.end.nodes.map((node) => node.decided);

  test('not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      assignment: '2.1',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a word', 'wait', /needs a function that it can call as onTimeout\('decision'\), but got 'wait'/],
    ['no return', () => {}, /onTimeout\('Prepare'\) must be .* is undefined \(is a return missing/],
    ['another word', () => 'Abort', /'abort', 'commit' or 'wait', but is 'Abort'/],
    ['async, and failing', async () => todo(), /is a Promise \(the function must not be async\)/],
    [
      'one place without an answer',
      (awaited: string) => (awaited === 'votes' ? undefined : 'abort'),
      /onTimeout\('votes'\) must be/,
    ],
    [
      'throwing',
      () => {
        throw new TypeError('oh');
      },
      /TypeError: oh/,
    ],
  ])('wrong shape: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, string[], RegExp]>([
    ['a yes is taken back', ['abort', 'abort', 'abort'], /for the decision, your node chooses 'abort'/],
    ['its own yes is enough', ['abort', 'abort', 'commit'], /for the decision, your node chooses 'commit'/],
    ['a missing vote is a yes', ['abort', 'commit', 'wait'], /for the votes, your node chooses 'commit'/],
    ['it commits unasked', ['commit', 'abort', 'wait'], /for Prepare, your node chooses 'commit'/],
  ])('known mistake: %s, and two participants do different things', (_, answers, message) => {
    const found = saying(...(answers as [string, string, string]));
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
      'to be asked',
      ['wait', 'abort', 'wait'],
      /for Prepare, your node chooses 'wait'. Waiting is safe/,
      'coordinator',
    ],
  ])('known mistake: it waits %s for ever, without need', (_, answers, message, gone) => {
    const found = saying(...(answers as [string, string, string]));
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 2 });
    expect(decided(found.run)).toEqual([undefined, undefined, undefined]);
    const crashed = found.run?.end.nodes.findIndex((node) => node.crashed) as number;
    expect(found.names?.[crashed]).toBe(gone);
  });

  test('of all 27 answers one is right; what breaks the transaction is told before what only waits', () => {
    const words = ['abort', 'commit', 'wait'];
    const all = words.flatMap((a) => words.flatMap((b) => words.map((c) => [a, b, c] as const)));
    for (const answers of all) {
      const { verdict, message, points } = saying(...answers);
      const right = answers.join() === 'abort,abort,wait';
      expect(verdict).toBe(right ? 'right' : 'known mistake');
      // A point for each place; none for who says the same everywhere.
      const places = answers.filter((does, i) => does === ['abort', 'abort', 'wait'][i]).length;
      expect(points).toBe(new Set(answers).size === 1 ? 0 : places);
      const [prepare, votes, decision] = answers;
      const isSafe = prepare !== 'commit' && votes !== 'commit' && decision === 'wait';
      if (!right) expect(message.includes('Waiting is safe')).toBe(isSafe);
    }
  });
});
