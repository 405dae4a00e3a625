// @module-tag long
import { expect, test } from 'vitest';
import type { CourseGrade } from '../../dist/grading/grade-course.node.js';
import { PATIENCE } from '../patience.js';
import { setUpWorkbookCourse } from './workbook-course.js';

const { expectFullPoints } = setUpWorkbookCourse('whole');

const getFeedback = (grades: readonly CourseGrade[], id: string): string | undefined =>
  grades.find(({ assignment }) => assignment === id)?.html;

/** Lab 1 takes minutes of CPU time in the sandbox on a slow machine, which may also be busy. */
const LAB = { timeout: 6 * PATIENCE };

// CI checks a solution without the sandbox, in store-stages.test.ts.
test('the solution to lab 1 earns full points within the sandbox limits, and the feedback says that its runs are a sample', {
  ...LAB,
  tags: ['release'],
}, async () => {
  const grades = await expectFullPoints('whole', ['lab-1-paxos.ipynb']);
  for (const id of ['L1.1', 'L1.2', 'L1.3', 'L1.4'])
    expect(getFeedback(grades, id)).toContain('not exhaustive');
});

test(
  'the solution to lab 2 earns full points within the sandbox limits, and the feedback says what was searched',
  LAB,
  async () => {
    const grades = await expectFullPoints('whole', ['lab-2-byzantine.ipynb']);
    for (const id of ['L2.2', 'L2.3', 'L2.4']) expect(getFeedback(grades, id)).toContain('exhaustive search');
  },
);
