/**
 * Grades a class, in stages. Each takes what the earlier ones return. Here they are for Ada, whose right answer is worth 2 points,
 * and whose `timestamp.txt` is one day late, which costs 10%:
 *
 * | stage | what it finds |
 * | --- | --- |
 * | `readCourse` | the deadline, the penalty and the checks |
 * | `readClass` | that `ada/04.ipynb` is hers, and that the overrides have no row for her |
 * | `runAnswers` | that her answer is right |
 * | `openLogs` | that this run is the first to see her file |
 * | `computeGrades` | 1.8 points |
 * | `settleGrades` | that she has no final grade from an earlier run, which would stay |
 * | `reportClass` | that her file is graded, and that nothing needs a warning |
 * | `compareGrades` | that no final grade has changed |
 *
 * The warnings are in the order of the stages. What a run adds to the record stays in memory until `recordAnswers` is called. Only
 * `forget` saves the record at once.
 */
import { fingerprintFileCell } from '../../jupyter/cell-fingerprint.js';
import { listAssignments } from '../cells/find-assignments.js';
import {
  type Attempt,
  type Gradebook,
  type GradebookRow,
  type GradeChange,
  type RecordedTotal,
  selectOverrides,
} from '../gradebook/gradebook.js';
import { GradingLog } from '../lateness/grading-log.node.js';
import { StudentDeadlines } from '../lateness/student-deadlines.node.js';
import type { Timing } from '../lateness/timing.node.js';
import { recordUntimedWork } from '../lateness/untimed-work.js';
import { WorksheetTimes } from '../lateness/worksheet-times.node.js';
import { listHandoutCells } from '../marking/handed-out.node.js';
import { compareGrades, indexGrades, listFinalTotals, type RecordedGrade } from '../record/changed-grades.js';
import type { GradingHistory } from '../record/mark-record.node.js';
import { recordFiles } from '../record/recorded-files.node.js';
import type { Student } from '../roster/identify-students.node.js';
import { isCertainlyBefore } from '../settings/calendar.node.js';
import { fingerprintOwnChecks } from '../settings/course-checks.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { linkWorksheet, type MoodleAssignment } from '../submissions/moodle-assignments.node.js';
import type { Warn } from '../text/read-text.node.js';
import { forgetWork } from './forget-work.node.js';
import { GradeInputs } from './grade-inputs.node.js';
import { keepFinalGrades } from './keep-final-grades.js';
import { findHandout, mergeGrades } from './merge-grades.node.js';
import { type ClassInputs, listKept, type ReadOptions, readClass, readCourse } from './read-class.node.js';
import { reportClass } from './report-class.node.js';
import { type ClassAnswers, type RunOptions, runAnswers } from './run-answers.node.js';
import { withholdDoubtfulGrade } from './withhold-doubtful.js';
import { withholdZeros } from './withhold-zeros.node.js';

export interface ClassOptions extends ReadOptions, RunOptions {
  /** A student or group whose recorded grades are removed, as far as their files are gone. */
  readonly forget?: string | undefined;
}

export interface ClassResults extends Gradebook {
  /** Identifies the course, whatever its folder is called. Undefined if there is no record. */
  readonly courseId: string | undefined;
  /** The names of all its notebooks, whether they were graded or not. */
  readonly allNotebooks: readonly string[];
  /**
   * Records that the teacher has seen these answers and grades, so that a mark typed from now on is for them. Call it
   * only once the results are written: after a failure or an interrupt, the teacher still reads the previous ones.
   *
   * @param exported the totals that this run has put into Moodle's worksheet
   */
  readonly recordAnswers: (warn: Warn, exported?: readonly RecordedTotal[]) => Promise<void>;
}

/**
 * Grades a folder or zip file of submissions. The teacher's files are validated before any answer runs.
 *
 * @throws ArgumentError if there are no notebooks, one of the teacher's files is invalid, or a course's notebook is outside its course
 */
