/** The command line with the encodings, file names and missing libraries of Windows. */
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../support/temp-folder.js';
import { called } from './run-cli.js';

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

test('grade does not write its results over a roster whose name differs only in case', async () => {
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

test('update does not write its copies over a release whose name differs only in case', async () => {
  const folder = folderWith({ 'labs/lab.ipynb': formatNotebook('') });
  ignoreCase(folder, 'labs', 'Labs');
  const result = await called(['update', 'labs', '--to', 'Labs'], folder);
  expect(result.stderr).toContain("would overwrite or lie inside 'labs'");
});
