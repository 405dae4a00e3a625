import { existsSync, mkdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Command } from 'commander';
import type { ClassOptions } from '../../grading/class/grade-class.node.js';
import type { Grader } from '../../grading/runner/grader-pool.node.js';
import { connectCaller } from '../../parallel/queue/caller.node.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { ensureWritable, moveFile, removeFile } from '../../util/files/atomic-write.node.js';
import { ignoreInClone } from '../../util/files/ignore-in-git.node.js';
import { isSameFile } from '../../util/files/same-file.node.js';
import { formatCount } from '../../util/text/format-text.js';
import { CommandError } from '../command-error.js';
import { type ResultPaths, writeResults } from '../grading-results.js';
import { getExitCode, listenForInterrupt } from '../interrupt-signal.js';
import { parseNumber } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import { QUEUE_FLAG } from '../sampling-flags.js';

/** The number of notebooks queued at once, since the number of remote workers is unknown. */
const REMOTE_CONCURRENCY = 64;

interface GradeFlags extends Partial<ResultPaths> {
  readonly students?: readonly string[];
  readonly notebook?: readonly string[];
  readonly regrade?: boolean;
  readonly forget?: string;
  readonly workers?: string;
  readonly queue?: string;
}

const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, value];

function refuseSecondOverrides(file: string, earlier: string | undefined): string {
  if (earlier === undefined || isSameFile(file, earlier)) return file;
  throw new ArgumentError(`--overrides takes one file. Put the rows of '${earlier}' and '${file}' together.`);
}

