import type * as Ts from '@tslab/typescript-for-tslab';

/*
 * tslab rewrites a variable `a` of an earlier cell to `exports.a`, but misses the shorthand `{ a }`, where the name
 * resolves to the property. The fix has two parts: the checker resolves the name to the variable, and the visitor
 * expands the shorthand to `{ a: exports.a }`.
 */

/** Returns a `ts.visitEachChild` that expands a shorthand property when the visitor replaces its name. */
export function createShorthandVisitor(ts: typeof Ts): typeof Ts.visitEachChild {
  return ((node: Ts.Node, visitor: Ts.Visitor, ...rest: [Ts.TransformationContext]) =>
    ts.visitEachChild(
      node,
      (child) => {
        if (!ts.isShorthandPropertyAssignment(child)) return visitor(child);
        const value = visitor(child.name) as Ts.Expression;
        return value === child.name ? visitor(child) : ts.factory.createPropertyAssignment(child.name, value);
      },
      ...rest,
    )) as typeof Ts.visitEachChild;
}

const patched = new WeakSet<Ts.TypeChecker>();

export function resolveShorthandsToVariables(ts: typeof Ts, checker: Ts.TypeChecker): void {
  if (patched.has(checker)) return;
  patched.add(checker);
  const original = checker.getSymbolAtLocation;
  checker.getSymbolAtLocation = (node) => {
    const parent = ts.getParseTreeNode(node)?.parent;
    return parent !== undefined && ts.isShorthandPropertyAssignment(parent)
      ? checker.getShorthandAssignmentValueSymbol(parent)
      : original(node);
  };
}
