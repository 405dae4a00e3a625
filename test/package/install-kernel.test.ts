/** The kernel installed by the commands of docs/administration/jupyter.md, for a Jupyter that knows nothing of this repository. */
// @module-tag install
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pythonOf } from '../../scripts/lib/paths.mjs';
import { repository } from './consumer-project.js';
import { readCommands, Terminal } from './documented-commands.js';

const run = promisify(execFile);
// Created by beforeAll, which does not run if the tests are skipped. Its name has a space, as people's do.
const folder = join(tmpdir(), `quorumlab kernel ${randomUUID()}`);
const clone = join(folder, 'clone');
const environment = join(folder, 'environment');
const python = pythonOf(environment);
const terminal = new Terminal();
const data = join(folder, 'data');
/** The environment is activated, and the kernels of whoever runs the tests are out of reach. */
const variables = { PATH: dirname(python), JUPYTER_DATA_DIR: data };

const FIGURE =
  "import { run, show, spaceTime, twoGenerals } from 'quorumlab';\nshow(spaceTime(run(twoGenerals({ messages: 3 }))));";

beforeAll(async () => {
  // The commands write into the clone, so they get one of their own that shares the installed packages.
  const copied = ['package.json', '.npmrc', 'tsconfig.json', 'tsconfig.build.json', 'src', 'dist', 'data'];
  for (const path of [...copied, 'LICENSE', 'package-lock.json', 'scripts', 'kernel', 'export']) {
    const filter = (file: string) => !file.endsWith('.blob');
    cpSync(join(repository, path), join(clone, path), { recursive: true, filter });
  }
  for (const path of ['node_modules', '.venv'])
    symlinkSync(join(repository, path), join(clone, path), 'junction');

  const ours = pythonOf(join(repository, '.venv'));
  const packages = ['pip', 'nbconvert', '-c', join(repository, 'scripts', 'python', 'constraints.txt')];
  await run(ours, ['-m', 'venv', '--without-pip', environment]);
  await run(ours, ['-m', 'uv', 'pip', 'install', '--python', python, ...packages]);
  await terminal.open();
});
afterAll(() => {
  terminal.close();
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});

interface Output {
  readonly data?: Record<string, unknown>;
  readonly text?: string[];
  readonly evalue?: string;
  readonly traceback?: string[];
}

function createFolder(...path: string[]): string {
  mkdirSync(join(folder, ...path), { recursive: true });
  return join(folder, ...path);
}

/** Runs a notebook in `cwd`, on the kernel that it names, and returns the outputs of each cell. */
async function runNotebook(cwd: string, notebook: string): Promise<Output[][]> {
  const file = join(cwd, 'notebook.ipynb');
  writeFileSync(file, notebook);
  const command = 'python -m nbconvert --to notebook --execute --allow-errors --inplace notebook.ipynb';
  await terminal.run([command], cwd, variables);
  const { cells } = JSON.parse(readFileSync(file, 'utf8')) as { cells: { outputs?: Output[] }[] };
  return cells.map(({ outputs = [] }) => outputs);
}

function runCells(cwd: string, sources: readonly string[], name = 'typescript'): Promise<Output[][]> {
  const metadata = { kernelspec: { name, display_name: name, language: 'typescript' } };
  const code = { cell_type: 'code', metadata: {}, execution_count: null, outputs: [] };
  const cells = sources.map((source, i) => ({ ...code, id: `cell-${i}`, source }));
  return runNotebook(cwd, JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata, cells }));
}

