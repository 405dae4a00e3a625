/**
 * Reads and writes a guess: a line such as `const rate = 0.5; // yours: a fraction`.
 *
 * JupyterLab's buttons, the update, the release, the report and the grader all use this module, so that they agree on what a
 * guess is. It has no imports, because the browser loads it as it is, and the build copies it into the library.
 */

/**
 * @typedef {object} Guess
 * @property {string} text the whole line
 * @property {string} name the variable
 * @property {string | undefined} value the code of the value, or undefined if the guess is empty
 * @property {string} offer what the comment says after `yours:`
 */

const LINE =
  /^(?<declaration>[ \t]*const[ \t]+(?<name>[\p{ID_Continue}$]+)(?:[ \t:][^=\n]*)?)(?<equals>=\s*)(?!\s)(?<value>(?:.*[^;\s])?)(?<end>[; \t]*)(?<comment>\/\/ yours\b:?(?<offer>.*))/gmu;
const STRINGS = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"/g;

/** @typedef {Record<'text' | 'declaration' | 'name' | 'equals' | 'value' | 'end' | 'comment' | 'offer', string> & { start: number }} Line */

/**
 * A line with a further statement or comment is no guess, because replacing its value would delete somebody's text.
 * @param {string} source
 * @returns {Line[]}
 */
function findLines(source) {
  return [...source.matchAll(LINE)]
    .map((match) => /** @type {Line} */ ({ ...match.groups, text: match[0], start: match.index }))
    .filter(({ value }) => !/;|\/[/*]/.test(value.replace(STRINGS, '')));
}

/** @type {(source: string, line: Line, text: string) => string} */
const replaceLine = (source, line, text) =>
  source.slice(0, line.start) + text + source.slice(line.start + line.text.length);

/**
 * @param {string} source a cell's code
 * @returns {Guess[]}
 */
export function listGuesses(source) {
  return findLines(source).map(({ text, name, value, offer }) => ({
    text,
    name,
    value: value === '' || value === 'null' ? undefined : value,
    offer: offer.trim(),
  }));
}

/**
 * Returns a cell's first guess.
 * @param {string} source
 * @returns {Guess | undefined}
 */
export const readGuess = (source) => listGuesses(source)[0];

/**
 * Replaces the value of a cell's first guess, and keeps the line's layout.
 * @param {string} source
 * @param {string} value code
 * @returns {string}
 */
export function writeGuess(source, value) {
  const [line] = findLines(source);
  if (line === undefined) return source;
  return replaceLine(
    source,
    line,
    line.declaration + line.equals + value + (line.end || '; ') + line.comment,
  );
}

/**
 * Empties each guess and restores its usual layout, because typing a value may also change the spaces or the semicolon around it.
 * @param {string} source
 * @returns {string}
 */
export function clearGuesses(source) {
  return findLines(source).reduceRight(
    (text, line) => replaceLine(text, line, `${line.declaration.trimEnd()} = null; ${line.comment}`),
    source,
  );
}

/**
 * Returns a cell's code without its guesses.
 * @param {string} source
 * @returns {string}
 */
export const removeGuesses = (source) =>
  findLines(source).reduceRight((text, line) => replaceLine(text, line, ''), source);
