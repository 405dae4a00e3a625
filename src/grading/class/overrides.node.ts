import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { hasMoved, listHomes, listMeanings, type Numbered } from '../../assignments/editions/editions.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { formatList } from '../../util/text/format-text.js';
import { type Assignment, type CourseChecks, findId } from '../cells/find-assignments.js';
import { spellMoodleGroup } from '../downloads/platform-names.js';
import type { MarkRecord } from '../record/mark-record.node.js';
import type { Student } from '../roster/identify-students.node.js';
import { resolveAssignmentName, warnOfOtherMeaning } from '../settings/assignment-names.js';
import { editOverrides, type OverrideEdit } from '../settings/edit-overrides.js';
import { findNotebookName } from '../settings/notebook-names.js';
import {
  ALL_COLUMNS,
  addByteOrderMark,
  type Column,
  DAYS_UNIT,
  formatRowKey,
  isAnswerId,
  nameCells,
  normalizeTitle,
  OVERRIDE_COLUMNS,
  type Override,
  POINTS_UNIT,
  parseAmount,
  readTarget,
  unescapeFormula,
} from '../settings/override-rows.js';
import { parseDeadline, type TimeContext } from '../settings/parse-time.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { findRetired, numberAssignments } from '../submissions/workbook-editions.js';
import { parseTable } from '../text/parse-table.js';
import { collectProblem, readText, throwProblems } from '../text/read-text.node.js';
import { compactName, isSimilarName, normalizeName } from '../text/student-names.js';

export interface OverridesContext extends TimeContext {
  readonly course: CourseChecks;
  readonly students: readonly Student<Submission>[];
  readonly handouts: readonly Handout[];
  readonly record: MarkRecord;
  /** Whether a notebook is graded in this run. */
  readonly isSelected: (notebook: string) => boolean;
}

/** Edits the overrides file in place. */
export const writeOverrides = (path: string, edits: readonly OverrideEdit[]): Promise<void> =>
  writeFileAtomically(path, addByteOrderMark(editOverrides(readText(path), path, edits)));

/**
 * Reads and validates the teacher's overrides. Rows that decide nothing yet are skipped. So are those about a notebook that
 * is not graded, since this week's roster may lack their student or group.
 *
 * @throws ArgumentError that lists every invalid row
 */
export function readOverrides(path: string, context: OverridesContext): Override[] {
  const { rows: table, separator } = parseTable(readText(path), path, ALL_COLUMNS);
  if (table.length === 0) return [];
  const at = table.findIndex(({ cells }) => cells.map(normalizeTitle).includes('student'));
  if (at === -1) throwProblems(path, [`the first row must name the columns: ${OVERRIDE_COLUMNS.join(',')}.`]);
  const titles = table[at]?.cells.map(normalizeTitle) ?? [];
  const others = titles.filter((title) => title !== '' && !ALL_COLUMNS.includes(title as Column));
  const lacking = ['points', 'extension', 'days late'].filter((column) => !titles.includes(column));
  if (others.length > 0)
    context.warn(
      `${path} has columns that are ignored: ${formatList(others)}. Its columns are ${formatList(ALL_COLUMNS)}.`,
    );

  const problems = ALL_COLUMNS.filter((column) => titles.indexOf(column) !== titles.lastIndexOf(column)).map(
    (column) => `there are two columns named ${column}. Keep one of them.`,
  );
  const overrides: Override[] = [];
  const decided = new Map<string, Decision>();
  for (const { line, cells } of table.slice(at + 1)) {
    const asTitles = cells.map(normalizeTitle);
    if (asTitles.join() === titles.join()) continue;
    if (isHeader(asTitles)) {
      // The rows below it would be read under the wrong titles.
      problems.push(
        `line ${line}: this header differs from that in line ${table[at]?.line}. To join two files, give them the same columns in the same order.`,
      );
      break;
    }
    const parse = (): void => {
      checkSwallowedRows(cells, titles, separator, context);
      const row = nameCells(cells, titles, separator);
      const ignored = others.find((title) => cells[titles.indexOf(title)]?.trim());
      if (ignored && lacking.length > 0 && !row.points && !row.extension && !row['days late'])
        throw new ArgumentError(
          `the column ${ignored} is unknown, so this row changes no grade. Correct that title, or if the column is your own, add ${formatList(lacking)} to the header.`,
        );
      if (!row.points && !row.extension && !row['days late'] && !row.comment) return;
      const override = parseRow(row, context);
      if (override !== undefined) overrides.push(omitRepeated(override, line, decided, context));
    };
    collectProblem(problems, parse, `line ${line}: `);
  }
  throwProblems(path, problems);
  return overrides;
}

