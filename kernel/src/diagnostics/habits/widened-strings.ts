/** A word in a list or an object gets the type `string`, and then no longer fits an option that allows only certain words. */
import type { Ts } from '../../compiler/typescript-api.js';
import { type Advice, type Finding, type Habit, onError } from './habit.js';
import type { TypedSource } from './typed-source.js';

export const WIDENED_STRINGS: readonly Habit[] = [
  ...onError('Identifier', adviseOnOptions),
  ...onError(
    ['Identifier', 'PropertyAccessExpression', 'ElementAccessExpression', 'CallExpression'],
    adviseOnArgument,
  ),
];

/** The methods of an array that pass each item to a function, and that a readonly array has too. */
const ITERATING_METHODS = /^(map|flatMap|forEach|filter|find|some|every)$/;
/** A longer list is abbreviated in advice. */
const MAX_QUOTED_LIST = 120;

const describeMismatch = (subject: string): string =>
  `${subject} has the type string, but only certain words are allowed.`;

/** Finds a string that is an argument, or a field of one, as in `oralMessages({ strategy })`. */
function adviseOnArgument(value: Ts.Expression, source: TypedSource): Advice {
  const { ts, checker } = source;
  const { parent } = value;
  const isField =
    ts.isShorthandPropertyAssignment(parent) ||
    (ts.isPropertyAssignment(parent) && parent.initializer === value);
  const argument = ts.findAncestor(
    isField ? parent : value,
    (one) => !ts.isObjectLiteralExpression(one.parent) && !ts.isPropertyAssignment(one.parent),
  );
  if (!isField && argument !== value) return undefined;
  if (!argument || !ts.isCallOrNewExpression(argument.parent) || argument.parent.expression === argument)
    return undefined;
  const wanted = checker.getContextualType(value);
  if (!wanted || !isWidened(checker.getTypeAtLocation(value), wanted, source)) return undefined;
  const finding = adviseOnWord(value, wanted, source);
  // Errors inside the value have other causes.
  return finding && { ...finding, scope: isField ? parent.name : (value.getFirstToken() ?? value) };
}

/** Finds options in a variable, one of which is such a string. */
function adviseOnOptions(node: Ts.Identifier, source: TypedSource): Advice {
  const { ts, checker } = source;
  const options = ts.isSpreadAssignment(node.parent) ? node.parent.parent : node;
  if (!ts.isCallExpression(options.parent) || source.callOf(options) || !source.is(node, 'object'))
    return undefined;
  const wanted = checker.getContextualType(options)?.getNonNullableType();
  for (const field of checker.getTypeAtLocation(node).getProperties()) {
    const member = wanted?.getProperty(field.name);
    // A field that follows the spread replaces the variable's.
    const given = checker.getTypeAtLocation(options).getProperty(field.name);
    const words = member && checker.getTypeOfSymbolAtLocation(member, node);
    if (!words || !given || given.valueDeclaration !== field.valueDeclaration) continue;
    if (!isWidened(checker.getTypeOfSymbolAtLocation(field, node), words, source)) continue;
    const finding = adviseOnOption(node, field, words, source);
    if (finding) return { ...finding, scope: options };
  }
  return undefined;
}

function adviseOnOption(
  options: Ts.Identifier,
  { name, declarations: [declaration] = [] }: Ts.Symbol,
  wanted: Ts.Type,
  source: TypedSource,
): Finding | undefined {
  const { ts } = source;
  const subject = `${options.text}.${name}`;
  const list = findList(options, source);
  if (list) return adviseOnList(subject, list, source);
  if (!declaration) return undefined;
  const written = ts.isShorthandPropertyAssignment(declaration) ? declaration.name : undefined;
  const value = ts.isPropertyAssignment(declaration) ? declaration.initializer : written;
  if (value && !ts.isStringLiteralLike(value))
    return value.getSourceFile() === source.file ? adviseOnWord(value, wanted, source) : undefined;
  // Of a variable from an earlier cell, only the type remains.
  const isEarlier =
    declaration.getSourceFile().isDeclarationFile && ts.findAncestor(declaration, ts.isVariableDeclaration);
  if (!isEarlier && !value) return undefined;
  return {
    message: `${describeMismatch(subject)} Where you declare ${options.text}, add \`as const\` after the string: ${name}: ${value?.getText() ?? "'…'"} as const`,
  };
}

function isWidened(given: Ts.Type, wanted: Ts.Type, source: TypedSource): boolean {
  const { String: AnyString, StringLiteral, Undefined } = source.ts.TypeFlags;
  return (
    source.includes(given, AnyString) &&
    !source.includes(given, Undefined) &&
    source.includes(wanted, StringLiteral) &&
    !source.includes(wanted, AnyString)
  );
}

