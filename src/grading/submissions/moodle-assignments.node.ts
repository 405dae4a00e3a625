/* Connects Moodle's grading worksheets with the submissions. A worksheet does not name its assignment. */
import { groupBy } from '../../util/algorithms/collections.js';
import type { Worksheet, WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import { spellMoodleGroup } from '../downloads/platform-names.js';
import type { Student, Upload } from '../roster/identify-students.node.js';
import type { Warn } from '../text/read-text.node.js';
import { compactName } from '../text/student-names.js';
import type { Submission } from './find-submissions.node.js';

/** A worksheet, with the students and notebooks that it is about. */
export interface MoodleAssignment {
  readonly worksheet: Worksheet;
  /** The zone of the worksheet's times, from `course.json`. */
  readonly timeZone: string | undefined;
  readonly participants: readonly Participant[];
  /** The notebooks that were handed in to it. */
  readonly notebooks: readonly string[];
  /** The same without those that only a few students added, such as last week's. */
  readonly mainNotebooks: readonly string[];
}

export interface Participant {
  readonly row: WorksheetRow;
  readonly student: Student<Submission>;
  /** What the student, or the student's group, handed in to this assignment. */
  readonly uploads: readonly Upload<Submission>[];
}

/** A student's row in a worksheet. */
export type Listing = Participant & { readonly assignment: MoodleAssignment };

export function linkWorksheet(
  worksheet: Worksheet,
  students: readonly Student<Submission>[],
  timeZone: string | undefined,
  warn: Warn,
): MoodleAssignment {
  const participants = worksheet.rows.flatMap((row): Participant[] => {
    const student = students.find(({ entry }) => entry?.moodleIds.includes(row.id));
    if (student === undefined) return [];
    const cells = [...row.cells, spellMoodleGroup(row.group ?? '')].map(compactName);
    const uploads = student.uploads.filter(
      ({ origin, group }) =>
        origin.platform === 'Moodle' &&
        (group === undefined
          ? origin.id === row.id
          : [group, origin.name].some((name) => cells.includes(compactName(name)))),
    );
    return [{ row, student, uploads }];
  });
  const drafts = participants.filter(({ row, uploads }) => row.isDraft && uploads.length > 0);
  if (drafts.length > 0) {
    warn(
      `These students have only a draft in Moodle, which is graded like a submission: ${drafts.map(({ student }) => student.name).join('; ')}.`,
    );
  }
  const counts = groupBy(
    participants.flatMap(({ uploads }) => [...new Set(uploads.flatMap(({ notebooks }) => notebooks))]),
    (notebook) => notebook,
  );
  const most = Math.max(...[...counts.values()].map(({ length }) => length));
  return {
    worksheet,
    timeZone,
    participants,
    notebooks: [...counts.keys()],
    mainNotebooks: [...counts].filter(([, { length }]) => 2 * length > most).map(([notebook]) => notebook),
  };
}
