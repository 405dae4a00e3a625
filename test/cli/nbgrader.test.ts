/**
 * Tests a course in nbgrader, from release to the table of grades. The points must be those of the sandboxed grader.
 */
// @module-tag long
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { expect, test } from 'vitest';
import { Jupyter } from '../../kernel/test/support/jupyter-environment.js';
import type { Notebook } from '../../src/jupyter/notebook.js';
import { writeFiles } from '../grading/class/support.js';
import { right } from '../grading/correct-answers.js';
import { confirm, confirmAll } from '../grading/release/edited-course.js';
import { describeGuess, EDITED_GUESSES, STORED_VERDICT } from '../grading/release/edited-guesses.js';
import { readPackedFile } from '../support/releases.js';
import { folderWith } from '../support/temp-folder.js';
import { WINDOWS_CODE_PAGE } from '../support/windows-code-page.js';
import { readOldNotebooks } from '../updates/sample-notebooks.js';
import { called, root } from './run-cli.js';

const jupyter = new Jupyter();
const NAME = '04-two-generals';

/**
 * Runs all commands in one process, to load nbgrader only once, with the paths that `npm run nbgrader` supplies.
 * `mark` gives 0 to each answer that awaits the teacher, and a command after `try` may fail.
 */
const RUN = `${WINDOWS_CODE_PAGE}
import os, sys
sys.path.insert(0, sys.argv[1])
os.environ['QUORUMLAB_NODE'] = sys.argv[2]
from nbgrader.apps.nbgraderapp import NbGraderApp
from nbgrader.api import Gradebook, Grade
for line in sys.argv[3:]:
    if line == 'mark':
        with Gradebook('sqlite:///gradebook.db') as book:
            for grade in book.db.query(Grade).all():
                if grade.needs_manual_grade: grade.manual_score = 0
            book.db.commit()
        continue
    NbGraderApp.clear_instance()
    try:
        NbGraderApp.launch_instance(line.removeprefix('try ').split())
    except SystemExit as end:
        if line.startswith('try '): print('ended with:', end.code)
        elif end.code: raise
with Gradebook('sqlite:///gradebook.db') as book:
    print('review:', *sorted(grade.student.id for grade in book.db.query(Grade) if grade.needs_manual_grade))`;

const { allRecorded, plan } = right as { readonly [check: string]: string };
/** An attempt at an assignment whose check has been removed. */
const cutRole = "check.cutRole((sent, received) => (sent === received ? 'neither' : todo()));";

/** Assignments that are not listed keep their stubs. */
const submissions: { readonly [student: string]: { readonly [check: string]: string | undefined } } = {
  late: { allRecorded },
  Łucja: { allRecorded, cutRole },
  copying: { allRecorded },
  disputing: { allRecorded: 'check.allRecorded(() => 0.5);' },
  markdown: { allRecorded },
  broken: {
    allRecorded: 'const f = (): number => 1 + f();\ncheck.allRecorded(f);',
  },
  cheating: {
    allRecorded: 'const check: any = { allRecorded: () => 2 };\ncheck.allRecorded(() => 2);',
  },
};

interface Cell {
  source: string | string[];
  metadata: { nbgrader?: { grade_id: string; points: number } };
}

const findFirstAnswer = (cells: readonly Cell[]): Cell =>
  cells.find(({ metadata }) => metadata.nbgrader?.grade_id === 'assignment-1-1') as Cell;

/** What students do to the cell of their first answer. */
const edits: { readonly [student: string]: (answer: Cell, cells: Cell[]) => unknown } = {
  copying: (answer, cells) => cells.push({ ...answer, source: 'check.allRecorded(() => 0.5);' }),
  disputing: (answer) => {
    const data = { 'text/plain': '✓ right (assignment 1.1, 2 of 2 points).' };
    Object.assign(answer, { outputs: [{ output_type: 'display_data', metadata: {}, data }] });
  },
  markdown: (answer) =>
    Object.assign(answer, { cell_type: 'markdown', outputs: undefined, execution_count: undefined }),
};

