import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { formatQuantity } from '../../figures/core/format-text.js';
import { createAssignmentSheet } from '../../grading/assignment-sheet.js';
import { createCourseFiles } from '../../grading/course-template.node.js';
import { serializeNotebook } from '../../grading/serialize-notebook.js';
import { createStudentCopy, type Notebook } from '../../grading/student-copy.js';
import { writeFileAtomically } from '../../util/atomic-write.node.js';
import { ArgumentError } from '../../util/errors.js';
import { CommandError } from '../command-error.js';
import { readNotebook } from '../notebook-runner.js';

/** The workbook's notebooks. They exist only in a clone. */
const WORKBOOK = fileURLToPath(new URL('../../../notebooks', import.meta.url));

interface CopyFlags {
  readonly sheets?: boolean;
  readonly ownCases?: boolean;
}

interface ReleaseFlags extends CopyFlags {
  readonly to: string;
  readonly git?: boolean;
}

type NamedText = readonly [name: string, text: string];

const SHEETS = 'keep only the graded assignments and the code that they need';
const OWN_CASES = 'give each student an individual case, by name, in assignments that ask for a value';

export function addCourse(program: Command): void {
  const course = program
    .command('course')
    .description('create a course, or release notebooks to students')
    .helpCommand(false);
  course
    .command('new')
    .description('create a course: student notebooks, deadlines, an nbgrader configuration and a README')
    .argument('<folder>', 'a new or empty folder')
    .option('--from <notebooks>', 'a notebook, or a folder of notebooks', WORKBOOK)
    .option('--sheets', SHEETS)
    .option('--own-cases', OWN_CASES)
    .addHelpText('after', '\nExample:\n  quorumlab course new ../agreement --sheets')
    .action(newCourse);
  course
    .command('release')
    .description('write student copies of notebooks')
    .argument('<notebooks>', 'a notebook, or a folder of notebooks')
    .requiredOption('--to <folder>', 'the output folder, or a .zip file')
    .option('--sheets', SHEETS)
    .option('--own-cases', `${OWN_CASES}; also set "ownCases": true in course.json`)
    .option('--git', 'commit the copies to a git repository in the folder, creating it if needed')
    .addHelpText(
      'after',
      `
A student copy has no outputs and no solutions. Text that would give away a prediction is collapsed.

Examples:
  quorumlab course release notebooks --to students
  quorumlab course release notebooks --sheets --to sheets.zip`,
    )
    .action(release);
}

async function newCourse(folder: string, flags: CopyFlags & { readonly from: string }) {
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).length > 0)) {
    throw new ArgumentError(`'${folder}' already exists. Create the course in a new or empty folder.`);
  }
  const graded = listNotebooks(flags.from).flatMap((file): [string, Notebook][] => {
    const notebook = readStudentCopy(file, flags);
    const sheet = createAssignmentSheet(notebook);
    return sheet === null ? [] : [[basename(file, '.ipynb'), flags.sheets ? sheet : notebook]];
  });
  if (graded.length === 0) throw noAssignments(flags.from);
  for (const [path, text] of createCourseFiles(folder, new Map(graded), flags))
    await writeFileAtomically(join(folder, path), text);
  stdout.write(
    `${folder}: ${formatQuantity(graded.length, 'notebook')}. See ${join(folder, 'README.md')} for the next steps.\n`,
  );
}

async function release(from: string, flags: ReleaseFlags): Promise<void> {
  const { to, sheets, git } = flags;
  const isZip = to.toLowerCase().endsWith('.zip');
  if (isZip && git)
    throw new ArgumentError(`--git needs a folder, but --to is '${to}'. Name a folder, or remove --git.`);
  const copies = listNotebooks(from).flatMap((file): NamedText[] => {
    if (!isZip && isSameFolder(dirname(file), to)) {
      throw new ArgumentError(`${file} would be overwritten. Choose a different folder with --to.`);
    }
    const notebook = readStudentCopy(file, flags);
    const copy = sheets ? createAssignmentSheet(notebook) : notebook;
    return copy === null ? [] : [[basename(file), serializeNotebook(copy)]];
  });
  if (copies.length === 0) throw noAssignments(from);
  if (isZip) {
    await writeFileAtomically(to, await zip(copies));
    stdout.write(`${to}: ${formatQuantity(copies.length, 'notebook')}\n`);
    return;
  }
  for (const [name, text] of copies) {
    await writeFileAtomically(join(to, name), text);
    stdout.write(`${join(to, name)}\n`);
  }
  if (git) commit(to, copies);
}

const noAssignments = (from: string): ArgumentError =>
  new ArgumentError(
    `No notebook in '${from}' has a graded assignment. Choose notebooks with a cell that calls check.NAME(…).`,
  );

const readStudentCopy = (file: string, { ownCases = false }: CopyFlags): Notebook =>
  createStudentCopy(readNotebook(file) as Notebook, { ownCases });

/** Uses a fixed timestamp, so that the archive is reproducible. */
async function zip(files: readonly NamedText[]): Promise<Uint8Array> {
  const { zipSync } = await import('fflate');
  const texts = files.map(([name, text]) => [name, new TextEncoder().encode(text)]);
  return zipSync(Object.fromEntries(texts), { mtime: new Date(1980, 0, 1) });
}

/** Commits the files, so that students can get later releases with `git pull`. */
function commit(folder: string, files: readonly NamedText[]): void {
  const git = (...args: readonly string[]): string => {
    const { status, stdout, stderr, error } = spawnSync('git', ['-C', folder, ...args], { encoding: 'utf8' });
    if (status === 0) return stdout;
    throw new CommandError(`git ${args[0]} failed: ${error?.message ?? (stderr.trim() || stdout.trim())}`);
  };
  if (!existsSync(join(folder, '.git'))) git('init', '--quiet');
  git('add', '--', ...files.map(([name]) => name));
  if (git('diff', '--cached', '--name-only') === '')
    stdout.write('Nothing has changed since the last commit.\n');
  else git('commit', '--quiet', '--message', 'Release notebooks');
}

function listNotebooks(path: string): string[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [path];
  const files = readdirSync(path)
    .filter((name) => name.endsWith('.ipynb'))
    .sort();
  if (files.length === 0)
    throw new ArgumentError(
      `There is no notebook in '${path}'. Name an .ipynb file, or a folder that contains one.`,
    );
  return files.map((name) => join(path, name));
}

function isSameFolder(one: string, other: string): boolean {
  const [a, b] = [one, other].map((path) => statSync(path, { throwIfNoEntry: false }));
  return a !== undefined && b !== undefined && a.dev === b.dev && a.ino === b.ino;
}
