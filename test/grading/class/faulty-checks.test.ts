/** A teacher may edit a check after the release. If it then fails the course's solution, its grades are not final. */
// @module-tag long
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { type ClassOptions, gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { isFinal } from '../../../src/grading/gradebook/gradebook.js';
import { runNotebook } from '../../../src/grading/runner/run-notebook.node.js';
import { called, root } from '../../cli/run-cli.js';
import { shareGrader } from '../../support/shared-grader.js';
import { createFolder, type Files, notebook } from './support.js';

shareGrader();

const SOUND = 'checks: (f) => f() > 0, hidden: (f) => f() === 4';
const FAULTY = "checks: (f) => f() > 0, hidden: (f) => f() === 5 || 'Confidential.'";

const define = (
  checks: string,
): string => `import { assignment, ownBit, system, todo, tolerance } from 'quorumlab';
export const least = assignment({ name: 'least', id: 'A.1', points: 2, ${checks} });
export const other = assignment({ name: 'other', id: 'A.2', points: 1, checks: (f) => f() === 1 });`;

const mark = (solution: string): string => `/* BEGIN SOLUTION */ ${solution} /* END SOLUTION */`;
const answer = (least: string, other = '1'): string[] => [
  `check.least(() => ${least});`,
  `check.other(() => ${other});`,
];
const writeSource = (least: string, other: string): Files => ({
  'source/week/week.ipynb': notebook(["import '../../assignments/week';", ...answer(least, other)]),
});

const createCourse = (checks: string, files: Files = {}): string =>
  createFolder({
    'course.json': '{}',
    'assignments/week.ts': define(checks),
    ...writeSource(mark('4'), mark('1')),
    'submitted/ada/week.ipynb': notebook(answer('4')),
    'submitted/bob/week.ipynb': notebook(answer('5')),
    'submitted/eve/week.ipynb': notebook(answer('todo()')),
    ...files,
  });

/** Returns the warnings, and the points of Ada, Bob and Eve by assignment, with null for an open grade. */
async function grade(course: string, options: ClassOptions = {}) {
  const { grades, warnings } = await gradeClass(join(course, 'submitted'), {
    grader: { grade: (job) => runNotebook(job) },
    workers: 1,
    ...options,
  });
  const list = (id: string) =>
    grades.filter((one) => one.id === id).map((one) => (isFinal(one) ? one.points : null));
  return { least: list('A.1'), other: list('A.2'), warnings };
}

const WARNING = expect.stringMatching(/week, assignment A\.1: the course's own solution .* left open/s);

test.for([
  ['has a misspelt name', '(f) => f() === expectd'],
  ['expects a wrong value', '(f) => f() === 5'],
  [
    'throws',
    '(f) => f() && tolerance(({ nodes }) => system({ nodes, role: ownBit }), { nodes: [3], traitors: [2] }).length > 0',
  ],
  ['returns nothing', '(f) => { f(); }'],
])('a visible or hidden check that %s leaves the answers to its assignment open', async ([, check]) => {
  for (const checks of [`checks: ${check}`, `checks: (f) => f() > 0, hidden: ${check}`])
    expect(await grade(createCourse(checks))).toEqual({
      least: [null, null, 0],
      other: [1, 1, 1],
      warnings: [WARNING],
    });
});

test("a check that is itself a todo() gives nobody a final 'not started'", async () => {
  expect(await grade(createCourse('checks: () => todo()'))).toMatchObject({
    least: [null, null, null],
    warnings: [WARNING],
  });
});

test.for<[string, Files]>([
  ['solutions that pass', {}],
  ['no solutions', writeSource('0', 'todo()')],
  ['a solution to only one assignment', writeSource('todo()', mark('1'))],
])('a course with %s has final grades and no warning', async ([, files]) => {
  expect(await grade(createCourse(SOUND, files))).toEqual({
    least: [2, 0, 0],
    other: [1, 1, 1],
    warnings: [],
  });
});

test('a partial answer is open if the faulty check is that of its finished part', async () => {
  const checks = 'checks: { a: (f) => f(1) === 4, b: { points: 1, run: (f) => f(2) === 5 } }';
  const course = createCourse(checks, {
    'submitted/bob/week.ipynb': notebook(['check.least((n) => (n === 1 ? todo() : 4));']),
  });
  expect((await grade(course)).least).toEqual([null, null, 0]);
});

test('a second run warns again without running the solution', async () => {
  const course = createCourse(FAULTY);
  const journal = join(course, 'journal');
  const first = await grade(course, { journal });
  const grader = { grade: vi.fn() };
  expect(await grade(course, { cache: journal, grader })).toEqual({ ...first, warnings: [WARNING] });
  expect(grader.grade).not.toHaveBeenCalled();
});

test("exports have only the teacher's own marks until the check is repaired", async () => {
  const course = createCourse(SOUND, { 'overrides.csv': 'student,assignment,points\nbob,A.1,1\n' });
  const read = (file: string): string => readFileSync(join(course, 'results', file), 'utf8');
  const gradeWith = async (checks: string) => {
    writeFileSync(join(course, 'assignments', 'week.ts'), define(checks));
    const { stdout, stderr } = await called(
      ['grade', '.', '--workers', '1', '--canvas', 'results/canvas.csv'],
      course,
    );
    return { output: stdout + stderr, files: ['grades.csv', 'totals.csv', 'canvas.csv'].map(read) };
  };
  const before = await gradeWith(SOUND);
  const {
    output,
    files: [grades, totals, canvas],
  } = await gradeWith(FAULTY);
  expect(output).toEqual(WARNING);
  expect(output).toContain('was 2, now open');
  expect(grades).toMatch(/ada,week,A\.1,,2,by hand.*bob,week,A\.1,1,2,set by teacher/s);
  expect(totals).toMatch(/^ada,-/m);
  expect(canvas).not.toContain('ada');
  expect(output).toMatch(/whose total is open: ada/);
  expect(read('class.html')).toContain('Confidential');
  expect(read('students/ada.html')).toContain('Awaits your teacher');
  expect(read('students/ada.html')).not.toContain('Confidential');
  expect((await gradeWith(SOUND)).files).toEqual(before.files);
});

test('nbgrader is told to leave the answer to the teacher', () => {
  const request = { name: 'week', student: 'ada', notebook: JSON.parse(notebook(answer('4'))) };
  const server = join(root, 'dist', 'grading', 'nbgrader', 'nbgrader-server.node.js');
  const reply = execFileSync(process.execPath, [server, createCourse(FAULTY)], {
    input: JSON.stringify(request),
    stdio: 'pipe',
  });
  expect(Object.values(JSON.parse(String(reply)).grades)).toMatchObject([
    { verdict: 'by hand' },
    { verdict: 'right' },
  ]);
});

test.for(['/* BEGIN SOLUTION */ 4', '4 /* END SOLUTION */', '4 /* BEGIN HIDDEN TESTS */'])(
  "the unbalanced marker in '%s' leaves the notebook's started answers open, and keeps the marks",
  async (solution) => {
    const files = {
      ...writeSource(solution, mark('1')),
      'overrides.csv': 'student,assignment,points\nbob,A.1,1\n',
    };
    expect(await grade(createCourse(FAULTY, files))).toEqual({
      least: [null, 1, 0],
      other: [null, null, null],
      warnings: [expect.stringMatching(/^week, cell 2, line 1: .* left open/)],
    });
  },
);
