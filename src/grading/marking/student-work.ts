/** Selects the cells of a notebook that are a student's work. */
import {
  ASSIGNMENT_HEADING,
  parseWrittenAnswer,
  unfoldSpoiler,
} from '../../assignments/authoring/notebook-text.js';
import { isUneditedNote } from '../../jupyter/cell-fingerprint.js';
import { isPlayed } from '../../jupyter/notebook.js';
import { type FileCell, joinLines, PLOTLY, toRecord } from '../../jupyter/parse-ipynb.js';
import type { Fields } from '../../util/arguments/argument-checks.js';
import { readState } from '../../widgets/standalone-html.js';
import type { FoundWrittenAnswer } from '../cells/written-answers.js';
import type { ShownCell } from '../gradebook/review.js';

/** Limits for one cell, so that one notebook cannot make the class's page unusable. */
const MAX_TEXT = 20_000;
const MAX_OUTPUT_SIZE = 8_000_000;
const MAX_OUTPUTS = 10;
const MAX_CELLS = 100;

const readRemoval = ({ metadata }: FileCell) => toRecord(toRecord(metadata).quorumlab_removed);

/** Whether an update has kept a cell that the release no longer has. */
export const isRemoved = (cell: FileCell): boolean => 'baseId' in readRemoval(cell);

/** Returns the id with which a cell was released. */
export const getBaseId = (cell: FileCell): string => String(readRemoval(cell).baseId ?? cell.id ?? '');

/** Returns a test for whether a cell has text that the handout lacks. */
export function createOwnCellTest(handout: readonly FileCell[]): (cell: FileCell) => boolean {
  // A release adds imports, changes points and collapses text, so lines are compared instead of cells.
  const split = ({ source }: FileCell): string[] =>
    source.split('\n').map((line) => line.replace(/(\b(is|are) )?[\d.]{1,9} points?\b/g, '').trim());
  const given = new Set(['', ...handout.flatMap(split)]);
  const isAdded = (line: string): boolean =>
    /^(import .*;|<\/?details>(<summary>.*<\/summary>)?)$/.test(line);
  return (cell) =>
    cell.id !== 'quorumlab-checks' &&
    !cell.id?.startsWith('sheet-title') &&
    !isUneditedNote(cell) &&
    split(cell).some((line) => !given.has(line) && !isAdded(line));
}

export const isQuestion = ({ isCode, source }: FileCell): boolean =>
  !isCode && source.search(ASSIGNMENT_HEADING) >= 0;

/** Selects a written answer's surroundings. They include the figure of a retired one, which an update has moved to the notebook's end. */
export function selectAround(
  cells: readonly FileCell[],
  at: number,
  isOwn: (cell: FileCell) => boolean,
): FileCell[] {
  const figureId = getBaseId(cells[at] as FileCell).replace(/^answer-/, 'figure-');
  const figures = cells.filter((cell) => cell.isCode && isRemoved(cell) && getBaseId(cell) === figureId);
  const starts = listRemovedQuestions(cells);
  const isSameQuestion = (i: number): boolean => starts.every((start) => i < start === at < start);
  // An update's note must not part an answer from its figure. Removed code below it belongs to other assignments.
  const others = cells.filter(
    (cell, i) => isSameQuestion(i) && !isUneditedNote(cell) && !(i > at && cell.isCode && isRemoved(cell)),
  );
  const between = selectBetweenTexts(others, others.indexOf(cells[at] as FileCell), isOwn);
  const order = [toRecord(cells[at]?.metadata).quorumlab_below_question].flat();
  return [...new Set(between.toSpliced(Math.max(order.indexOf(figureId), 0), 0, ...figures))];
}

/** Lists the indexes of the cells above which an update has removed the question of a written answer. */
const listRemovedQuestions = (cells: readonly FileCell[]): number[] =>
  cells.filter(isRemoved).flatMap((answer) => {
    const ids = toRecord(answer.metadata).quorumlab_below_question;
    return Array.isArray(ids) ? cells.findIndex((cell) => cell === answer || ids.includes(cell.id)) : [];
  });

