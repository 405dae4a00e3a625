import { expect, test } from 'vitest';
import { displaySymbol } from '../../src/jupyter/display.js';
import { check } from '../../src/notebook/check-assignments.js';
import { tallyPoints } from '../../src/notebook/my-points.js';
import { listOutdatedCells, stampOutputs } from '../../src/prerequisites/stored-outputs.js';

const task = (name: string, points: number) => ({
  cell_type: 'markdown',
  source: [
    `**${name} (${points} ${points === 1 ? 'point' : 'points'}).** Write it.\n`,
    'With words about **9.9** in it.',
  ],
});
const answered = (...outputTexts: string[]) => ({
  cell_type: 'code',
  source: 'check.it(answer)',
  outputs: outputTexts.map((text) => ({ data: { 'text/plain': [text, '\n and a run.'] } })),
});
const bytesOf = (text: string) => new TextEncoder().encode(text);
const saved = (file: string, ...cells: object[]) => ({ file, bytes: bytesOf(JSON.stringify({ cells })) });

test("tallies each notebook's points and unfinished assignments, and the total", () => {
  const first = saved(
    '03-first.ipynb',
    task('3.1', 2),
    answered('✓ right (assignment 3.1, 2 of 2 points). Yes.'),
    task('3.10', 5),
    answered('✗ known mistake (assignment 3.10, 2 of 5 points). One of two rules.'),
  );
  // A fresh copy has no outputs.
  const second = saved('07b-second.ipynb', task('7b.1', 1), answered());
  const rest = [
    saved('00-without.ipynb', answered('hello')),
    { file: 'being-written.ipynb', bytes: bytesOf('{"cells": [') },
  ];
  expect(tallyPoints([...rest, first, second])).toEqual([
    { notebook: '03-first', points: '4 of 7', 'still to do': '3.10' },
    { notebook: '07b-second', points: '0 of 1', 'still to do': '7b.1' },
    { notebook: 'all', points: '4 of 8', 'still to do': '2' },
  ]);
});

const readTimeout = ({ network }: { network?: { timeout?: number } }) => network?.timeout ?? 10;

test('counts an assignment that is worth a single point', async () => {
  const output = await check.readTimeout(readTimeout)[displaySymbol]();
  const notebook = saved('00.ipynb', task('0.4', 1), answered(output['text/plain'] as string));
  expect(tallyPoints([notebook])[0]).toEqual({ notebook: '00', points: '1 of 1', 'still to do': '' });
});

test('tallyPoints() reads structured check outputs, names the copy that has the points, and counts them once', async () => {
  const { 'text/plain': _, ...data } = await check.readTimeout(readTimeout)[displaySymbol]();
  const solved = { cell_type: 'code', source: '', outputs: [{ data }, { text: 'A later line.' }] };
  const original = saved('00.ipynb', task('0.4', 3), task('0.4', 3), answered());
  const copy = saved('00-Copy1.ipynb', task('0.4', 1), solved);
  expect(tallyPoints([copy, original])).toEqual([
    { notebook: '00-Copy1', points: '1 of 1', 'still to do': '' },
    { notebook: '00', points: '0 of 3', 'still to do': '0.4 (done in 00-Copy1)' },
    { notebook: 'all', points: '3 of 3', 'still to do': '0' },
  ]);
  const answeredToo = saved('00.ipynb', task('0.4', 3), solved);
  expect(tallyPoints([copy, answeredToo]).map(({ notebook }) => notebook)).toEqual(['00', 'all']);
});

test('tallyPoints() counts hand-graded written answers separately, and lists blank ones as still to do', () => {
  const answer = (id: string, text: string) => ({
    cell_type: 'markdown',
    source: `**Answer ${id}.**\n\n${text}`,
  });
  const cells = [
    task('A.1', 2),
    answer('A.1', 'Because.'),
    task('A.2', 1),
    answer('A.2', '*Write your answer here.*'),
  ];
  expect(tallyPoints([saved('essay.ipynb', ...cells)])[0]).toMatchObject({
    points: '0 of 0, and 3 graded by hand',
    'still to do': 'A.2',
  });
});

test('a tick does not count once a line behind it has changed, unless a copy has a current one', () => {
  const define = (value: string) => ({ cell_type: 'code', source: `const answer = ${value};` });
  const tick = answered('✓ right (assignment 3.1, 2 of 2 points).');
  const [, , stamped] = stampOutputs({ cells: [task('3.1', 2), define('1'), tick] }).cells;
  const withAnswer = (file: string, value: string) => saved(file, task('3.1', 2), define(value), stamped!);
  const changed = withAnswer('03.ipynb', '2');
  expect(tallyPoints([changed], listOutdatedCells)).toEqual([
    { notebook: '03', points: '0 of 2', 'still to do': '3.1 (out of date)' },
    { notebook: 'all', points: '0 of 2', 'still to do': '1' },
  ]);
  const commented = withAnswer('03-Copy1.ipynb', '1 /* sure */');
  expect(tallyPoints([changed, commented], listOutdatedCells)).toMatchObject([
    { points: '0 of 2', 'still to do': '3.1 (done in 03-Copy1)' },
    { notebook: '03-Copy1', points: '2 of 2' },
    { notebook: 'all', points: '2 of 2' },
  ]);
});

test('an assignment whose check was removed is graded by hand, unless the notebook still shows its points', async () => {
  const data = await check.bothAttack((messages, loss) => (1 - loss) ** messages)[displaySymbol]();
  expect(data['text/plain']).toMatch(/^○ not checked.*your teacher marks it/s);
  const cells = [
    task('4.1', 2),
    { cell_type: 'code', source: 'check.bothAttack(mine);', outputs: [{ data }] },
    task('4.2', 3),
    { cell_type: 'code', source: 'check.acknowledge(() => todo());' },
    task('5.1', 2),
    { ...answered('✓ right (assignment 5.1, 2 of 2 points).'), source: 'check.mayStop(mine);' },
  ];
  expect(tallyPoints([saved('old.ipynb', ...cells)])[0]).toMatchObject({
    points: '2 of 2, and 5 graded by hand',
    'still to do': '4.2',
  });
});