export async function gradeClass(folder: string, options: ClassOptions): Promise<ClassResults> {
  const warnings = new Set<string>();
  const warn: Warn = (message) => void warnings.add(message);
  const { regrade = false, forget } = options;

  const course = await readCourse(folder, options, warn);
  const inputs = await readClass(folder, course, options, warn);
  const { survey, record } = inputs;
  if (forget !== undefined) {
    const { files, note } = await forgetWork(forget, survey, inputs.overrides, inputs.overridesPath);
    await record.save({ ...record.history, files }, warn);
    const results = await gradeClass(folder, { ...options, forget: undefined });
    return { ...results, warnings: [note, ...results.warnings] };
  }
  const answers = await runAnswers(inputs, options, warn);
  const logs = openLogs(inputs, answers, warn);
  const computed = computeGrades(inputs, answers, logs, warn);
  const { grades, kept, findBasis } = await settleGrades(inputs, answers, logs, computed, { regrade, warn });
  const report = reportClass(inputs, answers, grades, warn);
  const { changes, recorded } = compareGrades(record.history.grades, grades, { findBasis, regrade, warn });

  return {
    ...report,
    grades,
    changes,
    kept,
    students: answers.students,
    allNotebooks: survey.handouts.map(({ name }) => name),
    selection: survey.selection,
    courseId: inputs.recordPath && record.id,
    overrides: inputs.overrides,
    roster: course.roster?.path,
    moodle: logs.moodle,
    exportedTotals: listExportedTotals(record.history, grades),
    warnings: [...warnings],
    recordAnswers: (onWarning, exported = []) =>
      record.save(createHistory(inputs, answers, logs, { grades, recorded, exported }), onWarning),
  };
}

/** What is known of the times of a class's work. */
interface ClassLogs {
  readonly moodle: readonly MoodleAssignment[];
  /** For recording. Judging and hashing get only `timing`, through which the log cannot be changed. */
  readonly log: GradingLog;
  readonly timing: Timing;
}

/** Enters this run's files and answers into the logs of earlier runs, with what the worksheets and settings say of their times. */
function openLogs(inputs: ClassInputs, { students, byName, results }: ClassAnswers, warn: Warn): ClassLogs {
  const { course, survey, isSelected, record, recordPath } = inputs;
  const { timeZone } = course.settings;
  const { deadlines, onTime } = survey.settings;
  const { origins } = survey;

  const moodle = course.roster?.worksheets.map((one) => linkWorksheet(one, students, timeZone, warn)) ?? [];
  const listings = moodle.flatMap((assignment) =>
    assignment.participants.map((one) => ({ ...one, assignment })),
  );
  const moved = survey.files.filter(({ path, origin }) => {
    const old = origins.get(path);
    return old !== undefined && old.origin.label !== origin?.label;
  });
  const times = new WorksheetTimes(record.history.worksheetTimes, moodle, moved, timeZone);

  const wasShown = (student: string, file: Submission, { id, review }: Attempt): boolean => {
    const target = { student, notebook: findHandout(file, id, survey.handouts)?.name, id };
    return review?.versions.every((version) => record.wasShown(target, version)) === true;
  };
  const log = new GradingLog(record.history.runs, { students, origins }, results, wasShown);
  const now = new Date();
  const hasPassed = (due: Date): boolean => !isCertainlyBefore(now, due, timeZone);
  const untimed = recordUntimedWork(log, { deadlines, onTime, students, isSelected, hasPassed });

  const studentDeadlines = new StudentDeadlines({ deadlines, timeZone, now, moodle, times, byName });
  for (const listing of listings) times.noteExtensions(listing, studentDeadlines.listExtensions(listing));
  const rules = { deadlines, onTime, timeZone, now, studentDeadlines, isSelected, recordPath };
  return { moodle, log, timing: { ...rules, listings, times, log, untimed } };
}

/**
 * Computes the grades that this version gives, with marks and penalties. It records in the log the times that it relies on, and in
 * the record the answer that each grade shows.
 */
