/** Finds a Python that can create a virtual environment in this folder. */
import { join } from 'node:path';
import { UserError } from './errors.mjs';
import { remove } from './file-operations.mjs';
import { capture } from './subprocess.mjs';

/** Programs to try, in order. `py` is the Windows launcher; `python` may be Python 2 on old systems. */
const candidates = [
  'python3',
  'python',
  'py',
  ...[15, 14, 13, 12, 11, 10].map((minor) => `python3.${minor}`),
];

// Report the base interpreter, because an activated environment may be ours and about to be deleted. Debian ships
// ensurepip in python3-venv: without it, `import venv` works but creating an environment fails.
const probe = `
import sys
print(getattr(sys, "_base_executable", sys.executable))
print("%d.%d.%d" % sys.version_info[:3])
try:
  import venv, ensurepip
  print("able" if sys.version_info >= (3, 10) else "old")
except ImportError:
  print("without venv")`;

/**
 * @param {typeof capture} [execute] for tests
 * @returns {Promise<string>} its path
 * @throws {UserError} listing the unsuitable interpreters
 */
export async function findPython(execute = capture) {
  const found = [];
  for (const name of candidates) {
    const { code, output } = await execute(name, ['-c', probe]);
    const [path, version, state] = output.trim().split(/\r?\n/).slice(-3);
    // Without Python, Windows has a stub of that name that opens the Microsoft Store.
    if (code !== 0 || !path || !/^\d+\.\d+\.\d+$/.test(version ?? '')) continue;
    if (state === 'able') return path;
    found.push(`${name} is Python ${version}${state === 'old' ? '' : ` ${state}`}`);
  }
  throw new UserError(
    `The workbook needs Python 3.10 or later, with the venv module. ${found.length > 0 ? `On this machine, ${found.join(', ')}.` : 'No Python was found.'} To install it:
  Debian, Ubuntu: sudo apt install python3 python3-venv
  macOS:          brew install python   (or https://www.python.org/downloads)
  Windows:        winget install Python.Python.3.13`,
  );
}

/** The longest path that Windows allows unless long paths are enabled. */
const MAX_PATH = 259;
/** What the longest file name in .venv adds to the path of the clone on Windows. */
const LONGEST_ADDITION = 161;

/**
 * Checks that Python can use the deepest files of an environment. uv installs them regardless, and JupyterLab would then
 * fail to read some.
 * @param {string} python
 * @param {{ root: string, setup: string }} places
 * @param {typeof capture} [execute] for tests
 * @throws {UserError} if the clone's path is too long
 */
export async function checkPathLength(python, { root, setup }, execute = capture) {
  const longestRoot = MAX_PATH - LONGEST_ADDITION;
  if (root.length <= longestRoot) return;
  const probe = join(setup, 'x'.repeat(LONGEST_ADDITION));
  const { code } = await execute(python, ['-c', 'import sys; open(sys.argv[1], "w").close()', probe]);
  await remove(probe);
  if (code === 0) return;
  throw new UserError(
    `The path of this folder is too long for Python on this system: ${root} has ${root.length} characters.\n` +
      `Move the folder to a path of at most ${longestRoot} characters, such as C:\\quorumlab, or enable long paths in Windows.`,
  );
}
