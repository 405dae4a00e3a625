import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import type { CourseChecks } from './find-assignments.js';

export const CHECKS_CELL = 'quorumlab-checks';

/**
 * Adds or replaces the cell that loads the checks. They are a string, so that the notebook's compiler does not type-check them.
 *
 * @param code identifies an individual copy
 */
export function addChecksCell(notebook: Notebook, visible: CourseChecks, code?: string): Notebook {
  if (visible.program === '' && Object.keys(visible.points).length === 0) return notebook;
  // A hint may quote the call of a check, which must not count as an answer.
  const literal = JSON.stringify(visible).replaceAll(/\bcheck(?=\s*\.)/g, '\\u0063heck');
  const cell = {
    cell_type: 'code',
    id: CHECKS_CELL,
    metadata: { deletable: false, editable: false, jupyter: { source_hidden: true } },
    source: [
      "// Run this cell first: it loads your course's checks and points.",
      ...(code === undefined ? [] : [`// Copy ${code}`]),
      "import * as quorumlab from 'quorumlab';",
      `quorumlab.loadChecks(quorumlab, ${literal});`,
    ].join('\n'),
    outputs: [],
    execution_count: null,
  };
  const first = notebook.cells.findIndex(({ cell_type }) => cell_type === 'code');
  const present = notebook.cells[first] as Cell;
  const isReplaced = present.id === CHECKS_CELL || getSource(present).trim() === '';
  return { ...notebook, cells: notebook.cells.toSpliced(first, isReplaced ? 1 : 0, cell) };
}
