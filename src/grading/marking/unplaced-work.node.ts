/**
 * Everything that a student handed in is accounted for. A cell or file that belongs to no answer is unplaced work: it may
 * hold any written answer, so the marker sees it with each, and a blank one is no final 0. Another answer counts too if it
 * cites the blank one or has headings. Guesses, files that were handed out, and the handout's earlier wordings do not.
 */
import { posix } from 'node:path';
import { ANSWER_HEADING } from '../../assignments/authoring/notebook-text.js';
import { readGuess } from '../../jupyter/guess-line.js';
import type { FileCell } from '../../jupyter/parse-ipynb.js';
import { formatList } from '../../util/text/format-text.js';
import type { FoundWrittenAnswer } from '../cells/written-answers.js';
import { awaitsMark, type GradebookRow, type Lateness } from '../gradebook/gradebook.js';
import { type AnswerVersion, addLateness } from '../gradebook/review.js';
import type { CellGrade } from '../runner/grade.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { fingerprintUnplaced, normalizeSource } from '../text/fingerprint.node.js';
import type { HandedOut } from './handed-out.node.js';
import {
  isQuestion,
  isRemoved,
  listImages,
  listPictures,
  selectAround,
  selectShown,
  selectUsedCode,
  showCells,
} from './student-work.js';

export interface UnplacedCells {
  /** The positions, from 1, of the student's cells that are part of no answer. */
  readonly positions: readonly number[];
  /** The fingerprints of the student's figures that an answer shows. */
  readonly figures: readonly string[];
  /** Whether the student has only entered a guess into a cell, whose other code an update may replace. */
  readonly isGuess: (cell: FileCell) => boolean;
  /** Finds the cells outside a written answer that may hold it, or a part of it. */
  readonly findFor: (answer: FoundWrittenAnswer, isBlank: boolean) => UnplacedWork;
}

interface UnplacedWork {
  readonly cells: readonly FileCell[];
  /** The same cells as the card shows them. Empty if there are none. */
  readonly versions: readonly AnswerVersion[];
}

