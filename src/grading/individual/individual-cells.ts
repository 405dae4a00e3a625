/** The cells in which one recipient's copy of a teacher's notebook differs from the others. */
import type { Task } from '../../assignments/shared/feedback.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { findCheckCalls } from '../cells/find-assignments.js';
import type { IssuedCopy } from './issue-store.node.js';

/** Character references keep a name as text in Markdown. MathJax would still pair dollar signs within one element. */
const escapeText = (text: string): string =>
  text
    .replace(/[\\`*_~$<>&[\]|\r\n]/g, (character) => `&#${character.charCodeAt(0)};`)
    .replaceAll('&#36;', '<span>&#36;</span>');

const createCell = (id: string, source: string): Cell => ({
  cell_type: 'markdown',
  id,
  metadata: { editable: false },
  source,
});

/** The id of the cell that names the recipient of an individual copy. */
export const OWNER_CELL = 'quorumlab-owner';

const createOwnerCell = ({ label }: IssuedCopy): Cell =>
  createCell(
    OWNER_CELL,
    `This copy is for ${escapeText(label)}. Every copy has its own task, so hand in only yours.`,
  );

/** A cell's id has at most 64 characters. */
const createCaseCell = (check: string, { text }: Task): Cell =>
  createCell(`case-${check}`.slice(0, 64), `**Your case:** ${escapeText(text)}`);

export const listIndividualCells = (copy: IssuedCopy): Cell[] => [
  createOwnerCell(copy),
  ...Object.entries(copy.cases ?? {}).map(([check, task]) => createCaseCell(check, task)),
];

/** Names the recipient below the first cell, and states each case above the first cell that calls its check. */
export function addIndividualCells(notebook: Notebook, copy: IssuedCopy): Notebook {
  const waiting = new Map(Object.entries(copy.cases ?? {}));
  const cells = notebook.cells.flatMap((cell) => {
    const calls = cell.cell_type === 'code' ? findCheckCalls(getSource(cell)) : [];
    const stated = calls.flatMap(({ name }) => {
      const task = waiting.get(name);
      waiting.delete(name);
      return task ? [createCaseCell(name, task)] : [];
    });
    return [...stated, cell];
  });
  return { ...notebook, cells: cells.toSpliced(1, 0, createOwnerCell(copy)) };
}
