import { type FileCell, toRecord } from '../../jupyter/parse-ipynb.js';
import { type CourseChecks, findAssignments, readNumbers, setsPoints } from '../cells/find-assignments.js';

/** Adopts points that the teacher changed in nbgrader's cell metadata, so that both routes agree. `course.json` wins. */
export function adoptHandoutPoints(
  course: CourseChecks,
  handouts: readonly { readonly name: string; readonly cells: readonly FileCell[] }[],
  warn: (message: string) => void,
): CourseChecks {
  const points = { ...course.points };
  for (const { name, cells } of handouts) {
    for (const { isCode, source, metadata } of cells) {
      const own = toRecord(metadata?.nbgrader).points;
      if (!isCode || typeof own !== 'number' || own < 0) continue;
      const [one, another] = findAssignments(source, course).filter(({ of }) => of > 0);
      if (
        one === undefined ||
        another !== undefined ||
        one.of === own ||
        one.id in points ||
        setsPoints(course, one.id)
      )
        continue;
      points[one.id] = own;
      warn(
        `Assignment ${readNumbers(cells, course).getNumber(one.id)} has ${own} points instead of ${one.of}, as set for nbgrader in ${name}. To confirm or change this, set "points": { "${one.id}": ${own} } in course.json.`,
      );
    }
  }
  return Object.keys(points).length === Object.keys(course.points).length ? course : { ...course, points };
}
