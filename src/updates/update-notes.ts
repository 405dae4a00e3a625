/**
 * The text cells that tell a student what an update could not merge. They quote the other version, so that it is neither
 * run, graded nor counted as an assignment.
 */

import { fingerprintCell, isNoteId } from '../jupyter/cell-fingerprint.js';
import { type Cell, getSource } from '../jupyter/notebook.js';

export const NOTE_MARK = '⚠ Update';

export const isNote = (cell: Cell): boolean => getSource(cell).startsWith(`**${NOTE_MARK}:**`);

const DEFINITIONS = '// Added by an update: definitions that the next cell needs.';

export const isDefinitionsCell = (cell: Cell): boolean => getSource(cell).startsWith(DEFINITIONS);

export function createDefinitionsCell(statements: string): Cell {
  const source = `${DEFINITIONS}\n${statements}`;
  const cell = { cell_type: 'code', metadata: {}, source, outputs: [], execution_count: null };
  return { ...cell, id: `definitions-${fingerprintCell(cell)}` };
}

function createNote(text: string, fields: Partial<Cell> = {}): Cell {
  const note = { cell_type: 'markdown', metadata: {}, source: `**${NOTE_MARK}:** ${text}`, ...fields };
  return { ...note, id: `note-${fingerprintCell(note)}` };
}

/** Gives a repeated note an id that still tells the grader that it is not the student's text. Other cells are returned as they are. */
export function numberNote(cell: Cell, taken: ReadonlySet<string>): Cell {
  let { id } = cell;
  if (id === undefined || !taken.has(id)) return cell;
  const fingerprint = fingerprintCell(cell);
  if (!isNoteId(id, fingerprint)) return cell;
  for (let count = 2; taken.has(id); count += 1) id = `note-${fingerprint}-${count}`;
  return { ...cell, id };
}

function createQuotingNote(text: string, cell: Cell, metadata: object = {}): Cell {
  const source = getSource(cell);
  const longest = (source.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2);
  const fence = '`'.repeat(longest + 1);
  const block = cell.cell_type === 'markdown' ? source : `${fence}ts\n${source}\n${fence}`;
  const { attachments } = cell;
  return createNote(`${text} Copy what you need, then delete this note.\n\n${block.replace(/^/gm, '> ')}`, {
    metadata,
    ...(attachments && { attachments }),
  });
}

export const createConflictNote = (released: Cell): Cell =>
  createQuotingNote('your version of the cell above was kept. The new version is below.', released, {
    quorumlab_conflict: released.id,
  });

export const createQuestionNote = (question: Cell): Cell =>
  createQuotingNote(
    'the question has changed, so check that your answer above still fits it. The earlier question is below.',
    question,
  );

/** Returns the id of the cell that a conflict note is about, unless the student has written in the note. */
export function getConflictId(cell: Cell): string | undefined {
  const id = (cell.metadata as { quorumlab_conflict?: string } | undefined)?.quorumlab_conflict;
  return id !== undefined && isNoteId(cell.id, fingerprintCell(cell)) ? id : undefined;
}

const RETIRED_POINTS =
  "It counts if your course's own notebook still has the assignment, or if you already have a mark or a final grade for it.";

export const createRemovalNote = (): Cell =>
  createNote(
    `the new version no longer has the cell above. It was kept because you edited it. If it answers an assignment, keep it. ${RETIRED_POINTS} Delete any other such cell if you do not need it, or if it fails.`,
  );

export const createRetiredCheckNote = (): Cell =>
  createNote(`the new version no longer has the check above. Keep it with your answer. ${RETIRED_POINTS}`);

/** Copies have these notes in the words of earlier releases too. Their ids show that they are unedited. */
export const isRemovalNote = (cell: Cell): boolean =>
  [createRemovalNote(), createRetiredCheckNote()].some((note) => getSource(cell) === getSource(note)) ||
  (getSource(cell).startsWith(`**${NOTE_MARK}:** the new version no longer has`) &&
    isNoteId(cell.id, fingerprintCell(cell)));

/**
 * What a student's cell was in the last release that had it. A later update needs this to find its place again. The cell stores it in
 * `metadata.quorumlab_removed`.
 */
export interface Removal {
  readonly baseId: string;
  /** The fingerprints with which the cell was released. */
  readonly originals: readonly string[];
}

export function readRemoval({ metadata }: Cell): Removal | undefined {
  const { baseId, originals } =
    (metadata as { quorumlab_removed?: Partial<Removal> } | undefined)?.quorumlab_removed ?? {};
  return typeof baseId === 'string' && Array.isArray(originals) ? { baseId, originals } : undefined;
}

/** Records a removal in a cell's metadata, or clears it. */
export function writeRemoval(cell: Cell, removal: Removal | undefined): Cell {
  const { quorumlab_removed: _, ...metadata } = (cell.metadata ?? {}) as Record<string, unknown>;
  return { ...cell, metadata: { ...metadata, ...(removal && { quorumlab_removed: removal }) } };
}

export const createMoveNote = (notebook: string): Cell =>
  createNote(
    `some of your work has moved to [${notebook}](${encodeURI(notebook)}), with its part of this notebook.`,
  );

export const createAlternativeNote = (other: Cell): Cell =>
  createQuotingNote('you have two versions of the cell above. The other one is below.', other);

export const createRestoreNote = (): Cell =>
  createNote(
    'the last save of this file was interrupted, so the one before it has been restored, with any later edits that could be read. Check your latest answers. Both files are in the folder `backups`.',
  );

export const createRepairNote = (): Cell =>
  createNote(
    'this file was damaged, and has been rebuilt from the cells that could be read. Check your answers. The damaged file is in the folder `backups`.',
  );
