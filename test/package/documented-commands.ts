/** Extracts commands from the documentation and runs them in a shell, as a reader would. */
import { exec } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { Project, repository, userEnv } from './consumer-project.js';

/** npm 12 is the strictest: it refuses git dependencies and install scripts by default. */
const NPM_VERSION = process.env.QUORUMLAB_TEST_NPM ?? '12.2.3';

/** Returns the lines of the last code block in a section, with `clone` in place of /path/to/clone. */
export function readCommands(page: string, heading: string, clone = repository): string[] {
  const sections = readFileSync(join(repository, page), 'utf8').split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  const block = [...section.matchAll(/^ *```\n(.*?)\n *```$/gms)].at(-1)?.[1];
  if (block === undefined) throw new Error(`${page} has no commands under the heading "${heading}".`);
  return block.replaceAll('/path/to/clone', () => `"${clone.replaceAll('\\', '/')}"`).split('\n');
}

/** A shell with the Node of this test and its own copy of npm. */
export class Terminal {
  readonly #tools = new Project();

  async open(): Promise<void> {
    await this.#tools.install(`npm@${NPM_VERSION}`);
  }

  /** Runs the commands in one shell and returns their output; rejects at the first that fails. `PATH` is prepended. */
  async run(commands: readonly string[], cwd: string, variables: NodeJS.ProcessEnv = {}): Promise<string> {
    const modules = join(this.#tools.folder, 'node_modules');
    const folders = [
      variables.PATH ?? [],
      join(modules, '.bin'),
      dirname(process.execPath),
      process.env.PATH,
    ];
    const env = {
      ...userEnv,
      ...variables,
      PATH: folders.flat().join(delimiter),
      npm_execpath: join(modules, 'npm', 'bin', 'npm-cli.js'),
      npm_config_audit: 'false',
      npm_config_update_notifier: 'false',
    };
    const { stdout } = await promisify(exec)(commands.join(' && '), { cwd, env, maxBuffer: 1 << 28 });
    return stdout;
  }

  close(): void {
    this.#tools.remove();
  }
}
