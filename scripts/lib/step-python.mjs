/**
 * The virtual environments: .venv with JupyterLab and its like (and Node, where the machine's is too old);
 * .venv-test, which has what only `npm test` runs as well, so that no student's JupyterLab shows a grader;
 * .venv-nbgrader, with what `npm run nbgrader` runs; and .venv-site, with what only `npm run site` needs.
 */
import { existsSync, realpathSync, rmSync } from 'node:fs';
import { hashFiles, readStamp, removeStamp, writeStamp } from './build-stamp.mjs';
import { findPython } from './find-python.mjs';
import { pythonOf } from './paths.mjs';
import { readInstallEnvironment } from './pip-settings.mjs';

const installer = 'requirements-setup.txt';
const constraints = 'constraints.txt';

/** What papermill needs to pass parameters to a TypeScript notebook: a package of ours. */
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
  const requirements = ['requirements.txt', ...(ownNode ? ['requirements-node.txt'] : [])];
  const current = () => hashFiles(root, [installer, constraints, ...requirements, papermill, exporters]);
  return {
    name: 'Python packages',
    isDone: () => readStamp(venv) === note(venv, root, current()),
    async run(exec) {
      const made = current();
      // One that was finished, here, is brought up to date in place: a JupyterLab may be running on it, and
      // somebody may have added to it. Any other is made anew.
      const inPlace = readStamp(venv)?.startsWith(note(venv, root));
      removeStamp(venv);
      if (!inPlace) {
        const base = await findPython();
        rmSync(venv, { recursive: true, force: true, maxRetries: 3 });
        await exec(base, ['-m', 'venv', venv]);
      }
      const env = await readInstallEnvironment(python);
      const wanted = [...listed(requirements), `./${papermill}`, `./${exporters}`];
      const reinstall = ['papermill', 'nbconvert'].map((name) => `--reinstall-package=quorumlab-${name}`);
      const pip = ['-m', 'pip', 'install', '--no-compile', '--prefer-binary', '--retries=2'];
      try {
        await exec(python, [...pip, '--only-binary=:all:', '-r', installer], { env });
        await uvInstall(exec, places, venv, [...wanted, ...reinstall], env);
      } catch {
        // Where there is no uv for a system, or it cannot do what pip can to get at packages: slower, but the same.
        await exec(python, [...pip, ...wanted], { env });
      }
      writeStamp(venv, note(venv, root, made));
    },
  };
}

/** @param {import('./paths.mjs').Places} places */
export const testStep = (places) =>
  venvStep(places, 'Python packages for tests', places.testVenv, [
    'requirements.txt',
    'requirements-test.txt',
    'requirements-nbgrader.txt',
  ]);

/** @param {import('./paths.mjs').Places} places */
export const nbgraderStep = (places) =>
  venvStep(
    places,
    'nbgrader',
    places.nbgraderVenv,
    ['requirements.txt', 'requirements-nbgrader.txt'],
    [exporters],
  );

/** @param {import('./paths.mjs').Places} places */
export const siteStep = (places) =>
  venvStep(places, 'Python packages for the site', places.siteVenv, ['web/requirements.txt']);

/**
 * An environment beside .venv, made with its Python.
 * @param {import('./paths.mjs').Places} places
 * @param {string} name
 * @param {string} venv
 * @param {string[]} requirements
 * @param {string[]} [folders] packages of this repository
 * @returns {import('./setup.mjs').Step}
 */
function venvStep(places, name, venv, requirements, folders = []) {
  const { root, python } = places;
  const current = () => note(venv, root, hashFiles(root, [constraints, ...requirements, ...folders]));
  return {
    name,
    isDone: () => readStamp(venv) === current(),
    async run(exec) {
      rmSync(venv, { recursive: true, force: true, maxRetries: 3 });
      await exec(python, ['-m', 'venv', '--without-pip', venv]);
      const made = current();
      const wanted = [...listed(requirements), ...folders.map((folder) => `./${folder}`)];
      await uvInstall(exec, places, venv, wanted, await readInstallEnvironment(python));
      writeStamp(venv, made);
    },
  };
}

/** @param {string[]} requirements */
const listed = (requirements) => [...requirements.flatMap((file) => ['-r', file]), '-c', constraints];

/**
 * uv has a cache of its own here, which goes when the set-up has ended. Its packages are linked, not copied: out of
 * a cache that is kept, and shared with other projects, an edit of an installed file would be in all of them.
 * @param {import('./setup.mjs').Exec} exec
 * @param {import('./paths.mjs').Places} places
 * @param {string} venv
 * @param {string[]} wanted
 * @param {Record<string, string | undefined>} env
 */
async function uvInstall(exec, { python, uvCache }, venv, wanted, env) {
  const args = ['-m', 'uv', 'pip', 'install', '--python', pythonOf(venv), ...wanted];
  await exec(python, args, { env: { ...env, UV_CACHE_DIR: uvCache } });
}

/**
 * An environment is full of absolute paths, of its own folder and of the Python it was made with: after a move of the
 * one, or an upgrade of the other, it is of no use.
 * @param {string} venv
 * @param {string} root
 * @param {string} [sources] a hash
 */
function note(venv, root, sources = '') {
  const python = pythonOf(venv);
  return existsSync(python) ? `${root}\n${realpathSync(python)}\n${sources}` : 'no Python';
}
