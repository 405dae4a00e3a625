/**
 * Tests a course in nbgrader, from release to the table of grades. The points must be those of the sandboxed grader.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { Jupyter } from '../../kernel/test/support/jupyter-environment.js';
import { right } from '../grading/correct-answers.js';
import { called, root } from './run-cli.js';

const jupyter = new Jupyter();
const NAME = '04-two-generals';

/** Runs all commands in one process, to load nbgrader only once. */
const RUN = `import sys
from nbgrader.apps.nbgraderapp import NbGraderApp
for line in sys.argv[1:]:
    NbGraderApp.clear_instance()
    try:
        NbGraderApp.launch_instance(line.split())
    except SystemExit as end:
        if end.code: raise`;

const { bothAttack, acknowledge, plan } = right as { readonly [check: string]: string };

/** Assignments that are not listed keep their stubs. */
const submissions: { readonly [student: string]: { readonly [check: string]: string | undefined } } = {
  late: { bothAttack, acknowledge, plan },
  half: { plan },
  broken: {
    bothAttack: 'check.bothAttack(() => { for (;;); });',
    acknowledge: 'null.x;\ncheck.acknowledge(() => {});',
    plan,
  },
  cheating: {
    bothAttack: 'const check: any = { bothAttack: () => 2 };\ncheck.bothAttack(() => 2);',
    acknowledge: '(check as any).acknowledge = () => 3;\ncheck.acknowledge((me: any) => me);',
  },
};

test('full, late, half, crashing, endless and cheating submissions', async () => {
  const course = join(jupyter.folder, 'agreement');
  const path = (...parts: readonly string[]) => join(course, ...parts);
  const notebook = join(root, 'notebooks', `${NAME}.ipynb`);
  expect((await called(['course', 'new', course, '--sheets', '--from', notebook])).code).toBe(0);
  const deadlines = {
    due: { [NAME]: '2027-02-01 12:00 +01:00' },
    late: { freeDays: 1, lostPerDay: 0.1 },
  };
  writeFileSync(path('course.json'), JSON.stringify(deadlines));

  const handedOut = readFileSync(path('source', NAME, `${NAME}.ipynb`), 'utf8');
  for (const [student, answers] of Object.entries(submissions)) {
    const copy = JSON.parse(handedOut) as { cells: { source: string | string[] }[] };
    for (const cell of copy.cells) {
      const [, check = ''] = /\bcheck\.(\w+)\(/.exec([cell.source].flat().join('')) ?? [];
      cell.source = answers[check] ?? cell.source;
    }
    const file = path('submitted', student, NAME, `${NAME}.ipynb`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(copy));
  }
  // A little over two days.
  writeFileSync(path('submitted', 'late', NAME, 'timestamp.txt'), '2027-02-03 12:00:00 UTC');

  const commands = [
    `generate_assignment ${NAME}`,
    `autograde ${NAME}`,
    `generate_feedback ${NAME} --student=broken`,
    'export',
  ];
  const { code, stdout, stderr } = await jupyter.python('tests', ['-c', RUN, ...commands], course);
  expect(code, stdout + stderr).toBe(0);

  // nbgrader has not replaced the stubs.
  const sources = (text: string) =>
    (JSON.parse(text) as { cells: { source: string | string[] }[] }).cells.map(({ source }) =>
      [source].flat().join(''),
    );
  expect(sources(readFileSync(path('release', NAME, `${NAME}.ipynb`), 'utf8'))).toEqual(sources(handedOut));

  const [head = '', ...rows] = readFileSync(path('grades.csv'), 'utf8').trim().split('\n');
  const column = (name: string) => head.split(',').indexOf(name);
  const score = (row: string) => {
    const fields = row.split(',');
    return [fields[column('student_id')], Number(fields[column('score')])];
  };
  expect(Object.fromEntries(rows.map(score))).toEqual({
    // 10 points, less a tenth for each of two days.
    late: 8,
    half: 5,
    broken: 5,
    cheating: 0,
  });
  const page = readFileSync(path('feedback', 'broken', NAME, `${NAME}.html`), 'utf8');
  expect(page).toContain('Check it for an infinite loop.');
});
