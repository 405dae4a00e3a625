/**
 * An isolated environment in which Jupyter's Python clients find this build's kernel and none of the user's settings.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll } from 'vitest';
import { kernelCommand } from '../../../scripts/lib/kernel-command.mjs';
import { commandsOf, pythonOf, resolvePaths } from '../../../scripts/lib/paths.mjs';
import { repo } from './kernel-client.js';

const places = resolvePaths(repo);

/** The workbook's .venv, or .venv-test, which adds packages that only tests need. */
export const pythons = { workbook: places.python, tests: pythonOf(places.testVenv) };

export interface Ran {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Cell {
  readonly source: string;
  readonly tags?: readonly string[];
  readonly metadata?: Record<string, unknown>;
}

export const kernelName = 'quorumlab-test';

const CALLED = `
import contextlib, io, json, logging, sys, traceback
answers = sys.stdout
for line in sys.stdin:
    code, out, err = 0, io.StringIO(), io.StringIO()
    logging.root.handlers.clear()
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        try:
            main(json.loads(line))
        except SystemExit as end:
            code = end.code or 0
        except BaseException:
            traceback.print_exc()
            code = 1
    print(json.dumps({"code": code, "stdout": out.getvalue(), "stderr": err.getvalue()}), file=answers, flush=True)
`;

/** A notebook on that kernel. */
export function notebook(...cells: (string | Cell)[]) {
  return {
    nbformat: 4,
    nbformat_minor: 5,
    metadata: { kernelspec: { name: kernelName, display_name: 'TypeScript', language: 'typescript' } },
    cells: cells
      .map((cell) => (typeof cell === 'string' ? { source: cell } : cell))
      .map(({ source, tags = [], metadata = {} }, at) => ({
        cell_type: 'code',
        id: `cell-${at}`,
        metadata: { ...(tags.length > 0 ? { tags } : {}), ...metadata },
        source,
        outputs: [],
        execution_count: null,
      })),
  };
}

export class Jupyter {
  /** Removed when the test file ends. */
  readonly folder = mkdtempSync(join(tmpdir(), 'quorumlab-jupyter-'));
  readonly env: NodeJS.ProcessEnv;

  constructor() {
    afterAll(() => rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 }));
    const spec = join(this.folder, 'share', 'kernels', kernelName);
    mkdirSync(spec, { recursive: true });
    // Our own kernelspec runs this build with the same command as the set-up's.
    writeFileSync(
      join(spec, 'kernel.json'),
      JSON.stringify({
        argv: kernelCommand(process.execPath, repo, '{connection_file}'),
        display_name: 'TypeScript (Quorumlab, under test)',
        language: 'typescript',
        interrupt_mode: 'message',
        env: { QUORUMLAB_STATE: join(this.folder, 'state') },
      }),
    );
    // vitest forces colours, which a real Jupyter environment does not.
    const { PATH, Path, FORCE_COLOR: _, ...rest } = process.env;
    this.env = {
      ...rest,
      // nbgrader finds its helpers on the PATH.
      PATH: [commandsOf(places.testVenv), commandsOf(places.venv), PATH ?? Path].join(delimiter),
      // .venv-test has no nbconvert of its own, and so no templates.
      JUPYTER_PATH: [join(this.folder, 'share'), join(places.venv, 'share', 'jupyter')].join(delimiter),
      JUPYTER_CONFIG_DIR: join(this.folder, 'config'),
      JUPYTER_DATA_DIR: join(this.folder, 'data'),
      JUPYTER_RUNTIME_DIR: join(this.folder, 'runtime'),
      IPYTHONDIR: join(this.folder, 'ipython'),
      // The pipes to and from Python would otherwise have the system's code page on Windows.
      PYTHONIOENCODING: 'utf-8',
    };
  }

  /** Runs Python, and returns its exit code without checking it. */
  async python(which: keyof typeof pythons, args: readonly string[], cwd = this.folder): Promise<Ran> {
    const program = pythons[which];
    if (!existsSync(program))
      throw new Error(`${program} is missing: npm test sets it up, before it runs this test.`);
    return await new Promise((resolve) => {
      execFile(program, [...args], { env: this.env, cwd, maxBuffer: 1 << 28 }, (error, stdout, stderr) => {
        // `code` is a string if the program could not be started.
        const code = typeof error?.code === 'number' ? error.code : error ? 127 : 0;
        resolve({ code, stdout, stderr });
      });
    });
  }

  /**
   * Runs a Python command repeatedly in one process, so that it loads only once. `main` is Python code that defines
   * `main(args)`. Each call returns output and an exit code as if it were a separate process.
   */
  command(main: string): (...args: readonly string[]) => Promise<Ran> {
    const child = spawn(pythons.workbook, ['-c', `${main}\n${CALLED}`], {
      env: this.env,
      cwd: this.folder,
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const answers = createInterface(child.stdout)[Symbol.asyncIterator]();
    const ended = once(child, 'exit');
    afterAll(async () => {
      child.stdin.end();
      await ended;
    });
    return async (...args) => {
      child.stdin.write(`${JSON.stringify(args)}\n`);
      const { value, done } = await answers.next();
      if (done) throw new Error('Python has ended.');
      return JSON.parse(value);
    };
  }

  /** Runs a script that must succeed, and returns its output. */
  async script(text: string, ...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.python('workbook', ['-c', text, ...args], repo);
    if (code !== 0) throw new Error(`The script ended with exit code ${code}.\n${stderr}`);
    return stdout;
  }

  /** Writes a notebook of these cells, and returns its path. */
  write(name: string, ...cells: (string | Cell)[]): string {
    const path = join(this.folder, name);
    writeFileSync(path, JSON.stringify(notebook(...cells)));
    return path;
  }

  // biome-ignore lint/suspicious/noExplicitAny: a notebook is whatever was saved.
  read(name: string): any {
    return JSON.parse(readFileSync(join(this.folder, name), 'utf8'));
  }
}

/** Joins notebook text, which is a string or an array of lines. */
export function joined(text: string | string[]): string {
  return Array.isArray(text) ? text.join('') : text;
}
