import { withStudentQuestions } from '../../assignments/shared/per-student-questions.js';
import { displaySymbol } from '../../jupyter/display.js';
import { type DisplayableFeedback, toDisplayable } from '../../notebook/display-feedback.js';
import { LIMITS, type Limit } from '../../sandbox/limits.js';
import type { Sandbox } from '../../sandbox/quickjs-sandbox.node.js';
import { flagAnswer, type Grade, type GradingOptions } from './grade.js';

export interface Judgement {
  readonly grade: Grade;
  /** The check's feedback as HTML, if `pictures` is set and the grade does not overrule it. */
  readonly html?: Promise<string> | undefined;
  /** Set if drawing has crashed the sandbox. The grade does not count, and the answer must be judged without `pictures`. */
  readonly isSpoiled?: true;
}

interface Attempt {
  readonly feedback: DisplayableFeedback;
  readonly points: number;
  readonly limit: Limit | null;
  readonly unavailable: string | null;
  readonly calls: number;
  readonly hasRunRounds: boolean;
}

/**
 * Runs a check on the host, against an answer whose functions are in the sandbox.
 *
 * An answer that exceeds a limit is `stopped`. In four cases it may merely be slow, and goes to the teacher instead. The session
 * detects the last two:
 *
 * - It is a protocol in rounds, and exceeded any limit while the check ran it.
 * - It returned from the check's first call, and ran out of steps in a later one.
 * - It calls a simulation or a search, such as `sample`.
 * - It exceeded the CPU time, which depends on the machine.
 *
 * @param maxSteps the answer's budget
 */
export function judgeAnswer(
  sandbox: Sandbox,
  check: () => DisplayableFeedback,
  { student = '', ownCases = false, pictures = false }: GradingOptions,
  maxSteps: number,
): Judgement {
  const restore = sandbox.checkpoint();
  const attempt = (run: () => DisplayableFeedback): Attempt => {
    sandbox.refill(maxSteps);
    const feedback = run();
    const { limit, unavailable, calls, hasRunRounds } = sandbox;
    // An answer that is stopped may leave anything behind, such as a full memory.
    if (limit !== null) restore();
    return {
      feedback,
      points: limit === null ? feedback.points : 0,
      limit,
      unavailable,
      calls,
      hasRunRounds,
    };
  };
  let hasOwnQuestions = false;
  const graded = {
    ownCases,
    get student() {
      hasOwnQuestions = true;
      return student;
    },
  };
  let result = attempt(() => withStudentQuestions(graded, check));
  const flag = (reason: string): Judgement => ({ grade: flagAnswer(result.feedback, reason) });

  // The notebook asks only the common questions, which come first. An individual case replaces them on purpose.
  const mayDiffer = result.limit === null ? result.feedback.verdict !== 'right' : result.calls > 1;
  if (mayDiffer && hasOwnQuestions && result.feedback.task === undefined && !sandbox.isBroken) {
    const own = result;
    restore();
    result = attempt(check);
    if (result.points > own.points) {
      const failure = own.limit === null ? own.feedback.message : LIMITS[own.limit];
      const { grade } = flag(
        `Your answer passes the notebook's questions, but not the grader's additional ones: ${failure}`,
      );
      return { grade: { ...grade, ...(own.feedback.hidden && { hidden: true }) } };
    }
  }
  const { feedback, points, limit, unavailable, calls, hasRunRounds } = result;
  const { id, assignment, verdict, of, message, hidden, mistake, passedChecks } = feedback;
  if (unavailable !== null) return flag(`Your answer needs ${unavailable}, which the grader does not have.`);
  // The exact search takes any error for "no proof". The sandbox remembers its limit, whatever the check has returned.
  if (limit !== null && hasRunRounds)
    return flag(
      `The search of your protocol exceeded the grader's limit on ${limit}. The protocol may be right.`,
    );
  // All calls share one budget, so a long search can exhaust it on an answer that is right.
  if (limit === 'steps' && calls > 1)
    return flag(
      "The check could not finish within the grader's limit on steps. Your code may be slow, or have an infinite loop.",
    );
  if (limit !== null)
    return { grade: { id, assignment, verdict: 'stopped', points, of, message: LIMITS[limit] } };
  const grade = {
    id,
    assignment,
    verdict,
    points,
    of,
    message,
    ...(hidden && { hidden }),
    ...(mistake && { mistake }),
    ...(passedChecks && verdict !== 'not started' && { trials: [{ points, ...passedChecks }] }),
  };
  // A diagram calls the answer's handlers. Those that the answer has built during the check are gone after `restore`.
  const html = pictures ? sandbox.runAndUndo(maxSteps, () => renderFeedback(feedback)) : undefined;
  if (pictures && sandbox.isBroken) return { grade, isSpoiled: true };
  if (points > 0) {
    restore();
    sandbox.refill(maxSteps);
    if (!sandbox.replayCalls()) {
      restore();
      return flag(
        'Your code keeps state between calls: its results change when the calls are made in another order.',
      );
    }
  }
  return { grade, html };
}

/** Renders feedback as the notebook does. */
async function renderFeedback(feedback: DisplayableFeedback): Promise<string> {
  // An error from the sandbox has the stack of the check, not that of the answer.
  const { location: _, ...rest } = feedback;
  return String((await toDisplayable(rest)[displaySymbol]())['text/html']);
}
