/**
 * Advises on `=== null` and `!== null` where a missing value is undefined, so that the test never detects it. Students bring the habit
 * from Python and Java, where `get` returns None or null for a missing key.
 */
import type { Ts } from '../../compiler/typescript-api.js';
import { type Advice, type Habit, onOperator } from './habit.js';
import type { TypedSource } from './typed-source.js';

export const MISSING_VALUES: readonly Habit[] = onOperator('=== !==', adviseOnNull);

function adviseOnNull(node: Ts.BinaryExpression, source: TypedSource): Advice {
  const isNull = ({ kind }: Ts.Node): boolean => kind === source.ts.SyntaxKind.NullKeyword;
  if (isNull(node.left) === isNull(node.right)) return undefined;
  const value = isNull(node.left) ? node.right : node.left;
  const mentions = (around: Ts.Node, ...tests: string[]): boolean =>
    tests.some((test) => around.getText().includes(test.replace('$', () => value.getText())));
  const statement = source.statementOf(node);
  if (mentions(statement, '$ === undefined', '$ !== undefined')) return undefined;
  const better = `Write ${source.quote(value)} ${source.operatorOf(node)} undefined`;
  if (isNeverNull(value, source)) return `A missing value is undefined here, never null. ${better}`;
  // Code that sorts out all kinds of values means its test for null.
  const owner = source.functionOf(node);
  return (
    (isOptionalData(value, source) || isUntypedDecision(value, source)) &&
    !mentions(owner === source.file ? statement : owner, '$ === undefined', '$ !== undefined', 'typeof $') &&
    `A missing value is undefined here, not null. ${better}`
  );
}

/** Whether the types rule out null, although the value can be missing: it may be undefined, or is looked up in a dictionary. */
function isNeverNull(node: Ts.Node, source: TypedSource): boolean {
  const { ts, checker } = source;
  const { Null, Undefined, Any, Unknown, TypeParameter, IndexedAccess } = ts.TypeFlags;
  const type = checker.getTypeAtLocation(node);
  const declaration = source.declarationOf(node);
  const declared = declaration ? checker.getTypeAtLocation(declaration) : type;
  const mayBeNull = (one: Ts.Type): boolean =>
    source.includes(one, Null | Any | Unknown | TypeParameter | IndexedAccess);
  if (mayBeNull(type) || mayBeNull(declared) || source.kindOf(node) === undefined) return false;
  const value = source.resolve(node);
  const isLookUp = ts.isElementAccessExpression(value) && source.is(value.expression, 'dictionary');
  const item = isLookUp && source.typeOf(value.expression);
  const stored = item && (item.getStringIndexType() ?? item.getNumberIndexType());
  return stored ? !mayBeNull(stored) : source.includes(type, Undefined);
}

/** Whether a value may be undefined, and its type admits null only because it admits any data, as `unknown` or `Value` does. */
function isOptionalData(node: Ts.Node, source: TypedSource): boolean {
  const { ts } = source;
  const { Any, Unknown, Undefined, Number: Numeric, String: Text, BooleanLike } = ts.TypeFlags;
  // In `a?.b`, the undefined may stand for a missing `a`, and null for an empty `b`.
  const type = source.typeOf((ts.isOptionalChain(node) && source.declarationOf(node)) || node);
  if (!(type.flags & (Any | Unknown))) {
    return [Undefined, Numeric, Text, BooleanLike].every((flag) => source.includes(type, flag));
  }
  // These types absorb undefined, so only the declaration shows it.
  const declaration = source.declarationOf(source.resolve(node)) as Partial<Ts.PropertySignature> | undefined;
  const written = declaration?.type?.getText() ?? '';
  return (!!declaration?.questionToken || /\| undefined$/.test(written)) && !/\bnull\b/.test(written);
}

/** Checks for `decided` on an item of `end.nodes`, where `end` has no type. */
function isUntypedDecision(node: Ts.Node, source: TypedSource): boolean {
  const { ts } = source;
  if (!source.is(node, 'any')) return false;
  const value = source.resolve(node);
  const declaration = ts.isIdentifier(value) ? source.declarationOf(value) : undefined;
  const isField = ts.isPropertyAccessExpression(value) && value.name.text === 'decided';
  const isBound = declaration && ts.isBindingElement(declaration) && value.getText() === 'decided';
  const item = isField ? source.resolve(value.expression) : undefined;
  if (item && ts.isElementAccessExpression(item)) return /\bnodes$/.test(item.expression.getText());
  // The loop or the call that declares the item.
  const variable = isBound
    ? declaration.parent.parent
    : item && ts.isIdentifier(item) && source.declarationOf(item);
  const owner = variable ? variable.parent.parent : undefined;
  const isLoop = owner && (ts.isForOfStatement(owner) || ts.isCallExpression(owner));
  return !!isLoop && /\bnodes(\.filter\(.*\))?(\.\w+)?$/s.test(owner.expression.getText());
}
