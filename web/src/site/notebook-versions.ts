/**
 * Once a reader saves a notebook, JupyterLite always shows that copy. When the site publishes a new version, the
 * reader's copy is renamed so that the new one appears.
 */
import versions from 'site:versions';
import type { Contents } from '../page/jupyterlab.js';

/** The storage key for the version on which a reader's copy is based. */
const storageKey = (path: string): string => `quorumlab:version:${path}`;

/** Records a notebook's version when it is first saved. */
export function trackVersions({ fileChanged }: Contents): void {
  fileChanged.connect((_, { type, newValue }) => {
    const version = newValue?.path && versions[newValue.path];
    if (type !== 'save' || !version) return;
    const key = storageKey(newValue.path);
    if (localStorage.getItem(key) === null) localStorage.setItem(key, version);
  });
}

/** Renames copies that are based on an earlier version, and returns their old and new names. */
export async function renameOutdatedCopies(contents: Contents): Promise<[path: string, name: string][]> {
  const renamed: [path: string, name: string][] = [];
  for (const [path, version] of Object.entries(versions)) {
    const baseVersion = localStorage.getItem(storageKey(path));
    if (baseVersion === null || baseVersion === version) continue;
    const { type, content } = await contents.get(path, { content: true });
    const name = path.replace(
      /\.ipynb$/,
      ` (mine, ${new Date().toISOString().slice(0, 10)} ${baseVersion.slice(0, 4)}).ipynb`,
    );
    await contents.save(name, { type, format: 'json', content });
    // This deletes only the browser's copy, which uncovers the site's file.
    await contents.delete(path);
    localStorage.removeItem(storageKey(path));
    renamed.push([path, name]);
  }
  return renamed;
}