describe('the kernel installed with pip', () => {
  beforeAll(async () => {
    await terminal.run(readCommands('docs/administration/jupyter.md', 'Install with pip'), clone, variables);
  });
  afterAll(() => terminal.run(['pip uninstall --yes quorumlab-kernel'], folder, variables));

  test('runs in an empty folder, and suggests a working install command when quorumlab is missing', async () => {
    const advice = '%npm install /path/to/clone';
    const [answer, missing, , figure] = await runCells(createFolder('empty'), [
      "import { sep } from 'node:path';\nconst answer: number = 41 + sep.length;\nanswer",
      FIGURE,
      advice.replace('/path/to/clone', `"${clone}"`),
      FIGURE,
    ]);
    expect(answer).toMatchObject([{ data: { 'text/plain': ['42'] } }]);
    expect(missing?.[0]?.traceback?.join('\n')).toContain(advice);
    expect(figure).toMatchObject([{ data: { 'image/svg+xml': expect.anything() } }]);
  });

  test('runs the introductory notebook inside a clone of the repository', { tags: ['release'] }, async () => {
    const cwd = createFolder('clone', 'notebooks');
    const notebook = readFileSync(join(repository, 'notebooks', '00-start-here.ipynb'), 'utf8');
    const outputs = (await runNotebook(cwd, notebook)).flat();
    expect(outputs.flatMap(({ evalue }) => evalue ?? [])).toEqual([]);
    expect(readFileSync(join(cwd, 'out', '00-start-here.svg'), 'utf8')).toMatch(/^<svg /);
  });

  test('provides the quorumlab-kernel command', async () => {
    await expect(terminal.run(['quorumlab-kernel'], folder, variables)).rejects.toThrow(
      'Usage: run quorumlab-kernel install',
    );
  });
});

describe('the kernel installed with npx', () => {
  beforeAll(async () => {
    const cache = join(folder, 'cache');
    const commands = readCommands('docs/administration/jupyter.md', 'Install with npx');
    await terminal.run(commands, clone, { ...variables, npm_config_cache: cache });
    // The kernel must outlive npx's cache.
    rmSync(cache, { recursive: true });
  });

  test('imports packages installed next to the notebook, with their types', async () => {
    const greeting = createFolder('project', 'node_modules', 'greeting');
    writeFileSync(join(folder, 'project', 'package.json'), '{ "name": "mine" }');
    writeFileSync(
      join(greeting, 'package.json'),
      '{ "name": "greeting", "main": "index.js", "types": "index.d.ts" }',
    );
    writeFileSync(join(greeting, 'index.js'), "exports.greet = (name) => 'Hello ' + name;");
    writeFileSync(join(greeting, 'index.d.ts'), 'export function greet(name: string): string;');
    const cells = ["import { greet } from 'greeting';\ngreet('you')", 'greet(5)'];
    expect(await runCells(join(folder, 'project'), cells)).toMatchObject([
      [{ data: { 'text/plain': ["'Hello you'"] } }],
      [{ evalue: expect.stringContaining("'number' is not assignable") }],
    ]);
  });

  test('runs a sweep and saves its plot in a project that links quorumlab from a clone of the repository', async () => {
    const linked = createFolder('linked');
    writeFileSync(join(linked, 'package.json'), '{}');
    await terminal.run(readCommands('docs/library.md', 'Link to a clone', clone), linked);
    const outputs = await runCells(linked, [
      "import { lossCurve, paxosRound, sweep } from 'quorumlab';",
      'const rates = sweep(paxosRound, { loss: [0, 0.2] }, { trials: 100 });',
      "await lossCurve(rates).save('loss.svg');",
    ]);
    expect(outputs.flat().flatMap(({ evalue }) => evalue ?? [])).toEqual([]);
    expect(readFileSync(join(linked, 'loss.svg'), 'utf8')).toMatch(/^<svg /);
  });
});

test.runIf(process.platform === 'linux')(
  'the JupyterHub kernelspec still provides the library after a second kernel is installed',
  async () => {
    const commands = readCommands('docs/administration/hosting.md', 'On a JupyterHub');
    await terminal.run(
      commands.map((line) => line.replace('/opt/tljh/user', '../environment')),
      clone,
      variables,
    );
    const hub = join(environment, 'share', 'jupyter');
    await terminal.run(readCommands('docs/administration/jupyter.md', 'Commands'), clone, {
      JUPYTER_DATA_DIR: hub,
    });

    const readSpec = (name: string) =>
      JSON.parse(readFileSync(join(hub, 'kernels', name, 'kernel.json'), 'utf8'));
    expect(readSpec('typescript').argv).toContain(join(clone, 'kernel', 'dist', 'main.js'));
    expect(readSpec('quorumlab')).toMatchObject({
      argv: expect.arrayContaining(['--package', repository]),
      env: { QUORUMLAB_STATE: expect.stringContaining('HOME') },
    });
  },
);
