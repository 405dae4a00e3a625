import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Cell, getSource } from '../../src/jupyter/notebook.js';
import { updateFolder } from '../../src/updates/update-folder.node.js';
import { readPackedFile } from '../support/releases.js';
import { folderWith } from '../support/temp-folder.js';

test('a copy that an earlier release (5e66c656) updated from an edited download takes a correction, and keeps both answers', async () => {
  const folder = folderWith(readPackedFile('5e66c656', 'student-copy.json.gz'));
  expect(await updateFolder(join(folder, 'corrected'), join(folder, 'work'), {}, () => {})).toBe(0);
  const cells: Cell[] = JSON.parse(readFileSync(join(folder, 'work', 'hw.ipynb'), 'utf8')).cells;
  expect(Object.fromEntries(cells.map((cell) => [cell.id, getSource(cell)]))).toMatchObject({
    q1: expect.stringContaining('Return twice the number n.'),
    a1: expect.stringContaining('return n + n'),
    a2: expect.stringContaining('Typed into the download.'),
  });
});
