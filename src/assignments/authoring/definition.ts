import type { Feedback, Finding } from '../shared/feedback.js';
import type { Picker } from '../shared/per-student-questions.js';

/**
 * Tests an answer. It returns `true` for a pass, `false` or an explanation for a failure, or a {@link Finding}, such as
 * the result of `verify`. It must be synchronous. Any other result is an error in a notebook, and the grader leaves the
 * answer to the teacher. A check also runs in a browser, so it cannot import Node's modules. Its message is plain text,
 * without mathematics, because it may quote the student.
 *
 * Reaching `todo()`, or using a part of a result that is `todo()`, fails the check. The verdict is 'not started', or
 * 'wrong' if the other parts earn points. Any other exception gives 'wrong shape'. A check that cannot finish
 * returns the verdict 'not checked', and the later ones still run. Unless one of them fails and so settles the points,
 * the grader leaves the answer to the teacher, with the partial credit that is certain.
 *
 * In an answer with several parts:
 *
 * - A check fails if it uses an unanswered part, even in its message or inside `try`. A part that the student has deleted
 *   is `undefined`. If the other parts earn points and no mistake is found in them, the feedback is headed "incomplete".
 * - A check may unpack parts that it does not use, as in `const { crashes, traitors } = answer()`. It is then run with
 *   various values in the unanswered parts. It must pass with all of them (or, if it tests their type, with all numbers,
 *   booleans or strings), and depend on an answered part. If that cannot be determined, the verdict is 'not checked'.
 * - Reading only the part that a check needs is more exact. A check that unpacks an unanswered part does not explain a
 *   mistake in an answered one. And in `traitors === 4 && crashes !== 7`, an unanswered `crashes` may pass, as any
 *   nonsense would.
 * - An object cannot change its own fields while one of them is `todo()`, so make the parts of such an answer methods.
 * - Instead of a check for each part, a single check can return a finding with a `share` of the points. If some parts are
 *   unanswered, it is run again with several wrong values in their place, and the student gets the lowest share.
 *
 * In a notebook, a check calls the answer directly. The grader instead copies values into and out of its sandbox, which
 * limits what a check can do:
 *
 * - It can exchange plain data, maps, sets, functions, roles and Byzantine strategies with the answer. An instance of the
 *   check's own class arrives without its methods.
 * - It can construct the answer's class, call methods, and iterate over a result. It cannot use `instanceof` with that
 *   class, read its static members, or read a function's source.
 * - It can read an object's getters, and its fields as of the last call of one of its methods. It cannot assign to them.
 * - It sees that the answer has changed its argument if it reads `poll.voters` after `answer(poll)`, but not through a
 *   `const { voters } = poll` from before the call.
 * - It can test with `===` whether the result is an argument, or an element or field of one. It cannot compare any other
 *   objects by identity.
 * - It can catch an error, and test its `name`, `message` or built-in type, but cannot read its other properties.
 */
export type Check<Answer, More extends unknown[] = []> = (
  answer: Answer,
  ...more: More
) => boolean | string | Finding;

/** Checks by name, in the order in which they run. A check with `points` earns them even if others fail. */
interface Checks<Answer, More extends unknown[]> {
  readonly [name: string]:
    | Check<Answer, More>
    | { readonly points: number; readonly run: Check<Answer, More> };
}

/** A common wrong answer. It is tested only after a check has failed. */
export interface KnownMistake<Answer> {
  /** Recognizes the mistake from the answer, or from the failure's `property` or `run`. */
  readonly when: (answer: Answer, failure: Finding) => boolean;
  /** The explanation, which precedes the failure's message. Its first line may have mathematics, such as `$n > 3f$`. */
  readonly message: string;
}

/** The options of `assignment`. */
export interface AssignmentDefinition<Answer = never, More extends unknown[] = never> {
  /** The name under which a cell calls it: `check.NAME(answer)`. It must differ from the built-in names. */
  readonly name: string;
  /** Its name in feedback, gradebooks and the teacher's files, such as 'A.1'. It must not be a built-in id or number. Default: the name. */
  readonly id?: string;
  /** The points for an answer that passes every check. If `course.json` changes them, partial credit is scaled too. */
  readonly points: number;
  /** One check, or several by name. Students can run and read them. */
  readonly checks: Check<Answer, More> | Checks<Answer, More>;
  /**
   * Checks that only the grader runs. `course release` removes them, so a student's pass is shown as provisional. After
   * grading, the feedback shows the first one that fails, and only counts those that pass. Default: none.
   */
  readonly hidden?: Check<Answer, More> | Checks<Answer, More>;
  /**
   * Draws a student's own case: plain data, with a `text` that states it. Each check gets the case after the answer.
   * Students can read their case, so it must not hold the answer. `course release` removes this function. Default: none.
   */
  readonly cases?: (pick: Picker) => More[0] & { readonly text: string };
  /** Common wrong answers. The first that matches turns 'wrong' into 'known mistake'. Default: none. */
  readonly mistakes?: readonly KnownMistake<Answer>[];
  /**
   * Hints that open one by one below the feedback, as text with mathematics such as `$n > 3f$`. A price and code in backticks
   * stay as they are typed, and `%` in a formula is a percent sign. Default: none.
   */
  readonly hints?: readonly string[];
  /** Set by `course release` in place of `hidden`, so that the feedback mentions them. */
  readonly withheld?: true;
}

/** An assignment. Call it with an answer to run its checks. */
export interface Assignment<Answer = never, More extends unknown[] = never> {
  (answer: Answer, ...more: More): Feedback;
  readonly definition: AssignmentDefinition<Answer, More> & { readonly id: string };
}

/** An assignment with any type of answer. */
// biome-ignore lint/suspicious/noExplicitAny: the arguments occur in both variances
export type AnyAssignment = Assignment<any, any>;

/** A question that is answered in words and graded by the teacher. */
export interface WrittenAnswer {
  /** Its number, such as 'A.2'. The answer is the Markdown cell that starts with `**Answer A.2.**`. */
  readonly id: string;
  readonly points: number;
  /** What earns the points. It may have mathematics. The teacher sees it next to each answer, and `course release` leaves it out. */
  readonly rubric: string;
}
