// @module-tag long
import { readFileSync, symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { liveBundle } from '../../../src/figures/core/to-plotly.js';
import { Figure } from '../../../src/figures/figure/figure.js';
import { folderWith } from '../../support/temp-folder.js';
import { called, quorumlab, root } from '../run-cli.js';

const createNotebook = (cells: object[], metadata = {}): string =>
  JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata, cells });
const code = (source: string, ...outputs: object[]) => ({
  cell_type: 'code',
  metadata: {},
  execution_count: null,
  source,
  outputs,
});
const read = (folder: string, name: string): string => readFileSync(join(folder, name), 'utf8');

it('report exports notebook 04 as PDF, Word and HTML, with every figure', async () => {
  const folder = folderWith({});
  const path = 'notebooks/04-two-generals.ipynb';
  for (const out of ['r.pdf', 'r.docx', 'r.html']) {
    const ended = await called(['report', join(root, path), '--out', out, '--paper', 'Letter'], folder);
    expect(ended).toEqual({ code: 0, stdout: `${out}\n`, stderr: '' });
  }
  const figures = read(root, path).match(/"image\/svg\+xml":/g)!.length;
  expect(read(folder, 'r.html').match(/<figcaption>/g)).toHaveLength(figures);
  expect(read(folder, 'r.html')).not.toMatch(/<script|Hint 1/);
  const word = strFromU8(unzipSync(readFileSync(join(folder, 'r.docx')))['word/document.xml']!);
  expect(word.match(/"Caption"/g)).toHaveLength(figures);
  expect(word).toContain('w:w="12240" w:h="15840"');
  const pdf = read(folder, 'r.pdf');
  expect(pdf).toMatch(/\/MediaBox\s*\[0 0 612 792\]/);
  expect(pdf.match(/\/S\s*\/Figure/g)).toHaveLength(figures);
  expect(pdf).not.toMatch(/\/Subtype\s*\/Image/);
});

it("--title, --author and --date take precedence over the notebook's metadata", async () => {
  const folder = folderWith({
    'a.ipynb': createNotebook([], { title: 'Lab', authors: [{ name: 'Ada' }, 'Alan'], date: 'May' }),
  });
  expect(await quorumlab(['report', 'a.ipynb', '--out', 'a.html'], { cwd: folder })).toEqual({
    code: 0,
    stdout: 'a.html\n',
    stderr: '',
  });
  expect(read(folder, 'a.html')).toContain('<h1>Lab</h1><p>Ada, Alan</p><p>May</p>');
  await called(
    ['report', 'a.ipynb', '--out', 'a.html', '--title', '<T>', '--author', 'Bo', '--date', ''],
    folder,
  );
  expect(read(folder, 'a.html')).toContain('<h1>&lt;T&gt;</h1><p>Bo</p></header>');
});

it('runs the notebook with --execute, and keeps the earlier report if a cell fails', async () => {
  const folder = folderWith({
    'good.ipynb': createNotebook([code('console.log(1111 * 1111)')]),
    'bad.ipynb': createNotebook([code('throw new Error("boom")')]),
  });
  const run = (name: string) => called(['report', name, '--execute', '--no-code', '--out', 'r.html'], folder);
  expect((await run('good.ipynb')).code).toBe(0);
  expect(await run('bad.ipynb')).toMatchObject({ code: 1, stderr: expect.stringMatching(/cell 1.*boom/) });
  expect(read(folder, 'r.html')).toContain('1234321');
  expect(read(folder, 'r.html')).not.toContain('console');
});

it('report renders a plot that was saved as Plotly JSON without an image', async () => {
  const plot = {
    data: [{ x: [1, 2], y: [3, 4] }],
    layout: { meta: { name: 'a', alt: 'A line', caption: 'Mine.', rows: [] } },
  };
  const folder = folderWith({
    'a.ipynb': createNotebook([
      code('', { output_type: 'display_data', data: { 'application/vnd.plotly.v1+json': plot } }),
    ]),
  });
  expect((await called(['report', 'a.ipynb', '--out', 'a.html'], folder)).stderr).toBe('');
  expect(read(folder, 'a.html')).toMatch(/image\/svg\+xml.*Mine\./);
});

