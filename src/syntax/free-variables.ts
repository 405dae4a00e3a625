/** Scope analysis of JavaScript, on eslint-scope. Browser bundles of the library's core must not import it. */
import { analyze, type ScopeManager } from 'eslint-scope';
import { findModifiedByCall, isWritten } from './mutations.js';
import type { Parents, SyntaxNode } from './syntax-node.js';

export type { Parents, SyntaxNode };

/** One use of a variable. `votes.byNode[id].push(1)` is a call with the members `['byNode', null, 'push']`. */
export interface Reference {
  readonly members: readonly (string | null)[];
  readonly access: 'read' | 'write' | 'call';
}

/** The references to each free variable. */
export type FreeVariables = Map<string, Reference[]>;

/** Keywords that depend on where code is written. They are reported like free variables. */
export const LEXICAL_KEYWORDS: ReadonlySet<string> = new Set(['this', 'arguments', 'import']);

/** Finds the variables that an expression or statement uses but does not declare. */
export function findFreeVariables(root: SyntaxNode): FreeVariables {
  const { identifiers, parents } = findFreeIdentifiers(root);
  const variables: FreeVariables = new Map();
  for (const node of parents.keys()) {
    const name = identifiers.has(node) ? (node.name as string) : findKeyword(node);
    if (name === undefined) continue;
    if ((name === 'this' || name === 'arguments') && hasOwnThis(node, parents)) continue;
    variables.set(name, [...(variables.get(name) ?? []), describeReference(node, parents)]);
  }
  return variables;
}

/** Finds the identifiers that refer to variables which a statement does not declare, with the parent of each of its nodes. */
export function findFreeIdentifiers(root: SyntaxNode): {
  readonly identifiers: ReadonlySet<SyntaxNode>;
  readonly parents: Parents;
} {
  const { scopes, parents } = analyzeScopes(root);
  const unresolved = scopes.globalScope?.through.map(({ identifier }) => identifier as unknown as SyntaxNode);
  return { identifiers: new Set(unresolved), parents };
}

/** Lists the variables that a statement declares at the top level of a module. */
export function findDeclaredVariables(statement: SyntaxNode): string[] {
  const [moduleScope] = analyzeScopes(statement).scopes.globalScope?.childScopes ?? [];
  return moduleScope?.variables.map(({ name }) => name) ?? [];
}

export function mapParents(root: SyntaxNode): Parents {
  const parents: Parents = new Map();
  const visit = (value: unknown, parent: SyntaxNode | undefined): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, parent);
    if (typeof (value as SyntaxNode | null)?.type !== 'string') return;
    const node = value as SyntaxNode;
    // eslint-scope needs ranges, which acorn omits by default.
    node.range ??= [node.start, node.end];
    parents.set(node, parent);
    for (const child of Object.values(node)) visit(child, node);
  };
  visit(root, undefined);
  return parents;
}

function analyzeScopes(root: SyntaxNode): { readonly scopes: ScopeManager; readonly parents: Parents } {
  const parents = mapParents(root);
  const program = { type: 'Program', sourceType: 'module', body: [root] } as never;
  // A direct `eval` is reported as the free variable `eval`, so it need not disable the analysis.
  const scopes = analyze(program, { ecmaVersion: 2026, sourceType: 'module', ignoreEval: true });
  return { scopes, parents };
}

function findKeyword({ type, meta }: SyntaxNode): string | undefined {
  if (type === 'ThisExpression') return 'this';
  const isImportMeta = type === 'MetaProperty' && (meta as SyntaxNode).name === 'import';
  return isImportMeta || type === 'ImportExpression' ? 'import' : undefined;
}

/** Whether a node is inside a function, field initializer or static block that binds `this` and `arguments`. */
function hasOwnThis(node: SyntaxNode, parents: Parents): boolean {
  const parent = parents.get(node);
  if (parent === undefined) return false;
  if (/^(FunctionExpression|FunctionDeclaration|StaticBlock)$/.test(parent.type)) return true;
  return (parent.type === 'PropertyDefinition' && parent.value === node) || hasOwnThis(parent, parents);
}

/** Follows the member accesses that start at a variable, and classifies the use of the last one. */
function describeReference(variable: SyntaxNode, parents: Parents): Reference {
  const members: (string | null)[] = [];
  let node = variable;
  let parent = parents.get(node);
  while (parent?.object === node || parent?.type === 'ChainExpression') {
    const { type, computed, property } = parent;
    if (type === 'MemberExpression')
      members.push(computed ? null : ((property as SyntaxNode).name as string));
    node = parent;
    parent = parents.get(node);
  }
  if (parent?.type === 'CallExpression' && parent.callee === node) return { members, access: 'call' };
  const isModified =
    isWritten(node, parents) || (parent !== undefined && findModifiedByCall(parent) === node);
  return { members, access: isModified ? 'write' : 'read' };
}
