/** Access to the reader's files, which JupyterLite stores in the browser. */
import type { SavedNotebook } from '../../../dist/notebook/saved-notebooks.node.js';
import type { Contents } from '../page/jupyterlab.js';
import type { File, FileReply } from '../worker-messages.js';

/** Resolves a path from `folder`. The top of the file browser is the root, and as on a disk, its own parent. */
function resolvePath(folder: string, path: string): string {
  const names: string[] = [];
  for (const name of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names.join('/');
}

/** Writes a file to JupyterLite's storage, creating missing folders. Its path is relative to `folder`. */
export async function save(
  contents: Contents,
  folder: string,
  { path, format, content }: File,
): Promise<void> {
  const resolved = resolvePath(folder, path);
  await createFolders(contents, resolved);
  await contents.save(resolved, { type: 'file', format, content });
  // It describes the sweep that was replaced. Most files have none.
  if (/\.csv$/i.test(resolved)) await contents.delete(`${resolved}-metadata.json`).catch(() => undefined);
}

/** Reads a file whose path is relative to `folder`. Never rejects, because the kernel is blocked until it has the reply. */
export async function read(contents: Contents, folder: string, path: string): Promise<FileReply> {
  const resolved = resolvePath(folder, path);
  const file = await contents.get(resolved, { content: true }).catch(() => undefined);
  if (file === undefined) {
    return {
      problem: `the file browser has no '${resolved}'. Paths start in the notebook's folder. Upload your file there, with View > File Browser and then Upload`,
    };
  }
  const { type, format, content } = file;
  if (type === 'directory') return { problem: 'it is not a file' };
  if (format === 'json') return { format: 'text', content: JSON.stringify(content) };
  return { format: format === 'base64' ? 'base64' : 'text', content: String(content) };
}

/** Reads a file as text. JupyterLite stores a saved notebook as JSON, and an upload as base64. */
export async function readText(contents: Contents, path: string): Promise<string> {
  return (await contents.get(path, { content: true, format: 'text' })).content as string;
}

/** Creates the folders above the file `path`. */
async function createFolders(contents: Contents, path: string): Promise<void> {
  const folders = path.split('/').slice(0, -1);
  for (let count = 1; count <= folders.length; count += 1) {
    const folder = folders.slice(0, count).join('/');
    await contents
      .get(folder, { content: false })
      .catch(() => contents.save(folder, { type: 'directory', path: folder, format: 'json', content: [] }));
  }
}

/** Reads the notebooks in a folder, sorted by name. */
export async function readNotebooks(contents: Contents, folder: string): Promise<SavedNotebook[]> {
  const files = (await contents.get(folder, { content: true })).content as readonly {
    readonly name: string;
  }[];
  const names = files.map(({ name }) => name).filter((name) => name.endsWith('.ipynb'));
  return Promise.all(
    names.sort().map(async (file) => ({
      file,
      bytes: new TextEncoder().encode(await readText(contents, `${folder}/${file}`)),
    })),
  );
}
