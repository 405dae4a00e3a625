import type { Property } from '../../engines/properties/properties.js';
import { attachLoneStep, getFailedRun, isTrivial } from '../../engines/results/failed-run.js';
import { nameNodes } from '../../engines/results/list-steps.js';
import type { Run } from '../../engines/simulate/run.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import type { Move } from '../../engines/state-space/moves.js';
import type { Judgement } from '../../experiments/consensus/judge-candidates.js';
import type { SpaceTimeOptions } from '../../figures/diagrams/space-time/options.js';
import type { System } from '../../model/system.js';
import { type Fields, formatValue, isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError, ProtocolError, QuestionError } from '../../util/arguments/errors.js';
import { formatThrown, isThenable } from '../../util/arguments/user-values.js';
import { AddressSpaceError } from '../../util/resources/address-space.js';
import { locateError } from './locate-error.js';
import { takeStandIn } from './stand-ins.js';

/**
 * The verdict of a check. Notebooks, reports and the grader match on these labels. 'not checked' means that the check
 * could not finish, and the grader leaves such an answer to the teacher.
 */
export type Verdict = 'not started' | 'wrong shape' | 'known mistake' | 'wrong' | 'not checked' | 'right';

/** The result of checking one answer, before it is scored. */
export interface Finding {
  readonly verdict: Verdict;
  /** The explanation, in one to three sentences. Lines that follow are a list if they start with `• `, and otherwise shown verbatim. */
  readonly message: string;
  /** A flaw that costs no points, such as a failure at a size that is not graded. It is added to the message, and `run` is shown even after a pass. */
  readonly caution?: string;
  /** The part of `message` that comes from the assignment's `mistakes`. Only its mathematics is typeset. */
  readonly mistake?: string;
  /** Where the answer threw an exception: the cell or file, the line and the function, and then its callers. */
  readonly location?: string;
  /** A run that illustrates the message, or that leads to the error of a handler. */
  readonly run?: Run | null;
  /** The names of the nodes in `run`. */
  readonly names?: readonly string[];
  /** For a service, the number of servers, which are the first nodes of `run`. Only their states are listed, without decisions. */
  readonly servers?: number;
  /** Options of `spaceTime` for drawing `run`, such as `label` and `highlight`. Without them, a run in rounds is drawn by `roundTable`. */
  readonly diagram?: SpaceTimeOptions;
  /** Judgements of consensus protocols, displayed as a matrix. */
  readonly judged?: readonly Judgement[];
  /** Partial credit for an answer that is not right, from 0 to 1. The points are rounded down. */
  readonly share?: number;
  /** Set if parts are unanswered, and no mistake was found in the others. A cell shows 'incomplete' in place of 'wrong'. */
  readonly incomplete?: true;
  /** The student's own case, for assignments whose data differ between students. */
  readonly task?: Task;
  /** The name of the property that failed. */
  readonly property?: string;
  /** What `play` needs to step through `run`. */
  readonly witness?: Witness;
}

/** A finding with notes on the parts that are still `todo()`, which `runChecks` turns into a sentence. */
export interface OpenFinding extends Finding {
  /** The open parts of an answer that has other parts. */
  readonly open?: readonly string[];
  /** The handlers or functions in which the check has reached a `todo()`. They are not named for an untouched answer. */
  readonly reached?: readonly string[];
  /** Whether the check stopped at a `todo()` that has no name, so that the check's name must stand for it. */
  readonly isUnnamed?: boolean;
  /** Whether the check has read an open part, and passes whatever its value. */
  readonly ignoresOpenParts?: true;
}

/** A counterexample, as the moves that produce it. */
export interface Witness {
  readonly system: System;
  readonly faults: ExploreFaults;
  readonly property: Property;
  readonly moves: readonly Move[];
}

/** A scored finding. */
export interface Feedback extends Finding {
  /** The assignment's id, such as `plan`, which is the same in every edition of the workbook. */
  readonly id: string;
  /** Its number in the latest edition that has it, such as `4.1`. For a course's own assignment, its id. */
  readonly assignment: string;
  readonly points: number;
  readonly of: number;
  /** Whether the check that failed is a hidden one, which the student's notebook does not run. */
  readonly hidden?: boolean;
  /** Present only where hidden checks run. */
  readonly passedChecks?: PassedChecks;
  /** What each check tested, if several have passed. A cell shows this folded. */
  readonly details?: readonly string[];
  /** The hints of the assignment, if the answer is not right. */
  readonly hints?: readonly string[];
}

