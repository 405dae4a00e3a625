/** The files that readers find on the site: the notebooks, what they link to, and what that links to. */
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { root } from './paths.mjs';

/** @typedef {{ cell_type: string, source: string | string[], outputs?: unknown[], execution_count?: number | null }} Cell */

/**
 * Puts them into `folder`, each where it is in this repository.
 * @param {string} folder
 * @returns {Record<string, string>} the notebooks, each with a hash of what is in it
 */
export function putContents(folder) {
  const notebooks = readdirSync(join(root, 'notebooks')).filter((file) => file.endsWith('.ipynb'));
  const files = new Set(notebooks.map((file) => join('notebooks', file)));
  /** @type {Record<string, string>} */
  const versions = {};
  // What is added meanwhile is gone through, too.
  for (const file of files) {
    const source = join(root, file);
    const target = join(folder, file);
    mkdirSync(dirname(target), { recursive: true });
    /** @type {string[]} */
    let words = [];
    if (file.endsWith('.ipynb')) {
      const notebook = notRun(JSON.parse(readFileSync(source, 'utf8')));
      const text = JSON.stringify(notebook);
      writeFileSync(target, text);
      versions[file.replaceAll('\\', '/')] = createHash('sha256').update(text).digest('hex').slice(0, 12);
      words = notebook.cells
        .filter(({ cell_type }) => cell_type === 'markdown')
        .map(({ source }) => [source].flat().join(''));
    } else {
      copyFileSync(source, target);
      if (file.endsWith('.md')) words = [readFileSync(source, 'utf8')];
    }
    for (const text of words) for (const link of linksIn(text, file)) files.add(link);
  }
  return versions;
}

/**
 * Without its outputs, a notebook is a tenth in size, and the first figure that a reader sees is one he made.
 * @param {{ cells: Cell[] }} notebook
 */
function notRun(notebook) {
  for (const cell of notebook.cells) {
    if (cell.cell_type === 'code') Object.assign(cell, { outputs: [], execution_count: null });
  }
  return notebook;
}

/**
 * The files that Markdown at `place` links to, except hidden ones, which JupyterLite refuses to serve.
 * @param {string} text
 * @param {string} place
 */
function linksIn(text, place) {
  const links = Array.from(text.matchAll(/\]\(([^)\s#]+)/g), ([, link = '']) => link);
  return links
    .filter((link) => !/^\w+:/.test(link))
    .map((link) => normalize(join(dirname(place), link)))
    .filter((file) => !/(^|[/\\])\./.test(file))
    .filter((file) => existsSync(join(root, file)) && statSync(join(root, file)).isFile());
}