it("report numbers a student's own plots, gives them their captions, and goes on after one that needs a browser", async () => {
  const plot = (type: string) =>
    code('', {
      output_type: 'display_data',
      data: liveBundle(new Figure({ data: [{ type, z: [[1, 2]] }] })),
    });
  const caption = { cell_type: 'markdown', metadata: {}, source: 'Figure 1: Success by loss.' };
  const folder = folderWith({
    'a.ipynb': createNotebook([plot('surface'), plot('heatmap'), caption, plot('heatmap')]),
  });
  const { code: exitCode, stderr } = await called(['report', 'a.ipynb', '--out', 'a.html'], folder);
  expect({ exitCode, stderr }).toEqual({
    exitCode: 0,
    stderr: expect.stringMatching(/cell 1.*no stored picture/i),
  });
  const captions = read(folder, 'a.html').match(/<figcaption>.*?<\/figcaption>/gs) ?? [];
  expect(captions.map((one) => one.replace(/<[^>]*>/g, ''))).toEqual([
    expect.stringMatching(/^Figure 1\W+Success by loss\.$/),
    expect.stringMatching(/^Figure 2\b/),
  ]);
});

it('report embeds a linked file only if it is an image inside a permitted folder', async () => {
  const svg = '<svg width="9" height="9"></svg>';
  const source = '![](ok.svg) ![](text.png) ![](../outside.svg) ![](link.svg) ![](missing.png)';
  const folder = folderWith({
    'work/a.ipynb': createNotebook([{ cell_type: 'markdown', source }]),
    'images/ok.svg': svg,
    'images/text.png': 'private',
    'outside.svg': svg,
  });
  symlinkSync(join(folder, 'outside.svg'), join(folder, 'images/link.svg'));
  const { stderr } = await called(
    ['report', 'a.ipynb', '--out', 'a.html', '--resource-path', '../images'],
    join(folder, 'work'),
  );
  expect(stderr).toMatch(/not a PNG.*\n.*is outside.*\n.*is outside.*\n.*no such file/);
  expect(read(folder, 'work/a.html').match(/<img/g)).toHaveLength(1);
});

it("report does not embed a classmate's image, although it is in the working directory", async () => {
  const svg = '<svg width="9" height="9"></svg>';
  const folder = folderWith({
    'ada/a.ipynb': createNotebook([
      { cell_type: 'markdown', source: '![](out/own.svg) ![](../bob/proof.svg)' },
    ]),
    'ada/out/own.svg': svg,
    'bob/proof.svg': svg,
  });
  const { stderr } = await called(['report', 'ada/a.ipynb', '--out', 'a.html'], folder);
  expect(stderr).toMatch(/bob\/proof\.svg.*is outside the folder 'ada'/);
  expect(read(folder, 'a.html').match(/<img/g)).toHaveLength(1);
});

it.each([
  ['a.ipynb --out a.odt', '.pdf, .docx or .html'],
  ['a.ipynb --paper a5', 'a4 or letter'],
  ['a.ipynb --handout a.ipynb', '--answers'],
  ['a.ipynb --resource-path nowhere', 'must be a folder'],
  ['broken.ipynb --out a.pdf', 'not JSON'],
])('report refuses the arguments "%s" and leaves an existing report unchanged', async (line, reason) => {
  const folder = folderWith({ 'a.ipynb': createNotebook([]), 'broken.ipynb': '{', 'a.pdf': 'earlier' });
  expect(await called(['report', ...line.split(' ')], folder)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(reason),
  });
  expect(read(folder, 'a.pdf')).toBe('earlier');
});

it('report refuses a notebook over 100 MB before parsing it', async () => {
  const folder = folderWith({ 'a.ipynb': '' });
  truncateSync(join(folder, 'a.ipynb'), 101e6);
  const { code, stderr } = await called(['report', 'a.ipynb'], folder);
  expect(code).not.toBe(0);
  expect(stderr).toMatch(/101 MB, and the limit is 100 MB\. Clear/);
});
