/**
 * Prepares the guesses of a teacher's notebook, which may have been answered, copied or rewritten. JupyterLab takes a guess's
 * buttons and judge from metadata that the teacher does not see, so a handout derives them from the text.
 */
import { assignIds } from '../../jupyter/cell-fingerprint.js';
import { clearGuesses, listGuesses, removeGuesses } from '../../jupyter/guess-line.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { toRecord } from '../../jupyter/parse-ipynb.js';
import { splitCell } from '../../syntax/split-cell.js';
import { type Choice, parseChoices } from './guess-choices.js';

/** The mark of a guess, in any case and with any spacing. */
const NEAR_MARK = /\/\/\s*yours\b/i;

/** What the text says about a cell's buttons and judge. */
interface Guess {
  readonly choices?: readonly Choice[] | undefined;
  /** The position of the cell that gives the verdict. */
  readonly judge?: number | undefined;
  /** Whether code computes with the value and nothing marks it as a guess, so that emptying it would break the notebook. */
  readonly isInput?: boolean;
  readonly problems: readonly string[];
}

/** Empties each guess, and gives it the buttons that its comment lists and the judge that names it. Never pass a student's copy. */
export function resetGuesses<Given extends Notebook>(notebook: Given): Given {
  const guesses = notebook.cells.map((_, i) => describeGuess(notebook.cells, i));
  // A judge is named by its id, and cells have those only since format 4.5.
  const identified = assignIds(notebook.cells);
  const lacksId = guesses.some(
    ({ judge }) => judge !== undefined && identified[judge]?.id !== notebook.cells[judge]?.id,
  );
  const cells = (lacksId ? identified : notebook.cells).map((cell, i) => {
    const { choices, judge, isInput } = guesses[i] as Guess;
    if (cell.cell_type !== 'code' || isInput) return cell;
    const judgedBy = judge === undefined ? undefined : identified[judge]?.id;
    return writeMetadata({ ...cell, source: clearGuesses(getSource(cell)) }, choices, judgedBy);
  });
  const nbformat_minor = Math.max(notebook.nbformat_minor ?? 0, 5);
  return { ...notebook, cells, ...(lacksId && { nbformat_minor }) };
}

/** Describes each guess whose buttons or judge cannot be derived from the text, and how to correct it. */
export function checkGuesses({ cells }: Notebook): string[] {
  return cells.flatMap((_, i) => describeGuess(cells, i).problems);
}

/** A declaration whose value is not `null`. The group is its variable. */
const FILLED = /\b(?:const|let|var)\s+([\p{ID_Continue}$]+)[^=]*=\s*(?!\s|null\b)/u;

/** Lists the marked variables that have a value and a judge, also on lines that `resetGuesses` cannot empty. */
export function findAnsweredGuesses({ cells }: Notebook): { readonly cell: number; readonly name: string }[] {
  const codes = cells.map(getCode);
  return codes.flatMap((code, cell) =>
    code
      .split('\n')
      .flatMap((line) => (NEAR_MARK.test(line) ? (FILLED.exec(line)?.[1] ?? []) : []))
      .filter((name) => codes.slice(cell).some((later) => callsGuessed(later, name)))
      .map((name) => ({ cell, name })),
  );
}

function writeMetadata(cell: Cell, choices: Guess['choices'], judgedBy: string | undefined): Cell {
  const earlier = toRecord(cell.metadata).quorumlab;
  // An entry that has become empty stays, so that an update replaces the one in a student's copy.
  if (earlier === undefined && choices === undefined && judgedBy === undefined) return cell;
  const { choices: _choices, judgedBy: _judgedBy, ...others } = toRecord(earlier);
  const quorumlab = { ...others, ...(choices && { choices }), ...(judgedBy && { judgedBy }) };
  return { ...cell, metadata: { ...cell.metadata, quorumlab } };
}

function describeGuess(cells: readonly Cell[], index: number): Guess {
  const code = getCode(cells[index]);
  const unreadable = removeGuesses(code)
    .split('\n')
    .find((line) => NEAR_MARK.test(line));
  if (unreadable !== undefined) {
    const problem = `this line is handed out as it is, without buttons, because it does not have the form of a guess. Write it like const name = null; // yours: 'yes' or 'no'. If it is no guess, reword its comment.\n  ${unreadable.trim()}`;
    return { problems: [problem] };
  }
  const [guess, another] = listGuesses(code);
  if (guess === undefined) return { problems: [] };
  const { name, value, offer } = guess;
  if (another !== undefined) {
    const problem = `the guesses ${name} and ${another.name} get no buttons and no judge, because they share a cell. Put each in its own cell.`;
    return { problems: [problem] };
  }
  const { judge, problem: judgeProblem } = findJudge(cells, index, name);
  if (judgeProblem !== undefined && value !== undefined && isUsedAsInput(cells.slice(index), name)) {
    const problem = `${name} is handed out with the value ${value}, because other code uses it and no cell calls guessed with it. If it is a guess, set it to null. Otherwise reword its comment.`;
    return { isInput: true, problems: [problem] };
  }
  const { choices, problem: choicesProblem } = parseChoices(offer);
  const problems = [
    choicesProblem && `the guess ${name} gets no buttons, because ${choicesProblem}`,
    judgeProblem && `the guess ${name} gets no verdict, because ${judgeProblem}`,
  ];
  return { choices, judge, problems: problems.filter((one) => one !== undefined) };
}

/** Finds the first cell below a guess that calls `guessed` with its name. */
function findJudge(
  cells: readonly Cell[],
  index: number,
  name: string,
): { readonly judge?: number; readonly problem?: string } {
  const advice = `Add a cell below it that calls guessed(${name}, …).`;
  let problem = `no cell below it calls guessed with that name. ${advice}`;
  for (let judge = index + 1; judge < cells.length; judge++) {
    const code = getCode(cells[judge]);
    // Any further call is about the other guess, whose result it would give away.
    if (listGuesses(code).some((guess) => guess.name === name)) {
      problem = `another guess has the same name, and no cell between them calls guessed with it. Rename one of them. ${advice}`;
      break;
    }
    if (callsGuessed(code, name)) return { judge };
  }
  // A cell that judges its own guess needs no other.
  return callsGuessed(getCode(cells[index]), name) ? {} : { problem };
}

/** Whether the first cell has never been a guess, and it or a later one uses its variable other than for a verdict. */
function isUsedAsInput(cells: readonly Cell[], name: string): boolean {
  if (toRecord(cells[0]?.metadata).quorumlab !== undefined) return false;
  return cells
    .map((cell) => removeGuesses(getCode(cell)))
    .some((code) => hasTokens(code, name) && !callsGuessed(code, name));
}

const callsGuessed = (code: string, name: string): boolean => hasTokens(code, `guessed ( ${name}`);

/** Whether code has these tokens, which are separated by spaces. Comments do not count. */
const hasTokens = (code: string, wanted: string): boolean =>
  Array.from(splitCell(code)).some(({ tokens }) => ` ${tokens} `.includes(` ${wanted} `));

const getCode = (cell: Cell | undefined): string => (cell?.cell_type === 'code' ? getSource(cell) : '');
