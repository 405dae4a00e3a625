/** What a course's own assignments show on the grader's pages. Drawing runs the answer too, but never changes its verdict. */
// @module-tag long

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseHTML } from 'linkedom';
import { expect, onTestFinished, test } from 'vitest';
import { executeNotebook } from '../../src/cli/notebook-runner.js';
import { GraderPool } from '../../src/grading/runner/grader-pool.node.js';
import { readCourseChecks } from '../../src/grading/settings/course-checks.node.js';
import { ownBit, role, run, spaceTime, system, todo } from '../../src/index.js';
import { CPU_LIMITS } from '../../src/sandbox/limits.js';
import { called, root } from '../cli/run-cli.js';
import { shareGrader, useOwnGraders } from '../support/shared-grader.js';
import { createFolder, notebook } from './class/support.js';
import { gradeSources } from './grade-sources.js';
import { releaseConfirmed } from './release/edited-course.js';

shareGrader();

const HINT = 'A node costs $5 and a rack $10, so $3f<n$ costs <b>$20</b>.';

const ASSIGNMENTS = `import { assignment, run, system, writtenAnswer } from 'quorumlab';
// Every message is lost, so only the diagram, which asks who would have decided, runs the answer's \`on\`.
const pass = (role) => ({ verdict: 'right', message: 'Fine.', run: run(system({ nodes: 2, role, network: { loss: 1 } })) });
export const drawn = assignment({ name: 'drawn', id: 'A.1', points: 2, checks: (build) => pass(build()) });
export const undrawable = assignment({ name: 'undrawable', id: 'A.2', points: 2,
  checks: (build) => ({ ...pass(build()), diagram: { label: (message) => message.absent.field } }) });
export const zero = assignment({ name: 'zero', id: 'A.3', points: 1, checks: (f) => f() === 0 || 'You said ' + f(),
  hints: ['${HINT}'], mistakes: [{ when: () => true, message: 'Recall $m^2$.' }] });
export const why = writtenAnswer({ id: 'A.4', points: 1, rubric: 'Derives $r_1$ for $5 or $6.' });
export const anyRole = assignment({ name: 'anyRole', id: 'A.5', points: 1, checks: () => true });`;

const COURSE = { 'course.json': '{}', 'assignments/week.ts': ASSIGNMENTS };

const writeAnswers = (check: string, handler: string): string[] => [
  `const seen = { count: 0 };
check.${check}(() => role({ start: () => [{}, broadcast({ type: 'Hi' })], on: { Hi: (me) => { ${handler}; return [me, decide(1)]; } } }));
check.zero(() => seen.count);`,
];

const loadOptions = async () => ({ pictures: true, course: await readCourseChecks(createFolder(COURSE)) });
const FULL_POINTS = [
  { verdict: 'right', points: 2 },
  { verdict: 'right', points: 1 },
];

test('a diagram can call a role that the answer has built, and leaves no trace in the variables of the notebook', async () => {
  const grades = await gradeSources(writeAnswers('drawn', 'seen.count++'), await loadOptions());
  expect(grades).toMatchObject(FULL_POINTS);
  expect(grades[0]?.html).toMatch(/<img alt="[^"]*left waiting/);
  const [control] = await gradeSources(writeAnswers('drawn', 'return me'), await loadOptions());
  expect(control?.html).not.toContain('left waiting');
});

test.each([
  ['throws', 'throw new Error()'],
  ['never returns', 'for (;;) {}'],
  ['fills the memory', 'for (const all = []; ; ) all.push(new ArrayBuffer(1e7))'],
  ['overflows the stack', "JSON.parse('['.repeat(1e6))"],
  ['needs what the sandbox lacks', "require('node:fs')"],
])('a handler that %s only while the diagram is drawn changes no verdict', async (_, handler) => {
  expect(await gradeSources(writeAnswers('drawn', handler), await loadOptions())).toMatchObject(FULL_POINTS);
});

test('a diagram that exceeds the limit on CPU time changes no verdict', async () => {
  useOwnGraders();
  const pool = new GraderPool({ ...CPU_LIMITS, stallMs: 2_000 });
  onTestFinished(() => pool.end());
  const cells = writeAnswers('drawn', 'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1)');
  expect(await gradeSources(cells, await loadOptions(), pool)).toMatchObject(FULL_POINTS);
});

