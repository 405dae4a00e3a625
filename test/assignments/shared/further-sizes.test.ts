// @module-tag long
import { expect, test } from 'vitest';
import { broadcastInRounds } from '../../../src/assignments/byzantine-failures/design-a-broadcast.js';
import type { Finding } from '../../../src/assignments/shared/feedback.js';
import { withStudentQuestions } from '../../../src/assignments/shared/per-student-questions.js';
import { commitInRounds } from '../../../src/assignments/three-phase-commit/design-a-commit.js';
import * as library from '../../../src/index.js';
import { BROADCAST_RIVALS, COMMANDER_FIRST } from '../byzantine-failures/broadcast-designs.js';
import { COMMIT_RIVALS, commitAbove, SPREAD_READY } from '../three-phase-commit/commit-designs.js';
import { evaluateAfter } from './edit-cell.js';

const { decisionsIn, todo } = library;
const MAJORITY = BROADCAST_RIVALS['needs n / 2 + 1 in both votes'];

const toAnswer = (cell: string): ((...size: unknown[]) => library.AnyRole) =>
  evaluateAfter(cell, library, '(...size) => library.inRounds(define(...size))');

/** Skips the proofs, which take most of the time. The mutation tests give the rivals to the whole check. */
const runLastCheck = ({ definition }: { definition: { checks: object } }, cell: string): Finding =>
  Object.values(definition.checks).at(-1)(toAnswer(cell));

test.each(Object.entries(BROADCAST_RIVALS))('a broadcast that %s gets a run that breaks it', (_, cell) => {
  const { verdict, caution, run } = runLastCheck(broadcastInRounds, cell);
  expect(verdict).toBe('right');
  expect(caution).toContain(`With n = ${run!.nodes} and k = ${run!.byzantine.length}`);
  expect(run!.nodes).toBeGreaterThan(3 * run!.byzantine.length);
  const order = run!.messages.filter(({ from }) => from === 0 && !run!.byzantine.includes(0)).slice(0, 1);
  const bits = [
    ...decisionsIn(run!.end),
    ...order.map(({ message }) => (message as { value: number }).value),
  ];
  expect(new Set(bits)).toEqual(new Set([0, 1]));
});

test.each([
  ...Object.entries(COMMIT_RIVALS),
  ['commits if more than two thirds are ready', commitAbove('(2 * nodes) / 3')],
])('a commit protocol that %s gets a run that breaks it', (_, cell) => {
  const { verdict, caution, run } = runLastCheck(commitInRounds, cell);
  expect(verdict).toBe('right');
  expect(caution).toContain('two nodes decide differently');
  expect(new Set(decisionsIn(run!.end))).toEqual(new Set(['commit', 'abort']));
});

test('an answer that stores its count of votes, and so has many states, is still broken among ten nodes', () => {
  const cell = BROADCAST_RIVALS['needs n / 2 + 1 in the second vote']
    .replace('isSure: false', 'isSure: false, votes: 0')
    .replace('= tally(heard);', '= tally(heard); me.votes = votes;');
  expect(runLastCheck(broadcastInRounds, cell).caution).toContain('n = 10');
});

test('a commit protocol that fails only for f = 0 is told so', () => {
  const cell = SPREAD_READY.replace('=== crashes + 2', '> 2 && round === crashes + 2');
  expect(runLastCheck(commitInRounds, cell).caution).toContain('f = 0, a node neither crashes nor decides');
});

test.each([
  [4, MAJORITY],
  [3, MAJORITY.replace('3 * traitors + 1', '3 * traitors + 4')],
])('an answer that fails only at a larger size keeps its %i points', (points, cell) => {
  expect(broadcastInRounds(toAnswer(cell))).toMatchObject({
    points,
    message: expect.stringContaining('not correct at every size. With n = 8 and k = 2'),
    run: { nodes: 8 },
  });
});

test('an answer that is unfinished only at a larger size keeps its points', () => {
  const answer = toAnswer(COMMANDER_FIRST);
  expect(broadcastInRounds((size) => (size.nodes > 7 ? todo() : answer(size)))).toMatchObject({
    points: 4,
    caution: expect.stringContaining('it does not run'),
  });
});

test('the grader builds an answer only at the sizes that earn points', () => {
  const answer = toAnswer(MAJORITY);
  const built = new Set<number>();
  const { points } = withStudentQuestions({ student: 'ada' }, () =>
    broadcastInRounds((size) => {
      built.add(size.nodes);
      return answer(size);
    }),
  );
  expect(points).toBe(4);
  expect([...built]).toEqual([4, 5, 7]);
});
