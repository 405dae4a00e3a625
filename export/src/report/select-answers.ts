/**
 * Selects the assignments and the student's own cells.
 *
 * Students edit the handout in place, and cell ids and metadata survive editing. So a handout cell is recognized by a
 * fingerprint of its source. A cell that is not recognized is kept: a student's work is never lost.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { clearGuesses, removeGuesses } from '../guess-line.js';
import { runCheck } from '../run-check.js';
import type { Selection } from './build-document.js';
import { type Block, createParagraph, createText, type Warn } from './document-model.js';
import {
  asArray,
  asObject,
  asText,
  type Cell,
  findVerdicts,
  type Notebook,
  parseWrittenAnswer,
} from './parse-notebook.js';
import { createTable, sum } from './tables.js';

/** "**4.2 (3 points).**" or "**L1.6 (4 points).**", or "**4.4**" for an ungraded assignment. */
const STATEMENT = /^\*\*([^\s*]+(?= \(\d)|[A-Z]?\d+[a-z]?\.\d+)(?: \((\d+(?:\.\d+)?) points?\)|\*\*)/gm;
const EMPTY_ANSWER = /^[\s*_.]*(Write your answer here[\s*_.]*)?$/;
/** The read-only cell that loads a course's checks. */
const CHECKS_CELL = 'quorumlab-checks';
const AWAITING = 'awaits the teacher';
const OUTDATED = 'out of date';
const SPOILER = '<details><summary>Run the cell above, then open this</summary>';

export const fingerprint = (source: string): string =>
  createHash('sha256').update(source.normalize().replace(/\s+/g, ' ').trim()).digest('base64url').slice(0, 8);

/**
 * The cells that the student added or changed; undefined if no cell matches the handout. Filling in a guess is no change,
 * because its value means nothing without the question.
 *
 * @param handout a teacher's own handout, in place of the workbook's notebooks
 */
export function findOwnCells(notebook: Notebook, handout: Notebook | undefined): Set<Cell> | undefined {
  const { cells } = notebook;
  const candidates = handout
    ? [handout.cells.map(({ source }) => fingerprint(source))]
    : readWorkbookFingerprints();
  const fingerprints = cells.map(({ source }) => fingerprint(source));
  const withoutGuesses = cells.map((cell) => fingerprint(clearGuess(cell).source));
  const present = new Set([...fingerprints, ...withoutGuesses]);
  // Only the best match counts: a cell copied from another notebook is the student's addition.
  const [known = new Set()] = candidates
    .map((list) => new Set(list.filter((entry) => present.has(entry))))
    .sort((a, b) => b.size - a.size);
  const received = findReceivedCells(notebook);
  if (known.size + received.size === 0) return undefined;
  return new Set(
    cells.filter((cell, index) => {
      if (received.has(cell) || isFromUpdate(cell)) return false;
      const isKnown = [fingerprints, withoutGuesses].some((list) => known.has(list[index] ?? ''));
      return !isKnown || fingerprints.indexOf(fingerprints[index] ?? '') < index;
    }),
  );
}

/** Empties a cell that is only a guess. */
const clearGuess = (cell: Cell): Cell =>
  removeGuesses(cell.source).trim() === '' ? { ...cell, source: clearGuesses(cell.source) } : cell;

/** The same as in the library's cell-fingerprint.ts, because neither package may need the other. */
const fingerprintReleased = ({ type, source }: Cell): string =>
  createHash('sha256').update(`${type}\n${source.normalize().trimEnd()}`).digest('base64url').slice(0, 8);

/**
 * Finds the cells that are as the student received them, according to the copy's own record. Outside a course, the student may have
 * typed into the original from which the copy was made. There the record counts only for the text that copying has folded.
 */
function findReceivedCells({ cells, metadata }: Notebook): Set<Cell> {
  const stamp = asObject(metadata.quorumlab_release);
  const entries = new Set(asText(stamp.originCells ?? stamp.cells).split(' '));
  const isCovered = ({ source }: Cell): boolean => stamp.course === true || source.startsWith(SPOILER);
  const isRecorded = (cell: Cell): boolean => entries.has(`${cell.id}:${fingerprintReleased(cell)}`);
  return new Set(cells.filter((cell) => isCovered(cell) && [cell, clearGuess(cell)].some(isRecorded)));
}

/** Whether a cell is a note or a restored definition, as an update wrote it. Its id holds its fingerprint. */
const isFromUpdate = (cell: Cell): boolean =>
  /^(?:note|definitions)-(.{8})/.exec(cell.id)?.[1] === fingerprintReleased(cell);

/**
 * @param ownCells the result of `findOwnCells`
 * @param readsTags whether the tag "assignment" selects a cell, as in a teacher's handout. The workbook's practice cells have it too.
 * @param outdated the numbers of the cells whose verdicts do not count
 */
export function selectAnswers(
  notebook: Notebook,
  ownCells: ReadonlySet<Cell> | undefined,
  readsTags: boolean,
  outdated: readonly number[],
  warn: Warn,
): Selection {
  if (!ownCells)
    warn(
      'no cell matches a handout, so every cell is printed. To print only your work, answer in your copy of a notebook that was handed out.',
    );

  let inAssignment = false;
  const cells = notebook.cells.filter((cell) => {
    const isOwn = ownCells?.has(cell) ?? true;
    if (!isOwn && (isFromUpdate(cell) || cell.id === CHECKS_CELL)) return false;
    const statements = findStatements(cell);
    if (statements.length > 0)
      inAssignment ||=
        !isOwn || statements.some(([, , points]) => points) || /^#+ Assignments/m.test(cell.source);
    else if (!isOwn && cell.type === 'markdown' && /^#+ /m.test(cell.source)) inAssignment = false;
    const isTagged = readsTags && asArray(cell.metadata.tags).includes('assignment');
    return isOwn || inAssignment || isTagged || findVerdicts(cell).length > 0;
  });
  if (cells.length === 0)
    warn(
      'the notebook has no assignments and no cells of your own. To print all of it, export the whole notebook instead of its answers.',
    );
  runCheck('the headings of the answers', () => warnOfLateHeadings(cells, warn), warn);
  return { cells, ownCells, summary: summarizePoints(cells, outdated, ownCells), isAnswersOnly: true };
}

/** `npm run handouts` writes the file: a line for each notebook, with its name and its fingerprints. */
const readWorkbookFingerprints = (): string[][] =>
  readFileSync(new URL('./handouts.txt', import.meta.url), 'utf8')
    .split(/\r?\n/)
    .map((line) => line.split(' ').slice(1));

const findStatements = ({ type, source }: Cell): RegExpExecArray[] =>
  type === 'markdown' ? [...source.matchAll(STATEMENT)] : [];

/** Neither the table of points nor the grader recognizes an answer whose heading has something above it. */
function warnOfLateHeadings(cells: readonly Cell[], warn: Warn): void {
  const answered = new Set(cells.map((cell) => parseWrittenAnswer(cell).name));
  for (const cell of cells.filter(({ type }) => type === 'markdown')) {
    const { name } = parseWrittenAnswer({
      ...cell,
      source: cell.source.slice(cell.source.indexOf('**Answer ')),
    });
    if (answered.has(name) || name === '') continue;
    warn(
      `answer ${name} is not counted, because its cell does not begin with **Answer ${name}.** Move what is above that heading to below it.`,
      cell.number,
    );
  }
}

const isProse = (cell: Cell): boolean =>
  cell.type === 'markdown' &&
  !EMPTY_ANSWER.test(cell.source) &&
  parseWrittenAnswer(cell).name === '' &&
  findStatements(cell).length === 0;

/** Rounds, because 0.1 + 0.2 is not 0.3 in floating point. */
const sumPoints = (points: readonly number[]): number => Number(sum(points).toFixed(6));

/** Whether an update kept the cell although the notebook no longer has it. Its number may now be another assignment's. */
const isRemoved = ({ metadata }: Cell): boolean => 'quorumlab_removed' in metadata;

/**
 * Lists the verdicts under the numbers of the notebook's text. A check prints the number of the edition that ran it, so the only
 * check below a statement, with the same points, takes that statement's number.
 */
function listVerdicts(cells: readonly Cell[], outdated: readonly number[]) {
  let statement: RegExpExecArray | undefined;
  const all = cells.flatMap((cell) => {
    statement = findStatements(cell).at(-1) ?? statement;
    // A check after a written answer is for something else.
    if (!isRemoved(cell) && parseWrittenAnswer(cell).name !== '') statement = undefined;
    return findVerdicts(cell).map(([, verdict = '', name = '', earned, possible]) => ({
      name: isRemoved(cell) ? `${name} (retired)` : name,
      result: outdated.includes(cell.number)
        ? { verdict: OUTDATED, earned: 0, possible: Number(possible) }
        : { verdict, earned: Number(earned), possible: Number(possible) },
      above: !isRemoved(cell) && Number(statement?.[2] ?? 0) === Number(possible) ? statement : undefined,
    }));
  });
  return all.map(({ name, result, above }) => {
    const isOnly = all.every((other) => other.above !== above || other.name === name);
    return { name: (isOnly ? above?.[1] : undefined) ?? name, ...result };
  });
}

function summarizePoints(
  cells: readonly Cell[],
  outdated: readonly number[],
  ownCells: ReadonlySet<Cell> = new Set(),
): Block[] {
  const results = new Map<string, { verdict: string; earned: number; possible: number }>();
  for (const [, name = '', possible] of cells.flatMap(findStatements)) {
    if (possible)
      results.set(name, {
        verdict: 'not checked',
        earned: 0,
        possible: Number(possible),
      });
  }
  for (const cell of cells) {
    const { name, text } = parseWrittenAnswer(cell);
    const result = results.get(name);
    if (!result || isRemoved(cell)) continue;
    // A student may write in a new cell beside the one that is provided.
    const isStarted =
      !EMPTY_ANSWER.test(text) ||
      [...ownCells].some((own) => Math.abs(own.number - cell.number) === 1 && isProse(own));
    if (result.verdict !== AWAITING) result.verdict = isStarted ? AWAITING : 'not started';
  }
  const verdicts = listVerdicts(cells, outdated);
  const isCurrent = (name: string): boolean =>
    verdicts.some((one) => one.name === name && one.verdict !== OUTDATED);
  for (const { name, ...result } of verdicts)
    if (result.verdict !== OUTDATED || !isCurrent(name)) results.set(name, result);
  if (results.size === 0) return [];
  const total = (key: 'earned' | 'possible'): number =>
    sumPoints([...results.values()].map((result) => result[key]));
  const awaiting = sumPoints(
    [...results.values()].map(({ verdict, possible }) => (verdict === AWAITING ? possible : 0)),
  );
  return [
    createParagraph(createText('Points according to the last check of each assignment in this notebook:')),
    ...createTable([
      ['Assignment', 'Verdict', 'Points'],
      ...[...results].map(([name, { verdict, earned, possible }]) => [
        name,
        verdict,
        possible > 0 ? `${verdict === AWAITING ? '?' : earned} of ${possible}` : 'not graded',
      ]),
      [
        'Total',
        awaiting > 0 ? `up to ${awaiting} more from the teacher` : '',
        `${total('earned')} of ${total('possible')}`,
      ],
    ]),
  ];
}
