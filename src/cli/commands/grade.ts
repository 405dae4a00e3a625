import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { stderr, stdout } from 'node:process';
import type { Command } from 'commander';
import { formatQuantity } from '../../figures/core/format-text.js';
import { type CourseSettings, parseCourseSettings } from '../../grading/course-settings.js';
import { parseEmailAddresses } from '../../grading/email-addresses.js';
import { renderClassPage, renderStudentPage } from '../../grading/feedback-pages.js';
import { findNestedDownloads, findSubmissions } from '../../grading/find-submissions.node.js';
import type { CourseGrade, CourseOptions } from '../../grading/grade-course.node.js';
import { formatCanvasCsv, formatGradesCsv, formatTotalsCsv } from '../../grading/gradebook-csv.js';
import type { Grader } from '../../grading/grader-pool.node.js';
import { connectCaller } from '../../parallel/queue/caller.node.js';
import { checkInteger } from '../../util/argument-checks.js';
import { ensureWritable, writeFileAtomically } from '../../util/atomic-write.node.js';
import { ArgumentError } from '../../util/errors.js';
import { groupBy } from '../../util/group-by.js';
import { CommandError } from '../command-error.js';
import { formatCount } from '../format-heading.js';
import { getExitCode, listenForInterrupt } from '../interrupt-signal.js';
import { parseNumber } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import { QUEUE_FLAG } from '../sampling-flags.js';

/** The number of notebooks queued at once, since the number of remote workers is unknown. */
const REMOTE_CONCURRENCY = 64;

interface GradeFlags {
  readonly out?: string;
  readonly totals?: string;
  readonly canvas?: string;
  readonly students?: string;
  readonly report?: string;
  readonly feedback?: string;
  readonly workers?: string;
  readonly queue?: string;
}

export function addGrade(program: Command): void {
  program
    .command('grade')
    .description('grade the notebooks that a class has submitted')
    .argument(
      '<folder>',
      'a course, a folder with one subfolder per student, or an unpacked Moodle or Canvas download',
    )
    .option(
      '--out <file>',
      'write one row per student and assignment, as .csv or .json (default: grades.csv)',
    )
    .option('--totals <file>', 'write a .csv file with one row per student, for Moodle and other platforms')
    .option(
      '--students <file>',
      'read names and email addresses from a .csv file, and add the addresses to --totals for Moodle',
    )
    .option('--canvas <file>', 'write the totals as a .csv file for Canvas')
    .option('--report <file>', 'write an HTML summary of the most common mistakes')
    .option(
      '--feedback <folder>',
      'write an HTML page for each student, with the run that demonstrates each mistake',
    )
    .option('--workers <number>', 'number of grading processes (default: one per core)')
    .option(QUEUE_FLAG[0], `grade on remote workers: ${QUEUE_FLAG[1]}`)
    .addHelpText(
      'after',
      `
Every cell that calls check.NAME(…) is graded. Answers run in a sandbox with resource limits and no files, network or
clock. If grading is interrupted, the same command resumes it.

Verdicts are those shown in the notebook (right, wrong, known mistake, wrong shape, not started), and:
  stopped     the answer exceeded a limit
  missing     most students submitted this assignment, but this student did not
  unreadable  the file is not a valid notebook
  by hand     the answer needs manual grading

For a course made with 'course new', submissions are read from submitted/ and all files are written to results/.
Deadlines are read from course.json, next to the folder of submissions.

Examples:
  quorumlab grade ../agreement
  quorumlab grade submissions --out grades.csv --report class.html
  quorumlab grade submissions --totals moodle.csv --feedback feedback`,
    )
    .action(gradeCommand);
}

/** Chooses the input and output paths. A course has its own defaults. */
function resolvePaths(folder: string, flags: GradeFlags) {
  const submitted = join(folder, 'submitted');
  const isCourse = existsSync(join(folder, 'course.json')) && existsSync(submitted);
  const results = join(folder, 'results');
  const inCourse = {
    out: join(results, 'grades.csv'),
    totals: join(results, 'totals.csv'),
    report: join(results, 'class.html'),
    feedback: join(results, 'students'),
  };
  return isCourse
    ? { from: submitted, ...inCourse, ...flags }
    : { from: folder, out: 'grades.csv', ...flags };
}

/** Reads the `course.json` next to a folder of submissions, if there is one. */
function readSettings(submitted: string): CourseSettings {
  const file = join(dirname(resolve(submitted)), 'course.json');
  return parseCourseSettings(existsSync(file) ? readFileSync(file, 'utf8') : '{}', `'${file}'`);
}

