import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { stderr, stdout } from 'node:process';
import { formatQuantity } from '../figures/core/format-text.js';
import type { ClassResults } from '../grading/class/grade-class.node.js';
import { type ClassPageOptions, renderClassPage } from '../grading/feedback/class-page.js';
import { nameStudentPages, renderStudentPage, toFileName } from '../grading/feedback/student-page.js';
import {
  awaitsMark,
  collapseGroups,
  findPossible,
  formatLatenessRow,
  formatPointsRow,
  type Gradebook,
  listUnknownLateness,
  type RecordedTotal,
} from '../grading/gradebook/gradebook.js';
import {
  formatCanvasCsv,
  formatFilesCsv,
  formatGradesCsv,
  formatGradesJson,
  formatTotalsCsv,
  listOpenTotals,
} from '../grading/gradebook/gradebook-csv.js';
import { isGraderPage } from '../grading/gradebook/html-page.js';
import { differInPossiblePoints } from '../grading/gradebook/possible-points.js';
import { differInLateness } from '../grading/gradebook/review.js';
import { renderAnswers } from '../grading/marking/render-answers.node.js';
import {
  formatChange,
  formatKept,
  HOW_TO_FORGET,
  HOW_TO_REGRADE,
  STILL_SHOWN,
} from '../grading/record/changed-grades.js';
import { addByteOrderMark, OVERRIDE_COLUMNS } from '../grading/settings/override-rows.js';
import { readText, type Warn } from '../grading/text/read-text.node.js';
import { removeFile, writeFileAtomically } from '../util/files/atomic-write.node.js';
import { ignoreInGit } from '../util/files/ignore-in-git.node.js';
import { isSameFile } from '../util/files/same-file.node.js';
import { formatCount, formatList } from '../util/text/format-text.js';

/** The files of `quorumlab grade`, by their flags. */
export interface ResultPaths {
  readonly out: string;
  readonly totals?: string;
  readonly canvas?: string;
  readonly moodle?: string;
  readonly moodleFeedback?: string;
  readonly canvasFeedback?: string;
  readonly files?: string;
  readonly report?: string;
  readonly feedback?: string;
  /** Whether that folder is the course's own, which has no other class's pages. */
  readonly ownsFeedback?: boolean;
  /** The teacher's file, which is created here if it is missing. */
  readonly overrides?: string;
}

/** The number of lines of a list in the terminal, if a file has the whole list. */
const MAX_LISTED = 20;

/** Writes the results of grading, and prints what the teacher must know. */
export async function writeResults(results: ClassResults, paths: ResultPaths): Promise<void> {
  const hasPages = paths.report ?? paths.feedback ?? paths.moodleFeedback ?? paths.canvasFeedback;
  const gradebook = hasPages ? await renderAnswers(results) : results;
  const { grades, students, roster } = gradebook;
  const { out, totals, files, report, feedback } = paths;
  const unlisted = students.filter(({ entry }) => entry === undefined).map(({ name }) => name);
  const unaddressed = students
    .filter(({ entry }) => entry && entry.email === undefined)
    .map(({ name }) => name);
  const hasAddresses = totals !== undefined && students.some(({ entry }) => entry?.email);
  const remedy = hasAddresses
    ? ` Moodle refuses ${totals} until you give their rows an address, or delete them.`
    : '';
  const warnings = [
    ...(roster && unlisted.length > 0
      ? [`These students are not in ${roster}: ${unlisted.join(', ')}.${remedy}`]
      : []),
    ...(hasAddresses && unaddressed.length > 0
      ? [`These students have no email address in ${roster}: ${unaddressed.join(', ')}.${remedy}`]
      : []),
    ...gradebook.warnings,
  ];
  const overrides = paths.overrides ?? 'a .csv file that you name with --overrides';

  // First, because it refuses a worksheet that does not fit, and then no file should have changed.
  const exported = await writePlatformFiles(gradebook, paths, (warning) => {
    if (!warnings.includes(warning)) warnings.push(warning);
  });
  await writeFileAtomically(out, /\.json$/i.test(out) ? formatGradesJson(grades) : formatGradesCsv(grades));
  if (totals !== undefined) await writeFileAtomically(totals, formatTotalsCsv(gradebook));
  if (files !== undefined) await writeFileAtomically(files, formatFilesCsv(gradebook));
  warnings.push(...warnOfImports(gradebook, paths));
  const pages = new Map<string, string>();
  if (feedback !== undefined) {
    await ignoreInGit(feedback, ['/*.html']);
    warnings.push(...(await removeOldPages(feedback, gradebook, paths)));
    for (const [student, name] of nameStudentPages(gradebook)) {
      pages.set(student, join(feedback, name));
      await writeFileAtomically(join(feedback, name), renderStudentPage(student, gradebook));
    }
  }
  // Before the class page, which describes that file.
  if (paths.overrides !== undefined && !existsSync(paths.overrides))
    createOverrides(paths.overrides, listPending(gradebook).formatRows(''));
  if (report !== undefined) {
    const linkStudent = (student: string): string | undefined => {
      const page = pages.get(student);
      return page && relative(dirname(report), page).split(sep).map(encodeURIComponent).join('/');
    };
    await writeFileAtomically(
      report,
      renderClassPage(
        { ...gradebook, warnings },
        { ...(await describeOverrides(paths.overrides, report, gradebook)), linkStudent },
      ),
    );
  }
  await results.recordAnswers((warning) => warnings.push(warning), exported);

  stdout.write(
    `${out}: ${formatQuantity(grades.filter(({ of }) => of > 0).length, 'grade')} for ${formatQuantity(students.length, 'student')}\n`,
  );
  for (const warning of warnings) print(warning);
  if (gradebook.changes.length > 0) {
    print(
      `Grades that were final and have changed: ${formatCount(gradebook.changes.length)}. ${STILL_SHOWN}`,
    );
    // In full, because the next run replaces the list on the class page.
    printList(gradebook.changes.map(formatChange), undefined);
  }
  if (gradebook.kept.length > 0) {
    print(
      `Final grades that stay, although new work would be graded differently: ${formatCount(gradebook.kept.length)}. ${HOW_TO_REGRADE}`,
    );
    printList(gradebook.kept.map(formatKept), report);
  }
  if (gradebook.recalled.length > 0) {
    print(
      `Grades that stay, although their files are gone: ${formatCount(gradebook.recalled.length)}. ${HOW_TO_FORGET}`,
    );
    printList(gradebook.recalled, report);
  }
  const skipped = gradebook.files.filter(({ status }) => status === 'not graded');
  if (skipped.length > 0) {
    print(`Files that were not graded: ${formatCount(skipped.length)}.`);
    printList(
      skipped.map(({ path, reason }) => `${path}: ${reason}`),
      files ?? report,
    );
  }
  reportPending(gradebook, paths, overrides);
  for (const remedy of gradebook.remedies) print(remedy);
}

