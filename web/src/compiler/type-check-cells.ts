/**
 * Type checking, completion and help for cells. Each cell is a module that imports the names it uses from earlier
 * cells.
 */
import ts from '@tslab/typescript-for-tslab';
import { parseAndBind } from '../../../kernel/src/compiler/cell-declarations.js';
import { type CellOutline, outlineCell } from '../../../kernel/src/compiler/cell-outline.js';
import type { CellDiagnostic } from '../../../kernel/src/compiler/cell-source.js';
import { completionAt } from '../../../kernel/src/compiler/completion.js';
import { type GetInspected, hoverAt } from '../../../kernel/src/compiler/hover.js';
import type { Tslab } from '../../../kernel/src/compiler/load-tslab.js';
import { isImplicitAny } from '../../../kernel/src/compiler/strictness.js';
import {
  convertDiagnostics,
  type DiagnosticContext,
  formatWarnings,
} from '../../../kernel/src/diagnostics/convert-diagnostics.js';
import { reviewFiles } from '../../../kernel/src/diagnostics/habits/find-habits.js';
import { options, service, setFile } from './language-service.js';

export interface Verdict {
  readonly ename: 'SyntaxError' | 'TypeScriptError';
  readonly diagnostics: readonly CellDiagnostic[];
  readonly warnings: string;
}

const tslab = { ts } as unknown as Tslab;
/** The module with the latest declaration of each name. */
const modules = new Map<string, string>();
let count = 0;

/** The Node kernel's name for the file of a cell. */
const fileOf = (cell: string): string => `/${cell}/__tslab__.ts`;

const WORDS = /[\p{ID_Start}$_][\p{ID_Continue}$]*/gu;

/** Cells may assign to other cells' variables, which the compiler sees as imports or read-only. */
const ALLOWED = new Set([2539, 2540, 2632]);

const CONTEXT: Omit<DiagnosticContext, 'program'> = {
  ts: tslab.ts,
  cwd: '/',
  prefixOf: () => 1,
  lookedFor: () => [],
  declaring: () => undefined,
};

/** Type-checks a cell. Its declarations become visible to later cells if it has no errors or has already run. */
export function check(code: string, hasRun: boolean): Verdict {
  const cell = `cell-${count + 1}`;
  const file = fileOf(cell);
  const names = listDeclaredNames(code);
  const words = new Set(code.match(WORDS));
  setFile(
    file,
    wrapAsModule(code, names, (name) => words.has(name)),
  );
  const syntax = service.getSyntacticDiagnostics(file);
  const found = syntax.length > 0 ? syntax : service.getSemanticDiagnostics(file);
  const errors = found.filter((one) => !ALLOWED.has(one.code) && !isImplicitAny(one, options));
  const program = service.getProgram() as ts.Program;
  const review = reviewFiles(tslab.ts, program, [program.getSourceFile(file) as ts.SourceFile], errors);
  const context = { ...CONTEXT, program };
  const diagnostics = convertDiagnostics(review.errors, context);
  if (diagnostics.length === 0 || hasRun) {
    count += 1;
    for (const name of names) modules.set(name, file.replace(/\.ts$/, ''));
  }
  const warnings = formatWarnings(review.warnings, context);
  return { ename: syntax.length > 0 ? 'SyntaxError' : 'TypeScriptError', diagnostics, warnings };
}

/** Wraps `code` as a module that imports the earlier names selected by `isWanted`. */
function wrapAsModule(code: string, names: readonly string[], isWanted: (name: string) => boolean): string {
  const imports = [...modules]
    .filter(([name]) => !names.includes(name) && isWanted(name))
    .map(([name, module]) => `import { ${name} } from '${module}';`);
  return `${imports.join(' ')}\n${code}\nexport { ${names.join(', ')} };`;
}

/** Returns the names that `code` declares for later cells. */
function listDeclaredNames(code: string): string[] {
  return [...parseAndBind(tslab, code).locals]
    .filter(
      ([, { declarations }]) => !declarations?.some((one) => ts.canHaveModifiers(one) && isExported(one)),
    )
    .map(([name]) => name);
}

const isExported = (node: ts.HasModifiers): boolean =>
  ts.getModifiers(node)?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword) === true;

export const outline = (code: string): CellOutline => outlineCell(tslab, code);

const DRAFT = fileOf('draft');
const getDraft: GetInspected = () => ({ program: service.getProgram(), path: DRAFT });

/** Registers the cell that is being edited, and returns the offset of its code in the module. */
function setDraft(code: string): number {
  // Import every name, since any of them may be a completion.
  const text = wrapAsModule(code, listDeclaredNames(code), () => true);
  setFile(DRAFT, text);
  return text.indexOf('\n') + 1;
}

export function complete(code: string, at: number): ReturnType<typeof completionAt> {
  const ask = (code: string, at: number): ReturnType<typeof completionAt> => {
    const found = service.getCompletionsAtPosition(DRAFT, setDraft(code) + at, {});
    const entries = [...(found?.entries ?? [])].sort((a, b) => a.sortText.localeCompare(b.sortText));
    return { start: at, end: at, candidates: entries.map(({ name }) => name) };
  };
  return completionAt(tslab, ask, getDraft, code, at);
}

export function inspect(code: string, at: number): Record<string, string> | undefined {
  return hoverAt(
    tslab,
    (code, at) => service.getQuickInfoAtPosition(DRAFT, setDraft(code) + at),
    getDraft,
    code,
    at,
  );
}
