/** Errors about functions, options and members, for which the compiler names the types but no remedy. */
import { listPublicMembers } from '../../compiler/type-members.js';
import { suggestSpelling, type Ts } from '../../compiler/typescript-api.js';
import { type Advice, type Habit, onError } from './habit.js';
import type { TypedSource } from './typed-source.js';
import { WIDENED_STRINGS } from './widened-strings.js';
import { writeCode } from './write-code.js';

const MAX_LISTED = 30;
const VALUES = [
  'Identifier',
  'PropertyAccessExpression',
  'ElementAccessExpression',
  'CallExpression',
] as const;

export const TYPE_MISMATCHES: readonly Habit[] = [
  ...onError('CallExpression', adviseOnTypeArguments),
  ...onError('CallExpression', adviseOnRows),
  ...WIDENED_STRINGS,
  ...onError(['ArrowFunction', 'FunctionExpression', 'MethodDeclaration', 'Identifier'], adviseOnCallback),
  ...onError(['ArrowFunction', 'FunctionExpression', 'MethodDeclaration'], adviseOnParameterOrder),
  ...onError(['PropertyAssignment', 'ShorthandPropertyAssignment', 'MethodDeclaration'], adviseOnField),
  ...onError('PropertyAccessExpression', adviseOnValueField),
  ...onError('PropertyAccessExpression', adviseOnMember),
  ...onError(VALUES, adviseOnObjectAsNumber),
  ...onError(VALUES, adviseOnOwnerAsField),
  ...onError('ElementAccessExpression', ({ expression, argumentExpression: key }, source) => {
    if (!source.is(expression, 'dictionary') || !source.is(key, 'string')) return undefined;
    const type = source.typeOf(expression).getNonNullableType();
    const value = !type.getStringIndexType() && type.getNumberIndexType();
    return (
      value && {
        message: `This key is a string, but ${source.quote(expression)} is declared with numbers as keys. Declare it as Record<string, ${source.checker.typeToString(value)}>`,
        at: key,
        // Errors inside the key have other causes.
        scope: key.getFirstToken() ?? key,
      }
    );
  }),
  ...onError('ElementAccessExpression', ({ expression, argumentExpression: key }, source) => {
    if (!source.is(expression, 'array') || !source.is(key, 'string')) return undefined;
    const item = source.itemTypeOf(expression);
    const [label] = item && source.classify(item) === 'object' ? listFields(item, 'string', key, source) : [];
    const better = label
      ? `Write ${writeCode(source, `$0.find((x) => x.${label} === $1)`, [expression, key])}`
      : 'Use a number, or keep named entries in an object or a Map.';
    return { message: `An array is indexed by position, not by a string. ${better}`, at: key };
  }),
];

/** Finds a role whose inferred types are too narrow, as those of `null` and `[]` are, or say nothing. */
function adviseOnTypeArguments(call: Ts.CallExpression, source: TypedSource): Advice {
  const { ts, checker } = source;
  const callee = call.expression.getText();
  if (!['machine', 'role'].includes(callee)) return undefined;
  const parameters = checker.getResolvedSignature(call)?.getDeclaration()?.typeParameters;
  const missing = parameters?.slice(call.typeArguments?.length ?? 0) ?? [];
  if (!parameters || missing.length === 0) return undefined;
  const bounds = missing.flatMap(
    ({ constraint }) => (constraint && checker.getTypeAtLocation(constraint).symbol) ?? [],
  );
  const isBound = (type: Ts.Type | undefined): boolean => !!type && bounds.includes(type.symbol);
  const affected: Ts.Node[] = [];
  let example = '';
  const visit = (node: Ts.Node): void => {
    if (ts.isObjectLiteralExpression(node) && isBound(checker.getContextualType(node))) affected.push(node);
    if (ts.isObjectBindingPattern(node) && isBound(checker.getTypeAtLocation(node))) affected.push(node);
    if (ts.isPropertyAccessExpression(node)) {
      const field = source.declarationOf(node);
      const isOwn = field && ts.isPropertyAssignment(field) && ts.findAncestor(field, (one) => one === call);
      const wider = isOwn && !call.typeArguments && WIDER_TYPES.get(field.initializer.getText());
      const declared = field && ts.isPropertySignature(field) && field.type?.getText();
      const isUnknown =
        declared &&
        source.typeOf(node).flags & ts.TypeFlags.Unknown &&
        missing.some(({ name }) => name.text === declared);
      if (wider) example ||= `, such as { ${node.name.text}: ${wider} } for the state`;
      if (wider || isUnknown || isBound(source.typeOf(node.expression))) affected.push(findUse(node, source));
    }
    ts.forEachChild(node, visit);
  };
  call.arguments.forEach(visit);
  const types = parameters.map((_, index) => call.typeArguments?.[index]?.getText() ?? 'any');
  const names = missing.map(({ name }) => name.text).join(', ');
  return (
    affected.length > 0 && {
      message: `${callee}() cannot infer its types here. Write ${callee}<${types.join(', ')}>(…). To have your code checked, replace \`any\` with your own types (${names})${example}.`,
      at: call.expression,
      names: affected,
    }
  );
}