/** Selects the cells between the handout's texts before and after a written answer. */
export function selectBetweenTexts(
  cells: readonly FileCell[],
  at: number,
  isOwn: (cell: FileCell) => boolean,
): FileCell[] {
  const isBoundary = (cell: FileCell): boolean =>
    !cell.isCode && cell.source.trim() !== '' && (!isOwn(cell) || parseWrittenAnswer(cell) !== undefined);
  // A question that differs from the handout is from an earlier release, or has the answer typed into it.
  const from = Math.max(
    cells.findLastIndex((cell, i) => i < at && isBoundary(cell)) + 1,
    cells.findLastIndex((cell, i) => i < at && isQuestion(cell)),
  );
  const isContent = (cell: FileCell): boolean => cell.source.trim() !== '' && !isUneditedNote(cell);
  const to = cells.findIndex(
    (cell, i) => i > at && isContent(cell) && (!isOwn(cell) || isBoundary(cell) || isQuestion(cell)),
  );
  return cells.slice(from, to === -1 ? cells.length : to).filter(isContent);
}

/** Lists the content of the images that were pasted into a cell. */
export const listImages = (attachments: FileCell['attachments'] = {}): string[] =>
  Object.values(attachments)
    .flatMap((bundle) => Object.values(toRecord(bundle)))
    .map((image) => joinLines(image).replace(/\s/g, ''));

/**
 * Lists the content of a cell's saved plots, images and games. A plot's data comes first, since not every kernel draws it.
 * A game that was played without a kernel has only its state, which is the first line of its HTML.
 */
export const listPictures = ({ outputs = [] }: FileCell): unknown[] =>
  outputs.flatMap((output): unknown[] => {
    const bundle = toRecord(output.data);
    if (PLOTLY in bundle) return measureJson(bundle) < Infinity ? [toRecord(bundle[PLOTLY]).data] : [];
    const type = Object.keys(bundle).find((one) => one.startsWith('image/'));
    if (type !== undefined && !isEmptyBoard(bundle)) return [joinLines(bundle[type]).trim()];
    return isPlayed(output) ? joinLines(bundle['text/html']).split('\n', 1) : [];
  });

/** Whether an output is a game without moves, whose picture only shows the nodes and is no figure. */
function isEmptyBoard(bundle: Fields): boolean {
  try {
    const game = readState(joinLines(bundle['text/html']));
    return game?.kind === 'saved' && (game.state as { moves: unknown[] }).moves.length === 0;
  } catch {
    // The picture of a malformed game counts as any other.
    return false;
  }
}

const isUnplayedGame = (output: Fields): boolean =>
  !isPlayed(output) &&
  /^<div data-ql-(saved|rounds|generals)=/.test(joinLines(toRecord(output.data)['text/html']));

/** An unplayed game follows from its code, so no mark is tied to its picture. */
export const omitUnplayedGames = (cell: FileCell): FileCell => ({
  ...cell,
  outputs: (cell.outputs ?? []).filter((output) => !isUnplayedGame(output)),
});

/**
 * Selects the figures outside an answer's surroundings that it discusses: those that it cites by number and, if the
 * surroundings have none, the plots right above its question. If they have a code cell that drew none, the student may
 * have changed an earlier experiment instead, so the plots of all changed cells count too.
 */
function selectDiscussedFigures(
  cells: readonly FileCell[],
  at: number,
  text: string,
  around: readonly FileCell[],
  isOwn: (cell: FileCell) => boolean,
): FileCell[] {
  const hasPicture = (cell: FileCell): boolean => listPictures(cell).length > 0;
  const cited = Array.from(text.matchAll(/\bFig(?:ure|\.)\s+(\w+(?:\.\w+)*)/gi), ([, number]) => number);
  const captioned = cells.flatMap((cell, i) => {
    // A student's copy folds the caption of a figure that answers a guess.
    const below = unfoldSpoiler(cells[i + 1]?.source ?? '');
    const [caption = '', number] = /^\*\*Figure (\w+(?:\.\w+)*)\..*/.exec(below) ?? [];
    const isCited = number !== undefined && cited.includes(number) && hasPicture(cell);
    return isCited && !around.includes(cell) ? [cell, { isCode: false, source: caption, printed: '' }] : [];
  });
  if (around.some(hasPicture)) return captioned;
  const question = cells.findLastIndex((cell, i) => i < at && isQuestion(cell));
  const isPlot = (cell: FileCell): boolean => hasPicture(cell) && !/\bcheck\s*\./.test(cell.source);
  const from = cells.findLastIndex((cell, i) => i < question && !isPlot(cell)) + 1;
  const changed = around.some(({ isCode }) => isCode)
    ? cells.filter((cell) => isOwn(cell) && isPlot(cell))
    : [];
  return [...captioned, ...changed, ...cells.slice(from, Math.max(question, 0))];
}