/** Sorts out the student's cells in one notebook. */
export function findUnplacedCells(
  file: Submission,
  cells: readonly FileCell[],
  { given, isOwn }: HandedOut,
  checked: readonly CellGrade[],
  written: readonly FoundWrittenAnswer[],
): UnplacedCells {
  const listAround = ({ copies }: FoundWrittenAnswer): FileCell[] =>
    copies.flatMap((at) => selectAround(cells, at, isOwn));
  // A mistyped number may be that of an answer in another notebook. One that another edition of this notebook asks for is no mistake.
  const asked = written.filter(
    ({ id, cell }) =>
      file.handouts.some(({ assignments }) => assignments.some((one) => one.id === id)) ||
      file.editions.some(({ numbering }) => Object.hasOwn(numbering, id)) ||
      isRemoved(cells[cell] as FileCell),
  );
  const givenIds = new Set(given.flatMap(({ id }) => id ?? []));
  const isAdded = (cell: FileCell): boolean =>
    !givenIds.has(cell.id ?? '') && !file.releasedCells?.has(cell.id ?? '') && !isRemoved(cell);
  const beside = new Set(asked.flatMap(listAround));
  const placed = new Set([
    ...checked.flatMap(({ cell }) => selectUsedCode(cells, cell)),
    ...asked.flatMap(({ copies }) => cells[copies[0] as number] ?? []),
    // A cell that the student added after one answer may as well be for the next question.
    ...[...beside].filter((cell) => cell.isCode && !isAdded(cell)),
  ]);
  // The student's figures that an answer shows, with the code beside them.
  const figures = new Set(
    asked.flatMap((answer) => {
      const code = selectShown(cells, answer, isOwn).filter((cell) => cell.isCode && isOwn(cell));
      return code.some((cell) => listPictures(cell).length > 0) ? code : [];
    }),
  );
  const givenLines = new Set(given.flatMap(({ source }) => source.split('\n').map((line) => line.trim())));
  const listOwnLines = ({ source }: FileCell): string[] =>
    source
      .replace(ANSWER_HEADING, '')
      .split('\n')
      .filter(
        (line) => line.trim() !== '' && (!givenLines.has(line.trim()) || /^\W*(Answer |\S+ \(\d)/.test(line)),
      );
  const isGuess = (cell: FileCell): boolean =>
    cell.isCode &&
    readGuess(cell.source) !== undefined &&
    listOwnLines(cell).every((line) => readGuess(line) !== undefined);
  const own = cells.filter(isOwn);

  function findFor(answer: FoundWrittenAnswer, isBlank: boolean): UnplacedWork {
    const number = `(?<![\\w.])${answer.assignment.replaceAll('.', '\\.')}(?!\\.?\\d)`;
    const [citation, heading] = [new RegExp(number, 'i'), new RegExp(`^\\W{0,9}(\\p{L}+ )?${number}`, 'iu')];
    const hasLine = (cell: FileCell, pattern: RegExp): boolean =>
      listOwnLines(cell).some((line) => pattern.test(line));
    const shown = selectShown(cells, answer, isOwn);
    const mayHold = (cell: FileCell): boolean => {
      if (figures.has(cell) && !shown.includes(cell)) return hasLine(cell, isBlank ? citation : heading);
      if (!isBlank)
        return (
          hasLine(cell, heading) || !(placed.has(cell) || beside.has(cell) || (cell.isCode && !isAdded(cell)))
        );
      if (!placed.has(cell)) return !isGuess(cell);
      return hasLine(cell, citation) || (!cell.isCode && hasLine(cell, SECTION_HEADING));
    };
    const around = new Set(listAround(answer));
    const found = own.filter((cell) => !around.has(cell) && mayHold(cell));
    // Further experiments must not void the mark of an answer that is in its place.
    const binding = found.filter(
      (cell) => isBlank || hasLine(cell, heading) || (!cell.isCode && isAdded(cell) && !isQuestion(cell)),
    );
    const version = createVersion(file, binding.map(fingerprintUnplacedCell), found);
    return { cells: found, versions: found.length === 0 ? [] : [version] };
  }

  return {
    positions: cells.flatMap((cell, i) =>
      isOwn(cell) && !placed.has(cell) && !beside.has(cell) && !figures.has(cell) ? i + 1 : [],
    ),
    figures: [...figures].map(fingerprintUnplacedCell),
    isGuess,
    findFor,
  };
}

const fingerprintUnplacedCell = ({ source, attachments }: FileCell): string =>
  fingerprintUnplaced([normalizeSource(source), listImages(attachments)]);

/** Matches a line that may start another answer: a heading, a line in bold, `Question 2` or `Q2:`. */
const SECTION_HEADING =
  /^#{1,6} |^\*\*[^*]+\*\*\W{0,3}$|^\W{0,9}(answer|question|task|part|[aq])( to)? ?\w{0,3}\.?\d/i;

const createVersion = (
  { path }: Submission,
  fingerprints: string[],
  cells: readonly FileCell[],
): AnswerVersion => ({
  file: path,
  fingerprints,
  cells: showCells(cells),
  definitions: [],
  ownCells: [],
});

/** A file that came with a notebook, and was not graded. */
export interface Attachment extends Lateness {
  readonly file: Submission;
}

/**
 * Gives a student's attempts at one written answer the unplaced work of all of them, and leaves a blank answer open if
 * there is any.
 *
 * @param inNotebooks the same attempts, unless a file that could not be graded has replaced them
 * @param files all of the student's files
 */
export function addUnplacedWork(
  attempts: readonly GradebookRow[],
  inNotebooks: readonly GradebookRow[],
  attachments: readonly Attachment[],
  files: readonly Submission[],
): readonly GradebookRow[] {
  const isShown = ({ path }: Submission): boolean =>
    attempts.some(({ review }) => review?.versions.some(({ file }) => file === path));
  const unplaced = [
    ...inNotebooks.flatMap((attempt) =>
      (attempt.review?.unplaced ?? []).map((one) => addLateness(one, attempt)),
    ),
    ...attachments
      .filter(({ file }) => !isShown(file))
      .map(({ file, ...lateness }) =>
        addLateness(
          createVersion(file, [fingerprintUnplaced([file.checksum?.() ?? file.upload.normalize()])], []),
          lateness,
        ),
      ),
  ];
  if (unplaced.length === 0) return attempts;
  const addWork = (attempt: GradebookRow): GradebookRow => ({
    ...attempt,
    review: { versions: [], ...attempt.review, unplaced },
  });
  if (attempts.some(awaitsMark)) return attempts.map(addWork);

  // The lateness is that of the copy which came with the work, not that of a blank one which was on time.
  const origins = new Map(files.map(({ path, origin }) => [path, `${origin?.download}/${origin?.id}`]));
  const sources = attempts.filter(
    ({ file = '', review }) =>
      review?.unplaced?.length || attachments.some((one) => origins.get(one.file.path) === origins.get(file)),
  );
  const places = new Set(
    unplaced.map(({ file, cells }) => (cells.length > 0 ? 'another cell' : posix.basename(file))),
  );
  const message = `The answer is not in its cell, but may be in ${[...places].join(' or ')}.`;
  return (sources.length > 0 ? sources : attempts).map((attempt) => ({
    ...addWork(attempt),
    verdict: 'by hand',
    ungraded: true,
    message,
  }));
}

/** Says which cells of a graded notebook were ignored. Returns '' if there are none. */
export const describeUnplacedCells = (positions: readonly number[]): string =>
  positions.length === 0
    ? ''
    : `These cells differ from the handout, but are part of no answer: ${formatList(positions.map(String))}.`;