/** Whether the file sets any points, extension or days late. The rows that the grader leaves to be completed set none. */
export function hasOverrides(path: string): boolean {
  if (!existsSync(path)) return false;
  const table = parseTable(readText(path), path, ALL_COLUMNS);
  const rows = table.rows.map(({ cells }) => cells);
  const at = rows.findIndex((cells) => cells.map(normalizeTitle).includes('student'));
  const titles = rows[at]?.map(normalizeTitle) ?? [];
  return rows.slice(at + 1).some((cells) => {
    const row = nameCells(cells, titles, table.separator);
    return row.points !== '' || row.extension !== '' || row['days late'] !== '';
  });
}

function isHeader(titles: readonly string[]): boolean {
  const columns = ALL_COLUMNS.filter((column) => titles.includes(column));
  return columns.includes('student') && columns.length > 1;
}

/** Two misplaced quotes make valid CSV, in which one comment holds the rows between them. Its student would see them. */
function checkSwallowedRows(
  cells: readonly string[],
  titles: readonly string[],
  separator: string,
  context: OverridesContext,
): void {
  for (const line of cells.flatMap((cell) => cell.split('\n').slice(1))) {
    const parts = line.split(separator).map((part) => part.trim());
    const read = (column: Column): string => parts[titles.indexOf(column)] ?? '';
    const [student, notebook, assignment] = [read('student'), read('notebook'), read('assignment')];
    const isRow =
      parts.length > 2 &&
      collectProblem([], () => {
        const row = { ...nameCells([], []), student, notebook, assignment };
        return findStudent(student, context.students) && findTarget(row, context);
      });
    if (isRow)
      throw new ArgumentError(
        `a cell in quotes (") runs on into the row ${formatValue(line)}. Close the quote at the end of the cell.`,
      );
  }
}

/** The first row that sets one column for a student and a notebook or assignment. */
interface Decision {
  readonly line: number;
  readonly override: Override;
}

const DECIDING_COLUMNS = [
  ['points', 'points'],
  ['extension', 'extension'],
  ['days late', 'daysLate'],
  ['comment', 'comment'],
] as const;

/**
 * Adds a row's values to `decided`, and returns the row without those that are there already, as when two markers' files
 * are joined.
 *
 * @throws ArgumentError if an earlier row disagrees
 */
function omitRepeated(
  override: Override,
  line: number,
  decided: Map<string, Decision>,
  context: OverridesContext,
): Override {
  const rest = { ...override };
  for (const [column, field] of DECIDING_COLUMNS) {
    if (override[field] === undefined) continue;
    const key = formatRowKey(override) + column;
    const first = decided.get(key);
    if (first === undefined) {
      decided.set(key, { line, override });
      continue;
    }
    const conflict = `line ${first.line} already sets the ${column} of ${describeTarget(override, context)}`;
    if (!isDeepStrictEqual(first.override[field], override[field]))
      throw new ArgumentError(`${conflict}, to another value. Keep one of them.`);
    if (column !== 'extension' && !isDeepStrictEqual(first.override.answerId, override.answerId))
      throw new ArgumentError(`${conflict}, with another answer id. Keep one of them.`);
    rest[field] = undefined;
  }
  return rest;
}

