/** An object that ends a cell, as a dictionary may in Python. The compiler reads its braces as a block. */
import type { Ts } from '../../compiler/typescript-api.js';
import { type Habit, onNode } from './habit.js';

/** A longer object is abbreviated in the advice. */
const MAX_QUOTED_CHARS = 50;

/** The row for an object that is a valid block, such as `{ nodes: 5 }`. Others fail to parse. */
export const FINAL_OBJECT: readonly Habit[] = onNode('Block', (node, { ts }) =>
  adviseOnFinalObject(ts, node),
);

/** Returns advice if `node` is a top-level block, and the text from there to the end of the file is an object. */
export function adviseOnFinalObject(ts: typeof Ts, node: Ts.Node): string | undefined {
  if (!ts.isBlock(node) || !ts.isSourceFile(node.parent)) return undefined;
  const file = node.parent;
  const object = parseObject(ts, file.text.slice(node.getStart()));
  if (!object) return undefined;
  const text = object.getText();
  const quoted = text.length > MAX_QUOTED_CHARS || text.includes('\n') ? '{ … }' : text;
  const above = file.statements[file.statements.indexOf(node) - 1];
  // The parenthesis would call the value that ends such a statement.
  const isOpen =
    above &&
    (ts.isVariableStatement(above) || ts.isExpressionStatement(above)) &&
    !above.getText().endsWith(';');
  const remedy = isOpen ? 'end the statement above with a semicolon, and put' : 'put';
  return `A statement that starts with { is a block, which shows nothing. To show an object, ${remedy} it in parentheses: (${quoted})`;
}

function parseObject(ts: typeof Ts, text: string): Ts.ObjectLiteralExpression | undefined {
  const file = ts.createSourceFile('object.ts', `export default ${text}`, ts.ScriptTarget.ESNext, true);
  const { parseDiagnostics } = file as unknown as { parseDiagnostics: readonly Ts.Diagnostic[] };
  const [first, ...rest] = file.statements;
  // The kernel appends an export of the cell's names.
  const isLast = rest.every((one) => ts.isExportDeclaration(one) || ts.isEmptyStatement(one));
  if (parseDiagnostics.length > 0 || !isLast || !first || !ts.isExportAssignment(first)) return undefined;
  const { expression } = first;
  if (!ts.isObjectLiteralExpression(expression)) return undefined;
  // The parser also accepts `{ n = 1 }`, `{ run() }` and `{ if (done) {} }` as objects.
  const hasField = expression.properties.some(
    (one) =>
      ts.isPropertyAssignment(one) ||
      ts.isSpreadAssignment(one) ||
      (ts.isShorthandPropertyAssignment(one) && !one.objectAssignmentInitializer),
  );
  return hasField ? expression : undefined;
}
