import { groupBy } from '../../util/collections.js';
import { formatList } from '../../util/format-text.js';
import type { Assignment } from '../find-assignments.js';
import { applyMark, checkDaysLate } from '../marking/apply-mark.node.js';
import type { MarkRecord } from '../marking/mark-record.node.js';
import { listFingerprints } from '../marking/review.js';
import {
  findAttachments,
  findStandIns,
  reviewDeleted,
  reviewStandIns,
} from '../marking/ungraded-files.node.js';
import { addUnplacedWork } from '../marking/unplaced-work.node.js';
import { applyLatePenalty } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import type { Warn } from '../settings/read-text.node.js';
import { stripExtension } from '../submissions/file-names.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import type { Student } from '../submissions/identify-students.node.js';
import type { ClassSurvey } from '../submissions/survey-class.node.js';
import { listRequired, numberAssignments } from '../submissions/workbook-editions.js';
import type { FileResult } from './grade-files.node.js';
import { awaitsMark, compareNames, type GradebookRow, selectOverrides } from './gradebook.js';
import type { LatenessJudge, LatenessRules } from './lateness.node.js';

export interface MergeOptions extends Pick<LatenessRules, 'deadlines' | 'isSelected' | 'warn'> {
  readonly judge: LatenessJudge;
  readonly overrides: readonly Override[];
  readonly record: MarkRecord;
  /** The ids of the written answers. */
  readonly written: ReadonlySet<string>;
}

/** Finds the handout under which an answer in a file counts. It may have been copied from another notebook. */
export const findHandout = (file: Submission, id: string, all: readonly Handout[]): Handout | undefined =>
  [...file.handouts, ...all].find((handout) => hasAssignment(handout, id));

/**
 * Gives each student one grade for every assignment of the notebooks that anybody handed in: the best attempt from any of
 * the student's files, with overrides and the late penalty.
 */