export function addGrade(program: Command): void {
  program
    .command('grade')
    .description('grade the notebooks that a class has submitted')
    .argument(
      '<folder>',
      'a course, a folder with one subfolder per student, or a Moodle or Canvas download (zipped or unpacked)',
    )
    .option(
      '--notebook <name>',
      'grade and export only this notebook, such as 04-two-generals or just 04; can be repeated',
      collect,
    )
    .option(
      '--regrade',
      "adopt this version's results where it would change a final grade; otherwise those stay",
    )
    .option(
      '--forget <student>',
      "remove a student's recorded grades whose files are gone, with their marks; --notebook limits it to one notebook",
    )
    .option(
      '--out <file>',
      'write one row per student and assignment, as .csv or .json (default: grades.csv)',
    )
    .option('--totals <file>', 'write a .csv file with one row per student and one column per notebook')
    .option(
      '--students <file>',
      "read the roster from a .csv file, with email addresses, groups, or the times in Moodle's grading worksheet; adds to those in course.json, and can be repeated",
      collect,
    )
    .option(
      '--overrides <file>',
      'read your points, comments and extensions from a .csv file',
      refuseSecondOverrides,
    )
    .option(
      '--canvas <file>',
      'write the totals as a .csv file for Canvas, without the students whose total is open',
    )
    .option(
      '--moodle <file>',
      "write Moodle's grading worksheet, which --students names, with the final grades scaled to its maximum",
    )
    .option(
      '--moodle-feedback <file>',
      "write the students' pages as a .zip file for Moodle's upload of feedback files",
    )
    .option(
      '--canvas-feedback <file>',
      "write the students' pages as a .zip file for Canvas's re-upload of submissions",
    )
    .option('--files <file>', 'write a .csv file that says what became of each submitted file')
    .option(
      '--report <file>',
      'write an HTML page with the answers to grade by hand and the most common mistakes',
    )
    .option(
      '--feedback <folder>',
      'write an HTML page for each student, with the run that demonstrates each mistake',
    )
    .option(
      '--workers <number>',
      'number of grading processes (default: one per core, as far as memory allows)',
    )
    .option(QUEUE_FLAG[0], `grade on remote workers: ${QUEUE_FLAG[1]}`)
    .addHelpText(
      'after',
      `
Every cell that calls check.NAME(…) is graded. Answers run in a sandbox with resource limits and no files, network or
clock. If grading is interrupted, the same command resumes it from grades.csv.unfinished.

Verdicts are those shown in the notebook (right, wrong, known mistake, wrong shape, not started), and:
  stopped         the answer exceeded a limit
  missing         the student did not hand in this assignment
  unreadable      the file is not a valid notebook
  by hand         the answer awaits your points, and its totals are left open
  set by teacher  the points come from the overrides file
  kept            the points were final, and stay although the answer would now be judged differently

Work that is not due yet gets no 0, and no total that would include one. Without a deadline, a student who has not
started a notebook gets 0 only if --notebook names it.

For a course made with 'course new', submissions are read from submitted/ and all files are written to results/.
Deadlines are read from course.json and your decisions from overrides.csv, both next to the folder of submissions.
Unchanged notebooks are read from results/.grades.csv.cache, until a check, the points, a handout or Quorumlab changes.
Any other folder is graded with the built-in assignments and points, and gets grades.csv and the files that you ask for.
It is refused if it lies deeper in a course, or has a notebook from a course with its own assignments or points.

Assignments that no handout has are reported, and earn nothing. Without handouts, the workbook's notebooks give the
possible points; for any other notebook, they are those of the assignments that students handed in. Without an overrides
file, the final grades are recorded in a hidden file beside the grades.

A suggestion skips at most 50 statements per notebook, and there is none if the answer needs one of them. A notebook is
graded again if its process dies, uses almost no CPU time for two minutes, or does not start within ten.

Submissions:
  one student  a folder, a link to one, or a zip file, with notebooks anywhere inside; or a loose tom-homework.ipynb
  a class      a download, or a folder or zip file that is named submissions… or submitted…, or that has folders
               of several students on the roster
  Moodle       Ada Lovelace_5176_assignsubmission_file/hw.ipynb, …_file_hw.ipynb or Participant_5176_…
  Canvas       lovelaceada_5176_90210_hw.ipynb, lovelaceada_LATE_5176_…, anon_Ab3xZ_90210_…, or from a quiz
               lovelace_ada5176_question_678_90210_…
  notebooks    format 3 or 4, in UTF-8 or UTF-16, named .ipynb, .IPYNB, .ipynb.txt, .json or without an extension
  ignored      checkpoints, backups, __MACOSX, and hidden files other than notebooks
  not graded   archives other than zip, which are listed for you to unpack

Rosters and overrides may be separated by commas, semicolons or tabs. In Excel, save them as "CSV UTF-8". A submission
matches a roster's row by any cell, two adjacent cells, or another spelling of the name. Rows of different rosters are
one student if they share an address, a platform's id or a unique name. With --notebook, the uploads and overrides of
other notebooks need not match, so one week's worksheet is enough.

In Moodle's worksheet, an extension or a user or group override extends the deadline, and an upload without a time awaits
you. --moodle needs an assignment that is graded in points, not on a scale, and reports locked grades, which Moodle
skips. --moodle-feedback has a page for each student or for each group, never both, because their ids overlap.
--canvas-feedback puts each page inside a notebook or zip file, under the name of the submitted file.

A time, such as 2027-02-01 23:59, may end in an offset (+01:00), a zone (Europe/Berlin) or an abbreviation (CET, AoE).
Otherwise it is in "timeZone" of course.json. Ambiguous times are refused: 01/02/2027, CST without a "timeZone", or an
hour that the change of clocks skips or repeats. Moodle's dates are read in most European languages, Turkish, Indonesian,
Chinese, Japanese and Korean. "due" and "onTime" name notebooks as --notebook does. A deadline or extension without
a time means the end of that day. It has passed once this computer's clock is after it.

Examples:
  quorumlab grade agreement
  quorumlab grade submissions --out grades.csv --report class.html
  quorumlab grade agreement --notebook 04 --students worksheet.csv --moodle filled.csv --moodle-feedback feedback.zip
  quorumlab grade download.zip --students class.csv --totals moodle.csv --feedback feedback`,
    )
    .action(gradeCommand);
}

