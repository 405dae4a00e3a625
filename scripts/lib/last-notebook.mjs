/** Finds where the student left off in JupyterLab's saved layouts. A notebook's own date does not tell, because updates write it too. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Returns the notebook that was last in front, or the lecture if there has been none. If that is gone, returns the folder of
 * the copies.
 * @param {import('./paths.mjs').Places} places
 * @returns {string} a path from the root, with forward slashes
 */
export function chooseStartPath({ root, jupyterState, startNotebook, startOriginal }) {
  const used = listWorkspaces(join(jupyterState, 'lab', 'workspaces'))
    // JupyterLab starts another workspace if yesterday's browser tab is still open.
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
    .flatMap(listUsedNotebooks)
    // Answers that are typed into an original get in the way of `git pull`.
    .filter((path) => !path.startsWith(`${dirname(startOriginal)}/`));
  const candidates = used.length > 0 ? used : [startNotebook];
  return candidates.find((path) => existsSync(join(root, path))) ?? dirname(startNotebook);
}

/**
 * Lists the files in which JupyterLab has saved a layout.
 * @param {string} folder
 */
export const listWorkspaces = (folder) =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith('.jupyterlab-workspace'))
    .map((name) => join(folder, name));

/**
 * Lists the notebook in front, the other open ones, and then the recent ones, latest first.
 * @param {string} workspace
 * @returns {string[]}
 */
function listUsedNotebooks(workspace) {
  try {
    const { data } = JSON.parse(readFileSync(workspace, 'utf8'));
    // Each open tab has a key. Only that follows when its notebook is renamed.
    const tabs = [data['layout-restorer:data']?.main?.current, ...Object.keys(data).reverse()];
    const open = tabs.flatMap((tab) => /^notebook:(.*)/.exec(tab)?.[1] ?? []);
    /** @type {{ path: string }[]} */
    const recent = data['docmanager:recents']?.opened ?? [];
    return [...open, ...recent.map(({ path }) => path)].filter((path) => path.endsWith('.ipynb'));
  } catch {
    // A damaged layout must not stop the start.
    return [];
  }
}
