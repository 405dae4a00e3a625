import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The files that install ../fit-figures.js as a prebuilt JupyterLab extension.
 * @param {string} share Jupyter's data folder
 * @returns {Record<string, string>} path → content
 */
export function listFiguresExtensionFiles(share) {
  const name = 'quorumlab-figures';
  const folder = join(share, 'labextensions', name);
  const script = readFileSync(new URL('../fit-figures.js', import.meta.url), 'utf8');
  // Browsers cache an extension's files indefinitely, so the name includes a hash.
  const load = `static/remoteEntry.${createHash('sha256').update(script).digest('hex').slice(0, 16)}.js`;
  const jupyterlab = { extension: true, _build: { load, extension: './extension' } };
  return {
    [join(folder, load)]: script,
    [join(folder, 'package.json')]: JSON.stringify({ name, version: '0.1.0', dependencies: {}, jupyterlab }),
  };
}
