/**
 * The stage of `gradeClass` that accounts for every file and student, so that the teacher can tell a real 0 from a mistake. It
 * changes no grade.
 *
 * If Ada has handed in only `04.pdf`, that file is reported as `not graded`, with the reason, and a warning names her among the
 * students without a notebook that could be graded.
 */
import { formatAssignment } from '../../assignments/editions/editions.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import {
  compareNames,
  type FileReport,
  type Gradebook,
  type GradebookRow,
  listSources,
  sumFinal,
  sumPossible,
} from '../gradebook/gradebook.js';
import { warnOfOtherPossiblePoints } from '../gradebook/possible-points.js';
import { describeUnplacedCells } from '../marking/unplaced-work.node.js';
import { findLocalZone } from '../settings/course-settings.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { findRetired } from '../submissions/workbook-editions.js';
import type { Warn } from '../text/read-text.node.js';
import { listClassRemedies } from './class-remedies.js';
import { findHandout } from './merge-grades.node.js';
import { type ClassInputs, listKept } from './read-class.node.js';
import { warnOfKeptAssignments } from './retired-assignments.js';
import { type ClassAnswers, isWanted } from './run-answers.node.js';
import { warnOfWorkNotDue } from './withhold-zeros.node.js';

export function reportClass(
  inputs: ClassInputs,
  answers: ClassAnswers,
  grades: readonly GradebookRow[],
  warn: Warn,
): Pick<Gradebook, 'files' | 'handouts' | 'recalled' | 'remedies'> {
  const { survey, overrides } = inputs;
  const { deadlines, onTime } = survey.settings;
  warnOfWorkNotDue(grades, deadlines, warn);
  warnOfKeptAssignments(grades, survey.handouts, warn);
  const files = reportFiles(inputs, answers, warn);
  const due = survey.handouts
    .filter(({ name }) => grades.some((one) => one.notebook === name && one.assignment !== '' && !one.notDue))
    .sort((a, b) => compareNames(a.name, b.name));
  const gone = new Set(survey.files.flatMap(({ path, recorded }) => (recorded ? path : [])));
  warnOfOtherPossiblePoints(grades, due, gone, warn);
  warnOfGaps(answers.students, overrides, deadlines, warn);
  for (const name of survey.selection ?? [])
    if (!grades.some(({ notebook }) => notebook === name))
      warn(`Nobody handed in ${name}, so it has no grades.`);
  return {
    files,
    handouts: due,
    recalled: listRecalled(grades, gone),
    remedies: listClassRemedies(grades, { onTime, localZone: findLocalZone() }),
  };
}

function listRecalled(grades: readonly GradebookRow[], gone: ReadonlySet<string>): string[] {
  const sheets = groupBy(grades, ({ student, notebook }) => `${student}, ${notebook}`);
  return [...sheets].flatMap(([title, own]) => {
    const paths = [...new Set(own.flatMap(listSources))].filter((path) => gone.has(path));
    return paths.length === 0
      ? []
      : `${title}: ${sumFinal(own) ?? 'open'} of ${sumPossible(own)}, from ${formatList(paths)}.`;
  });
}

function reportFiles(inputs: ClassInputs, { results }: ClassAnswers, warn: Warn): FileReport[] {
  const { files, students, handouts } = inputs.survey;
  const owners = new Map(
    students.flatMap(({ name, uploads }) =>
      uploads.flatMap(({ files, group }) => files.map((file) => [file, group ?? name] as const)),
    ),
  );
  const judge = (file: Submission): [FileReport['status'], string] => {
    if (file.kind === 'timestamp')
      return [
        'ignored',
        file.origin?.platform
          ? "It is part of the student's upload, so it is no evidence of the time."
          : 'It is a submission time.',
      ];
    if (file.kind === 'clutter') return ['ignored', file.problem ?? ''];
    if (!isWanted(file, inputs)) return ['ignored', 'Its notebook was not chosen for grading.'];
    const result = file.problem ?? results.get(file);
    if (typeof result === 'string') return ['not graded', result];
    if ((result ?? file.assignments).length === 0) return ['not graded', 'It has no assignment.'];
    if (result === undefined)
      return ['not graded', "Its name does not say whose it is. Move it into its student's folder."];
    const unlisted = result.filter(({ id }) => findHandout(file, id, handouts) === undefined);
    const authors =
      unlisted.length === 0
        ? []
        : students.filter(({ uploads }) => uploads.some((one) => one.files.includes(file)));
    const kept = authors.flatMap((author) => listKept(author, inputs));
    const foreign = unlisted.filter(({ id }) => !kept.some((one) => one.id === id));
    const names = foreign.map((one) =>
      formatAssignment(file.assignments.find(({ id }) => id === one.id) ?? one),
    );
    const reason = `It has assignments that are in no handout of the course: ${formatList(names)}.`;
    if (result.every((one) => foreign.includes(one) || one.verdict === 'missing'))
      return ['not graded', reason];
    // A sheet leaves out the practice exercises, which the student's whole notebook has.
    const lost = foreign.filter(({ of, verdict }) => of > 0 && verdict !== 'not started');
    const retired = lost.filter(({ id }) =>
      file.handouts.some((one) => findRetired(one, id, handouts, inputs.course.checks)),
    );
    const remedy =
      retired.length === 0
        ? ''
        : ` To count ${formatList(retired.map(({ id }) => `#${id}`))} for this student, enter the points in the overrides.`;
    if (lost.length > 0) warn(`${file.path} is graded in part. ${reason}${remedy}`);
    if (file.recorded)
      return ['graded', 'It is no longer among the submissions, so its recorded grades count.'];
    return ['graded', describeUnplacedCells(result[0]?.review?.unplacedCells ?? [])];
  };
  return files.map((file) => {
    const [status, reason] = judge(file);
    return {
      path: file.path,
      student: owners.get(file) ?? '',
      notebook: file.handouts[0]?.name ?? '',
      status,
      reason,
    };
  });
}

/** Warns of students whose zeros may be a mistake, and of overrides without effect. */
function warnOfGaps(
  students: ClassAnswers['students'],
  overrides: readonly Override[],
  deadlines: Deadlines | null,
  warn: Warn,
): void {
  const list = (text: string, some: readonly { readonly name: string }[]): void => {
    if (some.length > 0) warn(`${text}: ${some.map(({ name }) => name).join('; ')}.`);
  };
  const absent = students.filter(({ uploads }) => uploads.length === 0);
  const present = students.filter(({ uploads }) => uploads.length > 0);
  list(
    'These students on the roster handed in nothing',
    absent.filter((one) => !one.mayHaveSubmitted),
  );
  list(
    'These students on the roster have no submission and no total, since one that could not be matched may be theirs',
    absent.filter((one) => one.mayHaveSubmitted),
  );
  if (present.some((one) => one.mayHaveSubmitted))
    warn(
      'Until every submission matches the roster, a notebook that a student seems not to have handed in has no total.',
    );
  list(
    'These students handed in no notebook that could be graded',
    present.filter(
      ({ uploads }) =>
        !uploads.some(({ files }) =>
          files.some(({ kind, handouts }) => kind === 'notebook' && handouts.length > 0),
        ),
    ),
  );
  for (const { student, notebook, extension, daysLate } of overrides) {
    const hasDeadline = notebook === undefined ? deadlines !== null : deadlines?.due.has(notebook);
    if (!hasDeadline && (extension ?? daysLate) !== undefined)
      warn(
        `The overrides change a deadline of ${student}, but course.json has no deadline for ${notebook ?? 'any notebook'}.`,
      );
  }
}