export function mergeGrades(
  survey: ClassSurvey,
  results: ReadonlyMap<Submission, FileResult>,
  { deadlines, judge, isSelected, overrides, record, written, warn }: MergeOptions,
): GradebookRow[] {
  const { students, handouts } = survey;
  const penalize = (late: number | undefined, points: number): number =>
    deadlines === null ? points : applyLatePenalty(deadlines, late ?? 0, points);
  const listFiles = ({ uploads }: Student<Submission>): Submission[] => uploads.flatMap(({ files }) => files);
  const submitted = new Set(students.flatMap(listFiles).flatMap((file) => file.handouts));

  function mergeStudent(student: Student<Submission>): GradebookRow[] {
    const files = listFiles(student);
    const own = selectOverrides(overrides, student);
    // A group whose members are unknown is listed like a student. Its untouched copy is all that it handed in.
    const isGroup = student.entry === undefined && student.uploads.every(({ group }) => group !== undefined);
    const attempts = files.flatMap((file) => {
      const result = results.get(file) ?? [];
      return (typeof result === 'string' ? [] : result).flatMap((attempt): GradebookRow[] => {
        const notebook = findHandout(file, attempt.id, handouts)?.name;
        if (notebook === undefined || !isSelected(notebook)) return [];
        const lateness = judge.judge(student.name, file, notebook, files, own);
        return [{ student: student.name, notebook, ...attempt, ...lateness, file: file.path }];
      });
    });
    const unreadable = files.filter(
      (file) => file.kind === 'unreadable' || typeof results.get(file) === 'string',
    );
    const isGraded = (one: Submission): boolean =>
      attempts.some(({ file }) => file === one.path) ||
      (one.kind === 'notebook' && one.handouts.some(({ name }) => !isSelected(name)));
    const explained = new Set<Submission>();
    const describe = (file: Submission) =>
      ({
        verdict: 'unreadable',
        message: file.problem ?? String(results.get(file)),
        file: file.path,
      }) as const;

    // An untouched copy, as from an earlier week's upload, must not hide work that is in a PDF or an unmatched upload.
    const isUntouched = (handout: Handout): boolean =>
      attempts.every(({ notebook, verdict }) => notebook !== handout.name || verdict === 'not started');
    const listStandIns = (handout: Handout): Submission[] =>
      isUntouched(handout) ? findStandIns(student, handout, survey, isGraded) : [];
    const mayBeUnmatched = (handout: Handout): boolean =>
      student.mayHaveSubmitted?.(handout.name) === true &&
      (isGroup ? attempts.every(({ notebook }) => notebook !== handout.name) : isUntouched(handout));

    const fillGap = (handout: Handout, { id, assignment, of }: Assignment): GradebookRow => {
      const isAbsent = !attempts.some(({ notebook }) => notebook === handout.name);
      const file = unreadable.find((one) =>
        one.handouts.length === 0 ? isAbsent : one.handouts.includes(handout),
      );
      if (file !== undefined) explained.add(file);
      const standIns = file ? [file] : listStandIns(handout);
      const reason = file
        ? describe(file)
        : {
            verdict: 'missing' as const,
            message: explainMissing(student, isAbsent, standIns),
          };
      const source = standIns[0] ?? files.find((one) => one.handouts.includes(handout));
      const lateness = source
        ? judge.judge(student.name, source, handout.name, files, own)
        : findDaysLate(own, handout.name);
      return {
        student: student.name,
        notebook: handout.name,
        id,
        assignment,
        points: 0,
        of,
        ...reason,
        ...(!isAbsent && source && { review: reviewDeleted(source) }),
        ...(standIns.length > 0 && { ungraded: true, review: reviewStandIns(standIns) }),
        ...lateness,
      };
    };

    const ungraded: GradebookRow[] = [];
    const rows = handouts.flatMap((handout) =>
      numberAssignments(handout, files).flatMap((one): GradebookRow[] => {
        const isSame = (row: GradebookRow | Override) => row.notebook === handout.name && row.id === one.id;
        const [tried, decided] = [
          attempts.filter(isSame).map((row) => ({ ...row, assignment: one.assignment })),
          own.filter(isSame),
        ];
        const isRequired = one.of > 0 && listRequired(handout, files).includes(one.id);
        const isExpected = (submitted.has(handout) && isRequired) || decided.length > 0;
        if (tried.length === 0 && !(isExpected && isSelected(handout.name))) return [];
        // A blank draft must not give a final zero if the finished copy is damaged.
        const isDamaged =
          tried.every(({ verdict }) => verdict === 'not started') &&
          unreadable.some((file) => file.handouts.includes(handout));
        const hasStandIn = one.of > 0 && listStandIns(handout).length > 0;
        const placed = tried.length === 0 || isDamaged || hasStandIn ? [fillGap(handout, one)] : tried;
        const found =
          one.of > 0 && written.has(one.id)
            ? addUnplacedWork(placed, tried, findAttachments(student, handout, survey, isGraded), files)
            : placed;
        const candidates = one.of > 0 && mayBeUnmatched(handout) ? found.map(markUnmatched) : found;
        ungraded.push(...candidates.filter((candidate) => candidate.ungraded));
        const { lateUnknown, ...grade } = applyMark(candidates, decided, { record, pickBest, warn });
        // Lateness does not matter to an answer without points.
        const matters = lateUnknown !== undefined && (grade.points > 0 || awaitsMark(grade));
        const points = penalize(grade.late, grade.points);
        if (lateUnknown !== undefined) delete grade.late;
        return [{ ...grade, points, ...(matters && { lateUnknown }) }];
      }),
    );
    warnOfVersions(student.name, files, results, warn);
    for (const [notebook, same] of groupBy([...attempts, ...ungraded], ({ notebook }) => notebook))
      if (deadlines?.due.has(notebook)) checkDaysLate(same, own, { record, warn });
    const others = unreadable.filter(
      (file) => !explained.has(file) && file.handouts.every(({ name }) => isSelected(name)),
    );
    return [
      ...rows.sort(
        (a, b) => compareNames(a.notebook, b.notebook) || compareNames(a.assignment, b.assignment),
      ),
      ...others.map((file) => ({
        ...{
          student: student.name,
          notebook: stripExtension(file.upload),
          id: '',
          assignment: '',
          points: 0,
          of: 0,
        },
        ...describe(file),
      })),
    ];
  }

  const findDaysLate = (own: readonly Override[], notebook: string) =>
    deadlines && { late: own.find((row) => row.notebook === notebook && row.daysLate)?.daysLate ?? 0 };

  /** An attempt that awaits the teacher wins if it could earn more than the others. Ties go to the later file. */
  function pickBest(attempts: readonly GradebookRow[]): GradebookRow {
    const rank = ({ verdict, points, of, late, lateUnknown }: GradebookRow): number[] => [
      penalize(late, verdict === 'by hand' ? of : points),
      Number(verdict !== 'by hand' && (lateUnknown === undefined || points === 0)),
      Number(verdict !== 'not started'),
      -(late ?? 0),
      Number(lateUnknown === undefined),
    ];
    return attempts.reduce((best, one) => {
      const theirs = rank(best);
      const difference = rank(one).map((value, i) => value - (theirs[i] as number));
      return (difference.find((value) => value !== 0) ?? 0) < 0 ? best : one;
    });
  }

  const grades = students.flatMap(mergeStudent);
  judge.reportAssumptions();
  return grades;
}

/** A file that could not be graded keeps its own explanation. */
const markUnmatched = (grade: GradebookRow): GradebookRow =>
  grade.verdict === 'unreadable'
    ? grade
    : {
        ...grade,
        unmatched: true,
        ...(!grade.ungraded && {
          message: "An upload that could not be matched may hold this student's work.",
        }),
      };

function explainMissing({ uploads }: Student, isAbsent: boolean, standIns: readonly Submission[]): string {
  if (standIns.length > 0)
    return `${formatList(standIns.map(({ upload }) => upload))} could not be graded. The grader needs the notebook (.ipynb).`;
  if (uploads.length === 0) return 'Nothing was handed in.';
  return isAbsent
    ? 'No submitted notebook has the assignments of this notebook.'
    : 'None of the submitted notebooks has a cell for this assignment.';
}

/** Several versions of one notebook may be a resubmission, or the work of several students in one folder. */
function warnOfVersions(
  student: string,
  files: readonly Submission[],
  results: ReadonlyMap<Submission, FileResult>,
  warn: Warn,
): void {
  const notebooks = files.filter((file) => results.has(file) && file.handouts.length > 0);
  for (const [handout, versions] of groupBy(notebooks, (file) => file.handouts[0])) {
    if (new Set(versions.map((file) => summarizeAnswers(results.get(file) ?? []))).size < 2) continue;
    warn(
      `${student} has ${versions.length} versions of ${handout?.name}: ${formatList(versions.map(({ path }) => path))}. The best answer to each checked assignment counts, and the class page shows every version of a written answer. If they are different students' work, give each a folder directly among the submissions.`,
    );
  }
}

const summarizeAnswers = (result: FileResult): string =>
  typeof result === 'string'
    ? result
    : listFingerprints(result.flatMap(({ review }) => review?.versions ?? [])).join();
