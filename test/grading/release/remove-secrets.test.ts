import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findCheck } from '../../../src/grading/cells/find-assignments.js';
import { createStudentCopy } from '../../../src/grading/cells/student-copy.js';
import { createRelease, type Release } from '../../../src/grading/release/create-release.node.js';
import type { Cell } from '../../../src/jupyter/notebook.js';
import { folderWith } from '../../support/temp-folder.js';

const copy = (cell_type: string, source: string, more = {}): Cell =>
  createStudentCopy({ cells: [{ cell_type, source, ...more }] }).cells[0] as Cell;

const STYLES = ['// %', '//%', '### %', '/* % */', '/** % **/', '<!-- % -->', '=== % ===', '  // --- % ---'];

test.each(STYLES)(
  'solution and hidden-test blocks with markers in the style "%s" are removed from every kind of cell',
  (style) => {
    for (const kind of ['SOLUTION', 'HIDDEN TESTS', 'MARK SCHEME', 'solution']) {
      for (const type of ['code', 'markdown', 'raw']) {
        for (const newline of ['\n', '\r\n']) {
          const [begin, end] = ['BEGIN', 'END'].map((edge) => style.replace('%', `${edge} ${kind}`));
          const { source } = copy(type, ['before();', begin, 'secret();', end, 'after();'].join(newline));
          expect(source).toMatch(/before\(\);.*after\(\);$/s);
          expect(source).not.toMatch(/secret|BEGIN|END/);
        }
      }
    }
  },
);

test.each([
  ['const f = () => {\n  // BEGIN SOLUTION\n  return 42;\n  // END SOLUTION\n};', '  return todo();\n};'],
  ['const x = /* BEGIN SOLUTION */ 42 /* END SOLUTION */;', 'const x = todo();'],
  ['const x = f(\n// BEGIN SOLUTION\n42\n// END SOLUTION\n);', '\ntodo()\n);'],
  ['const x = {\n// BEGIN SOLUTION\na: 42,\n// END SOLUTION\n};', '// Write your answer here.\n};'],
])('a solution block is replaced by a stub that fits its syntactic position: %j', (code, ending) => {
  const source = copy('code', code).source as string;
  expect(source.slice(-ending.length)).toBe(ending);
  expect(source.startsWith("import { todo } from 'quorumlab';")).toBe(ending.includes('todo'));
});

test.each([
  ['// BEGIN SOLUTION\n1', /cell 1, line 1: BEGIN SOLUTION is never closed/],
  ['1\n// END SOLUTION', /line 2: END SOLUTION has no BEGIN/],
  ['// BEGIN SOLUTION\n// END HIDDEN TESTS', /END HIDDEN TESTS has no BEGIN/],
  ['// BEGIN SOLUTION\n// BEGIN SOLUTION\n// END SOLUTION', /inside another block/],
  ['function f() { // BEGIN SOLUTION\nreturn 1;\n// END SOLUTION\n}', /not valid TypeScript without/],
])('unbalanced or misplaced markers are refused: %j', (code, message) => {
  expect(() => copy('code', code)).toThrow(message);
});

test('a student copy omits collapsed solutions, their attachments, private metadata, and cells that nbgrader marks as solutions', () => {
  const folded = copy(
    'markdown',
    '![](attachment:a.png)<details open><summary><b>Solution</b></summary><details>x</details>![](attachment:secret.png)</details>',
    { attachments: { 'a.png': {}, 'secret.png': {} }, metadata: { history: 'secret' } },
  );
  expect(folded.attachments).toEqual({ 'a.png': {} });
  const whole = copy('code', 'secret();', { metadata: { nbgrader: { solution: true, checksum: 'secret' } } });
  const widgets = createStudentCopy({ cells: [], metadata: { widgets: 'secret' } });
  expect(JSON.stringify([folded, whole, widgets])).not.toContain('secret');
});

const release = (files: Record<string, string>) =>
  createRelease(join(folderWith({ 'course.json': '{}', ...files }), 'source', 'a.ipynb'), {
    cells: [{ cell_type: 'code', source: 'check.double(mine);' }],
  }) as Promise<Release>;

test('the released checks contain nothing that only hidden checks or other assignments use', async () => {
  const { notebook, visible, course } = await release({
    'assignments/helpers/cases.json': '{ "open": [1, 2], "closed": ["secret1", 7654321] }',
    'assignments/helpers/model.ts': `import { role } from 'quorumlab';
      /*! secret2 */ export const model = role({ start: () => ({ secret3: 1 }) });
      export const helpers = { twice: (n: number) => 2 * n, secret4: (n: number) => n + n };`,
    'assignments/double.ts': `import { assignment as define, writtenAnswer } from 'quorumlab/assignments';
      import cases from './helpers/cases.json';
      import { helpers, model } from './helpers/model';
      const hidden = { secret5: (f) => !!model && f(cases.closed[1]) === helpers.secret4(cases.closed[1]) };
      export const double = define({ name: 'double', points: 1, hidden, checks: (f) => {
        // secret6
        // BEGIN HIDDEN TESTS
        if (f(0) !== 0) return 'secret7';
        // END HIDDEN TESTS
        return cases.open.every((n) => f(n) === helpers.twice(n));
      } });
      export const nextWeek = define({ name: 'secret8', points: 1, checks: () => true });
      export const essay = writtenAnswer({ id: 'E', points: 1, rubric: 'secret9' });`,
  });
  expect(JSON.stringify(notebook)).not.toMatch(/secret|7654321|sourceMappingURL/);
  const fitted = (n: number) => (n < 3 ? 2 * n : 0);
  expect(findCheck('double', visible)?.(fitted)).toMatchObject({
    points: 1,
    message: expect.stringContaining('provisional'),
  });
  expect(findCheck('double', course)?.(fitted)).toMatchObject({ points: 0, hidden: true });
});

const OPTIONS = "name: 'double', points: 1, checks: () => true";

test.each([
  [
    `const make = (hidden) => assignment({ ${OPTIONS}, hidden }); export const a = make(() => true);`,
    /must be written as/,
  ],
  [
    `const more = { hidden: () => true }; export const a = assignment({ ${OPTIONS}, ...more });`,
    /must be written as/,
  ],
  [
    `const all = []; all.push(1); export const a = assignment({ ${OPTIONS} });`,
    /top-level statement `all.push/,
  ],
  [`const a = assignment({ ${OPTIONS} });`, /Export it/],
  ['export const a = ;', /a\.ts:2: /],
  ["export { readFileSync } from 'node:fs';", /cannot use Node modules/],
  ['export const a = null.b;', /threw TypeError/],
])('an assignment file that cannot be released is refused with a reason: %s', async (code, message) => {
  const files = { 'assignments/a.ts': `import { assignment } from 'quorumlab';\n${code}` };
  await expect(release(files)).rejects.toThrow(message);
});
