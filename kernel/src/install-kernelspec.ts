import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatJupyterJson } from './util/jupyter-json.mjs';
import { removeTree, renameWithRetries, tempPathFor } from './util/temp-files.js';

/** An interrupt can terminate a cell inside a Node callback; see scripts/lib/kernel-command.mjs. */
const OPTIONS = ['--no-force-async-hooks-checks'];

/**
 * Registers the kernel with Jupyter as `typescript`, and as `quorumlab`, which the workbook's notebooks use.
 *
 * @param prefix a Python environment to install into; by default, all Jupyter installations of this user
 * @returns the folder of the `typescript` kernelspec
 */
export async function install(prefix: string | undefined): Promise<string> {
  const data = resolve(prefix === undefined ? userDataFolder() : join(prefix, 'share', 'jupyter'));
  const argv = [
    process.execPath,
    ...OPTIONS,
    await ensurePermanent(join(data, 'quorumlab-kernel')),
    '{connection_file}',
  ];
  const general = join(data, 'kernels', 'typescript');
  const workbook = join(data, 'kernels', 'quorumlab');
  await writeKernelspec(general, 'TypeScript', argv);
  if (!providesPackage(workbook)) await writeKernelspec(workbook, 'TypeScript (Quorumlab)', argv);
  return general;
}

async function writeKernelspec(folder: string, displayName: string, argv: readonly string[]): Promise<void> {
  const spec = {
    argv,
    display_name: displayName,
    language: 'typescript',
    interrupt_mode: 'message',
    metadata: { debugger: true },
  };
  mkdirSync(folder, { recursive: true });
  const temp = await tempPathFor(join(folder, 'kernel.json'));
  writeFileSync(temp, formatJupyterJson(spec));
  renameWithRetries(temp, join(folder, 'kernel.json'));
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

/** Returns the user's Jupyter data folder, as listed by `jupyter --paths`. */
function userDataFolder(): string {
  const { JUPYTER_DATA_DIR, APPDATA, XDG_DATA_HOME } = process.env;
  if (JUPYTER_DATA_DIR) return JUPYTER_DATA_DIR;
  if (process.platform === 'darwin') return join(homedir(), 'Library', 'Jupyter');
  if (process.platform === 'win32')
    return join(APPDATA || join(homedir(), '.jupyter', 'data'), APPDATA ? 'jupyter' : '');
  return join(XDG_DATA_HOME || join(homedir(), '.local', 'share'), 'jupyter');
}

/** Returns a permanent path to this program. If it runs from npx's temporary cache, it is copied to `folder` first. */
async function ensurePermanent(folder: string): Promise<string> {
  const main = fileURLToPath(new URL('main.js', import.meta.url));
  const [cache] = main.split(`${sep}node_modules${sep}`);
  if (cache === undefined || !cache.includes(`${sep}_npx${sep}`)) return main;
  mkdirSync(dirname(folder), { recursive: true });
  const temp = await tempPathFor(folder);
  await cp(join(cache, 'node_modules'), join(temp, 'node_modules'), {
    recursive: true,
    verbatimSymlinks: true,
  });
  await removeTree(folder);
  renameWithRetries(temp, folder);
  return join(folder, main.slice(cache.length));
}
