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

/** How an answer was graded. */
export interface Grade {
  /** Such as `4.1`. */
  readonly assignment: string;
  /**
   * - `stopped`: a limit ended it.
   * - `by hand`: the grader cannot tell, and says why. Somebody should look at it.
   */
  readonly verdict: Verdict | 'stopped' | 'by hand';
  readonly points: number;
  readonly of: number;
  /** For the student. */
  readonly message: string;
  /** The same as HTML, with the run that shows it; where pictures were asked for. */
  readonly html?: string;
}

export interface GradingOptions {
  /** Who has written it: some questions are for each student others. */
  readonly student?: string;
  /** Whether a value is to be right in the student's own case, and no longer in that of a notebook without a name. */
  readonly ownCases?: boolean;
  /** Whether a grade has the picture of the run that shows a mistake. */
  readonly pictures?: boolean;
}

/** Of the questions that an answer was asked, so many are asked again. */
const ASKED_AGAIN = 300;

/** Whether a cell hands something in. */
export const isAssignment = (cell: string): boolean => findAssignments(cell).length > 0;

/**
 * Grades what a cell hands in: the checks and engines run out here, and ask the functions of the cell in a box.
 *
 * @param above the cells above it, of which it gets what it needs
 */
export async function gradeCell(
  above: readonly string[],
  cell: string,
  { student = '', ownCases = false, pictures = false }: GradingOptions = {},
): Promise<Grade[]> {
  const all = (verdict: Grade['verdict'], message: string) => zeroGrades(cell, verdict, message);

  let own: Statement[];
  try {
    own = parseStatements(cell);
  } catch (error) {
    return all('wrong shape', `The cell is no TypeScript: ${(error as Error).message}`);
  }
  const needed = findDependencies(above.flatMap(readable), own);
  const open = () => opened(needed, own);
  const { box, threw, lacked } = await open();
  const handedIn = box.limit() === null ? handedInTo(box) : [];
  if (handedIn.length === 0) {
    const limit = box.limit();
    if (limit !== null) return all('stopped', limit);
    if (lacked !== null) return all('by hand', lacks(lacked));
    if (threw?.name === 'NotStarted') return all('not started', threw.message);
    // It could be read out here: the box knows less of the language.
    if (threw?.name === 'SyntaxError' || threw?.name === 'InternalError')
      return all('by hand', `The grader cannot read this answer: ${threw.message}`);
    return all(
      'wrong shape',
      threw ? `Your code threw ${threw.name}: ${threw.message}` : 'Nothing was handed in.',
    );
  }
  const grades: Grade[] = [];
  for (const one of handedIn) {
    const called = findCheck(one.name);
    if (called === undefined) continue;
    box.asked.length = 0;
    const feedback = withStudentQuestions({ student, ownCases }, () => called(...one.given));
    const { assignment, verdict, points, of, message } = feedback;
    const grade: Grade = { assignment, verdict, points, of, message };
    const [limit, missing] = [box.limit(), box.lacked()];
    if (limit !== null) grades.push({ ...grade, verdict: 'stopped', points: 0, message: limit });
    else if (verdict !== 'right' && verdict !== 'not started' && missing !== null) {
      grades.push({ ...grade, verdict: 'by hand', points: 0, message: lacks(missing) });
    } else if (points > 0 && !(await isSteady(box, open))) {
      grades.push({ ...grade, verdict: 'by hand', points: 0, message: UNSTEADY });
    } else grades.push(pictures ? { ...grade, html: await htmlOf(feedback) } : grade);
  }
  return grades;
}

/** The same grade for all that a cell should hand in. */
export const zeroGrades = (cell: string, verdict: Grade['verdict'], message: string): Grade[] =>
  findAssignments(cell).map((one) => ({ ...one, verdict, points: 0, message }));

const lacks = (name: string): string =>
  `Your answer needs ${name}, which the grader does not have. Somebody will look at it.`;

const UNSTEADY =
  'Asked the same again in another order, your code answers otherwise: it counts the calls, or keeps something between them. ' +
  'Somebody will look at it.';

/** As the notebook shows it; without the picture where the package that draws it is not installed. */
async function htmlOf(feedback: DisplayableFeedback): Promise<string> {
  try {
    return String((await feedback[displaySymbol]())['text/html']);
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    return escapeMarkup(feedback.message);
  }
}

/** Most cells above an assignment are the same in all notebooks of a class. */
const read = new Map<string, Statement[]>();
const MOST_READ = 2_000;

/** A cell above that cannot be read declares nothing that could be needed. */
function readable(cell: string): Statement[] {
  const known = read.get(cell);
  if (known !== undefined) return known;
  let statements: Statement[] = [];
  try {
    statements = parseStatements(cell);
  } catch {}
  if (read.size >= MOST_READ) read.clear();
  read.set(cell, statements);
  return statements;
}

/** A new box in which these statements have run, up to the first of the cell's own that threw. */
async function opened(
  needed: readonly Statement[],
  own: readonly Statement[],
): Promise<{ readonly box: Sandbox; readonly threw: Error | null; readonly lacked: string | null }> {
  const box = await createSandbox(NAMES);
  let lacked: string | null = null;
  /** What needs an engine is not here, nor what is made from that. */
  const run = ({ code, names, foreign }: Statement): Error | null => {
    let threw: Error | null = null;
    try {
      if (foreign === undefined) box.run(code);
    } catch (error) {
      threw = error as Error;
    }
    if (box.limit() !== null) return threw;
    const missing = box.lacked() ?? foreign ?? null;
    if (threw !== null || missing !== null) box.lack(names);
    lacked ??= missing;
    return threw;
  };
  for (const statement of needed) run(statement);
  lacked = null;
  for (const statement of own) {
    const threw = run(statement);
    if (threw !== null) return { box, threw, lacked };
  }
  return { box, threw: null, lacked };
}

/** Names that mean something in a notebook: those of the library, and Node's. */
const NAMES = [...Object.keys(library), ...Object.getOwnPropertyNames(globalThis)];

function handedInTo(box: Sandbox): CheckCall[] {
  try {
    return box.handedIn();
  } catch {
    return [];
  }
}

/** Whether an answer says the same in a box of its own, asked backwards: one that counts the calls does not. */
async function isSteady({ asked }: Sandbox, open: () => ReturnType<typeof opened>): Promise<boolean> {
  const { box } = await open();
  handedInTo(box);
  const every = Math.max(1, Math.floor(asked.length / ASKED_AGAIN));
  try {
    return asked
      .filter((_, i) => i % every === 0)
      .reverse()
      .every((question) => box.again(question) === question.said);
  } catch {
    return false;
  }
}
