/** Whether code that someone typed catches what is thrown in it. (To V8 all is caught: by the kernel, which shows it.) */
import type * as Ts from '@tslab/typescript-for-tslab';

/** Whether the function that `offset` is in has a `catch` for it. */
export function isInsideTry(ts: typeof Ts, source: Ts.SourceFile, offset: number): boolean {
  let isTried = false;
  const contains = ({ pos, end }: Ts.Node): boolean => pos <= offset && offset < end;
  const visit = (node: Ts.Node): void => {
    if (!contains(node)) return;
    if (ts.isFunctionLike(node)) isTried = false;
    if (ts.isTryStatement(node) && node.catchClause && contains(node.tryBlock)) isTried = true;
    ts.forEachChild(node, visit);
  };
  visit(source);
  return isTried;
}