/** Examples of what a field may hold later, by its first value. */
const WIDER_TYPES = new Map([
  ['null', 'number | null'],
  ['undefined', 'number | undefined'],
  ['[]', 'number[]'],
]);

/** Returns the code in which a wrong type of `node` causes an error, such as all of `node.push(1)` or `node = 1`. */
function findUse(node: Ts.Node, source: TypedSource): Ts.Node {
  const { ts } = source;
  const { parent } = node;
  if (ts.isPropertyAssignment(parent) || ts.isBinaryExpression(parent) || source.callOf(node)) return parent;
  const isAccessed = ts.isPropertyAccessExpression(parent) || ts.isElementAccessExpression(parent);
  return isAccessed ? findUse(parent, source) : node;
}

/** Checks whether a parameter is declared as a number or, if it has no type, is passed on as one. */
function isTakenForNumber({ name, type, parent }: Ts.ParameterDeclaration, source: TypedSource): boolean {
  if (type) return source.is(name, 'number');
  const isInside = (use: Ts.Node): boolean =>
    source.ts.findAncestor(use, (one) => one === parent) !== undefined;
  const isKey = (use: Ts.Node): boolean =>
    source.ts.isPropertyAssignment(use.parent) && use.parent.name === use;
  return source
    .listIdentifiers(name.getText())
    .some(
      (use) =>
        isInside(use) && !isKey(use) && source.classify(source.checker.getContextualType(use)) === 'number',
    );
}