/** The number of visible checks that an answer has passed, and the positions of the hidden ones, whose names are secret. */
export interface PassedChecks {
  readonly visible: number;
  readonly hidden: readonly number[];
}

/** A per-student case: the text that follows "Your case:", and its data as table rows. */
export interface Task {
  readonly text: string;
  readonly given?: readonly { readonly [column: string]: string | number }[];
}

/** A common wrong answer, and the feedback on it. */
export interface Mistake<Rule> {
  readonly rule: Rule;
  readonly message: string;
  /** Finds a run that shows the consequence. */
  readonly findEvidence?: () => Evidence;
}

export type Evidence = Pick<Finding, 'run' | 'names'>;

export const NOT_STARTED = 'Replace todo() with your answer.';

export class NotStarted extends Error {
  /** How many have been thrown, which shows whether a check has caught one. */
  static count = 0;
  override readonly name = 'NotStarted';

  constructor(message: string) {
    super(message);
    NotStarted.count++;
  }

  /** A stub such as `inRounds(todo())` throws before its check is called. The cell then shows this, and no error. */
  [Symbol.for('quorumlab.display.instead')](): { readonly 'text/plain': string } {
    const lines = [
      `○ not started. ${this.message} The rest of this cell was not run.`,
      locateError(this) ?? [],
    ];
    return { 'text/plain': lines.flat().join('\n') };
  }
}

/** Ends a check with the verdict "wrong shape". The message is ready to be shown. */
export class AnswerError extends Error {
  override readonly name = 'AnswerError';
}

/** A limit of this machine, or a faulty check, is no verdict on the answer. */
const isBeyondAnswer = (error: unknown): boolean =>
  error instanceof AddressSpaceError || error instanceof QuestionError;

/**
 * Marks the place where a student writes an answer. Until it is replaced, the assignment's check reports "not started"
 * and gives no points. If it is one part of an answer, that part counts as wrong, and the others keep their credit.
 *
 * @throws NotStarted unless a check is looking for the answer's other parts
 * @example
 * const countMessages = (count: number): string => todo();
 * check.countMessages(countMessages).verdict   // 'not started'
 */
export function todo(): never {
  const standIn = takeStandIn();
  if (standIn === null) throw new NotStarted(NOT_STARTED);
  return standIn.value as never;
}

/** Runs a check. Any exception from the answer becomes feedback, never a stack trace. */
export function catchFinding<Result>(check: () => Result): Result | OpenFinding {
  try {
    return check();
  } catch (error) {
    if (isBeyondAnswer(error)) throw error;
    if (isNotStarted(error)) return reportNotStarted(error);
    const isExplained =
      error instanceof ProtocolError || error instanceof ArgumentError || error instanceof AnswerError;
    attachLoneStep(error);
    const failed = getFailedRun(error);
    // The library creates these two, so only the stack of their cause can show the answer.
    const location = locateError(
      error instanceof ProtocolError || error instanceof AnswerError ? error.cause : error,
    );
    return {
      verdict: 'wrong shape',
      message: failed?.headline ?? (isExplained ? error.message : `Your code threw ${formatThrown(error)}`),
      ...(location !== undefined && { location }),
      ...(failed && !isTrivial(failed.run) && { run: failed.run, names: nameNodes(failed.run) }),
    };
  }
}

/** Reports the error of a `todo()`, with the handler that has reached it. */
export function reportNotStarted(error: unknown): OpenFinding {
  const finding: Finding = { verdict: 'not started', message: NOT_STARTED };
  if (!(error instanceof ProtocolError)) return finding;
  return { ...finding, reached: [`the handler '${error.handler.replace(/ from node \d+$/, '')}'`] };
}

/** Tests one part of an answer for partial credit. An exception counts as failure. */
export function passes(check: () => boolean): boolean {
  try {
    return check();
  } catch (error) {
    if (isBeyondAnswer(error)) throw error;
    return false;
  }
}

/** Tests whether `todo()` threw the error, directly or inside a handler. */
export function isNotStarted(error: unknown): boolean {
  return error instanceof NotStarted || (error instanceof ProtocolError && isNotStarted(error.cause));
}

/** Ends the check with the verdict "wrong shape" unless `answer` is a function. `prefix` starts the message. */
export function requireFunction(answer: unknown, call: string, prefix = ''): void {
  if (typeof answer === 'function') return;
  throw new AnswerError(
    `${prefix}The check needs a function that it can call as ${call}, but got ${formatValue(answer)}.`,
  );
}

