// @module-tag long
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { called, quorumlab, root } from '../run-cli.js';

// Below the package, as notebooks are: a cell finds the package from there. `out/` is git-ignored.
let folder: string;
beforeAll(() => {
  mkdirSync(join(root, 'out'), { recursive: true });
  folder = mkdtempSync(join(root, 'out', 'export-test-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

const PLOTLY = 'application/vnd.plotly.v1+json';

interface FigureMetadata {
  readonly name: string;
  readonly alt: string;
  readonly caption: string;
  readonly rows: readonly object[];
}

const plot = (height: number, meta?: FigureMetadata) => ({
  data: [{ type: 'scatter', x: [0, 1], y: [0, height] }],
  layout: { xaxis: { title: { text: 'time, ms' } }, ...(meta === undefined ? {} : { meta }) },
});

const createMetadata = (name: string): FigureMetadata => ({
  name,
  alt: `A line called ${name}.`,
  caption: 'Made up.',
  rows: [{ x: 1 }],
});

/** A cell that computes the height for `plot(height)`, so that only running it gives the right figure. */
const createPlottingCell = (height: number, meta?: FigureMetadata): string => `
const spec = ${JSON.stringify(plot(0, meta))};
spec.data[0].y[1] = ${height - 1} + 1;
({ [Symbol.for('Jupyter.display')]: () => ({ '${PLOTLY}': spec, 'text/plain': 'a plot' }) })`;

type Cell = string | { readonly source: string; readonly outputs: readonly object[] };

function notebook(name: string, ...cells: Cell[]): string {
  const path = join(folder, name);
  const content = {
    cells: [
      { cell_type: 'markdown', id: 'words', metadata: {}, source: '# A notebook' },
      ...cells.map((cell, i) => ({
        cell_type: 'code',
        id: `cell-${i}`,
        execution_count: null,
        metadata: {},
        outputs: [],
        ...(typeof cell === 'string' ? { source: cell } : cell),
      })),
    ],
    metadata: {
      kernelspec: { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)', language: 'typescript' },
    },
    nbformat: 4,
    nbformat_minor: 5,
  };
  writeFileSync(path, JSON.stringify(content));
  return path;
}

const createCellWithOutput = (height: number, name: string): Cell => ({
  source: '',
  outputs: [
    { output_type: 'display_data', metadata: {}, data: { [PLOTLY]: plot(height, createMetadata(name)) } },
  ],
});

const readHeight = (path: string): unknown =>
  (JSON.parse(readFileSync(path, 'utf8')) as { data: { y: number[] }[] }).data[0]?.y[1];

describe('quorumlab export', () => {
  it('executes a notebook and writes each figure in each format, under its name', async () => {
    const path = notebook(
      'two.ipynb',
      createPlottingCell(3, createMetadata('line')),
      '1 + 1',
      createPlottingCell(4, createMetadata('line')),
      createPlottingCell(5),
    );
    const before = readFileSync(path);
    const to = join(folder, 'figures', 'new');
    const { code, stdout, stderr } = await quorumlab([
      'export',
      path,
      '--to',
      to,
      '--formats',
      'svg, JSON,csv',
    ]);
    expect(code).toBe(0);
    expect(stderr).toBe(
      `two-figure has no tabular data, so ${join(to, 'two-figure.csv')} was not written.\n`,
    );
    const names = ['line', 'line-2', 'two-figure'];
    const files = names
      .flatMap((name) => ['svg', 'json', 'csv'].map((format) => `${name}.${format}`))
      .filter((file) => file !== 'two-figure.csv');
    expect(stdout.trimEnd().split('\n')).toEqual(files.map((file) => join(to, file)));
    expect(readdirSync(to).sort()).toEqual([...files].sort());
    expect(names.map((name) => readHeight(join(to, `${name}.json`)))).toEqual([3, 4, 5]);
    expect(readFileSync(join(to, 'line.svg'), 'utf8')).toContain('time, ms');
    expect(readFileSync(path)).toEqual(before);
  });

  it('writes the other figures and formats if only a browser can draw one, and then fails', async () => {
    const surface = { data: [{ type: 'surface', z: [[1]] }], layout: { meta: createMetadata('hill') } };
    const cell = { source: '', outputs: [{ output_type: 'display_data', data: { [PLOTLY]: surface } }] };
    const path = notebook('surface.ipynb', cell, createCellWithOutput(1, 'line'));
    const to = join(folder, 'surface');
    const { code, stderr } = await called([
      'export',
      path,
      '--no-execute',
      '--to',
      to,
      '--formats',
      'svg,json',
    ]);
    expect(readdirSync(to).sort()).toEqual(['hill.json', 'line.json', 'line.svg']);
    expect(stderr).toMatch(/^Figure 'hill' cannot be rendered without a browser.*\n.*except .*hill\.svg/);
    expect(code).toBe(1);
  });

  it('lays out charts for --width, and passes each format only the options that apply to it', async () => {
    const cell = `import { Figure } from 'quorumlab';
const relayout = (size: { width: number; height: number }) =>
  ({ data: [], layout: { ...size, font: { size: 19 }, annotations: [{ text: 'for ' + size.width }] } });
new Figure({ ...${JSON.stringify(createMetadata('sized'))}, ...relayout({ width: 640, height: 400 }), relayout })`;
    const to = join(folder, 'sized');
    const flags = ['--to', to, '--formats', 'svg,png,csv', '--width', '68mm', '--dpi', '254'];
    expect(await called(['export', notebook('sized.ipynb', cell), ...flags])).toMatchObject({
      code: 0,
      stderr: '',
    });
    expect(readFileSync(join(to, 'sized.png')).readUInt32BE(16)).toBe(680);
    expect(readFileSync(join(to, 'sized.svg'), 'utf8')).toContain(`>for ${(640 * 68) / 85}<`);
  });

  it.each([
    [['--dpi', '300'], '--dpi applies only to png'],
    [['--width', '8cm', '--formats', 'csv'], 'apply to pictures'],
    [['--width', 'wide'], "but is 'wide'"],
  ])('refuses %j before it reads the notebook', async (flags, problem) => {
    expect((await called(['export', 'absent.ipynb', ...flags])).stderr).toContain(problem);
  });

  it("executes a notebook with the notebook's folder as the working directory", async () => {
    writeFileSync(join(folder, 'beside.txt'), '7');
    const reading = `import { readFileSync } from 'node:fs';\nconst height = Number(readFileSync('beside.txt', 'utf8'));`;
    const path = notebook(
      'beside.ipynb',
      reading,
      createPlottingCell(0, createMetadata('beside')).replace('-1 + 1', 'height'),
    );
    const to = join(folder, 'beside');
    expect((await called(['export', path, '--to', to, '--formats', 'json'], '/')).code).toBe(0);
    expect(readHeight(join(to, 'beside.json'))).toBe(7);
  });

  it('reports the failing cell and its error, and saves the figures before it', async () => {
    const path = notebook(
      'failing.ipynb',
      createPlottingCell(0, createMetadata('before')),
      "throw new RangeError('no such round');",
      createPlottingCell(3, createMetadata('after')),
    );
    const to = join(folder, 'shown');
    const { code, stdout, stderr } = await called(['export', path, '--to', to]);
    expect({ code, stdout }).toEqual({ code: 1, stdout: `${join(to, 'before.svg')}\n` });
    expect(stderr).toMatch(
      /^quorumlab: [^\n]*failing\.ipynb: cell 3 \(In \[2\]\) failed: RangeError: no such round\n$/,
    );
    expect(readdirSync(to)).toEqual(['before.svg']);
  });

  it.skipIf(process.platform === 'win32')('stops the kernel on SIGTERM', async () => {
    const writePid = `import { writeFileSync } from 'node:fs';\nwriteFileSync('pid', String(process.pid));`;
    const path = notebook('slow.ipynb', writePid, 'await new Promise((done) => setTimeout(done, 600_000));');
    const file = join(folder, 'pid');
    const { code, stderr } = await quorumlab(['export', path], {
      onStart(child) {
        const poll = setInterval(() => {
          if (!existsSync(file)) return;
          clearInterval(poll);
          child.kill('SIGTERM');
        }, 100);
        child.on('close', () => clearInterval(poll));
      },
    });
    expect({ code, stderr }).toEqual({ code: 143, stderr: 'quorumlab: stopped by SIGTERM.\n' });
    const kernel = Number(readFileSync(file, 'utf8'));
    expect(() => process.kill(kernel, 0)).toThrow(/ESRCH/);
  });

  it('reads a notebook that an editor has saved as UTF-16', async () => {
    const path = notebook('utf-16.ipynb', { source: '', outputs: [] });
    writeFileSync(path, `\ufeff${readFileSync(path, 'utf8')}`, 'utf16le');
    const { code, stderr } = await called(['export', path, '--no-execute']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining('has no figures') });
  });

  it('uses the stored outputs with --no-execute', async () => {
    const path = notebook(
      'kept.ipynb',
      createCellWithOutput(8, 'kept'),
      createCellWithOutput(9, 'kept-2'),
      createCellWithOutput(10, 'kept'),
    );
    const to = join(folder, 'kept');
    const { code } = await called(['export', path, '--to', to, '--formats', 'json', '--no-execute']);
    expect(code).toBe(0);
    const found = ['kept', 'kept-2', 'kept-3'].map((name) => readHeight(join(to, `${name}.json`)));
    expect(found).toEqual([8, 9, 10]);
  });

  it('prints a notice and exits with 0 if the notebook has no figures', async () => {
    const path = notebook('plain.ipynb', '1 + 1');
    const { code, stdout, stderr } = await called(['export', path, '--no-execute']);
    expect({ code, stdout }).toEqual({ code: 0, stdout: '' });
    expect(stderr).toMatch(/^[^\n]*plain\.ipynb has no figures[^\n]*\n$/);
  });

  it('fails with a one-line error if the output folder cannot be created', async () => {
    const path = notebook('blocked.ipynb', createCellWithOutput(1, 'line'));
    const to = join(path, 'below-a-file');
    const { code, stderr } = await called(['export', path, '--to', to, '--no-execute', '--formats', 'json']);
    expect(code).toBe(2);
    expect(stderr).toMatch(/^quorumlab: [^\n]+ cannot be written: [^\n]+\n$/);
  });
});
