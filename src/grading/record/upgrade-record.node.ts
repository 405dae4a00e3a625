/* Releases up to 3.0.0 recorded grades, but not their files. This derives the files from what those records have. */
import { groupBy } from '../../util/algorithms/collections.js';
import { findOrigins } from '../downloads/find-origins.js';
import { type Attempt, roundPoints } from '../gradebook/gradebook.js';
import { omitFigures } from '../gradebook/marked-figures.js';
import { getChecksum, type SubmittedFile } from '../submissions/find-submissions.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { type Basis, indexGrades, type RecordedGrade } from './changed-grades.js';
import type { MarkRecord } from './mark-record.node.js';
import type { RecordedFile } from './recorded-files.node.js';

/** Lists the files that the recorded grades rest on. */
export function deriveFiles(record: MarkRecord, found: readonly SubmittedFile[]): RecordedFile[] {
  const { grades, runs, worksheetTimes } = record.history;
  const current = [...indexGrades(grades).values()].filter(({ basis, isGone }) => basis?.file && !isGone);
  const byPath = groupBy(current, ({ basis }) => basis?.file as string);
  const logged = new Set(runs.flatMap(({ versions }) => versions));
  const times = runs.flatMap((run) => run.times);
  const listed = [...byPath.keys()].map((path) => ({ parts: path.split('/') }));
  return findOrigins(listed, () => false).flatMap(({ origin, ...file }): RecordedFile[] => {
    const path = file.parts.join('/');
    const own = byPath.get(path) as [RecordedGrade];
    const [{ student, notebook, id }] = own;
    if (origin === null) return [];
    // The log has a hash of each file's owner and contents, which recognizes a file that has moved.
    const same =
      found.find((one) => one.path === path) ??
      found.find(
        (one) =>
          !byPath.has(one.path) &&
          hasAssignment(one, id) &&
          (runs.length === 0
            ? one.origin?.name === origin.name
            : logged.has(fingerprint([student, getChecksum(one)]))),
      );
    const isTimestamp = ({ source }: { readonly source: string }): boolean =>
      source.endsWith('/timestamp.txt') && path.startsWith(source.replace(/timestamp\.txt$/, ''));
    const time =
      worksheetTimes.findLast((one) => one.file === path)?.time ?? times.findLast(isTimestamp)?.value;
    const answers = [...new Map(own.map((grade) => [grade.id, grade])).values()];
    const attempts = answers.map((grade) => deriveAttempt(grade, record.listShown(grade).earlier));
    const isShared = own.some((grade) => grade.student !== student);
    return [
      {
        ...file,
        origin,
        path,
        attempts,
        kind: 'notebook',
        stamp: notebook,
        editions: [],
        notebooks: [notebook],
        hash: same ? getChecksum(same) : path,
        assignments: attempts.map(({ id, assignment, of }) => ({ id, assignment, of })),
        owners: isShared ? [] : [student],
        upgrade: { time },
      },
    ];
  });
}

/** @param shown the fingerprints of the answer, to which its mark is tied */
function deriveAttempt(
  { id, assignment, points, basis, isReopened }: RecordedGrade,
  shown: readonly string[],
): Attempt {
  const { file = '', of, mark, late, share } = basis as Basis;
  const fingerprints = omitFigures(shown);
  const figures = { shown: shown.filter((one) => !fingerprints.includes(one)), edited: [] };
  const review = { versions: [{ file, fingerprints, figures, cells: [], definitions: [], ownCells: [] }] };
  const attempt = { id, assignment, of, review, ...(points !== null && { late }) };
  if (points === null || isReopened || mark !== undefined)
    return {
      ...attempt,
      verdict: 'by hand',
      points: 0,
      message: 'The file is no longer among the submissions.',
    };
  return {
    ...attempt,
    verdict: 'kept',
    points: Math.min(of, roundPoints((100 * points) / (share || 100))),
    message: 'This grade was final, and stays. Its file is no longer among the submissions.',
  };
}
