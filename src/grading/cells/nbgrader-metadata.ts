import { getLastingName } from '../../assignments/editions/editions.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { findChecked, findWritten } from './apply-points.js';
import { type CourseChecks, findAssignments } from './find-assignments.js';

/** Returns an assignment's name in nbgrader's gradebook, such as `assignment-4-5` or `assignment-plan`. */
export const toGradeId = (assignment: string): string => `assignment-${assignment.replace(/[^\w-]/g, '-')}`;

/** Adds nbgrader's metadata, including the points, to the first cell of each assignment. */
export function addNbgraderMetadata(notebook: Notebook, name: string, course?: CourseChecks): Notebook {
  const written = findWritten(notebook, course);
  const numbered = [...findChecked(notebook, course), ...written];
  const seen = new Set<string>();
  const cells = notebook.cells.map((cell, i): Cell => {
    const found =
      cell.cell_type === 'code'
        ? findAssignments(getSource(cell), course)
        : written.filter((one) => one.cell === i);
    const [one, ...others] = found
      .flatMap(({ id }) => numbered.filter((one) => one.id === id))
      .filter(({ id, of }) => of > 0 && !seen.has(id));
    if (one === undefined) return cell;
    const another = others.find(({ id }) => id !== one.id);
    if (another !== undefined) {
      throw new ArgumentError(
        `A cell of ${name} contains the assignments ${one.assignment} and ${another.assignment}. Put each in its own cell.`,
      );
    }
    seen.add(one.id);
    const nbgrader = {
      schema_version: 3,
      grade_id: toGradeId(getLastingName(one)),
      points: one.of,
      grade: true,
      solution: true,
      locked: false,
      task: false,
    };
    return { ...cell, metadata: { ...cell.metadata, nbgrader } };
  });
  return { ...notebook, cells };
}
