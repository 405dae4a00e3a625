/* Handing in several guesses does not earn the points of a hidden check. */
// @module-tag long
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeCourse } from '../../../src/grading/class/grade-course.node.js';
import { shareGrader } from '../../support/shared-grader.js';
import { createFolder, notebook } from './support.js';

shareGrader();

const ASSIGNMENTS = `import { assignment } from 'quorumlab';
export const quiz = assignment({ name: 'quiz', id: 'A.1', points: 4, checks: (n) => Number.isInteger(n), hidden: (n) => n === 7 });
export const parts = assignment({
  name: 'parts', id: 'A.2', points: 4,
  checks: { first: { points: 1, run: ([a]) => a === 1 } },
  hidden: { second: { points: 3, run: ([, b]) => b === 7 } },
});`;

/** Each student's files, with their cells. */
const CLASS: Record<string, readonly (readonly string[])[]> = {
  loop: [['for (let n = 1; n <= 10; n++) check.quiz(n);']],
  cells: [['check.quiz(7);', 'check.quiz(8);']],
  files: [5, 6, 7, 8].map((n) => [`check.quiz(${n});`]),
  partial: [['for (const n of [6, 7]) check.parts([0, n]);']],
  marked: [['check.quiz(6); check.quiz(7);']],
  once: [['check.quiz(7);']],
  twice: [['check.quiz(7);'], ['check.quiz(3 + 4);']],
  stub: [['check.quiz(todo());'], ['check.quiz(7);']],
  draft: [['check.quiz(0.5);', 'check.quiz(7);']],
  partialDraft: [['check.parts([0, 0]);', 'check.parts([1, 7]);']],
  unlucky: [['check.quiz(5); check.quiz(6);']],
};

test('attempts that fare differently on a hidden check await the teacher, and drafts and repetitions do not', async () => {
  const course = createFolder({
    'course.json': '{}',
    'assignments/quiz.ts': ASSIGNMENTS,
    // The teacher may show a wrong answer beside the solution.
    'source/quiz/quiz.ipynb': notebook([
      'check.quiz(6);',
      'check.quiz(/* BEGIN SOLUTION */ 7 /* END SOLUTION */);',
      'check.parts(todo());',
    ]),
    'overrides.csv': 'student,assignment,points\nmarked,A.1,3\n',
    ...Object.fromEntries(
      Object.entries(CLASS).flatMap(([student, files]) =>
        files.map((cells, i) => [`submitted/${student}/${i}.ipynb`, notebook(cells)]),
      ),
    ),
  });
  const grades = await gradeCourse(join(course, 'submitted'), { workers: 1, onWarning: () => {} });
  const answered = grades.filter(({ verdict }) => verdict !== 'missing');
  expect(Object.fromEntries(answered.map((one) => [one.student, `${one.verdict} ${one.points}`]))).toEqual({
    ...{ loop: 'by hand 0', cells: 'by hand 0', files: 'by hand 0', partial: 'by hand 0' },
    marked: 'set by teacher 3',
    ...{ once: 'right 4', twice: 'right 4', stub: 'right 4', draft: 'right 4', partialDraft: 'right 4' },
    unlucky: 'wrong 0',
  });
  expect(answered.find(({ student }) => student === 'files')).toMatchObject({
    message: expect.stringContaining('hidden check'),
    suggestion: { verdict: 'right', points: 4 },
  });
  expect(JSON.stringify(grades)).not.toContain('trials');
});
