/** Makes downloading and renaming a file work as they do with a Jupyter server. */
import { backUp, findFile } from '../../../jupyterlab/backups.js';
import type { Contents } from '../page/jupyterlab.js';

/** JupyterLite stores an upload as base64, and would download and export an uploaded notebook in that form. */
export function decodeNotebooks(contents: Contents): void {
  const get = contents.get.bind(contents);
  contents.get = (path, options) =>
    get(path, path.endsWith('.ipynb') ? { format: 'json', ...options } : options);
}

/** JupyterLite gives a download the file's whole path as its name. */
export function shortenDownloadNames(): void {
  document.addEventListener('click', ({ target }) => {
    if (target instanceof HTMLAnchorElement && target.download.includes('/'))
      target.download = target.download.replace(/^.*\//, '');
  });
}

/**
 * JupyterLite renames a file onto another without looking. A notebook is backed up instead of being refused, because the
 * site's own cannot be deleted to make way.
 */
export function guardRenames(contents: Contents): void {
  const rename = contents.rename.bind(contents);
  contents.rename = async (from, to) => {
    if (to.endsWith('.ipynb')) await backUp(contents, to);
    else if (await findFile(contents, to)) {
      // With this status, the file browser asks whether to overwrite it.
      throw Object.assign(new Error(`${to} already exists. Choose another name.`), {
        response: { status: 409 },
      });
    }
    return rename(from, to);
  };
}
