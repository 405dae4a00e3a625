/** Compiles a TypeScript cell to the body of an async function. Types are stripped here, and checked in another worker. */
import { type ImportDeclaration, type Program, parse } from 'acorn';
import MagicString from 'magic-string';
import { type Options, transform } from 'sucrase';
import { findDeclaredVariables, type SyntaxNode } from '../../../dist/syntax/free-variables.js';
import type { MapPayload, SourceMapChain } from '../../../kernel/src/diagnostics/source-map.js';
import { COUNTER, instrumentLoops, walkTree } from './interruptible-loops.js';

export interface Compiled {
  /** Calls `__share` with an accessor for each of its variables, `__load` for modules, `require` for other cells' variables. */
  readonly body: string;
  /** The source maps from the body back to the cell. */
  readonly chain: SourceMapChain;
  /** The names that the cell declares. */
  readonly names: readonly string[];
}

const FILE = 'cell.ts';
const IDENTIFIERS = /[\p{ID_Start}$_][\p{ID_Continue}$\u200c\u200d]*/gu;

/**
 * @param known the names that earlier cells declared
 * @throws SyntaxError with its position in `loc`
 */
export function compile(code: string, known: Iterable<string>): Compiled {
  const plain = runSucrase(code, ['typescript']);
  const tree = parse(plain.code, { ecmaVersion: 'latest', sourceType: 'module' });
  const text = new MagicString(plain.code);
  const names = new Set((tree.body as unknown as SyntaxNode[]).flatMap(findDeclaredVariables));
  const imports = removeModuleSyntax(tree, text);
  instrumentLoops(tree, text);
  const last = tree.body.at(-1);
  if (last?.type === 'ExpressionStatement') {
    text.appendLeft(last.start, 'return (').appendRight(last.expression.end, ')');
  }
  const accessors = [...names].map((name) => `get ${name}(){return ${name}},set ${name}(__to){${name}=__to}`);
  // Declare other cells' variables as imports, so that Sucrase rewrites every reference to them.
  const used = new Set(plain.code.match(IDENTIFIERS));
  const others = [...known].filter((name) => used.has(name) && !names.has(name));
  text.prepend(
    `import { ${others.join(', ')} } from 'cells';${COUNTER}__share({${accessors.join()}});${imports}`,
  );
  const body = runSucrase(text.toString(), ['imports']);
  const edited = text.generateMap({ source: FILE, hires: true }) as unknown as MapPayload;
  return { body: body.code, chain: [body.map, edited, plain.map], names: [...names] };
}

function runSucrase(code: string, transforms: Options['transforms']): { code: string; map: MapPayload } {
  const result = transform(code, {
    transforms,
    disableESTransforms: true,
    keepUnusedImports: true,
    preserveDynamicImport: true,
    filePath: FILE,
    sourceMapOptions: { compiledFilename: FILE },
  });
  return { code: result.code, map: result.sourceMap as MapPayload };
}

/** Removes module syntax from `text`, and returns statements that replace its imports. */
function removeModuleSyntax(tree: Program, text: MagicString): string {
  let imports = '';
  for (const node of tree.body) {
    if (node.type === 'ImportDeclaration') {
      imports += rewriteImport(node);
      blank(text, node.start, node.end);
    } else if (node.type === 'ExportNamedDeclaration' || node.type === 'ExportDefaultDeclaration') {
      blank(text, node.start, node.declaration?.start ?? node.end);
    } else if (node.type === 'ExportAllDeclaration') blank(text, node.start, node.end);
  }
  for (const node of walkTree(tree)) {
    if (node.type === 'ImportExpression') text.overwrite(node.start, node.start + 'import'.length, '__load');
  }
  return imports;
}

function rewriteImport({ source, specifiers }: ImportDeclaration): string {
  const module = `await __load(${source.raw})`;
  const wanted = specifiers.map((one) => {
    if (one.type === 'ImportNamespaceSpecifier') return `${one.local.name}=${module}`;
    const name =
      one.type === 'ImportDefaultSpecifier'
        ? 'default'
        : one.imported.type === 'Identifier'
          ? one.imported.name
          : one.imported.raw;
    return `{${name}:${one.local.name}}=${module}`;
  });
  return wanted.length === 0 ? `${module};` : `const ${wanted.join()};`;
}

/** Erases a range, preserving line numbers. */
function blank(text: MagicString, start: number, end: number): void {
  if (start < end) text.overwrite(start, end, text.original.slice(start, end).replace(/[^\n]/g, '') || ' ');
}