/** Selects the cells that the marker sees as a written answer: the figures that it discusses, and its surroundings. */
export function selectShown(
  cells: readonly FileCell[],
  { copies, text }: FoundWrittenAnswer,
  isOwn: (cell: FileCell) => boolean,
): FileCell[] {
  const around = copies.flatMap((at) => selectAround(cells, at, isOwn));
  return [...new Set([...selectDiscussedFigures(cells, copies[0] ?? 0, text, around, isOwn), ...around])];
}

/** Matches the names that a line declares, or the one that it assigns to or calls a method of. */
const DEFINITION =
  /^(?:export +)?(?:(?:const|let|var) +([[{][^=]{0,500}|[\w$]+)|(?:async +)?(?:function\*?|class|enum) +([\w$]+)|(?!(?:check|console|quorumlab)\b)([\w$]+) *(?:[.[]|[-+*/|&?]{0,2}=))/gm;

/** Keeps the lines that are indented the least, give or take a space, with one statement on each. */
function selectOuterStatements(source: string): string {
  const lines = source.split('\n').filter((line) => line.trim() !== '');
  const least = lines.reduce((indent, line) => Math.min(indent, line.search(/\S/)), Infinity);
  return lines
    .filter((line) => line.search(/\S/) <= least + 1)
    .flatMap((line) => line.split(';').map((statement) => statement.trim()))
    .join('\n');
}

const listNames = (code: string): string[] => code.match(/[\w$]+/g) ?? [];

/**
 * Selects an answer's cell, and the earlier cells that define what it uses, as in a lab where the check has its own cell.
 * It goes by names alone, and misses a loop that fills a list. Stored marks depend on it, so `traceUsedCode` adds the rest.
 */
export function selectUsedCode(cells: readonly FileCell[], at: number): FileCell[] {
  const answer = cells[at];
  if (answer === undefined) return [];
  const candidates = cells
    .slice(0, at)
    .filter(({ isCode }) => isCode)
    .map((cell) => ({
      cell,
      defined: [...selectOuterStatements(cell.source).matchAll(DEFINITION)].flatMap((match) =>
        listNames(match.slice(1).join(' ')),
      ),
    }));
  const selected = new Set([answer]);
  // A set also iterates over the cells that are added meanwhile.
  for (const { source } of selected) {
    const used = new Set(listNames(source.replace(/\/\/.*|(?<!\.)\.[\w$]+/g, ' ')));
    for (const { cell, defined } of candidates)
      if (defined.some((name) => used.has(name))) selected.add(cell);
  }
  return cells.filter((cell) => selected.has(cell));
}

const MORE = "[There is more in the student's notebook.]";

/** Cuts cells to the limits, and says where something is left out. */
export function showCells(cells: readonly FileCell[]): ShownCell[] {
  const note = { isCode: false, source: MORE, outputs: [], attachments: {} };
  const fits = (value: unknown): boolean => measureJson(value) <= MAX_OUTPUT_SIZE;
  const shown = cells.slice(0, MAX_CELLS).flatMap(({ isCode, source, outputs = [], attachments = {} }) => {
    const pasted = Object.entries(attachments);
    const keptOutputs = outputs.filter(fits).filter((output, i) => i < MAX_OUTPUTS || 'data' in output);
    const keptPasted = pasted.filter(fits).slice(0, MAX_OUTPUTS);
    // An image may be written into the text.
    const isShort = fits(source) && source.replace(/;base64,[\w+/=]+/g, '').length <= MAX_TEXT;
    const cell = {
      isCode,
      source: isShort ? source : source.slice(0, MAX_TEXT),
      outputs: keptOutputs.slice(0, 2 * MAX_OUTPUTS),
      attachments: Object.fromEntries(keptPasted),
    };
    const isWhole = isShort && cell.outputs.length === outputs.length && keptPasted.length === pasted.length;
    return isWhole ? [cell] : [cell, note];
  });
  return cells.length > MAX_CELLS ? [...shown, note] : shown;
}

function measureJson(value: unknown): number {
  try {
    return JSON.stringify(value).length;
  } catch {
    // It is nested too deeply for the stack.
    return Infinity;
  }
}
