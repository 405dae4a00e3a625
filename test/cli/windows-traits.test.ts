/** The command line with the encodings, file names and missing libraries of Windows. */
import { readFileSync, writeFileSync } from 'node:fs';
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
