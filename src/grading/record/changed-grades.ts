/** A grade that was final may have been returned, so it never changes unannounced. */

import { formatAssignment, upgradeId } from '../../assignments/editions/editions.js';
import { toRecord, tryParseJson } from '../../jupyter/parse-ipynb.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { splitCsv } from '../../util/text/split-csv.js';
import {
  findEnding,
  findFinalPoints,
  formatAnswerKey,
  type GradebookRow,
  type GradeChange,
  type RecordedTotal,
  roundPoints,
  sumPossible,
} from '../gradebook/gradebook.js';
import { WRITTEN } from '../gradebook/review.js';
import { collectProblem, type Warn } from '../text/read-text.node.js';

/** A grade as it was when it was last final. */
export interface RecordedGrade extends Pick<GradebookRow, 'student' | 'notebook' | 'id' | 'assignment'> {
  /** Null if it has never been final. */
  readonly points: number | null;
  /** Unknown for a grade that was read from the results. */
  readonly basis?: Basis | undefined;
  /** Set if the grade was read from the results, and a check had rejected the answer. */
  readonly wasWrong?: true;
  /** Set once its absence from the results has been announced. */
  readonly isGone?: true;
  /** Set while it is open because the teacher has asked for a new version's grades, or because of a doubtful upload. */
  readonly isReopened?: true;
}

/** What the points depend on. */
export interface Basis {
  readonly file: string | undefined;
  readonly answer: string;
  readonly mark: number | undefined;
  readonly of: number;
  readonly late: number;
  /** The percentage of the points that the late penalty leaves. */
  readonly share: number;
  /** The fingerprint of the deadline, the penalty, the submission's time and any doubtful uploads. Releases up to 1.12.0 recorded none. */
  readonly timing?: string;
  /** The fingerprints of the student's code that the answer uses. Releases up to 2.0.0 recorded none of the fields from here on. */
  readonly dependencies?: readonly string[];
  /** The fingerprint of the student's files that may hold the answer. */
  readonly files?: string;
  /** The fingerprint of the teacher's points, choice of version and days late. */
  readonly decisions?: string;
  /** The fingerprint of the course's own check and `ownCases`. */
  readonly course?: string;
  /** The course's time zone, or ''. */
  readonly zone?: string;
  /** The time of the student's last upload, if the run had Moodle's worksheet. */
  readonly lastUpload?: string | undefined;
}

export interface ComparisonOptions {
  readonly findBasis: (grade: GradebookRow) => Basis;
  /** Whether the teacher has asked for this version's grades. */
  readonly regrade: boolean;
  /** Receives each change of a notebook's possible points. */
  readonly warn: Warn;
}

/** Files the grades of earlier runs under the keys of their answers. */
export function indexGrades(earlier: readonly RecordedGrade[]): Map<string, RecordedGrade> {
  // Earlier releases recorded a moved answer under both its notebooks. The entry that is not gone counts.
  const sorted = earlier.toSorted((a, b) => Number(!a.isGone) - Number(!b.isGone));
  return new Map(sorted.map((one) => [formatAnswerKey(one), one]));
}

/** Lists each student's last final total of each notebook. */
export function listFinalTotals(
  earlier: readonly RecordedGrade[],
  grades: readonly GradebookRow[],
): RecordedTotal[] {
  const present = [...indexGrades(earlier).values()].filter(({ isGone }) => !isGone);
  const possible = new Map(grades.map((grade) => [formatAnswerKey(grade), grade.of]));
  return [...groupBy(present, formatSheetKey).values()].flatMap((own) => {
    const [{ student, notebook }] = own as [RecordedGrade];
    if (own.some(({ points }) => points === null)) return [];
    const points = roundPoints(own.reduce((sum, one) => sum + (one.points ?? 0), 0));
    const of = sumPossible(
      own.map((one) => ({ of: one.basis?.of ?? possible.get(formatAnswerKey(one)) ?? 0 })),
    );
    return { student, notebook, points, of };
  });
}

