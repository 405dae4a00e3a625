/** The command line with the encodings, file names and missing libraries of Windows. */
// @module-tag long
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../support/temp-folder.js';
import { called, quorumlab } from './run-cli.js';

const formatNotebook = (source: string): string =>
  JSON.stringify({
    cells: [{ cell_type: 'code', id: 'cell', source, outputs: [], metadata: {}, execution_count: null }],
    metadata: {},
    nbformat: 4,
    nbformat_minor: 5,
  });

test('report --execute runs a notebook that was saved as UTF-16 with a byte order mark', async () => {
  const folder = folderWith({});
  const notebook = formatNotebook("console.log('Zoë'.toUpperCase());");
  writeFileSync(join(folder, 'lab.ipynb'), `\ufeff${notebook}`, 'utf16le');
  const result = await called(['report', 'lab.ipynb', '--execute', '--out', 'lab.html'], folder);
  expect(result).toMatchObject({ code: 0, stderr: '' });
  expect(readFileSync(join(folder, 'lab.html'), 'utf8')).toContain('ZOË');
});

/** Makes `alias` name the same file as `name`, as it already does where names ignore case. */
function ignoreCase(folder: string, name: string, alias: string): void {
  if (!existsSync(join(folder, alias))) symlinkSync(name, join(folder, alias));
}

test('grade refuses to overwrite the roster through an output name that differs only in case', async () => {
  const roster = 'name\nada\n';
  const folder = folderWith({ 'class.csv': roster, 'submitted/ada/lab.ipynb': formatNotebook('') });
  ignoreCase(folder, 'class.csv', 'Class.csv');
  const result = await called(
    ['grade', 'submitted', '--students', 'class.csv', '--out', 'Class.csv'],
    folder,
  );
  expect(result.stderr).toContain("would overwrite 'class.csv'");
  expect(readFileSync(join(folder, 'class.csv'), 'utf8')).toBe(roster);
});

test('update refuses to overwrite its source folder through a target name that differs only in case', async () => {
  const folder = folderWith({ 'labs/lab.ipynb': formatNotebook('') });
  ignoreCase(folder, 'labs', 'Labs');
  const result = await called(['update', 'labs', '--to', 'Labs'], folder);
  expect(result.stderr).toContain("would overwrite or lie inside 'labs'");
});

/** Runs a command in which no renderer's addon loads, and which takes the system for Windows once one has failed. */
function runWithoutRuntime(folder: string, args: readonly string[]) {
  const preload = join(folder, 'no-runtime.cjs');
  writeFileSync(
    preload,
    `const { dlopen } = process;
    process.dlopen = (module, path, ...rest) => {
      if (!/typst|resvg/.test(path)) return dlopen(module, path, ...rest);
      Object.defineProperty(process, 'platform', { value: 'win32' });
      throw new Error('The specified module could not be found.');
    };`,
  );
  return quorumlab(args, { cwd: folder, env: { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` } });
}

test('without the Visual C++ runtime, a PDF report fails with installation advice, and a Word report succeeds', async () => {
  const folder = folderWith({ 'lab.ipynb': formatNotebook('') });
  const pdf = await runWithoutRuntime(folder, ['report', 'lab.ipynb']);
  expect(pdf.code).toBe(1);
  expect(pdf.stderr).toMatch(/^quorumlab: The PDF renderer .* Visual C\+\+ Redistributable .*\n$/);
  expect((await runWithoutRuntime(folder, ['report', 'lab.ipynb', '--out', 'lab.docx'])).code).toBe(0);
});

test.each(['pdf', 'png'])(
  'export saves the SVG and then reports that the %s addon did not load',
  async (format) => {
    const folder = folderWith({});
    await called(
      ['sweep', 'two-generals', '--loss', '0,0.5', '--trials', '10', '--workers', '1', '--out', 'a.csv'],
      folder,
    );
    const result = await runWithoutRuntime(folder, ['export', 'a.csv', '--formats', `svg,${format}`]);
    expect(result.stdout).toMatch(/\.svg\n$/);
    expect(result.stderr).toMatch(
      /^quorumlab: The P.. renderer .* could not be loaded\. .* install again .*\n$/,
    );
  },
);
