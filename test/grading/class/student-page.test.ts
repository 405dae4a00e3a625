/* What a feedback page explains, and what it withholds. */
import { expect, test } from 'vitest';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import type { Grader } from '../../../src/grading/runner/grader-pool.node.js';
import { createCourse, HEADER, regrade, solved, wrong } from './grade-class.js';
import { grader } from './stand-in.js';
import { createCourse as createWrittenCourse, homework } from './written-course.js';

const SECRET = 'Four nodes need three.';
const failsHidden: Grader = {
  grade: async (job) =>
    (await grader.grade(job)).map((one) => ({ ...one, hidden: true, message: SECRET, html: SECRET })),
};

test.each([
  ['before the deadline', { generals: '2099-01-01' }, '', false],
  ['before the deadline, with a mark', { generals: '2099-01-01' }, 'ada,generals,4.1,1', false],
  ['during an extension', { generals: '2021-01-01' }, 'ada,generals,,,2099-01-01', false],
  ["during another student's extension", { generals: '2021-01-01' }, 'bob,generals,,,2099-01-01', true],
  ['without a deadline', {}, '', true],
])("a hidden check's message %s", async (_, due, row, isShown) => {
  const course = createCourse(
    { 'ada/hw.ipynb': wrong, 'bob/hw.ipynb': wrong },
    { 'course.json': JSON.stringify({ timeZone: 'UTC', due }), 'overrides.csv': HEADER + row },
  );
  const page = renderStudentPage('ada', await regrade(course, {}, { grader: failsHidden }));
  expect([page.includes(SECRET), page.includes('withheld until your deadline')]).toEqual([isShown, !isShown]);
});

test('a free day is not called a penalty, and a missing notebook is announced once', async () => {
  const settings = {
    timeZone: 'UTC',
    due: { generals: '2021-02-01' },
    late: { freeDays: 1, lostPerDay: 0.1 },
    students: 'class.csv',
  };
  const course = createCourse(
    { 'ada/hw.ipynb': solved, 'ada/timestamp.txt': '2021-02-02 10:00' },
    { 'course.json': JSON.stringify(settings), 'class.csv': 'Name\nada\nbob\n' },
  );
  const results = await regrade(course);
  expect(renderStudentPage('ada', results)).toContain(
    '2021-02-01 23:59 (UTC). After 1 free day, each day costs 10%',
  );
  expect(renderStudentPage('ada', results)).not.toContain('after the penalty');
  expect(renderStudentPage('bob', results).match(/Nothing was handed in/g)).toHaveLength(1);
});

test("a page has the question of the student's copy, and does not list a marked photo as not graded", async () => {
  const { folder } = createWrittenCourse({
    'source/hw/hw.ipynb': homework(undefined, { question: 'Why? Note to self.' }),
    'submitted/ada/hw.ipynb': homework(),
    'submitted/ada/proof.jpg': 'photo',
    'overrides.csv': `${HEADER}ada,hw,W.2,3\n`,
  });
  const page = renderStudentPage('ada', await regrade(folder));
  expect(page).toContain('Why?');
  expect(page).not.toMatch(/Note to self|could not be graded/);
});
