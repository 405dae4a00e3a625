/** The three assignments of a generated homework: break the protocol, repair it, and explain its fault. */
import { assignment, writtenAnswer } from '../authoring/assignment.js';
import type { AnyAssignment, WrittenAnswer } from '../authoring/definition.js';
import { NO_CASE } from '../authoring/individual-cases.js';
import { getGradedStudent } from '../shared/per-student-questions.js';
import { checkBreak, checkRepair, describeWithoutRun } from './check-answers.js';
import type { Problem } from './problem.js';

/** Stands in for a student's rubric where the grader cannot tell which problem an answer is for. */
export const INDIVIDUAL_RUBRIC =
  'It depends on the problem: see "key" in the file of this student, in the folder `issued` of the course.';

/** Returns the ids of a homework's parts and the names of its checks: `week-3.a` and `week3Break` for `week-3`. */
export function nameParts(
  homework: string,
): Record<'breakId' | 'repairId' | 'explanationId' | 'breakCheck' | 'repairCheck', string> {
  const stem = homework.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  return {
    breakId: `${homework}.a`,
    repairId: `${homework}.b`,
    explanationId: `${homework}.c`,
    breakCheck: `${stem}Break`,
    repairCheck: `${stem}Repair`,
  };
}

/** @param problem the student's own, or null where the student is not known */
export function defineHomework(name: string, problem: Problem | null): (AnyAssignment | WrittenAnswer)[] {
  const { breakId, repairId, explanationId, breakCheck, repairCheck } = nameParts(name);
  let isBroken = false;
  return [
    assignment<unknown>({
      name: breakCheck,
      id: breakId,
      points: 4,
      checks(script) {
        const finding = problem ? checkBreak(problem, script) : NO_CASE;
        isBroken ||= finding.verdict === 'right';
        return finding;
      },
    }),
    assignment<unknown>({
      name: repairCheck,
      id: repairId,
      points: 4,
      checks(roles) {
        if (problem === null) return NO_CASE;
        if (getGradedStudent() === null) return checkRepair(problem, roles, { showsRuns: isBroken });
        // The grader reuses these checks for other notebooks, so it withholds the run itself, once it has both grades.
        const finding = checkRepair(problem, roles, { showsRuns: true });
        return { ...finding, message: describeWithoutRun(finding) };
      },
    }),
    writtenAnswer({
      id: explanationId,
      points: 2,
      rubric: INDIVIDUAL_RUBRIC,
    }),
  ];
}
