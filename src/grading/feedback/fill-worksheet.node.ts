/* What the upload accepts follows Moodle's mod/assign/feedback/offline. */
import { DateTime } from 'luxon';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { readMaximum, type Worksheet, type WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import {
  findPossible,
  type Gradebook,
  type RecordedTotal,
  roundPoints,
  sumFinal,
  sumPoints,
  sumPossible,
} from '../gradebook/gradebook.js';
import { formatRows } from '../gradebook/gradebook-csv.js';
import { escapeFormula } from '../settings/override-rows.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import type { MoodleAssignment, Participant } from '../submissions/moodle-assignments.node.js';
import { collectProblem, type Warn } from '../text/read-text.node.js';

/**
 * Checks that there is a worksheet to fill in.
 *
 * @throws ArgumentError if there is none, or Moodle would not accept it back
 */
export function checkWorksheets(worksheets: readonly Worksheet[]): void {
  if (worksheets.length === 0) {
    throw new ArgumentError(
      "--moodle fills in Moodle's grading worksheet. Download it from the assignment's submissions, and name it with --students.",
    );
  }
  const requested = worksheets.filter(({ isRequested }) => isRequested);
  for (const worksheet of requested.length > 0 ? requested : worksheets) {
    if (readMaximum(worksheet) === undefined) {
      throw new ArgumentError(
        `'${worksheet.path}' has no maximum grade. Set the assignment's grade type in Moodle to points, and download the worksheet again.`,
      );
    }
    if (worksheet.columns.grade === -1 || worksheet.columns.graded === -1) {
      throw new ArgumentError(
        `'${worksheet.path}' lacks the column of the grade or of its last change, which Moodle requires. Download the worksheet again.`,
      );
    }
  }
}

export interface FilledWorksheet {
  readonly text: string;
  /** The totals that the upload puts into Moodle. */
  readonly exported: readonly RecordedTotal[];
}

/**
 * Formats Moodle's grading worksheet with the grades filled in. A student with an open total has no row. Moodle skips an empty
 * grade, so that stands for one that the teacher entered there. The feedback columns are left out, because the download has
 * the comments as plain text, and the upload would store that.
 *
 * @throws ArgumentError if it is not clear which worksheet or notebooks are meant
 */
export function fillWorksheet(gradebook: Gradebook, warn: Warn): FilledWorksheet {
  const assignment = chooseAssignment(gradebook);
  const { path, header, columns, rows } = assignment.worksheet;
  const maximum = readMaximum(assignment.worksheet) as number;
  const notebooks = chooseNotebooks(gradebook, assignment, maximum);
  const changes: Change[] = [];
  const entered: string[] = [];
  const open: string[] = [];
  const sums: { readonly student: string | undefined; readonly possible: number }[] = [];
  const titles = header.slice(0, Math.max(columns.id, columns.grade, columns.graded) + 1);
  const filled = rows.flatMap((row) => {
    const student = assignment.participants.find((one) => one.row === row)?.student.name;
    const { grade, possible, isChanged, isEntered } = compareRow(gradebook, assignment, notebooks, row);
    if (grade === null) {
      if (student !== undefined && possible > 0) open.push(student);
      return [];
    }
    sums.push({ student, possible });
    const before = row.cells[columns.grade] ?? '';
    const graded = formatGradedTime(row.cells[columns.graded] ?? '', assignment.timeZone);
    if (isEntered) entered.push(`${student} (${before}, computed ${grade})`);
    else if (isChanged && student !== undefined) changes.push({ student, row, before, grade, graded });
    const decimalMark = row.cells[columns.maximum]?.includes(',') ? ',' : '.';
    // Moodle refuses a row with fewer cells than the header.
    const cells = titles.map((_, column) => {
      if (column === columns.grade) return isEntered ? '' : String(grade).replace('.', decimalMark);
      const cell = row.cells[column] ?? '';
      if (column === columns.graded) return graded ?? cell;
      // Students write some of these cells, and Moodle does not read those back.
      return column < columns.graded && cell !== '-' ? escapeFormula(cell) : cell;
    });
    return [cells];
  });
  for (const [possible, same] of groupBy(sums, (one) => one.possible)) {
    if (possible === maximum) continue;
    const whose = same.length === sums.length ? '' : ` for ${same.map(({ student }) => student).join('; ')}`;
    warn(
      `The ${possible} points of ${formatList(notebooks)} are scaled to the maximum of ${maximum} in ${path}${whose}.`,
    );
  }
  if (open.length > 0)
    warn(`The filled worksheet leaves out these students, whose total is open: ${open.join('; ')}.`);
  if (entered.length > 0)
    warn(
      `The filled worksheet leaves the grades that were entered in Moodle: ${entered.join('; ')}. Upload it, and do not import the totals, which would replace them. To use a computed grade, clear Moodle's and download the worksheet again.`,
    );
  reportChanges(changes, assignment, warn);
  const exported = changes.flatMap(({ student }) =>
    notebooks.map((notebook) => {
      const own = gradebook.grades.filter((one) => one.student === student && one.notebook === notebook);
      return { student, notebook, points: sumPoints(own), of: sumPossible(own) };
    }),
  );
  return { text: formatRows([titles, ...filled]), exported };
}

/** Computes a row's grade, and compares it with Moodle's. The teacher entered that one, unless an earlier run exported it. */
function compareRow(
  gradebook: Gradebook,
  { worksheet, participants }: MoodleAssignment,
  notebooks: readonly string[],
  row: WorksheetRow,
) {
  const scale = ({ points, of }: Sum): number =>
    roundPoints((points * (readMaximum(worksheet) as number)) / of);
  const student = participants.find((one) => one.row === row)?.student.name;
  const own = gradebook.grades.filter((one) => one.student === student && notebooks.includes(one.notebook));
  const [points, possible] = [sumFinal(own), sumPossible(own)];
  const grade = points === null || possible === 0 ? null : scale({ points, of: possible });
  const before = row.cells[worksheet.columns.grade] ?? '';
  const shown = before === '' ? undefined : Number(before.replace(',', '.'));
  // Moodle rounds a grade to the decimals with which it shows the maximum.
  const decimals = /[.,](\d+)$/.exec(row.cells[worksheet.columns.maximum] ?? '')?.[1]?.length ?? 0;
  const exported = (student === undefined ? [] : listEarlierSums(gradebook, student, notebooks))
    .map(scale)
    .filter((one) =>
      [one, Math.round(roundPoints(one * 10 ** decimals)) / 10 ** decimals].some((value) => value === shown),
    );
  const isSame = shown === grade || (exported.length > 0 && exported.every((one) => one === grade));
  const isChanged = student !== undefined && grade !== null && !isSame;
  const isEntered = isChanged && shown !== undefined && exported.length === 0;
  return { grade, possible, isChanged, isEntered };
}

/** Lists the participants of the graded assignments who have a grade that the teacher entered in Moodle. */
export function listGradedInMoodle(gradebook: Gradebook): Participant[] {
  const { moodle, grades } = gradebook;
  return moodle.flatMap((assignment) => {
    const { worksheet, mainNotebooks, participants } = assignment;
    const maximum = readMaximum(worksheet);
    const isGraded =
      mainNotebooks.length === 0
        ? worksheet.isRequested || moodle.length === 1
        : grades.some(({ notebook }) => mainNotebooks.includes(notebook));
    if (!isGraded || maximum === undefined) return [];
    const notebooks =
      collectProblem([], () => chooseNotebooks(gradebook, assignment, maximum)) ?? mainNotebooks;
    return participants.filter(({ row }) => compareRow(gradebook, assignment, notebooks, row).isEntered);
  });
}

type Sum = Pick<RecordedTotal, 'points' | 'of'>;

/** Lists the sums over these notebooks that an earlier run may have exported for a student. */
const listEarlierSums = (
  { exportedTotals }: Gradebook,
  student: string,
  notebooks: readonly string[],
): Sum[] =>
  notebooks.reduce<Sum[]>(
    (sums, notebook) =>
      exportedTotals
        .filter((total) => total.student === student && total.notebook === notebook)
        .flatMap((total) =>
          sums.map(({ points, of }) => ({
            points: roundPoints(points + total.points),
            of: roundPoints(of + total.of),
          })),
        ),
    [{ points: 0, of: 0 }],
  );

/** A row whose grade differs from Moodle's. */
interface Change {
  readonly student: string;
  readonly row: WorksheetRow;
  /** Moodle's grade, or ''. */
  readonly before: string;
  readonly grade: number;
  /** The time of that grade as it is written back. Undefined if it could not be read. */
  readonly graded: string | undefined;
}

const NEVER_GRADED = '-';

/**
 * Rewrites the time of the last grade in ISO 8601. Moodle writes it in the teacher's language and zone, but reads only
 * English, in the server's zone, and skips a row that then seems outdated. Returns undefined if it cannot be read.
 */
function formatGradedTime(text: string, timeZone: string | undefined): string | undefined {
  if (text === NEVER_GRADED) return text;
  const time = collectProblem([], () => parseLocalizedTime(text, 'The time', timeZone));
  const options = { suppressMilliseconds: true, includeOffset: timeZone !== undefined };
  return (time && DateTime.fromJSDate(time, { zone: timeZone ?? 'utc' }).toISO(options)) ?? undefined;
}

/** Says which of Moodle's grades the upload replaces, and which rows Moodle will or may skip. */
function reportChanges(
  changes: readonly Change[],
  { worksheet, timeZone }: MoodleAssignment,
  warn: Warn,
): void {
  const { path, header, columns } = worksheet;
  const list = (text: string, some: readonly Change[]): void => {
    const names = some.map(({ student, before }) => (before === '' ? student : `${student} (${before})`));
    if (names.length > 0) warn(`${text}: ${names.join('; ')}.`);
  };
  const unlocked = changes.filter(({ row }) => !row.isLocked);
  list(
    'The filled worksheet changes the grades that these students have in Moodle',
    unlocked.filter(({ before }) => before !== ''),
  );
  list(
    'Moodle 5.3 skips a grade of 0. If you use it, enter the 0 of these students in Moodle yourself',
    unlocked.filter(({ grade }) => grade === 0),
  );
  const unlock = "Unlock the grade or remove its override in Moodle's gradebook before you upload";
  list(
    `Moodle will skip these students, whose grade cannot be changed. ${unlock}`,
    changes.filter(({ row }) => row.isLocked),
  );
  if (changes.some(({ row }) => row.isLocked === undefined))
    warn(
      `The column "${header[columns.changeable]}" of ${path} is not understood. Moodle will skip each row where it says no. ${unlock}.`,
    );
  const allow = 'allow updating records that have been modified more recently when you upload';
  list(
    `Moodle may skip these students, because the time of their last grade in ${path} is not understood. Download the worksheet in English, or ${allow}`,
    unlocked.filter(({ graded }) => graded === undefined),
  );
  if (timeZone === undefined && unlocked.some(({ graded = NEVER_GRADED }) => graded !== NEVER_GRADED))
    warn(
      `Moodle may skip corrected grades if its server is in another time zone than your profile. Set "timeZone" in course.json to that of your profile, or ${allow}.`,
    );
}

function chooseAssignment({ moodle, grades }: Gradebook): MoodleAssignment {
  const isGraded = (notebook: string): boolean => grades.some((grade) => grade.notebook === notebook);
  const requested = moodle.filter(({ worksheet }) => worksheet.isRequested);
  const offered = requested.length > 0 ? requested : moodle;
  const candidates =
    offered.length === 1 ? offered : offered.filter(({ mainNotebooks }) => mainNotebooks.some(isGraded));
  if (candidates.length === 1) return candidates[0] as MoodleAssignment;
  throw new ArgumentError(
    `--moodle fills in one worksheet, but ${candidates.length} of them are for the notebooks that were graded. Choose a notebook with --notebook, or name only its worksheet with --students.`,
  );
}

/** A Moodle assignment may be for several notebooks, and a student may have added one that it is not for. */
function chooseNotebooks(
  { grades, handouts, selection }: Gradebook,
  { worksheet, notebooks, mainNotebooks, participants }: MoodleAssignment,
  maximum: number,
): readonly string[] {
  const isGraded = (notebook: string): boolean => grades.some((grade) => grade.notebook === notebook);
  // Folders that the teacher has renamed have no ids, and fit any worksheet.
  const hasIds = participants.some(({ student }) =>
    student.uploads.some(({ origin }) => origin.platform === 'Moodle'),
  );
  const all = (hasIds ? notebooks : handouts.map(({ name }) => name)).filter(isGraded);
  if (all.length === 0) {
    throw new ArgumentError(
      `None of the graded notebooks was handed in to the assignment of '${worksheet.path}'. Give the worksheet that belongs to the download.`,
    );
  }
  if (all.length === 1 || selection !== undefined) return all;
  const due = all.filter((notebook) => handouts.some(({ name }) => name === notebook));
  if (due.length === 1) return due;
  const sum = (some: readonly string[]): number =>
    sumPossible(some.map((notebook) => ({ of: findPossible(grades, notebook) })));
  const fitting = [due, mainNotebooks.filter(isGraded)].find((some) => sum(some) === maximum);
  if (fitting !== undefined) return fitting;
  throw new ArgumentError(
    `'${worksheet.path}' has one grade for each student, but ${formatList(all)} were handed in. Name the notebooks that it is for with --notebook.`,
  );
}
