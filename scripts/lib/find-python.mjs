/** Finds a Python that can create a virtual environment. */

import { UserError } from './errors.mjs';
import { capture } from './subprocess.mjs';

/** Programs to try, in order. `py` is the Windows launcher; `python` may be Python 2 on old systems. */
const candidates = ['python3', 'python', 'py', ...[14, 13, 12, 11, 10].map((minor) => `python3.${minor}`)];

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
