import { csvFormatRows } from 'd3-dsv';
import { getLastingName, isReused } from '../../assignments/editions/editions.js';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { escapeFormula } from '../settings/override-rows.js';
import {
  type CourseGrade,
  findFinalPoints,
  findPossible,
  type Gradebook,
  isFinal,
  isPending,
  roundPoints,
  sumFinal,
  sumPossible,
  toCourseGrade,
} from './gradebook.js';

type Results = Pick<Gradebook, 'grades' | 'students' | 'handouts'>;

/** Formats one row per student and assignment. Points that are not final are empty. */
export function formatGradesCsv(grades: readonly CourseGrade[]): string {
  const hasDeadlines = grades.some(({ late, lateUnknown }) => (late ?? lateUnknown) !== undefined);
  const hasComments = grades.some(({ comment }) => comment !== undefined);
  const needsIds = grades.some(isReused);
  const addOptional = (late: string | number, comment: string, id: string) => [
    ...(hasDeadlines ? [late] : []),
    ...(hasComments ? [comment] : []),
    ...(needsIds ? [id] : []),
  ];
  return formatRows([
    [
      'student',
      'notebook',
      'assignment',
      'points',
      'possible',
      'verdict',
      'mistake',
      ...addOptional('days late', 'comment', 'id'),
    ],
    ...grades.map((grade) => [
      ...[grade.student, grade.notebook, grade.assignment].map(escapeFormula),
      ...[findFinalPoints(grade) ?? '', grade.of, grade.verdict],
      grade.verdict === 'right'
        ? ''
        : escapeFormula(`${grade.notDue ? 'This is not due yet. ' : ''}${grade.message}`),
      ...addOptional(
        grade.lateUnknown ? 'unknown' : (grade.late ?? ''),
        escapeFormula(grade.comment ?? ''),
        grade.id,
      ),
    ]),
  ]);
}

/** The same as JSON, where points that are not final are null. */
export function formatGradesJson(grades: readonly CourseGrade[]): string {
  const rows = grades.map((grade) => {
    const { html: _, answer: __, mistake: ___, ...row } = toCourseGrade(grade);
    return { ...row, points: findFinalPoints(grade) ?? null };
  });
  return `${JSON.stringify(rows, null, 2)}\n`;
}

const needsOverride = (grade: CourseGrade): boolean => isPending(grade) && !grade.unmatched;

/** Moodle reads this as "no grade", also in a new grade item, where it does not accept an empty cell as such. */
const MOODLE_NO_GRADE = '-';

/**
 * Formats one row per student and one column per notebook. If the roster has email addresses, they get a column, by which
 * Moodle's import identifies students.
 */
export function formatTotalsCsv({ grades, students, handouts }: Results): string {
  const hasAddresses = students.some(({ entry }) => entry?.email);
  const hasPending = grades.some(needsOverride);
  const byStudent = groupBy(grades, ({ student }) => student);
  const rows = students.map((student) => {
    const own = byStudent.get(student.name) ?? [];
    const columns = handouts.map(({ name }) => selectNotebook(own, name));
    const sums = [...columns.map(sumColumn), columns.length === 0 ? null : sumColumn(columns.flat())];
    const awaited = own.filter(needsOverride).map((grade) => `#${getLastingName(grade)}`);
    return [
      escapeFormula(student.name),
      ...(hasAddresses ? [escapeLogin(student.entry?.email ?? '')] : []),
      ...sums.map((sum) => sum ?? MOODLE_NO_GRADE),
      ...(hasPending ? [awaited.join(' ')] : []),
    ];
  });
  const header = [
    'student',
    ...(hasAddresses ? ['email'] : []),
    ...handouts.map(({ name }) => escapeFormula(name)),
    'total',
  ];
  return formatRows([[...header, ...(hasPending ? ['awaiting the teacher'] : [])], ...rows]);
}

/**
 * Formats the totals for Canvas. It requires these five columns in this order, identifies students by id or else by
 * login, and creates an assignment for each new column, with the maximum points from the second row.
 * A column has one maximum, so a total with other possible points is scaled to it.
 * An empty cell would erase a grade, so a student with an open total has no row.
 */
export function formatCanvasCsv({ grades, students, handouts }: Results): string {
  const byStudent = groupBy(grades, ({ student }) => student);
  const open = listOpenTotals({ grades, handouts });
  const columns = handouts.map(({ name }) => ({ name, maximum: findPossible(grades, name) }));
  return formatRows([
    [
      'Student',
      'ID',
      'SIS User ID',
      'SIS Login ID',
      'Section',
      ...handouts.map(({ name }) => escapeFormula(name)),
    ],
    ['Points Possible', '', '', '', '', ...columns.map(({ maximum }) => maximum)],
    ...students
      .filter(({ name }) => !open.includes(name))
      .map((student) => {
        const { name, entry, uploads } = student;
        const id =
          entry?.canvasId ??
          uploads.find(({ origin }) => origin.platform === 'Canvas' && /^\d+$/.test(origin.id ?? ''))?.origin
            .id;
        // Without logins on the roster, the teacher names the folders after them.
        const known =
          id === undefined
            ? ['', '', escapeLogin(entry?.login ?? (entry && student.formerNames?.[0]) ?? name)]
            : [escapeLogin(id), '', ''];
        const own = byStudent.get(name) ?? [];
        return [
          escapeFormula(name),
          ...known,
          '',
          ...columns.map((one) => scaleColumn(selectNotebook(own, one.name), one.maximum)),
        ];
      }),
  ]);
}

/** Lists the students who lack a final total for one of the notebooks. */
export const listOpenTotals = ({ grades, handouts }: Omit<Results, 'students'>): string[] =>
  distinct(
    grades
      .filter((grade) => !isFinal(grade) && handouts.some(({ name }) => name === grade.notebook))
      .map(({ student }) => student),
  );

/** Formats what became of each file. */
export const formatFilesCsv = ({ files }: Gradebook): string =>
  formatRows([
    ['file', 'student', 'notebook', 'status', 'reason'],
    ...files.map(({ path, student, notebook, status, reason }) =>
      [path, student, notebook, status, reason].map(escapeFormula),
    ),
  ]);

/** Takes arrays, because objects would sort notebooks with numeric names before the other columns. */
export const formatRows = (rows: readonly (readonly (string | number)[])[]): string =>
  `${csvFormatRows(rows.map((row) => row.map(String)))}\n`;

const selectNotebook = (grades: readonly CourseGrade[], notebook: string): CourseGrade[] =>
  grades.filter((grade) => grade.notebook === notebook);

/** A notebook whose assignments are all optional has no grades for a student who did not hand it in. */
export const sumColumn = (grades: readonly CourseGrade[]): number | null =>
  grades.length === 0 ? 0 : sumFinal(grades);

function scaleColumn(grades: readonly CourseGrade[], maximum: number): number | '' {
  const [points, possible] = [sumColumn(grades), sumPossible(grades)];
  if (points === null) return '';
  return possible === 0 ? points : roundPoints((points * maximum) / possible);
}

/** Keeps logins such as `+49123` and `@ada`, which platforms match exactly. A spreadsheet computes nothing from them. */
const escapeLogin = (login: string): string =>
  /^[+\-@][\p{L}\p{N}._@]*$/u.test(login) ? login : escapeFormula(login);