test('feedback says so if its diagram fails, and still has the verdict', async () => {
  const grades = await gradeSources(writeAnswers('undrawable', ''), await loadOptions());
  expect(grades).toMatchObject(FULL_POINTS);
  expect(grades[0]?.html).toMatch(/✓ right.*The diagram could not be shown/);
});

test('a wrong role whose only handler is `start` gets its verdict and its diagram', async () => {
  const cell =
    'check.repairedKing(() => machine({ state: () => ({}), start: (me, node) => node.decide(node.input) }));';
  expect(await gradeSources([cell], { pictures: true })).toMatchObject([
    { verdict: 'wrong', html: expect.stringContaining('<img') },
  ]);
});

test('a diagram is drawn although a `start` that the run has never called would throw', () => {
  const unfinished = role({ start: (): object => todo() });
  const faults = { crash: [{ node: 1, at: 0 }] };
  const pair = system({ nodes: 2, role: (id) => (id === 0 ? ownBit : unfinished), inputs: [0, 1], faults });
  expect(spaceTime(run(pair)).alt).toContain('crash');
});

test("the pages typeset the teacher's formulas, but neither prices nor the student's text in a message", async () => {
  const write = (value: string, text: string): string =>
    notebook([
      `check.zero(() => ${value});`,
      ...['**A.4 (1 point).** Why?', `**Answer A.4.** ${text}`].map((source) => ({
        cell_type: 'markdown',
        source,
      })),
    ]);
  const quoted = '<span class="tex2jax_process mathjax_process">$s$</span>';
  const folder = createFolder({
    ...COURSE,
    'source/week.ipynb': write('todo()', ''),
    'submitted/ada/week.ipynb': write(`'${quoted}'`, 'Because.'),
    'overrides.csv': 'student,assignment,points,comment\nada,A.4,1,Use $c+1$.\n',
  });
  expect(await called(['grade', '.', '--workers', '1'], folder)).toMatchObject({ code: 0, stderr: '' });
  const open = (name: string) => {
    const { document } = parseHTML(readFileSync(join(folder, 'results', name), 'utf8'));
    for (const hidden of document.querySelectorAll('annotation, script')) hidden.remove();
    const formulas = Array.from(document.querySelectorAll('math'), ({ textContent }) =>
      textContent.normalize('NFKC'),
    );
    return { formulas, text: document.documentElement.textContent };
  };
  const [feedback, marking] = [open('students/ada.html'), open('class.html')];
  expect(feedback.formulas).toEqual(['m2', '3f<n', 'c+1']);
  for (const text of ['costs $5 and a rack $10, so ', '<b>$20</b>', quoted])
    expect(feedback.text).toContain(text);
  expect(marking.formulas).toEqual(['m2', 'r1', 'm2']);
  expect(marking.text).toContain(' for $5 or $6.');
});

test('the stub inRounds(todo()) is "not started" in the kernel and in the grader', async () => {
  const { metadata } = JSON.parse(readFileSync(join(root, 'notebooks/04-two-generals.ipynb'), 'utf8'));
  const solution = '{ rounds: 1, values: [0], send: () => 0, receive() {} }';
  const cells = [
    "import '../assignments/week';",
    `import { inRounds } from 'quorumlab';\nconst mine = inRounds(/* BEGIN SOLUTION */ ${solution} /* END SOLUTION */);\ncheck.anyRole(mine);`,
  ];
  const folder = createFolder({
    ...COURSE,
    'source/week.ipynb': notebook(cells, { kernelspec: metadata.kernelspec }),
  });
  expect(await releaseConfirmed(['.', '--to', 'submitted/ada'], folder)).toMatchObject({
    code: 0,
  });
  const { notebook: executed, failed } = await executeNotebook(join(folder, 'submitted/ada/week.ipynb'));
  expect(failed).toBeNull();
  expect(executed.cells.at(-1)?.outputs?.map(({ data }) => String(data?.['text/plain']))).toEqual([
    expect.stringMatching(/^○ not started\..*inRounds\(todo\(\)\)/s),
  ]);
  await called(['grade', '.', '--workers', '1', '--notebook', 'week'], folder);
  expect(readFileSync(join(folder, 'results/grades.csv'), 'utf8')).toContain('ada,week,A.5,0,1,not started');
});
