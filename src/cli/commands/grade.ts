import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { stderr, stdout } from 'node:process';
import type { Command } from 'commander';
import type { CourseSettings, parseCourseSettings } from '../../grading/course-settings.js';
import type { CourseGrade, CourseOptions } from '../../grading/grade-course.node.js';
import type { Grader } from '../../grading/grader-pool.node.js';
import { connectCaller } from '../../parallel/queue/caller.node.js';
import { checkInteger } from '../../util/argument-checks.js';
import { ensureWritable, writeFileAtomically } from '../../util/atomic-write.node.js';
import { ArgumentError } from '../../util/errors.js';
import { groupBy } from '../../util/group-by.js';
import { CommandError } from '../command-error.js';
import { getExitCode, listenForInterrupt } from '../interrupt-signal.js';
import { parseNumber } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import { QUEUE_FLAG } from '../sampling-flags.js';
import { whole } from '../table.js';

/** So many notebooks are handed out at once, as nobody knows how many workers there are. */
const MOST_REMOTE = 64;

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
    .description('grade the notebooks that a class has handed in')
    .argument(
      '<folder>',
      'a course; or a folder that holds one for each student, or what Moodle or Canvas packs',
    )
    .option('--out <file>', 'a row for each student and assignment, as .csv or .json (default: grades.csv)')
    .option('--totals <file>', 'a .csv file with a row for each student, for Moodle and others')
    .option(
      '--students <file>',
      'a .csv file with names and e-mail addresses, for Moodle: --totals gets the addresses',
    )
    .option('--canvas <file>', 'the same as --totals for Canvas')
    .option('--report <file>', 'a page for the teacher: what went wrong, and how often')
    .option('--feedback <folder>', 'a page for each student, with the run that shows a mistake')
    .option('--workers <number>', 'how many processes (default: one for each processor)')
    .option(QUEUE_FLAG[0], `let the workers there grade: ${QUEUE_FLAG[1]}`)
    .addHelpText(
      'after',
      `
Every cell that calls check.NAME(…) is graded; what else is in a notebook does not matter. Answers run in a box without
files, network and clock, and with limits. Stopped half-way, the same command goes on from there.

Verdicts: those of the notebook (right, wrong, known mistake, wrong shape, not started); stopped (a limit ended the answer);
missing (most have handed it in, and this student has not); unreadable (the file is no notebook); by hand (the grader cannot tell: look at it).

Of a course, which 'course new' has made, it grades what is in submitted/, and writes all files to results/. Deadlines stand in
course.json, there or beside the folder.

Examples:
  quorumlab grade ../agreement
  quorumlab grade submissions --out grades.csv --report class.html
  quorumlab grade submissions --totals moodle.csv --feedback feedback`,
    )
    .action(gradeCommand);
}

/** Where a course has what is to be graded, and gets what comes of it. */
function filesOf(folder: string, flags: GradeFlags) {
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

/** Those of the course that a folder of submissions belongs to, if it does. */
function settingsOf(submitted: string, read: typeof parseCourseSettings): CourseSettings {
  const file = join(dirname(resolve(submitted)), 'course.json');
  return read(existsSync(file) ? readFileSync(file, 'utf8') : '{}', `'${file}'`);
}

async function gradeCommand(folder: string, flags: GradeFlags): Promise<void> {
  const { from, out, totals, canvas, report, feedback } = filesOf(folder, flags);
  if (flags.queue !== undefined && flags.workers !== undefined) {
    throw new ArgumentError(
      '--workers is for this machine, and with --queue others grade: give one of the two.',
    );
  }
  const workers =
    flags.workers === undefined
      ? {}
      : { workers: checkInteger('--workers', parseNumber('workers', flags.workers), 1) };
  if (!/\.(csv|json)$/i.test(out))
    throw new ArgumentError(`--out must end in .csv or .json, but is '${out}'.`);
  if (flags.students !== undefined && totals === undefined)
    throw new ArgumentError('--students is for the table of --totals: say where that is to go.');
  // Better now than after all is graded.
  for (const file of [out, totals, canvas, report, feedback && join(feedback, 'a')])
    if (file) await ensureWritable(file);

  // Loaded here, since no other command needs the libraries that it brings.
  const { gradeCourse, removeJournal } = await import('../../grading/grade-course.node.js');
  const {
    formatCanvasCsv: canvasCsv,
    renderClassPage: classPage,
    formatGradesCsv: gradesCsv,
    renderStudentPage: studentPage,
    formatTotalsCsv: totalsCsv,
  } = await import('../../grading/gradebook-csv.js');
  const settings = settingsOf(from, (await import('../../grading/course-settings.js')).parseCourseSettings);
  const { parseEmailAddresses: addressesFrom } = await import('../../grading/email-addresses.js');
  const addressOf =
    flags.students === undefined ? undefined : addressesFrom(readText(flags.students), `'${flags.students}'`);
  const { findNestedDownloads: packsIn, findSubmissions: submissionsIn } = await import(
    '../../grading/find-submissions.node.js'
  );
  for (const pack of packsIn(from))
    stderr.write(
      `${join(from, pack)} counts as one student. What Moodle or Canvas packs belongs into ${from} itself.\n`,
    );
  const journal = `${out}.unfinished`;
  const line = createProgressLine();
  const warn = (text: string): void => {
    line.clear();
    stderr.write(`${text}\n`);
  };
  const options: CourseOptions = {
    ...workers,
    journal,
    ...settings,
    pictures: feedback !== undefined,
    onProgress: (done, of) => line.draw(`${whole(done)} of ${whole(of)} notebooks`),
  };
  const grading =
    flags.queue === undefined
      ? gradeCourse(from, options)
      : withRemoteGrader(flags.queue, warn, (grader) =>
          gradeCourse(from, { ...options, workers: MOST_REMOTE, grader }),
        );
  const grades = await grading.finally(line.clear);

  const files = [[out, out.toLowerCase().endsWith('.json') ? json(grades) : gradesCsv(grades)]];
  if (totals !== undefined) files.push([totals, totalsCsv(grades, addressOf)]);
  if (canvas !== undefined) {
    const numbers = submissionsIn(from).map(({ student, canvas }) => [student, canvas] as const);
    files.push([canvas, canvasCsv(grades, new Map(numbers))]);
  }
  if (report !== undefined) files.push([report, classPage(grades)]);
  const students = groupBy(grades, ({ student }) => student);
  if (feedback !== undefined) {
    for (const [student, own] of students) {
      files.push([join(feedback, `${student}.html`), studentPage(student, own)]);
    }
  }
  for (const [path, text] of files as [string, string][]) await writeFileAtomically(path, text);
  removeJournal(journal);
  const byHand = grades.filter(({ verdict }) => verdict === 'by hand').length;
  stdout.write(
    `${out}: ${whole(grades.length)} grades of ${whole(students.size)} ${students.size === 1 ? 'student' : 'students'}\n`,
  );
  const unknown = addressOf ? [...students.keys()].filter((student) => addressOf(student) === null) : [];
  if (unknown.length > 0)
    stderr.write(`Not in ${flags.students}, and so not in ${totals}: ${unknown.join(', ')}.\n`);
  if (byHand > 0) stderr.write(`${whole(byHand)} are to be graded by hand: see the column verdict.\n`);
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
      ? new CommandError('Stopped. Run the same command to resume.', getExitCode(signal))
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

const json = (grades: readonly object[]): string =>
  `${JSON.stringify(
    grades.map((grade) => ({ ...grade, html: undefined, answer: undefined })),
    null,
    2,
  )}\n`;
