// @module-tag long
import { describe, expect, test } from 'vitest';
import { recoveryLines } from '../../../src/assignments/retired/recovery-line.js';
import { lastClocks } from '../../../src/assignments/retired/stamp-vector-clocks.js';
import { type Feedback, todo } from '../../../src/assignments/shared/feedback.js';
import { chooseByTier } from '../../support/release-tier.js';

/* The expected answers come from the table that a student sees, by a search through happens-before. */

const STUDENTS = [
  undefined,
  ...Array.from({ length: chooseByTier({ ci: 7, release: 15 }) }, (_, i) => `student ${i}`),
];

/** Lists an event, such as 'b2', and all that happen before it. */
function listPast(event: string, task: Feedback['task']): string[] {
  const position = Number(event.slice(1));
  if (position === 0) return [];
  const send = task?.given?.find((row) => row['received at'] === event)?.['sent at'];
  return [
    event,
    ...listPast(`${event[0]}${position - 1}`, task),
    ...(send ? listPast(String(send), task) : []),
  ];
}

const countPast = (event: string, task: Feedback['task']): number[] =>
  [...'abc'].map((process) => new Set(listPast(event, task).filter((one) => one[0] === process)).size);

describe('the exercise on vector clocks', () => {
  const solve = (student?: string) => {
    const { task } = lastClocks(todo, student);
    return (task?.text.match(/\b[abc]\d+/g) ?? []).map((event) => countPast(event, task));
  };

  test('accepts the correct vector clocks, which differ between students', () => {
    for (const student of STUDENTS) expect(lastClocks(() => solve(student), student).points, student).toBe(3);
    expect(new Set(STUDENTS.map((student) => solve(student).join())).size).toBeGreaterThan(
      STUDENTS.length - 4,
    );
    expect(lastClocks(() => solve('ada'), 'bob').verdict).not.toBe('right');
  });

  test('shows the run to be analysed even if the answer is still a stub', () => {
    const { verdict, run } = lastClocks(todo);
    expect([verdict, run?.messages.length]).toEqual(['not started', 6]);
  });

  test.each([
    ['Receiving is an event', '[[1,3,2],[1,3,1],[1,2,2]]'],
    ['whole vector', '[[4,4,3],[2,4,0],[0,3,4]]'],
    ['does not forget', '[[4,4,1],[2,4,1],[2,3,4]]'],
  ])('diagnoses a mistake with feedback that contains "%s"', (words, clocks) => {
    const { verdict, message } = lastClocks(() => JSON.parse(clocks));
    expect([verdict, message]).toEqual(['known mistake', expect.stringContaining(words)]);
  });

  test('gives a point for each correct clock, and reports too many clocks as malformed', () => {
    expect(lastClocks(() => solve().with(0, [0, 0, 0])).points).toBe(2);
    expect(lastClocks(() => [...solve(), [1, 2, 3]]).verdict).toBe('wrong shape');
  });
});

describe('the exercise on recovery lines', () => {
  const listCuts = (student?: string): number[][] =>
    (recoveryLines(todo, student).task?.text.match(/\[.*?\]/g) ?? []).map((cut) => JSON.parse(cut));

  /** An event survives exactly if its whole past is within the cut. */
  const solve = (student?: string) => {
    const { task } = recoveryLines(todo, student);
    return listCuts(student).map((cut) =>
      cut.map((count, node) => {
        const events = Array.from({ length: count }, (_, i) => `${'abc'[node]}${i + 1}`);
        return events.filter((event) => countPast(event, task).every((n, i) => n <= (cut[i] as number)))
          .length;
      }),
    );
  };

  test('accepts the latest consistent cuts, and awards no points for repeating the cuts in the question', () => {
    for (const student of STUDENTS) {
      expect(recoveryLines(() => solve(student), student).points, student).toBe(3);
      expect(recoveryLines(() => listCuts(student), student).points, student).toBe(0);
    }
  });

  test.each([
    ['new orphan', 2, [5, 3, 2]],
    ['in transit', 1, [0, 0, 0]],
    ['only move back', 0, [3, 3, 3]],
  ])('diagnoses a mistake with feedback that contains "%s"', (words, index, cut) => {
    expect(recoveryLines(() => solve().with(index, cut))).toMatchObject({
      verdict: 'known mistake',
      points: 2,
      message: expect.stringContaining(words),
    });
  });
});