async function gradeCommand(folder: string, flags: GradeFlags): Promise<void> {
  const { from, out, totals, canvas, report, feedback } = resolvePaths(folder, flags);
  if (flags.queue !== undefined && flags.workers !== undefined) {
    throw new ArgumentError(
      '--workers applies to local grading and cannot be combined with --queue. Remove one of them.',
    );
  }
  const workers =
    flags.workers === undefined
      ? undefined
      : checkInteger('--workers', parseNumber('workers', flags.workers), 1);
  if (!/\.(csv|json)$/i.test(out))
    throw new ArgumentError(`--out must end in .csv or .json, but is '${out}'.`);
  if (flags.students !== undefined && totals === undefined)
    throw new ArgumentError('--students applies only to the totals file. Add --totals <file>.');
  // Fail on an unwritable path before grading starts.
  for (const file of [out, totals, canvas, report, feedback && join(feedback, 'a')])
    if (file) await ensureWritable(file);

  // Loaded on demand: no other command needs the sandbox.
  const { gradeCourse } = await import('../../grading/grade-course.node.js');
  const settings = readSettings(from);
  const addressOf =
    flags.students === undefined
      ? undefined
      : parseEmailAddresses(readText(flags.students), `'${flags.students}'`);
  for (const download of findNestedDownloads(from))
    stderr.write(
      `${join(from, download)} looks like a Moodle or Canvas download, but is graded as one student. Move its contents directly into ${from}.\n`,
    );
  const journal = `${out}.unfinished`;
  const line = createProgressLine();
  const options: CourseOptions = {
    ...(workers && { workers }),
    journal,
    ...settings,
    pictures: feedback !== undefined,
    onProgress: (done, of) => line.draw(`${formatCount(done)} of ${formatCount(of)} notebooks`),
  };
  const grading =
    flags.queue === undefined
      ? gradeCourse(from, options)
      : withRemoteGrader(flags.queue, line.warn, (grader) =>
          gradeCourse(from, { ...options, workers: REMOTE_CONCURRENCY, grader }),
        );
  const grades = await grading.finally(line.clear);

  const files = [
    [out, out.toLowerCase().endsWith('.json') ? formatGradesJson(grades) : formatGradesCsv(grades)],
  ];
  if (totals !== undefined) files.push([totals, formatTotalsCsv(grades, addressOf)]);
  if (canvas !== undefined) {
    const numbers = findSubmissions(from).map(({ student, canvas }) => [student, canvas] as const);
    files.push([canvas, formatCanvasCsv(grades, new Map(numbers))]);
  }
  if (report !== undefined) files.push([report, renderClassPage(grades)]);
  const students = groupBy(grades, ({ student }) => student);
  if (feedback !== undefined) {
    for (const [student, own] of students) {
      files.push([join(feedback, `${student}.html`), renderStudentPage(student, own)]);
    }
  }
  for (const [path, text] of files as [string, string][]) await writeFileAtomically(path, text);
  rmSync(journal, { force: true });
  const byHand = grades.filter(({ verdict }) => verdict === 'by hand').length;
  stdout.write(
    `${out}: ${formatCount(grades.length)} grades for ${formatQuantity(students.size, 'student')}\n`,
  );
  const unknown = addressOf ? [...students.keys()].filter((student) => addressOf(student) === null) : [];
  if (unknown.length > 0)
    stderr.write(
      `These students are not in ${flags.students} and were left out of ${totals}: ${unknown.join(', ')}.\n`,
    );
  if (byHand > 0)
    stderr.write(
      `Answers that need manual grading: ${formatCount(byHand)}. Look for the verdict 'by hand' in ${out}.\n`,
    );
}

/** Grades through a queue, and deletes the students' data from it afterwards, also on Ctrl-C. */
async function withRemoteGrader(
  queue: string,
  warn: (text: string) => void,
  grade: (grader: Grader) => Promise<CourseGrade[]>,
): Promise<CourseGrade[]> {
  const remote = await connectCaller(queue, warn);
  const { signal, release } = listenForInterrupt();
  signal.addEventListener('abort', remote.close);
  try {
    return await grade({ grade: (job) => remote.ask('cell', job) });
  } catch (error) {
    throw signal.aborted
      ? new CommandError('Stopped. Run the same command to resume.', getExitCode(signal.reason))
      : error;
  } finally {
    await remote.close();
    release();
  }
}

function readText(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw new ArgumentError(`'${file}' cannot be read: ${(error as Error).message}.`);
  }
}

const formatGradesJson = (grades: readonly object[]): string =>
  `${JSON.stringify(
    grades.map((grade) => ({ ...grade, html: undefined, answer: undefined })),
    null,
    2,
  )}\n`;
