import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { serializeNotebook } from '../../grading/serialize-notebook.js';
import { createStudentCopy, type Notebook } from '../../grading/student-copy.js';
import { writeFileAtomically } from '../../util/atomic-write.node.js';
import { ArgumentError } from '../../util/errors.js';
import { CommandError } from '../command-error.js';
import { readNotebook } from '../notebook-runner.js';
import { whole } from '../table.js';

/** Those of the workbook, in a clone. */
const WORKBOOK = fileURLToPath(new URL('../../../notebooks', import.meta.url));

interface CopyFlags {
  readonly sheets?: boolean;
  readonly ownCases?: boolean;
}

interface ReleaseFlags extends CopyFlags {
  readonly to: string;
  readonly git?: boolean;
}

const OWN_CASES = "ask for each student's name where an answer is a value, and set a case by it";

export function addCourse(program: Command): void {
  const course = program
    .command('course')
    .description("prepare notebooks for a class; 'grade' grades them")
    .helpCommand(false);
  course
    .command('new')
    .description('make a course: notebooks for students, deadlines, the settings of nbgrader, and a README')
    .argument('<folder>', 'a new folder')
    .option('--from <notebooks>', 'a notebook, or a folder with notebooks in it', WORKBOOK)
    .option('--sheets', 'only the graded assignments, with what they use of the notebook')
    .option('--own-cases', OWN_CASES)
    .addHelpText('after', '\nExample:\n  quorumlab course new ../agreement --sheets')
    .action(newCourse);
  course
    .command('release')
    .description('write the copies of notebooks that students get')
    .argument('<notebooks>', 'a notebook, or a folder with notebooks in it')
    .requiredOption('--to <folder>', 'where to; a name that ends in .zip makes one file of them')
    .option('--sheets', 'only the graded assignments, with what they use of the notebook')
    .option('--own-cases', `${OWN_CASES}; 'grade' wants "ownCases": true in course.json`)
    .option('--git', 'make a git repository of the folder, or a commit in it')
    .addHelpText(
      'after',
      `
A copy has no outputs and no solutions. What is said of a result that is to be guessed is folded until the cell has run.

Examples:
  quorumlab course release notebooks --to students
  quorumlab course release notebooks --sheets --to sheets.zip`,
    )
    .action(release);
}

async function newCourse(folder: string, flags: CopyFlags & { readonly from: string }) {
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).length > 0)) {
    throw new ArgumentError(
      `'${folder}' is there already: a course begins in a new folder, or an empty one.`,
    );
  }
  // Only here are the checks needed, which know how many points there are.
  const { createCourseFiles: courseFiles } = await import('../../grading/course-template.node.js');
  const { createAssignmentSheet: sheetOf } = await import('../../grading/assignment-sheet.js');
  const graded = notebooksAt(flags.from).flatMap((file): [string, Notebook][] => {
    const notebook = copyOf(file, flags);
    const sheet = sheetOf(notebook);
    return sheet === null ? [] : [[basename(file, '.ipynb'), flags.sheets ? sheet : notebook]];
  });
  if (graded.length === 0) throw new ArgumentError(`No notebook in '${flags.from}' has a graded assignment.`);
  for (const [path, text] of courseFiles(folder, new Map(graded), flags))
    await writeFileAtomically(join(folder, path), text);
  stdout.write(`${folder}: ${counted(graded)}; ${join(folder, 'README.md')} says how to go on\n`);
}

async function release(
  from: string,
  { to, sheets = false, git = false, ownCases = false }: ReleaseFlags,
): Promise<void> {
  const isZip = to.toLowerCase().endsWith('.zip');
  if (isZip && git) throw new ArgumentError(`--git needs a folder, but --to is '${to}'.`);
  const { createAssignmentSheet: sheetOf } = await import('../../grading/assignment-sheet.js');
  const copies = notebooksAt(from).flatMap((file): [string, string][] => {
    if (!isZip && sameFolder(dirname(file), to)) {
      throw new ArgumentError(
        `--to must be another folder than that of ${file}, which would be overwritten.`,
      );
    }
    const copy = sheets ? sheetOf(copyOf(file, { ownCases })) : copyOf(file, { ownCases });
    return copy === null ? [] : [[basename(file), serializeNotebook(copy)]];
  });
  if (copies.length === 0) throw new ArgumentError(`No notebook in '${from}' has a graded assignment.`);
  if (isZip) {
    await writeFileAtomically(to, await zipped(copies));
    stdout.write(`${to}: ${counted(copies)}\n`);
    return;
  }
  for (const [name, text] of copies) {
    await writeFileAtomically(join(to, name), text);
    stdout.write(`${join(to, name)}\n`);
  }
  if (git)
    commit(
      to,
      copies.map(([name]) => name),
    );
}

const copyOf = (file: string, { ownCases = false }: CopyFlags): Notebook =>
  createStudentCopy(readNotebook(file) as Notebook, { ownCases });

const counted = ({ length }: readonly unknown[]): string =>
  `${whole(length)} ${length === 1 ? 'notebook' : 'notebooks'}`;

/** With the same time in each: the same notebooks give the same bytes. */
async function zipped(files: readonly (readonly [string, string])[]): Promise<Uint8Array> {
  const { zipSync } = await import('fflate');
  const texts = files.map(([name, text]) => [name, new TextEncoder().encode(text)]);
  return zipSync(Object.fromEntries(texts), { mtime: new Date(1980, 0, 1) });
}

/** Commits these files, so that students get the next ones by `git pull`. */
function commit(folder: string, files: readonly string[]): void {
  const git = (...args: readonly string[]): string => {
    const { status, stdout, stderr, error } = spawnSync('git', ['-C', folder, ...args], { encoding: 'utf8' });
    if (status === 0) return stdout;
    throw new CommandError(`git ${args[0]} failed: ${error?.message ?? (stderr.trim() || stdout.trim())}`);
  };
  if (!existsSync(join(folder, '.git'))) git('init', '--quiet');
  git('add', '--', ...files);
  if (git('diff', '--cached', '--name-only') === '')
    stdout.write('Nothing has changed since the last commit.\n');
  else git('commit', '--quiet', '--message', 'Release notebooks');
}

function notebooksAt(path: string): string[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [path];
  const files = readdirSync(path)
    .filter((name) => name.endsWith('.ipynb'))
    .sort();
  if (files.length === 0) throw new ArgumentError(`There is no notebook in '${path}'.`);
  return files.map((name) => join(path, name));
}

function sameFolder(one: string, other: string): boolean {
  const [a, b] = [one, other].map((path) => statSync(path, { throwIfNoEntry: false }));
  return a !== undefined && b !== undefined && a.dev === b.dev && a.ino === b.ino;
}
