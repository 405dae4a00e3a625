/**
 * Finds what each top-level statement of a cell declares, uses and may change. It errs on the side of reporting too much,
 * which suits the grader. The planner of a cell's prerequisites narrows the result.
 */
import { analyze, type Reference, type Scope, type Variable } from 'eslint-scope';
import type { Parents, SyntaxNode } from './free-variables.js';
import { findModifiedByCall, isWritten, readMethodCall } from './mutations.js';

/** A change of a top-level variable, of the object in it, or (without a name) of an object that it got indirectly. */
export interface Mutation {
  readonly name: string | null;
  /** Whether it is in a function, and so may also happen when another statement runs. */
  readonly isDeferred: boolean;
}

export interface Statement {
  /** The position in the cell. The names of an import share one. */
  readonly index: number;
  /** 'function' is a hoisted declaration. 'constant' defines functions or primitives, and runs no other code. */
  kind: 'import' | 'function' | 'constant' | 'code';
  readonly declares: string[];
  /** The top-level and global variables that it refers to. */
  readonly uses: Set<string>;
  /** Those used outside a call of `role` or `machine`. The engines give handlers copies, so they cannot change a caller's objects. */
  readonly usesOutsideRoles: Set<string>;
  readonly mutations: Mutation[];
  mentionsCheck: boolean;
}

const createStatement = (index: number, kind: Statement['kind'], declares: string[] = []): Statement => ({
  ...{ index, kind, declares, mutations: [], mentionsCheck: false },
  ...{ uses: new Set(), usesOutsideRoles: new Set() },
});

/** @param omitted identifiers that are not evaluated */
export function analyzeStatements(
  program: SyntaxNode,
  parents: Parents,
  omitted: readonly SyntaxNode[],
): Statement[] {
  const nodes = program.body as SyntaxNode[];
  const statements = nodes.map((node, index) => createStatement(index, classify(node)));
  const findStatement = ({ start }: SyntaxNode): Statement =>
    statements[nodes.findLastIndex((node) => node.start <= start)] as Statement;
  const { variables, uses, writes } = findEffects(program, parents, omitted);
  const imports: Statement[] = [];
  for (const { name, defs } of variables) {
    for (const definition of defs) {
      const node = definition.node as unknown as SyntaxNode;
      const statement = findStatement(node);
      if (statement.kind !== 'import') statement.declares.push(name);
      else {
        const mentionsCheck = (node.imported as SyntaxNode | undefined)?.name === 'check';
        imports.push({ ...createStatement(statement.index, 'import', [name]), mentionsCheck });
      }
    }
  }
  const isInRole = (node: SyntaxNode): boolean => hasAncestor(node, parents, isRoleCall);
  for (const node of uses) {
    findStatement(node).uses.add(node.name as string);
    if (!isInRole(node)) findStatement(node).usesOutsideRoles.add(node.name as string);
  }
  for (const { node, name, isDeferred } of writes)
    if (name !== null || !isInRole(node)) findStatement(node).mutations.push({ name, isDeferred });
  for (const node of parents.keys())
    if (node.name === 'check' && !omitted.includes(node)) findStatement(node).mentionsCheck = true;
  return [...imports, ...statements.filter(({ kind }) => kind !== 'import')];
}

/** A mutation, with its place in the syntax. */
export interface Write extends Mutation {
  readonly node: SyntaxNode;
  /** The expression whose object changes. An assignment to a variable has none. */
  readonly target: SyntaxNode | undefined;
  /** Whether it changes only what a function or block has created. That can outlast a call, but only in a closure. */
  readonly isLocal: boolean;
}

export interface Effects {
  /** The top-level variables that the code declares. */
  readonly variables: readonly Variable[];
  /** The identifiers that refer to top-level and global variables. */
  readonly uses: readonly SyntaxNode[];
  readonly writes: readonly Write[];
}

