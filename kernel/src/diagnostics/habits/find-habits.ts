/**
 * Finds mistakes that come from Python, Java, IPython or pasted text, and says what to write instead.
 *
 * Advice replaces the errors that a mistake causes. If it causes none, the advice is a warning, and the cell runs.
 */
import type { Ts } from '../../compiler/typescript-api.js';
import { ARITHMETIC } from './arithmetic.js';
import { COLLECTIONS } from './collections.js';
import { COMPARISONS } from './comparisons.js';
import { adviseOnFinalObject, FINAL_OBJECT } from './final-object.js';
import { FOREIGN_MEMBERS } from './foreign-members.js';
import { FOREIGN_NAMES } from './foreign-names.js';
import { FOREIGN_SYNTAX } from './foreign-syntax.js';
import { type Finding, fillIn, type Habit, type TextHabit, type TreeHabit } from './habit.js';
import { dropUninferredState, MISSING_FIELDS } from './missing-fields.js';
import { MISSING_VALUES } from './missing-values.js';
import { STATEMENTS } from './statements.js';
import { STRINGS } from './strings.js';
import { TYPE_MISMATCHES } from './type-mismatches.js';
import { TypedSource } from './typed-source.js';
import { UNDECLARED_STATE } from './undeclared-state.js';

/** The table. The first row that matches a line or a node wins. */
const HABITS: readonly Habit[] = [
  ...STRINGS,
  ...FOREIGN_SYNTAX,
  ...FOREIGN_NAMES,
  ...FINAL_OBJECT,
  ...STATEMENTS,
  ...FOREIGN_MEMBERS,
  ...ARITHMETIC,
  ...COMPARISONS,
  ...MISSING_VALUES,
  ...COLLECTIONS,
  ...MISSING_FIELDS,
  ...UNDECLARED_STATE,
  ...TYPE_MISMATCHES,
];

/** The code of the diagnostics that hold advice. The compiler's own start at 1000. */
export const ADVICE = 1;
/** A cell of pure Python has a mistake in every line, and the first few make the point. */
const MAX_SHOWN = 4;
/** The compiler's codes for a name that is not declared. */
const UNKNOWN_NAME = new Set([2304, 2503, 2552, 2580, 2582, 2584, 2591, 2593, 18004]);

export interface Review {
  /** The errors, with advice in place of those that it explains. */
  readonly errors: readonly Ts.Diagnostic[];
  readonly warnings: readonly Ts.Diagnostic[];
}

/** The warnings of files without errors. A module keeps its syntax tree until it is edited. */
const reviewed = new WeakMap<Ts.SourceFile, readonly Ts.Diagnostic[]>();

/** Reviews a cell and its modules, which have the given errors. It never adds an error to a file that has none. */
export function reviewFiles(
  ts: typeof Ts,
  program: Ts.Program,
  files: readonly Ts.SourceFile[],
  errors: readonly Ts.Diagnostic[],
): Review {
  const reviews = files.map((file): Review => {
    const own = errors.filter((error) => error.file === file);
    const warnings = own.length === 0 && reviewed.get(file);
    if (warnings) return { errors: [], warnings };
    try {
      const review = reviewFile(ts, program, file, own);
      if (own.length === 0) reviewed.set(file, review.warnings);
      return review;
    } catch {
      // Advice must not stop a cell, even one that is nested too deeply for it.
      return { errors: own, warnings: [] };
    }
  });
  const others = errors.filter(({ file }) => !file || !files.includes(file));
  return {
    errors: [...reviews.flatMap((review) => review.errors), ...others],
    warnings: reviews.flatMap((review) => review.warnings).slice(0, MAX_SHOWN),
  };
}