/** Lists the changes since earlier runs, and the grades to record. Those of other notebooks are kept. */
export function compareGrades(
  earlier: readonly RecordedGrade[],
  all: readonly GradebookRow[],
  options: ComparisonOptions,
): { readonly changes: GradeChange[]; readonly recorded: RecordedGrade[] } {
  const grades = all.filter(({ id }) => id !== '');
  const recorded = indexGrades(earlier);
  warnOfPossiblePoints([...recorded.values()], grades, options.warn);
  const sheets = groupBy([...recorded.values()], formatSheetKey);
  const changes: GradeChange[] = [];
  const notebooks = new Set(grades.map(({ notebook }) => notebook));
  for (const grade of grades) {
    const { student, notebook, id, assignment } = grade;
    const target = { student, notebook, id, assignment };
    const basis = options.findBasis(grade);
    const old = recorded.get(formatAnswerKey(grade));
    const after = findFinalPoints(grade) ?? 'open';
    if (old === undefined) {
      const hadTotal = sheets
        .get(formatSheetKey(grade))
        ?.every(({ points, isGone }) => points !== null || isGone);
      if (hadTotal && after !== 0)
        changes.push({
          ...target,
          before: 'no grade',
          after,
          cause: 'The assignment is new in this notebook.',
        });
    } else if (old.points !== null && old.points !== after) {
      const cause = after === 'open' ? explainOpen(grade) : explainChange(old.basis, basis, grade);
      const move =
        old.notebook === notebook
          ? ''
          : ` The answer has moved here from ${old.notebook}, whose deadline, extension and days late no longer apply to it.`;
      changes.push({ ...target, before: old.points, after, cause: cause + move });
    } else if (old.points && old.notebook !== notebook && !(old.basis && notebooks.has(old.notebook))) {
      // The warning about the possible points does not cover the notebook that the answer has left.
      const cause = `The answer has moved here from ${old.notebook}, whose total no longer includes it.`;
      changes.push({ ...target, before: old.points, after, cause });
    }
    // An open grade keeps its last final points, and is announced in every run, since the platform still shows them.
    const isReopened = old?.points != null && (old.isReopened || options.regrade || grade.unmatched);
    const kept = {
      ...(isReopened && { isReopened }),
      points: old?.points ?? null,
      basis: old === undefined || old.points === null ? basis : old.basis,
    };
    recorded.set(formatAnswerKey(grade), {
      ...target,
      ...(after === 'open' ? kept : { points: after, basis }),
    });
  }

  const present = new Set(grades.map(formatAnswerKey));
  const students = new Set(grades.map(({ student }) => student));
  for (const [key, old] of recorded) {
    const { points, basis, isGone, isReopened: _, wasWrong: __, ...target } = old;
    if (present.has(key) || !notebooks.has(old.notebook) || isGone) continue;
    if (points === null) {
      recorded.set(key, { ...old, isGone: true });
      continue;
    }
    // A practice exercise was never part of a grade.
    if (basis?.of === 0 && points === 0) continue;
    const cause = students.has(old.student)
      ? 'The assignment no longer counts in this notebook.'
      : 'No student in the results has this name now.';
    changes.push({ ...target, before: points, after: 'no grade', cause });
    recorded.set(key, { ...old, isGone: true });
  }
  return { changes, recorded: [...recorded.values()] };
}

