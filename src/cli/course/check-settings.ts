import { join } from 'node:path';
import { readCourseChecks } from '../../grading/course-checks.node.js';
import { readCourseSettings } from '../../grading/settings/course-settings.node.js';
import { readCourseHandouts } from '../../grading/submissions/handouts.node.js';
import { distinct } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-text.js';

/**
 * Refuses the settings that grading would refuse, while there is still time to correct a deadline.
 *
 * @param released the names of the notebooks in this release
 */
export async function checkSettings(course: string, released: readonly string[]): Promise<void> {
  const { deadlines, onTime } = readCourseSettings(course);
  const others = distinct([...(deadlines?.due.keys() ?? []), ...onTime]).filter(
    (name) => !released.includes(name),
  );
  if (others.length === 0) return;
  const names = (await readCourseHandouts(course, await readCourseChecks(course))).map(({ name }) => name);
  const unknown = others.filter((name) => !names.includes(name));
  // A course without handouts is graded with the workbook's.
  if (names.length === 0 || unknown.length === 0) return;
  throw new ArgumentError(
    `"due" or "onTime" in ${join(course, 'course.json')} has ${formatList(unknown)}, but no notebook has that name. The notebooks are ${formatList(names)}. Correct the name, or remove the entry.`,
  );
}
