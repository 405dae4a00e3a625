import type { Node } from 'acorn';

/** Any node of acorn's tree. */
export interface SyntaxNode extends Node {
  readonly [part: string]: unknown;
}

/** One use of a variable. `votes.byNode[id].push(1)` is a call with the members `['byNode', null, 'push']`. */
export interface Reference {
  readonly members: readonly (string | null)[];
  readonly access: 'read' | 'write' | 'call';
}

/** The references to each free variable. */
export type Uses = Map<string, Reference[]>;

/** Keywords that depend on where code is written. They are reported like free variables. */
export const LEXICAL_KEYWORDS: ReadonlySet<string> = new Set(['this', 'arguments', 'import']);

/** The variables that are declared around a place in the code. */
interface Scope {
  readonly names: ReadonlySet<string>;
  readonly outer: Scope | undefined;
}

/** The variables that a piece of code uses, but does not declare. */
export function findFreeVariables(tree: SyntaxNode): Uses {
  const uses: Uses = new Map();
  look(tree, undefined, uses);
  return uses;
}

function look(tree: unknown, scope: Scope | undefined, uses: Uses): void {
  if (Array.isArray(tree)) for (const one of tree) look(one, scope, uses);
  if (typeof (tree as SyntaxNode | null)?.type !== 'string') return;
  const node = tree as SyntaxNode;
  const within = (names: Iterable<string>): Scope => ({ names: new Set(names), outer: scope });
  switch (node.type) {
    case 'Identifier':
    case 'ThisExpression':
    case 'MemberExpression':
      noteReference(node, 'read', scope, uses);
      return;
    case 'CallExpression':
      noteReference(node.callee as SyntaxNode, 'call', scope, uses);
      look(node.arguments, scope, uses);
      return;
    case 'MetaProperty':
    case 'ImportExpression':
      if ((node.meta as SyntaxNode | undefined)?.name !== 'new') uses.set('import', []);
      return;
    case 'PropertyDefinition':
      if (node.computed) look(node.key, scope, uses);
      look(node.value, within(['this']), uses);
      return;
    case 'FunctionExpression':
    case 'FunctionDeclaration':
    case 'ArrowFunctionExpression': {
      const own = node.type === 'ArrowFunctionExpression' ? [] : ['this', 'arguments', ...bound(node.id)];
      const inside = within([...own, ...bound(node.params)]);
      look(defaultsIn(node.params), inside, uses);
      look(node.body, { names: new Set(hoisted(node.body)), outer: inside }, uses);
      return;
    }
    case 'ClassExpression':
    case 'ClassDeclaration': {
      const inside = within(bound(node.id));
      look([node.superClass, node.body], inside, uses);
      return;
    }
    case 'BlockStatement':
    case 'StaticBlock':
      look(node.body, within(declared(node.body)), uses);
      return;
    case 'SwitchStatement': {
      look(node.discriminant, scope, uses);
      const cases = node.cases as readonly SyntaxNode[];
      look(cases, within(cases.flatMap(({ consequent }) => declared(consequent))), uses);
      return;
    }
    case 'ForStatement':
    case 'ForInStatement':
    case 'ForOfStatement':
      if (isPattern(node.left)) noteChanged(node.left, scope, uses);
      lookInside(node, within(declared([node.init ?? node.left])), uses);
      return;
    case 'CatchClause':
      look([defaultsIn(node.param), node.body], within(bound(node.param)), uses);
      return;
    case 'VariableDeclarator':
      look([defaultsIn(node.id), node.init], scope, uses);
      return;
    case 'AssignmentExpression':
      noteChanged(node.left, scope, uses);
      break;
    case 'UpdateExpression':
      noteChanged(node.argument, scope, uses);
      break;
    case 'UnaryExpression':
      if (node.operator === 'delete') noteChanged(node.argument, scope, uses);
      break;
  }
  lookInside(node, scope, uses);
}

