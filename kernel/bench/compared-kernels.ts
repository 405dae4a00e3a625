/* The kernels in the comparison: how to start and interrupt each, and the test cells in its language. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { kernelCommand } from '../../scripts/lib/kernel-command.mjs';

export interface ComparedKernel {
  readonly name: string;
  readonly version: string;
  /** The command from its kernelspec. */
  readonly command: (connectionFile: string) => string[];
  /** The kernelspec's interrupt_mode. By default, Jupyter sends SIGINT. */
  readonly interrupt: 'message' | 'signal';
  readonly env: Record<string, string>;
  readonly cells: Cells;
}

/** The same cells in each language. */
interface Cells {
  readonly trivial: string;
  /** Prints the numbers below `count`, a line each. */
  readonly lines: (count: number) => string;
  readonly print: (text: string) => string;
  /** Prints a text, and evaluates to a value. */
  readonly printAndValue: (text: string, value: number) => string;
  /** Sets a variable to 42, and prints it. */
  readonly keep: string;
  readonly kept: string;
  readonly busyLoop: string;
  readonly endlessAwait: string;
  /** Throws `late 42` from a timer after 50 ms. That text does not appear in the code. */
  readonly lateThrow: string;
  /** Appended to `lateThrow`: waits for 300 ms. */
  readonly wait: string;
  /** Undefined if the language has no type errors. */
  readonly typeError: string | undefined;
  readonly syntaxError: string;
  /** Throws after 300 ms. */
  readonly fail: string;
}

const typescript: Cells = {
  trivial: '1 + 1',
  lines: (count) => `for (let i = 0; i < ${count}; i++) console.log(i)`,
  print: (text) => `console.log('${text}')`,
  printAndValue: (text, value) => `console.log('${text}'); ${value}`,
  keep: 'let kept = 42',
  kept: 'console.log(kept)',
  busyLoop: 'while (true) {}',
  endlessAwait: 'await new Promise(() => {})',
  lateThrow: "setTimeout(() => { throw new Error('late ' + String(6 * 7)) }, 50)",
  wait: 'await new Promise((resolve) => setTimeout(resolve, 300))',
  typeError: "const wrong: number = 'text'",
  syntaxError: 'const = 5',
  fail: "await new Promise((resolve) => setTimeout(resolve, 300)); throw new Error('failed')",
};

const python: Cells = {
  trivial: '1 + 1',
  lines: (count) => `for i in range(${count}): print(i)`,
  print: (text) => `print('${text}')`,
  printAndValue: (text, value) => `print('${text}'); ${value}`,
  keep: 'kept = 42',
  kept: 'print(kept)',
  busyLoop: 'while True: pass',
  endlessAwait: 'import asyncio\nawait asyncio.Event().wait()',
  lateThrow: [
    'import asyncio',
    "def late(): raise Exception('late ' + str(6 * 7))",
    'timer = asyncio.get_running_loop().call_later(0.05, late)',
  ].join('\n'),
  wait: 'await asyncio.sleep(0.3)',
  typeError: undefined,
  syntaxError: 'x = = 5',
  fail: "import time\ntime.sleep(0.3)\nraise Exception('failed')",
};

const repo = fileURLToPath(new URL('../..', import.meta.url));
const versionIn = (folder: string): string =>
  JSON.parse(readFileSync(join(repo, folder, 'package.json'), 'utf8')).version;
const readOutput = (command: string, ...args: string[]): string =>
  execFileSync(command, args, { encoding: 'utf8' }).trim();

/**
 * Describes the kernels.
 *
 * @param pythonPath the Python of an environment that has ipykernel and deno
 * @param scratch a folder for their state, so that the user's history and caches are untouched
 */
export function peers(pythonPath: string, scratch: string): ComparedKernel[] {
  const deno = join(dirname(pythonPath), process.platform === 'win32' ? 'deno.exe' : 'deno');
  return [
    describeOurKernel(scratch),
    {
      name: 'tslab',
      version: `${versionIn('node_modules/tslab')} on Node ${process.version}`,
      command: (file) => [
        process.execPath,
        join(repo, 'node_modules', 'tslab', 'bin', 'tslab'),
        'kernel',
        '--config-path',
        file,
      ],
      interrupt: 'signal',
      env: {},
      cells: typescript,
    },
    {
      name: 'Deno',
      version: readOutput(deno, '--version').split('\n')[0]?.split(' ')[1] ?? '',
      command: (file) => [deno, 'jupyter', '--kernel', '--conn', file],
      interrupt: 'signal',
      env: { DENO_DIR: join(scratch, 'deno'), DENO_NO_UPDATE_CHECK: '1' },
      cells: typescript,
    },
    describeIpykernel(pythonPath, scratch),
  ];
}

export function describeOurKernel(scratch: string): ComparedKernel {
  return {
    name: 'ours',
    version: `${versionIn('.')} on Node ${process.version}`,
    command: (file) => kernelCommand(process.execPath, repo, file),
    interrupt: 'message',
    env: { QUORUMLAB_STATE: join(scratch, 'ours') },
    cells: typescript,
  };
}

export function describeIpykernel(pythonPath: string, scratch: string): ComparedKernel {
  const pythonVersion = readOutput(
    pythonPath,
    '-c',
    "import platform; from importlib.metadata import version; print(version('ipykernel'), 'on Python', platform.python_version())",
  );
  return {
    name: 'ipykernel',
    version: pythonVersion,
    command: (file) => [pythonPath, '-m', 'ipykernel_launcher', '-f', file],
    interrupt: 'signal',
    env: { IPYTHONDIR: join(scratch, 'ipython') },
    cells: python,
  };
}
