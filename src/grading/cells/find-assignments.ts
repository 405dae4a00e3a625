import { findCheckCalls } from '../../assignments/authoring/notebook-text.js';
import {
  Catalog,
  type CatalogEntry,
  type CourseChecks,
  containsCode,
  runProgram,
} from '../../assignments/catalog.js';
import { isInWorkbook, listHomes } from '../../assignments/editions/editions.js';
import {
  type NotebookAssignments,
  readAssignments,
  type TextCell,
} from '../../assignments/editions/read-assignments.js';
import { findFamily } from '../../assignments/problems/families/index.js';
import type { ProblemFamily } from '../../assignments/problems/family.js';
import * as library from '../../index.js';
import { type DisplayableFeedback, toDisplayable } from '../../notebook/display-feedback.js';

export type { CatalogEntry, CourseChecks };
export { containsCode, findCheckCalls };

export type Check = (...given: readonly unknown[]) => DisplayableFeedback;

export type Assignment = Pick<CatalogEntry, 'id' | 'assignment' | 'of'>;

/** A course with only the built-in assignments, at their usual points. */
export const NO_COURSE: CourseChecks = { program: '', points: {} };

/** Returns the check that a cell calls as `check.NAME`. Its feedback has the course's points. */
export function findCheck(name: string, course = NO_COURSE): Check | undefined {
  const catalog = getCatalog(course);
  return catalog.find(name) && ((...given) => toDisplayable(catalog.run(name, given, course.cases?.[name])));
}

/** Returns the assignment that `check.NAME(first, …)` calls. */
export const findAssignment = (name: string, first: unknown, course = NO_COURSE): Assignment | undefined =>
  getCatalog(course).find(name, first);

/** Finds calls such as `check.plan(mine)` or `check.survives('covering', mine)` in a cell's source. */
export const findAssignments = (cell: string, course = NO_COURSE): Assignment[] =>
  findCheckCalls(cell).flatMap(({ name, literal }) => getCatalog(course).find(name, literal) ?? []);

/** Whether an assignment is a part of a lab that has no points. Its check takes minutes, so the grader does not run it. */
export const isWarmUp = ({ id, of }: Assignment): boolean =>
  of === 0 && listHomes(id).some((notebook) => notebook.startsWith('lab-'));

/** Lists the built-in assignments and the course's own, including written answers. */
export const listAssignments = (course = NO_COURSE): readonly CatalogEntry[] => getCatalog(course).entries;

/** Returns the id that a name in a teacher's file stands for. */
export const findId = (name: string, course = NO_COURSE): string => getCatalog(course).findId(name);

/** Whether a course sets the points of an assignment. */
export const setsPoints = (course: CourseChecks, id: string): boolean =>
  Object.keys(course.points).some((name) => findId(name, course) === id);

/** Reads which assignments the numbers in a notebook's text stand for. */
export function readNumbers(cells: readonly TextCell[], course = NO_COURSE): NotebookAssignments {
  const own = listAssignments(course).flatMap(({ id }) => (isInWorkbook(id) ? [] : id));
  return readAssignments(cells, (id) => own.includes(id));
}

/** Draws a case for each of these checks that has cases. Without a seed, they are the teacher's sample cases. */
export const drawCases = (
  names: readonly string[],
  course: CourseChecks,
  seed?: string,
): NonNullable<CourseChecks['cases']> =>
  Object.fromEntries(
    names.flatMap((name) => {
      const drawn = getCatalog(course).drawCase(name, seed);
      return drawn === undefined ? [] : [[name, drawn]];
    }),
  );

/** Finds a built-in family of problems, or one of the course's own. */
export const findCourseFamily = (name: string, course: CourseChecks): ProblemFamily =>
  findFamily(name, runProgram(course, library));

/** Jobs carry their own copy of the course, so catalogs are cached by content. */
const catalogs = new Map<string, Catalog>();
const MAX_CATALOGS = 16;

function getCatalog(course: CourseChecks): Catalog {
  const { program, points, problems } = course;
  const key = JSON.stringify([points, problems]) + program;
  let catalog = catalogs.get(key);
  if (catalog === undefined) {
    catalog = new Catalog(runProgram(course, library), points);
    if (catalogs.size >= MAX_CATALOGS) catalogs.clear();
    catalogs.set(key, catalog);
  }
  return catalog;
}
