/**
 * Finds top-level awaits, which cells may use but imported modules may not. tslab misses `for await` and miscounts
 * awaits in object methods, and the compiler allows them in modules.
 */
import type * as Ts from '@tslab/typescript-for-tslab';

/** The compiler's error code. */
export const AWAIT_OUTSIDE_ASYNC = 1308;

/** Returns the offsets of the `await` keywords. */
export function findTopLevelAwaits(ts: typeof Ts, source: Ts.SourceFile): ReadonlySet<number> {
  return new Set(findAwaitNodes(ts, source).map((node) => node.getStart(source)));
}

/** Reports each top-level `for await` in `module` as an error. */
export function checkTopLevelForAwait(ts: typeof Ts, module: Ts.SourceFile): Ts.Diagnostic[] {
  return findAwaitNodes(ts, module)
    .filter((node) => !ts.isAwaitExpression(node))
    .map((node) => ({
      file: module,
      start: node.getStart(module),
      length: 'await'.length,
      category: ts.DiagnosticCategory.Error,
      code: AWAIT_OUTSIDE_ASYNC,
      messageText: "'for await' loops are only allowed within async functions.",
    }));
}

/** Lists await expressions, and the `await` keywords of loops. */
function findAwaitNodes(ts: typeof Ts, source: Ts.SourceFile): Ts.Node[] {
  const nodes: Ts.Node[] = [];
  const visit = (node: Ts.Node): void => {
    if (startsNewScope(node)) return;
    if (ts.isAwaitExpression(node)) nodes.push(node);
    if (ts.isForOfStatement(node) && node.awaitModifier) nodes.push(node.awaitModifier);
    ts.forEachChild(node, visit);
  };
  if (source.text.includes('await')) visit(source);
  return nodes;

  function startsNewScope(node: Ts.Node): boolean {
    return (
      ts.isFunctionLike(node) ||
      ts.isClassDeclaration(node) ||
      ts.isPropertyDeclaration(node) ||
      ts.isClassStaticBlockDeclaration(node) ||
      ts.isModuleDeclaration(node)
    );
  }
}
