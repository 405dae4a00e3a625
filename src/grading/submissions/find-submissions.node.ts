import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { upgradeId } from '../../assignments/editions/editions.js';
import { fingerprintFileCell } from '../../jupyter/cell-fingerprint.js';
import { parseNotebook, toRecord } from '../../jupyter/parse-ipynb.js';
import { getReleasedCells, readStamp } from '../../jupyter/stamp-format.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { decodeLeniently } from '../../util/text/decode-text.js';
import { type CourseChecks, listAssignments, readNumbers } from '../cells/find-assignments.js';
import { compareWithHandouts } from '../cells/handout-cells.node.js';
import { listNotebookAssignments } from '../cells/notebook-files.node.js';
import { isNotebookName, isZipName, stripExtension } from '../downloads/file-names.js';
import { findOrigins, type PlacedFile } from '../downloads/find-origins.js';
import { describeFailure, listFiles, NOT_A_NOTEBOOK } from '../downloads/list-files.node.js';
import { LOADS_CHECKS } from '../grader/grade-notebook.node.js';
import { findByName, type Roster } from '../roster/roster.node.js';
import type { Handout } from './handouts.node.js';
import type { NotebookClues } from './identify-notebook.js';

/** A file among the submissions, after a first look at its contents. */
export interface SubmittedFile extends PlacedFile, NotebookClues {
  /** The path below the folder of submissions, with forward slashes. */
  readonly path: string;
  /** `unreadable` is a file that may hold work which the grader cannot get at. */
  readonly kind: 'notebook' | 'unreadable' | 'timestamp' | 'other' | 'clutter';
  /** The hash of a notebook's bytes. */
  readonly sha256?: string;
  /** The text of a `timestamp.txt`. */
  readonly text?: string;
  /** Whether the notebook loads a course's own assignments or points, or was released with any that the grader lacks. */
  readonly needsCourse?: boolean;
  /** The fingerprints of the cells that the notebook was handed out with, by id, if it records them. */
  readonly releasedCells?: ReadonlyMap<string, string>;
  /** The ids of the assignments with points that the notebook was released with, if a course has recorded them. */
  readonly releasedIds?: readonly string[] | undefined;
  /** Whether the notebook is empty, or mostly a copy of one that was handed out, so that it is no attachment to another. */
  readonly standsAlone?: boolean;
  /** Whether every cell of the notebook is as it was handed out. */
  readonly isUntouched?: boolean;
  /** Set if the file is gone, and its record stands in for it. */
  readonly recorded?: FileHistory;
}

/** What earlier runs have made of a file. */
export interface FileHistory {
  /** The notebooks that it counted for. */
  readonly notebooks: readonly string[];
  /** The `timestamp.txt` that applied to it. */
  readonly timestamp?: { readonly parts: readonly string[]; readonly text: string } | undefined;
  /** Set if the record of a release up to 3.0.0 had only its grades. `time` is the submission time, if that record has it. */
  readonly upgrade?: { readonly time?: string | undefined };
}

/** A file whose notebook has been identified. */
export interface Submission extends SubmittedFile {
  /** The handouts of which it is a copy, the best match first. */
  readonly handouts: readonly Handout[];
}

export interface SubmissionOptions {
  readonly course: CourseChecks;
  readonly roster: Roster | undefined;
  /** The grader's own results, in case they are among the submissions. */
  readonly exclude: readonly string[];
  /** Whether a file is an unchanged copy of one that came with the notebooks. */
  readonly isGiven: (file: PlacedFile) => boolean;
}

/**
 * Lists every file in a folder or zip file of submissions, with whose it is and what it contains.
 *
 * @throws ArgumentError if the folder cannot be read
 */
export async function findSubmissions(
  folder: string,
  { course, roster, exclude, isGiven }: SubmissionOptions,
): Promise<SubmittedFile[]> {
  const isOnRoster = (name: string): boolean => roster !== undefined && findByName(roster, name).length > 0;
  const archive = isZipName(folder) ? stripExtension(basename(folder)) : undefined;
  const files: SubmittedFile[] = [];
  for (const file of findOrigins(await listFiles(folder, exclude), isOnRoster, archive)) {
    const unknown = { path: file.parts.join('/'), stamp: undefined, assignments: [], editions: [] };
    files.push({ ...file, ...unknown, ...(isGiven(file) ? GIVEN : await inspectFile(file, course)) });
  }
  return files;
}