/** @param omitted identifiers that are not evaluated */
export function findEffects(
  program: SyntaxNode,
  parents: Parents,
  omitted: readonly SyntaxNode[] = [],
): Effects {
  const { scopes } = analyze(program as never, { ecmaVersion: 2026, sourceType: 'module', ignoreEval: true });
  const top = scopes.find(({ type }) => type === 'module') as Scope;
  const references = new Map<unknown, Reference>(
    scopes.flatMap((scope) => scope.references.map((one) => [one.identifier, one] as const)),
  );
  const isTopLevel = ({ resolved }: Reference): boolean => !resolved || resolved.scope === top;
  const uses: SyntaxNode[] = [];
  const writes: Write[] = [];

  for (const node of parents.keys()) {
    if (node === program || omitted.includes(node)) continue;
    const reference = references.get(node);
    if (reference && isTopLevel(reference) && !reference.init) uses.push(node);
    const target = findMutatedObject(node, parents);
    const add = (name: string | null, isLocal: boolean): void => {
      const isDeferred = isFunction(node) || hasAncestor(node, parents, isFunction);
      writes.push({ node, name, target, isLocal, isDeferred });
    };
    // Consuming a generator's iterator changes it.
    if (node.generator === true) add(null, true);
    if (reference?.isWrite() && !reference.init) {
      if (isTopLevel(reference)) add(node.name as string, false);
      else if (isCaptured(reference)) add(null, true);
    }
    if (target === undefined || createsObject(target)) continue;
    const root = references.get(findRoot(target));
    if (!root) add(null, isFresh(target) || isNewGroup(target) || isUnderConstruction(target, parents));
    else if (isTopLevel(root)) add(root.identifier.name, false);
    else if (root.identifier !== (target as unknown)) add(null, startsFresh(root));
    else if (!holdsFreshObject(root)) add(null, startsFresh(root) || isFreshAccumulator(root, parents));
  }
  return { variables: top.variables, uses, writes };
}

