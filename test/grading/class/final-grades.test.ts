/* A final grade stays while its inputs are the same, whatever a new version of Quorumlab makes of the answer. */
import { describe, expect, test } from 'vitest';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import { formatKept } from '../../../src/grading/record/changed-grades.js';
import type { Grade } from '../../../src/grading/runner/grade.js';
import type { Grader } from '../../../src/grading/runner/grader-pool.node.js';
import { createCourse, HEADER, regrade } from './grade-class.js';
import { grader } from './stand-in.js';
import { type Files, notebook } from './support.js';

/** Stands for a later version, which gives every answer this result. */
const createVersion = (result: Partial<Grade>): Grader => ({
  grade: async (job) => (await grader.grade(job)).map((one) => ({ ...one, ...result })),
});
const STRICTER = createVersion({
  verdict: 'wrong',
  points: 0,
  message: 'It is too small.',
  html: '<p>wrong</p>',
});
const REFUSING = createVersion({ verdict: 'by hand', points: 0, message: 'The call is refused.' });

const SETTINGS = { timeZone: 'UTC', due: { quiz: '2021-02-01' }, late: { lostPerDay: 0.1 } };
const configure = (more: object): Files => ({ 'course.json': JSON.stringify({ ...SETTINGS, ...more }) });
const define = (name: string, id: string): string =>
  `import { assignment } from 'quorumlab';
import { limit } from './shared/limit';
import { margin } from './margin.json';
export const ${name} = assignment({ name: '${name}', id: '${id}', points: 10, checks: (size) => size < limit + margin });`;
const answer = (step = 1, ...more: string[]): string =>
  notebook([
    'const list = [];',
    `for (const i of [1]) list.push(${step});`,
    'check.size(list); // right',
    ...more,
  ]);

/** Ada's answer is right and one day late. */
async function gradeFirst() {
  const course = createCourse(
    { 'ada/quiz.ipynb': answer(), 'ada/timestamp.txt': '2021-02-02 10:00' },
    {
      ...configure({}),
      'assignments/size.ts': define('size', 'A.1'),
      'assignments/shared/limit.ts': 'export const limit = 3;',
      'assignments/margin.json': '{ "margin": 1 }',
      'source/quiz/quiz.ipynb': notebook(['check.size(f);']),
    },
  );
  expect((await regrade(course)).totals).toEqual(['ada,9,9']);
  return course;
}

describe.each([
  [
    'would give other points',
    STRICTER,
    /stays 9, would be 0\. The verdict would be 'wrong'\. It is too small/,
    '0',
  ],
  ['would leave it open', REFUSING, /stays 9, would be open\. The call is refused/, '-'],
])('if a new version %s', (_, version, notice, adopted) => {
  test('the grade stays, and the teacher and the student are told why', async () => {
    const course = await gradeFirst();
    for (const _ of ['first run', 'second run']) {
      const results = await regrade(course, {}, { grader: version });
      expect([results.totals, results.changes]).toEqual([['ada,9,9'], []]);
      expect(results.kept.map(formatKept)).toEqual([expect.stringMatching(notice)]);
      const page = renderStudentPage('ada', results);
      expect(page).toMatch(
        /kept<\/strong> \(10 of 10 points\)\. .*was final, and stays.*9 points after the penalty/s,
      );
      expect(page).not.toMatch(/>wrong<|Awaits/);
    }
  });

  test('regrading adopts that for good, and announces it', async () => {
    const course = await gradeFirst();
    const { changes } = await regrade(course, {}, { grader: version, regrade: true });
    expect(changes).toMatchObject([{ student: 'ada', before: 9 }]);
    const { totals, kept } = await regrade(course, {}, { grader: version });
    expect([totals[0]?.split(',')[1], kept]).toEqual([adopted, []]);
  });
});

test.each<[string, Files]>([
  [
    'the notebook has another cell below the answer',
    { 'submitted/ada/quiz.ipynb': answer(1, 'const other = 1;') },
  ],
  ['the same answer comes again', { 'submitted/ada/again/quiz.ipynb': `${answer()}\n` }],
  ['the course has another assignment', { 'assignments/next.ts': define('next', 'A.2') }],
  [
    'the check has the line endings of Windows',
    { 'assignments/size.ts': define('size', 'A.1').replaceAll('\n', '\r\n') },
  ],
  ['another notebook has a deadline', configure({ due: { ...SETTINGS.due, paxos: '2021-03-01' } })],
  ['the teacher adds a comment', { 'overrides.csv': `${HEADER}ada,quiz,A.1,,,,Well done\n` }],
  [
    'a roster renames the student',
    { ...configure({ students: 'class.csv' }), 'class.csv': 'Name,Login\nA L,ada\n' },
  ],
])('a final grade stays under a new version although %s', async (_, files) => {
  const { grades, changes } = await regrade(await gradeFirst(), files, { grader: STRICTER });
  expect([grades.map(({ points }) => points), changes]).toEqual([[9], []]);
});

test.each<[string, Files, number]>([
  ['answer', { 'submitted/ada/quiz.ipynb': answer().replace('size(list)', 'size([])') }, 0],
  ['code that the answer uses', { 'submitted/ada/quiz.ipynb': answer(2) }, 0],
  ['mark', { 'overrides.csv': `${HEADER}ada,quiz,A.1,5\n` }, 4.5],
  ['days late', { 'overrides.csv': `${HEADER}ada,quiz,,,,0\n` }, 0],
  ['extension', { 'overrides.csv': `${HEADER}ada,quiz,,,2\n` }, 0],
  ['time', { 'submitted/ada/timestamp.txt': '2021-02-05 10:00' }, 0],
  ['check', { 'assignments/size.ts': define('size', 'A.1').replace('<', '>') }, 0],
  ['file that the check imports', { 'assignments/shared/limit.ts': 'export const limit = 0;' }, 0],
  ['data that the check imports', { 'assignments/margin.json': '{ "margin": -3 }' }, 0],
  ['possible points', configure({ points: { 'A.1': 5 } }), 0],
  ['penalty', configure({ late: { lostPerDay: 0.2 } }), 0],
  ['setting ownCases', configure({ ownCases: true }), 0],
])('a final grade is computed again after a change of the %s', async (_, files, after) => {
  const { changes, kept } = await regrade(await gradeFirst(), files, { grader: STRICTER });
  expect({ changes, kept }).toMatchObject({ changes: [{ before: 9, after }], kept: [] });
});

test('a final 0 stays under a more lenient version, until the student hands in another file', async () => {
  const course = createCourse({ 'ada/a.ipynb': notebook(['check.isQuorum(right);']) });
  await regrade(course, {}, { grader: STRICTER });
  expect(await regrade(course)).toMatchObject({ totals: ['ada,0,0'], kept: [{ before: 0, after: 2 }] });
  const repaired = { 'submitted/ada/a.ipynb': notebook(['const other = 1;', 'check.isQuorum(right);']) };
  expect((await regrade(course, repaired)).totals).toEqual(['ada,2,2']);
});

test('a release that recorded only its results keeps their points', async () => {
  const course = createCourse(
    { 'ada/a.ipynb': notebook(['check.isQuorum(right);']) },
    { 'grades.csv': 'student,notebook,assignment,points,id\nada,paxos,6.1,2,isQuorum\n' },
  );
  const { totals, kept } = await regrade(course, {}, { grader: STRICTER, out: `${course}/grades.csv` });
  expect({ totals, kept }).toMatchObject({ totals: ['ada,2,2'], kept: [{ before: 2, after: 0 }] });
});
