/** Quotes the doc comment of a library's field that is read as an object or a list, although it is a number or has no known type. */
import type { Ts } from '../../compiler/typescript-api.js';
import type { Advice } from '../missing-import-hints.js';
import type { LibraryAdvice } from './library-advice.js';
import type { LibrarySource } from './library-source.js';

/** The codes of the errors that underline the name in `value.name`, all of `value[key]`, or the value alone. */
const NO_SUCH_MEMBER = [2339, 2551];
const NOT_INDEXABLE = [7053];
const UNKNOWN_OR_NOT_ITERABLE = [2461, 2488, 2571, 18046];

/** @param node the code that the error underlines */
export function adviseOnMisusedField(
  code: number,
  node: Ts.Node,
  advice: Advice,
  source: LibrarySource,
): LibraryAdvice | undefined {
  const { ts, checker } = source;
  const value = findMisusedValue(code, node, source);
  if (!value || !(checker.getTypeAtLocation(value).flags & (ts.TypeFlags.Number | ts.TypeFlags.Unknown)))
    return undefined;
  const field = findField(source.resolve(value), source);
  if (!field || !source.isLibrarySymbol(field)) return undefined;
  const comment = ts.displayPartsToString(field.getDocumentationComment(checker)).replace(/\s+/g, ' ');
  return comment ? { ...advice, calls: [`${field.name}: ${comment}`] } : undefined;
}

function findMisusedValue(code: number, node: Ts.Node, { ts }: LibrarySource): Ts.Node | undefined {
  const { parent } = node;
  // The advice on loops has replaced the compiler's error, and its code.
  if (ts.isForOfStatement(parent) && parent.expression === node) return node;
  if (NOT_INDEXABLE.includes(code)) return ts.isElementAccessExpression(node) ? node.expression : undefined;
  if (![...NO_SUCH_MEMBER, ...UNKNOWN_OR_NOT_ITERABLE].includes(code)) return undefined;
  // An error in destructuring underlines the pattern, or one of its names.
  const pattern = ts.isBindingElement(parent) ? parent.parent : node;
  if (ts.isVariableDeclaration(pattern.parent) && pattern.parent.name === pattern)
    return pattern.parent.initializer;
  return NO_SUCH_MEMBER.includes(code) && ts.isPropertyAccessExpression(parent) ? parent.expression : node;
}

/** Finds the field that `value` reads, as in `run.nodes`, or that it was destructured from. */
function findField(value: Ts.Node, source: LibrarySource): Ts.Symbol | undefined {
  const { ts, checker } = source;
  if (ts.isPropertyAccessExpression(value)) return checker.getSymbolAtLocation(value);
  const element = source.declarationOf(value);
  if (!element || !ts.isBindingElement(element)) return undefined;
  return checker
    .getTypeAtLocation(element.parent)
    .getProperty((element.propertyName ?? element.name).getText());
}
