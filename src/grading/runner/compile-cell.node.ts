/** Compiles a TypeScript cell for the sandbox. Types are stripped, not checked. */

import { type ImportDeclaration, parse } from 'acorn';
import { transform } from 'sucrase';
import { type CellImport, HOOKS, type SandboxCell } from '../../sandbox/cell-format.js';
import { findDeclaredVariables, mapParents, type SyntaxNode } from '../../syntax/free-variables.js';
import { analyzeStatements, assumeEffects, type Statement } from '../../syntax/statement-effects.js';
import { MAGICS } from './grade.js';

export interface CompiledCell extends SandboxCell {
  readonly statements: readonly Statement[];
  /** Why the cell cannot run: it is not TypeScript, or it has syntax that only the kernel supports. */
  readonly failure?: { readonly isSyntaxError: boolean; readonly message: string };
}

/** Most cells are identical across a class. */
const cache = new Map<string, CompiledCell>();
const MAX_CACHED_CELLS = 2_000;

export function compileCell(source: string): CompiledCell {
  if (cache.size >= MAX_CACHED_CELLS) cache.clear();
  const compiled = cache.get(source) ?? compile(source);
  cache.set(source, compiled);
  return compiled;
}

/** Compiles a cell in which the statements at the indexes `skipped` do not run. Their variables are undefined. */
export const compileCellWithout = (source: string, skipped: readonly number[]): CompiledCell =>
  skipped.length === 0 ? compileCell(source) : compile(source, skipped);

function compile(source: string, skipped: readonly number[] = []): CompiledCell {
  const { marked, count } = markNamespaces(source.replace(MAGICS, ''));
  let code: string;
  try {
    // Other cells may use the imports.
    ({ code } = transform(marked, {
      transforms: ['typescript'],
      disableESTransforms: true,
      keepUnusedImports: true,
    }));
  } catch (error) {
    const failure = { isSyntaxError: true, message: (error as Error).message };
    return { body: '', imports: [], statements: [], failure };
  }
  try {
    return compileJavaScript(count === 0 ? code : expandNamespaces(code, count), skipped);
  } catch (error) {
    const failure = { isSyntaxError: false, message: (error as Error).message };
    return { body: '', imports: [], statements: [assumeEffects(source)], failure };
  }
}

function compileJavaScript(code: string, skipped: readonly number[]): CompiledCell {
  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module' }) as unknown as SyntaxNode;
  const nodes = program.body as SyntaxNode[];
  const parents = mapParents(program);
  const omitted = [...parents.keys()].flatMap(findDisplayArguments);
  const statements = analyzeStatements(program, parents, omitted);
  const edits: Edit[] = omitted.map((node) => [node.start, node.end, 'undefined']);
  const imports: CellImport[] = [];
  for (const [index, node] of nodes.entries()) {
    if (node.type === 'ImportDeclaration') {
      imports.push(...listImports(node as unknown as ImportDeclaration));
      edits.push([node.start, node.end, ';']);
      continue;
    }
    if (skipped.includes(index)) {
      const names = statements.flatMap((one) => (one.index === index ? one.declares : []));
      const declarations = names.map((name) => `var ${name};`).join('');
      edits.push([node.start, node.start, `;${declarations}if (false) {`], [node.end, node.end, '}']);
    }
    // The kernel awaits the value of a cell.
    const isResult = index === nodes.length - 1 && node.type === 'ExpressionStatement';
    edits.push([node.start, node.start, `;${HOOKS}.enter(${index});${isResult ? 'return ' : ''}`]);
    edits.push(...removeExport(node));
  }
  for (const { type, start } of parents.keys())
    if (type === 'ImportExpression') edits.push([start, start + 'import'.length, `${HOOKS}.load`]);
  const variables = new Set(statements.flatMap(({ kind, declares }) => (kind === 'import' ? [] : declares)));
  const directive = nodes[0]?.directive === 'use strict' ? "'use strict';" : '';
  const body = `${directive}${HOOKS}.share(${formatAccessors([...variables])});${applyEdits(code, edits)}`;
  return { body, imports, statements };
}

const listImports = ({ source, specifiers }: ImportDeclaration): CellImport[] =>
  specifiers.map((one) => {
    const name = one.type === 'ImportSpecifier' ? one.imported : undefined;
    const imported = name === undefined ? '*' : name.type === 'Identifier' ? name.name : String(name.value);
    return { specifier: String(source.value), imported, local: one.local.name };
  });

/** `check.brokenLink(mine, judged)` only displays `judged`, which takes the notebook's longest search to compute. */
function findDisplayArguments(node: SyntaxNode): SyntaxNode[] {
  if (node.type !== 'CallExpression') return [];
  const { object, property } = node.callee as { object?: SyntaxNode; property?: SyntaxNode };
  if (object?.name !== 'check' || !['brokenLink', 'candidate'].includes(String(property?.name))) return [];
  return (node.arguments as SyntaxNode[]).slice(1).filter(({ type }) => type === 'Identifier');
}

