/** The worker thread of issue-problems.node.ts. */
import { type ExamDesign, narrowFamily } from '../../assignments/problems/exam-design.js';
import { generateProblem } from '../../assignments/problems/generate.js';
import type { SolvedProblem } from '../../assignments/problems/problem.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type CourseChecks, findCourseFamily } from '../cells/find-assignments.js';

export interface GeneratorJob {
  readonly course: CourseChecks;
  readonly family: string;
  /** An index into the family's ideas, or the design of an exam. */
  readonly idea: number | ExamDesign;
  readonly seed: string;
  /** The position of a sheet in its exam, by which the vocabularies are dealt. */
  readonly turn: number | undefined;
}

/** Returns a family's mistake as its message, because an error loses its class between threads. */
export default async function runJob({
  course,
  family,
  idea,
  seed,
  turn,
}: GeneratorJob): Promise<SolvedProblem | string> {
  try {
    const found = findCourseFamily(family, course);
    const narrowed =
      typeof idea === 'number'
        ? { ...found, ideas: found.ideas.slice(idea, idea + 1) }
        : narrowFamily(found, idea);
    return await generateProblem(narrowed, seed, turn);
  } catch (error) {
    if (error instanceof ArgumentError) return error.message;
    throw error;
  }
}
