/*
 * Finds the outer variables in which a property may keep state, such as `seen` in `({ nodes }) => (seen ||= nodes[0].crashed)`.
 * `explore/diagnostics/purity-monitor.ts` warns of them.
 */

import type { AnyNode } from 'acorn';
import { findFreeVariables, type SyntaxNode } from '../../syntax/free-variables.js';
import { findModifiedByCall } from '../../syntax/mutations.js';
import { parseFunction } from '../../syntax/parse-function.js';
import { removeScopePrefix } from '../../util/cells/cell-scope.js';

/**
 * The outer variables that a function both writes and reads, judging by its source. Counters and logs that it only writes
 * do not count, nor does a cache of its own answers. Functions that it calls are not inspected.
 */
export function parseOuterState(source: string): string[] {
  const tree = parseFunction(source, 'script')?.tree as AnyNode | undefined;
  if (tree === undefined) return [];
  const outer = findFreeVariables(tree as unknown as SyntaxNode);
  const nodes = [...walk(tree)];
  const written = new Set(
    nodes.map(findWrittenPath).filter((path) => outer.has(path.split('.')[0] as string)),
  );
  return [...written].filter((path) => isRead(tree, path) && !isCache(nodes, path)).map(removeScopePrefix);
}

const listChildren = (node: AnyNode): AnyNode[] =>
  Object.entries(node)
    // The b in `a.b` and in `{ b: 1 }` is not a variable.
    .filter(([part]) => !('computed' in node) || node.computed || (part !== 'property' && part !== 'key'))
    .flatMap(([, child]) => child)
    .filter((child) => typeof child?.type === 'string');

function* walk(node: AnyNode): Generator<AnyNode> {
  yield node;
  for (const child of listChildren(node)) yield* walk(child);
}

/** `a.b[i].c` as `a.b.*.c`; empty for other kinds of expression. */
function formatPath(node: AnyNode | null | undefined): string {
  if (node?.type === 'Identifier') return node.name;
  if (node?.type !== 'MemberExpression') return '';
  return `${formatPath(node.object)}.${node.computed ? '*' : formatPath(node.property)}`;
}

/** The path that an expression modifies, up to its first computed key; empty if it modifies nothing. */
function findWrittenPath(node: AnyNode): string {
  let target = findModifiedByCall(node as unknown as SyntaxNode) as AnyNode | undefined;
  if (node.type === 'AssignmentExpression') target = node.left;
  if (node.type === 'UpdateExpression') target = node.argument;
  if (node.type === 'UnaryExpression' && node.operator === 'delete') target = node.argument;
  return formatPath(target).split('.*')[0] as string;
}

/** Whether a statement does nothing but update a path, such as `calls++` or `if (n > most) most = n`. */
function onlyUpdates(node: AnyNode, path: string): boolean {
  if (node.type === 'IfStatement') return !node.alternate && onlyUpdates(node.consequent, path);
  if (node.type === 'BlockStatement') return node.body.every((statement) => onlyUpdates(statement, path));
  return node.type === 'ExpressionStatement' && findWrittenPath(node.expression) === path;
}

const isRead = (node: AnyNode, path: string): boolean =>
  !onlyUpdates(node, path) &&
  (formatPath(node) === path || listChildren(node).some((child) => isRead(child, path)));

/** Whether the function returns an entry of the path as it is, or the value that it stores there. */
function isCache(nodes: readonly AnyNode[], path: string): boolean {
  const entries = new Set([`${path}.*`, `${path}.get`]);
  for (const node of nodes) {
    if (node.type === 'CallExpression' && formatPath(node.callee) === `${path}.set`)
      entries.add(formatPath(node.arguments[1]));
  }
  entries.delete('');
  return nodes.some((node) => {
    const returned =
      node.type === 'ReturnStatement'
        ? node.argument
        : node.type === 'ArrowFunctionExpression'
          ? node.body
          : null;
    if (returned?.type === 'AssignmentExpression') return entries.has(formatPath(returned.left));
    return entries.has(formatPath(returned?.type === 'CallExpression' ? returned.callee : returned));
  });
}
