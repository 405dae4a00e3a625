/** Lists what a cell declares, and which of the notebook's variables each declaration reads. */
import type * as Ts from '@tslab/typescript-for-tslab';
import { parseAndBind } from './cell-declarations.js';
import type { Tslab } from './load-tslab.js';

/** The names that some code uses while it runs, apart from its local variables and the functions that it only creates. */
export interface Uses {
  readonly reads: readonly string[];
  /** Those of `reads` that it calls. */
  readonly calls: readonly string[];
}

export interface Declaration {
  readonly name: string;
  /** Used when the cell runs. */
  readonly now: Uses;
  /** Used by a call, if this declares a function. */
  readonly whenCalled: Uses;
  /** Read inside any of its functions, whenever that is called. */
  readonly later: readonly string[];
  /** The source without comments and layout. An import has none. */
  readonly tokens: string | undefined;
  readonly isConstant: boolean;
}

/** Plain data, because the site's compiler runs in another worker than its cells. */
export interface CellOutline {
  readonly declarations: readonly Declaration[];
  readonly reads: readonly string[];
  /** The variables to which the cell assigns. */
  readonly assigns: readonly string[];
}

export function outlineCell({ ts }: Pick<Tslab, 'ts'>, code: string): CellOutline {
  const { file, locals } = parseAndBind({ ts }, code);
  const declarations = [...locals].flatMap(([name, symbol]): Declaration[] => {
    const declared = symbol.declarations?.findLast(
      (one) => !ts.isInterfaceDeclaration(one) && !ts.isTypeAliasDeclaration(one),
    );
    if (!declared) return [];
    // A destructured name depends on the whole declaration.
    const node = ts.findAncestor(declared, ts.isVariableDeclaration) ?? declared;
    const references = listReferences(ts, node);
    const findOwner = (reference: Ts.Node) => ts.findAncestor(reference, (one) => isDeferred(ts, one));
    const listUses = (owner: Ts.Node | undefined): Uses => {
      const own = references.filter((one) => findOwner(one) === owner);
      const called = own.filter((one) => ts.isCallExpression(one.parent) && one.parent.expression === one);
      return { reads: listNames(own), calls: listNames(called) };
    };
    return [
      {
        name,
        tokens: ts.findAncestor(node, ts.isImportDeclaration) ? undefined : listTokens(ts, node).join(' '),
        isConstant: !ts.isVariableDeclaration(node) || (node.parent.flags & ts.NodeFlags.Const) !== 0,
        now: listUses(undefined),
        whenCalled: listUses((ts.isVariableDeclaration(node) && node.initializer) || node),
        later: listNames(references.filter(findOwner)),
      },
    ];
  });
  const references = listReferences(ts, file);
  const isAssigned = (name: Ts.Identifier): boolean =>
    ts.isBinaryExpression(name.parent) &&
    name.parent.left === name &&
    name.parent.operatorToken.kind === ts.SyntaxKind.EqualsToken;
  return {
    declarations,
    reads: listNames(references.filter((one) => !isAssigned(one))),
    assigns: listNames(references.filter(isAssigned)),
  };
}

/** Whether the code in `node` runs later than the code around it. The callback of `map` runs at once. */
function isDeferred(ts: typeof Ts, node: Ts.Node): boolean {
  if (!ts.isFunctionLike(node)) return ts.isPropertyDeclaration(node);
  const callee = ts.isCallExpression(node.parent) && node.parent.expression;
  return !(callee && ts.isPropertyAccessExpression(callee) && /^(map|flatMap|from)$/.test(callee.name.text));
}

const listNames = (identifiers: readonly Ts.Identifier[]): string[] => [
  ...new Set(identifiers.map(({ text }) => text)),
];

/** Returns the identifiers in `root` that refer to a value of the notebook's scope, or to a global. */
function listReferences(ts: typeof Ts, root: Ts.Node): Ts.Identifier[] {
  const found: Ts.Identifier[] = [];
  const visit = (node: Ts.Node): void => {
    if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return;
    if (ts.isInterfaceDeclaration(node) || ts.isImportDeclaration(node)) return;
    if (ts.isIdentifier(node) && isReference(ts, node) && !isLocal(ts, node)) found.push(node);
    ts.forEachChild(node, visit);
  };
  visit(root);
  return found;
}

function isReference(ts: typeof Ts, identifier: Ts.Identifier): boolean {
  const { parent } = identifier;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  const { name, propertyName, label } = parent as { name?: Ts.Node; propertyName?: Ts.Node; label?: Ts.Node };
  return ![name, propertyName, label].includes(identifier);
}

function isLocal(ts: typeof Ts, identifier: Ts.Identifier): boolean {
  const declares = (scope: Ts.Node): boolean =>
    !ts.isSourceFile(scope) &&
    (scope as { locals?: ReadonlyMap<Ts.__String, unknown> }).locals?.has(identifier.escapedText) === true;
  return ts.findAncestor(identifier, declares) !== undefined;
}

function listTokens(ts: typeof Ts, node: Ts.Node): string[] {
  if (ts.isJSDoc(node)) return [];
  const children = node.getChildren();
  return children.length === 0 ? [node.getText()] : children.flatMap((child) => listTokens(ts, child));
}
