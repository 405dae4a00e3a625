/** Recognizes a pseudorandom generator by its source: it scrambles a variable outside itself, and stores the result there again. */
import { findFreeVariables, mapParents, type Parents, type SyntaxNode } from './free-variables.js';

/** The outer variables that a function assigns to, as paths such as `seed`, `__cells__.seed`, `state.0` and `this.state`. */
export interface OuterWrites {
  /** Those whose next value comes from their last, in a function that scrambles them. */
  readonly generated: readonly string[];
  /** Those that get an unrelated value in every call, as a seed or a scratch variable does. */
  readonly reset: readonly string[];
}

interface Assignment {
  readonly node: SyntaxNode;
  readonly target: string;
  /** For `a += b` and `a++`, the whole expression, which includes `a`. */
  readonly value: SyntaxNode;
}

export function analyseOuterWrites(tree: SyntaxNode): OuterWrites {
  const parents = mapParents(tree);
  const nodes = [...parents.keys()];
  const outer = new Set([...findFreeVariables(tree).keys(), 'this']);
  const assignments = nodes.flatMap((node) => readAssignment(node) ?? []);
  const generated: string[] = [];
  const reset: string[] = [];
  for (const path of new Set(assignments.map(({ target }) => target))) {
    if (!outer.has(path.split('.')[0] as string)) continue;
    // The variable, and the others that are computed from it.
    const derived = new Set([path]);
    const usesDerived = (node: SyntaxNode): boolean =>
      listNodes(node).some((inner) => derived.has(formatPath(inner)));
    for (let size = 0; size < derived.size; ) {
      size = derived.size;
      for (const { target, value } of assignments) if (usesDerived(value)) derived.add(target);
    }

    const writes = assignments.filter(({ target }) => target === path);
    if (writes.some(({ node, value }) => !usesDerived(value) && isUnconditional(node, parents))) {
      reset.push(path);
      continue;
    }
    const isUpdated = writes.some(({ value }) => usesDerived(value));
    const operations = nodes.filter((node) => nameOperation(node) !== '' && usesDerived(node));
    if (isUpdated && isScrambling(operations.map(nameOperation)) && !isChecksum(tree, parents, path, writes))
      generated.push(path);
  }
  return { generated, reset };
}

const listNodes = (root: SyntaxNode): SyntaxNode[] => [...mapParents(root).keys()];

function readAssignment(node: SyntaxNode): Assignment | undefined {
  const create = (written: unknown, value: unknown): Assignment | undefined => {
    const target = formatPath(written as SyntaxNode);
    return target === '' ? undefined : { node, target, value: value as SyntaxNode };
  };
  if (node.type === 'VariableDeclarator' && node.init) return create(node.id, node.init);
  if (node.type === 'UpdateExpression') return create(node.argument, node);
  if (node.type !== 'AssignmentExpression') return undefined;
  return create(node.left, /^(\?\?|\|\||&&)?=$/.test(String(node.operator)) ? node.right : node);
}

/** Whether a plain assignment is a statement of the function's own block. */
function isUnconditional(assignment: SyntaxNode, parents: Parents): boolean {
  const ancestors: string[] = [];
  for (let node = parents.get(assignment); node !== undefined; node = parents.get(node))
    ancestors.push(node.type);
  const inside = ancestors.slice(0, -1);
  return assignment.operator === '=' && inside.every((type) => /^(Expression|Block)Statement$/.test(type));
}

/** Returns an operator without its `=`, the name of a called function, or ''. */
const nameOperation = ({ type, operator, callee }: SyntaxNode): string =>
  type === 'CallExpression' ? formatPath(callee as SyntaxNode) : String(operator ?? '').replace(/=$/, '');

/** Bit mixing, the remainder or low bits of a product, or the sine that some generators use. */
function isScrambling(operations: readonly string[]): boolean {
  const hasAny = (...names: string[]): boolean => names.some((name) => operations.includes(name));
  return hasAny('^', '>>>', 'Math.imul', 'Math.sin') || (hasAny('*') && hasAny('%', '&'));
}

/** Whether a function with parameters only accumulates into the variable, and never uses it. */
function isChecksum(
  tree: SyntaxNode,
  parents: Parents,
  path: string,
  writes: readonly Assignment[],
): boolean {
  const statements = writes.filter(({ node }) => parents.get(node)?.type === 'ExpressionStatement');
  const inUpdates = new Set(statements.flatMap(({ node }) => listNodes(node)));
  const isUsed = [...parents.keys()].some((node) => formatPath(node) === path && !inUpdates.has(node));
  return !isUsed && (tree.params as unknown[] | undefined)?.length !== 0;
}

/** Returns '' for anything but a variable and its members with a fixed name or index. */
function formatPath({ type, name, object, property, computed }: SyntaxNode): string {
  if (type === 'Identifier') return name as string;
  if (type === 'ThisExpression') return 'this';
  if (type !== 'MemberExpression') return '';
  const owner = formatPath(object as SyntaxNode);
  const member = (property as SyntaxNode)[computed ? 'value' : 'name'];
  return owner === '' || member === undefined ? '' : `${owner}.${member}`;
}
