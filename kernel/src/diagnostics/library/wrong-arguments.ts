/** Shortens an error about the arguments of one of the library's functions, and adds a call that works. */
import type { Ts } from '../../compiler/typescript-api.js';
import { UNKNOWN_FIELD } from '../habits/type-mismatches.js';
import type { Advice } from '../missing-import-hints.js';
import { abbreviateTypes } from './abbreviate-types.js';
import { findExample } from './doc-example.js';
import type { LibraryAdvice } from './library-advice.js';
import type { LibrarySource } from './library-source.js';

type Call = Ts.CallExpression | Ts.NewExpression;

interface Mistake {
  readonly call: Call;
  /** The argument, or the part of one, that has the wrong type. */
  readonly value?: Ts.Node;
}

const NOT_CALLABLE = [2348, 2349];
const NO_OVERLOAD = 2769;
const WRONG_COUNT = [2554, 2555, 2575];
/** The codes for an argument of the wrong type, and for such a field or item in it. */
const WRONG_TYPE = [2322, 2345, 2559, 2560, 2739, 2740, 2741, NO_OVERLOAD];
const OVERLOAD_HEADING = /^(No overload matches|Overload \d+ of|The last overload)/;

/**
 * @param node the code that the error underlines
 * @param hasRemedy whether its details already say what to do, as about a value that may be undefined
 */
export function adviseOnArguments(
  code: number,
  node: Ts.Node,
  { message, details }: Advice,
  hasRemedy: boolean,
  source: LibrarySource,
): LibraryAdvice | undefined {
  const { call, value } = findMistake(code, node, message, source) ?? {};
  const called = call && source.findCalled(call.expression);
  if (!call || !called) return undefined;
  const { Method, Property } = source.ts.SymbolFlags;
  const isMethod = (called.flags & (Method | Property)) !== 0;
  const isInProtocol = source.isInCallback(call);
  // A handler, or its helper, that sends a wrong message needs the compiler's whole message about its own types.
  if (isMethod && value && (isInProtocol || source.isHandlerArgument(call.expression))) return undefined;

  const isOption = value !== undefined && value.parent !== call;
  // A function in place of a list or an object has the wrong shape, whatever its own types are.
  const isOwn =
    value !== undefined && hasOwnFunction(value, source) && !(isOption && isUnwantedFunction(value, source));
  const lines = dropOverloadHeadings([message, ...details], value === undefined);
  // The last reason is the mistake itself, and may need all of the user's type.
  const [head = message, ...reasons] = new Set(
    lines.map((line, index) => (isOwn && index === lines.length - 1 ? line : abbreviateTypes(line))),
  );
  if (hasRemedy) return { message: head, details: reasons, calls: [] };
  const shortened = {
    message: head,
    details: value && WRONG_TYPE.includes(code) ? explainMismatch(value, reasons, source) : reasons,
    array: value && source.ts.isArrayLiteralExpression(value.parent) ? value.parent : undefined,
  };
  if (isMethod) return { ...shortened, calls: describeMethod(call, source) };
  // An example would distract from a mistake in the user's own protocol, but a builder's options are no part of that.
  const example = isOwn || (isInProtocol && !isOption) ? undefined : findExample(called, source);
  return {
    ...shortened,
    calls: example
      ? ['This call works:', ...example.map((line) => `  ${line}`)]
      : [suggestHelpQuery(called.name)],
  };
}

/** Leaves out the signatures of overloads. If they fail at different arguments, their errors are marked as alternatives. */
function dropOverloadHeadings(lines: readonly string[], isMarked: boolean): string[] {
  return lines.flatMap((line, index) => {
    if (OVERLOAD_HEADING.test(line)) return [];
    const isAlternative = isMarked && /^Overload [2-9]/.test(lines[index - 1] ?? '');
    return isAlternative ? `Or, for another form of the call: ${line}` : line;
  });
}

