import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { type FileCell, parseNotebookCells } from '../jupyter/parse-ipynb.js';
import { ArgumentError } from '../util/errors.js';
import { notebooksHere, type SavedNotebook } from './notebooks.node.js';
import { table } from './table.js';

/**
 * The points that you have in all notebooks of this folder, and the assignments that are still to be done. It reads the notebooks
 * as they were last saved.
 *
 * @example
 * show(myPoints());
 */
export function myPoints(): Displayable {
  return { [displaySymbol]: async () => table(pointsIn(await notebooksHere()))[displaySymbol]() };
}

/** One notebook's row. */
type Row = {
  readonly notebook: string;
  readonly points: string;
  readonly 'still to do': string;
};

/** A row for each notebook that has assignments, and one for all of them. */
export function pointsIn(notebooks: readonly SavedNotebook[]): Row[] {
  const all = notebooks.flatMap(({ file, bytes }) => {
    const assignments = assignmentsIn(bytes);
    return assignments.length > 0 ? [{ notebook: file.replace(/\.ipynb$/, ''), assignments }] : [];
  });
  return [...all, { notebook: 'all', assignments: all.flatMap(({ assignments }) => assignments) }].map(
    ({ notebook, assignments }) => {
      const sum = (of: 'earned' | 'possible') => assignments.reduce((so, one) => so + one[of], 0);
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

/** The assignments that a notebook's text sets, such as **4.2 (3 points).**, and what their checks last said. */
function assignmentsIn(bytes: Uint8Array): Assignment[] {
  const cells = cellsIn(bytes);
  const said = cells.map(({ printed }) => printed).join('\n');
  const texts = cells.flatMap(({ isCode, source }) => (isCode ? [] : [source])).join('\n');
  return [...texts.matchAll(/^\*\*(\d+\w?\.\d+) \((\d+) points?\)/gm)].map(([, name = '', possible]) => {
    const score = said.match(
      new RegExp(`\\(assignment ${name.replace('.', '\\.')}, (\\d+) of \\d+ points\\)`),
    );
    return { name, possible: Number(possible), earned: Number(score?.[1] ?? 0) };
  });
}

/** A notebook that is just being written, or is none, has no cells. */
function cellsIn(bytes: Uint8Array): FileCell[] {
  try {
    return parseNotebookCells(bytes);
  } catch (error) {
    if (error instanceof ArgumentError) return [];
    throw error;
  }
}
