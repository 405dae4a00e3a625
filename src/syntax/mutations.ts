/** What a syntax node writes: for the grader's dependencies, the closure serializer and the warnings of `explore`. */
import { MUTATING_FUNCTIONS, MUTATING_METHODS } from '../util/side-effects/mutating-methods.js';
import type { Parents, SyntaxNode } from './syntax-node.js';

/** A call such as `votes.push(1)`. */
export interface MethodCall {
  readonly receiver: SyntaxNode;
  /** Undefined if the name is computed at run time. */
  readonly name: string | undefined;
  readonly firstArgument: SyntaxNode | undefined;
}

export function readMethodCall(node: SyntaxNode): MethodCall | undefined {
  const callee = node.callee as SyntaxNode | undefined;
  if (node.type !== 'CallExpression' || callee?.type !== 'MemberExpression') return undefined;
  const receiver = callee.object as SyntaxNode;
  const name = (callee.property as SyntaxNode)[callee.computed ? 'value' : 'name'];
  return {
    receiver,
    name: name === undefined ? undefined : String(name),
    firstArgument: (node.arguments as SyntaxNode[])[0],
  };
}

/** Returns the expression whose object a call of a built-in modifies: `a.b` in `a.b.sort()` and in `Object.assign(a.b, c)`. */
export function findModifiedByCall(node: SyntaxNode): SyntaxNode | undefined {
  const call = readMethodCall(node);
  if (call?.name === undefined) return undefined;
  if (call.receiver.name === 'Object')
    return MUTATING_FUNCTIONS.includes(call.name) ? call.firstArgument : undefined;
  return MUTATING_METHODS.includes(call.name) ? call.receiver : undefined;
}

/** Whether a node is assigned to, updated or deleted. */
export function isWritten(node: SyntaxNode, parents: Parents): boolean {
  const parent = parents.get(node);
  switch (parent?.type) {
    case 'AssignmentExpression':
    case 'AssignmentPattern':
    case 'ForInStatement':
    case 'ForOfStatement':
      return parent.left === node;
    case 'UpdateExpression':
    case 'ArrayPattern':
    case 'RestElement':
      return true;
    case 'UnaryExpression':
      return parent.operator === 'delete';
    case 'Property':
      return parent.value === node && parents.get(parent)?.type === 'ObjectPattern';
    default:
      return false;
  }
}
