import {
  ANSWER_PLACEHOLDER,
  ASSIGNMENT_HEADING,
  isFigureId,
  parseWrittenAnswer,
  unfoldSpoiler,
} from '../../assignments/authoring/notebook-text.js';
import { NAME_PLACEHOLDER, PER_STUDENT_CHECKS } from '../../assignments/shared/per-student-cases.js';
import { type Cell, getNbgrader, getSource, type Notebook } from '../../jupyter/notebook.js';
import { hideGuessResults } from './hide-guess-results.js';
import { isRemovedCell, PROMPT, removeSecrets, type SolutionTest } from './remove-secrets.js';
import { resetGuesses } from './reset-guesses.js';

export type { Notebook };

/**
 * Creates the student copy of a format 4 notebook: removes outputs, solutions and cells tagged `remove-cell`, empties
 * the guesses, and collapses text that would give one away.
 *
 * @param options.ownCases whether checks of values take the student's name, which selects an individual case
 * @param options.name names the notebook in errors
 * @param options.isPublic selects the folded solutions that stay
 * @throws ArgumentError if a solution cannot be removed with certainty
 */
export function createStudentCopy<Given extends Notebook>(
  notebook: Given,
  {
    ownCases = false,
    name = 'The notebook',
    isPublic,
  }: { ownCases?: boolean; name?: string; isPublic?: SolutionTest } = {},
): Given {
  const cleaned = removeSecrets(notebook, name, isPublic);
  const cells = cleaned.cells.flatMap((cell, i) => {
    const original = notebook.cells[i] ?? cell;
    if (isRemovedCell(cell)) return [];
    if (cell.cell_type !== 'code') return heldOnlySecrets(original, cell) ? [] : cell;
    const source = getSource(cell);
    if (source !== getSource(original) && isSecondAnswerBox(cleaned.cells, i)) return [];
    const imported = addImports(source, source !== getSource(original));
    return { ...cell, source: ownCases ? withName(imported) : imported };
  });
  return resetGuesses(hideGuessResults({ ...cleaned, cells }));
}

/** Whether a code cell held only a marked solution, while another cell of its question or section takes the student's answer. */
function isSecondAnswerBox(cells: readonly Cell[], index: number): boolean {
  const isAnswerCell = (cell: Cell): boolean =>
    getNbgrader(cell) !== undefined ||
    isFigureId(cell.id) ||
    parseWrittenAnswer({ ...cell, source: getSource(cell) }) !== undefined;
  const isOnlyStub = (cell: Cell): boolean =>
    !isAnswerCell(cell) &&
    [`${PROMPT} todo();`, 'todo()', 'todo();'].includes(
      unfoldSpoiler(getSource(cell)).replace(/\s+/g, ' ').trim(),
    );
  if (!isOnlyStub(cells[index] as Cell)) return false;
  const isStart = (one: Cell): boolean =>
    one.cell_type === 'markdown' &&
    (getSource(one).search(ASSIGNMENT_HEADING) !== -1 || /^##? /m.test(getSource(one)));
  const start = cells.findLastIndex((one, i) => i < index && isStart(one));
  const end = cells.findIndex((one, i) => i > index && isStart(one));
  return cells
    .slice(start + 1, end === -1 ? undefined : end)
    .some(
      (one) =>
        !isOnlyStub(one) && [ANSWER_PLACEHOLDER, 'todo()'].some((stub) => getSource(one).includes(stub)),
    );
}

/** Whether nothing is left of a text cell. One that takes an answer, or that nbgrader knows, is needed even then. */
function heldOnlySecrets(original: Cell, cleaned: Cell): boolean {
  const isBlank = (cell: Cell): boolean => unfoldSpoiler(getSource(cell)).trim() === '';
  const takesAnswer = parseWrittenAnswer({ ...cleaned, source: getSource(cleaned) }) !== undefined;
  return isBlank(cleaned) && !isBlank(original) && !takesAnswer && getNbgrader(cleaned) === undefined;
}

/** An assignment imports `check` itself, in case an earlier cell redefined it. A new stub needs `todo`. */
export function addImports(cell: string, hasNewStub: boolean): string {
  const lacks = (name: string): boolean => !new RegExp(`import\\s*\\{[^}]*\\b${name}\\b`).test(cell);
  const needsCheck = /\bcheck\s*\.\s*\w+\s*\(/.test(cell) && lacks('check');
  const needsTodo = (needsCheck || (hasNewStub && cell.includes('todo()'))) && lacks('todo');
  const names = [...(needsCheck ? ['check'] : []), ...(needsTodo ? ['todo'] : [])];
  return names.length === 0 ? cell : `import { ${names.join(', ')} } from 'quorumlab';\n${cell}`;
}

/** `check.chain(stops)` becomes `check.chain(stops, 'your name')`. */
const withName = (cell: string): string =>
  cell.replace(
    new RegExp(`(\\bcheck\\.(?:${PER_STUDENT_CHECKS.join('|')})\\(\\w+)\\)`, 'g'),
    `$1, '${NAME_PLACEHOLDER}')`,
  );
