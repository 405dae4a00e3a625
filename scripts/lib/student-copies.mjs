/** Prepares the students' copies in work/ before JupyterLab starts. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from './errors.mjs';
import { replaceFile } from './file-operations.mjs';
import { listWorkspaces } from './last-notebook.mjs';
import { foreground } from './subprocess.mjs';

/**
 * Runs `quorumlab update`, on the Node that the set-up chose.
 * @param {import('./setup.mjs').Tools} tools
 * @param {string | undefined} reset a notebook to reset
 * @throws {UserError} if it was interrupted, or there is nothing to open
 */
export async function updateCopies({ node, places, env }, reset) {
  const { root, dist, startNotebook, jupyterState } = places;
  const work = join(root, dirname(startNotebook));
  const hasCopies = () => existsSync(work) && readdirSync(work).some((name) => name.endsWith('.ipynb'));
  const isFirst = !hasCopies();
  const args = [join(dist, 'cli', 'main.js'), 'update', ...(reset === undefined ? [] : ['--reset', reset])];
  const code = await foreground(node, args, { cwd: root, env });
  // Exit code 1 means that some notebooks failed. The student can still work on the others.
  if (code > 1 || !hasCopies())
    throw new UserError(
      'JupyterLab was not started. To open the originals: npm start -- --originals',
      code || 1,
    );
  if (isFirst) await redirectTabs(join(jupyterState, 'lab', 'workspaces'));
}

/**
 * JupyterLab reopens the tabs of its last session. Those of a release without copies would show the originals.
 * @param {string} folder
 */
export async function redirectTabs(folder) {
  for (const file of listWorkspaces(folder)) {
    await replaceFile(file, readFileSync(file, 'utf8').replace(/(?<=[":])notebooks(?=\/|"\s*})/g, 'work'));
  }
}
