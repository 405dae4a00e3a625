/** Compiles a TypeScript cell to the body of an async function. Types are stripped here, and checked in another worker. */
import { type ImportDeclaration, type Program, parse } from 'acorn';
import MagicString from 'magic-string';
import { transform } from 'sucrase';
import {
  findDeclaredVariables,
  findFreeIdentifiers,
  type SyntaxNode,
} from '../../../dist/syntax/free-variables.js';
import { SCOPE_NAME } from '../../../kernel/src/compiler/scope-name.js';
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

/**
 * @param known the names that earlier cells declared
 * @throws SyntaxError with its position in `loc`
 */
export function compile(code: string, known: Iterable<string>): Compiled {
  const plain = stripTypes(code);
  const tree = parse(plain.code, { ecmaVersion: 'latest', sourceType: 'module' });
  const text = new MagicString(plain.code);
  const names = new Set((tree.body as unknown as SyntaxNode[]).flatMap(findDeclaredVariables));
  const others = new Set([...known].filter((name) => !names.has(name)));
  for (const statement of tree.body)
    rewriteEarlierVariables(statement as unknown as SyntaxNode, others, text);
  const imports = removeModuleSyntax(tree, text);
  instrumentLoops(tree, text);
  const last = tree.body.at(-1);
  if (last?.type === 'ExpressionStatement') {
    text.appendLeft(last.start, 'return (').appendRight(last.expression.end, ')');
  }
  const accessors = [...names].map((name) => `get ${name}(){return ${name}},set ${name}(__to){${name}=__to}`);
  text.prepend(
    `'use strict';var ${SCOPE_NAME}=require();${COUNTER}__share({${accessors.join()}});${imports}`,
  );
  const edited = text.generateMap({ source: FILE, hires: true }) as unknown as MapPayload;
  return { body: text.toString(), chain: [edited, plain.map], names: [...names] };
}

function stripTypes(code: string): { code: string; map: MapPayload } {
  const result = transform(code, {
    transforms: ['typescript'],
    disableESTransforms: true,
    keepUnusedImports: true,
    filePath: FILE,
    sourceMapOptions: { compiledFilename: FILE },
  });
  return { code: result.code, map: result.sourceMap as MapPayload };
}

/** Rewrites each of the variables `earlier` in a statement, as the kernel's `earlier-variables.ts` does. */
function rewriteEarlierVariables(
  statement: SyntaxNode,
  earlier: ReadonlySet<string>,
  text: MagicString,
): void {
  const { identifiers, parents } = findFreeIdentifiers(statement);
  const shorthands = new Set<number>();
  const listedStatements = new Set<number>();
  for (const [node, parent] of parents) {
    if (node.shorthand) shorthands.add(node.start);
    const isListed = parent === undefined || /^(BlockStatement|StaticBlock|SwitchCase)$/.test(parent.type);
    if (isListed && node.type === 'ExpressionStatement') listedStatements.add(node.start);
  }
  for (const node of identifiers) {
    const name = node.name as string;
    if (!earlier.has(name)) continue;
    const { start, end } = node;
    const { callee, tag, type } = parents.get(node) as SyntaxNode;
    const access = `${SCOPE_NAME}.${name}`;
    if (shorthands.has(start)) {
      // Unlike the shorthand, `__proto__: value` would set the prototype.
      text.update(start, end, `${name === '__proto__' ? `['${name}']` : name}: ${access}`);
    } else if (node === tag || (node === callee && type === 'CallExpression')) {
      // Without a semicolon, the parenthesis would continue the line above.
      if (listedStatements.has(start)) text.appendLeft(start, ';');
      // V8 places such a call at the parenthesis of its arguments, which must therefore map to the name.
      const opening = text.original[end] === '(' ? '(' : '';
      text.update(start, end + opening.length, `(0, ${access})${opening}`);
    } else text.update(start, end, access);
  }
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
