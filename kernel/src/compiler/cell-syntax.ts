/** Queries that need only a cell's syntax tree, not its types. */
import type { Diagnostic, Node, SourceFile } from '@tslab/typescript-for-tslab';
import { ADVICE, explainSyntaxErrors } from '../diagnostics/habits/find-habits.js';
import { suggestOlderForm } from '../diagnostics/newer-typescript-hints.js';
import type { Position } from '../diagnostics/source-map.js';
import { parseHelpQuery } from '../magics/help-query.js';
import { type CellDiagnostic, PREFIX } from './cell-source.js';
import type { Tslab } from './load-tslab.js';

export function findSyntaxErrors(tslab: Tslab, code: string): CellDiagnostic[] {
  const { ts } = tslab;
  const source = parseCell(tslab, code);
  const { parseDiagnostics } = source as unknown as { parseDiagnostics: Diagnostic[] };
  return explainSyntaxErrors(ts, source, parseDiagnostics).map((diagnostic) => {
    const { messageText, start = 0, length = 0 } = diagnostic;
    const message = ts.flattenDiagnosticMessageText(messageText, '\n');
    return {
      message,
      details: suggestOlderForm(diagnostic, message),
      isAdvice: diagnostic.code === ADVICE,
      start: positionInCell(source, start),
      end: positionInCell(source, start + length),
    };
  });
}

/** Caches the last tree, because each cell is queried several times. */
let last: { readonly code: string; readonly tree: SourceFile } | undefined;

/** Parses `code` with PREFIX before it. */
export function parseCell({ ts }: Tslab, code: string): SourceFile {
  if (last?.code !== code) {
    last = { code, tree: ts.createSourceFile('cell.ts', PREFIX + code, ts.ScriptTarget.ESNext, true) };
  }
  return last.tree;
}

/** Converts an offset in the parsed text to a position in the cell. */
export function positionInCell(source: SourceFile, offset: number): Position {
  const { line, character } = source.getLineAndCharacterOfPosition(Math.max(offset, PREFIX.length));
  return { line: line - 1, column: character };
}

/** Returns the range, without quotes, of the string literal that contains `at`. */
export function findStringAt(
  tslab: Tslab,
  code: string,
  at: number,
): { readonly start: number; readonly end: number } | undefined {
  const text = findEnclosingNodes(tslab, code, at).find((node) => tslab.ts.isStringLiteralLike(node));
  if (!text) return undefined;
  const start = text.getStart() - PREFIX.length + 1;
  const isOpen = (text as { isUnterminated?: boolean }).isUnterminated === true;
  const end = isOpen ? at : text.end - PREFIX.length - 1;
  return at <= end ? { start, end } : undefined;
}

/** Returns an offset in the name of the function whose argument list contains `at`. */
export function findCalleeAt(tslab: Tslab, code: string, at: number): number | undefined {
  const { ts } = tslab;
  for (const node of findEnclosingNodes(tslab, code, at)) {
    if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) continue;
    const name = node.expression.end - PREFIX.length;
    const end = node.end - PREFIX.length;
    const isAfterCall = at >= end && code[end - 1] === ')';
    if (code.slice(name, at).includes('(') && !isAfterCall) return name - 1;
  }
  return undefined;
}

/** Lists the nodes that contain `at`, innermost first. An unclosed node extends to the end of the text. */
function findEnclosingNodes(tslab: Tslab, code: string, at: number): Node[] {
  const position = at + PREFIX.length;
  const nodes: Node[] = [];
  const visit = (node: Node): void => {
    const isIn =
      node.getStart() < position &&
      (position < node.end || code.slice(node.end - PREFIX.length).trim() === '');
    if (!isIn) return;
    nodes.unshift(node);
    tslab.ts.forEachChild(node, visit);
  };
  tslab.ts.forEachChild(parseCell(tslab, code), visit);
  return nodes;
}

/**
 * Checks whether a position is in a `try` block with a `catch`, within its own function. V8 cannot tell the debugger
 * whether user code catches an exception, because the kernel catches everything.
 */
export function isInsideTry(tslab: Tslab, code: string, { line, column }: Position): boolean {
  const { ts } = tslab;
  const source = parseCell(tslab, code);
  // Add one line for PREFIX.
  const offset = source.getPositionOfLineAndCharacter(line + 1, column);
  let isCaught = false;
  const contains = ({ pos, end }: Node): boolean => pos <= offset && offset < end;
  const visit = (node: Node): void => {
    if (!contains(node)) return;
    if (ts.isFunctionLike(node)) isCaught = false;
    if (ts.isTryStatement(node) && node.catchClause && contains(node.tryBlock)) isCaught = true;
    ts.forEachChild(node, visit);
  };
  visit(source);
  return isCaught;
}

/** Answers an `is_complete_request`. */
export function checkCompleteness(
  tslab: Tslab,
  code: string,
): { status: 'complete' | 'incomplete' | 'invalid'; indent?: string } {
  if (parseHelpQuery(code) !== undefined) return { status: 'complete' };
  const { completed, indent } = tslab.isCompleteCode(code);
  if (!completed) return { status: 'incomplete', indent: indent ?? '' };
  const diagnostics = findSyntaxErrors(tslab, code);
  if (diagnostics.length === 0) return { status: 'complete' };
  // An unterminated template, comment or block can continue on the next line.
  const open = diagnostics.some(({ message }) =>
    /^Unterminated template|^'\*\/' expected|^'}' expected/.test(message),
  );
  return open ? { status: 'incomplete', indent: '' } : { status: 'invalid' };
}
