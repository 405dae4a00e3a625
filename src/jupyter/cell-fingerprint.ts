import { sha256 } from '@noble/hashes/sha2.js';
import type { Cell, IdentifiedCell } from './notebook.js';
import type { FileCell } from './parse-ipynb.js';

/** Returns 48 bits of SHA-256, in characters that are valid in a cell id. */
export const hashText = (text: string): string =>
  btoa(String.fromCharCode(...sha256(new TextEncoder().encode(text)).slice(0, 6)))
    .replaceAll('+', '-')
    .replaceAll('/', '_');

/** Identifies a cell's type and text. Ignores what editors change: line endings, Unicode form, trailing whitespace. */
const fingerprintText = (type: string, text: string): string =>
  hashText(`${type}\n${text.replaceAll('\r\n', '\n').normalize().trimEnd()}`);

export const fingerprintCell = (cell: Cell): string =>
  fingerprintText(cell.cell_type, [cell.source].flat().join(''));

export const fingerprintFileCell = ({ isCode, source }: FileCell): string =>
  fingerprintText(isCode ? 'code' : 'markdown', source);

const isValidId = (id: unknown): id is string => typeof id === 'string' && /^[\w-]{1,64}$/.test(id);

/** Gives each cell whose id is missing, invalid or `taken` a new one that depends only on its content. */
export function assignIds(cells: readonly Cell[], taken = new Set<string>()): IdentifiedCell[] {
  return cells.map((cell) => {
    let { id } = cell;
    for (let count = 1; !isValidId(id) || taken.has(id); count += 1)
      id = `cell-${fingerprintCell(cell)}-${count}`;
    taken.add(id);
    return { ...cell, id };
  });
}

/** Whether {@link assignIds} made up an id. It numbers cells with the same text by their position. */
export const isGeneratedId = (id = ''): boolean => /^cell-[\w-]{8}-\d+$/.test(id);

/** A note's id holds the fingerprint that it was written with, followed by a number if several have the same text. */
export const isNoteId = (id: string | undefined, fingerprint: string): boolean =>
  `${id}-`.startsWith(`note-${fingerprint}-`);

/** Whether a cell is a note as `quorumlab update` wrote it. A student may have typed an answer into any other. */
export const isUneditedNote = ({ id, isCode, source }: FileCell): boolean =>
  !isCode && id?.startsWith('note-') === true && isNoteId(id, fingerprintText('markdown', source));

/** Whether a cell holds definitions as `quorumlab update` wrote them. */
export const isUneditedDefinitionsCell = (cell: Cell): boolean =>
  cell.id === `definitions-${fingerprintCell(cell)}`;
