/* Recognizes the paths that `save` returns, which reports and slides leave out. Slides inline this file, so it has no imports. */

const SAVED_EXTENSION = /\.(svg|png|pdf|html|json|csv|md|tex|docx)$/i;

/**
 * A cell that ends with `save` has the path as its result, or with `Promise.all` a list of paths.
 * @param {string} result the cell's result as text
 * @param {string} source the cell's code
 */
export function isSavedPath(result, source) {
  if (!source.includes('.save(')) return false;
  const items = /^\[.*\]$/s.test(result) ? result.slice(1, -1).split(/(?<=['"`]),\s/) : [result];
  return items.every((item) => SAVED_EXTENSION.test(/^(['"`])(.*)\1$/.exec(item.trim())?.[2] ?? ''));
}

/**
 * Removes what `console.log(await figure.save(…))` prints. A sentence that ends with a file name stays.
 * @param {string} text what the cell printed
 * @param {string} source the cell's code
 */
export function removePrintedPaths(text, source) {
  if (!/console\.log\(\s*await [^;]{0,300}\.save\(/.test(source)) return text;
  /** @param {string} line */
  const isPath = (line) => SAVED_EXTENSION.test(line) && /^(\S*$|\S*[/\\])/.test(line);
  return text.replace(/^(.+)\r?\n?/gm, (whole, line) => (isPath(line) ? '' : whole));
}
