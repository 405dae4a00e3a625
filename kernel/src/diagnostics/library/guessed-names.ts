/** Answers a guessed export, function or method with the calls that the library does have. */
import type { Ts } from '../../compiler/typescript-api.js';
import { IMPORT_IT } from '../merge-unknown-names.js';
import type { Advice } from '../missing-import-hints.js';
import { suggestImports } from '../suggest-imports.js';
import { RUN_FIRST } from '../type-error-hints.js';
import { abbreviateTypes } from './abbreviate-types.js';
import type { LibraryAdvice } from './library-advice.js';
import type { LibrarySource } from './library-source.js';

/** @param node the code that the error underlines */
export function adviseOnGuessedName(
  node: Ts.Node,
  advice: Advice,
  source: LibrarySource,
): LibraryAdvice | undefined {
  const { ts } = source;
  const { parent } = node;
  if (!ts.isIdentifier(node)) return undefined;
  if (ts.isImportSpecifier(parent)) return adviseOnExport(parent, advice, source);
  if (ts.isPropertyAccessExpression(parent) && parent.name === node)
    return adviseOnMember(parent, advice, source);
  return source.isUnknown(node) ? adviseOnName(node, advice, source) : undefined;
}

function adviseOnExport(
  { parent, name, propertyName = name }: Ts.ImportSpecifier,
  advice: Advice,
  source: LibrarySource,
): LibraryAdvice | undefined {
  const module = source.checker.getSymbolAtLocation(parent.parent.parent.moduleSpecifier);
  if (!source.isLibrarySymbol(module) || !source.isUnknown(name)) return undefined;
  // The error already names the entry point that has it.
  if (source.findExport(propertyName.text)) return undefined;
  return { ...advice, calls: source.listMainCalls() };
}

function adviseOnName(node: Ts.Identifier, advice: Advice, source: LibrarySource): LibraryAdvice | undefined {
  const call = source.callOf(node);
  // Otherwise an import or another cell has the name, or a habit explains it.
  const isUnexplained = advice.details[0] === RUN_FIRST;
  const calls = source.listMainCalls();
  if (calls.length === 0) return undefined;
  if (node.text === 'help' && (call || isUnexplained)) {
    const isAboutName = call !== undefined && call.arguments.length > 0;
    return isAboutName ? { ...advice, calls } : { message: 'TypeScript has no help().', details: [], calls };
  }
  const isCalled =
    call !== undefined || (source.ts.isNewExpression(node.parent) && node.parent.expression === node);
  // The name may well be a helper of the user's, especially inside a function, so one line must do.
  const isGuess = isCalled && isUnexplained && source.functionOf(node) === source.file;
  return isGuess ? { ...advice, calls: ["To list the library's main calls, run `help`."] } : undefined;
}

function adviseOnMember(
  node: Ts.PropertyAccessExpression,
  advice: Advice,
  source: LibrarySource,
): LibraryAdvice | undefined {
  const { expression: receiver, name } = node;
  const type = source.checker.getTypeAtLocation(receiver).getNonNullableType();
  const isAboutMember = /^Property '\w+' does not exist|^This expression is not callable/.test(
    advice.message,
  );
  const isInProtocol = source.isInCallback(node) || source.isHandlerArgument(receiver);
  if (!isAboutMember || !source.isLibraryType(type) || isInProtocol) return undefined;
  const call = source.callOf(node);
  if (type.getProperty(name.text)) {
    const message = `${name.text} is a property, not a method. Write ${source.quote(node)}`;
    return call?.arguments.length === 0 && !source.is(node, 'function')
      ? { message, details: [], calls: [] }
      : undefined;
  }
  // The compiler's message says which part of a union lacks the member.
  if (type.isUnion() && type.types.some((part) => part.getProperty(name.text))) return undefined;

  const asFunction = call && suggestFunction(call, node, type, source);
  if (asFunction) return asFunction;
  // With an index signature, the compiler takes a method for a field that cannot be called.
  const shortened = advice.message.startsWith('Property')
    ? { message: abbreviateTypes(advice.message), details: advice.details }
    : { message: `${source.quote(receiver)} has no method '${name.text}'.`, details: [] };
  if (!call && !source.isAssigned(node) && source.getItemType(type)?.getProperty(name.text)) {
    const column = `${source.quoteOperand(receiver)}.map((item) => item.${name.text})`;
    return { ...shortened, details: [`It is a field of each item. Write ${column}`], calls: [] };
  }
  return {
    ...shortened,
    calls: isAnswered(node, type, advice.message, source) ? [] : source.listMainCalls(),
  };
}

