/**
 * The folder for Jupyter's token and keys. It is outside the clone, which may be synced to a cloud, shared, or on a file
 * system without permissions, where Jupyter refuses to write them.
 */
import { chmodSync, existsSync, lstatSync, mkdirSync, realpathSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { isAbsolute, join, relative, sep } from 'node:path';
import { formatJupyterJson } from '../../kernel/src/util/jupyter-json.mjs';
import { UserError } from './errors.mjs';
import { copyFile, remove, replaceFile } from './file-operations.mjs';

/** The key with which Jupyter signs trusted notebooks, and the database of their signatures. */
const TRUST_FILES = { key: 'notebook_secret', database: 'nbsignatures.db' };

/** The candidates last between starts, so that a browser tab that is still open can save to the next server. */
function listCandidates() {
  // The browser is opened on a file in this folder. Ubuntu's browsers are snaps, which cannot read a hidden folder of
  // the home directory.
  const hasSnapBrowser = ['firefox', 'chromium'].some((name) => existsSync(`/snap/bin/${name}`));
  return [
    hasSnapBrowser ? join(homedir(), 'quorumlab-runtime') : join(homedir(), '.quorumlab', 'runtime'),
    join(tmpdir(), `quorumlab-runtime-${process.getuid?.() ?? 'user'}`),
  ];
}

/**
 * Creates the folder with a configuration for JUPYTER_CONFIG_PATH, and moves into it the keys that an earlier release left in the clone.
 * @param {{ root: string, jupyterData: string }} places
 * @param {string[]} [candidates] in order of preference
 * @returns {Promise<string>} the folder
 * @throws {UserError} if no candidate can be made private
 */
export async function preparePrivateFolder({ root, jupyterData }, candidates = listCandidates()) {
  const folder = candidates.find((candidate) => !isInside(root, candidate) && tryMakePrivate(candidate));
  if (folder === undefined) {
    throw new UserError(
      `JupyterLab needs a private folder outside ${root} for its token, and none of these can be one: ${candidates.join(', ')}.\n` +
        'Set TMPDIR (TEMP on Windows) to a writable folder on a local disk, then run the same command again.',
    );
  }
  // In a file, so that `jupyter trust` in JupyterLab's terminal uses them too.
  const NotebookNotary = {
    secret_file: join(folder, TRUST_FILES.key),
    db_file: join(folder, TRUST_FILES.database),
  };
  await replaceFile(join(folder, 'jupyter_config.json'), formatJupyterJson({ NotebookNotary }));
  const trustFiles = Object.values(TRUST_FILES).filter((name) => existsSync(join(jupyterData, name)));
  // The signatures are valid only with their own key, so another clone's pair is not replaced.
  if (!existsSync(join(folder, TRUST_FILES.key))) {
    for (const name of trustFiles) copyFile(join(jupyterData, name), join(folder, name));
  }
  for (const name of [...trustFiles, 'runtime']) await remove(join(jupyterData, name));
  return folder;
}

/**
 * @param {string} root
 * @param {string} path
 */
function isInside(root, path) {
  const route = relative(realpathSync(root), path);
  return !isAbsolute(route) && route.split(sep)[0] !== '..';
}

/**
 * Creates a folder if necessary, and returns whether only this user can open it.
 * @param {string} folder
 */
function tryMakePrivate(folder) {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // On Windows, the user's profile is private by inheritance.
    if (process.platform === 'win32') return true;
    // In a shared temporary folder, another user could have created it first.
    const found = lstatSync(folder);
    if (!found.isDirectory() || found.uid !== process.getuid?.()) return false;
    chmodSync(folder, 0o700);
    return (lstatSync(folder).mode & 0o777) === 0o700;
  } catch {
    return false;
  }
}
