import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { vi } from 'vitest';
import { quorumlab as program } from '../../dist/cli/program.js';

export const root = fileURLToPath(new URL('../../', import.meta.url));

/** As it is built: the command of the package starts nothing else. */
const main = join(root, 'dist', 'cli', 'main.js');

export interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Options {
  /** The working directory. */
  readonly cwd?: string;
  /** Set for the process, beside what is set here. */
  readonly env?: Readonly<Record<string, string>>;
  /** Stop reading what it prints, before it prints. */
  readonly deaf?: boolean;
  /** Another copy of the command line's first file. */
  readonly file?: string;
  /** Given the process when it has started. */
  readonly onStart?: (child: ChildProcess) => void;
}

/** Runs the real command line, in a process of its own. */
export function quorumlab(
  args: readonly string[],
  { cwd = root, env = {}, deaf = false, file = main, onStart }: Options = {},
): Promise<Ended> {
  return new Promise((done, fail) => {
    const child = spawn(process.execPath, [file, ...args], {
      cwd,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    onStart?.(child);
    let stdout = '';
    let stderr = '';
    if (deaf) child.stdout.destroy();
    else
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        stdout += text;
      });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
    });
    child.on('error', fail);
    child.on('close', (code) => done({ code, stdout, stderr }));
  });
}

/** What is called now, or was last. */
let last: Promise<unknown> = Promise.resolve();

/**
 * The same command line in this process, which need not start for each line: for what neither signals nor an end of the
 * process are part of. One after the other, as they share what is printed to.
 */
export function called(args: readonly string[], cwd = root): Promise<Ended> {
  const next = last.then(() => callNow(args, cwd));
  last = next.catch(() => {});
  return next;
}

async function callNow(args: readonly string[], cwd: string): Promise<Ended> {
  const before = { folder: process.cwd(), argv: [...process.argv], console: globalThis.console };
  const said = { stdout: '', stderr: '' };
  const spies = (['stdout', 'stderr'] as const).map((stream) =>
    vi.spyOn(process[stream], 'write').mockImplementation((text) => {
      said[stream] += text;
      return true;
    }),
  );
  process.chdir(cwd);
  try {
    return { code: await program(args), ...said };
  } finally {
    process.chdir(before.folder);
    process.argv = before.argv;
    globalThis.console = before.console;
    for (const spy of spies) spy.mockRestore();
  }
}