/** Checks whether `message` already names the member that the user wants. */
function isAnswered(
  node: Ts.PropertyAccessExpression,
  type: Ts.Type,
  message: string,
  source: LibrarySource,
): boolean {
  // Among hundreds of exports, a similar name is often a coincidence.
  if (type.symbol?.declarations?.some(source.ts.isSourceFile)) return false;
  const meant = /Did you mean '(\w+)'/.exec(message)?.[1];
  if (!source.callOf(node))
    return meant !== undefined || (message.includes('Choose from') && !source.isAssigned(node));
  const member = meant === undefined ? undefined : type.getProperty(meant);
  return (
    member !== undefined &&
    source.checker.getTypeOfSymbolAtLocation(member, node).getCallSignatures().length > 0
  );
}

/** Rewrites a method call, such as `figure.show()`, if the library's function of that name takes the receiver. */
function suggestFunction(
  call: Ts.CallExpression,
  { expression: receiver, name }: Ts.PropertyAccessExpression,
  type: Ts.Type,
  source: LibrarySource,
): LibraryAdvice | undefined {
  const { checker } = source;
  const exported = source.findExport(name.text);
  if (!exported) return undefined;
  for (const signature of checker.getTypeOfSymbolAtLocation(exported, call).getCallSignatures()) {
    const [first] = signature.parameters;
    const wanted = first && checker.getTypeOfSymbolAtLocation(first, call);
    if (!wanted) continue;
    const fits = source.hasShape(type, wanted);
    // In `paxos.run({ nodes: 3 })`, the arguments could be meant for either function.
    if (!fits && (call.arguments.length > 0 || !source.returnsShape(type, wanted))) continue;
    // An argument that the function does not take would only lead to the next error.
    const misfit = call.arguments.findIndex((one, i) => !mayTake(signature.parameters[i + 1], one, source));
    const kept = misfit < 0 ? call.arguments : call.arguments.slice(0, misfit);
    const args = [receiver, ...kept].map((one) => source.quote(one));
    if (!fits) args[0] += '()';
    if (args.length < source.countRequired(signature)) args.push('…');
    const imports = source.isInScope(exported, call) ? [] : suggestImports(source.ts, name.text);
    return {
      message: `${name.text} is a function, not a method. Write ${name.text}(${args.join(', ')})`,
      details: imports.filter((one) => !one.includes("'node:")).map((one) => `${IMPORT_IT} ${one}`),
      calls:
        misfit < 0
          ? []
          : [
              `${name.text} cannot take ${source.quote(call.arguments[misfit])}. To see what it takes, run \`${name.text}?\`.`,
            ],
    };
  }
  return undefined;
}

/** False if there is no such parameter, or if it takes options and `argument` is a plain value or has another field. */
function mayTake(parameter: Ts.Symbol | undefined, argument: Ts.Expression, source: LibrarySource): boolean {
  if (!parameter) return false;
  const { ts, checker } = source;
  const wanted = checker.getTypeOfSymbolAtLocation(parameter, argument).getNonNullableType();
  if (!(wanted.flags & ts.TypeFlags.Object) || wanted.getStringIndexType()) return true;
  if (!ts.isObjectLiteralExpression(argument)) return !source.is(argument, 'number string boolean');
  return checker
    .getTypeAtLocation(argument)
    .getProperties()
    .every(({ name }) => wanted.getProperty(name));
}
