import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { formatAssignment } from '../../assignments/editions/editions.js';
import { fingerprintFileCell } from '../../jupyter/cell-fingerprint.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { isSameFile } from '../../util/files/same-file.node.js';
import { formatList } from '../../util/text/format-text.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';
import { listAssignments, NO_COURSE } from '../cells/find-assignments.js';
import { recordHandout } from '../cells/handout-cells.node.js';
import { checkWorksheets } from '../feedback/fill-worksheet.node.js';
import {
  compareNames,
  type FileReport,
  type FileResult,
  type Gradebook,
  type GradebookRow,
  listSources,
  type RecordedTotal,
  selectOverrides,
  sumFinal,
  sumPossible,
} from '../gradebook/gradebook.js';
import { warnOfOtherPossiblePoints } from '../gradebook/possible-points.js';
import { Journal } from '../grader/journal.node.js';
import { GradingLog } from '../lateness/grading-log.node.js';
import { LatenessJudge } from '../lateness/lateness.node.js';
import { UntimedWork } from '../lateness/untimed-work.js';
import { WorksheetTimes } from '../lateness/worksheet-times.node.js';
import { createGivenFileTest, listHandoutCells } from '../marking/handed-out.node.js';
import { mergeDownloads } from '../marking/merge-downloads.node.js';
import { describeUnplacedCells } from '../marking/unplaced-work.node.js';
import {
  compareGrades,
  indexGrades,
  listFinalTotals,
  parseEarlierGrades,
  type RecordedGrade,
} from '../record/changed-grades.js';
import { createHeirFinder } from '../record/follow-renames.js';
import { locateMarkRecord, MarkRecord } from '../record/mark-record.node.js';
import { recallAttempts, recordFiles } from '../record/recorded-files.node.js';
import { deriveFiles } from '../record/upgrade-record.node.js';
import { adoptHandoutPoints } from '../release/adopt-points.js';
import type { Student } from '../roster/identify-students.node.js';
import { readRoster } from '../roster/roster.node.js';
import type { Grader } from '../runner/grader-pool.node.js';
import { checkPointsNames } from '../settings/assignment-names.js';
import { isCertainlyBefore } from '../settings/calendar.node.js';
import { fingerprintOwnChecks, readCourseChecks } from '../settings/course-checks.node.js';
import { findLocalZone, readCourseSettings } from '../settings/course-settings.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { readCourseHandouts } from '../submissions/handouts.node.js';
import { linkWorksheet } from '../submissions/moodle-assignments.node.js';
import { findRetired } from '../submissions/workbook-editions.js';
import type { Warn } from '../text/read-text.node.js';
import { listClassRemedies } from './class-remedies.js';
import { forgetWork } from './forget-work.node.js';
import { gradeFiles } from './grade-files.node.js';
import { GradeInputs } from './grade-inputs.node.js';
import { keepFinalGrades } from './keep-final-grades.js';
import { allowForTeammates, createCopyMatcher, readHandoutCopies } from './match-copies.node.js';
import { findHandout, type MergeOptions, mayCountElsewhere, mergeGrades } from './merge-grades.node.js';
import { moveMisfiledMarks } from './misfiled-marks.node.js';
import { readOverrides } from './overrides.node.js';
import { listKeptAssignments, warnOfKeptAssignments } from './retired-assignments.js';
import { type ClassSurvey, surveyClass } from './survey-class.node.js';
import { withholdDoubtfulGrade } from './withhold-doubtful.js';
import { warnOfWorkNotDue, withholdZeros } from './withhold-zeros.node.js';

