/** Reads the links and anchors of a Markdown page or a notebook. */
import { readFileSync } from 'node:fs';

/**
 * Returns the Markdown of a page or a notebook, without its code blocks.
 * @param {string} path
 */
function readProse(path) {
  let text = readFileSync(path, 'utf8');
  if (path.endsWith('.ipynb')) {
    /** @type {{ cell_type: string, source: string | string[] }[]} */
    const cells = JSON.parse(text).cells;
    text = cells
      .filter(({ cell_type }) => cell_type === 'markdown')
      .map(({ source }) => [source].flat().join(''))
      .join('\n');
  }
  return text.replace(/^```.*?^```/gms, '');
}

/**
 * Returns the targets of a page's links within the repository, as they are written.
 * @param {string} path
 * @returns {string[]}
 */
export function readLinks(path) {
  const targets = Array.from(readProse(path).matchAll(/\]\(([^)\s]+)\)/g), ([, target = '']) => target);
  return targets.filter((target) => !/^https?:/.test(target));
}

/**
 * Returns the anchors that the site gives to the numbered captions in some Markdown.
 * @param {string} text
 */
const findFigureAnchors = (text) =>
  Array.from(
    text.matchAll(/^\*\*Figure (\w+)\.(\w+)\./gm),
    ([, chapter, number]) => `figure-${chapter}-${number}`,
  );

/**
 * Returns a page's explicit anchors, and those of its headings and numbered figures.
 * @param {string} path
 * @returns {ReadonlySet<string>}
 */
export function readAnchors(path) {
  const text = readProse(path);
  const findAll = (/** @type {RegExp} */ pattern) =>
    Array.from(text.matchAll(pattern), ([, name = '']) => name);
  const headings = findAll(/^#+ +(.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_\- ]/gu, '')
      .replaceAll(' ', '-'),
  );
  return new Set([...headings, ...findFigureAnchors(text), ...findAll(/<a id="([^"]+)"/g)]);
}