/** Chooses the input and output paths. A course has its own defaults. */
function resolvePaths(folder: string, flags: GradeFlags) {
  const submitted = join(folder, 'submitted');
  // A teacher may clear the submissions by deleting their folder.
  if (
    ['course.json', 'overrides.marked.json'].every((name) => existsSync(join(folder, name))) &&
    !existsSync(submitted) &&
    existsSync(join(folder, 'results'))
  )
    mkdirSync(submitted);
  const isCourse = existsSync(join(folder, 'course.json')) && existsSync(submitted);
  const results = join(folder, 'results');
  const inCourse = {
    out: join(results, 'grades.csv'),
    totals: join(results, 'totals.csv'),
    files: join(results, 'files.csv'),
    report: join(results, 'class.html'),
    feedback: join(results, 'students'),
  };
  return isCourse
    ? { from: submitted, isCourse, overrides: join(folder, 'overrides.csv'), ...inCourse, ...flags }
    : { from: folder, isCourse, out: 'grades.csv', ...flags };
}

async function gradeCommand(folder: string, flags: GradeFlags): Promise<void> {
  const { from, isCourse, ...paths } = resolvePaths(folder, flags);
  const { out, totals, canvas, moodle, moodleFeedback, canvasFeedback, files, report, feedback } = paths;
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
  for (const [flag, file] of Object.entries({ moodle: moodleFeedback, canvas: canvasFeedback })) {
    if (file !== undefined && !/\.zip$/i.test(file))
      throw new ArgumentError(`--${flag}-feedback must end in .zip, but is '${file}'.`);
  }
  const outputs = [out, totals, canvas, moodle, moodleFeedback, canvasFeedback, files, report].filter(
    (file) => file !== undefined,
  );
  const repeated = outputs.find((file, i) => outputs.slice(0, i).some((other) => isSameFile(file, other)));
  if (repeated !== undefined)
    throw new ArgumentError(
      `Two results would be written to '${repeated}'. Choose another file for one of them.`,
    );
  // Loaded on demand: no other command needs the sandbox.
  const { gradeClass } = await import('../../grading/class/grade-class.node.js');
  const { findCourse } = await import('../../grading/class/read-class.node.js');
  const { readCourseSettings } = await import('../../grading/settings/course-settings.node.js');
  const course = findCourse(from);
  const overrides = paths.overrides ?? (course && join(course, 'overrides.csv'));
  for (const input of [
    overrides,
    from,
    ...(flags.students ?? []),
    ...readCourseSettings(dirname(resolve(from))).students,
  ]) {
    if (input !== undefined && outputs.some((output) => isSameFile(output, input)))
      throw new ArgumentError(`The results would overwrite '${input}'. Choose another file for them.`);
  }
  // Fail on an unwritable path before grading starts.
  for (const file of [...outputs, ...(feedback ? [join(feedback, 'a')] : [])]) await ensureWritable(file);
  for (const file of [...outputs, ...(overrides ? [overrides] : [])]) await ignoreInClone(file);

  const journal = `${out}.unfinished`;
  // A course is graded again after each edit of its overrides, which should not run every answer again.
  const cache = isCourse ? join(dirname(out), `.${basename(out)}.cache`) : undefined;
  const line = createProgressLine();
  const options: ClassOptions = {
    ...{ workers, journal, cache, out, students: flags.students, overrides: flags.overrides },
    exclude: [...outputs, ...(feedback ? [feedback] : [])],
    notebooks: flags.notebook,
    regrade: flags.regrade,
    forget: flags.forget,
    needsWorksheet: moodle !== undefined,
    pictures: (feedback ?? moodleFeedback ?? canvasFeedback) !== undefined,
    onShortage: line.warn,
    onProgress: (done, of) => line.draw(`${formatCount(done)} of ${formatCount(of)} notebooks`),
  };
  const grading =
    flags.queue === undefined
      ? gradeClass(from, options)
      : withRemoteGrader(flags.queue, line.warn, (grader) =>
          gradeClass(from, { ...options, workers: REMOTE_CONCURRENCY, grader }),
        );
  await writeResults(await grading.finally(line.clear), {
    ...paths,
    ...(overrides && { overrides }),
    ownsFeedback: isCourse && flags.feedback === undefined,
  });
  if (cache !== undefined && existsSync(journal)) await moveFile(journal, cache);
  else await removeFile(journal);
}

/** Grades through a queue, and deletes the students' data from it afterwards, also on Ctrl-C. */
async function withRemoteGrader<Result>(
  queue: string,
  warn: (text: string) => void,
  grade: (grader: Grader) => Promise<Result>,
): Promise<Result> {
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