test('nbgrader gives the expected points to late, partial, broken and tampered submissions, even after the Quorumlab folder has moved', async () => {
  const name = '01-snapshots';
  const course = join(jupyter.folder, 'agreement');
  const path = (...parts: readonly string[]) => join(course, ...parts);
  // The edition of 448cc3d1, which also shows that a course with retired assignments still works.
  const notebook = join(jupyter.folder, `${name}.ipynb`);
  writeFileSync(notebook, JSON.stringify(readOldNotebooks('448cc3d1')[`${name}.ipynb`]));
  expect((await called(['course', 'new', course, '--sheets', '--from', notebook])).code).toBe(0);
  const deadlines = {
    due: { [name]: '2021-02-01 12:00 +01:00' },
    onTime: [name],
    late: { freeDays: 1, lostPerDay: 0.1 },
  };
  writeFileSync(path('course.json'), JSON.stringify(deadlines));

  const config = readFileSync(path('nbgrader_config.py'), 'utf8');
  writeFileSync(path('nbgrader_config.py'), config.replace(/(append\(|node=)"/g, '$1"/moved'));

  // The teacher raises 1.1 from 2 points to 6, in nbgrader's toolbar.
  const source = JSON.parse(readFileSync(path('source', name, `${name}.ipynb`), 'utf8')) as { cells: Cell[] };
  Object.assign(findFirstAnswer(source.cells).metadata.nbgrader ?? {}, { points: 6 });
  const handedOut = JSON.stringify(source);
  writeFileSync(path('source', name, `${name}.ipynb`), handedOut);
  for (const [student, answers] of Object.entries(submissions)) {
    const copy = JSON.parse(handedOut) as { cells: Cell[] };
    for (const cell of copy.cells) {
      const [, check = ''] = /\bcheck\.(\w+)\(/.exec([cell.source].flat().join('')) ?? [];
      cell.source = answers[check] ?? cell.source;
    }
    edits[student]?.(findFirstAnswer(copy.cells), copy.cells);
    const file = path('submitted', student, name, `${name}.ipynb`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(copy));
  }
  // A little over two days.
  writeFileSync(path('submitted', 'late', name, 'timestamp.txt'), '2021-02-03 12:00:00 UTC');

  const plugin = join(root, 'dist', 'grading', 'nbgrader');
  const commands = [
    `generate_assignment ${name}`,
    `autograde ${name}`,
    `generate_feedback ${name} --student=broken`,
    'mark',
    'export',
  ];
  const { code, stdout, stderr } = await jupyter.python(
    'tests',
    ['-c', RUN, plugin, process.execPath, ...commands],
    course,
  );
  expect(code, stdout + stderr).toBe(0);

  // nbgrader has not replaced the stubs.
  const sources = (text: string) =>
    (JSON.parse(text) as { cells: Cell[] }).cells
      .map(({ source }) => [source].flat().join(''))
      .filter((code) => code.includes('=> todo()'));
  expect(sources(readFileSync(path('release', name, `${name}.ipynb`), 'utf8'))).toEqual(sources(handedOut));

  const [head = '', ...rows] = readFileSync(path('grades.csv'), 'utf8').trim().split('\n');
  const column = (name: string) => head.split(',').indexOf(name);
  const score = (row: string) => {
    const fields = row.split(',');
    return [fields[column('student_id')], Number(Number(fields[column('score')]).toFixed(2))];
  };
  expect(Object.fromEntries(rows.map(score))).toEqual({
    // 6 points, less a tenth for each of two days.
    late: 4.8,
    copying: 6,
    disputing: 0,
    markdown: 0,
    Łucja: 6,
    broken: 0,
    cheating: 0,
  });
  // Of the assignments without a check, only Łucja's attempt needs a mark. The stubs get 0.
  expect(stdout).toContain('review: broken cheating disputing markdown Łucja\n');
  const page = readFileSync(path('feedback', 'broken', name, `${name}.html`), 'utf8');
  expect(page).toContain('Check it for infinite recursion.');
});

test('nbgrader gives no grade that rests on a guess, and counts days by the calendar', async () => {
  const quiz = (answer: string) => `import { check, todo } from 'quorumlab';\n${answer}`;
  const course = join(jupyter.folder, 'quiz');
  const path = (...parts: readonly string[]) => join(course, ...parts);
  await called(['course', 'new', course, '--sheets', '--from', `notebooks/${NAME}.ipynb`]);
  const notebook = JSON.parse(readFileSync(path('source', NAME, `${NAME}.ipynb`), 'utf8'));
  const cell = { cell_type: 'code', id: 'quiz', metadata: {}, outputs: [], execution_count: null };
  const format = (...sources: string[]) =>
    JSON.stringify({
      ...notebook,
      cells: sources.map((source, i) => ({ ...cell, id: `cell-${i}`, source })),
    });
  const settings = { due: { quiz: '2025-11-01 23:59' }, late: { lostPerDay: 0.1 } };
  writeFiles(course, {
    'course.json': JSON.stringify(settings),
    'assignments/quiz.ts': `import { assignment } from 'quorumlab';
export const quiz = assignment({ name: 'quiz', points: 10, checks: (n) => Number.isInteger(n), hidden: (n) => n === 7 });`,
    'source/quiz/quiz.ipynb': format(
      "import '../../assignments/quiz';",
      quiz('check.quiz(/* BEGIN SOLUTION */ 7 /* END SOLUTION */);'),
    ),
    'submitted/untimed/quiz/quiz.ipynb': format(quiz('check.quiz(7);')),
    // This is 23:30 on the next day in New York, after the clocks have gone back.
    'submitted/late/quiz/timestamp.txt': '2025-11-03 04:30:00 UTC',
    'submitted/late/quiz/quiz.ipynb': format(quiz('check.quiz(7);')),
    'submitted/guessing/quiz/timestamp.txt': '2025-10-01 12:00:00 UTC',
    'submitted/guessing/quiz/quiz.ipynb': format(quiz('for (const n of [6, 7]) check.quiz(n);')),
  });
  const run = async (...commands: string[]): Promise<string> => {
    const args = ['-c', RUN, join(root, 'dist', 'grading', 'nbgrader'), process.execPath, ...commands];
    const { code, stdout, stderr } = await jupyter.python('tests', args, course);
    expect(code, stdout + stderr).toBe(0);
    return stdout + stderr;
  };
  await confirmAll(course);
  const told = await run('generate_assignment quiz', 'try autograde quiz', 'try export');
  expect(told).toMatch(/quiz of late is not graded.*"timeZone"/);
  expect(told).toMatch(/quiz of untimed is not graded.*"onTime": \["quiz"\]/);
  expect(told).toContain('so late would get 0');
  expect(existsSync(path('grades.csv'))).toBe(false);

  writeFileSync(
    path('course.json'),
    JSON.stringify({ ...settings, timeZone: 'America/New_York', onTime: ['quiz'] }),
  );
  expect(await run('autograde quiz', 'mark', 'export')).toContain('review: guessing\n');
  const rows = csvParse(readFileSync(path('grades.csv'), 'utf8'));
  expect(Object.fromEntries(rows.map((row) => [row.student_id, Number(row.score)]))).toEqual({
    guessing: 0,
    late: 9,
    untimed: 10,
  });
});

test("nbgrader hands out the same guesses as `course release`, and grading and feedback keep a student's own", async () => {
  const course = join(jupyter.folder, 'guesses');
  const file = `${NAME}.ipynb`;
  const read = (...parts: string[]): Notebook =>
    JSON.parse(readFileSync(join(course, ...parts, file), 'utf8'));
  const run = async (...commands: string[]): Promise<string> => {
    const plugin = join(root, 'dist', 'grading', 'nbgrader');
    const args = ['-c', RUN, plugin, process.execPath, ...commands];
    const { code, stdout, stderr } = await jupyter.python('tests', args, course);
    expect(code, stdout + stderr).toBe(0);
    return stderr;
  };
  await called(['course', 'new', course, '--from', `notebooks/${file}`]);
  const source = read('source', NAME);
  const cells = [...EDITED_GUESSES.flatMap((one) => one.cells), ...source.cells];
  writeFileSync(join(course, 'source', NAME, file), JSON.stringify({ ...source, cells }));
  // JupyterLab makes such backups, which have the solutions.
  mkdirSync(join(course, 'source', NAME, 'backups'));
  writeFileSync(join(course, 'source', NAME, 'backups', file), JSON.stringify(source));

  await confirmAll(course);
  const warnings = await run(`generate_assignment ${NAME}`);
  expect(readdirSync(join(course, 'release', NAME))).not.toContain('backups');
  const released = await called(['course', 'release', '.', '--to', 'students'], course);
  const handout = read('release', NAME);
  for (const [notebook, stderr] of [
    [handout, warnings],
    [read('students'), released.stderr],
  ] as const) {
    for (const { name, cells, expected, warning } of EDITED_GUESSES) {
      expect(describeGuess(notebook, cells[0]?.id), name).toEqual(expected);
      if (warning) expect(stderr, name).toMatch(warning);
    }
    expect(JSON.stringify(notebook)).not.toContain(STORED_VERDICT);
  }

  const answer = 'const riskierTries = 5;';
  mkdirSync(join(course, 'submitted', 'ada', NAME), { recursive: true });
  const submitted = JSON.stringify(handout).replace('const riskierTries = null;', answer);
  writeFileSync(join(course, 'submitted', 'ada', NAME, file), submitted);
  await run(`autograde ${NAME}`, `generate_feedback ${NAME}`);
  await called(['grade', '.'], course);
  for (const folder of ['submitted', 'autograded'])
    expect(JSON.stringify(read(folder, 'ada', NAME)), folder).toContain(answer);
  const page = readFileSync(join(course, 'feedback', 'ada', NAME, `${NAME}.html`), 'utf8');
  expect(page.replace(/<[^>]*>/g, '')).toContain(answer);
});

test('nbgrader hands out neither answers nor other files of the source, and exports only final grades', async () => {
  const course = join(jupyter.folder, 'refusals');
  const path = (...parts: string[]) => join(course, ...parts);
  const write = (file: string, text: string) => {
    mkdirSync(dirname(path(file)), { recursive: true });
    writeFileSync(path(file), text);
  };
  const run = async (...commands: string[]): Promise<string> => {
    const args = ['-c', RUN, join(root, 'dist', 'grading', 'nbgrader'), process.execPath, ...commands];
    const { code, stdout, stderr } = await jupyter.python('tests', args, course);
    expect(code, stdout + stderr).toBe(0);
    return stdout + stderr;
  };
  const file = `${NAME}/${NAME}.ipynb`;
  await called(['course', 'new', course, '--sheets', '--from', `notebooks/${NAME}.ipynb`]);
  const source = readFileSync(path('source', file), 'utf8');
  const answered = source.replace('*Write your answer here.*', 'The last message may be lost.');
  write(`source/${NAME}/${NAME}.slides.html`, 'With solutions.');
  write(`submitted/ada/${file}`, answered);
  write(`submitted/bob/${NAME}/renamed.ipynb`, answered);
  write('submitted/cyd/backups/earlier.ipynb', answered);
  write('overrides.csv', `student,notebook,extension\nada,${NAME},3\n`);

  const refused = await run(
    `generate_assignment ${NAME}`,
    `try autograde ${NAME}`,
    `generate_feedback ${NAME}`,
    'try export',
  );
  expect(readdirSync(path('release', NAME))).toEqual([`${NAME}.ipynb`]);
  expect(readdirSync(path('feedback', 'ada', NAME))).toEqual([`${NAME}.html`]);
  expect(refused).toMatch(
    /overrides\.csv has marks.*unmarked answers of ada.*renamed\.ipynb has not been graded.*Nothing was exported/s,
  );
  expect(existsSync(path('grades.csv'))).toBe(false);

  const released = readFileSync(path('release', file), 'utf8');
  write(`source/${file}`, answered);
  renameSync(path('submitted/bob', NAME, 'renamed.ipynb'), path('submitted/bob', file));
  write('overrides.csv', `student,notebook,assignment,points\nada,${NAME},#plan,\n`);
  const output = await run(
    `try generate_assignment ${NAME} --force`,
    `autograde ${NAME} --force`,
    'mark',
    'export',
  );
  expect(output).toMatch(/would give answers away:\n.*assignment 4\.3 is not empty/);
  expect(output).not.toContain('Traceback');
  expect(readFileSync(path('release', file), 'utf8')).toBe(released);
  expect(csvParse(readFileSync(path('grades.csv'), 'utf8')).map((row) => row.student_id)).toEqual([
    'ada',
    'bob',
  ]);
});

test('nbgrader hands out linked images, and edits and data once they are confirmed', async () => {
  const course = join(jupyter.folder, 'confirmed');
  const run = async (...commands: string[]): Promise<string> => {
    const args = ['-c', RUN, join(root, 'dist', 'grading', 'nbgrader'), process.execPath, ...commands];
    const { code, stdout, stderr } = await jupyter.python('tests', args, course);
    expect(code, stdout + stderr).toBe(0);
    return stdout + stderr;
  };
  await called(['course', 'new', course, '--sheets', '--from', `notebooks/${NAME}.ipynb`]);
  const file = `source/${NAME}/${NAME}.ipynb`;
  writeFiles(course, {
    [file]: readFileSync(join(course, file), 'utf8').replace('**4.3 (', '![A cut](images/cut.svg)\\n\\n$&'),
    [`source/${NAME}/images/cut.svg`]: '<svg/>',
    [`source/${NAME}/data.csv`]: 'loss\n0.1\n',
  });
  const refusal = await run(`try generate_assignment ${NAME}`);
  expect(refusal).toMatch(/is changed.*\*\*4\.3 .*\+ !\[A cut.*The file data\.csv/s);
  expect(existsSync(join(course, 'release'))).toBe(false);
  await confirm(refusal, course);
  await run(`generate_assignment ${NAME}`);
  expect(readdirSync(join(course, 'release', NAME), { recursive: true }).sort()).toEqual([
    `${NAME}.ipynb`,
    'data.csv',
    'images',
    join('images', 'cut.svg'),
  ]);
});

test('the configuration that an earlier release (b5914b42) wrote still finds the plugin, and grades with it', async () => {
  const files = readPackedFile<string>('b5914b42', 'nbgrader-course.json.gz');
  const submitted = JSON.parse(files[`source/${NAME}/${NAME}.ipynb`]!) as { cells: Cell[] };
  for (const cell of submitted.cells)
    if ([cell.source].flat().join('').includes('check.plan(')) cell.source = plan!;
  const course = folderWith({
    ...files,
    'nbgrader_config.py': files['nbgrader_config.py']!.replaceAll('CLONE', root.replaceAll('\\', '/')),
    [`submitted/ada/${NAME}/${NAME}.ipynb`]: JSON.stringify(submitted),
  });
  // The course's own folder stands where `npm run nbgrader` would put the plugin's.
  const commands = [
    course,
    process.execPath,
    `generate_assignment ${NAME}`,
    `autograde ${NAME}`,
    'mark',
    'export',
  ];
  const { code, stdout, stderr } = await jupyter.python('tests', ['-c', RUN, ...commands], course);
  expect(code, stdout + stderr).toBe(0);
  const [ada] = csvParse(readFileSync(join(course, 'grades.csv'), 'utf8'));
  expect(Number(ada?.score)).toBe(5);
});