/** Describes the overrides file for the class page, which saves it. */
async function describeOverrides(
  path: string | undefined,
  report: string,
  { courseId, students, allNotebooks }: ClassResults,
): Promise<Omit<ClassPageOptions, 'linkStudent'>> {
  const { readMergedRevisions } = await import('../grading/marking/merge-downloads.node.js');
  const merged = path === undefined ? {} : readMergedRevisions(path);
  const { listRowTargets } = await import('../grading/settings/edit-overrides.js');
  const contents =
    path === undefined || !existsSync(path)
      ? undefined
      : {
          modified: statSync(path).mtimeMs,
          targets: listRowTargets(readText(path), path),
          students: students.flatMap(({ name, entry, formerNames = [], uploads }) =>
            [
              name,
              entry?.email ?? [],
              entry?.login ?? [],
              formerNames,
              uploads.flatMap(({ group }) => group ?? []),
            ].flat(),
          ),
          notebooks: allNotebooks,
        };
  return {
    course: courseId ?? resolve(path ?? report),
    formerCourse: resolve(path ?? report),
    run: randomUUID(),
    overrides: { name: basename(path ?? 'overrides.csv'), exists: path !== undefined, merged, contents },
    overridesPath: path && resolve(path),
  };
}

/** Returns the totals that are now in Moodle's worksheet. */
async function writePlatformFiles(
  gradebook: Gradebook,
  { moodle, moodleFeedback, canvas, canvasFeedback }: ResultPaths,
  warn: Warn,
): Promise<readonly RecordedTotal[]> {
  // Loaded on demand, like the rest of the grader, so that other commands start quickly.
  const { fillWorksheet } = await import('../grading/feedback/fill-worksheet.node.js');
  const { packCanvasFeedback, packMoodleFeedback } = await import(
    '../grading/feedback/feedback-archives.node.js'
  );
  // Either of Moodle's files may be refused, and then neither is written.
  const files = new Map<string, string | Uint8Array>();
  const filled = moodle === undefined ? undefined : { path: moodle, ...fillWorksheet(gradebook, warn) };
  if (filled !== undefined) files.set(filled.path, filled.text);
  if (moodleFeedback !== undefined) files.set(moodleFeedback, packMoodleFeedback(gradebook, warn));
  for (const [path, content] of files) await writeFileAtomically(path, content);
  if (canvas !== undefined) await writeFileAtomically(canvas, formatCanvasCsv(gradebook));
  if (canvasFeedback !== undefined)
    await writeFileAtomically(canvasFeedback, packCanvasFeedback(gradebook, warn));
  return filled?.exported ?? [];
}

/**
 * On both platforms, a gradebook import erases the grade of a cell without a number, and a column has one maximum. Moodle's needs
 * email addresses.
 */