export interface ClassOptions {
  readonly workers?: number | undefined;
  /** Receives, before grading starts, the warning that `workers` may not fit. Default: it joins the other warnings. */
  readonly onShortage?: Warn;
  readonly grader?: Grader | undefined;
  readonly journal?: string | undefined;
  /** The journal of an earlier, complete run. */
  readonly cache?: string | undefined;
  readonly pictures?: boolean | undefined;
  /** These two default to the settings in `course.json`. */
  readonly deadlines?: Deadlines | null | undefined;
  readonly ownCases?: boolean | undefined;
  /** Rosters and worksheets, in addition to those in `course.json`. */
  readonly students?: string | readonly string[] | undefined;
  /** The names of the notebooks to grade. Default: all that anybody handed in. */
  readonly notebooks?: readonly string[] | undefined;
  /** Whether to adopt this version's results where it would change a final grade. */
  readonly regrade?: boolean | undefined;
  /** A student or group whose recorded grades are removed, as far as their files are gone. */
  readonly forget?: string | undefined;
  /** Whether the roster must be a Moodle worksheet that can be filled in. */
  readonly needsWorksheet?: boolean;
  /** Default: `overrides.csv` next to `course.json`, if it exists. */
  readonly overrides?: string | undefined;
  /** The file that the grades will replace. Without an overrides file, the record of earlier runs is beside it. */
  readonly out?: string | undefined;
  /** Paths that are not submissions. */
  readonly exclude?: readonly string[];
  readonly onProgress?: ((done: number, of: number) => void) | undefined;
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
 * Returns the folder above the submissions, if it is a course.
 *
 * @throws ArgumentError if they are elsewhere in a course. A part of `submitted` would be graded without the other versions.
 */
export function findCourse(submissions: string): string | undefined {
  const parent = dirname(resolve(submissions));
  if (isCourse(parent)) return parent;
  const course = findEnclosingCourse(resolve(submissions));
  if (course === undefined) return undefined;
  throw new ArgumentError(
    `'${submissions}' is not next to ${join(course, 'course.json')}, so the course's deadlines, points and overrides would not apply. With the students' folders or the downloads directly in ${join(course, 'submitted')}, grade the course, and choose notebooks with --notebook: quorumlab grade ${quoteForShell(course)}`,
  );
}

const isCourse = (folder: string): boolean => existsSync(join(folder, 'course.json'));

function findEnclosingCourse(path: string): string | undefined {
  if (isCourse(path)) return path;
  return dirname(path) === path ? undefined : findEnclosingCourse(dirname(path));
}

/**
 * Grades a folder or zip file of submissions. The teacher's files are validated before any answer runs.
 *
 * @throws ArgumentError if there are no notebooks, one of the teacher's files is invalid, or a course's notebook is outside its course
 */
export async function gradeClass(folder: string, options: ClassOptions): Promise<ClassResults> {
  const warnings = new Set<string>();
  const warn: Warn = (message) => void warnings.add(message);
  const home = findCourse(folder);
  const settings = readCourseSettings(dirname(resolve(folder)), warn);
  const { ownCases = settings.ownCases, students = [], regrade = false } = options;
  const { timeZone } = settings;
  const rosterPaths = [settings.students, students].flat();
  const roster =
    rosterPaths.length === 0
      ? undefined
      : readRoster(settings.students, [students].flat(), warn, options.notebooks?.length === 1);
  if (options.needsWorksheet) checkWorksheets(roster?.worksheets ?? []);

  const defined = home === undefined ? NO_COURSE : await readCourseChecks(home);
  let handouts = home === undefined ? [] : await readCourseHandouts(home, defined);
  const course = adoptHandoutPoints(defined, handouts, warn);
  if (home !== undefined && course !== defined) handouts = await readCourseHandouts(home, course);

  const usual = home === undefined ? undefined : join(home, 'overrides.csv');
  await mergeDownloads(options.overrides ?? usual, folder, warn);
  const { out } = options;
  const hidden = out && join(dirname(out), `.${basename(out)}`);
  const recordPath = [options.overrides, usual, hidden]
    .filter((path) => path !== undefined)
    .map(locateMarkRecord)[0];
  const record = new MarkRecord(recordPath, () => readResults(out));
  const found = await surveyClass(folder, {
    notebooks: options.notebooks,
    course,
    handouts,
    roster,
    settings: options.deadlines === undefined ? settings : { ...settings, deadlines: options.deadlines },
    earlier: record.history.grades,
    // Outside a course, one record may serve the downloads of different classes.
    listRecorded: (present) =>
      home === undefined ? [] : (record.history.files ?? deriveFiles(record, present)),
    regrade,
    isGiven: createGivenFileTest(home),
    exclude: [
      ...(options.exclude ?? []),
      ...[options.journal, options.overrides, recordPath, ...rosterPaths].filter(
        (path) => path !== undefined,
      ),
    ],
    warn,
  });
  const released = home === undefined ? found.files.find(({ needsCourse }) => needsCourse) : undefined;
  if (released !== undefined)
    throw new ArgumentError(
      `${released.path} is from a course with its own assignments or points, which do not apply outside it. Put the submissions into that course's \`submitted\` folder, and grade the course.`,
    );
  const { deadlines, onTime } = found.settings;
  const numbered = handouts.length > 0 ? handouts : found.files;
  checkPointsNames(
    defined,
    numbered.flatMap(({ assignments }) => assignments),
    warn,
  );
  const path = options.overrides ?? (usual !== undefined && existsSync(usual) ? usual : undefined);
  if (path !== undefined && usual !== undefined && existsSync(usual) && !isSameFile(path, usual))
    warn(`${path} is used instead of ${usual}, whose marks and extensions do not count in this run.`);
  const { selection } = found;
  const isSelected = (notebook: string): boolean => selection?.includes(notebook) ?? true;
  record.followRenames(createHeirFinder(record.history.grades, found.students, found.origins));
  const readRows = (): Override[] =>
    path === undefined ? [] : readOverrides(path, { ...found, course, record, isSelected, timeZone, warn });
  let overrides = readRows();
  if (path !== undefined && (await moveMisfiledMarks(path, overrides, found, record, warn)))
    overrides = readRows();
  if (options.forget !== undefined) {
    const { files, note } = await forgetWork(options.forget, found, overrides, path);
    await record.save({ ...record.history, files }, warn);
    const results = await gradeClass(folder, { ...options, forget: undefined });
    return { ...results, warnings: [note, ...results.warnings] };
  }
  const isGraded = ({ name, isIrrelevant }: Student): boolean =>
    !isIrrelevant || overrides.some(({ student, points }) => student === name && points !== undefined);
  const issued = readHandoutCopies(home, found.handouts);
  const survey = {
    ...found,
    students: allowForTeammates(issued, course, found.students.filter(isGraded), warn),
  };

  const isWanted = (file: Submission): boolean =>
    file.handouts.length === 0 ||
    file.assignments.some(({ id }) => mayCountElsewhere(id, survey.handouts, isSelected)) ||
    [...file.handouts, ...file.assignments.map(({ id }) => findHandout(file, id, survey.handouts))].some(
      (handout) => handout !== undefined && isSelected(handout.name),
    );
  const notebooks = survey.files.filter(
    (file) => file.kind === 'notebook' && file.origin !== null && isWanted(file),
  );
  const journal = new Journal(options.journal, options.cache, warn);
  if (selection !== undefined) journal.keepCached();
  const earlierCells = new Set(record.history.handoutCells);
  const answered = new Set(notebooks.flatMap(({ assignments }) => assignments.map(({ id }) => id)));
  const results = await gradeFiles(
    notebooks.filter(({ recorded }) => !recorded),
    {
      course,
      handouts: handouts.map(recordHandout),
      earlierCells,
      sources: handouts.filter(
        ({ name, assignments }) => isSelected(name) && assignments.some(({ id }) => answered.has(id)),
      ),
      warn,
      ownCases,
      listMembers: (file) =>
        survey.students.flatMap(({ name, uploads }) =>
          uploads.flatMap(({ group, files }) =>
            group !== undefined && files.includes(file) ? [name, group] : [],
          ),
        ),
      matchCopy: createCopyMatcher(issued, course, survey.students, warn),
      pictures: options.pictures ?? false,
      workers: options.workers,
      onShortage: options.onShortage ?? warn,
      grader: options.grader,
      journal,
      onProgress: options.onProgress,
    },
  );
  for (const file of notebooks) if (file.recorded) results.set(file, recallAttempts(file, found.origins));
  const moodle =
    roster?.worksheets.map((worksheet) => linkWorksheet(worksheet, survey.students, timeZone, warn)) ?? [];
  const moved = found.files.filter(({ path, origin }) => {
    const old = found.origins.get(path);
    return old !== undefined && old.origin.label !== origin?.label;
  });
  const times = new WorksheetTimes(record.history.worksheetTimes, moodle, moved, timeZone);
  const log = new GradingLog(record.history.runs, survey, results, (student, file, attempt) => {
    const target = {
      student,
      notebook: findHandout(file, attempt.id, survey.handouts)?.name,
      id: attempt.id,
    };
    return attempt.review?.versions.every((version) => record.wasShown(target, version)) === true;
  });
  const hasPassed = (due: Date): boolean => !isCertainlyBefore(new Date(), due, timeZone);
  const untimed = new UntimedWork({
    deadlines,
    onTime,
    students: survey.students,
    log,
    isSelected,
    hasPassed,
  });
  const byName = new Map(survey.students.map((student) => [student.name, student]));
  const rules = {
    deadlines,
    timeZone,
    onTime,
    moodle,
    times,
    recordPath,
    log,
    untimed,
    isSelected,
    byName,
    warn,
  };
  const written = new Set(
    listAssignments(course).flatMap(({ id, rubric }) => (rubric === undefined ? [] : id)),
  );
  const earlier = record.history.grades;
  // Without a course's notebooks, the student's own edition says what counts.
  const records = {
    course,
    handouts: survey.handouts,
    overrides,
    earlier: handouts.length > 0 ? earlier : [],
  };
  const listKept = (student: Student<Submission>) => listKeptAssignments(student, records);
  const judge = new LatenessJudge(rules);
  const context = { ...rules, judge, overrides };
  const merged = mergeGrades(survey, results, { ...context, course, listKept, record, written });
  const computed = withholdZeros(nameGroups(merged, survey), {
    ...context,
    selection,
    students: survey.students,
  });
  const checks = home === undefined ? new Map<string, string>() : await fingerprintOwnChecks(home);
  const inputs = new GradeInputs({ ...context, ownCases, checks, students: byName, record });
  const { grades: settled, kept } = keepFinalGrades(computed, indexGrades(earlier), {
    ...{ deadlines, inputs, regrade },
    withholdDoubtful: (grade) => withholdDoubtfulGrade(grade, byName.get(grade.student)),
  });
  const quietJudge = judge.copyQuietly();
  quietJudge.rememberExtensions();
  const grades = settled.map((grade) => ({
    ...grade,
    ...quietJudge.describeDeadline(grade, selectOverrides(overrides, byName.get(grade.student) as Student)),
  }));
  warnOfWorkNotDue(grades, deadlines, warn);
  warnOfKeptAssignments(grades, survey.handouts, warn);
  const files = reportFiles(found, results, { course, listKept, isWanted, warn });
  const due = survey.handouts
    .filter(({ name }) => grades.some((one) => one.notebook === name && one.assignment !== '' && !one.notDue))
    .sort((a, b) => compareNames(a.name, b.name));
  const gone = new Set(found.files.flatMap(({ path, recorded }) => (recorded ? path : [])));
  warnOfOtherPossiblePoints(grades, due, gone, warn);
  warnOfGaps(survey.students, overrides, deadlines, warn);
  for (const name of selection?.filter((name) => !grades.some(({ notebook }) => notebook === name)) ?? [])
    warn(`Nobody handed in ${name}, so it has no grades.`);
  const findBasis = (grade: GradebookRow) => inputs.findBasis(grade);
  const { changes, recorded } = compareGrades(earlier, grades, { findBasis, regrade, warn });
  // Releases up to 2.0.0 did not record what they exported, so Moodle may have any of their totals.
  const totals = [
    ...record.history.totals,
    ...(record.history.runs.length === 0 ? listFinalTotals(earlier, grades) : []),
  ];
  const handoutCells = [
    ...new Set([...earlierCells, ...handouts.flatMap(listHandoutCells).map(fingerprintFileCell)]),
  ];
  return {
    grades,
    changes,
    kept,
    recalled: listRecalled(grades, gone),
    allNotebooks: survey.handouts.map(({ name }) => name),
    courseId: recordPath && record.id,
    files,
    overrides,
    selection,
    moodle,
    roster: roster?.path,
    students: survey.students,
    handouts: due,
    exportedTotals: totals,
    remedies: listClassRemedies(grades, { onTime, localZone: findLocalZone() }),
    warnings: [...warnings],
    recordAnswers(onWarning, exported = []) {
      const all = new Map([...totals, ...exported].map((total) => [JSON.stringify(total), total]));
      const files = home === undefined ? undefined : recordFiles(found.students, found, results, grades);
      const history = { files, grades: recorded, totals: [...all.values()], handoutCells };
      return record.save({ ...history, worksheetTimes: times.list(), runs: log.list() }, onWarning);
    },
  };
}

function readResults(out: string | undefined): RecordedGrade[] {
  const hasResults = out !== undefined && statSync(out, { throwIfNoEntry: false })?.isFile();
  return hasResults ? parseEarlierGrades(readFileSync(out, 'utf8')) : [];
}

function listRecalled(grades: readonly GradebookRow[], gone: ReadonlySet<string>): string[] {
  const sheets = groupBy(grades, ({ student, notebook }) => `${student}, ${notebook}`);
  return [...sheets].flatMap(([title, own]) => {
    const paths = [...new Set(own.flatMap(listSources))].filter((path) => gone.has(path));
    return paths.length === 0
      ? []
      : `${title}: ${sumFinal(own) ?? 'open'} of ${sumPossible(own)}, from ${formatList(paths)}.`;
  });
}

function nameGroups(grades: readonly GradebookRow[], { students }: ClassSurvey): GradebookRow[] {
  const uploads = students.flatMap((student) => student.uploads);
  const groups = new Map(uploads.flatMap(({ files, group }) => files.map(({ path }) => [path, group])));
  return grades.map((grade) => {
    const group = groups.get(grade.file ?? grade.review?.versions[0]?.file ?? '');
    return group === undefined ? grade : { ...grade, group };
  });
}

interface ReportOptions extends Pick<MergeOptions, 'course' | 'listKept' | 'warn'> {
  readonly isWanted: (file: Submission) => boolean;
}

function reportFiles(
  { files, students, handouts }: ClassSurvey,
  results: ReadonlyMap<Submission, FileResult>,
  { course, listKept, isWanted, warn }: ReportOptions,
): FileReport[] {
  const owners = new Map(
    students.flatMap(({ name, uploads }) =>
      uploads.flatMap(({ files, group }) => files.map((file) => [file, group ?? name] as const)),
    ),
  );
  const judge = (file: Submission): [FileReport['status'], string] => {
    if (file.kind === 'timestamp')
      return [
        'ignored',
        file.origin?.platform
          ? "It is part of the student's upload, so it is no evidence of the time."
          : 'It is a submission time.',
      ];
    if (file.kind === 'clutter') return ['ignored', file.problem ?? ''];
    if (!isWanted(file)) return ['ignored', 'Its notebook was not chosen for grading.'];
    const result = file.problem ?? results.get(file);
    if (typeof result === 'string') return ['not graded', result];
    if ((result ?? file.assignments).length === 0) return ['not graded', 'It has no assignment.'];
    if (result === undefined)
      return ['not graded', "Its name does not say whose it is. Move it into its student's folder."];
    const unlisted = result.filter(({ id }) => findHandout(file, id, handouts) === undefined);
    const authors =
      unlisted.length === 0
        ? []
        : students.filter(({ uploads }) => uploads.some((one) => one.files.includes(file)));
    const kept = authors.flatMap(listKept);
    const foreign = unlisted.filter(({ id }) => !kept.some((one) => one.id === id));
    const names = foreign.map((one) =>
      formatAssignment(file.assignments.find(({ id }) => id === one.id) ?? one),
    );
    const reason = `It has assignments that are in no handout of the course: ${formatList(names)}.`;
    if (result.every((one) => foreign.includes(one) || one.verdict === 'missing'))
      return ['not graded', reason];
    // A sheet leaves out the practice exercises, which the student's whole notebook has.
    const lost = foreign.filter(({ of, verdict }) => of > 0 && verdict !== 'not started');
    const retired = lost.filter(({ id }) =>
      file.handouts.some((one) => findRetired(one, id, handouts, course)),
    );
    const remedy =
      retired.length === 0
        ? ''
        : ` To count ${formatList(retired.map(({ id }) => `#${id}`))} for this student, enter the points in the overrides.`;
    if (lost.length > 0) warn(`${file.path} is graded in part. ${reason}${remedy}`);
    if (file.recorded)
      return ['graded', 'It is no longer among the submissions, so its recorded grades count.'];
    return ['graded', describeUnplacedCells(result[0]?.review?.unplacedCells ?? [])];
  };
  return files.map((file) => {
    const [status, reason] = judge(file);
    return {
      path: file.path,
      student: owners.get(file) ?? '',
      notebook: file.handouts[0]?.name ?? '',
      status,
      reason,
    };
  });
}

/** Warns of students whose zeros may be a mistake, and of overrides without effect. */
function warnOfGaps(
  students: ClassSurvey['students'],
  overrides: readonly Override[],
  deadlines: Deadlines | null,
  warn: Warn,
): void {
  const list = (text: string, some: readonly { readonly name: string }[]): void => {
    if (some.length > 0) warn(`${text}: ${some.map(({ name }) => name).join('; ')}.`);
  };
  const absent = students.filter(({ uploads }) => uploads.length === 0);
  const present = students.filter(({ uploads }) => uploads.length > 0);
  list(
    'These students on the roster handed in nothing',
    absent.filter((one) => !one.mayHaveSubmitted),
  );
  list(
    'These students on the roster have no submission and no total, since one that could not be matched may be theirs',
    absent.filter((one) => one.mayHaveSubmitted),
  );
  if (present.some((one) => one.mayHaveSubmitted))
    warn(
      'Until every submission matches the roster, a notebook that a student seems not to have handed in has no total.',
    );
  list(
    'These students handed in no notebook that could be graded',
    present.filter(
      ({ uploads }) =>
        !uploads.some(({ files }) =>
          files.some(({ kind, handouts }) => kind === 'notebook' && handouts.length > 0),
        ),
    ),
  );
  for (const { student, notebook, extension, daysLate } of overrides) {
    const hasDeadline = notebook === undefined ? deadlines !== null : deadlines?.due.has(notebook);
    if (!hasDeadline && (extension ?? daysLate) !== undefined)
      warn(
        `The overrides change a deadline of ${student}, but course.json has no deadline for ${notebook ?? 'any notebook'}.`,
      );
  }
}
