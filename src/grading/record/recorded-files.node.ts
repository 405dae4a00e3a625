/*
 * A course records each file that a grade rests on, with the results of its answers. Once the file is gone, the record stands
 * in for it, so that marks, rosters and deadlines apply as they do to any other file.
 *
 * - A file with other answers to the same notebook replaces the one whose path it has taken. If it is another notebook, as when
 *   each week's file is hw.ipynb, both count.
 * - The same contents at a new path are a moved file, unless they came in another upload or with another timestamp.txt.
 * - A PDF, photo or damaged file that is gone no longer counts once a new version of its notebook is in its folder.
 * - A file that was never graded, because `--notebook` named another, has no record.
 */
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import type { Origin } from '../downloads/find-origins.js';
import { type Attempt, type FileResult, type GradebookRow, listSources } from '../gradebook/gradebook.js';
import type { AnswerVersion, ShownCell } from '../gradebook/review.js';
import type { Student } from '../roster/identify-students.node.js';
import {
  type FileHistory,
  findTimestamp,
  getChecksum,
  listWork,
  type Submission,
  type SubmittedFile,
} from '../submissions/find-submissions.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { isSimilarName } from '../text/student-names.js';

export interface RecordedFile
  extends FileHistory,
    Omit<SubmittedFile, 'read' | 'checksum' | 'releasedCells' | 'recorded' | 'origin'> {
  readonly origin: Origin;
  /** Identifies the contents. */
  readonly hash: string;
  /** Each name under which it has been graded, unless it is a group's. */
  readonly owners: readonly string[];
  /** Without figures. Absent unless it is a notebook. */
  readonly attempts?: readonly Attempt[] | undefined;
  readonly isGone?: true;
}

/** The submitted files, together with the recorded ones that are gone. */
export interface RecalledFiles {
  readonly files: readonly SubmittedFile[];
  /** The record of each present file that has one, by its present path. */
  readonly origins: ReadonlyMap<string, RecordedFile>;
  /** The records of the files whose path a new version has taken. They are kept until that has been graded. */
  readonly replaced: readonly RecordedFile[];
}

const getPath = ({ parts }: Pick<SubmittedFile, 'parts'>): string => parts.join('/');

/** Adds the recorded files that are gone. A file is not gone if it has moved, or a new version has taken its path. */
export function recallFiles(
  found: readonly SubmittedFile[],
  recorded: readonly RecordedFile[],
): RecalledFiles {
  const present = found.filter(({ kind, origin }) => origin && kind !== 'clutter' && kind !== 'timestamp');
  const origins = matchRecords(present, found, recorded);
  const matched = new Set(origins.values());
  const byPath = groupBy(found, getPath);
  const byLabel = groupBy(present, ({ origin }) => origin?.label);
  const missing = recorded.filter((one) => !matched.has(one));
  const listNotebooksBeside = ({ origin }: RecordedFile): SubmittedFile[] =>
    (byLabel.get(origin.label) ?? []).filter(({ kind }) => kind === 'notebook');
  // Students give each week's files the same names. Only the notebooks beside a photo tell its week.
  const isReplacedBy = (old: RecordedFile, file: SubmittedFile): boolean => {
    const notebooks = old.kind === 'notebook' ? [file] : listNotebooksBeside(old);
    return (
      !origins.has(file.path) && (notebooks.length === 0 || notebooks.some((one) => isSameNotebook(old, one)))
    );
  };
  const isReplaced = (old: RecordedFile): boolean =>
    byPath.get(getPath(old))?.some((file) => isReplacedBy(old, file)) === true;
  // A teacher removes a PDF or a damaged file once the notebook itself has arrived.
  const isSuperseded = (old: RecordedFile): boolean =>
    old.kind !== 'notebook' &&
    listNotebooksBeside(old).some((file) => !origins.has(file.path) && isSameNotebook(old, file));
  const gone = missing.filter((old) => !isReplaced(old) && !isSuperseded(old));
  const batch = fingerprint(recorded.map(({ hash }) => hash));
  const sharing = groupBy(gone, getPath);
  const recalled = gone.map((old) => {
    const same = sharing.get(getPath(old)) ?? [];
    return restoreFile(
      old,
      batch,
      byPath.has(getPath(old)) || same.length > 1 ? labelPath(old, same) : old.path,
    );
  });
  const timestamps = groupBy(
    recalled.flatMap(restoreTimestamp).filter(({ path }) => !byPath.has(path)),
    getPath,
  );
  return {
    replaced: missing.filter(isReplaced),
    files: [...recalled, ...[...timestamps.values()].flatMap((same) => same.slice(-1)), ...found],
    origins: new Map([...origins, ...recalled.map((file) => [file.path, file.recorded] as const)]),
  };
}