function warnOfImports(gradebook: Gradebook, { totals, canvas, moodle }: ResultPaths): string[] {
  const { grades, handouts, students } = gradebook;
  const open = listOpenTotals(gradebook);
  const mixed = handouts.map(({ name }) => name).filter((name) => differInPossiblePoints(grades, name));
  if (canvas !== undefined)
    return [
      ...(open.length > 0
        ? [`${canvas} leaves out these students, whose total is open: ${open.join('; ')}.`]
        : []),
      ...mixed.map(
        (name) =>
          `The possible points of ${name} differ between students, so ${canvas} scales each total to ${findPossible(grades, name)}. Check that Canvas's assignment has that maximum.`,
      ),
    ];
  const mayBeImported =
    totals !== undefined && moodle === undefined && students.some(({ entry }) => entry?.email);
  const reasons = [
    open.length > 0 && "it has - for an open total, and Moodle's import erases the grade of such a cell",
    mixed.length > 0 && `its totals for ${formatList(mixed)} are out of different possible points`,
  ].filter(Boolean);
  return mayBeImported && reasons.length > 0
    ? [`Do not import ${totals} yet: ${reasons.join('; ')}. The worksheet of --moodle is safe to upload.`]
    : [];
}

/**
 * Deletes the grader's pages under names that nobody has now, and returns a warning about any other pages. It comes before the
 * new pages are written, since a file system may take `ada.html` for `Ada.html`.
 */
async function removeOldPages(
  folder: string,
  gradebook: Gradebook,
  { report, ownsFeedback }: ResultPaths,
): Promise<string[]> {
  const current = new Set(nameStudentPages(gradebook).values());
  const former = new Set(
    gradebook.students
      .flatMap(({ formerNames = [], uploads }) => [
        ...formerNames,
        ...uploads.flatMap(({ origin }) => [origin.name, origin.label]),
      ])
      .map((name) => `${toFileName(name.normalize())}.html`),
  );
  const others: string[] = [];
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    const path = join(folder, name);
    if (!name.endsWith('.html') || current.has(name.normalize()) || (report && isSameFile(path, report)))
      continue;
    const text = await readFile(path, 'utf8').catch(() => '');
    if ((ownsFeedback || former.has(name.normalize())) && isGraderPage(text)) await removeFile(path);
    else others.push(name);
  }
  return others.length === 0
    ? []
    : [
        `These pages in ${folder} are not from this run, and may show outdated grades: ${others.join(', ')}. Delete them before you return the feedback.`,
      ];
}

function listPending(gradebook: Gradebook) {
  const grades = collapseGroups(gradebook);
  const byHand = grades.filter(awaitsMark);
  // A changed answer has a row already, and a warning that says how to edit it.
  const waiting = byHand.filter(({ review }) => review?.earlier?.points === undefined);
  // A typed row cannot say which version its points are for, and so which penalty they get.
  const ambiguous = waiting.filter(({ review }) => differInLateness(review?.versions ?? []));
  const unmarked = waiting.filter((grade) => !ambiguous.includes(grade));
  const untimed = listUnknownLateness(grades);
  const formatRows = (blank?: string): string[] => [
    OVERRIDE_COLUMNS.join(','),
    ...unmarked.map((grade) => formatPointsRow(grade, blank)),
    ...untimed.map((grade) => formatLatenessRow(grade, blank)),
  ];
  return { byHand, ambiguous, unmarked, untimed, formatRows };
}

function reportPending(gradebook: Gradebook, { report }: ResultPaths, overrides: string): void {
  const { byHand, ambiguous, unmarked, untimed, formatRows } = listPending(gradebook);
  if (byHand.length > 0)
    print(
      `Answers that need manual grading: ${formatCount(byHand.length)}. ${report ? `Mark them in ${report}.` : 'Add --report <file> to mark them.'}`,
    );
  for (const { student, notebook, assignment } of ambiguous)
    print(
      `${student}, ${notebook}, ${assignment} has versions that differ in lateness. Mark it on the class page, and choose the one that the points are for.`,
    );
  for (const { file, student, lateUnknown } of untimed)
    print(`The late penalty of ${file ?? student} awaits you. ${lateUnknown}`);
  if (unmarked.length + untimed.length === 0) return;
  const action = report ? `Save your marks from ${report}, or complete` : 'Complete';
  const example = unmarked.find(({ id, assignment }) => id !== assignment);
  const key = example ? ` (#${example.id} is the id of assignment ${example.assignment})` : '';
  print(`The students below have no total yet. ${action} these rows in ${overrides}, and grade again${key}:`);
  printList(formatRows(), report);
}

function createOverrides(path: string, rows: readonly string[]): void {
  try {
    writeFileSync(path, addByteOrderMark(`${rows.join('\n')}\n`), { flag: 'wx' });
  } catch (error) {
    print(`${path} could not be created: ${(error as Error).message}.`);
  }
}

/** File names come from students, and could contain a terminal's control sequences. */
const print = (line: string): void => void stderr.write(`${line.replace(/\p{Cc}/gu, '?')}\n`);

/** @param whole a file that has the whole list */
function printList(lines: readonly string[], whole: string | undefined): void {
  const shown = whole === undefined ? lines : lines.slice(0, MAX_LISTED);
  for (const line of shown) print(`  ${line}`);
  if (shown.length < lines.length)
    print(`  and ${formatCount(lines.length - shown.length)} more, in ${whole}`);
}
