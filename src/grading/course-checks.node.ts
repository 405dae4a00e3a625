import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { checkRecord } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { formatThrown } from '../util/user-values.js';
import { type CourseChecks, listAssignments } from './find-assignments.js';
import { bundleAssignments, toProgram } from './release/bundle-assignments.node.js';
import { readCourseJson } from './settings/course-json.node.js';
import { readHomework } from './settings/homework-settings.node.js';

/**
 * Reads a course's own assignments, with their hidden checks, and the points that its course.json changes. This runs the
 * files in the folder `assignments`.
 *
 * @throws ArgumentError if a file does not compile or run, or if a definition or `points` is invalid
 */
export async function readCourseChecks(folder: string): Promise<CourseChecks> {
  const { points = {} } = readCourseJson(folder);
  checkRecord('`points` in course.json', points, 'an object such as { "plan": 5 }');
  const homework = readHomework(folder).map(({ name }) => [name, null]);
  const course = {
    program: await toProgram(await bundleAssignments(folder)),
    points,
    ...(homework.length > 0 && { problems: Object.fromEntries(homework) }),
  } as CourseChecks;
  try {
    listAssignments(course);
  } catch (error) {
    if (error instanceof ArgumentError) throw error;
    throw new ArgumentError(`A file in ${join(folder, 'assignments')} threw ${formatThrown(error)}`);
  }
  return course;
}

/** Whether a notebook is in a folder `source/NAME`, whose files all belong to it. */
export const hasOwnFolder = (notebook: string): boolean =>
  basename(dirname(dirname(resolve(notebook)))) === 'source' && findCourseFolder(notebook) !== undefined;

/** The folders between a course and a notebook: `source/NAME`. */
const MAX_DEPTH = 2;

/** Returns the course that a notebook belongs to: the nearest folder above it with a course.json. */
export function findCourseFolder(notebook: string): string | undefined {
  let folder = dirname(resolve(notebook));
  for (let depth = 0; depth <= MAX_DEPTH; depth++, folder = dirname(folder))
    if (existsSync(join(folder, 'course.json'))) return folder;
  return undefined;
}
