/* A mark belongs to its answer, so it follows a file that was in another student's folder. */

import { groupBy } from '../../util/algorithms/collections.js';
import { formatAnswerKey } from '../gradebook/gradebook.js';
import { joinAnswerIds, listFingerprints } from '../gradebook/review.js';
import { indexGrades } from '../record/changed-grades.js';
import type { MarkRecord } from '../record/mark-record.node.js';
import { createEdit } from '../settings/edit-overrides.js';
import { formatAnswerId, type Override } from '../settings/override-rows.js';
import { listWork } from '../submissions/find-submissions.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import type { Warn } from '../text/read-text.node.js';
import { writeOverrides } from './overrides.node.js';
import type { ClassSurvey } from './survey-class.node.js';

interface Move {
  readonly row: Override;
  /** The student who now has the marked answer. */
  readonly heir: string;
}

/**
 * Moves such marks in the overrides file itself. Otherwise, a teacher who corrects the row with one student's name would change
 * another's grade.
 *
 * @returns whether the file has changed
 */
export async function moveMisfiledMarks(
  path: string,
  overrides: readonly Override[],
  survey: ClassSurvey,
  record: MarkRecord,
  warn: Warn,
): Promise<boolean> {
  const moves = omitBlocked(listMoves(overrides, survey, record), overrides);
  if (moves.length === 0) return false;
  const removals = moves.map(({ row }) => createEdit(row, { points: '', comment: '', 'answer id': '' }));
  const additions = moves.map(({ row, heir }) => ({
    ...row,
    student: heir,
    cells: {
      points: String(row.points ?? ''),
      comment: row.comment ?? '',
      // A typed row would be taken for a mark of the heir's previous answer.
      'answer id': formatAnswerId(row.answerId ?? joinAnswerIds([record.findMarked(row)], undefined)),
    },
    replaces: [],
    spellings: [],
  }));
  await writeOverrides(path, [...removals, ...additions]);
  for (const { row, heir } of moves)
    warn(
      `Your marks for ${row.notebook} have moved with their file from ${row.student} to ${heir} in ${path}.`,
    );
  return true;
}

function listMoves(overrides: readonly Override[], survey: ClassSurvey, record: MarkRecord): Move[] {
  const files = survey.students.flatMap(({ name, uploads }) =>
    listWork(uploads).map((file) => ({ name, file, old: survey.origins.get(file.path) })),
  );
  const moved = files.filter(({ name, old }) => old?.owners.some((owner) => owner !== name));
  const byStudent = groupBy(files, ({ name }) => name);
  const grades = indexGrades(record.history.grades);
  return overrides.flatMap((row) => {
    const hasMarked = ({ old }: (typeof files)[number]): boolean => {
      const versions = old?.attempts?.find(({ id }) => id === row.id)?.review?.versions ?? [];
      return listFingerprints(versions).includes(record.findMarked(row)[0] ?? '');
    };
    const heir = moved.find((one) => one.old?.owners.includes(row.student) && hasMarked(one));
    const own = byStudent.get(row.student) ?? [];
    if (heir === undefined || own.some(hasMarked)) return [];
    // Points that were typed along with the move may be meant for the student's present answer.
    const graded = grades.get(formatAnswerKey(row))?.basis?.mark;
    const isSettled = graded === row.points || (graded === undefined && row.answerId !== undefined);
    const hasAnswer = own.some(({ file }) => hasAssignment(file, row.id ?? ''));
    return isSettled || !hasAnswer ? { row, heir: heir.name } : [];
  });
}

/** Leaves out the moves to a student whose own mark stays. */
function omitBlocked(moves: readonly Move[], overrides: readonly Override[]): readonly Move[] {
  const leaving = new Set(moves.map(({ row }) => row));
  const staying = new Set(overrides.filter((row) => !leaving.has(row)).map(formatAnswerKey));
  const free = moves.filter(({ row, heir }) => !staying.has(formatAnswerKey({ ...row, student: heir })));
  return free.length === moves.length ? moves : omitBlocked(free, overrides);
}