function findMistake(
  code: number,
  node: Ts.Node,
  message: string,
  source: LibrarySource,
): Mistake | undefined {
  const { ts, checker } = source;
  const isOverloaded = (call: Call): boolean => {
    const type = checker.getTypeAtLocation(call.expression);
    return type.getCallSignatures().length + type.getConstructSignatures().length > 1;
  };
  const isCountError = WRONG_COUNT.includes(code);
  if (isCountError || NOT_CALLABLE.includes(code)) {
    // A single surplus argument is underlined by itself, and may be another call.
    const [, most, got] = /(\d+) arguments, but got (\d+)/.exec(message) ?? [];
    const isSurplus = Number(got) === Number(most) + 1;
    const call = ts.findAncestor(isSurplus ? node.parent : node, ts.isCallOrNewExpression);
    return call && (isCountError || node.end <= call.expression.end) ? { call } : undefined;
  }
  // An option may belong in another argument, unless it is only misspelt. Even then, a list or an object may have the wrong shape.
  const given = ts.isPropertyAssignment(node.parent) ? node.parent.initializer : node;
  const hasShape = ts.isArrayLiteralExpression(given) || ts.isObjectLiteralExpression(given);
  const isMisplaced = message.startsWith(UNKNOWN_FIELD) && (hasShape || !message.includes('Did you mean'));
  if (!WRONG_TYPE.includes(code) && !isMisplaced) return undefined;
  // If the overloads fail at different arguments, the error is at the call.
  const whole = source.callOf(node) ?? source.callOf(node.parent) ?? node;
  if (code === NO_OVERLOAD && ts.isCallOrNewExpression(whole) && isOverloaded(whole)) return { call: whole };

  const isLiteralPart = (one: Ts.Node): boolean =>
    ts.isObjectLiteralExpression(one.parent) ||
    ts.isArrayLiteralExpression(one.parent) ||
    ts.isPropertyAssignment(one.parent) ||
    ts.isParenthesizedExpression(one.parent);
  const isFieldName = ts.isObjectLiteralElementLike(node.parent) && node.parent.name === node;
  const part = isFieldName ? node.parent : node;
  const argument = ts.findAncestor(part, (one) => !isLiteralPart(one));
  if (!argument || !ts.isCallOrNewExpression(argument.parent)) return undefined;
  const value = ts.isPropertyAssignment(part) ? part.initializer : part;
  return { call: argument.parent, value: ts.isShorthandPropertyAssignment(value) ? value.name : value };
}

/** Keeps the compiler's reasons only for the user's own objects. For the library's, they list internal fields. */
function explainMismatch(
  value: Ts.Node,
  reasons: readonly string[],
  source: LibrarySource,
): readonly string[] {
  const { ts, checker } = source;
  const given = checker.getTypeAtLocation(value);
  const wanted = ts.isExpression(value) ? checker.getContextualType(value) : undefined;
  const builder = given
    .getCallSignatures()
    .find((one) => wanted && source.hasShape(one.getReturnType(), wanted));
  // Where a function is accepted too, the mistake is in its parameters.
  const takesFunction = (wanted?.isUnion() ? wanted.types : []).some(
    (one) => one.getCallSignatures().length > 0,
  );
  if (builder && !takesFunction && !ts.isFunctionLike(value)) {
    const call = `${source.quote(value)}(${source.countRequired(builder) > 0 ? '…' : ''})`;
    return [`${source.quote(value)} is a function. Call it, and pass its result: ${call}`];
  }
  return source.isLibraryType(given) || source.is(value, 'number string boolean') ? [] : reasons;
}

/** Checks whether `value` is or contains a function that the user has written. */
function hasOwnFunction(value: Ts.Node, source: LibrarySource): boolean {
  const { ts, checker } = source;
  const containsFunction = (node: Ts.Node): boolean =>
    ts.isFunctionLike(node) || (ts.forEachChild(node, containsFunction) ?? false);
  if (source.isLibraryType(checker.getTypeAtLocation(value))) return false;
  return source.is(value, 'function') || containsFunction(source.resolve(value));
}

/** Checks whether `value` is a function in a place that is known to take none. */
function isUnwantedFunction(value: Ts.Node, source: LibrarySource): boolean {
  const wanted = source.ts.isExpression(value) ? source.checker.getContextualType(value) : undefined;
  if (!wanted || !source.is(value, 'function')) return false;
  return (wanted.isUnion() ? wanted.types : [wanted]).every((one) => one.getCallSignatures().length === 0);
}

/** Methods have no examples of their own, so this names their parameters. */
function describeMethod(call: Call, source: LibrarySource): string[] {
  const [signature] = source.checker.getTypeAtLocation(call.expression).getCallSignatures();
  const parameters = signature?.getDeclaration()?.parameters ?? [];
  if (!signature || parameters.some(({ dotDotDotToken }) => dotDotDotToken)) return [];
  const names = parameters.map(({ name, questionToken }) => `${name.getText()}${questionToken ? '?' : ''}`);
  const callee = call.expression.getText();
  const owner = source.declarationOf(call.expression.getFirstToken() ?? call);
  // Help knows only the variables of cells that have run.
  const hasHelp = /^[\w$.]+$/.test(callee) && owner && owner.getSourceFile() !== source.file;
  return [
    `Its parameters are: ${source.quote(call.expression)}(${names.join(', ')})`,
    ...(hasHelp ? [suggestHelpQuery(callee)] : []),
  ];
}

const suggestHelpQuery = (name: string): string =>
  `To see how to call it, run \`${name}?\` in a cell of its own.`;
