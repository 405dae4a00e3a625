import { parse } from 'acorn';
import { transform } from 'sucrase';
import { findDeclaredVariables, findFreeVariables, type SyntaxNode } from './free-variables.js';

/** A top-level statement of TypeScript source. Statements that share a line count as one. */
export interface TypeScriptStatement {
  /** The source, including its types. */
  readonly text: string;
  /** The variables and types that it declares. */
  readonly declares: readonly string[];
  /** Its free variables, and the names that occur in its types. */
  readonly uses: readonly string[];
  /** The module, if the statement only imports names from it without renaming them. */
  readonly importsFrom?: string;
}

/** Splits TypeScript into statements. It stops at a syntax error, and reports every word after it as used. */
export function splitStatements(source: string): TypeScriptStatement[] {
  const statements: TypeScriptStatement[] = [];
  let text = '';
  // An unindented line starts a statement if the text before it parses.
  for (const lines of source.split(
    /\n(?=[\w$/])(?!else\b|finally\b)|(?<=;[ \t]*(?:\/\/.*)?)\n(?=[[(`'"{])/,
  )) {
    if (text === '' && lines.startsWith('//') && !/\n\s*\S/.test(lines)) continue;
    text = text === '' ? lines : `${text}\n${lines}`;
    const statement = analyzeStatement(text);
    if (statement === undefined) continue;
    statements.push(statement);
    text = '';
  }
  return text === '' ? statements : [...statements, { text, declares: [], uses: findErasedNames(text, '') }];
}

/** TypeScript source, parsed without its types. */
export interface ParsedSource {
  readonly body: readonly SyntaxNode[];
  /** The names that may occur in its types. */
  readonly erased: readonly string[];
}

/** Returns undefined if `text` has a syntax error. */
export function parseTypeScript(text: string): ParsedSource | undefined {
  // Type imports are read as ordinary ones, so that they are not stripped.
  const source = /^import\b/.test(text) ? text.replace(/\btype\s+(?=[{\w$])/g, '') : text;
  try {
    const { code } = transform(source, {
      transforms: ['typescript'],
      disableESTransforms: true,
      keepUnusedImports: true,
    });
    // Not parsed as a module, which would reject an `export { name }` of an earlier statement's variable.
    const { body } = parse(code, {
      ecmaVersion: 'latest',
      allowImportExportEverywhere: true,
      allowAwaitOutsideFunction: true,
    });
    return { body: body as unknown as SyntaxNode[], erased: findErasedNames(source, code) };
  } catch {
    return undefined;
  }
}

function analyzeStatement(text: string): TypeScriptStatement | undefined {
  const parsed = parseTypeScript(text);
  if (parsed === undefined) return undefined;
  const { body, erased } = parsed;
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

/** Lists the names that stripping types removed, apart from keys and string literals. Scope analysis sees only the JavaScript. */
function findErasedNames(source: string, code: string): string[] {
  const count = (text: string, name: string): number =>
    text.split(/[^\w$]+/).filter((word) => word === name).length;
  const names = new Set(
    source.replace(/'[^'\n]*'|"[^"\n]*"/g, '').match(/(?<![\w$]|(?<!\.)\.)[A-Za-z_$][\w$]*(?![\w$]|\??:)/g),
  );
  return [...names].filter((name) => count(source, name) > count(code, name));
}
