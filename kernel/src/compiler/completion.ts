/** Code completion: the candidates at the cursor, and the range that they replace. */
import type { CompletionInfo } from 'tslab/dist/converter.js';
import { mentionsSuperseded } from './cell-declarations.js';
import { findStringAt } from './cell-syntax.js';
import type { GetInspected } from './hover.js';
import type { Tslab } from './load-tslab.js';

type Completion = Pick<CompletionInfo, 'start' | 'end' | 'candidates'>;

/** Matches the identifier around the cursor, including private names. */
const WORD = { before: /#?[\p{ID_Continue}$]*$/u, after: /^[\p{ID_Continue}$]*/u };

/** Calls `complete`, corrects its range, and puts the names that an imported module prefers first. */
export function completionAt(
  tslab: Tslab,
  complete: (code: string, at: number) => Completion,
  getInspected: GetInspected,
  code: string,
  at: number,
): Completion {
  const { start, end, candidates } = correctRange(tslab, complete(code, at), code, at);
  const typed = code.slice(start, at);
  const first = listPreferredImports(tslab, getInspected, at).filter(
    (name) => name.startsWith(typed) && candidates.includes(name),
  );
  return { start, end, candidates: [...new Set([...first, ...candidates])] };
}

/** If the cursor is in an import, lists the names in the module's `@completeFirst` doc tags. */
function listPreferredImports({ ts }: Tslab, getInspected: GetInspected, at: number): string[] {
  const { program, path = '' } = getInspected();
  const cell = program?.getSourceFile(path);
  if (!program || !cell) return [];
  const cursor = (cell.getLineStarts()[1] ?? 0) + at;
  const statement = cell.statements.find((one) => one.getStart(cell) < cursor && cursor < one.end);
  if (!statement || !ts.isImportDeclaration(statement)) return [];
  const module = program.getTypeChecker().getSymbolAtLocation(statement.moduleSpecifier);
  return (module?.declarations?.find(ts.isSourceFile)?.statements ?? [])
    .flatMap((one) => ts.getJSDocTags(one))
    .filter(({ tagName }) => tagName.text === 'completeFirst')
    .flatMap(({ comment }) => ts.getTextOfJSDocComment(comment)?.split(/\s+/) ?? []);
}

/**
 * tslab returns an empty range inside strings and after a prefix that is a keyword (`new` of `newest`), which would
 * duplicate the typed text.
 */
function correctRange(
  tslab: Tslab,
  { candidates, ...place }: Completion,
  code: string,
  at: number,
): Completion {
  const found = { ...place, candidates: candidates.filter((name) => !mentionsSuperseded(name)) };
  if (found.start < found.end) return found;
  const { start, end } = findStringAt(tslab, code, at) ?? findWordAt(code, at);
  const typed = code.slice(start, at);
  const begins = found.candidates.filter((name) => name.startsWith(typed));
  const lower = typed.toLowerCase();
  const others = found.candidates.filter((name) => !begins.includes(name));
  return {
    start,
    end,
    candidates: [...begins, ...others.filter((name) => name.toLowerCase().includes(lower))],
  };
}

function findWordAt(code: string, at: number): { start: number; end: number } {
  const before = WORD.before.exec(code.slice(0, at))?.[0] ?? '';
  const after = WORD.after.exec(code.slice(at))?.[0] ?? '';
  return { start: at - before.length, end: at + after.length };
}
