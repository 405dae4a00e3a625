import { groupBy } from '../../util/collections.js';
import { formatList } from '../../util/format-text.js';
import type { Override } from '../settings/override-rows.js';
import type { Warn } from '../settings/read-text.node.js';
import type { Student } from '../submissions/identify-students.node.js';
import { awaitsMark, type GradebookRow, selectOverrides } from './gradebook.js';
import type { LatenessJudge, LatenessRules } from './lateness.node.js';

export interface WithholdOptions extends Pick<LatenessRules, 'deadlines' | 'moodle' | 'warn'> {
  readonly students: readonly Student[];
  readonly overrides: readonly Override[];
  readonly judge: LatenessJudge;
}

/** Marks the zeros that are not final: for work that is not due yet, or that Moodle has and the download lacks. */
export function withholdZeros(grades: readonly GradebookRow[], options: WithholdOptions): GradebookRow[] {
  const { deadlines, moodle, students, overrides, judge, warn } = options;
  const started = new Set(grades.filter(isStarted).map(({ notebook }) => notebook));
  // Students hand in whole folders, with the notebooks of later weeks.
  const isUntouched = (notebook: string): boolean => started.size > 0 && !started.has(notebook);
  const isUnassigned = (notebook: string): boolean => isUntouched(notebook) && !deadlines?.due.has(notebook);
  const isInMoodleOnly = (student: string, notebook: string): boolean =>
    moodle.some(
      ({ mainNotebooks, participants }) =>
        mainNotebooks.includes(notebook) &&
        participants.some(
          (one) =>
            one.student.name === student && one.row.submitted !== undefined && one.uploads.length === 0,
        ),
    );

  const sheets = groupBy(grades, ({ student, notebook }) => JSON.stringify([student, notebook]));
  const replaced = new Map<GradebookRow, GradebookRow>();
  for (const own of sheets.values()) {
    const [{ student, notebook }] = own as [GradebookRow];
    const zeros = own.filter(isAutomaticZero);
    // If the class is at work on other notebooks, a PDF or a damaged file is unlikely to hold this one.
    const unlikely = isUntouched(notebook) ? own.filter(({ ungraded }) => ungraded) : [];
    if (zeros.length + unlikely.length === 0) continue;
    const decisions = selectOverrides(overrides, students.find(({ name }) => name === student) as Student);
    const doubt = judge.explainOpenDeadline(student, notebook, decisions);
    if (isUnassigned(notebook) || judge.isAhead(student, notebook, decisions)) {
      for (const zero of zeros) replaced.set(zero, { ...zero, notDue: true });
      for (const grade of unlikely) {
        const { ungraded: _, review: __, lateUnknown: ___, ...rest } = grade;
        const verdict = grade.verdict === 'by hand' ? 'not started' : grade.verdict;
        replaced.set(grade, { ...rest, verdict, notDue: true });
      }
    } else if (doubt !== undefined) {
      warn(`The deadline of ${student} is unknown, so ${notebook} has no total. ${doubt}`);
      for (const zero of zeros) replaced.set(zero, { ...zero, lateUnknown: doubt });
    } else if (
      isInMoodleOnly(student, notebook) &&
      own.every(({ file, verdict }) => file === undefined || verdict === 'not started')
    ) {
      warn(
        `Moodle has a submission of ${student} that is not among the files, so ${notebook} has no total. Download the submissions again, or enter the points in the overrides.`,
      );
      const message = 'The submission was not among the files that were graded.';
      for (const zero of zeros) replaced.set(zero, { ...zero, unmatched: true, message });
    }
  }

  const marked = grades.map((grade) => replaced.get(grade) ?? grade);
  for (const [notebook, all] of groupBy(marked, ({ notebook }) => notebook)) {
    const names = [...new Set(all.filter(({ notDue }) => notDue).map(({ student }) => student))];
    if (!deadlines?.due.has(notebook)) warnOfEarlyStart(notebook, all, warn);
    if (names.length === 0) continue;
    const whose = names.length <= MAX_NAMED ? formatList(names) : `${names.length} students`;
    const reason = isUnassigned(notebook)
      ? `Nobody has started ${notebook}, and it has no deadline in course.json`
      : `${notebook} is not due yet for ${whose}`;
    warn(
      all.every(({ notDue }) => notDue)
        ? `${reason}, so it is left out of the totals.`
        : `${reason}, so their zeros and totals are left open. To export other notebooks without it, name them with --notebook.`,
    );
  }
  return marked;
}

const MAX_NAMED = 10;

/** Without a deadline, one student who works ahead makes the zeros of all untouched copies final. */
function warnOfEarlyStart(notebook: string, grades: readonly GradebookRow[], warn: Warn): void {
  const listStudents = (some: readonly GradebookRow[]) => [...new Set(some.map(({ student }) => student))];
  const early = listStudents(grades.filter(isStarted));
  const submitters = listStudents(grades.filter(({ file }) => file !== undefined));
  if (early.length === 0 || 2 * early.length >= submitters.length) return;
  warn(
    `Most copies of ${notebook} are untouched, and get 0 points. If it is not due yet, give it a deadline in course.json, or name the other notebooks with --notebook.`,
  );
}

/** A file that could not be graded is no evidence: it may hold any notebook. */
const isStarted = ({ verdict, ungraded }: GradebookRow): boolean =>
  !ungraded && verdict !== 'missing' && verdict !== 'not started';

const isAutomaticZero = (grade: GradebookRow): boolean =>
  grade.points === 0 && grade.of > 0 && !awaitsMark(grade) && grade.verdict !== 'set by teacher';
