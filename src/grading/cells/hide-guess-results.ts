/** Keeps the result of a guess off the screen until the student has run its cell. */

import {
  ANSWER_PLACEHOLDER,
  ASSIGNMENT_HEADING,
  foldSpoiler,
  parseWrittenAnswer,
  unfoldSpoiler,
} from '../../assignments/authoring/notebook-text.js';
import { listGuesses } from '../../jupyter/guess-line.js';
import { type Cell, getNbgrader, getSource, isPlayed, type Notebook } from '../../jupyter/notebook.js';

const GUESS = '**Guess.**';
/** Tags a code cell that shows the solution of the game above it. */
const SOLUTION_TAG = 'game-solution';

/**
 * Folds the text that discusses each guess, and clears the outputs that answer a guess which is still empty. Both reach
 * from the guess to the next heading, guess or assignment. A game's solution is treated like the answer to an empty guess. Consecutive text cells share one fold, in the first of them.
 * A notebook that has been treated stays as it is.
 */
export function hideGuessResults<Given extends Notebook>(notebook: Given): Given {
  const cells = mergeSpoilers(findResults(notebook.cells)).map(({ cell, spoilerLength, isUnguessed }) => {
    if (isUnguessed) return clearOutputs(cell);
    if (cell.cell_type !== 'markdown') return cell;
    const text = readText(cell);
    const spoiler = spoilerLength === 0 ? '' : foldSpoiler(text.slice(0, spoilerLength));
    const source = spoiler + text.slice(spoilerLength);
    return source === getSource(cell) ? cell : { ...cell, source };
  });
  return { ...notebook, cells };
}

/** Moves each spoiler that directly follows another into that one's cell. A cell that has nothing else is dropped. */
function mergeSpoilers(results: readonly Result[]): Result[] {
  const merged: Result[] = [];
  for (const result of results) {
    const above = merged.at(-1);
    if (!above || !continuesSpoiler(above, result)) {
      merged.push(result);
      continue;
    }
    const { cell, spoilerLength } = result;
    const text = readText(cell);
    const source = `${readText(above.cell).trim()}\n\n${text.slice(0, spoilerLength).trim()}`;
    merged[merged.length - 1] = { ...above, cell: { ...above.cell, source }, spoilerLength: source.length };
    const rest = text.slice(spoilerLength);
    if (rest !== '') merged.push({ ...result, cell: { ...cell, source: rest }, spoilerLength: 0 });
  }
  return merged;
}

/** Metadata, attachments and an answer belong to their cell, so its text cannot leave it. */
const continuesSpoiler = (above: Result, { cell, spoilerLength }: Result): boolean =>
  spoilerLength > 0 &&
  above.spoilerLength > 0 &&
  above.spoilerLength === readText(above.cell).length &&
  cell.attachments === undefined &&
  !holdsAnswer(cell) &&
  !holdsAnswer(above.cell) &&
  readRole(cell) === readRole(above.cell);

const holdsAnswer = (cell: Cell): boolean =>
  getSource(cell).includes(ANSWER_PLACEHOLDER) || getNbgrader(cell)?.solution === true;

/** What a cell's metadata tell other tools. */
function readRole({ metadata }: Cell): string {
  const { tags, quorumlab, slideshow } = (metadata ?? {}) as Record<
    string,
    { slide_type?: string } | undefined
  >;
  const isOffSlides = /^(skip|notes)$/.test(slideshow?.slide_type ?? '');
  return JSON.stringify([String(tags ?? ''), quorumlab, isOffSlides]);
}

const readText = (cell: Cell): string => unfoldSpoiler(getSource(cell));

/** Clears the outputs that answer an empty guess in a student's copy. Cells that differ from the release, or hold the student's moves, keep theirs. */
export function clearUnguessedResults(cells: readonly Cell[], release: readonly Cell[]): Cell[] {
  const released = new Set(release.map(getSource));
  return findResults(cells).map(({ cell, isUnguessed }) =>
    isUnguessed && released.has(getSource(cell)) && !cell.outputs?.some(isPlayed) ? clearOutputs(cell) : cell,
  );
}

const clearOutputs = (cell: Cell) => ({ ...cell, outputs: [], execution_count: null });

interface Result {
  readonly cell: Cell;
  /** How many characters at the start of the unfolded text give a result away. */
  readonly spoilerLength: number;
  /** Whether it is a code cell that follows an empty guess. */
  readonly isUnguessed: boolean;
}

const showsSolution = ({ cell_type, metadata }: Cell): boolean =>
  cell_type === 'code' && [(metadata as { tags?: unknown } | undefined)?.tags].flat().includes(SOLUTION_TAG);

function findResults(cells: readonly Cell[]): Result[] {
  /** 'shown' once a later cell than the guess's own has shown the result. */
  let stage: 'none' | 'asked' | 'shown' = 'none';
  let isEmpty = false;
  return cells.map((cell, i) => {
    const source = getSource(cell);
    if (showsSolution(cell)) [stage, isEmpty] = ['asked', true];
    if (cell.cell_type === 'code' && stage !== 'none') {
      const guesses = listGuesses(source);
      if (guesses.length > 0) isEmpty = guesses.some(({ value }) => value === undefined);
      else stage = 'shown';
      return { cell, spoilerLength: 0, isUnguessed: isEmpty };
    }
    if (cell.cell_type !== 'markdown') return { cell, spoilerLength: 0, isUnguessed: false };
    if (/^#+ /.test(source)) stage = 'none';
    // The notebook may be a student copy already, such as a course's source.
    const text = unfoldSpoiler(source);
    const task = findTask(cell, cells[i + 1]);
    const guess = text.indexOf(GUESS);
    const end = Math.min(...[task, guess, text.length].filter((index) => index !== -1));
    const revealsResult = (stage === 'shown' || text !== source) && text.slice(0, end).trim() !== '';
    if (task !== -1 || guess !== -1) [stage, isEmpty] = [guess === -1 ? 'none' : 'asked', false];
    return { cell, spoilerLength: revealsResult ? end : 0, isUnguessed: false };
  });
}

const isWrittenAnswer = (cell: Cell | undefined): boolean =>
  cell?.cell_type === 'markdown' && parseWrittenAnswer({ ...cell, source: getSource(cell) }) !== undefined;

/** Returns the position in a text cell at which a question or its answer begins, or -1. Neither is ever a spoiler. */
function findTask(cell: Cell, next: Cell | undefined): number {
  if (isWrittenAnswer(cell)) return 0;
  const heading = readText(cell).search(ASSIGNMENT_HEADING);
  return heading === -1 && isWrittenAnswer(next) ? 0 : heading;
}
