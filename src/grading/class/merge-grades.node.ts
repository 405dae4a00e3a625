import { formatAssignment, hasMoved } from '../../assignments/editions/editions.js';
import { formatQuantity } from '../../figures/core/format-text.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import type { Assignment, CourseChecks } from '../cells/find-assignments.js';
import { stripExtension } from '../downloads/file-names.js';
import {
  awaitsMark,
  compareNames,
  type FileResult,
  formatAnswerKey,
  type GradebookRow,
  isPending,
  type Lateness,
  selectOverrides,
} from '../gradebook/gradebook.js';
import { listAnswerDependencies } from '../gradebook/marked-figures.js';
import { listFigures, listFingerprints, NOT_IN_COPY } from '../gradebook/review.js';
import type { GradingLog } from '../lateness/grading-log.node.js';
import { judgeLateness, type Work } from '../lateness/lateness.node.js';
import { type Assumption, reportAssumptions } from '../lateness/lateness-notices.js';
import type { Timing } from '../lateness/timing.node.js';
import { applyMark, recognizeAnswer } from '../marking/apply-mark.node.js';
import {
  findAttachments,
  findStandIns,
  reviewDeleted,
  reviewStandIns,
} from '../marking/ungraded-files.node.js';
import { type Attachment, addUnplacedWork } from '../marking/unplaced-work.node.js';
import type { MarkRecord } from '../record/mark-record.node.js';
import type { Student } from '../roster/identify-students.node.js';
import { flagGuesses } from '../runner/grade.js';
import { applyLatePenalty } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { listRequired, numberAssignments, wasCopiedWithout } from '../submissions/workbook-editions.js';
import type { Warn } from '../text/read-text.node.js';
import type { KeptAssignment } from './retired-assignments.js';
import type { ClassSurvey } from './survey-class.node.js';

export interface MergeOptions {
  readonly course: CourseChecks;
  /** Lists the retired assignments that count for a student. */
  readonly listKept: (student: Student<Submission>) => readonly KeptAssignment[];
  readonly timing: Timing;
  /** Receives the times that the grades rest on. */
  readonly log: GradingLog;
  readonly overrides: readonly Override[];
  readonly record: MarkRecord;
  /** The ids of the written answers. */
  readonly written: ReadonlySet<string>;
  readonly warn: Warn;
}

/** Finds the handout under which an answer in a file counts. It may have been copied from another notebook. */
export const findHandout = (file: Submission, id: string, all: readonly Handout[]): Handout | undefined =>
  [...file.handouts, ...all].find((handout) => hasAssignment(handout, id));

/** Whether an answer is to a moved assignment, one of whose notebooks is graded. The grader then looks for it in all of them. */
export const mayCountElsewhere = (
  id: string,
  handouts: readonly Handout[],
  isSelected: Timing['isSelected'],
): boolean =>
  handouts.some(
    (handout) => isSelected(handout.name) && hasAssignment(handout, id) && hasMoved(handout.name, id),
  );

const listFiles = ({ uploads }: Student<Submission>): Submission[] => uploads.flatMap(({ files }) => files);

/**
 * Gives each student one grade for every assignment of the notebooks that anybody handed in: the best attempt from any of
 * the student's files, with overrides and the late penalty.
 */
