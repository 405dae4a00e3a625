import type { Verdict } from '../assignments/shared/feedback.js';
import { withStudentQuestions } from '../assignments/shared/per-student-questions.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import * as library from '../index.js';
import { displaySymbol } from '../jupyter/display.js';
import type { DisplayableFeedback } from '../notebook/display-feedback.js';
import { type CheckCall, createSandbox, type Sandbox } from '../sandbox/quickjs-sandbox.node.js';
import { ArgumentError } from '../util/errors.js';
import { findDependencies, parseStatements, type Statement } from './cell-statements.js';
import { findAssignments, findCheck } from './find-assignments.js';

/** The grade of one answer. */
export interface Grade {
  /** The assignment's number, such as `4.1`. */
  readonly assignment: string;
  /** The check's verdict, `stopped` if the answer exceeded a limit, or `by hand` if it needs manual grading. */
  readonly verdict: Verdict | 'stopped' | 'by hand';
  readonly points: number;
  /** The maximum number of points. */
  readonly of: number;
  /** Feedback for the student. */
  readonly message: string;
  /** The feedback as HTML, with a figure of the failing run. Present if `pictures` is set. */
  readonly html?: string;
}

export interface GradingOptions {
  /** The student's name, which seeds some of the test inputs. */
  readonly student?: string;
  /** Whether an answer that is a value must solve the student's individual case instead of the common one. */
  readonly ownCases?: boolean;
  /** Whether to add `html` to each grade, with a figure of the failing run. */
  readonly pictures?: boolean;
}

/** The approximate number of calls replayed to check that an answer is deterministic. */
const REPLAYED_CALLS = 300;

/**
 * Grades the answers in a cell. The checks and engines run on the host, and call the cell's functions in a sandbox.
 *
 * @param above the earlier code cells, whose declarations the answer may use
 */
export async function gradeCell(
  above: readonly string[],
  cell: string,
  { student = '', ownCases = false, pictures = false }: GradingOptions = {},
): Promise<Grade[]> {
  const gradeAll = (verdict: Grade['verdict'], message: string) => zeroGrades(cell, verdict, message);

  let own: Statement[];
  try {
    own = parseStatements(cell);
  } catch (error) {
    return gradeAll('wrong shape', `The cell is not valid TypeScript: ${(error as Error).message}`);
  }
  const needed = findDependencies(above.flatMap(parseCached), own);
  const open = () => runInSandbox(needed, own);
  const { sandbox, error, unavailable } = await open();
  const checkCalls = sandbox.limit() === null ? readCheckCalls(sandbox) : [];
  if (checkCalls.length === 0) {
    const limit = sandbox.limit();
    if (limit !== null) return gradeAll('stopped', limit);
    if (unavailable !== null) return gradeAll('by hand', formatUnavailable(unavailable));
    if (error?.name === 'NotStarted') return gradeAll('not started', error.message);
    // The host parsed it, so QuickJS must lack a language feature.
    if (error?.name === 'SyntaxError' || error?.name === 'InternalError')
      return gradeAll(
        'by hand',
        `The grader cannot parse this answer, so it will be graded by hand: ${error.message}`,
      );
    return gradeAll(
      'wrong shape',
      error
        ? `Your code threw ${error.name}: ${error.message}`
        : 'The cell never calls its check. Call check.NAME(…) at the top level of the cell.',
    );
  }
  const grades: Grade[] = [];
  for (const item of checkCalls) {
    const runCheck = findCheck(item.name);
    if (runCheck === undefined) continue;
    sandbox.calls.length = 0;
    const feedback = withStudentQuestions({ student, ownCases }, () => runCheck(...item.given));
    const { assignment, verdict, points, of, message } = feedback;
    const grade: Grade = { assignment, verdict, points, of, message };
    const [limit, missing] = [sandbox.limit(), sandbox.takeUnavailable()];
    if (limit !== null) grades.push({ ...grade, verdict: 'stopped', points: 0, message: limit });
    else if (verdict !== 'right' && verdict !== 'not started' && missing !== null) {
      grades.push({ ...grade, verdict: 'by hand', points: 0, message: formatUnavailable(missing) });
    } else if (points > 0 && !(await isDeterministic(sandbox, open))) {
      grades.push({ ...grade, verdict: 'by hand', points: 0, message: STATEFUL_MESSAGE });
    } else grades.push(pictures ? { ...grade, html: await renderFeedback(feedback) } : grade);
  }
  return grades;
}