/** Names the notebooks whose assignments or possible points have changed for a student. A platform's maximum may have to follow. */
function warnOfPossiblePoints(
  earlier: readonly RecordedGrade[],
  grades: readonly GradebookRow[],
  warn: Warn,
): void {
  const sheets = groupBy(grades, formatSheetKey);
  const notebooks = new Set(grades.map(({ notebook }) => notebook));
  const students = new Set(grades.map(({ student }) => student));
  const sum = (points: ReadonlyMap<string, number>): number =>
    roundPoints([...points.values()].reduce((total, of) => total + of, 0));
  const changed = [
    ...groupBy(
      earlier.filter(({ isGone }) => !isGone),
      formatSheetKey,
    ),
  ].flatMap(([key, old]) => {
    const [{ student, notebook }] = old as [RecordedGrade];
    if (!students.has(student) || !notebooks.has(notebook) || old.some(({ basis }) => !basis)) return [];
    const before = new Map(old.map(({ id, basis }) => [id, basis?.of ?? 0]));
    const after = new Map((sheets.get(key) ?? []).map(({ id, of }) => [id, of]));
    const differences = [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((id) => {
      const [was, is] = [before.get(id) ?? 0, after.get(id) ?? 0];
      return was === is ? [] : `'${id}' from ${was} to ${is}`;
    });
    const change = `The possible points of ${notebook} were ${sum(before)} and are now ${sum(after)} (${differences.join(', ')})`;
    return differences.length === 0 ? [] : { student, change };
  });
  for (const [change, same] of groupBy(changed, (one) => one.change))
    warn(`${change} for ${same.map(({ student }) => student).join('; ')}.`);
}

const formatSheetKey = ({ student, notebook }: Pick<GradebookRow, 'student' | 'notebook'>): string =>
  JSON.stringify([student, notebook]);

export function explainOpen(grade: GradebookRow): string {
  const ending = findEnding(grade);
  if (ending.kind === 'not due') return 'It is not due yet.';
  if (grade.message === WRITTEN) return 'The written answer has no mark.';
  return ending.kind === 'late unknown' ? ending.reason : grade.message;
}

function explainChange(old: Basis | undefined, now: Basis, { verdict }: GradebookRow): string {
  if (old === undefined)
    return `The earlier results do not record the cause. The verdict is now '${verdict}'.`;
  const causes = [
    old.answer !== now.answer && explainOtherAnswer(old.file, now.file),
    old.mark !== now.mark && `Your mark went from ${old.mark ?? 'none'} to ${now.mark ?? 'none'}.`,
    old.of !== now.of && `The possible points went from ${old.of} to ${now.of}.`,
    old.share !== now.share &&
      (old.late === now.late
        ? 'The late penalty has changed.'
        : `The days late went from ${old.late} to ${now.late}.`),
  ].filter(Boolean);
  const isSameContext = old.files === now.files && old.course === now.course;
  return (
    causes.join(' ') ||
    `The answer is the same, but ${isSameContext ? 'it was graded again' : 'its check or the code around it has changed'}. The verdict is now '${verdict}'.`
  );
}

function explainOtherAnswer(oldFile: string | undefined, file: string | undefined): string {
  if (oldFile === undefined || oldFile === file) return 'The submitted answer has changed.';
  return file === undefined
    ? `The answer that was in ${oldFile} is not in this student's files now.`
    : `The answer in ${file} counts instead of that in ${oldFile}.`;
}

/** Reads the grades that an earlier run wrote as CSV or JSON. Any other text has none. */
export function parseEarlierGrades(text: string): RecordedGrade[] {
  const json = tryParseJson(text);
  // CSV has an apostrophe before a name that a spreadsheet would take for a formula.
  const readName = (value: unknown): string => String(value ?? '').replace(/^'(?=[=+\-@])/, '');
  return (Array.isArray(json) ? json : parseRecords(text)).map(toRecord).flatMap((row) => {
    const [student, notebook, assignment] = [row.student, row.notebook, row.assignment].map(readName);
    if (!student || !notebook || !assignment) return [];
    const id = readName(row.id) || upgradeId(assignment);
    const points = Number.parseFloat(String(row.points));
    const wasWrong = ['wrong', 'known mistake', 'wrong shape', 'stopped'].includes(String(row.verdict));
    return {
      student,
      notebook,
      id,
      assignment,
      points: Number.isNaN(points) ? null : points,
      ...(wasWrong && { wasWrong }),
    };
  });
}

function parseRecords(text: string): unknown[] {
  const rows = collectProblem([], () => splitCsv('the results', text, ',', { keepSpaces: true })) ?? [];
  const titles = rows[0]?.cells ?? [];
  return rows.slice(1).map(({ cells }) => Object.fromEntries(titles.map((title, i) => [title, cells[i]])));
}

export const formatChange = (change: GradeChange): string =>
  `${change.student}, ${change.notebook}, ${formatAssignment(change)}: was ${change.before}, now ${change.after}. ${change.cause}`;

export const formatKept = (change: GradeChange): string =>
  `${change.student}, ${change.notebook}, ${formatAssignment(change)}: stays ${change.before}, would be ${change.after}. ${change.cause}`;

export const HOW_TO_FORGET =
  'To remove one that was recorded by mistake, add --forget with the name, and --notebook.';

export const HOW_TO_REGRADE = 'To adopt the new results, repeat the command with --regrade.';

export const STILL_SHOWN =
  'If you have returned them, the platform shows the old points until you import new ones.';
