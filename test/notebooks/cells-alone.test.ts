/**
 * Runs the cells of the students' copies, each in a new kernel. The committed outputs stand for those of Run All, which
 * outputs.test.ts checks. QUORUMLAB_TEST_CELLS=all selects every cell of every notebook.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Client } from '../../kernel/test/support/kernel-client.js';
import { getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { called } from '../cli/run-cli.js';
import { runsReleaseTier } from '../support/release-tier.js';
import { EMBEDDED_ASSETS, notebooks, type Output, root } from './load-notebooks.js';

const CI_CHAPTER = '01-snapshots.ipynb';
const WHOLE_CHAPTER = '09a-three-generals.ipynb';
const CORE = /^0\d?a?-/;
/** The cells that read the moves of a game. */
const NEEDS_GAME = /\bgame\.script\b/;
const WIDGET = 'application/vnd.jupyter.widget-view+json';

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

/** Runs the last of the cells in a new kernel. Returns its outputs after their updates, without the note. */
async function runAlone(cells: readonly { source: string }[]): Promise<Output[]> {
  // On a busy machine, threads only add their start-up. The release tier checks that they change no result.
  const kernel = await Client.start({ cwd: work, env: runsReleaseTier ? {} : { CPU_LIMIT: '1' } });
  const { outputs } = await kernel
    .runWithMetadata({ cells }, cells.at(-1)!.source)
    .finally(() => kernel.close());
  const shown = outputs.filter(
    ({ type, content }) => !type.startsWith('comm_') && !content.metadata?.quorumlab?.transient,
  );
  // An update has the id of its display, and so takes that one's place.
  return [...new Map(shown.map(({ content }, i) => [content.transient?.display_id ?? i, content])).values()];
}

/** Omits what differs between runs and platforms: widgets' ids, embedded scripts, the last bits of numbers, and ended progress bars. */
function normalizeOutputs(outputs: readonly Output[]): unknown[] {
  const texts = outputs.map(({ data, ...rest }) =>
    JSON.stringify(data ?? { ...rest, output_type: undefined }, (key, value) => {
      if (typeof value === 'number') return Number(value.toPrecision(12));
      if (typeof value === 'string') return value.replaceAll(EMBEDDED_ASSETS, '');
      return key === WIDGET ? undefined : value;
    }),
  );
  return texts.filter((text) => !['{"text/plain":""}', '{}'].includes(text)).map((text) => JSON.parse(text));
}

const chapters = notebooks
  .map(({ file, cells }) => ({
    file,
    selected: cells.filter(
      ({ cell_type, id, source }) => cell_type === 'code' && isSelected(file, id, source),
    ),
  }))
  .filter(({ selected }) => selected.length > 0);

describe.each(chapters)('in $file', ({ file, selected }) => {
  test.each(selected)(
    'the cell $id, run alone, gives the outputs of Run All or asks for its game',
    async (committed) => {
      const { cells }: Notebook = JSON.parse(readFileSync(join(work, file), 'utf8'));
      const page = cells
        .slice(0, cells.findIndex(({ id }) => id === committed.id) + 1)
        .filter(({ cell_type }) => cell_type === 'code')
        .map((cell) => ({ id: cell.id, source: getSource(cell) }));
      const alone = await runAlone(page);
      if (NEEDS_GAME.test(committed.source))
        expect(alone.map((output) => JSON.stringify(output))).toEqual([
          expect.stringContaining('creates a game'),
        ]);
      else expect(normalizeOutputs(alone)).toEqual(normalizeOutputs(committed.outputs));
    },
  );
});
