import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { stdout } from 'node:process';
import { formatQuantity } from '../../figures/core/format-text.js';
import { applyPoints } from '../../grading/cells/apply-points.js';
import { createAssignmentSheet } from '../../grading/cells/assignment-sheet.js';
import { isWorkbookSolution } from '../../grading/cells/handout-cells.node.js';
import { createStudentCopy } from '../../grading/cells/student-copy.js';
import { createCourseFiles } from '../../grading/nbgrader/course-template.node.js';
import { getNotebookName, type ReleaseOptions } from '../../grading/release/create-release.node.js';
import { findLocalZone } from '../../grading/settings/course-settings.node.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { stampRelease } from '../../updates/release-stamp.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { readNotebook } from '../notebook-runner.js';
import { checkDistinctNames, listNotebooks, noAssignments } from './list-notebooks.js';

/** Runs `course new`. */
export async function createCourse(
  folder: string,
  {
    from,
    sheets,
    ownCases = false,
  }: ReleaseOptions & { readonly from: readonly string[]; readonly ownCases?: boolean },
): Promise<void> {
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).length > 0)) {
    throw new ArgumentError(`'${folder}' already exists. Create the course in a new or empty folder.`);
  }
  const files = checkDistinctNames(from.flatMap((path) => listNotebooks(path)));
  const graded = files.flatMap((file): [string, Notebook][] => {
    const name = getNotebookName(file);
    const notebook = createStudentCopy(readNotebook(file) as Notebook, {
      name: file,
      ownCases,
      isPublic: isWorkbookSolution,
    });
    const sheet = createAssignmentSheet(notebook);
    return sheet === null
      ? []
      : [[name, stampRelease(applyPoints(sheets ? sheet : notebook, name), { course: true })]];
  });
  if (graded.length === 0) throw noAssignments(from.join(', '));
  const timeZone = findLocalZone();
  for (const [path, text] of createCourseFiles(folder, new Map(graded), { ownCases, timeZone }))
    await writeFileAtomically(join(folder, path), text);
  stdout.write(
    `${folder}: ${formatQuantity(graded.length, 'notebook')}. See ${join(folder, 'README.md')} for the next steps.\n`,
  );
  const settings = join(folder, 'course.json');
  stdout.write(
    timeZone === undefined
      ? `This computer's time zone is unknown. Add yours to ${settings}, as in "timeZone": "Europe/Berlin".\n`
      : `Deadlines are in this computer's time zone, ${timeZone}. If your class is elsewhere, change "timeZone" in ${settings}.\n`,
  );
}
