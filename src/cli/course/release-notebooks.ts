import { dirname } from 'node:path';
import { stderr } from 'node:process';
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
import { createCaseCopies, createHomeworkCopies } from './individual-copies.js';
import { listNotebooks, noAssignments } from './list-notebooks.js';
import { commitCopies, writeFolder, writeZip } from './write-release.js';

interface ReleaseFlags extends ReleaseOptions {
  readonly to: string;
  readonly git?: boolean;
}

/** Runs `course release`. Nothing is written until every notebook has been verified. */
export async function releaseNotebooks(from: string, { to, git, ...options }: ReleaseFlags): Promise<void> {
  const isZip = to.toLowerCase().endsWith('.zip');
  if (isZip && git)
    throw new ArgumentError(`--git needs a folder, but --to is '${to}'. Name a folder, or remove --git.`);
  const homework = readHomework(from);
  const files = listNotebooks(from, { mayBeEmpty: homework.length > 0 });
  const taken = files.find((file) =>
    homework.some(({ name }) => name.toLowerCase() === getNotebookName(file).toLowerCase()),
  );
  if (taken !== undefined)
    throw new ArgumentError(`${taken} has the name of a homework in course.json. Rename one of them.`);
  const releases = new Map<string, Release>();
  const grader = new GraderPool();
  try {
    for (const file of files) {
      if (!isZip && isSameFile(dirname(file), to))
        throw new ArgumentError(`${file} would be overwritten. Choose a different folder with --to.`);
      const release = await createRelease(file, readNotebook(file) as Notebook, options);
      if (release === null) continue;
      for (const warning of [...release.warnings, ...(await verifyRelease(file, release, grader))])
        stderr.write(`warning: ${warning}\n`);
      releases.set(file, release);
    }
  } finally {
    grader.end();
  }
  const notebooks: [path: string, notebook: Notebook][] = [];
  for (const [file, release] of releases) {
    const name = getNotebookName(file);
    if (release.visible.cases === undefined) notebooks.push([`${name}.ipynb`, release.notebook]);
    else notebooks.push(...(await createCaseCopies(findCourseFolder(file) as string, name, release)));
  }
  for (const one of homework) notebooks.push(...(await createHomeworkCopies(from, one)));
  const copies = new Map(
    notebooks.map(([path, notebook]) => [path, stampRelease(notebook, { course: true })]),
  );
  if (copies.size === 0) throw noAssignments(from);
  await (isZip ? writeZip : git ? commitCopies : writeFolder)(to, copies);
}
