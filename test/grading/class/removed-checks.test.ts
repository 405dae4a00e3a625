/** Assignments whose checks have been removed: docs/grading-reference.md has the rules. */
// @module-tag long
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { describe, expect, test } from 'vitest';
import { hasRemovedCheck, RETIRED } from '../../../src/assignments/retired/retired-assignments.js';
import { findCheckCalls } from '../../../src/grading/cells/find-assignments.js';
import { recordHandout } from '../../../src/grading/cells/handout-cells.node.js';
import { findFinalPoints } from '../../../src/grading/gradebook/gradebook.js';
import { getSource } from '../../../src/jupyter/notebook.js';
import { called, root } from '../../cli/run-cli.js';
import { shareGrader } from '../../support/shared-grader.js';
import { setDateAfterStoredCourse } from '../../support/stored-course-clock.js';
import { readOldNotebooks } from '../../updates/sample-notebooks.js';
import { gradeSources, quickGrader, toCells } from '../grade-sources.js';
import { confirmAll } from '../release/edited-course.js';
import { createCourse, HEADER, regrade } from './grade-class.js';
import { createFolder, notebook, writeFiles } from './support.js';

shareGrader();

const STUB = 'const mine = (messages: number, loss: number): number => todo();\ncheck.bothAttack(mine);';
const answer = (code: string): string => STUB.replace('todo()', code);

test('each stub that an earlier release handed out gets 0, also below answered ones and with a name', async () => {
  const ids = Object.keys(RETIRED).filter(hasRemovedCheck);
  const isStub = (source: string) => findCheckCalls(source).some(({ name }) => ids.includes(name));
  const notebooks = ['448cc3d1', '5e66c656'].flatMap((commit) => Object.values(readOldNotebooks(commit)));
  const stubs = notebooks.flatMap(({ cells }) => cells.map(getSource).filter(isStub));
  const answered = `import { check, todo } from 'quorumlab';\ncheck.countMessages(() => '');`;
  const signed = stubs.map((stub) => stub.replace('(folded);', "(folded, 'Ada (2)');"));
  const [, ...grades] = await gradeSources([answered, ...signed]);
  expect(Object.fromEntries(grades.map(({ id, verdict }) => [id, verdict]))).toEqual(
    Object.fromEntries(ids.map((id) => [id, 'not started'])),
  );
});

describe("in a course's own notebook", () => {
  const [BLANK, CALL] = STUB.split('\n') as [string, string];
  const SOLUTION = 'const mine = () => /* BEGIN SOLUTION */ 1 /* END SOLUTION */;';
  const handouts = [
    recordHandout({ name: 'hw', cells: toCells([SOLUTION, CALL]), released: toCells([BLANK, CALL]) }),
  ];

  test.each([
    ['the stub', BLANK, 'not started'],
    ['a finished answer', 'const mine = (m, l) => (1 - l) ** m;', 'by hand'],
    ['half an answer', 'const mine = (m, l) => (m === 1 ? 1 - l : todo());', 'by hand'],
    ['an answer beside a leftover stub', 'const mine = () => 1;\nconst spare = todo();', 'by hand'],
    ['an answer with a syntax error', 'const mine = (m, l) => (1 - l ** m;', 'by hand'],
    ["the teacher's solution", SOLUTION, 'by hand'],
  ])('%s in the cell above the check is graded as its edits demand', async (_, cell, verdict) => {
    expect(await gradeSources([cell, CALL], { handouts })).toMatchObject([{ verdict, points: 0, of: 2 }]);
  });
});

test('only its own cell decides whether a stub beside its check is blank', async () => {
  const IMPORT = "import { check, todo } from 'quorumlab';";
  const handouts = [
    recordHandout({ name: 'hw', cells: toCells([IMPORT, STUB]), released: toCells([IMPORT, STUB]) }),
  ];
  const grade = async (cell: string) =>
    (await gradeSources([IMPORT, 'Math.seed = 1;', cell], { handouts }))[0];
  expect(await grade(STUB)).toMatchObject({ verdict: 'not started' });
  expect(await grade(answer('1;\nconst spare = todo()'))).toMatchObject({ verdict: 'by hand' });
});

const readGrades = (course: string, number = '4.1'): string[] =>
  csvParse(readFileSync(join(course, 'results/grades.csv'), 'utf8'))
    .filter(({ assignment }) => assignment === number)
    .map(({ student, points, verdict }) => `${student} ${points || 'open'} ${verdict}`);