const GIVEN = { kind: 'clutter', problem: 'It was handed out, and is unchanged.' } as const;

const MAX_TIMESTAMP_BYTES = 1_000;

async function inspectFile(
  { read, problem, isClutter, upload, parts }: PlacedFile,
  course: CourseChecks,
): Promise<Partial<SubmittedFile> & Pick<SubmittedFile, 'kind'>> {
  // `course new` writes this file.
  if (isClutter || parts.join('/') === 'README.md') return { kind: 'clutter' };
  if (read === undefined) return { kind: problem === NOT_A_NOTEBOOK ? 'other' : 'unreadable' };
  try {
    const bytes = await read();
    if (upload.toLowerCase() === 'timestamp.txt') {
      const text = decodeLeniently(bytes.subarray(0, MAX_TIMESTAMP_BYTES));
      return { kind: 'timestamp', text: text.trim() };
    }
    const { cells, metadata } = parseNotebook(bytes);
    const { notebook: stamp, assignments: released } = toRecord(metadata.quorumlab);
    const releasedCells = getReleasedCells(readStamp({ metadata }));
    const filled = cells.filter(({ source }) => source.trim() !== '');
    const { isHandout } = compareWithHandouts(filled, []);
    const given = filled.filter(({ id = '' }, i) => isHandout[i] || releasedCells.has(id));
    const releasedPoints = Array.isArray(released)
      ? released
          .map(toRecord)
          .map(({ id, assignment, of }) => ({ id: upgradeId(String(id ?? assignment)), of }))
      : undefined;
    const known = listAssignments(course);
    const isKnown = ({ id, of }: { id: string; of: unknown }): boolean =>
      known.some((one) => one.id === id && one.of === of);
    return {
      kind: 'notebook',
      sha256: createHash('sha256').update(bytes).digest('hex'),
      stamp: typeof stamp === 'string' && stamp !== '' ? stamp : undefined,
      assignments: listNotebookAssignments(cells, course),
      editions: readNumbers(cells, course).editions,
      releasedCells,
      releasedIds: releasedPoints?.map(({ id }) => id),
      standsAlone: filled.length === 0 || 3 * given.length > 2 * Math.max(filled.length, releasedCells.size),
      isUntouched: filled.every(
        (cell, i) => isHandout[i] || releasedCells.get(cell.id ?? '') === fingerprintFileCell(cell),
      ),
      needsCourse:
        cells.some(({ source }) => LOADS_CHECKS.test(source)) || releasedPoints?.every(isKnown) === false,
    };
  } catch (error) {
    if (!(error instanceof ArgumentError)) return { kind: 'unreadable', problem: describeFailure(error) };
    return isNotebookName(upload)
      ? { kind: 'unreadable', problem: error.message }
      : { kind: 'other', problem: NOT_A_NOTEBOOK };
  }
}

/** Lists the files of these uploads that may hold work. */
export const listWork = (uploads: readonly { readonly files: readonly Submission[] }[]): Submission[] =>
  uploads.flatMap(({ files }) => files).filter(({ kind }) => kind !== 'clutter' && kind !== 'timestamp');

/** A student could give a late notebook the CRC of an earlier one, so that serves only for files that are not read. */
export const getChecksum = (file: SubmittedFile): string =>
  file.sha256 ?? String(file.checksum?.() ?? file.upload);

/**
 * Finds the `timestamp.txt` of a notebook. nbgrader writes it at the top of a submission, so the outermost one wins over
 * any that the student put deeper. One directly in the student's folder applies to notebooks that have no other.
 *
 * @param own the files of the same student
 */
export function findTimestamp(
  notebook: SubmittedFile,
  own: readonly SubmittedFile[],
): SubmittedFile | undefined {
  const above = own
    .filter(
      ({ kind, parts, origin }) =>
        kind === 'timestamp' &&
        origin?.label === notebook.origin?.label &&
        parts.slice(0, -1).every((part, i) => part === notebook.parts[i]),
    )
    .sort((a, b) => a.parts.length - b.parts.length);
  return above.find(({ parts, level }) => parts.length > level + 2) ?? above.at(-1);
}
