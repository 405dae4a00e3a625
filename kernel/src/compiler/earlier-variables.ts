/**
 * Compiles a variable `a` of an earlier cell to `__cells__.a`. This replaces tslab's own rewriting, which takes keys for
 * variables, misses the shorthand `{ a }`, and passes the whole scope to a function as `this`.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isEarlierCellsFile } from './cell-source.js';
import { isAugmentation } from './global-augmentations.js';
import { SCOPE_NAME } from './scope-name.js';
import { insertAfterDirectives } from './shared-scope.js';

/** Transforms a cell whose types have been erased. */
export function rewriteEarlierVariables(
  ts: typeof Ts,
  checker: Ts.TypeChecker,
): Ts.TransformerFactory<Ts.SourceFile> {
  const { factory } = ts;
  /** A name in `declare global { … }` is a global, wherever that stands. */
  const isEarlierVariable = (symbol: Ts.Symbol | undefined): boolean =>
    symbol?.declarations?.some(
      (node) =>
        isEarlierCellsFile(node.getSourceFile().fileName) &&
        !ts.findAncestor(node, (outer) => isAugmentation(ts, outer)),
    ) === true;

  return (context) => (file) => {
    /** The name that each generated access replaces. */
    const rewritten = new Map<Ts.Node, Ts.Identifier>();

    function rewriteName(name: Ts.Identifier): Ts.Expression {
      const member = ts.setSourceMapRange(factory.createIdentifier(name.text), name);
      const access = factory.createPropertyAccessExpression(factory.createIdentifier(SCOPE_NAME), member);
      rewritten.set(access, name);
      return ts.setSourceMapRange(access, name);
    }

    /** Expands `{ a }` and the assignment target `{ a = 1 }`. */
    function expandShorthand(node: Ts.ShorthandPropertyAssignment): Ts.PropertyAssignment {
      const { text } = node.name;
      // Unlike the shorthand, `__proto__: value` would set the prototype.
      const key =
        text === '__proto__' ? factory.createComputedPropertyName(factory.createStringLiteral(text)) : text;
      const value = rewriteName(node.name);
      const fallback = ts.visitNode(node.objectAssignmentInitializer, visit, ts.isExpression);
      return factory.createPropertyAssignment(
        key,
        fallback ? factory.createAssignment(value, fallback) : value,
      );
    }

    /** Makes `f()` the call `(0, __cells__.f)()`, which has no receiver. */
    function removeReceiver(callee: Ts.Expression): Ts.Expression {
      const inner = ts.skipPartiallyEmittedExpressions(callee);
      if (ts.isParenthesizedExpression(inner))
        return factory.updateParenthesizedExpression(inner, removeReceiver(inner.expression));
      if (ts.isExpressionWithTypeArguments(inner)) return removeReceiver(inner.expression);
      const name = rewritten.get(inner);
      if (name === undefined) return callee;
      const value = factory.createComma(factory.createNumericLiteral(0), inner);
      // V8 places such a call at the end of its callee, but an error should point at the name.
      const pos = ts.getOriginalNode(name).getStart();
      return ts.setSourceMapRange(factory.createParenthesizedExpression(value), { pos, end: pos });
    }

    function visit(node: Ts.Node): Ts.Node {
      if (ts.isIdentifier(node))
        return isEarlierVariable(checker.getSymbolAtLocation(node)) ? rewriteName(node) : node;
      if (ts.isShorthandPropertyAssignment(node)) {
        if (isEarlierVariable(checker.getShorthandAssignmentValueSymbol(node))) return expandShorthand(node);
      }
      const { name, propertyName } = node as { name?: Ts.Node; propertyName?: Ts.Node };
      const callee = ts.isCallExpression(node)
        ? node.expression
        : ts.isTaggedTemplateExpression(node) && node.tag;
      const visitChild = (child: Ts.Node): Ts.Node => {
        // Keys, members and declared names are not expressions.
        if (ts.isIdentifier(child) && (child === name || child === propertyName)) return child;
        return child === callee ? removeReceiver(visit(child) as Ts.Expression) : visit(child);
      };
      return ts.visitEachChild(node, visitChild, context);
    }

    const visited = ts.visitEachChild(file, visit, context);
    if (rewritten.size === 0) return visited;
    const scope = factory.createPropertyAccessExpression(factory.createIdentifier('__tslab__'), 'exports');
    const declaration = factory.createVariableDeclaration(SCOPE_NAME, undefined, undefined, scope);
    const statement = factory.createVariableStatement(undefined, [declaration]);
    return factory.updateSourceFile(visited, insertAfterDirectives(ts, visited.statements, statement));
  };
}
