/** The causes of open grades that one setting removes for the whole class. */
import { formatQuantity } from '../../figures/core/format-text.js';
import { distinct } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { type CourseGrade, NO_TIME, NO_ZONE } from '../gradebook/gradebook.js';

export interface RemedyOptions {
  /** The notebooks that `onTime` lists already. */
  readonly onTime: readonly string[];
  /** The zone to suggest. */
  readonly localZone: string | undefined;
}

/** Describes each such cause once, with the line to put into `course.json`. */
export function listClassRemedies(
  grades: readonly CourseGrade[],
  { onTime, localZone }: RemedyOptions,
): string[] {
  const describe = (cause: string, explain: (notebooks: readonly string[]) => string): string[] => {
    const open = grades.filter(({ lateUnknown }) => lateUnknown === cause);
    if (open.length === 0) return [];
    const notebooks = distinct(open.map(({ notebook }) => notebook));
    const whose = formatStudents(open);
    return [`The grades of ${whose} for ${formatList(notebooks)} are open. ${cause} ${explain(notebooks)}`];
  };
  return [
    ...describe(
      NO_ZONE,
      () =>
        `Add your course's zone to course.json, and grade again${localZone ? ". This computer's is" : ', as in'}: "timeZone": "${localZone ?? 'Europe/Berlin'}"`,
    ),
    ...describe(
      NO_TIME,
      (notebooks) =>
        `If the work is from Moodle, add the assignment's grading worksheet with --students. Otherwise, enter the days late of any late student in the overrides, and count the rest as on time with this setting in course.json: "onTime": ${JSON.stringify(distinct([...onTime, ...notebooks]))}`,
    ),
  ];
}

const MAX_NAMED = 10;

/** Names the students of these grades, or counts them if they are many. */
export function formatStudents(grades: readonly CourseGrade[]): string {
  const names = distinct(grades.map(({ student }) => student));
  return names.length <= MAX_NAMED ? formatList(names) : formatQuantity(names.length, 'student');
}
