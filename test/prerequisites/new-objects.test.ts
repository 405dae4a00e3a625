/** Filling a new object is no change to the values from which it is made. */
import { expect, test } from 'vitest';
import { openNotebook, runAll } from './model-kernel.js';

test.each([
  'const made = rows.reduce((tally, { n }) => { tally[n] = 1; return tally; }, {});',
  'class Size { constructor(list) { this.n = list.length; } }\nconst made = new Size(rows);',
  'const made = Array(rows.length).fill(0);\nmade[0] = 1;',
  'const made = [...rows].sort().reverse();',
])("a line that only reads the user's list is supplied: %s", (line) => {
  const { run, cells } = openNotebook('const rows = [{ n: 1 }, { n: 2 }];', line, 'print(rows, made);');
  expect(run(0, 2)).toMatchObject({ printed: runAll(cells), warning: undefined });
});

test.each([
  'rows.reduce((first) => { first.n = 0; return first; });',
  'rows.reduce((list) => { list.pop(); return list; }, rows);',
  'rows.reduce((tally, row) => { row.n = 0; return tally; }, {});',
  'class Taker { constructor(list) { this.list = list; this.list.pop(); } }\nnew Taker(rows);',
  'const same = rows.sort();\nsame.pop();',
])('a similar line that changes the list is not missed: %s', (line) => {
  const { run, cells } = openNotebook('const rows = [{ n: 1 }, { n: 2 }];', line, 'print(rows);');
  expect(run(2).printed).toBe(runAll(cells));
});
