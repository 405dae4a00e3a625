/** The option `cases` of an assignment, which gives each student different data. */
import { checkPlainValue } from '../../model/values/value.js';
import { checkRecord, checkString } from '../../util/arguments/argument-checks.js';
import type { Feedback, Finding, Task } from '../shared/feedback.js';
import { createPicker } from '../shared/per-student-questions.js';
import type { AnyAssignment } from './definition.js';
import { runChecks } from './run-checks.js';

type Definition = AnyAssignment['definition'];

export const NO_CASE: Finding = {
  verdict: 'not checked',
  message: 'This task differs between students, and it is not known which one this answer is for.',
};

/**
 * Draws the case that a seed selects. Without a seed, it is the sample case of the teacher's own notebook.
 *
 * @returns undefined if the assignment has no cases
 * @throws ArgumentError if the case is not plain data with a text
 */
export function drawCase({ name, cases }: Definition, seed = 'sample'): Task | undefined {
  if (cases === undefined) return undefined;
  const what = `a case of the assignment '${name}'`;
  const drawn = cases(createPicker(`${name} ${seed}`));
  checkString(`\`text\` of ${what}`, checkRecord(`The data of ${what}`, drawn, 'an object').text);
  checkPlainValue(`The data of ${what}`, drawn);
  return drawn;
}

/** Runs an assignment's checks. If it has cases, they get `own`, and never a case that the student passes. */
export function runChecksOnCase(
  definition: Definition,
  given: readonly unknown[],
  of: number | undefined,
  own: Task | undefined,
): Feedback {
  if (definition.cases === undefined) return runChecks(definition, given, of);
  const { id, name, points } = definition;
  if (own === undefined) return runChecks({ id, name, points, checks: () => NO_CASE }, given, of);
  return { ...runChecks(definition, [given[0], structuredClone(own)], of), task: { text: own.text } };
}