test('a course with a solution is released and graded, and the mark for an attempt holds', async () => {
  const course = createFolder({
    'course.json': '{ "due": { "hw": "2021-02-01 UTC" } }',
    'source/hw/hw.ipynb': notebook([answer('/* BEGIN SOLUTION */ 1 /* END SOLUTION */')]),
  });
  await confirmAll(course);
  expect(await called(['course', 'release', '.', '--to', 'students'], course)).toMatchObject({ code: 0 });
  const released = readFileSync(join(course, 'students/hw.ipynb'), 'utf8');
  writeFiles(course, {
    'submitted/ada/hw.ipynb': released.replace('todo()', '0.125'),
    'submitted/bob/hw.ipynb': released,
  });
  const grade = async () => {
    const { code, stderr } = await called(['grade', '.', '--workers', '1'], course);
    expect({ code, stderr }).toEqual({ code: 0, stderr: expect.not.stringContaining('solution') });
    return readGrades(course);
  };
  expect(await grade()).toEqual(['ada open by hand', 'bob 0 not started']);
  expect(readFileSync(join(course, 'results/class.html'), 'utf8')).toMatch(/<h2>Awaiting you.*0\.125/s);
  writeFiles(course, { 'overrides.csv': `${HEADER}ada,hw,bothAttack,1.5\n` });
  await grade();
  expect(await grade()).toEqual(['ada 1.5 set by teacher', 'bob 0 not started']);
});

test('the final grades that d3982ea wrote stay, except a 0 for a stub that has been answered since', async () => {
  const stored = join(root, 'test', 'stored', 'd3982ea');
  const course = createFolder({
    'results/grades.csv': readFileSync(join(stored, 'grades.expected.csv'), 'utf8'),
  });
  cpSync(join(stored, 'course'), course, { recursive: true });
  const path = 'submitted/omar/04-two-generals/04-two-generals.ipynb';
  writeFiles(course, {
    [path]: readFileSync(join(course, path), 'utf8').replace('Answer => todo()', 'Answer => me'),
  });
  setDateAfterStoredCourse();
  for (const flags of [[], ['--regrade']]) {
    const { stdout, stderr } = await called(['grade', course, '--workers', '1', ...flags]);
    expect(stdout + stderr).not.toContain('would be');
    // The first run records which answers these points are for.
    expect(/stay below full points.*yuki, 04-two-generals, 4\.1/.test(stdout + stderr)).toBe(
      flags.length === 0,
    );
    expect(readGrades(course)).toEqual(['ilse 2 kept', 'omar 1.6 kept', 'yuki 0 kept']);
    expect(readGrades(course, '4.2')).toEqual([
      'ilse 0 not started',
      'omar open by hand',
      'yuki 0 not started',
    ]);
  }
});

test('a final grade or mark for the better of two versions stays, until the answer changes', async () => {
  const versions = (student: string) => ({
    [`${student}/first/a.ipynb`]: notebook([answer('0')]),
    [`${student}/first/timestamp.txt`]: '2021-02-01 10:00 UTC',
    [`${student}/second/a.ipynb`]: notebook([answer('1 /* right */')]),
    [`${student}/second/timestamp.txt`]: '2021-02-03 10:00 UTC',
  });
  const course = createCourse(
    { ...versions('ada'), ...versions('bob') },
    {
      'course.json': '{"timeZone":"UTC","due":{"generals":"2021-02-01 12:00"},"late":{"lostPerDay":0.1}}',
      'overrides.csv': `${HEADER}bob,generals,bothAttack,1\n`,
    },
  );
  const list = ({ grades }: Awaited<ReturnType<typeof regrade>>) =>
    grades.filter(({ id }) => id === 'bothAttack');
  // The stand-in for the sandbox plays the release that had the check.
  const before = list(await regrade(course)).map(({ points, file, answer }) => ({ points, file, answer }));
  expect(before.map(({ points }) => points)).toEqual([1.6, 0.8]);
  for (let run = 0; run < 2; run++)
    expect(list(await regrade(course, {}, { grader: quickGrader }))).toMatchObject(before);

  const changed = { 'submitted/ada/second/a.ipynb': notebook([answer('2')]) };
  expect(list(await regrade(course, changed, { grader: quickGrader }))[0]?.verdict).toBe('by hand');
});

test.each([
  ['costs nothing', 'ada_LATE_1234_56789_a.ipynb', '1 /* right */', '', 2],
  ['cannot lower a 0', 'ada/a.ipynb', '0', ',"late":{"lostPerDay":0.1}', 0],
])('a final grade stays if its unknown lateness %s', async (_, path, code, penalty, points) => {
  const course = createCourse(
    { [path]: notebook([answer(code)]) },
    { 'course.json': `{"timeZone":"UTC","due":{"generals":"2021-02-01 12:00"}${penalty}}` },
  );
  for (const options of [{}, { grader: quickGrader }, { grader: quickGrader }]) {
    const grade = (await regrade(course, {}, options)).grades.find(({ id }) => id === 'bothAttack');
    expect([grade && findFinalPoints(grade), grade?.late]).toEqual([points, undefined]);
  }
});

test('a final grade stays with --regrade, although a note of the student mentions its check', async () => {
  const cells = JSON.parse(notebook([answer('1 /* right */')]));
  cells.cells.unshift({
    cell_type: 'markdown',
    metadata: {},
    source: 'I tried `check.bothAttack(mine)` first.',
  });
  const course = createCourse({ 'ada/a.ipynb': JSON.stringify(cells) });
  for (const options of [{}, { grader: quickGrader, regrade: true }]) {
    const grade = (await regrade(course, {}, options)).grades.find(({ id }) => id === 'bothAttack');
    expect(grade && findFinalPoints(grade)).toBe(2);
  }
});
