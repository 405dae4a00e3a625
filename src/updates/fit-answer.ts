/** Decides whether an answer fits the new version of its cell, in which case there is no conflict to report. */

import { ANSWER_HEADING, parseWrittenAnswer } from '../assignments/authoring/notebook-text.js';
import { listMeanings } from '../assignments/editions/editions.js';
import { fingerprintCell } from '../jupyter/cell-fingerprint.js';
import { clearGuesses, readGuess, writeGuess } from '../jupyter/guess-line.js';
import { type Cell, getSource } from '../jupyter/notebook.js';

/**
 * Returns the student's cell as it should appear in place of `released`, or undefined if the two conflict.
 *
 * @param originals the fingerprints that the cell may have had before the student edited it
 */
export function fitAnswer(answer: Cell, released: Cell, originals: readonly string[]): Cell | undefined {
  if (answer.cell_type === 'markdown' && released.cell_type === 'markdown')
    return renumberAnswer(answer, released);
  if (answer.cell_type !== 'code' || released.cell_type !== 'code') return undefined;
  const guess = fitGuess(answer, released, originals);
  return guess ?? (fillsStub(tokenize(answer), tokenize(released)) ? answer : undefined);
}

/** Puts the student's value into the new version of a guess. Lines that the student has added around a one-line guess stay. */
function fitGuess(answer: Cell, released: Cell, originals: readonly string[]): Cell | undefined {
  const source = getSource(answer);
  const [own, blank] = [readGuess(source), readGuess(getSource(released))];
  if (own === undefined || blank === undefined || blank.value !== undefined) return undefined;
  const filled = writeGuess(getSource(released), own.value ?? 'null');
  const isFilledOriginal = (text: string): boolean =>
    [writeGuess(text, 'null'), clearGuesses(text)].some((original) =>
      originals.includes(fingerprintCell({ ...answer, source: original })),
    );
  if (isFilledOriginal(source)) return { ...answer, source: filled };

  // The added lines may use the guess, so it must have kept its name.
  if (own.name !== blank.name) return undefined;
  const lines = source.split(/\r?\n/);
  const [line, another] = lines.filter((one) => readGuess(one) !== undefined);
  if (line === undefined || another !== undefined || !isFilledOriginal(line)) return undefined;
  return { ...answer, source: lines.map((one) => (one === line ? filled : one)).join('\n') };
}

/** Gives a written answer of the workbook the number that its question has now. */
function renumberAnswer(answer: Cell, released: Cell): Cell | undefined {
  const [before, after] = [answer, released].map((cell) => parseWrittenAnswer({ source: getSource(cell) }));
  if (before?.number === undefined || after?.number === undefined || after.text !== '') return undefined;
  const meanings = listMeanings(after.number);
  if (!listMeanings(before.number).some((id) => meanings.includes(id))) return undefined;
  return { ...answer, source: getSource(answer).replace(ANSWER_HEADING, `**Answer ${after.number}.**`) };
}

const HOLE = 'todo()';
const TOKEN = /\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`|todo\(\)|[\w$]+|\S/g;

/** Leaves out what a formatter may change: whitespace, and a separator before a closing bracket. */
function tokenize(cell: Cell): string[] {
  const tokens = getSource(cell).match(TOKEN) ?? [];
  return tokens.filter((token, i) => !(/^[,;]$/.test(token) && /^[)\]}]$/.test(tokens[i + 1] ?? '')));
}

/** Whether the answer is the stub, apart from its layout, with one expression or block in place of each `todo()`. */
function fillsStub(answer: readonly string[], stub: readonly string[]): boolean {
  if (!stub.includes(HOLE)) return false;
  let position = 0;
  for (const token of stub) {
    if (token === HOLE) position = skipExpression(answer, position);
    else if (answer[position++] !== token) return false;
  }
  return position === answer.length;
}

/** Returns the position of the separator or bracket that ends the expression at `start`. */
function skipExpression(tokens: readonly string[], start: number): number {
  let depth = 0;
  for (let position = start; position < tokens.length; position += 1) {
    const token = tokens[position] as string;
    if (depth === 0 && /^[,;)\]}]$/.test(token)) return position;
    if (/^[([{]$/.test(token)) depth += 1;
    if (/^[)\]}]$/.test(token)) depth -= 1;
  }
  return tokens.length;
}
