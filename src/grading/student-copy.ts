import { NAME_PLACEHOLDER, PER_STUDENT_CHECKS } from '../assignments/shared/student-name.js';

/** What is changed of a notebook's file; all else stays. */
export interface Notebook {
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly cell_type: string;
  readonly source: string | readonly string[];
  readonly metadata?: object;
}

const GUESS = '**Guess.**';

/**
 * A notebook as students get it: without outputs and solutions, and what is said of a result that is to be guessed is folded, until
 * they have run the cell.
 *
 * @param notebook of format 4
 * @param options.ownCases whether answers that are values are asked for with the student's name, which makes the case
 */
export function createStudentCopy<Given extends Notebook>(notebook: Given, { ownCases = false } = {}): Given {
  /** Whether a guess is asked for, and whether a cell after it has shown the result. */
  let [isAsked, isShown] = [false, false];
  const cells = notebook.cells.map((cell) => {
    const text = [cell.source].flat().join('');
    if (cell.cell_type === 'code') {
      // The guess itself, in a cell of its own, shows nothing yet.
      if (isAsked && !text.includes('// yours')) isShown = true;
      const imported = importsCheck(text) ? cell.source : `${IMPORT}\n${text}`;
      const source = ownCases ? withName([imported].flat().join('')) : imported;
      return { ...cell, source, outputs: [], execution_count: null };
    }
    if (cell.cell_type !== 'markdown') return cell;
    const source = withoutSolutions(text);
    if (/^#+ /.test(source)) [isAsked, isShown] = [false, false];
    const at = source.indexOf(GUESS);
    const said = at === -1 ? source : source.slice(0, at);
    const next = at === -1 ? '' : source.slice(at);
    const isTold = isShown && said.trim() !== '';
    if (at !== -1) [isAsked, isShown] = [true, false];
    return { ...cell, source: isTold ? `${folded(said)}${next}` : source };
  });
  return { ...notebook, cells };
}

const IMPORT = "import { check, todo } from 'quorumlab';";

/** Whatever the cells above have made of `check`, an assignment begins with the library's. */
const importsCheck = (cell: string): boolean =>
  !/\bcheck\s*\.\s*\w+\s*\(/.test(cell) || /import [^;]*\bcheck\b/.test(cell);

/** `check.chain(stops)` becomes `check.chain(stops, 'your name')`. */
const withName = (cell: string): string =>
  cell.replace(
    new RegExp(`(\\bcheck\\.(?:${PER_STUDENT_CHECKS.join('|')})\\(\\w+)\\)`, 'g'),
    `$1, '${NAME_PLACEHOLDER}')`,
  );

const withoutSolutions = (text: string): string =>
  text.replace(/<details>\s*<summary>Solution<\/summary>[\s\S]*?<\/details>\s*/g, '');

const folded = (text: string): string =>
  `<details><summary>Run the cell above, then open this</summary>\n\n${text.trim()}\n\n</details>\n\n`;
