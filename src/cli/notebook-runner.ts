import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { ArgumentError } from '../util/arguments/errors.js';
import { decodeUnicode } from '../util/text/decode-text.js';
import { CommandError } from './command-error.js';
import { findPython } from './find-python.js';
import { FORWARDED_SIGNALS, getExitCode } from './interrupt-signal.js';
import { createProgressLine } from './progress-line.js';

/** The parts of a notebook that the command line reads. */
export interface Notebook {
  readonly cells: readonly { readonly cell_type: string; readonly outputs?: readonly Output[] }[];
}

export interface Output {
  readonly output_type: string;
  readonly data?: { readonly [type: string]: unknown };
}

type Result =
  | {
      readonly notebook: Notebook;
      readonly failure?: { cell: number; count: number | null; ename: string; evalue: string };
    }
  | { readonly noKernel: string };

/** An executed notebook, with the error of the cell that failed, if any. */
export interface ExecutedNotebook {
  readonly notebook: Notebook;
  readonly failed: CommandError | null;
}

/** Leaves room for dozens of pasted photos. A larger notebook usually has the output of a loop that prints. */
const MAX_NOTEBOOK_BYTES = 100e6;

/** @param name the subject of the error */
function checkSize(path: string, name: string): void {
  const { size } = statSync(path);
  if (size <= MAX_NOTEBOOK_BYTES) return;
  throw new ArgumentError(
    `${name} is too large: it has ${Math.ceil(size / 1e6)} MB, and the limit is ${MAX_NOTEBOOK_BYTES / 1e6} MB. Clear its longest outputs, print less, or use smaller images.`,
  );
}

/** Reads a notebook file. Throws an ArgumentError if it is missing, invalid or too large. */
export function readNotebook(path: string): Notebook {
  let text: string;
  try {
    checkSize(path, `'${path}'`);
    text = decodeUnicode(readFileSync(path));
  } catch (error) {
    if (error instanceof ArgumentError) throw error;
    if (error instanceof TypeError)
      throw new ArgumentError(`'${path}' is not a notebook: it is not a text file. Name an .ipynb file.`);
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'ENOENT' ? 'there is no such file' : code === 'EISDIR' ? 'it is a folder' : message;
    throw new ArgumentError(`'${path}' cannot be read: ${why}.`);
  }
  let notebook: Partial<Notebook & { nbformat: number }> | null;
  try {
    notebook = JSON.parse(text) as typeof notebook;
  } catch {
    throw new ArgumentError(`'${path}' is not a notebook: it is not JSON. Name an .ipynb file.`);
  }
  if (!Array.isArray(notebook?.cells) || notebook.nbformat !== 4) {
    throw new ArgumentError(
      `'${path}' is not an nbformat 4 notebook. If it is an older notebook, open and save it in JupyterLab.`,
    );
  }
  return notebook as Notebook;
}

/**
 * Executes a notebook on the Quorumlab kernel, in the notebook's folder, and shows progress. The file is not changed.
 *
 * @returns the notebook with its outputs, up to the failing cell if there is one
 * @throws CommandError if it cannot be run, for example before setup
 */
export async function executeNotebook(path: string): Promise<ExecutedNotebook> {
  const program = findPython();
  if (program === undefined) throw createSetupError('the folder .venv is missing');
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
  const target = join(folder, 'result.json');
  const line = createProgressLine();
  try {
    const lastError = await runPython(program, [script, path, target], (cell, of) =>
      line.draw(`${path}: cell ${cell} of ${of}`),
    );
    if (existsSync(target)) checkSize(target, `With its new outputs, '${path}'`);
    let result: Result;
    try {
      result = JSON.parse(readFileSync(target, 'utf8')) as Result;
    } catch {
      throw new CommandError(`'${path}' could not be executed: ${lastError}`);
    }
    if ('noKernel' in result) throw createSetupError(`Jupyter cannot find the kernel '${result.noKernel}'`);
    const { notebook, failure } = result;
    if (failure === undefined) return { notebook, failed: null };
    const { cell, count, ename, evalue } = failure;
    const prompt = count === null ? '' : ` (In [${count}])`;
    return {
      notebook,
      failed: new CommandError(`${path}: cell ${cell}${prompt} failed: ${ename}: ${evalue}`),
    };
  } finally {
    line.clear();
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

const script = fileURLToPath(new URL('./execute-notebook.py', import.meta.url));

const createSetupError = (what: string): CommandError =>
  new CommandError(`${what}; run \`npm run setup\` first.`);

/** Runs the script, and returns the last line that it wrote to stderr. */
function runPython(
  program: string,
  args: string[],
  onCell: (cell: number, of: number) => void,
): Promise<string> {
  return new Promise((done, fail) => {
    const env: NodeJS.ProcessEnv = { ...process.env, PYTHONUTF8: '1' };
    // These would mix the user's packages into the virtual environment.
    delete env.PYTHONHOME;
    delete env.PYTHONPATH;
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], env, windowsHide: true });
    let stopped: NodeJS.Signals | null = null;
    // nbclient shuts the kernel down when signalled. In a terminal, it receives Ctrl-C directly.
    const stop = (signal: NodeJS.Signals): void => {
      stopped = signal;
      if (signal !== 'SIGINT' || !process.stdin.isTTY) child.kill(signal);
    };
    for (const signal of FORWARDED_SIGNALS) process.on(signal, stop);
    let lastLine = 'Python exited without an error message.';
    // The kernel's output arrives here too, and is ignored.
    createInterface(child.stdout).on('line', (line) => {
      const match = /^\{"cell": (\d+), "of": (\d+)\}$/.exec(line);
      if (match !== null) onCell(Number(match[1]), Number(match[2]));
    });
    createInterface(child.stderr).on('line', (line) => {
      if (line.trim() !== '') lastLine = line.trim();
    });
    child.on('error', (error) => fail(new CommandError(`${program} could not be started: ${error.message}`)));
    child.on('close', (_, signal) => {
      for (const each of FORWARDED_SIGNALS) process.off(each, stop);
      const by = stopped ?? signal;
      if (by !== null) fail(new CommandError(`stopped by ${by}.`, getExitCode(by)));
      else done(lastLine);
    });
  });
}
