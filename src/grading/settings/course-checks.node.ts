import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { checkRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatThrown } from '../../util/arguments/user-values.js';
import { type CourseChecks, findId, listAssignments } from '../cells/find-assignments.js';
import { readNotebookFiles } from '../cells/notebook-files.node.js';
import { fingerprint, normalizeSource } from '../text/fingerprint.node.js';
import { IN_POINTS, resolveAssignmentName } from './assignment-names.js';
import { bundleAssignments, listAssignmentFiles, toProgram } from './bundle-assignments.node.js';
import { readCourseJson } from './course-json.node.js';
import { readHomework } from './homework-settings.node.js';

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
    const resolved = { ...course, points: resolvePoints(folder, course) };
    listAssignments(resolved);
    return resolved;
  } catch (error) {
    if (error instanceof ArgumentError) throw error;
    throw new ArgumentError(`A file in ${join(folder, 'assignments')} threw ${formatThrown(error)}`);
  }
}

/** Replaces the numbers in `points` with the ids that they have in the course's notebooks. */
function resolvePoints(folder: string, course: CourseChecks): CourseChecks['points'] {
  const plain = { ...course, points: {} };
  const names = Object.keys(course.points);
  if (names.every((name) => findId(name, plain) === name)) return course.points;
  const seen = readNotebookFiles(join(folder, 'source'), plain).flatMap(({ assignments }) => assignments);
  if (seen.length === 0) return course.points;
  const points = new Map<string, number>();
  for (const [name, value] of Object.entries(course.points)) {
    const id = resolveAssignmentName(name, seen, plain, IN_POINTS);
    if (points.has(id))
      throw new ArgumentError(
        `\`points\` in course.json names '${id}' twice, once by a number. Keep only its id.`,
      );
    points.set(id, value);
  }
  return Object.fromEntries(points);
}

/** Hashes the source of each of a course's own assignments, by id: the file that exports it, and the files that it imports. */
export async function fingerprintOwnChecks(folder: string): Promise<Map<string, string>> {
  const builtIn = new Set(listAssignments().map(({ id }) => id));
  const sources = new Map<string, string[]>();
  for (const file of listAssignmentFiles(folder)) {
    const texts: string[] = [];
    const collect = (text: string): string => {
      texts.push(normalizeSource(text));
      return text;
    };
    const program = await toProgram(await bundleAssignments(folder, collect, [file]));
    for (const { id } of listAssignments({ program, points: {} }))
      if (!builtIn.has(id) && texts.length < (sources.get(id)?.length ?? Infinity)) sources.set(id, texts);
  }
  return new Map([...sources].map(([id, texts]) => [id, fingerprint(texts.sort())]));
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
