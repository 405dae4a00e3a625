/* Students may have different possible points for a notebook: from the record of a removed file, or from another edition. */
import { groupBy } from '../../util/collections.js';
import type { Warn } from '../settings/read-text.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { type CourseGrade, findPossible, sumPossible } from './gradebook.js';

/** Names the students whose possible points differ from the course's or from their classmates'. */
export function warnOfOtherPossiblePoints(
  grades: readonly CourseGrade[],
  handouts: readonly Handout[],
  files: readonly Submission[],
  warn: Warn,
): void {
  const gone = new Set(files.flatMap(({ path, recorded }) => (recorded ? path : [])));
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

/** Whether students have different possible points in these grades. One for whom nothing counts is left out. */
export function differInPossiblePoints(grades: readonly CourseGrade[]): boolean {
  const sums = [...groupBy(grades, ({ student }) => student).values()].map(sumPossible);
  return new Set(sums.filter((sum) => sum > 0)).size > 1;
}