/** Finds a function that does not fit the place to which it is passed. */
function adviseOnCallback(node: Ts.Expression | Ts.MethodDeclaration, source: TypedSource): Advice {
  const { ts, checker } = source;
  const { parent } = node;
  const isValue =
    ts.isShorthandPropertyAssignment(parent) ||
    (ts.isPropertyAssignment(parent) && parent.initializer === node);
  const field = ts.isMethodDeclaration(node) ? node : isValue && parent;
  const isArgument = ts.isCallExpression(parent) && parent.expression !== node;
  if (!field && !isArgument) return undefined;
  const wantedType = field ? findFieldType(field, source) : checker.getContextualType(node as Ts.Expression);
  const signatures = wantedType?.getNonNullableType().getCallSignatures() ?? [];
  const [wanted, overload] = signatures;
  const [given] = checker.getTypeAtLocation(node).getCallSignatures();
  if (!wanted || !given) return undefined;
  const subject = ts.isIdentifier(node) ? node.text : 'This function';
  const at = field ? field.name : node;

  const required = (given.getDeclaration()?.parameters ?? []).filter(
    (one) => !one.initializer && !one.questionToken && !one.dotDotDotToken,
  );
  const [only, second] = overload ? [] : wanted.parameters;
  if (only && !second && required.length > 1 && required.every(({ name }) => ts.isIdentifier(name))) {
    const names = required.map(({ name }) => name.getText());
    const type = checker.getTypeOfSymbolAtLocation(only, node);
    const isObject =
      source.classify(type) === 'any'
        ? /^(parameters|options)$/.test(only.name)
        : names.some((name) => type.getProperty(name));
    if (isObject) {
      const message = `${subject} is called with one object, not with ${names.length} arguments. Write its parameters in braces: ({ ${names.join(', ')} })`;
      return { message, at, scope: field || node };
    }
  }
  const [sole] = required.length === 1 ? required : [];
  if (only && !second && sole && isTakenForNumber(sole, source)) {
    const type = checker.getTypeOfSymbolAtLocation(only, node);
    const fields = source.classify(type) === 'object' ? listFields(type, 'number', node, source) : [];
    if (fields.length > 0 && fields.length === type.getProperties().length) {
      const names = fields.includes(sole.name.getText()) ? [sole.name.getText()] : fields;
      const types = sole.type ? `: { ${names.map((name) => `${name}: number`).join('; ')} }` : '';
      const message = `${subject} is called with one object, not with a number. Write its parameter in braces: ({ ${names.join(', ')} }${types})`;
      return { message, at, scope: field || node };
    }
  }
  const { Any, Unknown, Void, Undefined, TypeParameter } = ts.TypeFlags;
  const needsResult = (one: Ts.Signature): boolean =>
    !source.includes(one.getReturnType(), Any | Unknown | Void | Undefined | TypeParameter);
  return (
    (given.getReturnType().flags & Void) !== 0 &&
    signatures.every(needsResult) && {
      message: `${subject} returns nothing, but its result is needed. Inside braces, write \`return\` before the result.`,
      at,
    }
  );
}

/** Finds a handler with a parameter that is named after another position, as if arguments were passed by name. */
function adviseOnParameterOrder(
  node: Ts.ArrowFunction | Ts.FunctionExpression | Ts.MethodDeclaration,
  source: TypedSource,
): Advice {
  const { ts } = source;
  const field = ts.isMethodDeclaration(node) ? node : ts.isPropertyAssignment(node.parent) && node.parent;
  if (!field) return undefined;
  const [signature] = findFieldType(field, source)?.getNonNullableType().getCallSignatures() ?? [];
  const wanted = signature?.parameters.map(({ name }) => name) ?? [];
  const given = node.parameters.map(({ name }) => name.getText());
  const position = given.findIndex((name, i) => wanted.includes(name) && wanted[i] !== name);
  // In a complete list such as (node, context), the author may simply prefer other names.
  const isRenamed = given.length === wanted.length && !wanted.includes(given.at(-1) ?? '');
  if (position === -1 || isRenamed) return undefined;
  const shifted = given.filter((name, i) => i >= position && name !== wanted[i]);
  const uses: Ts.Node[] = [];
  const visit = (inner: Ts.Node): void => {
    if (ts.isIdentifier(inner) && shifted.includes(inner.text)) uses.push(findUse(inner, source));
    ts.forEachChild(inner, visit);
  };
  visit(node);
  return {
    message: `Arguments are passed by position, and \`${given[position]}\` is in the wrong place. Write the parameters in this order: (${wanted.join(', ')})`,
    at: field.name,
    names: uses,
  };
}

type Field = Ts.PropertyAssignment | Ts.ShorthandPropertyAssignment | Ts.MethodDeclaration;

