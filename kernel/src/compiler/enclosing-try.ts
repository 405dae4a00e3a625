/** Tells the debugger whether user code catches an exception. V8 cannot, because the kernel catches everything. */
import type * as Ts from '@tslab/typescript-for-tslab';

/** Checks whether `offset` is in a `try` block with a `catch`, within its own function. */
export function isInsideTry(ts: typeof Ts, source: Ts.SourceFile, offset: number): boolean {
  let isCaught = false;
  const contains = ({ pos, end }: Ts.Node): boolean => pos <= offset && offset < end;
  const visit = (node: Ts.Node): void => {
    if (!contains(node)) return;
    if (ts.isFunctionLike(node)) isCaught = false;
    if (ts.isTryStatement(node) && node.catchClause && contains(node.tryBlock)) isCaught = true;
    ts.forEachChild(node, visit);
  };
  visit(source);
  return isCaught;
}
