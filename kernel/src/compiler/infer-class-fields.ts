/**
 * The fields that a class of plain JavaScript has because its constructor sets them. TypeScript wants them declared, and
 * then finds their types out.
 */
import type * as Ts from '@tslab/typescript-for-tslab';
import { isCellFile, PREFIX } from './cell-source.js';
import type { Tslab } from './load-tslab.js';

/** Property … does not exist on type …; and the same where another has nearly that name. */
const MISSING = 2339;
const MISSPELT = 2551;

/** `code`, with the fields declared that `diagnostics` miss. */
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
    // Who declares fields may have misspelt one.
    if (!owner || (number === MISSPELT && owner.members.some(ts.isPropertyDeclaration))) continue;
    const made = owner.members.find(ts.isConstructorDeclaration)?.body;
    if (made && sets(made, name)) fields.set(owner, (fields.get(owner) ?? new Set()).add(name));
  }
  let whole = code;
  // From the end, so that what is before stays where it is.
  for (const [owner, names] of [...fields].sort(([a], [b]) => b.end - a.end)) {
    const end = owner.end - PREFIX.length - 1;
    const declared = [...names].map((name) => `;declare ${name}`).join('');
    whole = `${whole.slice(0, end)}${declared};${whole.slice(end)}`;
  }
  return whole;

  /** The innermost class that `position` is in. */
  function classAround(node: Ts.Node, position: number): Ts.ClassLikeDeclaration | undefined {
    const inner = ts.forEachChild(node, (child) =>
      child.pos <= position && position < child.end ? classAround(child, position) : undefined,
    );
    return inner ?? (ts.isClassLike(node) ? node : undefined);
  }

  /** Whether `this.name = …` stands in `node`. */
  function sets(node: Ts.Node, name: string): boolean {
    if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken) {
      const { left } = node;
      if (
        ts.isPropertyAccessExpression(left) &&
        left.expression.kind === ts.SyntaxKind.ThisKeyword &&
        left.name.text === name
      )
        return true;
    }
    return ts.forEachChild(node, (child) => sets(child, name)) ?? false;
  }
}