/** Lists the object types that the literal around `field` may have, given its tags, such as `type: 'Vote'`. */
function listExpectedTypes({ parent }: Field, source: TypedSource): Ts.Type[] {
  const { ts, checker } = source;
  if (!ts.isObjectLiteralExpression(parent)) return [];
  const expected = checker.getContextualType(parent)?.getNonNullableType();
  const contradicts = (type: Ts.Type, field: Ts.ObjectLiteralElementLike): boolean => {
    if (!ts.isPropertyAssignment(field) || !ts.isStringLiteralLike(field.initializer)) return false;
    const member = type.getProperty(field.name.getText());
    const tag = member && checker.getTypeOfSymbolAtLocation(member, field);
    return !!tag?.isStringLiteral() && tag.value !== field.initializer.text;
  };
  return (expected?.isUnion() ? expected.types : expected ? [expected] : []).filter(
    (type) =>
      (type.isIntersection() || /object|dictionary/.test(source.classify(type) ?? '')) &&
      !parent.properties.some((field) => contradicts(type, field)),
  );
}

const nameOf = ({ name }: Field): string | undefined => ('text' in name ? name.text : undefined);

function findFieldType(field: Field, source: TypedSource): Ts.Type | undefined {
  const [type] = listExpectedTypes(field, source);
  const member = type?.getProperty(nameOf(field) ?? '');
  return member ? source.checker.getTypeOfSymbolAtLocation(member, field) : type?.getStringIndexType();
}

export const UNKNOWN_FIELD = 'This object cannot have a field';

function adviseOnField(field: Field, source: TypedSource): Advice {
  const name = nameOf(field);
  const types = listExpectedTypes(field, source);
  if (
    name === undefined ||
    types.some((type) => type.getProperty(name) || type.getStringIndexType() || type.getNumberIndexType())
  )
    return undefined;
  const advice = suggestNames(name, types, source);
  return advice && { message: `${UNKNOWN_FIELD} '${name}'. ${advice}`, at: field.name };
}

/** A run records messages and states as the library's `Value`, a union that has no fields. */
function adviseOnValueField({ expression, name }: Ts.PropertyAccessExpression, source: TypedSource): Advice {
  const type = source.checker.getTypeAtLocation(expression).getNonNullableType();
  const isValue =
    type.isUnion() && type.types.some((part) => part.getStringIndexType()?.aliasSymbol?.name === 'Value');
  if (!isValue || type.getProperty(name.text)) return undefined;
  const cast = `(${expression.getText().replace(/\s+/g, ' ')} as { ${name.text}: ${name.text === 'type' ? 'string' : 'any'} })`;
  // An event without a message has none, and the state before a start is null.
  return `${source.quote(expression)} can be any value, so the compiler does not know its fields. Write ${cast}?.${name.text}`;
}

function adviseOnMember({ expression, name }: Ts.PropertyAccessExpression, source: TypedSource): Advice {
  const type = source.checker.getTypeAtLocation(expression).getNonNullableType();
  const isObject = type.isIntersection() || (!type.isUnion() && source.classify(type) === 'object');
  if (
    !isObject ||
    type.getProperty(name.text) ||
    type.getStringIndexType() ||
    source.ts.isPrivateIdentifier(name)
  )
    return undefined;
  const advice = type.getProperty('then')
    ? 'Write await before a promise to get its result.'
    : suggestNames(name.text, [type], source);
  return (
    advice && {
      message: `Property '${name.text}' does not exist on type '${source.checker.typeToString(type)}'. ${advice}`,
      at: name,
    }
  );
}

/** Suggests the member of `types` that is nearest to `name`, or else lists them all. */
function suggestNames(name: string, types: readonly Ts.Type[], { ts }: TypedSource): string | undefined {
  const names = [
    ...new Set(types.flatMap((type) => listPublicMembers(ts, type).map((member) => member.name))),
  ];
  const nearest =
    suggestSpelling(ts, name, names) ?? names.find((one) => one.length > 3 && name.startsWith(one));
  if (nearest) return `Did you mean '${nearest}'?`;
  return names.length > 0 && names.length <= MAX_LISTED ? `Choose from: ${names.join(', ')}` : undefined;
}

