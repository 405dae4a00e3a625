import { expect, test } from 'vitest';
import { findSpoiledGuesses, findTslabProblems } from './cell-analysis.js';
import { evaluateCells } from './evaluate-cells.js';

test.each([
  ['run(plan, { seed })', 'write `seed: seed`'],
  ['const f = (seed: number) => 1;\nconst g = () => ({ seed });', 'line 2: write `seed: seed`'],
  ['const { heard: count } = state', 'read `.heard`'],
  ['count += 1', 'do not assign to `count`'],
  ['[1].toSorted()', 'newer than ES2022'],
  ['jupyter.display(1)', 'no `jupyter`'],
  ['%who', 'no % commands'],
])('findTslabProblems reports that %j does not run on the unmodified tslab kernel', (source, problem) => {
  expect(findTslabProblems(source, 'const state = { heard: 1 };')).toEqual([
    expect.stringContaining(problem),
  ]);
});

test("findTslabProblems accepts a shorthand property that names the cell's own variable, parameter or import", () => {
  const source = "import { role } from 'quorumlab';\nconst a = 1;\n(b: number) => ({ a, b, role, c: c });";
  expect(findTslabProblems(source)).toEqual([]);
});

test("findSpoiledGuesses reports a cell that prefills the student's prediction or reveals the answer", () => {
  expect(findSpoiledGuesses("const a = 3; // yours: ms\nguessed(a, 'never', { why: 'So.' })")).toHaveLength(
    3,
  );
  expect(findSpoiledGuesses("const a = null; // yours: ms\nguessed(a, time, { unit: 'ms' })")).toEqual([]);
});

test("evaluateCells() evaluates a notebook's declarations with their dependencies", async () => {
  const { watched, run } = await evaluateCells('00', ['watched', 'run']);
  const { plan } = await evaluateCells('00', ['generals-code']);
  expect(watched.messages).toEqual(run(plan, { seed: 4, trial: 3 }).messages);

  const { createParty } = await evaluateCells('00', ['createParty']);
  const replaced = await evaluateCells('00', ['watched'], { plan: createParty(4) });
  expect(replaced.watched.end.nodes).toHaveLength(4);
  await expect(evaluateCells('00', ['nothing'])).rejects.toThrow(
    'no variable or declaring cell named nothing',
  );
});