function computeGrades(
  inputs: ClassInputs,
  { students, results }: ClassAnswers,
  { moodle, log, timing }: ClassLogs,
  warn: Warn,
): GradebookRow[] {
  const { course, survey, overrides, record } = inputs;
  const written = listAssignments(course.checks).filter(({ rubric }) => rubric !== undefined);
  const merged = mergeGrades({ ...survey, students }, results, {
    course: course.checks,
    listKept: (student) => listKept(student, inputs),
    written: new Set(written.map(({ id }) => id)),
    timing,
    log,
    overrides,
    record,
    warn,
  });
  const { selection } = survey;
  return withholdZeros(nameGroups(merged, students), {
    timing,
    moodle,
    selection,
    students,
    overrides,
    warn,
  });
}

function nameGroups(grades: readonly GradebookRow[], students: ClassAnswers['students']): GradebookRow[] {
  const uploads = students.flatMap((student) => student.uploads);
  const groups = new Map(uploads.flatMap(({ files, group }) => files.map(({ path }) => [path, group])));
  return grades.map((grade) => {
    const group = groups.get(grade.file ?? grade.review?.versions[0]?.file ?? '');
    return group === undefined ? grade : { ...grade, group };
  });
}

interface SettledGrades {
  readonly grades: readonly GradebookRow[];
  /** The final grades that stay, although this version would change them. */
  readonly kept: readonly GradeChange[];
  /** Hashes the inputs of a grade, for the record. */
  readonly findBasis: GradeInputs['findBasis'];
}

/** Restores the final grades whose inputs are the same, and tells each grade its student's deadline. */
async function settleGrades(
  { course, record, overrides }: ClassInputs,
  { byName }: ClassAnswers,
  { log, timing }: ClassLogs,
  computed: readonly GradebookRow[],
  { regrade, warn }: { readonly regrade: boolean; readonly warn: Warn },
): Promise<SettledGrades> {
  const checks =
    course.home === undefined ? new Map<string, string>() : await fingerprintOwnChecks(course.home);
  const { ownCases } = course.settings;
  const inputs = new GradeInputs({ timing, ownCases, checks, students: byName, overrides, record, warn });
  const { grades, kept, compared } = keepFinalGrades(computed, indexGrades(record.history.grades), {
    deadlines: timing.deadlines,
    inputs,
    regrade,
    withholdDoubtful: (grade) => withholdDoubtfulGrade(grade, byName.get(grade.student)),
    warn,
  });
  // The next run can repeat a hash only if the log has the time that went into it. A row without an id is for a file, and has no hash.
  log.recordTimes(inputs.listSightings([...compared, ...grades.filter(({ id }) => id !== '')]));

  const addDeadline = (grade: GradebookRow): GradebookRow => {
    const rows = selectOverrides(overrides, byName.get(grade.student) as Student);
    return { ...grade, ...timing.studentDeadlines.describe(grade, rows) };
  };
  return { grades: grades.map(addDeadline), kept, findBasis: (grade) => inputs.findBasis(grade) };
}

/** Releases up to 2.0.0 did not record what they exported, so Moodle may have any of their totals. */
const listExportedTotals = (earlier: GradingHistory, grades: readonly GradebookRow[]): RecordedTotal[] => [
  ...earlier.totals,
  ...(earlier.runs.length === 0 ? listFinalTotals(earlier.grades, grades) : []),
];

interface RunOutcome {
  readonly grades: readonly GradebookRow[];
  /** The grades to record, with those of the notebooks that this run has not graded. */
  readonly recorded: readonly RecordedGrade[];
  /** The totals that this run has put into Moodle's worksheet. */
  readonly exported: readonly RecordedTotal[];
}

/** Collects what this run leaves for the next. */
function createHistory(
  { course, survey, record }: ClassInputs,
  { results }: ClassAnswers,
  { log, timing }: ClassLogs,
  { grades, recorded, exported }: RunOutcome,
): GradingHistory {
  const totals = [...listExportedTotals(record.history, grades), ...exported];
  const cells = course.handouts.flatMap(listHandoutCells).map(fingerprintFileCell);
  return {
    files: course.home === undefined ? undefined : recordFiles(survey.students, survey, results, grades),
    grades: recorded,
    totals: [...new Map(totals.map((total) => [JSON.stringify(total), total])).values()],
    handoutCells: [...new Set([...record.history.handoutCells, ...cells])],
    worksheetTimes: timing.times.list(),
    runs: log.list(),
  };
}
