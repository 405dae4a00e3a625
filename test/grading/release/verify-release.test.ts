/** A release that would leak, or be graded wrongly, writes nothing. */
// @module-tag long
import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { called, root } from '../../cli/run-cli.js';
import { readPackedFile } from '../../support/releases.js';
import { shareGrader } from '../../support/shared-grader.js';
import { folderWith } from '../../support/temp-folder.js';
import { code, text } from '../../updates/sample-notebooks.js';
import {
  append,
  confirmAll,
  createCourse,
  type Edit,
  edit,
  FORMULA,
  fill,
  SNAPSHOTS,
} from './edited-course.js';

shareGrader();

const solve = fill('allRecorded', FORMULA);

test.each<[string, string, Edit, RegExp]>([
  ['a right answer', SNAPSHOTS, solve, /the cell with ".*": assignment 1\.\d is solved/],
  [
    'an answer below a comment with todo()',
    SNAPSHOTS,
    fill('allRecorded', `${FORMULA} /* was todo() */`),
    /is solved/,
  ],
  ['a nearly right answer', SNAPSHOTS, fill('allRecorded', '(1 - loss) ** nodes'), /1\.\d is not blank/],
  [
    'an answer beside the stub',
    SNAPSHOTS,
    append(code('mine', `check.allRecorded((nodes: number, loss: number) => ${FORMULA});`)),
    /is solved/,
  ],
  [
    'an answer to practice without points',
    '02-consensus-problem',
    fill('practiceAsking', "'wait'"),
    /not blank/,
  ],
  [
    "an answer to a lab's warm-up",
    'lab-1-paxos',
    append(code('mine', 'check.warmUpBasic(() => 1);')),
    /not blank/,
  ],
  [
    'a written answer',
    SNAPSHOTS,
    edit('**Answer 1.3', (source) => `${source}\n\nMarkers must not overtake.`),
    /answer cell of assignment 1\.3 is not empty/,
  ],
  [
    'a written answer to a question without points',
    SNAPSHOTS,
    append(text('question', '**A.1 (0 points).** Why?'), text('answer', '**Answer A.1.** Because.')),
    /answer cell of assignment A\.1 is not empty/,
  ],
  [
    "the code of the student's figure",
    SNAPSHOTS,
    edit('// Your figure', (source) => `${source}\nconst losses = [0.1, 0.2];`),
    /the cell for the student's figure has code/,
  ],
  ...[
    "const mine = 'yes'; /* by symmetry */ // yours: 'yes' or 'no'",
    "let mine = 'yes'; // yours: 'yes' or 'no'",
    "const mine = 'yes'; //Yours: 'yes' or 'no'",
  ].map((line): [string, string, Edit, RegExp] => [
    `the guess ${line}`,
    SNAPSHOTS,
    append(code('mine', line), code('judge', "guessed(mine, 'yes');")),
    /the guess mine is answered/,
  ]),
  ...[
    'const n = 12; // SOLUTION',
    'const n = 12; // solution no prompt',
    'const n = 12; /* SOLUTION */',
    '// HIDDEN\nconst n = 12;',
    '// BEGIN PROMPT\nconst n = 12;\n// END PROMPT',
  ].map((source): [string, string, Edit, RegExp] => [
    `Otter's marker in ${JSON.stringify(source)}`,
    SNAPSHOTS,
    append(code('mine', source)),
    /have not confirmed.*BEGIN SOLUTION/s,
  ]),
  ["Otter's marker in Markdown", SNAPSHOTS, append(text('mine', '**SOLUTION:** 12')), /have not confirmed/],
  [
    "Otter's raw cell",
    SNAPSHOTS,
    append({ cell_type: 'raw', source: '# BEGIN QUESTION\nname: q1' }),
    /have not confirmed/,
  ],
  [
    'an assignment that only the handout would lack',
    SNAPSHOTS,
    (cells) =>
      cells.map((cell) =>
        cell.id?.startsWith('assignment-1') ? { ...cell, metadata: { tags: ['remove-cell'] } } : cell,
      ),
    /assignment 1\.2 would be removed.*remove-cell/,
  ],
  [
    'hidden tests',
    SNAPSHOTS,
    edit('check.allRecorded(', (source) => `${source}\n// BEGIN HIDDEN TESTS\nvoid 0;\n// END HIDDEN TESTS`),
    /the cell with ".*": the grader does not run a HIDDEN TESTS block/,
  ],
])('a source with %s is not released', async (_, name, change, message) => {
  const course = await createCourse(name);
  course.save(course.source, change);
  const { code, stderr } = await course.release();
  expect(stderr).toMatch(message);
  expect(stderr).toContain(`${name}.ipynb`);
  expect([code, course.has('students')]).toEqual([2, false]);
});

test('answers between markers, a reworded stub and a stub for the figure are released, without the answers', async () => {
  const course = await createCourse();
  const mark = (answer: string): string => `/* BEGIN SOLUTION */ ${answer} /* END SOLUTION */`;
  course.save(course.source, fill('allRecorded', mark(FORMULA)));
  course.save(
    course.source,
    edit('// Your figure', (source) => `${source}\nconst losses = ${mark('[0.125]')};`),
  );
  course.save(
    course.source,
    edit('check.recordedSnapshot(', (source) => `// Mind the channels.\n${source}`),
  );
  await confirmAll(join(course.cwd, 'course'));
  expect(await course.release()).toMatchObject({ code: 0, stderr: '' });
  for (const answer of [FORMULA, '[0.125]']) expect(course.read(course.handout)).not.toContain(answer);
});

