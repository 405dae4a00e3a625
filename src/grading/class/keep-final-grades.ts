/**
 * A final grade may have been returned, so it stays while its inputs are the same: the answer, the mark, its time, and the
 * course's own checks, points and settings. The version of Quorumlab is no input.
 *
 * Suppose that Ada's answer got 2 points, and that a new version's stricter check would give it 0. Her file is the same, so she keeps
 * the 2, and the teacher reads "stays 2, would be 0". With `--regrade`, or if she hands in another answer, the new result counts.
 *
 * If the new version has removed the check, her answer would await a mark. That is no new result to announce or to adopt, so she keeps
 * the 2 without a notice, also with `--regrade`.
 */

import { formatAssignment } from '../../assignments/editions/editions.js';
import { hasRemovedCheck } from '../../assignments/retired/retired-assignments.js';
import {
  awaitsMark,
  formatAnswerKey,
  type GradebookRow,
  type GradeChange,
  isFinal,
  roundPoints,
} from '../gradebook/gradebook.js';
import { WRITTEN } from '../gradebook/review.js';
import { type Basis, explainOpen, type RecordedGrade } from '../record/changed-grades.js';
import { applyLatePenalty, type Deadlines } from '../settings/deadlines.js';
import type { Warn } from '../text/read-text.node.js';
import { computeShare, type GradeInputs } from './grade-inputs.node.js';

export interface KeepingOptions {
  readonly deadlines: Deadlines | null;
  readonly inputs: GradeInputs;
  /** Whether the teacher has asked for this version's grades. */
  readonly regrade: boolean;
  /** Opens a grade if an upload with a similar name may change it. */
  readonly withholdDoubtful: (grade: GradebookRow) => GradebookRow;
  readonly warn: Warn;
}

/**
 * Gives each grade its recorded points, if its inputs are the same.
 *
 * @returns the grades, what this version would have changed, and the grades whose inputs it has `compared` with the record
 */
export function keepFinalGrades(
  computed: readonly GradebookRow[],
  recorded: ReadonlyMap<string, RecordedGrade>,
  options: KeepingOptions,
): { readonly grades: GradebookRow[]; readonly kept: GradeChange[]; readonly compared: GradebookRow[] } {
  const { deadlines, inputs, regrade, withholdDoubtful, warn } = options;
  const kept: GradeChange[] = [];
  const compared: GradebookRow[] = [];
  const unverified: GradebookRow[] = [];
  const grades = computed.map((own) => {
    const grade = withholdDoubtful(own);
    const old = recorded.get(formatAnswerKey(grade));
    if (old === undefined || old.points === null || old.isGone || old.isReopened) return grade;
    if (isFinal(grade) && grade.points === old.points) return grade;
    // `unmatched` stands for work that may be the student's, and that the final grade did not count.
    if (own.unmatched || old.notebook !== grade.notebook) return grade;
    const { basis, points } = old;
    const version = lacksCheck(grade) ? findCountedVersion(grade, basis) : {};
    if (basis) compared.push({ ...grade, ...version });
    const isSame = basis
      ? hasSameInputs({ ...grade, ...version }, points, basis, inputs)
      : mayHaveSameInputs(grade, points, old);
    if (!isSame) return grade;
    const isUntimed = basis !== undefined && isStillUntimed({ ...grade, ...version }, basis, inputs);
    const restored = restoreGrade({ ...own, ...version }, points, basis, isUntimed ? null : deadlines);
    // A notebook without a deadline was due in the run that named it.
    const wasNamed = grade.notDue && !deadlines?.due.has(grade.notebook) && points === 0;
    if (wasNamed) return restored;
    if (lacksCheck(grade) && !grade.unmatched) {
      if (basis === undefined && points < grade.of) unverified.push(restored);
      return restored;
    }
    if (regrade) return grade;
    const { student, notebook, id, assignment } = grade;
    const after = isFinal(grade) ? grade.points : 'open';
    kept.push({ student, notebook, id, assignment, before: points, after, cause: explain(grade, restored) });
    return restored;
  });
  if (unverified.length > 0) warn(formatUnverified(unverified));
  return { grades, kept, compared };
}

/** Whether only a mark can decide an attempt, because its check was removed. */
const lacksCheck = ({ id, review, verdict }: GradebookRow): boolean =>
  hasRemovedCheck(id) && (review?.automatic?.verdict ?? verdict) === 'by hand';

/** Without a recorded basis or a check, nothing tells a corrected answer from the one that was graded. */
function formatUnverified(grades: readonly GradebookRow[]): string {
  const names = grades.map((one) => `${one.student}, ${one.notebook}, ${formatAssignment(one)}`);
  return `These grades stay below full points, although the earlier results do not say which answer was graded, and its check was removed: ${names.join('; ')}. If a student has handed in a correction since, enter its points in overrides.csv.`;
}

