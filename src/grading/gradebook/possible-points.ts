/* Students may have different possible points for a notebook: from the record of a removed file, or from another edition. */
import { groupBy } from '../../util/algorithms/collections.js';
import type { Handout } from '../submissions/handouts.node.js';
import type { Warn } from '../text/read-text.node.js';
import { type CourseGrade, findPossible, listPossible, sumPossible } from './gradebook.js';

/**
 * Names the students whose possible points differ from the course's or from their classmates'.
 *
 * @param gone the paths of the recorded files that are no longer among the submissions
 */
export function warnOfOtherPossiblePoints(
  grades: readonly CourseGrade[],
  handouts: readonly Handout[],
  gone: ReadonlySet<string>,
  warn: Warn,
): void {
  for (const { name, assignments } of handouts) {
    const all = grades.filter(({ notebook }) => notebook === name);
    const sheets = [...groupBy(all, ({ student }) => student).values()];
    const isOutdated = ({ id, of, file = '' }: CourseGrade): boolean =>
      gone.has(file) && assignments.some((one) => one.id === id && one.of !== of);
    const outdated = sheets.filter((own) => own.some(isOutdated));
    if (outdated.length > 0)
      warn(
        `${name} now has ${sumPossible(assignments)} possible points, but these students keep the recorded ones, because their files are gone: ${formatSheets(outdated)}. To apply the present points, put the files back, and grade again.`,
      );
    const current = sheets.filter((own) => !outdated.includes(own) && sumPossible(own) > 0);
    const usual = findPossible(current.flat(), name);
    const others = current.filter((own) => sumPossible(own) !== usual);
    if (others.length > 0)
      warn(
        `${name} has ${usual} possible points, but other assignments count for these students: ${formatSheets(others)}. Export with --moodle or --canvas, which keep each student's share.`,
      );
  }
}

const formatSheets = (sheets: readonly (readonly CourseGrade[])[]): string =>
  sheets.map((own) => `${own[0]?.student} (${sumPossible(own)})`).join('; ');

export const differInPossiblePoints = (grades: readonly CourseGrade[], notebook: string): boolean =>
  new Set(listPossible(grades, notebook)).size > 1;