// Sucrase would erase TypeScript's namespaces. They pass through it as labelled blocks, and then become functions that fill an
// object, as in the compiler's output.

const NAMESPACE_HEADER =
  /(?<=(?:^|[;{}])[ \t]*)(export\s+)?(?:namespace|module)\s+([\w$]+(?:\.[\w$]+)*)\s*\{/gm;
/** Separates the parts of a label: `namespace`, `export` or nothing, and the names. */
const SEPARATOR = 'ʹ';

function markNamespaces(source: string): { readonly marked: string; readonly count: number } {
  let count = 0;
  const marked = source.replace(NAMESPACE_HEADER, (_, exported: string | undefined, path: string) => {
    count++;
    return `${['namespace', exported?.trim(), ...path.split('.')].join(SEPARATOR)}: {`;
  });
  return { marked, count };
}

/** @throws SyntaxError if the code has fewer than `count` namespaces, because a header was matched inside a string */
function expandNamespaces(code: string, count: number): string {
  const { body } = parse(code, {
    ecmaVersion: 'latest',
    allowImportExportEverywhere: true,
    allowAwaitOutsideFunction: true,
  });
  const edits: Edit[] = [];
  let found = 0;
  const expand = (statements: readonly SyntaxNode[], parent: string | null): void => {
    const declared = new Set(statements.flatMap(listDeclared));
    for (const node of statements) {
      const [marker, exported, ...path] = String((node.label as SyntaxNode | undefined)?.name).split(
        SEPARATOR,
      );
      if (marker !== 'namespace' || path.length === 0) continue;
      found++;
      const block = node.body as SyntaxNode;
      const inner = (block.body as SyntaxNode[]).filter(({ type }) => type !== 'EmptyStatement');
      if (inner.length === 0) {
        // It had only types.
        edits.push([node.start, node.end, ';']);
        continue;
      }
      const [name, ...nested] = path as [string, ...string[]];
      const declaration = declared.has(name) ? '' : `var ${name};`;
      const root =
        exported && parent
          ? `${name} = ${parent}.${name} = ${name} || ${parent}.${name} || {}`
          : `${name} ||= {}`;
      const object = nested.reduce((owner, key) => `(${owner}).${key} ||= {}`, root);
      const own = inner.flatMap((one) => (one.type.startsWith('Export') ? listDeclared(one) : []));
      const earlier = `Object.getOwnPropertyDescriptors(${formatAccessors(own)})`;
      edits.push(
        [
          node.start,
          block.start + 1,
          `;${declaration}((__namespace) => { Object.defineProperties(__namespace, ${earlier});`,
        ],
        ...inner.flatMap(removeExport),
        [node.end - 1, node.end, `\n})(${object});`],
      );
      const key = path.join('.');
      // A block sees what earlier blocks of its namespace exported only as `Name.member`.
      if (
        blocks.has(key) &&
        blocks.get(key)?.some((member) => usesBare(code.slice(block.start, block.end), member))
      )
        throw new SyntaxError(`The namespace ${key} is declared twice.`);
      blocks.set(key, [...(blocks.get(key) ?? []), ...own]);
      expand(inner, '__namespace');
    }
  };
  const blocks = new Map<string, string[]>();
  expand(body as unknown as SyntaxNode[], null);
  if (found !== count) throw new SyntaxError('A namespace is not at the top level.');
  return applyEdits(code, edits);
}

const usesBare = (code: string, name: string): boolean => code.split(/\.[\w$]+|[^\w$]/).includes(name);

const listDeclared = (node: SyntaxNode): string[] =>
  findDeclaredVariables((node.declaration as SyntaxNode | null | undefined) ?? node);

/** Replaces the text from `start` to `end`. */
type Edit = readonly [start: number, end: number, text: string];

/** Applies edits that do not overlap. Insertions at one position keep their order. */
function applyEdits(code: string, edits: readonly Edit[]): string {
  let [result, at] = ['', 0];
  for (const [start, end, text] of edits.toSorted((a, b) => a[0] - b[0] || a[1] - b[1])) {
    result += code.slice(at, start) + text;
    at = end;
  }
  return result + code.slice(at);
}

/** Removes `export` before a declaration, and any other export altogether. */
function removeExport(node: SyntaxNode): Edit[] {
  if (!node.type.startsWith('Export')) return [];
  return [[node.start, (node.declaration as SyntaxNode | null | undefined)?.start ?? node.end, '']];
}

/** Formats an object with a getter and a setter for each variable. */
const formatAccessors = (names: readonly string[]): string =>
  `{${names.map((name) => `get ${name}() { return ${name}; }, set ${name}(__to) { ${name} = __to; }`).join(', ')}}`;
