/** A report labels the outputs that are out of date, and warns of them. */
// @module-tag long
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { Client } from '../../../kernel/test/support/kernel-client.js';
import type { Cell } from '../../../src/jupyter/notebook.js';
import { stampOutputs } from '../../../src/prerequisites/stored-outputs.js';
import { readPackedFile } from '../../support/releases.js';
import { folderWith } from '../../support/temp-folder.js';
import { code, createNotebook, text } from '../../updates/sample-notebooks.js';
import { called, root } from '../run-cli.js';

/** Exports lab.ipynb, and returns the report's text, its number of labels, and the cells that the warnings name. */
async function report(folder: string, out = 'lab.html', ...flags: string[]) {
  const { code, stderr } = await called(['report', 'lab.ipynb', '--out', out, ...flags], folder);
  expect(code).toBe(0);
  const bytes = readFileSync(join(folder, out));
  const content = out.endsWith('.docx') ? strFromU8(unzipSync(bytes)['word/document.xml']!) : `${bytes}`;
  const warned = (stderr.match(/(?<=cell )\d+(?= .*: its output is out of date)/g) ?? []).map(Number);
  return { content, labels: content.match(/Out of date/g)?.length ?? 0, warned };
}

test('the figure that a student has not drawn again after changing a constant is out of date', async () => {
  const folder = folderWith({});
  const cells = [
    "import { compare, floodSet, lossCurve, show } from 'quorumlab';\nconst ROUNDS = 2;",
    'const rows = compare(floodSet, { nodes: 3, rounds: ROUNDS, loss: [0, 0.3, 0.6] }, { trials: 100 });',
    'show(lossCurve(rows));',
    "show(lossCurve(rows, { outcomes: 'unsafe' }));",
  ].map((source, id) => code(`c${id}`, source));
  async function spendEvening(...indexes: number[]): Promise<void> {
    const kernel = await Client.start(folder);
    try {
      for (const index of indexes) {
        const cell = cells[index]!;
        const sent = await kernel.runWithMetadata({ cells: cells.slice(0, index + 1) }, `${cell.source}`);
        const outputs = sent.outputs
          .filter(({ content }) => content.data && !content.metadata.quorumlab?.transient)
          .map(({ content: { data, metadata } }) => ({ output_type: 'display_data', data, metadata }));
        cells[index] = { ...cell, outputs, execution_count: 1 };
      }
    } finally {
      await kernel.close();
    }
    writeFileSync(join(folder, 'lab.ipynb'), JSON.stringify(createNotebook(...cells)));
  }

  await spendEvening(0, 1, 2, 3);
  expect(await report(folder)).toMatchObject({ labels: 0, warned: [] });
  cells[0] = { ...cells[0]!, source: `${cells[0]!.source}`.replace('= 2', '= 1') };
  await spendEvening(0, 3);
  for (const out of ['lab.html', 'lab.docx'])
    expect(await report(folder, out)).toMatchObject({ labels: 1, warned: [3] });
});

test("the figures that came with a student's copy are out of date once their protocol is edited", async () => {
  const folder = folderWith({});
  const path = join(folder, 'lab.ipynb');
  await called(['update', join(root, 'notebooks', '03-fault-tolerance.ipynb'), '--to', path], folder);
  expect(await report(folder)).toMatchObject({ labels: 0, warned: [] });

  const edited = readFileSync(path, 'utf8').replace('= sendCopies(2)', '= sendCopies(3)');
  writeFileSync(path, edited);
  const { labels, warned } = await report(folder);
  const cells: Cell[] = JSON.parse(edited).cells;
  const first = cells.findIndex(({ source }) => `${source}`.includes('= sendCopies(3)')) + 1;
  expect(warned.length).toBeGreaterThan(0);
  expect(Math.min(...warned)).toBeGreaterThanOrEqual(first);
  expect(labels).toBe(warned.length);
  expect(warned.length).toBeLessThan(cells.slice(first - 1).filter(({ outputs }) => outputs?.length).length);
});

test('the outputs stamped by 1.9.0 are up to date until a line behind them changes', async () => {
  const stored = readPackedFile<string>('766dd7e3', 'stamped-notebook.json.gz')['lab.ipynb']!;
  const reportOn = (content: string) => report(folderWith({ 'lab.ipynb': content }));
  expect(await reportOn(stored)).toMatchObject({ labels: 0, warned: [] });
  expect(await reportOn(stored.replace('NODES = 5', 'NODES = 7'))).toMatchObject({ warned: [2, 4] });
  expect(await reportOn(stored.replace('VOTES = 3', 'VOTES = 2'))).toMatchObject({ warned: [2, 5] });
});

const PRINTED = { output_type: 'stream', name: 'stdout', text: 'three\n' };
const SAVED = { output_type: 'execute_result', data: { 'text/plain': "'a.svg'" }, metadata: {} };
const PICTURE = {
  output_type: 'display_data',
  data: { 'image/svg+xml': '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>' },
  metadata: {},
};

/** A notebook in which a constant has changed since `cell` made its outputs. */
function writeOutdated(cell: Partial<Cell>, ...below: Cell[]): string {
  const { cells } = stampOutputs(
    createNotebook(code('size', 'const size = 3;'), { ...code('use', 'draw(size).save();'), ...cell }),
  );
  const changed = { ...code('size', 'const size = 4;'), execution_count: 1 };
  return folderWith({ 'lab.ipynb': JSON.stringify(createNotebook(changed, cells[1]!, ...below)) });
}

test.each([[[]], [['--no-code']]])(
  'the label stands above printed text, with the flags %j',
  async (flags) => {
    const { content } = await report(writeOutdated({ outputs: [PRINTED] }), 'lab.html', ...flags);
    expect(content).toMatch(/Out of date.*three/s);
    expect(content.slice(content.indexOf('Out of date'))).not.toContain('draw');
  },
);

test.each<[string, Partial<Cell>]>([
  ['has the tag remove-output', { outputs: [PICTURE], metadata: { tags: ['remove-output'] } }],
  ['has the tag remove-stdout', { outputs: [PRINTED], metadata: { tags: ['remove-stdout'] } }],
  ['is collapsed', { outputs: [PICTURE], metadata: { jupyter: { outputs_hidden: true } } }],
  ['is the path of a saved file', { outputs: [SAVED] }],
])('an output that is left out because it %s gets no label', async (_, cell) => {
  const folder = writeOutdated(cell, text('caption', 'Figure 1. Sizes.'));
  expect(await report(folder)).toMatchObject({ labels: 0, warned: [] });
});

test.each([
  ['Figure 1 shows it.', 1],
  ['It grows.', 0],
])("the answer '%s' has %i labels from the handout's figure", async (answer, labels) => {
  const caption = text('caption', '**Figure 1.** Sizes.');
  const folder = writeOutdated({ outputs: [PICTURE] }, caption, text('mine', answer));
  const handout = createNotebook(code('size', 'const size = 3;'), code('use', 'draw(size).save();'), caption);
  writeFileSync(join(folder, 'handout.ipynb'), JSON.stringify(handout));
  const found = await report(folder, 'lab.html', '--answers', '--handout', 'handout.ipynb');
  expect([found.labels, found.warned.length]).toEqual([labels, labels]);
});

test('the display that carries the stamp of printed text leaves no trace in a report', async () => {
  const notebook = createNotebook({ ...code('a', "console.log('three');"), outputs: [PRINTED] });
  const [plain, stamped] = [notebook, stampOutputs(notebook)].map((one) =>
    folderWith({ 'lab.ipynb': JSON.stringify(one) }),
  );
  expect(await report(stamped!)).toEqual(await report(plain!));
});
