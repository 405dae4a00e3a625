/**
 * The first stages of `gradeClass`: they read the teacher's files and find who handed in what, before any answer runs.
 *
 * For `agreement/submitted`, `readCourse` reads `agreement/course.json`, the roster, the checks and the handouts. `readClass` adds
 * the submissions, `agreement/overrides.csv`, and the record of earlier runs in `agreement/overrides.marked.json`.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { ArgumentError } from '../../util/arguments/errors.js';
import { isSameFile } from '../../util/files/same-file.node.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';
import { type CourseChecks, NO_COURSE } from '../cells/find-assignments.js';
import { checkWorksheets } from '../feedback/fill-worksheet.node.js';
import { createGivenFileTest } from '../marking/handed-out.node.js';
import { mergeDownloads } from '../marking/merge-downloads.node.js';
import { parseEarlierGrades, type RecordedGrade } from '../record/changed-grades.js';
import { createHeirFinder } from '../record/follow-renames.js';
import { locateMarkRecord, MarkRecord } from '../record/mark-record.node.js';
import { deriveFiles } from '../record/upgrade-record.node.js';
import { adoptHandoutPoints } from '../release/adopt-points.js';
import type { Student } from '../roster/identify-students.node.js';
import { type Roster, readRoster } from '../roster/roster.node.js';
import { checkPointsNames } from '../settings/assignment-names.js';
import { readCourseChecks } from '../settings/course-checks.node.js';
import { type CourseSettings, readCourseSettings } from '../settings/course-settings.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { type Handout, readCourseHandouts } from '../submissions/handouts.node.js';
import type { Warn } from '../text/read-text.node.js';
import { moveMisfiledMarks } from './misfiled-marks.node.js';
import { readOverrides } from './overrides.node.js';
import { type KeptAssignment, listKeptAssignments } from './retired-assignments.js';
import { type ClassSurvey, surveyClass } from './survey-class.node.js';

export interface ReadOptions {
  /** These two default to the settings in `course.json`. */
  readonly deadlines?: Deadlines | null | undefined;
  readonly ownCases?: boolean | undefined;
  /** Rosters and worksheets, in addition to those in `course.json`. */
  readonly students?: string | readonly string[] | undefined;
  /** The names of the notebooks to grade. Default: all that anybody handed in. */
  readonly notebooks?: readonly string[] | undefined;
  /** Whether to adopt this version's results where it would change a final grade. */
  readonly regrade?: boolean | undefined;
  /** Whether the roster must be a Moodle worksheet that can be filled in. */
  readonly needsWorksheet?: boolean;
  /** Default: `overrides.csv` next to `course.json`, if it exists. */
  readonly overrides?: string | undefined;
  /** The file that the grades will replace. Without an overrides file, the record of earlier runs is beside it. */
  readonly out?: string | undefined;
  readonly journal?: string | undefined;
  /** Paths that are not submissions. */
  readonly exclude?: readonly string[];
}

/** What the teacher has set up. */
export interface Course {
  /** The folder of `course.json`. Undefined if the submissions are in no course. */
  readonly home: string | undefined;
  /** Those of `course.json`, as far as the options do not replace them. */
  readonly settings: CourseSettings;
  readonly roster: Roster | undefined;
  /** The checks as the course defines them. */
  readonly definedChecks: CourseChecks;
  /** The same, with the points that the handouts state. */
  readonly checks: CourseChecks;
  /** The course's own notebooks. Without any, the workbook's are graded. */
  readonly handouts: readonly Handout[];
}