/** Describes a cell that could not be parsed: it may declare and change whatever it names. */
export function assumeEffects(source: string): Statement {
  const words = [...new Set(source.match(/[\p{ID_Start}$_][\p{ID_Continue}$]*/gu))];
  const declared = [...source.matchAll(/\b(?:const|let|var|class|function|enum|namespace)[\s*]+([\w$]+)/g)];
  const patterns = [...source.matchAll(/\b(?:const|let|var|import)\s*[[{][^=;]*/g)].join(' ');
  const declares = [
    ...declared.map(([, name]) => name as string),
    ...words.filter((word) => patterns.includes(word)),
  ];
  return {
    ...createStatement(0, 'code', declares),
    uses: new Set(words),
    usesOutsideRoles: new Set(words),
    mutations: [{ name: null, isDeferred: true }],
    mentionsCheck: words.includes('check'),
  };
}

export function classify(statement: SyntaxNode): Statement['kind'] {
  const node = (statement.declaration as SyntaxNode | null | undefined) ?? statement;
  if (node.type === 'ImportDeclaration') return 'import';
  if (node.type === 'FunctionDeclaration') return 'function';
  const isConstant = ({ init }: SyntaxNode): boolean =>
    /^(Literal|(Arrow)?FunctionExpression)$/.test((init as SyntaxNode).type);
  return node.kind === 'const' && (node.declarations as SyntaxNode[]).every(isConstant) ? 'constant' : 'code';
}

const isRoleCall = ({ type, callee }: SyntaxNode): boolean =>
  type === 'CallExpression' && ['role', 'machine'].includes((callee as SyntaxNode).name as string);

/** Methods that often change their receiver: those of iterators and regular expressions, and setters. */
const STATEFUL_METHOD = /^(next|exec|set[A-Z]\w+)$/;
/** Further functions of `Object` and `Reflect` that can affect later uses of their first argument. */
const REFLECTIVE_FUNCTION = /^(freeze|seal|set|defineProperty|deleteProperty|setPrototypeOf)$/;

/** Returns the expression whose object a node may change, if any. */
function findMutatedObject(node: SyntaxNode, parents: Parents): SyntaxNode | undefined {
  if (node.type === 'MemberExpression')
    return isWritten(node, parents) ? (node.object as SyntaxNode) : undefined;
  const call = readMethodCall(node);
  if (call === undefined) return undefined;
  const { receiver, name, firstArgument } = call;
  if (receiver.name === 'Object' || receiver.name === 'Reflect')
    return REFLECTIVE_FUNCTION.test(name ?? '') ? firstArgument : findModifiedByCall(node);
  return name === undefined || STATEFUL_METHOD.test(name) ? receiver : findModifiedByCall(node);
}

export const findRoot = (node: SyntaxNode): SyntaxNode =>
  node.type === 'MemberExpression' ? findRoot(node.object as SyntaxNode) : node;

const CREATES_ARRAY =
  /^(Array|from|map|filter|slice|concat|flat|flatMap|split|keys|values|entries|range|structuredClone)$/;

/** Whether an expression creates the object that it returns. */
function createsObject({ type, callee }: SyntaxNode): boolean {
  if (type !== 'CallExpression') return /^(Array|Object|New)Expression$/.test(type);
  const { name, property } = callee as SyntaxNode;
  return CREATES_ARRAY.test(String(name ?? (property as SyntaxNode | undefined)?.name));
}

/** Whether an expression returns a new object, which it may first have changed in place, as `Array(3).fill(0)` does. */
export function isFresh(node: SyntaxNode): boolean {
  const call = readMethodCall(node);
  return call && /^(fill|sort|reverse)$/.test(call.name ?? '') ? isFresh(call.receiver) : createsObject(node);
}

/** Whether an expression is like `groups[key] ??= []`, whose assignment already counts as a change. */
const isNewGroup = ({ type, right }: SyntaxNode): boolean =>
  type === 'AssignmentExpression' && isFresh(right as SyntaxNode);

/** Whether an expression is the `this` of a running constructor. */
function isUnderConstruction(node: SyntaxNode, parents: Parents): boolean {
  if (node.type !== 'ThisExpression') return false;
  let owner = parents.get(node);
  while (owner && !isFunction(owner)) owner = parents.get(owner);
  return owner !== undefined && parents.get(owner)?.kind === 'constructor';
}

/** Whether a variable is the accumulator of a `reduce` that starts with a new object. */
function isFreshAccumulator({ resolved }: Reference, parents: Parents): boolean {
  const [definition] = resolved?.defs ?? [];
  if (definition?.type !== 'Parameter') return false;
  const callback = definition.node as unknown as SyntaxNode;
  const call = parents.get(callback) as SyntaxNode;
  if (readMethodCall(call)?.name !== 'reduce') return false;
  const [, initial] = call.arguments as SyntaxNode[];
  return (callback.params as unknown[])[0] === definition.name && initial !== undefined && isFresh(initial);
}

const isCaptured = ({ from, resolved }: Reference): boolean =>
  from.variableScope !== resolved?.scope.variableScope;

/** Whether a local variable always holds an object that its own call of the function has created. */
const holdsFreshObject = (reference: Reference): boolean =>
  startsFresh(reference) &&
  !isCaptured(reference) &&
  (reference.resolved?.defs[0]?.parent as { kind?: string } | undefined)?.kind === 'const';

/** Whether a variable is initialized with a new object. */
function startsFresh({ resolved }: Reference): boolean {
  const [definition] = resolved?.defs ?? [];
  if (definition?.type !== 'Variable') return false;
  const { id, init } = definition.node as unknown as { id: SyntaxNode; init: SyntaxNode | null };
  return id.type === 'Identifier' && init !== null && createsObject(init);
}

export const isFunction = ({ type }: SyntaxNode): boolean => /Function|^PropertyDefinition$/.test(type);

export function hasAncestor(
  node: SyntaxNode,
  parents: Parents,
  matches: (ancestor: SyntaxNode) => boolean,
): boolean {
  const parent = parents.get(node);
  return parent !== undefined && (matches(parent) || hasAncestor(parent, parents, matches));
}