function adviseOnObjectAsNumber(node: Ts.Expression, source: TypedSource): Advice {
  const { ts, checker } = source;
  if (ts.isPropertyAccessExpression(node.parent) || !source.is(node, 'object')) return undefined;
  const operation = source.asBinary(node.parent, '< <= > >= == != === !== + - * / % ** += -=');
  const isNumber = operation
    ? source.is(operation.left === node ? operation.right : operation.left, 'number') ||
      !!source.asBinary(operation, '- * / % **')
    : ts.isCallExpression(node.parent) && source.classify(checker.getContextualType(node)) === 'number';
  const fields = isNumber ? listFields(source.typeOf(node), 'number', node, source) : [];
  return (
    fields.length > 0 && {
      message: `${source.quote(node)} is an object, not a number. Use one of its numeric fields: .${fields.join(', .')}`,
      scope: operation ?? node,
    }
  );
}

/** Finds an argument, such as an attack, that has the expected object in one of its fields. */
function adviseOnOwnerAsField(node: Ts.Expression, source: TypedSource): Advice {
  const { ts, checker } = source;
  if (!ts.isCallExpression(node.parent) || source.callOf(node) || !source.is(node, 'object'))
    return undefined;
  const expected = checker.getContextualType(node)?.getNonNullableType();
  const choices = expected?.isUnion() ? expected.types : expected ? [expected] : [];
  const given = source.typeOf(node).getNonNullableType();
  const isMissing = ({ name, flags }: Ts.Symbol): boolean =>
    !(flags & ts.SymbolFlags.Optional) && !given.getProperty(name);
  const isOtherObject = (type: Ts.Type): boolean =>
    type.symbol !== undefined && source.classify(type) === 'object' && type.getProperties().some(isMissing);
  if (!choices.every(isOtherObject)) return undefined;
  for (const wanted of choices) {
    const field = listPublicMembers(ts, given).find(
      (member) =>
        checker.getTypeOfSymbolAtLocation(member, node).getNonNullableType().symbol === wanted.symbol,
    );
    if (field)
      return `This argument must have the type '${checker.typeToString(wanted)}', which its field '${field.name}' has. Write ${source.quoteOperand(node)}.${field.name}`;
  }
  return undefined;
}

/** Finds data for `table` in the shapes that pandas accepts, or with an object in a cell. */
function adviseOnRows(call: Ts.CallExpression, source: TypedSource): Advice {
  const { checker } = source;
  const [rows] = call.arguments;
  if (!rows || call.expression.getText() !== 'table') return undefined;
  const wanted = checker.getContextualType(rows);
  if (!wanted || !checker.typeToString(wanted).includes('TableRow')) return undefined;
  const row = source.is(rows, 'array') ? source.itemTypeOf(rows) : undefined;
  const isWrongShape = row
    ? /^(array|number|string)$/.test(source.classify(row) ?? '')
    : source.is(rows, 'object dictionary') && !source.typeOf(rows).getNonNullableType().getProperty('points');
  if (isWrongShape) {
    const message =
      'table() takes an array of rows, each an object with a field for each column. Write table([{ loss: 0.2, rate: 0.98 }, { loss: 0.5, rate: 0.75 }])';
    return { message, at: rows };
  }
  for (const column of row?.getProperties() ?? []) {
    const type = checker.getTypeOfSymbolAtLocation(column, rows);
    const fields = source.classify(type) === 'object' ? listFields(type, 'number', rows, source) : [];
    // A table accepts estimates and measures.
    if (fields.length === 0 || fields.includes('confidence')) continue;
    return {
      message: `The column '${column.name}' holds an object, but a table needs a number, string or boolean. Use one of its fields, such as .${fields[0]}`,
      at: rows,
    };
  }
  return undefined;
}

/** Lists the names of the fields of `type` that hold a `kind`. */
function listFields(type: Ts.Type, kind: 'number' | 'string', place: Ts.Node, source: TypedSource): string[] {
  return listPublicMembers(source.ts, type.getNonNullableType())
    .filter((member) => source.classify(source.checker.getTypeOfSymbolAtLocation(member, place)) === kind)
    .map(({ name }) => name);
}