/** Reports that `call` returned `result` instead of what is `expected`, such as 'true or false'. */
export function wrongResult(call: string, expected: string, result: unknown): AnswerError {
  return new AnswerError(`${call} must be ${expected}, but is ${describeResult(result)}.`);
}

/** Ends the check with the verdict "wrong shape" unless `answer` is an object. `expected` says what it should hold. */
export function requireFields(answer: unknown, expected: string): Fields {
  if (isRecord(answer) && !isThenable(answer)) return answer;
  throw new AnswerError(`The check needs ${expected}, but got ${describeResult(answer)}.`);
}

/** Reports that a field of an answer is missing, or is not what is `expected`, such as '0 or 1'. */
export function wrongField(name: string, expected: string, value: unknown): AnswerError {
  return value === undefined
    ? new AnswerError(`The field \`${name}\` is missing. It must be ${expected}.`)
    : wrongResult(`The field \`${name}\``, expected, value);
}

/** Reports a wrong answer, starting with the known mistake that it matches, if any. */
export function reportWrong(mistake: { readonly message: string } | undefined, explanation: string): Finding {
  return mistake === undefined
    ? { verdict: 'wrong', message: explanation }
    : { verdict: 'known mistake', message: `${mistake.message} ${explanation}` };
}

/** Calls a student's function at every point, and ends the check if a result is not of the `expected` kind. */
export function tabulateAnswer<At extends readonly number[], Result>(
  name: string,
  answer: unknown,
  points: readonly At[],
  expected: string,
  isExpected: (result: unknown) => result is Result,
): { readonly at: At; readonly given: Result }[] {
  const results = points.map((at) => ({ at, given: callAnswer(name, answer, ...at) }));
  return results.map(({ at, given }) => {
    if (isExpected(given)) return { at, given };
    throw wrongResult(formatCall(name, ...at), expected, given);
  });
}

export const isNumber = (value: unknown): value is number =>
  typeof value === 'number' && !Number.isNaN(value);
export const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';

/** Calls a student's function. If it throws, the feedback names the arguments. */
export function callAnswer(name: string, answer: unknown, ...given: number[]): unknown {
  try {
    return ignoreRejection((answer as (...given: unknown[]) => unknown)(...given));
  } catch (error) {
    if (error instanceof NotStarted) throw error;
    throw new AnswerError(`${formatCall(name, ...given)} threw ${formatThrown(error)}`, { cause: error });
  }
}

/** Returns `result`. If a student's function was async, its unhandled rejection would otherwise end the process. */
export function ignoreRejection(result: unknown): unknown {
  if (isThenable(result)) Promise.resolve(result).catch(() => {});
  return result;
}

/** Formats a call as source code: `quorumSize(4, 1, 0)`. */
export const formatCall = (name: string, ...given: readonly number[]): string =>
  `${name}(${given.join(', ')})`;

/** Quotes a wrong result as the student's own, since `f(3) is 5` would read as the right answer. */
export const describeReturn = (call: string, result: string | number | boolean): string =>
  `Your function returns ${result} for ${call}`;

/** Describes a result of the wrong type, with the likely cause. */
export function describeResult(value: unknown): string {
  if (value === undefined) return 'undefined (is a return missing?)';
  if (typeof value === 'string') return `${formatValue(value)}, a string`;
  return isThenable(value) ? 'a Promise (the function must not be async)' : formatEntries(value);
}

const MAX_SHOWN_ENTRIES = 10;

/**
 * Shows the entries of a small array or plain object, since the fault may be in one of them. Unlike JSON, this keeps
 * `undefined` and `NaN` apart from `null`.
 */
export function formatEntries(value: unknown, depth = 2): string {
  // A symbol stands in for a part that is still open.
  if (typeof value === 'symbol') return value.description ?? formatValue(value);
  if (depth === 0) return formatValue(value);
  const formatEntry = (entry: unknown): string => formatEntries(entry, depth - 1);
  if (Array.isArray(value) && value.length <= MAX_SHOWN_ENTRIES)
    return `[${Array.from(value, formatEntry).join(', ')}]`;
  const fields =
    isRecord(value) && Object.getPrototypeOf(value) === Object.prototype ? Object.entries(value) : [];
  if (fields.length === 0 || fields.length > MAX_SHOWN_ENTRIES) return formatValue(value);
  return `{ ${fields.map(([name, entry]) => `${name}: ${formatEntry(entry)}`).join(', ')} }`;
}
