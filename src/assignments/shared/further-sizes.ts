/* Different formulas can coincide at the sizes that earn points, so a proved answer is also attacked at other sizes. */
import type { RoundProblem } from '../../engines/question/round-model.js';
import { attackTwoCamps, type FaultPlan } from '../../engines/rounds/two-camps.js';
import { run as simulate } from '../../engines/simulate/run.js';
import { catchFinding, type Finding, NotStarted } from './feedback.js';
import { getGradedStudent } from './per-student-questions.js';

/** A size that earns no points. */
export interface FurtherSize {
  /** Such as 'n = 8 and k = 2'. */
  readonly description: string;
  /** Builds the answer at this size. */
  readonly pose: () => RoundProblem;
  readonly plans: readonly FaultPlan[];
}

/** Keeps the cell quick if an answer has many states. */
const WORK_PER_SIZE = 3_000_000;

/**
 * Returns a caution with the run that breaks an answer. If no attack is found, the result is empty, since that proves nothing.
 *
 * @param violations what a violation of each property means
 */
export function attackFurtherSizes(
  sizes: readonly FurtherSize[],
  violations: { readonly [property: string]: string },
): Pick<Finding, 'caution' | 'run'> {
  // No points depend on it, so the grader neither pays for it nor risks a limit of the sandbox.
  if (getGradedStudent() !== null) return {};
  for (const { description, pose, plans } of sizes) {
    const { count } = NotStarted;
    const found = catchFinding(() => {
      const posed = pose();
      // The search gives up if a handler throws, whereas the simulator reports the error.
      simulate(posed.problem.system);
      return attackTwoCamps(posed, plans, WORK_PER_SIZE);
    });
    // A `todo()` that only this size reaches must not make the answer incomplete.
    NotStarted.count = count;
    if (found === undefined) continue;
    const failure =
      'message' in found
        ? `it does not run. ${found.message}`
        : `${violations[found.name]}, as the run below shows.`;
    const caution = `You keep your points, but your protocol is not correct at every size. With ${description}, ${failure}`;
    return { caution, ...(found.run && { run: found.run }) };
  }
  return {};
}
