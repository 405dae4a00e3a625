/** What can be said of a cell by its form alone. The parser is loaded long before the compiler knows all types. */
import type { Diagnostic, Node, SourceFile } from '@tslab/typescript-for-tslab';
import type { Position } from '../diagnostics/source-map.js';
import { parseHelpQuery } from '../magics/help-query.js';
import { type CellDiagnostic, PREFIX } from './cell-source.js';
import type { Tslab } from './load-tslab.js';

/** What is wrong with the form of `code`, before any types. */
export function findSyntaxErrors(tslab: Tslab, code: string): CellDiagnostic[] {
  const { ts } = tslab;
  const source = parseCell(tslab, code);
  const { parseDiagnostics } = source as unknown as { parseDiagnostics: Diagnostic[] };
  return parseDiagnostics.map(({ messageText, start = 0, length = 0 }) => ({
    message: ts.flattenDiagnosticMessageText(messageText, '\n'),
    details: [],
    start: positionInCell(source, start),
    end: positionInCell(source, start + length),
  }));
}

/** The last tree: on its way a cell is asked for again and again. */
let last: { readonly code: string; readonly tree: SourceFile } | undefined;

/** The tree of `code`, with the line above it that makes it a module. */
export function parseCell({ ts }: Tslab, code: string): SourceFile {
  if (last?.code !== code) {
    last = { code, tree: ts.createSourceFile('cell.ts', PREFIX + code, ts.ScriptTarget.ESNext, true) };
  }
  return last.tree;
}

/** The place in the cell of an offset in its tree. */
export function positionInCell(source: SourceFile, offset: number): Position {
  const { line, character } = source.getLineAndCharacterOfPosition(Math.max(offset, PREFIX.length));
  return { line: line - 1, column: character };
}

/** The text in quotes that `at` is in, without them. */
export function findStringAt(
  tslab: Tslab,
  code: string,
  at: number,
): { readonly start: number; readonly end: number } | undefined {
  const text = around(tslab, code, at).find((node) => tslab.ts.isStringLiteralLike(node));
  if (!text) return undefined;
  const start = text.getStart() - PREFIX.length + 1;
  const isOpen = (text as { isUnterminated?: boolean }).isUnterminated === true;
  const end = isOpen ? at : text.end - PREFIX.length - 1;
  return at <= end ? { start, end } : undefined;
}

/** Where the name of the function stands in whose call, behind the parenthesis, `at` is. */
export function findCalleeAt(tslab: Tslab, code: string, at: number): number | undefined {
  const { ts } = tslab;
  for (const node of around(tslab, code, at)) {
    if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) continue;
    const [name, end] = [node.expression.end - PREFIX.length, node.end - PREFIX.length];
    const isBehind = at >= end && code[end - 1] === ')';
    if (code.slice(name, at).includes('(') && !isBehind) return name - 1;
  }
  return undefined;
}

/** The nodes that `at` is in, the innermost first. What is not closed goes on to the end of the text. */
function around(tslab: Tslab, code: string, at: number): Node[] {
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

/** Whether `code` can be run as it is, goes on in the next line, or never can be. */
export function checkCompleteness(
  tslab: Tslab,
  code: string,
): { status: 'complete' | 'incomplete' | 'invalid'; indent?: string } {
  if (parseHelpQuery(code) !== undefined) return { status: 'complete' };
  const { completed, indent } = tslab.isCompleteCode(code);
  if (!completed) return { status: 'incomplete', indent: indent ?? '' };
  const mistakes = findSyntaxErrors(tslab, code);
  if (mistakes.length === 0) return { status: 'complete' };
  // A text that has begun and not ended goes on in the next line.
  const open = mistakes.some(({ message }) =>
    /^Unterminated template|^'\*\/' expected|^'}' expected/.test(message),
  );
  return open ? { status: 'incomplete', indent: '' } : { status: 'invalid' };
}
