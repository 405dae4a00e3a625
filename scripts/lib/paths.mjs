/** The absolute paths of a checkout. */
import { readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const windows = process.platform === 'win32';

/** @param {string} root the folder that holds package.json */
export function resolvePaths(root) {
  const venv = join(root, '.venv');
  const setup = join(root, '.setup');
  const state = join(root, '.quorumlab');
  return {
    root,
    /** JupyterLab and related tools. */
    venv,
    python: pythonOf(venv),
    /** The packages that only tests need. It also imports those of `venv`. */
    testVenv: join(root, '.venv-test'),
    /** nbgrader, for teachers who want it. It also imports the packages of `venv`. */
    nbgraderVenv: join(root, '.venv-nbgrader'),
    /** The tools that build the site. */
    siteVenv: join(root, '.venv-site'),
    nodeModules: join(root, 'node_modules'),
    dist: join(root, 'dist'),
    /** The set-up's lock, logs and staging folders. Safe to delete at any time. */
    setup,
    lock: join(setup, 'lock'),
    logs: join(setup, 'logs'),
    uvCache: join(setup, 'uv'),
    /** User data: the kernel's history, and JupyterLab's layout and settings. */
    state,
    jupyterState: join(state, 'jupyter'),
    jupyterData: join(state, 'jupyter', 'data'),
    /** What the first `npm start` opens, and what `--originals` does. */
    startNotebook: 'work/0-one-sitting.ipynb',
    startOriginal: 'notebooks/0-one-sitting.ipynb',
  };
}

/** @typedef {ReturnType<typeof resolvePaths>} Places */

/** This checkout. */
export const places = resolvePaths(resolve(dirname(fileURLToPath(import.meta.url)), '..', '..'));

/**
 * The Python of a virtual environment.
 * @param {string} venv
 */
export function pythonOf(venv) {
  return windows ? join(venv, 'Scripts', 'python.exe') : join(venv, 'bin', 'python');
}

/**
 * The folder of a virtual environment that holds its commands.
 * @param {string} venv
 */
export function commandsOf(venv) {
  return join(venv, windows ? 'Scripts' : 'bin');
}

/**
 * The folder of a virtual environment that holds its packages, or undefined while there is none.
 * @param {string} venv
 */
export function sitePackagesOf(venv, platform = process.platform) {
  if (platform === 'win32') return join(venv, 'Lib', 'site-packages');
  try {
    const python = readdirSync(join(venv, 'lib')).find((name) => name.startsWith('python'));
    return python && join(venv, 'lib', python, 'site-packages');
  } catch {
    return undefined;
  }
}

/**
 * Replaces a leading `~` by the home folder.
 * @param {string} path
 */
export const expandHome = (path) => path.replace(/^~(?=[/\\]|$)/, () => homedir());