/** An update may have moved all of a notebook's assignments, so its name counts too. */
const isSameNotebook = (old: RecordedFile, file: SubmittedFile): boolean =>
  old.assignments.some(({ id }) => hasAssignment(file, id)) ||
  old.notebooks.some((name) => name === file.stamp || name === file.editions[0]?.notebook);

/** Pairs files with their records one to one, because two students may hand in identical files. */
function matchRecords(
  present: readonly SubmittedFile[],
  all: readonly SubmittedFile[],
  recorded: readonly RecordedFile[],
): Map<string, RecordedFile> {
  const byHash = groupBy(recorded, ({ hash }) => hash);
  const pairs = new Map<string, RecordedFile>();
  const taken = new Set<RecordedFile | SubmittedFile>();
  const tests: ((file: SubmittedFile, old: RecordedFile) => boolean)[] = [
    (file, old) => getPath(file) === getPath(old),
    (file, old) => isSimilarName(file.origin?.name ?? '', old.origin.name),
    (file, old) => !isAnotherUpload(file, old),
  ];
  /** The same contents may come again with a later week's work, and must not replace the earlier time. */
  function isAnotherUpload(file: SubmittedFile, { origin, timestamp }: RecordedFile): boolean {
    if (file.origin?.platform && origin.platform) return file.origin.id !== origin.id;
    const text = findTimestamp(file, all)?.text;
    return text !== undefined && timestamp !== undefined && text !== timestamp.text;
  }
  for (const test of tests)
    for (const file of present) {
      const old = byHash
        .get(getChecksum(file))
        ?.find((one) => !taken.has(file) && !taken.has(one) && test(file, one));
      if (old === undefined) continue;
      taken.add(file);
      if (getPath(file) !== getPath(old) && isAnotherUpload(file, old)) continue;
      taken.add(old);
      pairs.set(file.path, old);
    }
  // Files that have changed places are no new uploads, whatever their folders' ids and times say.
  const strays = present.flatMap((file) => {
    const old = taken.has(file) ? undefined : byHash.get(getChecksum(file))?.find((one) => !taken.has(one));
    if (old === undefined) return [];
    taken.add(old);
    return { file, old };
  });
  const entered = new Set(strays.map(({ file }) => file.origin?.label));
  for (const { file, old } of strays) if (entered.has(old.origin.label)) pairs.set(file.path, old);
  return pairs;
}

/** Tells a record from the other files that have had its path, because grades refer to a file by its path. */
function labelPath(old: RecordedFile, all: readonly RecordedFile[]): string {
  const label = old.notebooks.join(', ');
  const version = all.filter(({ notebooks }) => notebooks.join(', ') === label).indexOf(old) + 1;
  return `${getPath(old)} (${label}${version > 1 ? `, version ${version}` : ''})`;
}

/** @param batch distinguishes its download from a later one with the same name */
function restoreFile(
  old: RecordedFile,
  batch: string,
  path: string,
): SubmittedFile & { readonly recorded: RecordedFile } {
  const { hash, notebooks, owners, attempts, timestamp, upgrade, isGone, ...file } = old;
  const { download } = old.origin;
  const origin = { ...old.origin, download: isGone || download === '' ? download : `${download} ${batch}` };
  // The mark of a photo or PDF is tied to its CRC.
  const checksum = (): number | undefined => (/^\d+$/.test(hash) ? Number(hash) : undefined);
  return { ...file, origin, path, checksum, sha256: hash, recorded: { ...old, origin, isGone: true } };
}

function restoreTimestamp(file: SubmittedFile): SubmittedFile[] {
  const timestamp = file.recorded?.timestamp;
  if (timestamp === undefined) return [];
  const clues = { stamp: undefined, assignments: [], editions: [], upload: 'timestamp.txt' };
  return [{ ...file, ...clues, ...timestamp, path: getPath(timestamp), kind: 'timestamp' }];
}

const GONE: ShownCell = {
  isCode: false,
  source: '**This file is no longer among the submissions.** Its text was recorded, but not its figures.',
  outputs: [],
  attachments: {},
};

