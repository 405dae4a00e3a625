/** Runs the cells of the students' copies, each in a new kernel. QUORUMLAB_TEST_CELLS=all selects every cell of every notebook. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Client } from '../../kernel/test/support/kernel-client.js';
import { getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { called } from '../cli/run-cli.js';
import { runsReleaseTier } from '../support/release-tier.js';
import { notebooks, root } from './load-notebooks.js';

const CI_CHAPTER = '01-snapshots.ipynb';
const WHOLE_CHAPTER = '09a-three-generals.ipynb';
const CORE = /^0\d?a?-/;
/** The cells that read the moves of a game. */
const NEEDS_GAME = /\bgame\.script\b/;

const isTask = (id: string, source: string): boolean =>
  id.startsWith('experiment') || /\bcheck\.|\.save\(/.test(source);

function isSelected(file: string, id: string, source: string): boolean {
  if (process.env.QUORUMLAB_TEST_CELLS === 'all') return true;
  if (!runsReleaseTier) return file === CI_CHAPTER && isTask(id, source);
  return file === WHOLE_CHAPTER || (CORE.test(file) && isTask(id, source));
}

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-alone-'));
const work = join(folder, 'work');
beforeAll(async () => {
  mkdirSync(join(folder, 'notebooks'));
  for (const { file } of chapters) cpSync(join(root, 'notebooks', file), join(folder, 'notebooks', file));
  cpSync(join(root, 'data'), join(folder, 'data'), { recursive: true });
  expect((await called(['update', 'notebooks', '--to', 'work'], folder)).code).toBe(0);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function withKernel<Result>(use: (kernel: Client) => Promise<Result>): Promise<Result> {
  // On a busy machine, threads only add their start-up, and they never change a result.
  const kernel = await Client.start({ cwd: work, env: runsReleaseTier ? {} : { CPU_LIMIT: '1' } });
  try {
    return await use(kernel);
  } finally {
    await kernel.close();
  }
}

/** Returns a cell's outputs after their updates, which arrive in any order. It omits the note and the random ids of widgets. */
async function runCell(kernel: Client, source: string, cells?: readonly object[]): Promise<string[]> {
  const { outputs } = await kernel.runWithMetadata({ cells }, source);
  const shown = outputs.filter(
    ({ type, content }) => !type.startsWith('comm_') && !content.metadata?.quorumlab?.transient,
  );
  // An update has the id of its display, and so takes that one's place.
  const latest = new Map(shown.map(({ content }, i) => [content.transient?.display_id ?? i, content]));
  return [...latest.values()]
    .map((content) => JSON.stringify(content.data ?? content))
    .map((text) => text.replace(/"model_id":"[^"]*"/, ''));
}

const chapters = notebooks
  .map(({ file, cells }) => ({
    file,
    ids: cells
      .filter(({ cell_type, id, source }) => cell_type === 'code' && isSelected(file, id, source))
      .map(({ id }) => id),
  }))
  .filter(({ ids }) => ids.length > 0);

describe.each(chapters)('in $file', ({ file, ids }) => {
  let page: { id: string | undefined; source: string }[];
  const inOrder: string[][] = [];

  beforeAll(async () => {
    const { cells }: Notebook = JSON.parse(readFileSync(join(work, file), 'utf8'));
    page = cells
      .filter(({ cell_type }) => cell_type === 'code')
      .map((cell) => ({ id: cell.id, source: getSource(cell) }));
    await withKernel(async (kernel) => {
      for (const { source } of page) inOrder.push(await runCell(kernel, source));
    });
  });

  test.each(ids)('the cell %s, run alone, gives the outputs of Run All or asks for its game', async (id) => {
    const index = page.findIndex((cell) => cell.id === id);
    const { source } = page[index]!;
    const alone = await withKernel((kernel) => runCell(kernel, source, page.slice(0, index + 1)));
    expect(alone).toEqual(
      NEEDS_GAME.test(source) ? [expect.stringContaining('creates a game')] : inOrder[index],
    );
  });
});
