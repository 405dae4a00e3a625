/** What `npm run site` refuses to publish. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { expect, test } from 'vitest';
import { listContents, refuseAnswers } from '../../web/build/copy-notebooks.mjs';
import { root } from '../cli/run-cli.js';
import { shareGrader } from '../support/shared-grader.js';
import { folderWith } from '../support/temp-folder.js';
import { code, text } from '../updates/sample-notebooks.js';

shareGrader();

const FILE = normalize('notebooks/01-snapshots.ipynb');
const original = JSON.parse(readFileSync(join(root, FILE), 'utf8'));

test.each([
  [code('added', '// BEGIN SOLUTION\nconst size = 3;\n// END SOLUTION'), 'a SOLUTION block'],
  [text('added', '<!-- BEGIN SOLUTION -->\nThree.\n<!-- END SOLUTION -->'), 'a SOLUTION block'],
  [text('added', 'BEGIN MARK SCHEME\nOne point.\nEND MARK SCHEME'), 'a MARK SCHEME block'],
  [code('added', '// BEGIN HIDDEN TESTS\nvoid 0;\n// END HIDDEN TESTS'), 'a HIDDEN TESTS block'],
  [text('added', '**Answer 1.3.** Markers must not overtake.'), 'assignment 1.3 is not empty'],
  [code('added', 'const mine = 3; // yours: 1 or 3\nguessed(mine, 3);'), 'the guess mine is answered'],
  [code('added', 'check.allRecorded((n: number, p: number) => (1 - p) ** (n * (n - 1)));'), 'is solved'],
])('the site refuses a notebook with an answer, and names it (case %#)', async (cell, problem) => {
  const folder = folderWith({ 'a.ipynb': JSON.stringify({ ...original, cells: [...original.cells, cell] }) });
  await expect(refuseAnswers([join(folder, 'a.ipynb')])).rejects.toThrow(
    new RegExp(`a\\.ipynb, the cell with .*${problem}`),
  );
});

test('the site publishes a chapter of the workbook, with the folded solutions of its practice', async () => {
  expect(listContents()).toContain(FILE);
  expect(JSON.stringify(original)).toContain('<summary>Solution');
  await expect(refuseAnswers([FILE])).resolves.toBeUndefined();
});
