import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createAssignmentSheet } from '../../src/grading/cells/assignment-sheet.js';
import { createStudentCopy, type Notebook } from '../../src/grading/cells/student-copy.js';
import { createCourseFiles } from '../../src/grading/nbgrader/course-template.node.js';
import { serializeNotebook } from '../../src/jupyter/notebook.js';
import { folder, notebooks, python } from './load-notebooks.js';

const LIST_CHANGED = `
import json, sys, nbformat
files = json.load(sys.stdin.buffer)
print(json.dumps([name for name, text in files.items() if nbformat.writes(nbformat.reads(text, 4)) + "\\n" != text]))`;

test("the workbook's notebooks and their student copies are unchanged when Jupyter loads and saves them", () => {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const released = createStudentCopy<Notebook>(JSON.parse(read('04-two-generals.ipynb')), { ownCases: true });
  const cells = ['', '\n\n', 'a\r\nb\rc\fd\u2028é\x85😀\n', ['one ', 'line\nand another']].map(
    (source, i) => ({ source, metadata: {}, id: `cell-${i}`, cell_type: 'markdown' }),
  );
  const files = {
    ...Object.fromEntries(notebooks.map(({ file }) => [file, read(file)])),
    released: serializeNotebook(released),
    sheet: serializeNotebook(createAssignmentSheet(released) as Notebook),
    course: createCourseFiles('course', new Map([['a', released]])).get('source/a/a.ipynb') ?? '',
    lineBreaks: serializeNotebook({ ...released, cells }),
  };
  const changed = execFileSync(python, ['-c', LIST_CHANGED], { input: JSON.stringify(files) });
  expect(JSON.parse(changed.toString())).toEqual([]);
});