export function mergeGrades(
  survey: ClassSurvey,
  results: ReadonlyMap<Submission, FileResult>,
  { course, listKept, timing, log, overrides, record, written, warn }: MergeOptions,
): GradebookRow[] {
  const { students, handouts } = survey;
  const { deadlines, isSelected } = timing;
  const penalize = (late: number | undefined, points: number): number =>
    deadlines === null ? points : applyLatePenalty(deadlines, late ?? 0, points);
  const submitted = new Set(students.flatMap(listFiles).flatMap((file) => file.handouts));
  const judged: GradebookRow[] = [];
  const assumptions: Assumption[] = [];

  function judgeAndRecord(work: Work): Lateness {
    const judgement = judgeLateness(timing, work);
    log.recordTimes(judgement.sightings);
    assumptions.push(...judgement.assumptions);
    for (const warning of judgement.warnings) warn(warning);
    return judgement.lateness;
  }

  function mergeStudent(student: Student<Submission>): GradebookRow[] {
    const files = listFiles(student);
    const own = selectOverrides(overrides, student);
    const author = { student: student.name, own: files, overrides: own };
    // A group whose members are unknown is listed like a student. Its untouched copy is all that it handed in.
    const isGroup = student.entry === undefined && student.uploads.every(({ group }) => group !== undefined);
    const listDecided = (key: string): Override[] =>
      own.filter((row) => formatAnswerKey({ ...row, student: student.name }) === key);
    const kept = listKept(student);
    const isWanted = (notebook: string, id: string): boolean =>
      isSelected(notebook) || mayCountElsewhere(id, handouts, isSelected);
    const attempts = files.flatMap((file) => {
      const result = results.get(file) ?? [];
      return (typeof result === 'string' ? [] : result).flatMap((attempt): GradebookRow[] => {
        const notebook =
          findHandout(file, attempt.id, handouts)?.name ?? kept.find(({ id }) => id === attempt.id)?.notebook;
        if (notebook === undefined || !isWanted(notebook, attempt.id)) return [];
        const lateness = judgeAndRecord({ ...author, notebook, file, attempt });
        const row = { student: student.name, notebook, ...attempt, ...lateness, file: file.path };
        return [recognizeAnswer(row, listDecided(formatAnswerKey(row)), record)];
      });
    });
    const unreadable = files.filter(
      (file) => file.kind === 'unreadable' || typeof results.get(file) === 'string',
    );
    const isGraded = (one: Submission): boolean =>
      attempts.some(({ file, verdict }) => file === one.path && verdict !== 'missing') ||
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
      attempts.every(
        ({ notebook, verdict }) =>
          notebook !== handout.name || verdict === 'not started' || verdict === 'missing',
      );
    const listStandIns = (handout: Handout): Submission[] =>
      isUntouched(handout) ? findStandIns(student, handout, survey, isGraded) : [];
    const listAttachments = (handout: Handout): Attachment[] =>
      findAttachments(student, handout, survey, isGraded).map((file) => {
        // An attachment's lateness is only shown to the marker, so it needs no warnings.
        const { lateness, sightings } = judgeLateness(timing, { ...author, notebook: handout.name, file });
        log.recordTimes(sightings);
        return { file, ...lateness };
      });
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
      const copies = files.filter((one) => one.handouts.includes(handout));
      const isNew =
        standIns.length === 0 &&
        hasAssignment(handout, id) &&
        copies.length > 0 &&
        copies.every((one) => wasCopiedWithout(one, id, course));
      const reason = file
        ? describe(file)
        : {
            verdict: 'missing' as const,
            message: isNew ? NOT_IN_COPY : explainMissing(student, isAbsent, standIns),
          };
      const source = standIns[0] ?? copies[0];
      const lateness = source
        ? judgeAndRecord({ ...author, notebook: handout.name, file: source })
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

    /** Lists the grades that an assignment could get in one notebook. There are none if it does not count there. */
    function listCandidates(handout: Handout, one: Assignment): readonly GradebookRow[] {
      const isSame = (row: GradebookRow | Override | KeptAssignment) =>
        row.notebook === handout.name && row.id === one.id;
      const all = attempts.filter(isSame).map((row) => ({ ...row, assignment: one.assignment }));
      const received = all.filter(({ verdict }) => verdict !== 'missing');
      const tried = received.length > 0 ? received : all;
      const isRequired = one.of > 0 && listRequired(handout, files).includes(one.id);
      const isExpected = (submitted.has(handout) && (isRequired || kept.some(isSame))) || own.some(isSame);
      if (tried.length === 0 && !(isExpected && isWanted(handout.name, one.id))) return [];
      // A blank draft must not give a final zero if the finished copy is damaged.
      const isDamaged =
        received.every(({ verdict }) => verdict === 'not started') &&
        unreadable.some((file) => file.handouts.includes(handout));
      const hasStandIn = one.of > 0 && listStandIns(handout).length > 0;
      const placed = tried.length === 0 || isDamaged || hasStandIn ? [fillGap(handout, one)] : tried;
      const found =
        one.of > 0 && written.has(one.id)
          ? addUnplacedWork(placed, tried, listAttachments(handout), files)
          : placed;
      return one.of > 0 && mayBeUnmatched(handout) ? found.map(markUnmatched) : found;
    }

    const candidates = handouts.flatMap((handout) =>
      [
        ...numberAssignments(handout, files),
        ...kept.filter(({ notebook }) => notebook === handout.name),
      ].flatMap((one) => listCandidates(handout, one)),
    );
    const answers = [...groupBy(candidates, formatAnswerKey)].map(([key, same]) =>
      locateAnswer(same, listDecided(key), files),
    );
    const rows = answers.flatMap(({ found, decided }): GradebookRow[] => {
      if (!isSelected(pickBest(found).notebook)) return [];
      const trusted = flagGuesses(found);
      const { lateUnknown, ...grade } = applyMark(trusted, decided, { record, deadlines, pickBest, warn });
      // Lateness does not matter to an answer without points.
      const matters = lateUnknown !== undefined && (grade.points > 0 || awaitsMark(grade));
      const points = penalize(grade.late, grade.points);
      if (lateUnknown !== undefined) delete grade.late;
      const penalized = points !== grade.points && { points, pointsBeforePenalty: grade.points };
      return [{ ...grade, ...penalized, ...(matters && { lateUnknown }) }];
    });
    judged.push(...attempts);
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
  warnOfVersions(students, results, warn);
  reportAssumptions(assumptions, judged, timing.recordPath, warn);
  warnOfAddedAssignments(grades, warn);
  return grades;
}

/**
 * Narrows the candidates for a moved assignment to the notebooks in which the student has the answer. The teacher's rows follow
 * it there, whichever notebook they name.
 */
function locateAnswer(
  candidates: readonly GradebookRow[],
  rows: readonly Override[],
  files: readonly Submission[],
): { readonly found: readonly GradebookRow[]; readonly decided: readonly Override[] } {
  const findFile = ({ file, review }: GradebookRow) =>
    files.find(({ path }) => path === (file ?? review?.versions[0]?.file));
  const hasCell = (row: GradebookRow): boolean =>
    findFile(row)?.assignments.some(({ id }) => id === row.id) === true;
  const evidence: ((row: GradebookRow) => boolean)[] = [
    (row) => hasCell(row) && row.verdict !== 'not started' && !row.ungraded,
    // It may be in a file that cannot be read.
    (row) => isPending(row) && findFile(row)?.kind !== 'notebook',
    hasCell,
    isPending,
  ];
  const likeliest =
    evidence.map((test) => candidates.filter(test)).find((some) => some.length > 0) ?? candidates;
  const isNamed = (notebook: string): boolean => rows.some((row) => row.notebook === notebook);
  // Ties go to the last candidate, so a second copy of an answer does not take it from the notebook where it was marked.
  const notebooks = [...new Set(likeliest.map(({ notebook }) => notebook))]
    .reverse()
    .sort((a, b) => Number(isNamed(a)) - Number(isNamed(b)));
  const rank = ({ notebook = '' }: Override): number => notebooks.indexOf(notebook);
  return {
    found: notebooks.flatMap((name) => candidates.filter(({ notebook }) => notebook === name)),
    decided: [...groupBy(rows, ({ student }) => student).values()].flatMap((own) =>
      own.toSorted((a, b) => rank(b) - rank(a)),
    ),
  };
}

function warnOfAddedAssignments(grades: readonly GradebookRow[], warn: Warn): void {
  const lacking = grades.filter(({ message }) => message.startsWith(NOT_IN_COPY));
  for (const [name, same] of groupBy(lacking, (one) => `${formatAssignment(one)} of ${one.notebook}`))
    warn(
      `Assignment ${name} is not in the release from which these students have their copies: ${same.map(({ student }) => student).join('; ')}. It counts, so they earn nothing for it until they answer it in the course's release, or you mark it. To leave it out for everybody, give '${same[0]?.id}' 0 \`points\` in course.json.`,
    );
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

/** Several versions of one notebook are routine. The highest number reveals the work of several students in one folder. */
function warnOfVersions(
  students: readonly Student<Submission>[],
  results: ReadonlyMap<Submission, FileResult>,
  warn: Warn,
): void {
  const countVersions = (student: Student<Submission>): number => {
    const notebooks = listFiles(student).filter((file) => results.has(file) && file.handouts.length > 0);
    const counts = [...groupBy(notebooks, (file) => file.handouts[0]).values()].map(
      (copies) => distinct(copies.map((file) => summarizeAnswers(results.get(file) ?? []))).length,
    );
    return Math.max(0, ...counts);
  };
  const several = students
    .map((student) => ({ name: student.name, count: countVersions(student) }))
    .filter(({ count }) => count > 1);
  const [most] = several.toSorted((a, b) => b.count - a.count);
  if (most === undefined) return;
  warn(
    `${formatQuantity(several.length, 'student')} handed in several versions of a notebook (at most ${most.count}, by ${most.name}). The class page lists them. If those are different students' work, give each a folder directly among the submissions.`,
  );
}

function summarizeAnswers(result: FileResult): string {
  if (typeof result === 'string') return result;
  const versions = result.flatMap(({ review }) => review?.versions ?? []);
  const dependencies = listAnswerDependencies(listFigures(versions)).map(({ used }) => used);
  return [...listFingerprints(versions), ...dependencies].join();
}
