import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { tempPathFor } from './util/temp-files.js';

/** See scripts/lib/kernel-command.mjs: a cell can be ended by force in the middle of a callback of Node's. */
const OPTIONS = ['--no-force-async-hooks-checks'];

/**
 * Registers this kernel with Jupyter as `typescript`, and as `quorumlab`, the name that the workbook's notebooks ask for.
 *
 * @param prefix that of a Python environment, whose Jupyter alone is to have it; default: every Jupyter of this user
 * @returns the folder of the `typescript` kernelspec
 */
export function install(prefix: string | undefined): string {
  const data = resolve(prefix === undefined ? dataOfUser() : join(prefix, 'share', 'jupyter'));
  const argv = [process.execPath, ...OPTIONS, lasting(join(data, 'quorumlab-kernel')), '{connection_file}'];
  const general = join(data, 'kernels', 'typescript');
  const workbook = join(data, 'kernels', 'quorumlab');
  writeKernelspec(general, 'TypeScript', argv);
  if (!providesPackage(workbook)) writeKernelspec(workbook, 'TypeScript (Quorumlab)', argv);
  return general;
}

function writeKernelspec(folder: string, displayName: string, argv: readonly string[]): void {
  const spec = {
    argv,
    display_name: displayName,
    language: 'typescript',
    interrupt_mode: 'message',
    metadata: { debugger: true },
  };
  mkdirSync(folder, { recursive: true });
  const made = tempPathFor(join(folder, 'kernel.json'));
  writeFileSync(made, `${JSON.stringify(spec, null, 2)}\n`);
  renameSync(made, join(folder, 'kernel.json'));
}

/** Whether a kernelspec has a valid `--package`, as a clone's or a JupyterHub's does. Replacing it would break imports. */
function providesPackage(folder: string): boolean {
  try {
    const { argv } = JSON.parse(readFileSync(join(folder, 'kernel.json'), 'utf8')) as { argv: string[] };
    return argv.some((argument, index) => argv[index - 1] === '--package' && existsSync(argument));
  } catch {
    return false;
  }
}

/** Where Jupyter looks for what belongs to its user: `jupyter --paths` lists it under data. */
function dataOfUser(): string {
  const { JUPYTER_DATA_DIR, APPDATA, XDG_DATA_HOME } = process.env;
  if (JUPYTER_DATA_DIR) return JUPYTER_DATA_DIR;
  if (process.platform === 'darwin') return join(homedir(), 'Library', 'Jupyter');
  if (process.platform === 'win32')
    return join(APPDATA || join(homedir(), '.jupyter', 'data'), APPDATA ? 'jupyter' : '');
  return join(XDG_DATA_HOME || join(homedir(), '.local', 'share'), 'jupyter');
}

/** The path of this program; of a copy in `folder`, where npx has put it into its cache, which does not last. */
function lasting(folder: string): string {
  const main = fileURLToPath(new URL('main.js', import.meta.url));
  const [cache] = main.split(`${sep}node_modules${sep}`);
  if (cache === undefined || !cache.includes(`${sep}_npx${sep}`)) return main;
  mkdirSync(dirname(folder), { recursive: true });
  const made = tempPathFor(folder);
  cpSync(join(cache, 'node_modules'), join(made, 'node_modules'), {
    recursive: true,
    verbatimSymlinks: true,
  });
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  renameSync(made, folder);
  return join(folder, main.slice(cache.length));
}
