import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createStudentCopy, type Notebook } from '../../../src/grading/cells/student-copy.js';
import { createReport } from '../../src/report/index.js';
import { asText } from '../../src/report/parse-notebook.js';
import { SVG } from './notebooks.js';

const folder = join(import.meta.dirname, '../../../notebooks');

/** A student's copy folds the captions that follow a guess, and has outputs only once it has been run. */
function runStudentCopy(notebook: Notebook): Notebook {
  const originals = new Map(notebook.cells.map((cell) => [cell.id, cell]));
  const cells = createStudentCopy(notebook).cells.map((cell) =>
    cell.cell_type === 'code' ? { ...originals.get(cell.id), source: cell.source } : cell,
  );
  return { ...notebook, cells } as Notebook;
}

describe.each(readdirSync(folder).filter((name) => name.endsWith('.ipynb')))('%s', (name) => {
  const text = readFileSync(join(folder, name), 'utf8');
  const read = (): Notebook => JSON.parse(text);
  // The pictures take most of the time, and the copy has the same ones.
  const readWithoutPictures = (): Notebook =>
    JSON.parse(text, (key, value) => (key === 'image/svg+xml' ? SVG : value));

  it.each([
    ['the original', read],
    ['a student copy', () => runStudentCopy(readWithoutPictures())],
  ])('a report of %s has no warning, and gives each caption to a figure', async (_, open) => {
    const { content, warnings } = await createReport(open(), { format: 'html' });
    expect(warnings).toEqual([]);
    const written = read().cells.flatMap(
      ({ source }) => asText(source).match(/(?<=^\*\*)Figure \w+(\.\d+)?/gm) ?? [],
    );
    expect(String(content).match(/(?<=<figcaption><strong>)Figure \w+(\.\d+)?/g)).toEqual(written);
  });
});
