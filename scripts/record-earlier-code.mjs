// Writes the workbook's code as it was in the releases whose marks depend on it. See src/grading/marking/earlier-fingerprints.node.ts.
// The list is complete: later marks depend only on the student's own cells.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { createAssignmentSheet } from '../dist/grading/cells/assignment-sheet.js';
import { createStudentCopy } from '../dist/grading/cells/student-copy.js';
import { findWrittenAnswers } from '../dist/grading/cells/written-answers.js';
import { selectAround } from '../dist/grading/marking/student-work.js';
import { toFileCells } from '../dist/jupyter/parse-ipynb.js';
import { runGit } from './lib/git.mjs';

const COMMITS = [
  '5e66c656',
  '303dc9c1',
  '66877d8b',
  '64177268',
  'b5914b42',
  'd158a301',
  '2e1f1040',
  'a0abf5c6',
  'ebcab089',
  '602677b4',
];

const root = join(import.meta.dirname, '..');

/** @type {Map<string, number>} */
const cells = new Map();
/** @param {readonly import('../src/jupyter/parse-ipynb.js').FileCell[]} some */
const indexCode = (some) =>
  some
    .filter(({ isCode }) => isCode)
    .map(({ isCode, id, source }) => {
      const json = JSON.stringify({ isCode, id, source, printed: '' });
      if (!cells.has(json)) cells.set(json, cells.size);
      return cells.get(json);
    });

const notebooks = new Set();
const questions = new Set();
const versions = COMMITS.flatMap((commit) =>
  (runGit('ls-tree', '--name-only', commit, 'notebooks/').match(/.+\.ipynb$/gm) ?? []).map((path) => ({
    commit,
    path,
  })),
);
// The versions of one notebook compress well side by side.
for (const { commit, path } of versions.sort((a, b) => a.path.localeCompare(b.path, 'en'))) {
  const original = JSON.parse(runGit('show', `${commit}:${path}`));
  const copy = createStudentCopy(original);
  for (const form of [original, copy, createAssignmentSheet(copy) ?? copy].map(toFileCells)) {
    notebooks.add(JSON.stringify(indexCode(form)));
    for (const { id, cell } of findWrittenAnswers(form))
      questions.add(JSON.stringify([id, indexCode(selectAround(form, cell, () => false))]));
  }
}
const json = `{"cells":[${[...cells.keys()]}],"notebooks":[${[...notebooks]}],"questions":[${[...questions]}]}`;
writeFileSync(join(root, 'src/grading/marking/earlier-code.json.gz'), gzipSync(json, { level: 9 }));
