import { type Cell, getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { planUpdate, type UpdateRequest } from '../../src/updates/plan-update.js';
import { readPackedFile } from '../support/releases.js';

export const code = (id: string, source: string): Cell =>
  ({ cell_type: 'code', id, metadata: {}, source, outputs: [], execution_count: null }) as Cell;
export const text = (id: string, source: string): Cell => ({
  cell_type: 'markdown',
  id,
  metadata: {},
  source,
});
export const createNotebook = (...cells: Cell[]): Notebook =>
  ({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells }) as Notebook;

/** Returns the student's copy after an update. */
export async function update(
  copy: Notebook | string,
  release: Notebook,
  rest: Partial<UpdateRequest> = {},
): Promise<Notebook> {
  const saved = typeof copy === 'string' ? copy : JSON.stringify(copy);
  const plan = await planUpdate({
    release,
    copy: saved,
    allowOlder: true,
    loadHistory: async () => [],
    ...rest,
  });
  return 'notebook' in plan ? plan.notebook : JSON.parse(saved);
}

/** The notebooks of an earlier release, by name. */
export const readOldNotebooks = (commit = 'd3982ea'): Record<string, Notebook> =>
  readPackedFile(commit, 'notebooks.json.gz');

export const OLD_ANSWER = '(1 - loss) ** messages';

/** Notebook 04 of d3982ea, with assignment 4.1 answered. */
export function answerOldNotebook(): Notebook {
  const notebook = readOldNotebooks()['04-two-generals.ipynb']!;
  const cells = notebook.cells.map((cell) =>
    cell.id === 'assignment-1' ? { ...cell, source: getSource(cell).replace('todo()', OLD_ANSWER) } : cell,
  );
  return { ...notebook, cells };
}
