/**
 * Finds syntax that can make a copied function behave differently. A copy always runs in strict mode, but notebook cells, CommonJS
 * files and `new Function` do not, and the mode of an arrow function or method cannot be read from it.
 */

import { mapParents, type Parents, type SyntaxNode } from '../../syntax/free-variables.js';
import { isWritten } from '../../syntax/mutations.js';

export interface Hazards {
  /** Whether it may reach the `Function` constructor, and through that any global. */
  readonly usesConstructor: boolean;
  /** A construct that silently means something else in strict mode. */
  readonly differsIfStrict: string | undefined;
  /** A construct that either means the same in strict mode or throws. A worker's error causes a fallback, unless it is caught. */
  readonly throwsIfStrict: string | undefined;
  /**
   * A write to a parameter. The engine catches a failed write to a frozen state, and calls the handler again on an unfrozen copy,
   * so in a pure handler this differs in strict mode.
   */
  readonly modifiesParameter: string | undefined;
  /** Whether it can swallow an error. */
  readonly catches: boolean;
}

export function findHazards(root: SyntaxNode): Hazards {
  const parents = mapParents(root);
  const nodes = [...parents.keys()];
  const nonStrict = nodes.filter((node) => !isStrict(node, parents));
  const find = (describe: (node: SyntaxNode) => string | false): string | undefined =>
    nonStrict.map(describe).find((text) => text !== false);
  const functionNames = new Set<unknown>(
    nodes.flatMap(({ type, id }) => (type === 'FunctionExpression' && id ? [(id as SyntaxNode).name] : [])),
  );
  const parameters = new Set<unknown>(
    ((root.params ?? []) as SyntaxNode[]).flatMap((one) =>
      [...mapParents(one).keys()].flatMap(({ name }) => name ?? []),
    ),
  );
  return {
    usesConstructor: nodes.some((node) => usesConstructor(node, parents)),
    differsIfStrict: find((node) => {
      const parent = parents.get(node) as SyntaxNode;
      if (node.type === 'ThisExpression')
        return (parent.object !== node || !!parent.optional) && "uses 'this' as a value";
      if (node.type === 'FunctionDeclaration')
        return (
          !parents.get(parent)?.type.includes('Function') &&
          `declares '${(node.id as SyntaxNode).name}' in a block`
        );
      return node.name === 'arguments' && "uses 'arguments'";
    }),
    throwsIfStrict: find((node) => {
      if (node.type === 'ThisExpression') return "uses 'this'";
      if (functionNames.has(node.name)) return isWritten(node, parents) && `assigns to '${node.name}'`;
      return isMemberWritten(node, parents) && 'modifies a property';
    }),
    modifiesParameter: find(
      (node) =>
        parameters.has(node.name) &&
        isMemberWritten(node, parents) &&
        `modifies its parameter '${node.name}'`,
    ),
    catches: nodes.some((node) => maySwallowError(node) || node.async || node.name === 'Promise'),
  };
}

/** Whether a node is a `try` statement that can end without an exception after its block has thrown one. */
function maySwallowError({ type, handler, finalizer }: SyntaxNode): boolean {
  if (type !== 'TryStatement') return false;
  const catchBlock = (handler as SyntaxNode | null)?.body as SyntaxNode | undefined;
  if (!finalizer && catchesOnlyOwnClass(catchBlock)) return false;
  const rethrows =
    catchBlock === undefined || (catchBlock.body as SyntaxNode[]).at(-1)?.type === 'ThrowStatement';
  const leavesEarly = [catchBlock, finalizer as SyntaxNode | null].some(
    (block) =>
      block &&
      [...mapParents(block).keys()].some((inner) =>
        /^(Return|Break|Continue)Statement$|^Yield/.test(inner.type),
      ),
  );
  return !rethrows || leavesEarly;
}

/** Whether a catch block begins with `if (!(error instanceof Own)) throw …`, for a class that strict mode never throws. */
function catchesOnlyOwnClass(block: SyntaxNode | undefined): boolean {
  const [first] = (block?.body ?? []) as SyntaxNode[];
  if (first?.type !== 'IfStatement' || (first.consequent as SyntaxNode).type !== 'ThrowStatement')
    return false;
  const { operator, argument } = first.test as SyntaxNode;
  const test = argument as SyntaxNode | undefined;
  if (operator !== '!' || test?.operator !== 'instanceof') return false;
  const { name } = test.right as SyntaxNode;
  return typeof name === 'string' && !(name in globalThis) && name !== 'ProtocolError';
}

/** Whether a node is the `a` of a write to `a.b`, `a.b.c` and so on. */
function isMemberWritten(node: SyntaxNode, parents: Parents): boolean {
  const parent = parents.get(node);
  if (parent === undefined || (parent.object !== node && parent.type !== 'ChainExpression')) return false;
  return isWritten(parent, parents) || isMemberWritten(parent, parents);
}

/** Whether the source itself puts a node in strict mode. */
function isStrict(node: SyntaxNode | undefined, parents: Parents): boolean {
  if (node === undefined) return false;
  const statements = (node.body as SyntaxNode | undefined)?.body;
  const hasDirective =
    Array.isArray(statements) && statements.some(({ directive }) => directive === 'use strict');
  return hasDirective || node.type === 'ClassBody' || isStrict(parents.get(node), parents);
}

/** Declaring a class's constructor, comparing `x.constructor` and reading `x.constructor.name` are harmless. */
function usesConstructor(node: SyntaxNode, parents: Parents): boolean {
  const text =
    node.type === 'TemplateElement' ? (node.value as { cooked: unknown }).cooked : (node.name ?? node.value);
  if (text !== 'constructor') return false;
  const parent = parents.get(node) as SyntaxNode;
  if (parent.type !== 'MemberExpression') return parent.type !== 'MethodDefinition';
  let use = parents.get(parent) as SyntaxNode;
  if (use.type === 'ChainExpression') use = parents.get(use) as SyntaxNode;
  return (
    use.type !== 'BinaryExpression' &&
    (!!use.computed || (use.property as SyntaxNode | undefined)?.name !== 'name')
  );
}