/**
 * Whether the days late were unknown when a grade became final, and still are. That can be if they cost nothing, as for a wrong answer.
 * The basis then has 0 days, but its hash of the timing has none.
 */
const isStillUntimed = (grade: GradebookRow, old: Basis, inputs: GradeInputs): boolean =>
  grade.late === undefined && Boolean(old.timing) && old.timing === inputs.findBasis(grade).timing;

/** A removed check no longer picks the best of several versions, so the record must say which one has counted. */
function findCountedVersion(
  { review }: GradebookRow,
  basis: Basis | undefined,
): Pick<GradebookRow, 'file' | 'answer'> {
  const version = review?.versions.find(({ file }) => file === basis?.file);
  return version ? { file: version.file, answer: version.cells.at(-1)?.source ?? '' } : {};
}

/** An input that an earlier release did not record counts as the same, and is recorded from now on. */
function hasSameInputs(grade: GradebookRow, points: number, old: Basis, inputs: GradeInputs): boolean {
  const now = inputs.findBasis({ ...grade, late: old.late });
  const isSame = (key: keyof Basis): boolean => old[key] === undefined || old[key] === now[key];
  const isEquallyLate = !grade.notDue && !grade.unmatched && grade.late === old.late;
  // A worksheet with another time may put the remembered one in doubt. A run without it says nothing new.
  const isSameUpload = now.lastUpload === undefined || isSame('lastUpload');
  const hasSameTiming = isSame('timing') || isStillUntimed(grade, old, inputs);
  const hasSameTime = isEquallyLate || (hasSameTiming && isSame('zone') && isSameUpload);
  if (!hasSameTime || !(['share', 'of', 'course', 'decisions'] as const).every(isSame)) return false;
  if (old.files === now.files) return true;
  // A new file may repair what the answer needs, such as a deleted cell of the handout.
  const isImproved = old.files !== undefined && grade.points > points;
  const hasNewRow = old.decisions === undefined && inputs.hasNewRow(grade, old);
  return (
    !isImproved &&
    !hasNewRow &&
    old.answer === now.answer &&
    old.mark === now.mark &&
    inputs.hasSameDependencies(grade, old)
  );
}

/** The first releases recorded only the points. Those stay, unless the student's work or the teacher's mark explains the change. */
function mayHaveSameInputs(grade: GradebookRow, points: number, { wasWrong }: RecordedGrade): boolean {
  const { verdict, review, ungraded, message } = grade;
  // Any other 0 may be for a blank answer that the student has written since.
  const wasAttempted = points > 0 || (wasWrong === true && lacksCheck(grade));
  if (awaitsMark(grade)) return wasAttempted && !ungraded && message !== WRITTEN && !review?.earlier;
  const isJudged = !['set by teacher', 'not started', 'missing', 'unreadable'].includes(verdict);
  return grade.points === points || (isJudged && grade.points < points && !grade.pointsBeforePenalty);
}

/** The verdict stays only if it explains the recorded points. */
function restoreGrade(
  grade: GradebookRow,
  points: number,
  basis: Basis | undefined,
  deadlines: Deadlines | null,
): GradebookRow {
  const { lateUnknown: _, notDue: __, ungraded: ___, pointsBeforePenalty, ...rest } = grade;
  const late = basis?.late ?? grade.late ?? 0;
  const restored = { ...rest, points, ...(deadlines && { late }) };
  const addPenalty = (before: number) => before !== points && { pointsBeforePenalty: before };
  const earned = pointsBeforePenalty ?? grade.points;
  if (!awaitsMark(grade) && points === (deadlines ? applyLatePenalty(deadlines, late, earned) : earned))
    return { ...restored, ...addPenalty(earned) };

  const { html, mistake, suggestion, retry, review, ...plain } = restored;
  const share = computeShare(deadlines, late) || 100;
  const today = awaitsMark(grade)
    ? 'leave it to your teacher'
    : `give it ${earned} of ${grade.of}${grade.message === '' ? '' : ', with this feedback'}`;
  return {
    ...plain,
    ...addPenalty(Math.min(grade.of, roundPoints((100 * points) / share))),
    ...((review?.mark ?? review?.rubric) && { review }),
    verdict: 'kept',
    message:
      `This grade was final, and stays. If the answer were new, the grader would now ${today}. ${awaitsMark(grade) ? '' : grade.message}`.trim(),
  };
}

function explain(grade: GradebookRow, restored: GradebookRow): string {
  if (!isFinal(grade)) return explainOpen(grade);
  return restored.verdict === 'kept'
    ? `The verdict would be '${grade.verdict}'. ${grade.message}`.trim()
    : `The days late would be ${grade.late ?? 0} instead of ${restored.late}.`;
}
