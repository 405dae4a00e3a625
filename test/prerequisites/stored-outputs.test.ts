/** The stamps in notebook files: those of a new copy, of an updated one, and of the stored format. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hideGuessResults } from '../../src/grading/cells/hide-guess-results.js';
import { type Cell, getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { createPlanner } from '../../src/prerequisites/planner.js';
import { listOutdatedCells, stampOutputs } from '../../src/prerequisites/stored-outputs.js';
import { planUpdate, type Update } from '../../src/updates/plan-update.js';
import { stampRelease } from '../../src/updates/release-stamp.js';
import { folder, notebooks } from '../notebooks/load-notebooks.js';
import { code, createNotebook, text, update } from '../updates/sample-notebooks.js';

const createCopy = async (release: Notebook): Promise<Notebook> =>
  ((await planUpdate({ release, copy: undefined, loadHistory: async () => [] })) as Update).notebook;

const listStamps = (cell: Cell): string[] =>
  JSON.stringify(cell.outputs ?? []).match(/(?<="quorumlab_stamp":")[^"]+/g) ?? [];

const edit = (notebook: Notebook, change: (source: string) => string): Notebook => ({
  ...notebook,
  cells: notebook.cells.map((cell) => ({ ...cell, source: change(getSource(cell)) })),
});

test.each(notebooks.map(({ file }) => file))(
  'no output of %s is out of date in a new copy, with added comments, or after Run All',
  async (file) => {
    const copy = await createCopy(hideGuessResults(JSON.parse(readFileSync(join(folder, file), 'utf8'))));
    expect(listOutdatedCells(edit(copy, (source) => `// A note\n${source} // and another`))).toEqual([]);

    const cells = copy.cells.filter(({ cell_type }) => cell_type === 'code');
    const page = cells.map((cell) => ({ id: cell.id!, source: getSource(cell), stamps: listStamps(cell) }));
    expect(page.map(({ stamps }) => stamps.length > 0)).toEqual(
      cells.map(({ outputs }) => outputs!.length > 0),
    );
    const planner = createPlanner();
    expect(planner.findOutdated!(page)).toEqual([]);
    // The second time, the kernel has all the values of the first.
    for (const _ of ['in a new kernel', 'again']) {
      const run = page.map((cell, index) => {
        const plan = planner.plan(page.slice(0, index + 1))!;
        plan.record();
        return { ...cell, stamps: [plan.stamp!] };
      });
      expect(planner.findOutdated!(run)).toEqual([]);
    }
  },
);

describe('an update', () => {
  const printing = (id: string, source: string, printed: string): Cell => ({
    ...code(id, source),
    outputs: [{ output_type: 'stream', name: 'stdout', text: printed }],
  });
  const createRelease = (size: number, factor: number): Notebook =>
    createNotebook(
      text('title', '# Sizes'),
      code('size', `const size = ${size};`),
      printing('kept', 'console.log(size);', `${size}\n`),
      printing('corrected', `console.log(${factor} * size);`, `${factor * size}\n`),
    );

  test('labels a kept output whose lines the release has changed, and not one that it replaces', async () => {
    const updated = await update(await createCopy(createRelease(3, 2)), createRelease(5, 4));
    expect(listOutdatedCells(updated)).toEqual([3]);
  });

  test("labels a new output of the release if the student's own line is behind it", async () => {
    const copy = edit(await createCopy(createRelease(3, 2)), (source) => source.replace('= 3', '= 7'));
    expect(listOutdatedCells(await update(copy, createRelease(3, 4)))).toEqual([3, 4]);
  });

  test('leaves the outputs of a copy of 1.8.0 as they are, and unjudged', async () => {
    const copy = stampRelease(createRelease(3, 2));
    const updated = await update(copy, createRelease(5, 4));
    expect(updated.cells[2]).toEqual(copy.cells[2]);
    expect(listOutdatedCells(updated)).toEqual([]);
  });

  test("keeps the stamps of a teacher's own run, so that an output which was out of date stays so", async () => {
    const release = edit(stampOutputs(createRelease(3, 2)), (source) => source.replace('2 *', '4 *'));
    expect(listOutdatedCells(await createCopy(release))).toEqual([4]);
  });
});

test('an error gets no stamp', () => {
  const failed = { ...code('a', 'fail();'), outputs: [{ output_type: 'error', ename: 'Error' }] };
  expect(stampOutputs(createNotebook(failed)).cells).toEqual([failed]);
});

test('malformed cells and stamps are not judged', () => {
  const stamped = (quorumlab_stamp: unknown) => ({
    ...code('a', '1'),
    outputs: [null, { metadata: { quorumlab_stamp } }],
  });
  const cells = [
    null,
    'text',
    { cell_type: 'code', source: 1, outputs: {} },
    stamped(1),
    stamped(['1.a']),
    stamped('1.a'),
  ];
  expect(listOutdatedCells({ cells })).toEqual([6]);
});

describe('the stamps of the first edition', () => {
  // If this fails, the change would label outputs in students' notebooks. Undo it, or raise EDITION and store a further sample.
  const stored: Notebook = JSON.parse(readFileSync(join(import.meta.dirname, 'stamps-1.ipynb'), 'utf8'));
  const stamped = stored.cells.flatMap((cell, index) => (listStamps(cell).length > 0 ? index + 1 : []));

  test('still match their notebook', () => {
    expect(stamped.length).toBeGreaterThan(40);
    expect(listOutdatedCells(stored)).toEqual([]);
  });

  test('are still judged', () => {
    expect(listOutdatedCells(edit(stored, (source) => `${source}\nconsole.log('more');`))).toEqual(stamped);
  });
});
