/**
 * JupyterLite keeps what a reader saves in the browser, and shows that from then on. So that a new version of a notebook
 * reaches him, his own goes on under another name as soon as the site has one.
 */
import versions from 'site:versions';
import type { Contents } from '../page/jupyterlab.js';

/** Where is written which version a reader's notebook was made from. */
const keyOf = (path: string): string => `quorumlab:version:${path}`;

/** From now on it is remembered. */
export function trackVersions({ fileChanged }: Contents): void {
  fileChanged.connect((_, { type, newValue }) => {
    const version = newValue?.path && versions[newValue.path];
    if (type !== 'save' || !version) return;
    const key = keyOf(newValue.path);
    if (localStorage.getItem(key) === null) localStorage.setItem(key, version);
  });
}

/** Renames the notebooks that were made from an earlier version; gives their old and new names. */
export async function renameOutdatedCopies(contents: Contents): Promise<[path: string, name: string][]> {
  const kept: [path: string, name: string][] = [];
  for (const [path, version] of Object.entries(versions)) {
    const made = localStorage.getItem(keyOf(path));
    if (made === null || made === version) continue;
    const { type, content } = await contents.get(path, { content: true });
    const name = path.replace(
      /\.ipynb$/,
      ` (mine, ${new Date().toISOString().slice(0, 10)} ${made.slice(0, 4)}).ipynb`,
    );
    await contents.save(name, { type, format: 'json', content });
    // Of the site's own files, only what the browser has in their place is deleted.
    await contents.delete(path);
    localStorage.removeItem(keyOf(path));
    kept.push([path, name]);
  }
  return kept;
}
