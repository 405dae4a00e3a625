import {
  checkArray,
  checkFunction,
  checkNumber,
  checkOptionNames,
  checkRecord,
  checkString,
  invalidArgument,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/** The source of a pattern for an assignment's id. Ids occur in file names, CSV columns and Markdown. */
export const ID_PATTERN = '[A-Za-z0-9_$]+(?:[.-][A-Za-z0-9_$]+)*';

/** Validates the options of `assignment()`. */
export function validateAssignment(definition: unknown): void {
  const allowed = ['name', 'id', 'points', 'checks', 'hidden', 'cases', 'mistakes', 'hints', 'withheld'];
  const {
    name,
    id = name,
    points,
    checks,
    hidden,
    cases,
    mistakes = [],
    hints = [],
  } = checkOptionNames('assignment()', definition, allowed);
  if (
    typeof name !== 'string' ||
    !/^[A-Za-z_]\w*$/.test(name) ||
    name === 'then' ||
    name in Object.prototype
  ) {
    throw invalidArgument('`name` of assignment()', "an identifier, such as 'commitParticipant'", name);
  }
  const where = `of the assignment '${name}'`;
  validateId(`\`id\` ${where}`, id);
  const total = checkNumber(`\`points\` ${where}`, points, 0, MAX_POINTS);
  if (cases !== undefined) checkFunction(`\`cases\` ${where}`, cases, "from `pick` to a student's case");
  const visible = readPartialPoints(`\`checks\` ${where}`, checks);
  if (visible.length === 0) throw new ArgumentError(`\`checks\` ${where} is empty. Add at least one check.`);
  const all = [...visible, ...(hidden === undefined ? [] : readPartialPoints(`\`hidden\` ${where}`, hidden))];
  const partial = all.reduce((sum, one) => sum + one, 0);
  if (partial > total + 1e-9) {
    throw new ArgumentError(
      `The checks ${where} earn ${partial} points, but its \`points\` is ${total}. Raise \`points\`, or lower those of a check.`,
    );
  }
  for (const [i, mistake] of checkArray(`\`mistakes\` ${where}`, mistakes).entries()) {
    const { when, message } = checkOptionNames(`\`mistakes[${i}]\` ${where}`, mistake, ['when', 'message']);
    checkFunction(
      `\`mistakes[${i}].when\` ${where}`,
      when,
      'from the answer and the failure to true or false',
    );
    checkString(`\`mistakes[${i}].message\` ${where}`, message);
  }
  for (const [i, hint] of checkArray(`\`hints\` ${where}`, hints).entries())
    checkString(`\`hints[${i}]\` ${where}`, hint);
}

/** Validates the options of `writtenAnswer()`. */
export function validateWrittenAnswer(definition: unknown): void {
  const { id, points, rubric } = checkOptionNames('writtenAnswer()', definition, ['id', 'points', 'rubric']);
  validateId('`id` of writtenAnswer()', id);
  checkNumber(`\`points\` of the written answer '${id}'`, points, 0, MAX_POINTS);
  checkString(`\`rubric\` of the written answer '${id}'`, rubric);
}

export const MAX_POINTS = 10_000;

function validateId(what: string, id: unknown): void {
  if (typeof id === 'string' && new RegExp(`^${ID_PATTERN}$`).test(id)) return;
  throw invalidArgument(what, "letters and digits, joined by dots or hyphens, such as 'A.1'", id);
}

/** Validates checks, and returns the partial points of each. */
function readPartialPoints(what: string, checks: unknown): number[] {
  if (typeof checks === 'function') return [0];
  return Object.entries(checkRecord(what, checks, 'a function, or an object with functions by name')).map(
    ([name, check]) => {
      if (typeof check === 'function') return 0;
      const which = `'${name}' in ${what}`;
      checkRecord(which, check, 'a function, or { points, run }');
      const { points, run } = checkOptionNames(which, check, ['points', 'run']);
      checkFunction(`\`run\` of ${which}`, run, 'that tests the answer');
      return checkNumber(`\`points\` of ${which}`, points, 0);
    },
  );
}
