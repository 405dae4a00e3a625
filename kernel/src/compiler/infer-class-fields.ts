/**
 * Declares the fields that a plain JavaScript class assigns in its constructor. TypeScript requires the declarations,
 * and then infers their types.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isCellFile, PREFIX } from './cell-source.js';
import type { Tslab } from './load-tslab.js';

/** "Property … does not exist on type …", without and with a spelling suggestion. */
const MISSING = 2339;
const MISSPELT = 2551;

/** Returns `code` with declarations for the fields that `diagnostics` report as missing. */
export function declareInferredFields(
  { ts }: Tslab,
  code: string,
  diagnostics: readonly Ts.Diagnostic[],
): string {
  const fields = new Map<Ts.ClassLikeDeclaration, Set<string>>();
  for (const { code: number, file, start = 0, length = 0 } of diagnostics) {
    if (!file || !isCellFile(file.fileName) || (number !== MISSING && number !== MISSPELT)) continue;
    const name = file.text.slice(start, start + length);
    const owner = classAround(file, start);
    // If the class declares fields, this is probably a typo.
    if (!owner || (number === MISSPELT && owner.members.some(ts.isPropertyDeclaration))) continue;
    const body = owner.members.find(ts.isConstructorDeclaration)?.body;
    if (body && assigns(body, name)) fields.set(owner, (fields.get(owner) ?? new Set()).add(name));
  }
  let result = code;
  // Insert from the end, so that earlier offsets stay valid.
  for (const [owner, names] of [...fields].sort(([a], [b]) => b.end - a.end)) {
    const end = owner.end - PREFIX.length - 1;
    const declared = [...names].map((name) => `;declare ${name}`).join('');
    result = `${result.slice(0, end)}${declared};${result.slice(end)}`;
  }
  return result;

  /** Finds the innermost class that contains `position`. */
  function classAround(node: Ts.Node, position: number): Ts.ClassLikeDeclaration | undefined {
    const inner = ts.forEachChild(node, (child) =>
      child.pos <= position && position < child.end ? classAround(child, position) : undefined,
    );
    return inner ?? (ts.isClassLike(node) ? node : undefined);
  }

  /** Checks whether `node` contains `this.name = …`. */
  function assigns(node: Ts.Node, name: string): boolean {
    if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken) {
      const { left } = node;
      if (
        ts.isPropertyAccessExpression(left) &&
        left.expression.kind === ts.SyntaxKind.ThisKeyword &&
        left.name.text === name
      )
        return true;
    }
    return ts.forEachChild(node, (child) => assigns(child, name)) ?? false;
  }
}