/** Gives zero points, with one verdict and message, to every assignment in a cell. */
export const zeroGrades = (cell: string, verdict: Grade['verdict'], message: string): Grade[] =>
  findAssignments(cell).map((item) => ({ ...item, verdict, points: 0, message }));

const formatUnavailable = (name: string): string =>
  `Your answer needs ${name}, which is not available in the grader. It will be graded by hand.`;

const STATEFUL_MESSAGE =
  'Your code gives different results when the same calls are made in another order, so it keeps state between calls. It will be graded by hand.';

/** Renders feedback as the notebook does, or as plain text if the export package is not installed. */
async function renderFeedback(feedback: DisplayableFeedback): Promise<string> {
  try {
    return String((await feedback[displaySymbol]())['text/html']);
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    return escapeMarkup(feedback.message);
  }
}

/** Most earlier cells are identical across a class. */
const statementCache = new Map<string, Statement[]>();
const MAX_CACHED_CELLS = 2_000;

/** Parses an earlier cell. One with a syntax error declares nothing. */
function parseCached(cell: string): Statement[] {
  const known = statementCache.get(cell);
  if (known !== undefined) return known;
  let statements: Statement[] = [];
  try {
    statements = parseStatements(cell);
  } catch {}
  if (statementCache.size >= MAX_CACHED_CELLS) statementCache.clear();
  statementCache.set(cell, statements);
  return statements;
}

/** Runs the statements in a new sandbox, stopping at the first of the cell's own that throws. */
async function runInSandbox(
  needed: readonly Statement[],
  own: readonly Statement[],
): Promise<{ readonly sandbox: Sandbox; readonly error: Error | null; readonly unavailable: string | null }> {
  const sandbox = await createSandbox(NAMES);
  let unavailable: string | null = null;
  /** Marks a statement's names as unavailable if it fails or depends on something unavailable. */
  const run = ({ code, names, foreign }: Statement): Error | null => {
    let error: Error | null = null;
    try {
      if (foreign === undefined) sandbox.run(code);
    } catch (thrown) {
      error = thrown as Error;
    }
    if (sandbox.limit() !== null) return error;
    const missing = sandbox.takeUnavailable() ?? foreign ?? null;
    if (error !== null || missing !== null) sandbox.markUnavailable(names);
    unavailable ??= missing;
    return error;
  };
  for (const statement of needed) run(statement);
  unavailable = null;
  for (const statement of own) {
    const error = run(statement);
    if (error !== null) return { sandbox, error, unavailable };
  }
  return { sandbox, error: null, unavailable };
}

/** The names that exist in a notebook: the library's exports and Node's globals. */
const NAMES = [...Object.keys(library), ...Object.getOwnPropertyNames(globalThis)];

function readCheckCalls(sandbox: Sandbox): CheckCall[] {
  try {
    return sandbox.checkCalls();
  } catch {
    return [];
  }
}

/** Replays calls in reverse order in a new sandbox, to detect an answer that keeps state between them. */
async function isDeterministic(
  { calls }: Sandbox,
  open: () => ReturnType<typeof runInSandbox>,
): Promise<boolean> {
  const { sandbox } = await open();
  readCheckCalls(sandbox);
  const stride = Math.max(1, Math.floor(calls.length / REPLAYED_CALLS));
  try {
    return calls
      .filter((_, i) => i % stride === 0)
      .reverse()
      .every((call) => sandbox.replay(call) === call.reply);
  } catch {
    return false;
  }
}