/** Reviews one file. */
export function reviewFile(
  ts: typeof Ts,
  program: Ts.Program,
  file: Ts.SourceFile,
  errors: readonly Ts.Diagnostic[],
): Review {
  if (program.getSyntacticDiagnostics(file).length > 0) {
    return { errors: explainSyntaxErrors(ts, file, errors), warnings: [] };
  }
  const explained = new Set<Ts.Diagnostic>();
  const advice: Ts.Diagnostic[] = [];
  const warnings: Ts.Diagnostic[] = [];
  const source = new TypedSource(ts, file, program.getTypeChecker());
  const habits = groupByKind(ts);
  const visit = (node: Ts.Node): void => {
    for (const habit of habits.get(node.kind) ?? []) {
      if (habit.needsError && errors.length === 0) continue;
      const found = habit.advise(node as never, source);
      if (!found) continue;
      const finding = { at: node, ...(typeof found === 'string' ? { message: found } : found) };
      const caused = errors.filter((error) => isCausedBy(error, finding));
      // Advice for the code around this node may have explained the same errors.
      const isNew = caused.some((error) => !explained.has(error));
      if (habit.needsError && !isNew) continue;
      for (const error of caused) explained.add(error);
      const diagnostic = createAdvice(file, finding.at.getStart(), finding.at.end, finding.message);
      (caused.length > 0 ? advice : warnings).push(diagnostic);
      break;
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  const others = errors.filter((error) => !explained.has(error));
  const all = advice.length > 0 ? [...selectFirst(advice), ...others].sort(byPosition) : others;
  return { errors: dropUninferredState(ts, all), warnings: selectFirst(warnings) };
}

/** Replaces syntax errors with advice. Errors after the first mistake are dropped, because the parser has lost its way. */
export function explainSyntaxErrors(
  ts: typeof Ts,
  file: Ts.SourceFile,
  errors: readonly Ts.Diagnostic[],
): readonly Ts.Diagnostic[] {
  if (errors.length === 0) return errors;
  for (const statement of file.statements) {
    const start = statement.getStart(file);
    if (errors.some((error) => (error.start ?? 0) < start)) break;
    const message = adviseOnFinalObject(ts, statement);
    if (message) return [createAdvice(file, start, start + 1, message)];
  }
  const lineOf = ({ start = 0 }: Ts.Diagnostic): number => file.getLineAndCharacterOfPosition(start).line;
  const failed = new Set(errors.map(lineOf));
  const blanked = blankLiterals(file.text);
  const starts = file.getLineStarts();
  const firstFailed = Math.min(...failed);
  const previous = file.getLineAndCharacterOfPosition(
    blanked.slice(0, starts[firstFailed]).trimEnd().length,
  ).line;
  const rows = HABITS.filter((habit): habit is TextHabit => 'pattern' in habit);
  const advice = new Map<TextHabit, Ts.Diagnostic>();
  for (const line of new Set([previous, ...failed])) {
    const start = starts[line] ?? 0;
    const read = (text: string): string => text.slice(start, starts[line + 1]).replace(/\r?\n$/, '');
    const raw = read(file.text);
    // Generated code and data can have huge lines, on which some patterns would be slow.
    if (raw.length > 400) continue;
    for (const row of rows) {
      if (!failed.has(line) && !row.failsLater) continue;
      const match = new RegExp(row.pattern, `${row.pattern.flags}d`).exec(row.isRaw ? raw : read(blanked));
      if (!match?.indices) continue;
      const groups = match.indices.map((range) => range && raw.slice(...range).trim());
      const message =
        typeof row.advice === 'string'
          ? fillIn(row.advice, groups)
          : row.advice(...groups.map((one) => one ?? ''));
      const from = start + match.index + Math.max(0, match[0].search(/[^ \t]/));
      if (!advice.has(row))
        advice.set(row, createAdvice(file, from, start + match.index + match[0].length, message));
      break;
    }
  }
  const found = selectFirst([...advice.values()]);
  const [first] = found;
  return first ? [...errors.filter((error) => lineOf(error) < lineOf(first)), ...found] : errors;
}

const LITERALS =
  /\/\/.*|\/\*[\s\S]*?\*\/|(?<![\w.])#(?![\w$]+\s*[=;:(]).*|"""[\s\S]*?"""|'''[\s\S]*?'''|(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\.|[^\\`])*`/g;

/** Replaces the contents of strings and comments with spaces. Quotes and the `#` of a Python comment remain. */
function blankLiterals(text: string): string {
  return text.replace(LITERALS, (literal) => {
    const blank = literal.replace(/[^\r\n]/g, ' ');
    if (literal.startsWith('/')) return blank;
    if (literal.startsWith('#')) return `#${blank.slice(1)}`;
    const quote = /^("""|'''|.)/.exec(literal)?.[0] ?? '';
    return quote + blank.slice(quote.length, -quote.length) + quote;
  });
}

let habitsByKind: Map<Ts.SyntaxKind, TreeHabit[]> | undefined;

function groupByKind(ts: typeof Ts): ReadonlyMap<Ts.SyntaxKind, readonly TreeHabit[]> {
  if (habitsByKind) return habitsByKind;
  const groups = new Map<Ts.SyntaxKind, TreeHabit[]>();
  for (const habit of HABITS) {
    if (!('kind' in habit)) continue;
    const kind = ts.SyntaxKind[habit.kind];
    groups.set(kind, [...(groups.get(kind) ?? []), habit]);
  }
  // Set last, because an interrupt can stop this function anywhere.
  habitsByKind = groups;
  return groups;
}

function isCausedBy(
  { code, start = 0 }: Ts.Diagnostic,
  { at, scope = at, names = [] }: Finding & { readonly at: Ts.Node },
): boolean {
  const containsError = (node: Ts.Node): boolean => node.getStart() <= start && start < node.end;
  return names.some(containsError) || (!UNKNOWN_NAME.has(code) && containsError(scope));
}

function createAdvice(file: Ts.SourceFile, start: number, end: number, message: string): Ts.Diagnostic {
  // Spread syntax before abbreviated code would be a row of dots.
  const messageText = message.replaceAll('...…', '...items');
  return { file, start, length: end - start, messageText, code: ADVICE, category: 1 };
}

const byPosition = (a: Ts.Diagnostic, b: Ts.Diagnostic): number => (a.start ?? 0) - (b.start ?? 0);

/** Returns the first few distinct pieces of advice, in the order of the source. */
function selectFirst(advice: readonly Ts.Diagnostic[]): Ts.Diagnostic[] {
  return [...advice]
    .sort(byPosition)
    .filter(
      (one, index, all) => all.findIndex(({ messageText }) => messageText === one.messageText) === index,
    )
    .slice(0, MAX_SHOWN);
}
