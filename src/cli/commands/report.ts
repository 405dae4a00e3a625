import { existsSync, statSync } from 'node:fs';
import { readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { stderr, stdout } from 'node:process';
import type { Command } from 'commander';
import { listOutdatedCells } from '../../prerequisites/stored-outputs.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { ensureWritable, writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { VERSION } from '../../util/package/version.js';
import { drawMissingPicture } from '../../widgets/missing-pictures.js';
import { CommandError } from '../command-error.js';
import { loadTypesetter } from '../load-typesetter.js';
import { executeNotebook, type Notebook, readNotebook } from '../notebook-runner.js';

export function addReport(program: Command): void {
  program
    .command('report')
    .description('turn a notebook into a PDF, Word or HTML report; the notebook is not changed')
    .argument('<notebook>', 'an .ipynb file')
    .option('--out <file>', 'a .pdf, .docx or .html file (default: a PDF beside the notebook)')
    .option('--execute', 'run the notebook first instead of using its stored outputs; no cell may fail')
    .option('--no-code', 'hide the source of code cells')
    .option('--answers', 'keep only the assignments and the cells you added or changed')
    .option('--handout <notebook>', "for --answers: the original, if it is not one of the workbook's")
    .option('--title <text>', "default: the notebook's metadata, leading heading or file name")
    .option('--author <text>', "default: a paragraph such as 'Name: Ada', or the notebook's metadata")
    .option('--date <text>', `printed as given; "" for none (default: the notebook's metadata, or today)`)
    .option('--paper <size>', 'a4 or letter', (size) => size.toLowerCase(), 'a4')
    .option('--resource-path <folder>', "the base of relative image paths (default: the notebook's folder)")
    .addHelpText(
      'after',
      `
The metadata keys are title, date and authors, as in "authors": [{ "name": "Ada" }].
The notebook may have up to 100 MB. A failed export leaves an earlier report intact.

--answers recognizes the workbook's cells by their text, also in earlier versions and in a course's copies. In a
teacher's notebook, an assignment is a cell with the tag "assignment", or runs from a line such as
**4.2 (3 points).** to the next heading.

Examples:
  quorumlab report notebooks/04-two-generals.ipynb --out report.pdf
  quorumlab report work/04-two-generals.ipynb --answers --author Ada --out answers.docx`,
    )
    .action(reportCommand);
}

interface ReportFlags {
  readonly out?: string;
  readonly execute?: boolean;
  readonly code: boolean;
  readonly answers?: boolean;
  readonly handout?: string;
  readonly title?: string;
  readonly author?: string;
  readonly date?: string;
  readonly paper: string;
  readonly resourcePath?: string;
}

/** The part of `quorumlab-export/report` used here. The library builds without that package. */
interface Reporter {
  createReport(
    notebook: Notebook,
    options: object,
  ): Promise<{ content: string | Uint8Array; warnings: string[] }>;
}

const MAX_IMAGE_BYTES = 50e6;

async function reportCommand(path: string, flags: ReportFlags): Promise<void> {
  const name = basename(path, extname(path));
  const {
    out = join(dirname(path), `${name}.pdf`),
    resourcePath = dirname(path),
    execute,
    ...options
  } = flags;
  const format = extname(out).slice(1).toLowerCase();
  if (!['pdf', 'docx', 'html'].includes(format))
    throw new ArgumentError(`--out must end in .pdf, .docx or .html, but is '${out}'.`);
  if (resolve(out) === resolve(path))
    throw new ArgumentError(`The report would overwrite '${path}'. Name another file with --out.`);
  if (!['a4', 'letter'].includes(flags.paper))
    throw new ArgumentError(`--paper must be a4 or letter, but is '${flags.paper}'.`);
  if (flags.handout !== undefined && !flags.answers)
    throw new ArgumentError('--handout applies only to --answers. Add that flag.');
  const stored = readNotebook(path);
  const handout = flags.handout === undefined ? undefined : readNotebook(flags.handout);
  if (!existsSync(resourcePath) || !statSync(resourcePath).isDirectory()) {
    throw new ArgumentError(`--resource-path must be a folder, but '${resourcePath}' is not one.`);
  }
  const reporter = await loadTypesetter<Reporter>('quorumlab-export/report', out, 'report');
  await ensureWritable(out);

  const { notebook, failed } = execute ? await executeNotebook(path) : { notebook: stored, failed: null };
  if (failed)
    throw new CommandError(
      `${failed.message} (No report was written. Fix the cell, or leave out --execute.)`,
    );
  await drawMissingPictures(notebook);
  const { content, warnings } = await reporter.createReport(notebook, {
    ...options,
    name,
    format,
    handout,
    version: VERSION,
    outdated: listOutdatedCells(notebook),
    readImage: (image: string) => readImage(resourcePath, image),
  });
  await writeFileAtomically(out, content);
  for (const warning of warnings) stderr.write(`warning: ${warning}\n`);
  stdout.write(`${out}\n`);
}

async function drawMissingPictures({ cells }: Notebook): Promise<void> {
  for (const output of cells.flatMap((cell) => cell?.outputs ?? [])) {
    try {
      const svg = await drawMissingPicture(output)?.svg();
      if (svg) Object.assign(output.data ?? {}, { 'image/svg+xml': svg });
    } catch {
      // The report says which outputs still have no picture.
    }
  }
}

/** A notebook may be somebody else's, so it cannot pull in files from elsewhere on the disk. */
async function readImage(folder: string, path: string): Promise<Uint8Array> {
  const file = await realpath(resolve(folder, path)).catch(() => {
    throw new Error(`there is no such file in '${folder}'`);
  });
  const route = relative(await realpath(folder), file);
  if (route.split(sep)[0] === '..' || isAbsolute(route))
    throw new Error(`it is outside the folder '${folder}'. Copy it there, and correct the link`);
  const info = await stat(file);
  if (!info.isFile() || info.size > MAX_IMAGE_BYTES)
    throw new Error(`it must be a file of at most ${MAX_IMAGE_BYTES / 1e6} MB`);
  return readFile(file);
}
