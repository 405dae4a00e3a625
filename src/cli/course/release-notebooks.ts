import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stderr, stdout } from 'node:process';
import {
  inspectRelease,
  refuseUnconfirmed,
  type Unconfirmed,
} from '../../grading/release/confirmations.node.js';
import {
  createRelease,
  getNotebookName,
  type Release,
  type ReleaseOptions,
} from '../../grading/release/create-release.node.js';
import type { Files } from '../../grading/release/handout-files.node.js';
import { verifyRelease } from '../../grading/release/verify-release.node.js';
import { GraderPool } from '../../grading/runner/grader-pool.node.js';
import { findCourseFolder } from '../../grading/settings/course-checks.node.js';
import { type Homework, readHomework } from '../../grading/settings/homework-settings.node.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { stampRelease } from '../../updates/release-stamp.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { ignoreInClone, ignoreInGit } from '../../util/files/ignore-in-git.node.js';
import { isSameFile, isWithin } from '../../util/files/same-file.node.js';
import { readNotebook } from '../notebook-runner.js';
import { checkSettings } from './check-settings.js';
import {
  checkApartFromCourse,
  checkClassFolder,
  checkDistinctFiles,
  checkIndividualFolder,
} from './check-target.js';
import {
  addressCopies,
  createCaseCopies,
  createHomeworkCopies,
  type OwnCopy,
  placeCopy,
  readParticipants,
} from './individual-copies.js';
import { listNotebooks, noAssignments } from './list-notebooks.js';
import { warnOfOutdatedCode } from './outdated-code.js';
import { commitCopies, writeFolder, writeZip } from './write-release.js';

interface ReleaseFlags extends ReleaseOptions {
  readonly to: string;
  readonly git?: boolean;
  readonly moodleFeedback?: string;
  readonly students?: string;
}

type VerifiedRelease = Release & { readonly files: Files };

/** Runs `course release`. Nothing is written until every notebook and both target folders have been verified. */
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
  if (moodleFeedback !== undefined && isWithin(moodleFeedback, to))
    throw new ArgumentError(
      `'${moodleFeedback}' would give the whole class everybody's copies. Name a file outside '${to}' with --moodle-feedback.`,
    );
  const participants = moodleFeedback === undefined ? [] : readParticipants(students);
  const homework = readHomework(from);
  const files = listNotebooks(from, { mayBeEmpty: homework.length > 0 });
  const taken = files.find((file) =>
    homework.some(({ name }) => name.toLowerCase() === getNotebookName(file).toLowerCase()),
  );
  if (taken !== undefined)
    throw new ArgumentError(`${taken} has the name of a homework in course.json. Rename one of them.`);
  const overwritten = files.find((file) => isSameFile(dirname(file), to));
  if (overwritten !== undefined)
    throw new ArgumentError(`${overwritten} would be overwritten. Choose a different folder with --to.`);
  const course = existsSync(join(from, 'course.json')) ? from : findCourseFolder(files[0] as string);
  if (!isZip && course !== undefined) checkApartFromCourse(to, course);
  if (course !== undefined) await checkSettings(course, files.map(getNotebookName));

  const releases = await createVerifiedReleases(from, files, options);
  const stamp = (notebook: Notebook): Notebook => stampRelease(notebook, { course: true });
  const common = new Map<string, Notebook | Uint8Array>();
  const withCases = new Map<string, VerifiedRelease>();
  for (const [name, release] of releases) {
    if (release.visible.cases !== undefined) withCases.set(name, release);
    else {
      common.set(`${name}.ipynb`, stamp(release.notebook));
      for (const [path, content] of release.files) common.set(path, content);
    }
  }
  const hasIndividual = course !== undefined && withCases.size + homework.length > 0;
  if (common.size === 0 && !hasIndividual) throw noAssignments(from);
  if (moodleFeedback !== undefined && !hasIndividual)
    throw new ArgumentError(`'${from}' has no individual copies for --moodle-feedback. Remove that option.`);
  const isWhole = course !== undefined && isWithin(join(course, 'source'), from);
  const current = files.map(getNotebookName).flatMap((name) => (withCases.has(name) ? [] : `${name}.ipynb`));
  if (!isZip) checkClassFolder(to, [...common.keys()], isWhole ? current : undefined);
  const created = hasIndividual ? await createIndividualCopies(course, withCases, homework) : [];

  if (common.size > 0) await (isZip ? writeZip : git ? commitCopies : writeFolder)(to, common);
  else stdout.write(`The course has no common notebooks, so nothing is written to ${to}.\n`);
  if (!hasIndividual) return;
  const own = created.map((copy) => ({ ...copy, notebook: stamp(copy.notebook) }));
  const folder = join(course, 'individual');
  await ignoreInGit(folder);
  await writeFolder(folder, new Map(own.flatMap((copy) => placeCopy(copy.label, copy))));
  if (moodleFeedback !== undefined) {
    await ignoreInClone(moodleFeedback);
    await writeZip(moodleFeedback, addressCopies(own, participants));
  }
  stdout.write(
    `${folder} has everybody's individual copies. Give each student only their own${moodleFeedback ? '' : ', for example with --moodle-feedback'}.\n`,
  );
}

/** Returns the releases by the names of their notebooks. */
async function createVerifiedReleases(
  from: string,
  files: readonly string[],
  options: ReleaseOptions,
): Promise<Map<string, VerifiedRelease>> {
  const releases = new Map<string, VerifiedRelease>();
  const unconfirmed: Unconfirmed[] = [];
  const grader = new GraderPool();
  try {
    for (const file of files) {
      const release = await createRelease(file, readNotebook(file) as Notebook, options);
      if (release === null) continue;
      // These come first, because they may explain why the verification fails.
      for (const warning of release.warnings) stderr.write(`warning: ${warning}\n`);
      await verifyRelease(file, release, grader);
      const inspected = inspectRelease(file, release);
      checkDistinctFiles(file, inspected.files);
      unconfirmed.push(...inspected.unconfirmed);
      releases.set(getNotebookName(file), { ...release, files: inspected.files });
    }
  } finally {
    grader.end();
  }
  refuseUnconfirmed(unconfirmed, from, options);
  for (const [name, release] of releases) await warnOfOutdatedCode(name, release.notebook, release.files);
  return releases;
}

async function createIndividualCopies(
  course: string,
  withCases: ReadonlyMap<string, VerifiedRelease>,
  homework: readonly Homework[],
): Promise<OwnCopy[]> {
  checkIndividualFolder(join(course, 'individual'));
  const copies: OwnCopy[] = [];
  for (const [name, release] of withCases) copies.push(...(await createCaseCopies(course, name, release)));
  for (const one of homework) copies.push(...(await createHomeworkCopies(course, one)));
  return copies;
}
