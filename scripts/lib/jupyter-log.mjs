/** What becomes of JupyterLab's output: a few lines for the terminal, and all of it for a log file. */
import { appendFileSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** How many of the last lines explain a crash. */
const TAIL_LINES = 25;
const MAX_BYTES = 1_000_000;

/**
 * Continues a log file. The token is removed from everything that it keeps.
 * @param {string} file
 * @returns {{ add: (line: string) => void, tail: readonly string[], isSaved: () => boolean }}
 */
export function createLog(file) {
  /** @type {string[]} */
  const tail = [];
  let isSaved = true;
  const save = (/** @type {() => void} */ write) => {
    try {
      write();
    } catch {
      isSaved = false; // A full or read-only disk must not stop the server.
    }
  };
  save(() => {
    mkdirSync(dirname(file), { recursive: true });
    // Another server of this clone may be writing to it, so it is emptied only when it has grown large.
    if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > MAX_BYTES) writeFileSync(file, '');
  });
  return {
    add(line) {
      const redacted = line.replace(/(token(?:=|%3D))\w+/gi, '$1...');
      save(() => appendFileSync(file, `${redacted}\n`));
      if (redacted.trim() !== '') tail.push(redacted);
      if (tail.length > TAIL_LINES) tail.shift();
    },
    tail,
    isSaved: () => isSaved,
  };
}

/**
 * Filters Jupyter's log down to startup warnings, errors, and the URL with its token, which is printed once and never
 * stored. Later warnings would only scroll the URL out of view.
 * @param {boolean} browser
 * @param {(text: string, url?: string) => void} [print] prints a message; also receives the URL if the message contains it
 * @returns {(line: string) => void}
 */
export function createLogFilter(browser, print = (text) => console.error(text)) {
  let shown = false;
  let level = 'I';
  return (line) => {
    const url = /https?:\/\/127\.0\.0\.1:\d+\/\S*/.exec(line)?.[0];
    level = /^\[([A-Z]) /.exec(line)?.[1] ?? level; // a line without one continues the last
    if (url && !shown) {
      shown = true;
      print(
        `${browser ? 'Your browser should open automatically. If it does not, use the URL below.' : ''}\nPress Ctrl-C to stop the server.\nOpen ${url}`,
        url,
      );
    } else if (!url && line.trim() && (level === 'E' || (!shown && 'WC'.includes(level)))) print(line);
  };
}