/** Names an assignment by its number, as the class page does, and by its id, as the rows from that page do. */
function describeTarget({ student, notebook, id }: Override, { handouts }: OverridesContext): string {
  if (id === undefined) return `${student} for ${notebook ?? 'all notebooks'}`;
  const assignments = handouts.find(({ name }) => name === notebook)?.assignments;
  const number = assignments?.find((one) => one.id === id)?.assignment ?? id;
  return `${student} for assignment ${number === id ? id : `${number} (#${id})`} in ${notebook}`;
}

function parseRow(row: Record<Column, string>, context: OverridesContext): Override | undefined {
  const { handout, target } = findTarget(row, context);
  const { id, assignment, of = 0 } = target ?? {};
  const isSelected = handout === undefined || context.isSelected(handout.name);
  // The student may have the answer in the notebook to which it has moved.
  const mayFollow =
    id !== undefined && listHomes(id).some((name) => hasMoved(name, id) && context.isSelected(name));
  if (!isSelected && !mayFollow) return undefined;
  const find = (): string => findStudent(row.student, context.students);
  const student = isSelected ? find() : collectProblem([], find);
  if (student === undefined) return undefined;
  const spelling = formatRowKey(readTarget(row));
  if (target !== undefined) warnOfOtherMeaning(target, listSeen(student, context), WHERE, context.warn);
  const fail = (problem: string): never => {
    throw new ArgumentError(problem);
  };
  if (assignment === undefined && row.points !== '') fail('points need an assignment, such as #plan.');
  if (assignment !== undefined && (row.extension !== '' || row['days late'] !== ''))
    fail('an extension and days late apply to a whole notebook. Give them a row without an assignment.');
  const points = parseAmount(row.points, POINTS_UNIT);
  if (Number.isNaN(points) || (points ?? 0) > of)
    fail(
      `points must be a number from 0 to ${of} for assignment ${assignment}, but are ${formatValue(row.points)}.`,
    );
  const daysLate = parseAmount(row['days late'], DAYS_UNIT);
  if (daysLate !== undefined && !Number.isInteger(daysLate))
    fail(`days late must be a whole number of at least 0, but is ${formatValue(row['days late'])}.`);
  const days = parseAmount(row.extension, DAYS_UNIT);
  if ((days ?? 0) > MAX_EXTENSION_DAYS)
    fail(
      `an extension of ${days} days is too long. If a spreadsheet changed a date into this number, format the column as text.`,
    );
  const extension = Number.isNaN(days)
    ? parseDeadline(row.extension, 'the extension, unless a number of days,', context)
    : days;
  if (handout === undefined && (extension instanceof Date || daysLate !== undefined))
    fail('a new deadline and days late need a notebook.');
  const answerId = row['answer id'];
  if (answerId !== '' && !isAnswerId(answerId))
    fail(
      `${formatValue(answerId)} is not an answer id. Leave the cell empty to mark the answer in the latest results.`,
    );
  return {
    student,
    notebook: handout?.name,
    id,
    points,
    extension,
    daysLate,
    comment: unescapeFormula(row.comment) || undefined,
    answerId: answerId === '' ? undefined : answerId.split(' '),
    spelling,
  };
}

const MAX_EXTENSION_DAYS = 1_000;
const WHERE = 'in the overrides';

const listFiles = (name: string | undefined, students: OverridesContext['students']): Submission[] =>
  students.flatMap((student) =>
    student.uploads.flatMap(({ group, files }) =>
      student.name === name || (group && group === name) ? files : [],
    ),
  );

/** Lists the assignments of the notebooks in use, with the numbers that they have for a student or group. */
function listSeen(name: string, { students, handouts }: OverridesContext): Numbered[] {
  const files = listFiles(name, students);
  return handouts.flatMap((handout) => [
    ...numberAssignments(handout, files),
    ...files.flatMap((file) => numberAssignments(handout, file.handouts.includes(handout) ? [file] : files)),
  ]);
}

/** Finds a student or group by the name in the results, or else by address, folder or another spelling. */
export function findStudent(text: string, students: readonly Student[]): string {
  const listNames = ({ name, entry, uploads }: Student): string[] =>
    [
      name,
      entry?.name,
      entry?.email,
      entry?.login,
      ...(entry?.identifiers ?? []),
      ...uploads.flatMap(({ origin }) => [origin.name, origin.label]),
    ].filter((one) => one !== undefined);
  // The results escape names that look like formulas.
  const wanted = unescapeFormula(text).normalize('NFC');
  const groups = new Set(students.flatMap(({ uploads }) => uploads.flatMap(({ group }) => group ?? [])));
  const [group, another] = groups.has(wanted)
    ? [wanted]
    : [...groups].filter((name) =>
        [name, spellMoodleGroup(name)].map(compactName).includes(compactName(wanted)),
      );
  if (group !== undefined && another === undefined && !students.some(({ name }) => name === wanted))
    return group;
  const tests: ((student: Student) => boolean)[] = [
    ({ name }) => name === wanted,
    ({ formerNames = [] }) => formerNames.includes(wanted),
    (student) => listNames(student).some((name) => normalizeName(name) === normalizeName(wanted)),
    (student) => listNames(student).some((name) => isSimilarName(name, wanted)),
    // The upload with this name may have been removed since.
    ({ entry }) => entry !== undefined && wanted !== '' && entry.aliases.has(normalizeName(wanted)),
  ];
  for (const test of tests) {
    const names = students.filter(test).map(({ name }) => name);
    if (names.length === 1) return names[0] as string;
    if (names.length > 1)
      throw new ArgumentError(
        `${formatValue(text)} matches several students. Write one of: ${names.join('; ')}.`,
      );
  }
  throw new ArgumentError(
    `there is no student ${formatValue(text)}. Use a name from the results, or add the student to the roster.`,
  );
}

/** Finds the assignment that a row names. A number keeps the meaning with which an earlier run has accepted the row. */
function resolveId(
  assignment: string,
  row: Record<Column, string>,
  named: readonly Handout[],
  { students, course, record }: OverridesContext,
): string {
  const meanings = listMeanings(assignment);
  const first = findId(assignment, course);
  if (first === assignment || meanings.length < 2) return first;
  const spelling = formatRowKey(readTarget(row));
  const settled = meanings.find((id) => record.hasBound(id, spelling, row['answer id']));
  if (settled !== undefined) return settled;
  const student = collectProblem([], () => findStudent(row.student, students));
  const seen = named.flatMap((handout) =>
    numberAssignments(handout, listFiles(student, students)).filter(
      ({ id }) => !handout.optional?.includes(id),
    ),
  );
  return resolveAssignmentName(assignment, seen, course, WHERE);
}

function findTarget(
  row: Record<Column, string>,
  context: OverridesContext,
): { readonly handout: Handout | undefined; readonly target: Assignment | undefined } {
  const { handouts, course } = context;
  const { notebook } = row;
  const wanted = findNotebookName(
    notebook,
    handouts.map(({ name }) => name),
  );
  const named = handouts.filter(({ name }) => notebook === '' || name === wanted);
  if (named.length === 0) {
    throw new ArgumentError(
      `there is no notebook ${formatValue(row.notebook)}. The notebooks are ${formatList(handouts.map(({ name }) => name))}.`,
    );
  }
  if (row.assignment === '') return { handout: notebook === '' ? undefined : named[0], target: undefined };
  const assignment = row.assignment.replace(/^(assignment|#|')\s*/i, '').replace(',', '.');
  const id = resolveId(assignment, row, named, context);
  const target = { id, assignment };
  const having = handouts.filter((one) => hasAssignment(one, id));
  const isNumbered = ({ assignments }: Handout): boolean =>
    assignments.some((one) => one.id === id && one.assignment === assignment);
  const findIn = (one: Handout): Assignment | undefined =>
    one.assignments.find((other) => other.id === id) ?? findRetired(one, id, handouts, course);
  // A row may name the notebook from which its assignment has since moved, or has been retired.
  const [handout, another] =
    [
      having.filter((one) => named.includes(one) && isNumbered(one) && hasMoved(one.name, id)),
      having.filter((one) => named.includes(one)),
      listHomes(id).length > 1 ? having : [],
      named.filter((one) => findIn(one) && (notebook !== '' || listHomes(id).includes(one.name))).slice(-1),
    ].find((some) => some.length > 0) ?? [];
  if (handout === undefined) {
    throw new ArgumentError(
      `${notebook === '' ? 'no notebook has an' : `${row.notebook} has no`} assignment ${formatValue(row.assignment)}. If a spreadsheet changed the number, write it after a #.`,
    );
  }
  if (another !== undefined && !(hasMoved(handout.name, id) && hasMoved(another.name, id)))
    throw new ArgumentError(
      `assignment ${assignment} is in both ${handout.name} and ${another.name}. Name the notebook.`,
    );
  if (hasAssignment(handout, `${assignment}0`) && /^\d+[.,]\d+$/.test(row.assignment)) {
    throw new ArgumentError(
      `a spreadsheet may have changed ${assignment}0 into ${assignment}. Write #${assignment} or #${assignment}0.`,
    );
  }
  return { handout, target: { ...target, of: findIn(handout)?.of ?? 0 } };
}
