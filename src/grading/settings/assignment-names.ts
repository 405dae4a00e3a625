/** In a teacher's files, a number means what it means in the course's notebooks. */
import type { Numbered } from '../../assignments/editions/editions.js';
import { distinct } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { type CourseChecks, findId } from '../cells/find-assignments.js';

type Warn = (message: string) => void;

/**
 * Finds the id that a name stands for. A number that no notebook has means the assignment that had it first, which may be retired.
 *
 * @param seen the assignments of the notebooks that the name refers to, with their numbers there
 * @param where the place of the name, as in `in course.json`
 * @throws ArgumentError if those notebooks use the number for several assignments
 */
export function resolveAssignmentName(
  name: string,
  seen: readonly Numbered[],
  course: CourseChecks,
  where: string,
): string {
  const first = findId(name, course);
  const ids = distinct(seen.filter(({ assignment }) => assignment === name).map(({ id }) => id));
  if (first === name || ids.length === 0) return first;
  if (ids.length === 1) return ids[0] as string;
  throw new ArgumentError(
    `${name} ${where} is ambiguous: these notebooks use it for ${formatList(ids.map((id) => `'${id}'`))}. Write one of these ids instead.`,
  );
}

/** Warns if a name is read as `id`, although a notebook has it as the number of another assignment. */
export function warnOfOtherMeaning(
  { id, assignment: name }: Numbered,
  seen: readonly Numbered[],
  where: string,
  warn: Warn,
): void {
  const rival = seen.find((one) => one.assignment === name && one.id !== id)?.id;
  if (rival === undefined) return;
  warn(
    name === id
      ? `${name} ${where} is the id of your own assignment. For the workbook's ${name}, write '${rival}'.`
      : `${name} ${where} is read as '${id}'. In another edition, ${name} is '${rival}'. Write one of these ids instead.`,
  );
}

export const IN_POINTS = 'in `points` of course.json';

/**
 * Checks the names in `points` of course.json. Without notebooks in `source`, a number there means the assignment that had it first.
 *
 * @throws ArgumentError if the notebooks at hand use such a number only for another assignment
 */
export function checkPointsNames(course: CourseChecks, seen: readonly Numbered[], warn: Warn): void {
  for (const name of Object.keys(course.points)) {
    const id = findId(name, course);
    const meanings = seen.filter(({ assignment }) => assignment === name).map((one) => one.id);
    if (id !== name && meanings.length > 0 && !meanings.includes(id))
      throw new ArgumentError(
        `${name} ${IN_POINTS} is ambiguous: it is the number of '${meanings[0]}' in these notebooks, and was that of '${id}' in an earlier edition. Write one of these ids instead, or put the notebooks into the course's folder source.`,
      );
    warnOfOtherMeaning({ id, assignment: name }, seen, IN_POINTS, warn);
  }
}
