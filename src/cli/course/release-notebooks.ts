import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stderr, stdout } from 'node:process';
import { findCourseFolder } from '../../grading/course-checks.node.js';
import { GraderPool } from '../../grading/grader-pool.node.js';
import {
  createRelease,
  getNotebookName,
  type Release,
  type ReleaseOptions,
} from '../../grading/release/create-release.node.js';
import { verifyRelease } from '../../grading/release/verify-release.node.js';
import { readHomework } from '../../grading/settings/homework-settings.node.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { stampRelease } from '../../updates/release-stamp.js';
import { ArgumentError } from '../../util/errors.js';
import { isSameFile } from '../../util/same-file.node.js';
import { readNotebook } from '../notebook-runner.js';
import {
  addressCopies,
  createCaseCopies,
  createHomeworkCopies,
  type OwnCopy,
  readParticipants,
} from './individual-copies.js';
import { listNotebooks, noAssignments } from './list-notebooks.js';
import { commitCopies, writeFolder, writeZip } from './write-release.js';

interface ReleaseFlags extends ReleaseOptions {
  readonly to: string;
  readonly git?: boolean;
  readonly moodleFeedback?: string;
  readonly students?: string;
}

/** Runs `course release`. Nothing is written until every notebook has been verified. */
export async function releaseNotebooks(
  from: string,
  { to, git, moodleFeedback, students, ...options }: ReleaseFlags,
): Promise<void> {
  const isZip = to.toLowerCase().endsWith('.zip');
  if (isZip && git)
    throw new ArgumentError(`--git needs a folder, but --to is '${to}'. Name a folder, or remove --git.`);
  if (students !== undefined && moodleFeedback === undefined)
    throw new ArgumentError(
      '--students only addresses the archive of --moodle-feedback. Add that option, or name the roster in course.json.',
    );
  if (moodleFeedback !== undefined && isSameFile(moodleFeedback, to))
    throw new ArgumentError(`--to and --moodle-feedback are both '${to}'. Give them different names.`);
  const participants = moodleFeedback === undefined ? [] : readParticipants(students);
  const homework = readHomework(from);
  const files = listNotebooks(from, { mayBeEmpty: homework.length > 0 });
  const taken = files.find((file) =>
    homework.some(({ name }) => name.toLowerCase() === getNotebookName(file).toLowerCase()),
  );
  if (taken !== undefined)
    throw new ArgumentError(`${taken} has the name of a homework in course.json. Rename one of them.`);
  const releases = new Map<string, Release>();
  const warn = (warning: string): void => void stderr.write(`warning: ${warning}\n`);
  const grader = new GraderPool();
  try {
    for (const file of files) {
      if (!isZip && isSameFile(dirname(file), to))
        throw new ArgumentError(`${file} would be overwritten. Choose a different folder with --to.`);
      const release = await createRelease(file, readNotebook(file) as Notebook, {
        ...options,
        warnOfOmitted: warn,
      });
      if (release === null) continue;
      // These come first, because they may explain why the verification fails.
      for (const warning of release.warnings) warn(warning);
      for (const warning of await verifyRelease(file, release, grader)) warn(warning);
      releases.set(file, release);
    }
  } finally {
    grader.end();
  }
  const stamp = (notebook: Notebook): Notebook => stampRelease(notebook, { course: true });
  const common = new Map<string, Notebook>();
  const created: OwnCopy[] = [];
  let course = from;
  for (const [file, release] of releases) {
    const name = getNotebookName(file);
    if (release.visible.cases === undefined) common.set(`${name}.ipynb`, stamp(release.notebook));
    else {
      course = findCourseFolder(file) as string;
      created.push(...(await createCaseCopies(course, name, release)));
    }
  }
  for (const one of homework) created.push(...(await createHomeworkCopies(from, one)));
  if (common.size + created.length === 0) throw noAssignments(from);
  if (moodleFeedback !== undefined && created.length === 0)
    throw new ArgumentError(`'${from}' has no individual copies for --moodle-feedback. Remove that option.`);
  const own = created.map((copy) => ({ ...copy, notebook: stamp(copy.notebook) }));
  const individual = new Map(own.map(({ label, file, notebook }) => [`${label}/${file}`, notebook]));

  // The whole class gets a zip or a repository.
  const isShared = isZip || git === true;
  const folder = isShared ? join(course, 'individual') : to;
  if (common.size > 0) await (isZip ? writeZip : git ? commitCopies : writeFolder)(to, common);
  else if (isShared)
    stdout.write(
      `The course has no common notebooks, so ${isZip ? `${to} is not written` : 'nothing is committed'}.\n`,
    );
  await writeFolder(folder, individual);
  if (moodleFeedback !== undefined) await writeZip(moodleFeedback, addressCopies(own, participants));
  if (own.length === 0) return;
  stdout.write(
    `${folder} has everybody's individual copies${isShared && common.size > 0 ? `, which are not in ${isZip ? to : 'the commit'}` : ''}. Give each student only their own${moodleFeedback ? '' : ', for example with --moodle-feedback'}.\n`,
  );
  const leftOver = git && [...individual.keys()].find((path) => existsSync(join(to, path)));
  if (leftOver)
    stderr.write(
      `warning: ${to} still has individual copies from an earlier release, such as ${leftOver}. Remove them if the whole class can read the repository.\n`,
    );
}
