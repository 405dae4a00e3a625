import { memoize } from '../util/algorithms/memoize.js';
import { findDeclaredVariables, findFreeVariables, type SyntaxNode } from './free-variables.js';
import { findErasedNames, type ParsedSource, splitCell } from './split-cell.js';

/** A top-level statement of TypeScript source. */
export interface TypeScriptStatement {
  /** The source, including its types and a comment at the end of its last line. */
  readonly text: string;
  /** The variables and types that it declares. */
  readonly declares: readonly string[];
  /** Its free variables, and the names that occur in its types. */
  readonly uses: readonly string[];
  /** The module, if the statement only imports names from it without renaming them. */
  readonly importsFrom?: string;
}

/**
 * Splits TypeScript into statements. It stops at a syntax error, and reports every word after it as used.
 * Each call returns new objects, so that the statements of two equal cells can be told apart.
 */
export const splitStatements = (source: string): TypeScriptStatement[] =>
  analyzeSource(source).map((statement) => ({ ...statement }));

/** Most cells are identical in a release and in all its copies. */
const analyzeSource = memoize((source: string): readonly TypeScriptStatement[] =>
  Array.from(splitCell(source), ({ start, end, parsed }) => {
    const comment = /^[ \t]*\/\/.*/.exec(source.slice(end))?.[0] ?? '';
    const text = source.slice(start, end) + comment;
    return parsed ? analyzeStatement(text, parsed) : { text, declares: [], uses: findErasedNames(text, '') };
  }),
);

function analyzeStatement(text: string, { body, erased }: ParsedSource): TypeScriptStatement {
  const type = /^(?:export )?(?:type|interface) ([\w$]+)/.exec(text)?.slice(1) ?? [];
  const [first] = body;
  const isPlainImport =
    body.length === 1 &&
    first?.type === 'ImportDeclaration' &&
    (first.specifiers as SyntaxNode[]).every(
      ({ imported, local }) => (imported as SyntaxNode | undefined)?.name === (local as SyntaxNode).name,
    );
  return {
    text,
    declares: [...type, ...body.flatMap(findDeclaredVariables)],
    uses: [...body.flatMap((node) => [...findFreeVariables(node).keys()]), ...erased],
    ...(isPlainImport && { importsFrom: (first.source as SyntaxNode).value as string }),
  };
}
