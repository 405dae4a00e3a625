import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createRelease } from '../../../src/grading/release/create-release.node.js';
import { verifyRelease } from '../../../src/grading/release/verify-release.node.js';
import { type Cell, getSource } from '../../../src/jupyter/notebook.js';

async function listWarnings(cells: readonly Cell[]): Promise<string[]> {
  const release = await createRelease(join(tmpdir(), 'sheet.ipynb'), { cells });
  return verifyRelease('sheet.ipynb', release!, { grade: async () => [] });
}

const lab: Cell[] = JSON.parse(
  readFileSync(new URL('../../../notebooks/lab-1-paxos.ipynb', import.meta.url), 'utf8'),
).cells;

test('the release of lab 1, whose checks are not in the cells of their stubs, gives no warning', async () => {
  expect(await listWarnings(lab)).toEqual([]);
});

test('a release warns of exactly the assignments whose shared stub has been filled in', async () => {
  const cells = lab.map((cell) =>
    cell.id === 'my-store' ? { ...cell, source: getSource(cell).replaceAll('todo()', '[]') } : cell,
  );
  expect(await listWarnings(cells)).toEqual([
    expect.stringContaining('no todo() in L1.1, L1.2, L1.3, L1.4, so'),
  ]);
});

test.each([
  ['redeclares the stub', ['const mine = () => todo();', 'const mine = () => 1;', 'check.plan(mine);']],
  ['uses another stub', ['const other = () => todo();', 'const mine = () => other();\ncheck.plan(mine);']],
  ['is written in the call', ['const other = () => todo();', 'check.plan(() => other() + 1);']],
])('a release warns of an answer that %s', async (_, sources) => {
  const cells = sources.map((source) => ({ cell_type: 'code', source }));
  expect(await listWarnings(cells)).toEqual([expect.stringContaining('no todo()')]);
});
