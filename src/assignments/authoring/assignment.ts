import type { AnyAssignment, Assignment, AssignmentDefinition, WrittenAnswer } from './definition.js';
import { runChecks } from './run-checks.js';
import { validateAssignment, validateWrittenAnswer } from './validate-definition.js';

/** The latest assignment of each name that this process has defined. */
export const definedAssignments = new Map<string, AnyAssignment>();

/**
 * Defines an assignment, and makes it available as `check.NAME`. Export it from a file in a course's `assignments`
 * folder to release and grade it. The first check that fails gives the feedback.
 *
 * So that a release can tell visible code from hidden code, write it at the top level as `assignment({ name: '…', … })`,
 * in a file that has only imports and declarations.
 *
 * @throws ArgumentError if an option is missing, unknown or invalid
 * @example
 * const links = assignment<(nodes: number) => number>({
 *   name: 'links',
 *   points: 3,
 *   checks: { 'a triangle': { points: 1, run: (count) => count(3) === 3 } },
 *   hidden: { 'a square': (count) => count(4) === 6 || 'Four nodes have six links.' },
 * });
 * links((nodes) => nodes).points                      // 1
 * links((nodes) => (nodes * (nodes - 1)) / 2).points  // 3
 */
export function assignment<Answer, More extends unknown[] = []>(
  definition: AssignmentDefinition<Answer, More>,
): Assignment<Answer, More> {
  validateAssignment(definition);
  const complete = Object.freeze({ ...definition, id: definition.id ?? definition.name });
  const created = Object.assign((...given: [Answer, ...More]) => runChecks(complete, given), {
    definition: complete,
  });
  definedAssignments.set(complete.name, created);
  return created;
}

const writtenAnswers = new WeakSet<object>();

/**
 * Defines a question that is answered in words. Export it from a file in a course's `assignments` folder. The grader
 * passes each answer to the teacher, with the rubric.
 *
 * @throws ArgumentError if an option is missing, unknown or invalid
 * @example
 * writtenAnswer({ id: 'A.2', points: 2, rubric: 'Names the blocked state (1) and its cause (1).' }).points   // 2
 */
export function writtenAnswer(definition: WrittenAnswer): WrittenAnswer {
  validateWrittenAnswer(definition);
  const created = Object.freeze({ ...definition });
  writtenAnswers.add(created);
  return created;
}

export const isAssignment = (value: unknown): value is AnyAssignment =>
  typeof value === 'function' && Object.hasOwn(value, 'definition');

export const isWrittenAnswer = (value: unknown): value is WrittenAnswer =>
  writtenAnswers.has(value as object);
