/** Tells what a student was given from what the student made. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { fingerprintFileCell, isUneditedDefinitionsCell } from '../../jupyter/cell-fingerprint.js';
import type { FileCell } from '../../jupyter/parse-ipynb.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { compareWithHandouts, WORKBOOK } from '../cells/handout-cells.node.js';
import type { PlacedFile } from '../downloads/find-origins.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { createOwnCellTest } from './student-work.js';

/** A student's notebook, compared with what was handed out to that student. */
export interface HandedOut {
  /** The cells of the present handout. */
  readonly given: readonly FileCell[];
  /** Whether the student added or changed a cell. */
  readonly isOwn: (cell: FileCell) => boolean;
  /** Also true if the student has only deleted or reordered lines. */
  readonly isEdited: (cell: FileCell) => boolean;
  /** Also true of the teacher's earlier wordings. Marks of earlier releases identify their answers by this test. */
  readonly differs: (cell: FileCell) => boolean;
}

/** A release may reword the teacher's texts, so both forms count. */
export const listHandoutCells = ({ released, cells }: Handout): FileCell[] => [
  ...released,
  ...cells.filter(({ isCode, source }) => !isCode && !source.includes('BEGIN SOLUTION')),
];

/**
 * A cell was handed out if it is in the file's handouts, in the release that the copy records, or in an earlier version of
 * the course or the workbook, or if an update wrote it.
 *
 * @param earlier the fingerprints of the course's cells in earlier runs
 */
export function findHandedOut(
  file: Submission,
  cells: readonly FileCell[],
  earlier: ReadonlySet<string>,
): HandedOut {
  const handoutCells = file.handouts.flatMap(listHandoutCells);
  const hasNewLine = createOwnCellTest(handoutCells);
  const { isHandout } = compareWithHandouts(cells, []);
  const inWorkbook = new Set(cells.filter((_, i) => isHandout[i]));
  const { releasedCells = new Map<string, string>() } = file;
  const released = new Set([...releasedCells.values(), ...handoutCells.map(fingerprintFileCell)]);
  // The source of a sheet lacks its title, so only the copy's record shows whether the student typed into it.
  const isEditedTitle = ({ id = '' }: FileCell): boolean => id === 'sheet-title' && releasedCells.has(id);
  const edited = new Set(
    cells.filter((cell) => {
      const fingerprint = fingerprintFileCell(cell);
      const isKnown = inWorkbook.has(cell) || released.has(fingerprint) || earlier.has(fingerprint);
      return !isKnown && !isUneditedDefinitionsCell({ ...cell, cell_type: 'code' });
    }),
  );
  const own = new Set([...edited].filter((cell) => hasNewLine(cell) || isEditedTitle(cell)));
  const isWorkbook = file.handouts.some(({ numberings }) => numberings !== undefined);
  return {
    given: file.handouts.flatMap((handout) => handout.released),
    isOwn: (cell) => own.has(cell),
    isEdited: (cell) => edited.has(cell),
    differs: (cell) => !(isWorkbook && inWorkbook.has(cell)) && hasNewLine(cell),
  };
}

/** The CRC-32 of `notebooks/README.md` in d3982ea, 448cc3d1, 5e66c656, 303dc9c1, 66877d8b, 64177268, b5914b42, d158a301, 2e1f1040, ebcab089, 1492f71f, 83156bf6, 766dd7e3, 3cd7bee9, e9f1177c, 1c8770e7, 8c1652e5, cae8a302 and f9403d18, each with LF and with CRLF. */
const RELEASED_READMES = [
  0x22229945, 0x8a5fa67b, 0xc854175b, 0xb73b0f57, 0x2499322c, 0x112abb26, 0x06e09490, 0xf764278c, 0xbf084628,
  0x55445f1b, 0x176efdc2, 0x0715107e, 0xef333086, 0x7b5173ba, 0x18dfd81a, 0x431ce101, 0xf091fc0a, 0x23f3432e,
  0x169566dd, 0xac57f9af, 0x01ac7dbe, 0x17bb6e33, 0x687061fb, 0x188b0435, 0x05b66d73, 0xae01f1e5, 0x0be1607f,
  0xcee07214, 0x9ef31c21, 0xab07ac41, 0xe861d6bb, 0xb96f1436, 0xaec90433, 0x0f75f1ae,
];

/** Returns a test for unchanged copies of the files that come with the notebooks of the workbook or of a course. */
export function createGivenFileTest(course: string | undefined): (file: PlacedFile) => boolean {
  const entries = [WORKBOOK, ...(course === undefined ? [] : [join(course, 'source')])]
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.ipynb'));
  const byName = groupBy(entries, ({ name }) => name);
  return ({ upload, checksum }) => {
    const known = (byName.get(upload) ?? []).flatMap(({ parentPath, name }) => {
      const text = readFileSync(join(parentPath, name), 'latin1');
      return [text, text.replace(/\r?\n/g, '\r\n')].map((one) => crc32(Buffer.from(one, 'latin1')));
    });
    if (upload === 'README.md') known.push(...RELEASED_READMES);
    return known.length > 0 && known.includes(checksum?.() ?? -1);
  };
}
