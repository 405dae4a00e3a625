import { readCourseChecks } from '../../grading/settings/course-checks.node.js';
import { readCourseSettings } from '../../grading/settings/course-settings.node.js';
import { resolveNotebookNames } from '../../grading/settings/notebook-names.js';
import { readCourseHandouts } from '../../grading/submissions/handouts.node.js';
import { distinct } from '../../util/algorithms/collections.js';

/**
 * Refuses the settings that grading would refuse, while there is still time to correct a deadline.
 *
 * @param released the names of the notebooks in this release
 */
export async function checkSettings(course: string, released: readonly string[]): Promise<void> {
  const settings = readCourseSettings(course);
  const named = [...(settings.deadlines?.due.keys() ?? []), ...settings.onTime];
  if (named.every((name) => released.includes(name))) return;
  const names = (await readCourseHandouts(course, await readCourseChecks(course))).map(({ name }) => name);
  // A course without handouts is graded with the workbook's.
  if (names.length > 0) resolveNotebookNames(settings, distinct([...names, ...released]));
}