/** Looks at all parts of a node but labels: `a.b`, and `{ b: 1 }`, name no variable b. */
function lookInside(node: SyntaxNode, scope: Scope | undefined, uses: Uses): void {
  for (const [key, inner] of Object.entries(node)) {
    if (typeof inner !== 'object' || key === 'label') continue;
    if (key === 'key' && !node.computed) continue;
    look(inner, scope, uses);
  }
}

const isDeclared = (name: string, scope: Scope | undefined): boolean =>
  scope !== undefined && (scope.names.has(name) || isDeclared(name, scope.outer));

const isPattern = (left: unknown): boolean =>
  left !== undefined && (left as SyntaxNode).type !== 'VariableDeclaration';

function noteChanged(target: unknown, scope: Scope | undefined, uses: Uses): void {
  for (const one of listTargets(target)) noteReference(one, 'write', scope, uses);
}

/** Follows a chain of member accesses down to the variable that it starts from. */
function noteReference(
  node: SyntaxNode,
  access: Reference['access'],
  scope: Scope | undefined,
  uses: Uses,
): void {
  const members: (string | null)[] = [];
  let root = node;
  for (; root.type === 'MemberExpression'; root = root.object as SyntaxNode) {
    members.unshift(root.computed ? null : ((root.property as SyntaxNode).name as string));
    if (root.computed) look(root.property, scope, uses);
  }
  const name = root.type === 'ThisExpression' ? 'this' : (root.name as string | undefined);
  if (name === undefined) look(root, scope, uses);
  else if (!isDeclared(name, scope)) uses.set(name, [...(uses.get(name) ?? []), { members, access }]);
}

/** The variables that a pattern, or a list of them, declares. */
const bound = (pattern: unknown): string[] => listTargets(pattern).map(({ name }) => name as string);

/** Lists the variables and members that a pattern assigns to. */
function listTargets(pattern: unknown): SyntaxNode[] {
  if (Array.isArray(pattern)) return pattern.flatMap(listTargets);
  const node = pattern as SyntaxNode | null | undefined;
  switch (node?.type) {
    case 'Identifier':
    case 'MemberExpression':
      return [node];
    case 'ObjectPattern':
      return listTargets(node.properties);
    case 'Property':
      return listTargets(node.value);
    case 'ArrayPattern':
      return listTargets(node.elements);
    case 'RestElement':
      return listTargets(node.argument);
    case 'AssignmentPattern':
      return listTargets(node.left);
    default:
      return [];
  }
}

/** What a pattern works out: its defaults, and the names of parts that are in brackets. */
function defaultsIn(pattern: unknown): unknown[] {
  if (Array.isArray(pattern)) return pattern.flatMap(defaultsIn);
  const node = pattern as SyntaxNode | null | undefined;
  switch (node?.type) {
    case 'ObjectPattern':
      return defaultsIn(node.properties);
    case 'Property':
      return [...(node.computed ? [node.key] : []), ...defaultsIn(node.value)];
    case 'ArrayPattern':
      return defaultsIn(node.elements);
    case 'RestElement':
      return defaultsIn(node.argument);
    case 'AssignmentPattern':
      return [...defaultsIn(node.left), node.right];
    default:
      return [];
  }
}

/** The variables that statements declare for the block that they are in. */
const declared = (statements: unknown): string[] =>
  (statements as readonly (SyntaxNode | null | undefined)[]).flatMap((statement) => {
    if (statement?.type === 'VariableDeclaration')
      return (statement.declarations as readonly SyntaxNode[]).flatMap(({ id }) => bound(id));
    return /^(Function|Class)Declaration$/.test(statement?.type ?? '') ? bound(statement?.id) : [];
  });

/** The variables that `var` declares anywhere in a function. */
function hoisted(tree: unknown): string[] {
  if (Array.isArray(tree)) return tree.flatMap(hoisted);
  const node = tree as SyntaxNode | null;
  if (typeof node?.type !== 'string' || /Function|Class|Expression$/.test(node.type)) return [];
  const own = node.type === 'VariableDeclaration' && node.kind === 'var' ? declared([node]) : [];
  return [
    ...own,
    ...Object.values(node).flatMap((inner) => (typeof inner === 'object' ? hoisted(inner) : [])),
  ];
}
