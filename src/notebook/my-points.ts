import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { type FileCell, parseNotebookCells } from '../jupyter/parse-ipynb.js';
import { ArgumentError } from '../util/errors.js';
import { readSavedNotebooks, type SavedNotebook } from './saved-notebooks.node.js';
import { type TableRow, table } from './table.js';

/**
 * Shows your points in all notebooks of the current folder, and the assignments that remain. It reads the notebooks as
 * they were last saved.
 *
 * @example
 * show(myPoints());
 */
export function myPoints(): Displayable {
  return { [displaySymbol]: async () => table(tallyPoints(await readSavedNotebooks()))[displaySymbol]() };
}

/** Returns one row per notebook that has assignments, and a row with the total. */
export function tallyPoints(notebooks: readonly SavedNotebook[]): TableRow[] {
  const all = notebooks.flatMap(({ file, bytes }) => {
    const assignments = findAssignments(bytes);
    return assignments.length > 0 ? [{ notebook: file.replace(/\.ipynb$/, ''), assignments }] : [];
  });
  return [...all, { notebook: 'all', assignments: all.flatMap(({ assignments }) => assignments) }].map(
    ({ notebook, assignments }) => {
      const sum = (of: 'earned' | 'possible') => assignments.reduce((total, one) => total + one[of], 0);
      const open = assignments.filter(({ earned, possible }) => earned < possible);
      return {
        notebook,
        points: `${sum('earned')} of ${sum('possible')}`,
        'still to do': notebook === 'all' ? `${open.length}` : open.map(({ name }) => name).join(', '),
      };
    },
  );
}

interface Assignment {
  readonly name: string;
  readonly possible: number;
  readonly earned: number;
}

/** Finds the assignments in a notebook's text, such as **4.2 (3 points).**, and their last saved scores. */
function findAssignments(bytes: Uint8Array): Assignment[] {
  const cells = readCells(bytes);
  const outputs = cells.map(({ printed }) => printed).join('\n');
  const texts = cells.flatMap(({ isCode, source }) => (isCode ? [] : [source])).join('\n');
  return [...texts.matchAll(/^\*\*(\d+\w?\.\d+) \((\d+) points?\)/gm)].map(([, name = '', possible]) => {
    const score = outputs.match(
      new RegExp(`\\(assignment ${name.replace('.', '\\.')}, (\\d+) of \\d+ points?\\)`),
    );
    return { name, possible: Number(possible), earned: Number(score?.[1] ?? 0) };
  });
}

/** A file that is invalid or partly written counts as having no cells. */
function readCells(bytes: Uint8Array): FileCell[] {
  try {
    return parseNotebookCells(bytes);
  } catch (error) {
    if (error instanceof ArgumentError) return [];
    throw error;
  }
}