test('a copy beside the source is not released, wherever its answers are', async () => {
  const course = await createCourse();
  const copy = course.source.replace('.ipynb', '-solutions.ipynb');
  course.save(course.source, append(text('notes', `The probability is ${FORMULA}.`)), copy);
  expect((await course.release()).stderr).toMatch(
    /solutions\.ipynb repeats assignment 1\.\d.*Move your copy/,
  );
  expect(course.has('students')).toBe(false);
  rmSync(join(course.cwd, copy));
  expect((await course.release()).code).toBe(0);
});

test.each([
  `students/${SNAPSHOTS}.ipynb`,
  `students/${SNAPSHOTS}-Copy1.ipynb`,
  `students/.ipynb_checkpoints/${SNAPSHOTS}-checkpoint.ipynb`,
  `students/backups/${SNAPSHOTS}.ipynb.bak`,
])('a correction is released only once the answer in %s is gone', async (path) => {
  const course = await createCourse();
  await course.releaseConfirmed();
  course.save(course.handout, solve, path);
  course.save(course.source, append(text('correction', 'A correction.')));
  for (const flags of [[], ['--git']])
    expect((await course.releaseConfirmed('students', ...flags)).stderr).toContain(
      `\n  ${join(path)}\nNothing was released.`,
    );
  expect(course.read(path)).toContain(FORMULA);
  expect(course.read(course.handout)).not.toContain('A correction.');
  rmSync(join(course.cwd, path));
  expect((await course.releaseConfirmed()).code).toBe(0);
  expect(course.read(course.handout)).toContain('A correction.');
});

test('the command that a refusal names gives the teacher a copy that keeps answers through a correction', async () => {
  const course = await createCourse();
  await course.releaseConfirmed();
  course.save(course.handout, solve);
  const update =
    /quorumlab (update .*)/.exec((await course.releaseConfirmed()).stderr)?.[1]?.split(' ') ?? [];
  rmSync(join(course.cwd, course.handout));
  await course.releaseConfirmed();
  expect((await called(update, course.cwd)).code).toBe(0);
  const copy = `work/course/${SNAPSHOTS}.ipynb`;
  course.save(copy, solve);
  course.save(course.source, append(text('correction', 'A correction.')));
  expect((await course.releaseConfirmed()).code).toBe(0);
  await called(update, course.cwd);
  for (const part of [FORMULA, 'A correction.']) expect(course.read(copy)).toContain(part);
});

test("a release replaces a handout that was only run, adds a new notebook, and leaves the teacher's other files", async () => {
  const course = await createCourse();
  await course.releaseConfirmed();
  const run: Edit = (cells) => [
    ...cells.map((cell) => (cell.cell_type === 'code' ? { ...cell, execution_count: 77 } : cell)),
    code('added-by-shift-enter', ''),
  ];
  course.save(course.handout, run);
  const lecture = JSON.stringify({ cells: [text('title', '# Lecture')], metadata: {}, nbformat: 4 });
  writeFileSync(join(course.cwd, 'students/lecture.ipynb'), lecture);
  cpSync(join(root, 'notebooks/04-two-generals.ipynb'), join(course.cwd, 'course/source/next.ipynb'));
  expect((await course.releaseConfirmed()).code).toBe(0);
  expect(course.read(course.handout)).not.toContain('added-by-shift-enter');
  expect([course.has('students/next.ipynb'), course.read('students/lecture.ipynb')]).toEqual([true, lecture]);
});

test('a handout whose notebook has left the source stops a release of the whole course', async () => {
  const course = await createCourse();
  const exam = 'course/source/exam/exam.ipynb';
  course.save(course.source, () => [text('question', 'The exam.')], exam);
  await course.releaseConfirmed();
  expect((await course.releaseConfirmed('students', '--sheets')).code).toBe(0);
  rmSync(join(course.cwd, exam));
  expect((await course.release()).stderr).toContain(
    `\n  ${join('students', 'exam.ipynb')}\nNothing was released.`,
  );
  expect((await called(['course', 'release', course.source, '--to', 'students'], course.cwd)).code).toBe(0);
  rmSync(join(course.cwd, 'students/exam.ipynb'));
  expect((await course.release()).code).toBe(0);
});

test("the archive of everybody's individual copies cannot go into the folder for the class", async () => {
  const course = await createCourse();
  const { stderr } = await course.release('students', '--moodle-feedback', 'students/feedback.zip');
  expect(stderr).toContain("would give the whole class everybody's copies");
});

test('the folder for the class cannot be any folder of a course that has been issued and graded', async () => {
  const cwd = folderWith(readPackedFile<string>('89d26a80', 'course.json.gz'));
  const folders = readdirSync(cwd, { withFileTypes: true }).flatMap((one) =>
    one.isDirectory() ? one.name : [],
  );
  expect(folders).toContain('issued');
  for (const to of folders)
    expect((await called(['course', 'release', '.', '--to', to], cwd)).stderr).toContain(
      `${to}, which is private`,
    );
});

test.each(['.', 'course', 'course/individual', 'course/source/students'])(
  'the folder for the class cannot be %s, which shares files with a private folder',
  async (to) => {
    const course = await createCourse();
    expect((await course.release(to)).stderr).toContain('which is private');
    expect(course.has(`${to}/${SNAPSHOTS}.ipynb`)).toBe(false);
  },
);

test('only course.json gives students individual cases', async () => {
  const course = await createCourse();
  expect((await course.release('students', '--own-cases')).stderr).toContain("unknown option '--own-cases'");
  writeFileSync(join(course.cwd, 'course/course.json'), '{ "ownCases": true }');
  expect((await course.release()).code).toBe(0);
  expect(course.read(course.handout)).toContain("recordedSnapshot, 'your name'");
});
