import { type Options, parse } from 'acorn';
import type { SyntaxNode } from './free-variables.js';

/** The source of a function or class as an expression, in parentheses, and its syntax tree. */
export interface ParsedFunction {
  readonly text: string;
  readonly tree: SyntaxNode;
}

/**
 * Parses what `Function.prototype.toString` returns. A method, `name(a) { … }`, becomes a function expression.
 *
 * @param sourceType 'module' rejects what strict mode does not allow
 * @param options further options of the parser
 * @returns undefined for native code, and for a function that is valid only in its context, as with `super`
 */
export function parseFunction(
  source: string,
  sourceType: 'module' | 'script',
  options: Partial<Options> = {},
): ParsedFunction | undefined {
  const parseExpression = (text: string): ParsedFunction | undefined => {
    try {
      const [statement] = parse(text, { ecmaVersion: 'latest', sourceType, ...options }).body;
      return { text, tree: (statement as unknown as SyntaxNode).expression as SyntaxNode };
    } catch {
      return undefined;
    }
  };
  const parsed = parseExpression(`(${source})`);
  if (parsed) return parsed;
  const object = parseExpression(`({ ${source} })`);
  const method = (object?.tree.properties as readonly SyntaxNode[] | undefined)?.[0]?.value as
    | SyntaxNode
    | undefined;
  if (!object || !method) return undefined;
  const keyword = `${method.async ? 'async ' : ''}function${method.generator ? '*' : ''}`;
  return parseExpression(`(${keyword} ${object.text.slice(method.start, method.end)})`);
}