/** Returns the results of a file that is gone. */
export function recallAttempts({ path }: Submission, origins: RecalledFiles['origins']): Attempt[] {
  const restore = (version: AnswerVersion): AnswerVersion => ({
    ...version,
    file: path,
    cells: version.cells.length === 0 ? [] : [...version.cells, GONE],
  });
  return (origins.get(path)?.attempts ?? []).map((attempt) => mapVersions(attempt, restore));
}

function mapVersions(
  { review, ...attempt }: Attempt,
  map: (version: AnswerVersion) => AnswerVersion,
): Attempt {
  if (review === undefined) return attempt;
  const { versions, unplaced } = review;
  return {
    ...attempt,
    review: { ...review, versions: versions.map(map), ...(unplaced && { unplaced: unplaced.map(map) }) },
  };
}

/** Lists the files to record. A notebook that this run has not graded keeps its earlier record. */
export function recordFiles(
  students: readonly Student<Submission>[],
  { origins, replaced }: Omit<RecalledFiles, 'files'>,
  results: ReadonlyMap<Submission, FileResult>,
  grades: readonly GradebookRow[],
): RecordedFile[] {
  const sources = groupBy(
    grades.flatMap((grade) => (grade.id === '' ? [] : listSources(grade).map((path) => ({ path, grade })))),
    ({ path }) => path,
  );
  const entries = students.flatMap(({ name, uploads }) =>
    uploads.flatMap((upload) =>
      listWork([upload]).flatMap((file): [Submission, RecordedFile][] => {
        const old = origins.get(file.path);
        const owners = distinct([...(old?.owners ?? []), ...(upload.group === undefined ? [name] : [])]);
        if (file.recorded && old) return [[file, { ...old, owners }]];
        const own = (sources.get(file.path) ?? []).map(({ grade }) => grade);
        const result = results.get(file);
        const isGraded = typeof result === 'object' && file.handouts.length > 0;
        if (!isGraded && own.length === 0 && old === undefined) return [];
        const { read, checksum, releasedCells, handouts, sha256, ...fields } = file;
        const stamp = findTimestamp(file, upload.files);
        const entry: RecordedFile = {
          ...fields,
          origin: file.origin as Origin,
          hash: getChecksum(file),
          owners,
          notebooks: distinct([
            ...(old?.notebooks ?? []),
            ...handouts.map((one) => one.name),
            ...own.map((one) => one.notebook),
          ]),
          // Any other file has those for which it stood in.
          assignments:
            file.kind === 'notebook'
              ? file.assignments
              : distinctAssignments([...(old?.assignments ?? []), ...own]),
          attempts: isGraded ? result.map((attempt) => recordAttempt(attempt, own, old)) : old?.attempts,
          timestamp: stamp && { parts: stamp.parts, text: stamp.text ?? '' },
          ...(!isGraded && old?.upgrade && { upgrade: old.upgrade }),
        };
        return [[file, entry]];
      }),
    ),
  );
  // The members of a group share their files.
  const files = [...new Map(entries).values()];
  const paths = new Set(files.flatMap(({ path, isGone }) => (isGone ? [] : path)));
  return [...replaced.filter((old) => !paths.has(getPath(old))), ...files];
}

const distinctAssignments = (all: SubmittedFile['assignments']): SubmittedFile['assignments'] => [
  ...new Map(all.map(({ id, assignment, of }) => [id, { id, assignment, of }])).values(),
];

/** @param grades those that rest on the attempt's file */
function recordAttempt(
  { html: _, ...attempt }: Attempt,
  grades: readonly GradebookRow[],
  old: RecordedFile | undefined,
): Attempt {
  const grade = grades.find(({ id }) => id === attempt.id);
  // A final grade that this version would judge differently must outlast its file too, also if its notebook was not chosen.
  const earlier = old?.attempts?.find(({ id, verdict }) => id === attempt.id && verdict === 'kept');
  if (grade === undefined && earlier !== undefined) return earlier;
  const kept = grade?.verdict === 'kept' && {
    verdict: grade.verdict,
    points: grade.pointsBeforePenalty ?? grade.points,
    message: grade.message,
  };
  const { review, ...rest } = mapVersions({ ...attempt, ...kept }, (version) => ({
    ...version,
    cells: version.cells.map((cell) => ({ ...cell, outputs: [], attachments: {} })),
    definitions: [],
    ownCells: [],
  }));
  return { ...rest, ...(review && { review: { ...review, question: [] } }) };
}