/** Advises `as const` if `value` comes from a list that can take it, and otherwise a type assertion, which fits any string. */
function adviseOnWord(value: Ts.Expression, wanted: Ts.Type, source: TypedSource): Finding | undefined {
  const subject = source.quote(value);
  const list = findList(value, source);
  if (list) return adviseOnList(subject, list, source);
  const allowed = wanted.getNonNullableType();
  const choices = allowed.isUnion() ? allowed.types : [allowed];
  // Where a number is allowed too, the string may be meant as one.
  if (!choices.every((one): one is Ts.StringLiteralType => one.isStringLiteral())) return undefined;
  const words = choices.map((one) => `'${one.value}'`).join(' | ');
  const key = source.ts.isShorthandPropertyAssignment(value.parent) ? `${subject}: ` : '';
  return {
    message: `${describeMismatch(subject)} If it is one of them, write ${key}${source.quoteOperand(value)} as ${words}`,
    at: value,
  };
}

function adviseOnList(subject: string, list: Ts.ArrayLiteralExpression, source: TypedSource): Finding {
  const text = list.getText();
  const constant = `${text.length > MAX_QUOTED_LIST || text.includes('\n') ? '[…]' : text} as const`;
  const isOperand =
    source.ts.isPropertyAccessExpression(list.parent) || source.ts.isElementAccessExpression(list.parent);
  return {
    message: `${describeMismatch(subject)} Add \`as const\` after the list that it comes from: ${isOperand ? `(${constant})` : constant}`,
    at: list,
  };
}

/** Finds the list in this file of which `value` is an item, or a part of one, provided that `as const` would mend it. */
function findList(value: Ts.Node, source: TypedSource): Ts.ArrayLiteralExpression | undefined {
  const { ts } = source;
  // A variable's initializer may refer to the variable.
  const seen = new Set<Ts.Node>();
  for (let node: Ts.Node | undefined = value; node && !seen.has(node); node = findOrigin(node, source)) {
    if (ts.isArrayLiteralExpression(node)) return spellsOutStrings(node, source) ? node : undefined;
    seen.add(node);
  }
  return undefined;
}

/** Returns the expression from which `node` takes its value, unless a type annotation stands between them. */
function findOrigin(node: Ts.Node, source: TypedSource): Ts.Node | undefined {
  const { ts, checker } = source;
  if (source.unwrap(node) !== node) return source.unwrap(node);
  if (ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node)) return node.expression;
  if (!ts.isIdentifier(node)) return undefined;
  const declared = ts.isShorthandPropertyAssignment(node.parent)
    ? checker.getShorthandAssignmentValueSymbol(node.parent)?.valueDeclaration
    : source.declarationOf(node);
  const declaration =
    declared && ts.isBindingElement(declared) ? ts.walkUpBindingElementsAndPatterns(declared) : declared;
  if (declaration?.getSourceFile() !== source.file) return undefined;
  if (ts.isParameter(declaration) && !declaration.type) {
    const method = source.asMethodCall(declaration.parent.parent);
    const isItem = declaration.parent.parameters[0] === declaration;
    return method && isItem && ITERATING_METHODS.test(method.name) ? method.receiver : undefined;
  }
  if (!ts.isVariableDeclaration(declaration) || declaration.type) return undefined;
  // The kernel appends an export to each cell.
  const uses = source
    .listIdentifiers(node.text)
    .filter(({ parent }) => parent !== declared && !ts.isExportSpecifier(parent));
  const isList = source.is(node, 'array');
  if (uses.some((use) => source.isChanged(use) || (isList && !isOnlyRead(use, source)))) return undefined;
  const statement = declaration.parent.parent;
  return ts.isForOfStatement(statement) ? statement.expression : declaration.initializer;
}

/** `as const` makes a list readonly, so that it can neither be changed nor be passed where a mutable one is needed. */
function isOnlyRead(list: Ts.Identifier, source: TypedSource): boolean {
  const { ts } = source;
  const { parent } = list;
  if (ts.isPropertyAccessExpression(parent))
    return parent.name.text === 'length' || ITERATING_METHODS.test(parent.name.text);
  return ts.isForOfStatement(parent) || (ts.isElementAccessExpression(parent) && !source.isChanged(parent));
}

/** `as const` has no effect on the strings that a list takes from variables or calls. */
function spellsOutStrings(node: Ts.Node, source: TypedSource): boolean {
  const { ts } = source;
  if (ts.isArrayLiteralExpression(node)) return node.elements.every((one) => spellsOutStrings(one, source));
  if (ts.isObjectLiteralExpression(node))
    return node.properties.every((one) =>
      spellsOutStrings(ts.isPropertyAssignment(one) ? one.initializer : one, source),
    );
  return ts.isStringLiteralLike(node) || source.is(node, 'number boolean function');
}
