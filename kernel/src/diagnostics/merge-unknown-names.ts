/** A cell that lacks its import, or is run before the cells above it, misses many names. That is one mistake, so it gets one error. */
import type { CellDiagnostic } from '../compiler/cell-source.js';
import type { CellError } from './format-errors.js';

export const RUN_ABOVE = 'Run the cells above this one first';
export const HOW_TO_RUN_ABOVE = 'In JupyterLab: Run > Run All Above Selected Cell.';
export const OR_RUN_ABOVE = [
  'Or run the cells above this one first, if you have skipped any.',
  HOW_TO_RUN_ABOVE,
];
export const OR_ALL_ABOVE =
  ', or run all cells above this one (in JupyterLab: Run > Run All Above Selected Cell)';
const IF_THEY_RAN = 'If they have run, check';
export const IMPORT_IT = 'Import it:';
export const FIX_FAILED_CELL = 'Fix the error in that cell, and run it again.';

const MAX_LISTED = 3;

/**
 * Replaces a cell's errors with one if several of them report unknown names. The others may well be consequences.
 *
 * @param importsOf returns import statements that would provide a name
 */
export function mergeUnknownNames(
  diagnostics: CellDiagnostic[],
  importsOf: (name: string) => readonly string[],
): CellDiagnostic[] {
  const advice = diagnostics.filter(({ isAdvice }) => isAdvice);
  const unknown = diagnostics.flatMap((diagnostic) => {
    const name = /^Cannot find name '([^']+)'/.exec(diagnostic.message)?.[1];
    return name === undefined || diagnostic.file !== undefined || diagnostic.isAdvice
      ? []
      : [{ name, diagnostic }];
  });
  // Misspellings, and globals of another platform, have better advice of their own.
  const failed = unknown.find(({ diagnostic }) => diagnostic.details.includes(FIX_FAILED_CELL));
  const first =
    failed ??
    unknown.find(({ diagnostic }) => diagnostic.details.some((line) => /\brun (that|the) cell/i.test(line)));
  if (!first || unknown.length < 2) return diagnostics;
  const names = [...new Set(unknown.map(({ name }) => name))];
  if (names.length === 1) return [first.diagnostic, ...advice];
  const listed = names.slice(0, MAX_LISTED).map((name) => `'${name}'`);
  const last = names.length > MAX_LISTED ? `${names.length - MAX_LISTED} more` : listed.pop();
  const message = `Cannot find the names ${listed.join(', ')} and ${last}.`;
  if (failed) return [{ ...failed.diagnostic, message }, ...advice];
  const imports = names.flatMap((name) => importsOf(name).slice(0, 1));
  const statements = joinImports(imports);
  if (unknown.every(({ diagnostic }) => diagnostic.details[0]?.startsWith(IMPORT_IT))) {
    const details = [`Import them: ${statements}`, ...OR_RUN_ABOVE];
    return [{ ...first.diagnostic, message, details }, ...advice];
  }
  const details = [HOW_TO_RUN_ABOVE];
  if (imports.length === names.length) details.push(`Or import them: ${statements}`);
  else {
    details.push(`${IF_THEY_RAN} the spelling, and declare or import what is missing.`);
    if (imports.length > 0) details.push(`Some can be imported: ${statements}`);
  }
  return [{ ...first.diagnostic, message: `${message} ${RUN_ABOVE}.`, details }, ...advice];
}

/** Removes the advice to run the cells above, for a cell that has been given all that they declare. */
export function omitRunAbove({ ename, evalue, traceback }: CellError): CellError {
  const advice = [` ${RUN_ABOVE}.`, OR_ALL_ABOVE, ...OR_RUN_ABOVE.map((line) => `\n  ${line}`)];
  const omit = (text: string): string =>
    advice.reduce((rest, one) => rest.replaceAll(one, ''), text).replace(IF_THEY_RAN, 'Check');
  return { ename, evalue: omit(evalue), traceback: traceback.map(omit) };
}

/** Joins the named imports of each module into one statement. */
function joinImports(statements: readonly string[]): string {
  const namesByModule = new Map<string, string[]>();
  const others: string[] = [];
  for (const statement of statements) {
    const [, name, module] = /^import \{ (.+) \} from (.+);$/.exec(statement) ?? [];
    if (name && module) namesByModule.set(module, [...(namesByModule.get(module) ?? []), name]);
    else others.push(statement);
  }
  const joined = [...namesByModule].map(
    ([module, names]) => `import { ${names.join(', ')} } from ${module};`,
  );
  return [...joined, ...others].join(' ');
}
