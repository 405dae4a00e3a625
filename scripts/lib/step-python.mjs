/**
 * The set-up steps that create virtual environments. .venv has JupyterLab, and Node if the system's is too old.
 * .venv-test, .venv-nbgrader and .venv-site are separate, so that a student's JupyterLab shows no grading tools.
 */
import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { hashFiles, readStamp, removeStamp, writeStamp } from './build-stamp.mjs';
import { UserError } from './errors.mjs';
import { remove, supportsSymlinks } from './file-operations.mjs';
import { pythonOf } from './paths.mjs';
import { readInstallEnvironment } from './pip-settings.mjs';
import { capture } from './subprocess.mjs';

const installer = 'scripts/python/requirements-setup.txt';
const constraints = 'scripts/python/constraints.txt';
const nbgrader = 'scripts/python/requirements-nbgrader.txt';

/** Our package that lets papermill pass parameters to a TypeScript notebook. */
const papermill = 'kernel/python';
/** The exporters behind JupyterLab's export menu. */
const exporters = 'export/python';

/**
 * @param {import('./paths.mjs').Places} places
 * @param {boolean} ownNode
 * @returns {import('./setup.mjs').Step}
 */
export function pythonStep(places, ownNode) {
  const { root, venv, python } = places;
  const requirements = ['requirements.txt', ...(ownNode ? ['scripts/python/requirements-node.txt'] : [])];
  const current = () => hashFiles(root, [installer, constraints, ...requirements, papermill, exporters]);
  return {
    name: 'Python packages',
    isDone: () => readStamp(venv) === computeStamp(venv, root, current()),
    async run(exec) {
      const hash = current();
      // Update a complete environment in place, because JupyterLab may be running in it and the user may have added
      // packages. Recreate an incomplete or moved one.
      const inPlace = foldCase(readStamp(venv) ?? '').startsWith(computeStamp(venv, root));
      await removeStamp(venv);
      if (!inPlace) {
        const base = await findPython();
        await checkPathLength(base, places);
        await createVenv(exec, base, venv);
      }
      const env = await readInstallEnvironment(python);
      const wanted = [...requirementArguments(requirements), `./${papermill}`, `./${exporters}`];
      const reinstall = ['papermill', 'nbconvert'].map((name) => `--reinstall-package=quorumlab-${name}`);
      const pip = ['-m', 'pip', 'install', '--no-compile', '--prefer-binary', '--retries=2'];
      try {
        await exec(python, [...pip, '--only-binary=:all:', '-r', installer], { env });
        await uvInstall(exec, places, venv, [...wanted, ...reinstall], env);
      } catch {
        // Fall back to the slower pip if uv does not support this platform or cannot reach the packages.
        await exec(python, [...pip, ...wanted], { env });
      }
      writeStamp(venv, computeStamp(venv, root, hash));
    },
  };
}

/** @param {import('./paths.mjs').Places} places */
export const testStep = (places) =>
  venvStep(places, 'Python packages for tests', places.testVenv, [
    'requirements.txt',
    'scripts/python/requirements-test.txt',
    nbgrader,
  ]);

/** @param {import('./paths.mjs').Places} places */
export const nbgraderStep = (places) =>
  venvStep(places, 'nbgrader', places.nbgraderVenv, ['requirements.txt', nbgrader], [exporters]);

/** @param {import('./paths.mjs').Places} places */
export const siteStep = (places) =>
  venvStep(places, 'Python packages for the site', places.siteVenv, ['web/requirements.txt']);

/**
 * Returns a step that creates an additional environment with the Python of .venv.
 * @param {import('./paths.mjs').Places} places
 * @param {string} name
 * @param {string} venv
 * @param {string[]} requirements
 * @param {string[]} [folders] packages of this repository
 * @returns {import('./setup.mjs').Step}
 */
function venvStep(places, name, venv, requirements, folders = []) {
  const { root, python } = places;
  const current = () => computeStamp(venv, root, hashFiles(root, [constraints, ...requirements, ...folders]));
  return {
    name,
    isDone: () => readStamp(venv) === current(),
    async run(exec) {
      await createVenv(exec, python, venv, ['--without-pip']);
      const stamp = current();
      const wanted = [...requirementArguments(requirements), ...folders.map((folder) => `./${folder}`)];
      await uvInstall(exec, places, venv, wanted, await readInstallEnvironment(python));
      writeStamp(venv, stamp);
    },
  };
}

/**
 * Creates an empty environment in place of any old one.
 * @param {import('./setup.mjs').Exec} exec
 * @param {string} python
 * @param {string} venv
 * @param {string[]} [options]
 */
async function createVenv(exec, python, venv, options = []) {
  await removeStamp(venv);
  await remove(venv);
  mkdirSync(venv);
  // On Linux, venv fails if it cannot create lib64 as a link to lib. It accepts an existing folder.
  if (process.platform === 'linux' && !supportsSymlinks(venv)) mkdirSync(join(venv, 'lib64'));
  await exec(python, ['-m', 'venv', ...options, venv]);
}

/** @param {string[]} requirements */
const requirementArguments = (requirements) => [
  ...requirements.flatMap((file) => ['-r', file]),
  '-c',
  constraints,
];

/**
 * Installs with a private uv cache that is deleted after the set-up. uv hard-links files from its cache, so with a
 * shared cache an edit to an installed file would affect other projects.
 * @param {import('./setup.mjs').Exec} exec
 * @param {import('./paths.mjs').Places} places
 * @param {string} venv
 * @param {string[]} wanted
 * @param {Record<string, string | undefined>} env
 */
async function uvInstall(exec, { python, uvCache }, venv, wanted, env) {
  const args = ['-m', 'uv', 'pip', 'install', '--python', pythonOf(venv), ...wanted];
  // Except on Windows, the cache needs symbolic links. Without one, uv works in the system's temporary folder.
  const cache =
    process.platform === 'win32' || supportsSymlinks(venv) ? { UV_CACHE_DIR: uvCache } : { UV_NO_CACHE: '1' };
  await exec(python, args, { env: { ...env, ...cache } });
}

/**
 * Returns the stamp of an environment. It includes the project's and the interpreter's paths, because moving the
 * project or upgrading Python breaks the environment.
 * @param {string} venv
 * @param {string} root
 * @param {string} [sources] a hash
 */
function computeStamp(venv, root, sources = '') {
  const python = pythonOf(venv);
  return existsSync(python) ? foldCase(`${root}\n${realpathSync(python)}\n${sources}`) : 'no Python';
}

/**
 * On Windows, terminals spell the same folder differently: c:\users and C:\Users.
 * @param {string} text
 */
const foldCase = (text) => (process.platform === 'win32' ? text.toLowerCase() : text);

// Finds a Python that can create a virtual environment in this folder.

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
  const { code } = await execute(python, ['-c', 'import sys; open(sys.argv[1], "wb").close()', probe]);
  await remove(probe);
  if (code === 0) return;
  throw new UserError(
    `The path of this folder is too long for Python on this system: ${root} has ${root.length} characters.\n` +
      `Move the folder to a path of at most ${longestRoot} characters, such as C:\\quorumlab, or enable long paths in Windows.`,
  );
}
