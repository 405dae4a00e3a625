/**
 * A final grade may have been returned, so only a new mark, submission or setting changes it. Releases up to 1.12.0 made
 * guesses that are now left to the teacher, and work without a time was certainly on time if it was graded before its deadline.
 */
import { groupBy } from '../../util/collections.js';
import { formatList } from '../../util/format-text.js';
import { type ComparisonOptions, findBasis, indexGrades, type RecordedGrade } from './changed-grades.js';
import { formatAnswerKey, type GradebookRow, isFinal } from './gradebook.js';

/**
 * Replaces a grade with its guessed one, if an earlier run made exactly that final, on the same basis.
 *
 * @param guessed the same grades under the rules of 1.12.0
 */
export function keepFinalGrades(
  grades: readonly GradebookRow[],
  guessed: readonly GradebookRow[],
  earlier: readonly RecordedGrade[],
  options: ComparisonOptions,
): GradebookRow[] {
  const recorded = indexGrades(earlier, grades);
  const guesses = new Map(guessed.map((one) => [formatAnswerKey(one), one]));
  const upgraded: GradebookRow[] = [];
  const kept = grades.map((grade) => {
    const key = formatAnswerKey(grade);
    const [old, guess] = [recorded.get(key), guesses.get(key)];
    if (old === undefined || guess === undefined) return grade;
    const isSame = isFinal(grade) && grade.points === guess.points;
    if ((isSame && grade.late === guess.late) || !isRecorded(guess, old, options)) return grade;
    if (!isSame && old.basis?.timing === undefined) upgraded.push(guess);
    return guess;
  });
  for (const [notebook, same] of groupBy(upgraded, (one) => one.notebook))
    options.warn(
      `These students keep their final grades for ${notebook}, although this version of Quorumlab would change them or leave them open: ${formatList([...new Set(same.map(({ student }) => student))])}. See "Grades and handouts to check" in CHANGELOG.md.`,
    );
  return kept;
}

/** Earlier releases recorded no timing, and the earliest only the points. */
function isRecorded(grade: GradebookRow, old: RecordedGrade, options: ComparisonOptions): boolean {
  if (!isFinal(grade) || grade.points !== old.points || old.isGone) return false;
  const basis = findBasis(grade, options);
  return (['answer', 'mark', 'of', 'late', 'share', 'timing'] as const).every(
    (key) =>
      old.basis === undefined ||
      old.basis[key] === basis[key] ||
      (key === 'timing' && old.basis.timing === undefined),
  );
}
