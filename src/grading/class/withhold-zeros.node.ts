import { groupBy } from '../../util/algorithms/collections.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';
import { awaitsMark, type GradebookRow, NO_ZONE, selectOverrides } from '../gradebook/gradebook.js';
import type { Timing } from '../lateness/timing.node.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import type { MoodleAssignment } from '../submissions/moodle-assignments.node.js';
import type { Warn } from '../text/read-text.node.js';
import { formatStudents } from './class-remedies.js';

export interface WithholdOptions {
  /** The notebooks that the teacher has named, and which are therefore due unless a deadline says otherwise. */
  readonly selection: readonly string[] | undefined;
  readonly students: readonly Student[];
  readonly overrides: readonly Override[];
  readonly timing: Timing;
  readonly moodle: readonly MoodleAssignment[];
  readonly warn: Warn;
}

/** Marks the zeros that are not final: for work that is not due, or that Moodle has and the download lacks. */
export function withholdZeros(grades: readonly GradebookRow[], options: WithholdOptions): GradebookRow[] {
  const { timing, moodle, selection, students, overrides, warn } = options;
  const { deadlines, studentDeadlines } = timing;
  const started = new Set(grades.filter(isStarted).map(({ notebook }) => notebook));
  // Students hand in whole folders, with the notebooks of later weeks.
  const isUntouched = (notebook: string): boolean => started.size > 0 && !started.has(notebook);
  const mayBeUnassigned = (notebook: string): boolean =>
    !deadlines?.due.has(notebook) && !selection?.includes(notebook);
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
    const deadline = studentDeadlines.findState(student, notebook, decisions, warn);
    if ((isUntouched(notebook) && mayBeUnassigned(notebook)) || deadline.kind === 'ahead') {
      for (const zero of zeros) replaced.set(zero, { ...zero, notDue: true });
      for (const grade of unlikely) {
        const { ungraded: _, review: __, lateUnknown: ___, ...rest } = grade;
        const verdict = grade.verdict === 'by hand' ? 'not started' : grade.verdict;
        replaced.set(grade, { ...rest, verdict, notDue: true });
      }
    } else if (deadline.kind === 'unknown') {
      const { reason } = deadline;
      if (reason !== NO_ZONE)
        warn(`The deadline of ${student} is unknown, so ${notebook} has no total. ${reason}`);
      for (const zero of zeros) replaced.set(zero, { ...zero, lateUnknown: reason });
    } else if (
      isInMoodleOnly(student, notebook) &&
      own.every(({ file, verdict }) => file === undefined || verdict === 'not started')
    ) {
      warn(
        `Moodle has a submission of ${student} that is not among the files, so ${notebook} has no total. Download the submissions again, or enter the points in the overrides.`,
      );
      const message = 'The submission was not among the files that were graded.';
      for (const zero of zeros) replaced.set(zero, { ...zero, unmatched: true, message });
    } else if (mayBeUnassigned(notebook) && !own.some(isStarted)) {
      for (const zero of zeros) if (!zero.unmatched) replaced.set(zero, { ...zero, notDue: true });
    }
  }
  return grades.map((grade) => replaced.get(grade) ?? grade);
}

/** Says for whom each notebook is not due, and how to make the zeros of one without a deadline final. */
export function warnOfWorkNotDue(
  grades: readonly GradebookRow[],
  deadlines: Deadlines | null,
  warn: Warn,
): void {
  for (const [notebook, all] of groupBy(grades, (one) => one.notebook)) {
    const open = all.filter(({ notDue }) => notDue);
    if (open.length === 0) continue;
    const whose = formatStudents(open);
    const isOmitted = open.length === all.length;
    const effect = isOmitted ? 'it is left out of the totals' : 'their zeros and totals are left open';
    warn(
      deadlines?.due.has(notebook) || open.some(isStarted)
        ? `${notebook} is not due yet for ${whose}, so ${effect}.${isOmitted ? '' : ' To export other notebooks without it, name them with --notebook.'}`
        : `${notebook} has no deadline in course.json, and has not been started by ${isOmitted ? 'anybody' : whose}, so ${effect}. If it is due, grade it with --notebook ${quoteForShell(notebook)} to give them 0.`,
    );
  }
}

/** A file that could not be graded is no evidence: it may hold any notebook. */
const isStarted = ({ verdict, ungraded }: GradebookRow): boolean =>
  !ungraded && verdict !== 'missing' && verdict !== 'not started';

const isAutomaticZero = (grade: GradebookRow): boolean =>
  grade.points === 0 && grade.of > 0 && !awaitsMark(grade) && grade.verdict !== 'set by teacher';
