/** A consumer's project: an empty folder into which our packed tarballs are installed. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { findSystemNpm } from '../../scripts/lib/node-runtime.mjs';

export const repository = resolve(import.meta.dirname, '..', '..');

export interface Ran {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The Node versions to test: this test's, and the system's, which started `npm test` and may be older. */
export const nodes = [...new Set([process.execPath, process.env.npm_node_execpath ?? process.execPath])];

/** The user's environment, without the variables set by the npm that runs these tests. */
export const userEnv = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_(lifecycle|package|command|config_local)|NODE_ENV|VITEST|FORCE_COLOR)/.test(name),
  ),
);

/** Runs a program to completion on `node`, which is also first on its PATH. */
function run(node: string, args: readonly string[], cwd: string): Promise<Ran> {
  const PATH = [dirname(node), process.env.PATH].join(delimiter);
  return new Promise((done) => {
    execFile(node, args, { cwd, env: { ...userEnv, PATH }, maxBuffer: 1 << 28 }, (error, stdout, stderr) => {
      done({ code: typeof error?.code === 'number' ? error.code : error ? 127 : 0, stdout, stderr });
    });
  });
}

/** Runs npm, requires it to succeed, and resolves to its output. */
export async function npm(cwd: string, ...args: readonly string[]): Promise<string> {
  const program = findSystemNpm();
  if (program === undefined) throw new Error('There is no npm beside Node.');
  const { code, stdout, stderr } = await run(process.execPath, [program, ...args], cwd);
  if (code !== 0) throw new Error(`npm ${args.join(' ')} ended with exit code ${code}.\n${stdout}${stderr}`);
  return stdout;
}

export class Project {
  #folder: string | undefined;

  /** Created on first use, so that a skipped test leaves nothing behind. */
  get folder(): string {
    if (this.#folder === undefined) {
      this.#folder = mkdtempSync(join(tmpdir(), 'quorumlab project ')); // with a space, as people have them
      this.write('package.json', JSON.stringify({ name: 'somebody', version: '1.0.0', type: 'module' }));
    }
    return this.#folder;
  }

  write(name: string, text: string): string {
    writeFileSync(join(this.folder, name), text);
    return name;
  }

  install(...packages: readonly string[]): Promise<string> {
    return npm(this.folder, 'install', '--no-audit', '--no-fund', ...packages);
  }

  node(args: readonly string[], node = process.execPath): Promise<Ran> {
    return run(node, args, this.folder);
  }

  /** What `npx NAME …` runs. */
  command(name: string, args: readonly string[], node = process.execPath): Promise<Ran> {
    return this.node([join(this.folder, 'node_modules', '.bin', name), ...args], node);
  }

  /** The size in bytes of all installed packages, or of one. */
  weight(name = ''): number {
    const folder = join(this.folder, 'node_modules', name);
    const files = readdirSync(folder, { recursive: true, withFileTypes: true });
    return files
      .filter((file) => file.isFile())
      .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