/** Everything that a class's grades depend on. */
export interface ClassInputs {
  readonly course: Course;
  readonly survey: ClassSurvey;
  /** Whether a notebook is graded in this run. */
  readonly isSelected: (notebook: string) => boolean;
  /** The record of earlier runs, under the students' present names. */
  readonly record: MarkRecord;
  readonly recordPath: string | undefined;
  readonly overrides: readonly Override[];
  readonly overridesPath: string | undefined;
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
 * Reads the course that a folder of submissions is in.
 *
 * @throws ArgumentError if one of its files is invalid
 */
export async function readCourse(folder: string, options: ReadOptions, warn: Warn): Promise<Course> {
  const home = findCourse(folder);
  const stored = readCourseSettings(dirname(resolve(folder)), warn);
  const { deadlines = stored.deadlines, ownCases = stored.ownCases } = options;
  const added = [options.students ?? []].flat();
  const settings = { ...stored, deadlines, ownCases, students: [...stored.students, ...added] };
  const roster =
    settings.students.length === 0
      ? undefined
      : readRoster(stored.students, added, warn, options.notebooks?.length === 1);
  if (options.needsWorksheet) checkWorksheets(roster?.worksheets ?? []);

  const definedChecks = home === undefined ? NO_COURSE : await readCourseChecks(home);
  const readHandouts = async (checks: CourseChecks): Promise<Handout[]> =>
    home === undefined ? [] : readCourseHandouts(home, checks);
  const definedHandouts = await readHandouts(definedChecks);
  const checks = adoptHandoutPoints(definedChecks, definedHandouts, warn);
  const handouts = checks === definedChecks ? definedHandouts : await readHandouts(checks);
  return { home, settings, roster, definedChecks, checks, handouts };
}

/**
 * Reads the submissions, the record and the overrides. It first updates the overrides file with the marks that were downloaded from
 * the class page, and afterwards with those whose file has moved to another student.
 *
 * @throws ArgumentError if there are no notebooks, the record or the overrides are invalid, or a course's notebook is outside its course
 */
export async function readClass(
  folder: string,
  course: Course,
  options: ReadOptions,
  warn: Warn,
): Promise<ClassInputs> {
  const usual = course.home === undefined ? undefined : join(course.home, 'overrides.csv');
  await mergeDownloads(options.overrides ?? usual, folder, warn);

  const { out } = options;
  const beside = options.overrides ?? usual ?? (out && join(dirname(out), `.${basename(out)}`));
  const recordPath = beside === undefined ? undefined : locateMarkRecord(beside);
  const record = new MarkRecord(recordPath, () => readResults(out));
  const survey = await surveySubmissions(folder, course, { record, recordPath }, options, warn);
  const isSelected = (notebook: string): boolean => survey.selection?.includes(notebook) ?? true;
  record.followRenames(createHeirFinder(record.history.grades, survey.students, survey.origins));

  const overridesPath = chooseOverrides(options.overrides, usual, warn);
  const inputs = { course, survey, isSelected, record, recordPath, overridesPath };
  return { ...inputs, overrides: await readMovedOverrides(inputs, warn) };
}

function readResults(out: string | undefined): RecordedGrade[] {
  const hasResults = out !== undefined && statSync(out, { throwIfNoEntry: false })?.isFile();
  return hasResults ? parseEarlierGrades(readFileSync(out, 'utf8')) : [];
}

/** Surveys the submissions, and checks that they fit the course. */
async function surveySubmissions(
  folder: string,
  { home, settings, roster, definedChecks, checks, handouts }: Course,
  { record, recordPath }: Pick<ClassInputs, 'record' | 'recordPath'>,
  { notebooks, regrade = false, exclude = [], journal, overrides }: ReadOptions,
  warn: Warn,
): Promise<ClassSurvey> {
  const survey = await surveyClass(folder, {
    notebooks,
    course: checks,
    handouts,
    roster,
    settings,
    earlier: record.history.grades,
    // Outside a course, one record may serve the downloads of different classes.
    listRecorded: (present) =>
      home === undefined ? [] : (record.history.files ?? deriveFiles(record, present)),
    regrade,
    isGiven: createGivenFileTest(home),
    exclude: [...exclude, journal, overrides, recordPath, ...settings.students].filter(
      (path) => path !== undefined,
    ),
    warn,
  });
  const released = home === undefined ? survey.files.find(({ needsCourse }) => needsCourse) : undefined;
  if (released !== undefined)
    throw new ArgumentError(
      `${released.path} is from a course with its own assignments or points, which do not apply outside it. Put the submissions into that course's \`submitted\` folder, and grade the course.`,
    );
  const numbered = handouts.length > 0 ? handouts : survey.files;
  checkPointsNames(
    definedChecks,
    numbered.flatMap(({ assignments }) => assignments),
    warn,
  );
  return survey;
}

/** Prefers the file that the teacher has named to the course's own. */
function chooseOverrides(
  named: string | undefined,
  usual: string | undefined,
  warn: Warn,
): string | undefined {
  if (usual === undefined || !existsSync(usual)) return named;
  if (named !== undefined && !isSameFile(named, usual))
    warn(`${named} is used instead of ${usual}, whose marks and extensions do not count in this run.`);
  return named ?? usual;
}

/** Reads the overrides, as they are once each mark has followed its file. */
async function readMovedOverrides(
  { course, survey, isSelected, record, overridesPath: path }: Omit<ClassInputs, 'overrides'>,
  warn: Warn,
): Promise<Override[]> {
  if (path === undefined) return [];
  const { timeZone } = course.settings;
  const context = { ...survey, course: course.checks, record, isSelected, timeZone, warn };
  const rows = readOverrides(path, context);
  const hasMoved = await moveMisfiledMarks(path, rows, survey, record, warn);
  return hasMoved ? readOverrides(path, context) : rows;
}

/** Lists the retired assignments that count for a student. */
export const listKept = (
  student: Student<Submission>,
  { course, survey, overrides, record }: ClassInputs,
): KeptAssignment[] =>
  listKeptAssignments(student, {
    course: course.checks,
    handouts: survey.handouts,
    overrides,
    // Without a course's notebooks, the student's own edition says what counts.
    earlier: course.handouts.length > 0 ? record.history.grades : [],
  });
