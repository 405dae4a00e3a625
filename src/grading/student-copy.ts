import { NAME_PLACEHOLDER, PER_STUDENT_CHECKS } from '../assignments/shared/per-student-cases.js';

/** The parts of a notebook that a student copy changes. Other fields are preserved. */
export interface Notebook {
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly cell_type: string;
  readonly source: string | readonly string[];
  readonly metadata?: object;
}

export const getSource = ({ source }: Cell): string => [source].flat().join('');

const GUESS = '**Guess.**';

/**
 * Creates the student copy of a format 4 notebook: removes outputs and solutions, and collapses text that would give
 * away a guess.
 *
 * @param options.ownCases whether checks of values take the student's name, which selects an individual case
 */
export function createStudentCopy<Given extends Notebook>(notebook: Given, { ownCases = false } = {}): Given {
  /** Whether a guess has been requested, and whether a later cell has shown the result. */
  let [isAsked, isShown] = [false, false];
  const cells = notebook.cells.map((cell) => {
    const text = getSource(cell);
    if (cell.cell_type === 'code') {
      // The cell that holds the guess does not show the result yet.
      if (isAsked && !text.includes('// yours')) isShown = true;
      const imported = importsCheck(text) ? cell.source : `${IMPORT}\n${text}`;
      const source = ownCases ? withName([imported].flat().join('')) : imported;
      return { ...cell, source, outputs: [], execution_count: null };
    }
    if (cell.cell_type !== 'markdown') return cell;
    const source = withoutSolutions(text);
    if (/^#+ /.test(source)) [isAsked, isShown] = [false, false];
    const at = source.indexOf(GUESS);
    const explanation = at === -1 ? source : source.slice(0, at);
    const next = at === -1 ? '' : source.slice(at);
    const revealsResult = isShown && explanation.trim() !== '';
    if (at !== -1) [isAsked, isShown] = [true, false];
    return { ...cell, source: revealsResult ? `${collapse(explanation)}${next}` : source };
  });
  return { ...notebook, cells };
}

const IMPORT = "import { check, todo } from 'quorumlab';";

/** An assignment imports `check` itself, in case an earlier cell redefined it. */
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

const collapse = (text: string): string =>
  `<details><summary>Run the cell above, then open this</summary>\n\n${text.trim()}\n\n</details>\n\n`;
