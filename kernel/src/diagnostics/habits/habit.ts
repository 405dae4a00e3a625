/** The rows of the table of habits, and functions that create them. */
import type { Ts } from '../../compiler/typescript-api.js';
import type { MethodCall, TypedSource } from './typed-source.js';

/** A mistake that the parser rejects. Its syntax tree is unreliable, so the row is a pattern for the line. */
export interface TextHabit {
  readonly pattern: RegExp;
  /** `$1` to `$9` stand for the pattern's groups. */
  readonly advice: string | ((...groups: string[]) => string);
  /** Whether the pattern sees the contents of strings and comments, which are otherwise blanked. */
  readonly isRaw?: boolean;
  /** Whether the parser may notice the mistake only on the next line. */
  readonly failsLater?: boolean;
}

/** A mistake that parses. Its advice replaces the errors that it causes, and is a warning if there are none. */
export interface TreeHabit {
  readonly kind: keyof Nodes;
  /** Whether the row applies only if the compiler rejects the code. */
  readonly needsError?: boolean;
  advise(node: never, source: TypedSource): Advice;
}

export type Habit = TextHabit | TreeHabit;

export interface Finding {
  readonly message: string;
  /** The code to point at. By default, the node that the row was given. */
  readonly at?: Ts.Node;
  /** The code whose type errors are consequences. By default, `at`. */
  readonly scope?: Ts.Node;
  /** The code in which all errors, even unknown names, are consequences. */
  readonly names?: readonly Ts.Node[];
}

/** A falsy value means that the row does not apply. */
export type Advice = Finding | string | false | undefined;

/** The nodes that rows can match, by the names of their kinds. */
interface Nodes {
  ArrowFunction: Ts.ArrowFunction;
  BinaryExpression: Ts.BinaryExpression;
  Block: Ts.Block;
  CallExpression: Ts.CallExpression;
  DeleteExpression: Ts.DeleteExpression;
  ElementAccessExpression: Ts.ElementAccessExpression;
  ExpressionStatement: Ts.ExpressionStatement;
  ForInStatement: Ts.ForInStatement;
  ForOfStatement: Ts.ForOfStatement;
  ForStatement: Ts.ForStatement;
  FunctionExpression: Ts.FunctionExpression;
  Identifier: Ts.Identifier;
  IfStatement: Ts.IfStatement;
  MethodDeclaration: Ts.MethodDeclaration;
  NewExpression: Ts.NewExpression;
  NoSubstitutionTemplateLiteral: Ts.NoSubstitutionTemplateLiteral;
  NumericLiteral: Ts.NumericLiteral;
  ParenthesizedExpression: Ts.ParenthesizedExpression;
  PrivateIdentifier: Ts.PrivateIdentifier;
  PropertyAccessExpression: Ts.PropertyAccessExpression;
  PropertyAssignment: Ts.PropertyAssignment;
  ReturnStatement: Ts.ReturnStatement;
  ShorthandPropertyAssignment: Ts.ShorthandPropertyAssignment;
  StringLiteral: Ts.StringLiteral;
  TemplateExpression: Ts.TemplateExpression;
  VariableDeclarationList: Ts.VariableDeclarationList;
  WhileStatement: Ts.WhileStatement;
}

/** Creates rows that examine every node of the given kinds. */
export function onNode<Kind extends keyof Nodes>(
  kinds: Kind | readonly Kind[],
  advise: (node: Nodes[Kind], source: TypedSource) => Advice,
): TreeHabit[] {
  return ([kinds].flat() as Kind[]).map((kind) => ({ kind, advise }));
}

/** Like `onNode`, for advice that only explains an error. */
export function onError<Kind extends keyof Nodes>(
  kinds: Kind | readonly Kind[],
  advise: (node: Nodes[Kind], source: TypedSource) => Advice,
): TreeHabit[] {
  return onNode(kinds, advise).map((row) => ({ ...row, needsError: true }));
}

/** Creates a row for binary operators, which are separated by spaces. */
export function onOperator(
  operators: string,
  advise: (node: Ts.BinaryExpression, source: TypedSource) => Advice,
): TreeHabit[] {
  const wanted = operators.split(' ');
  return onNode(
    'BinaryExpression',
    (node, source) => wanted.includes(source.operatorOf(node)) && advise(node, source),
  );
}

/** Creates a row for calls of methods, whose names are separated by spaces. */
export function onMethod(
  names: string,
  advise: (call: MethodCall, source: TypedSource) => Advice,
): TreeHabit[] {
  const wanted = names.split(' ');
  return onNode('CallExpression', (node, source) => {
    const call = source.asMethodCall(node);
    return call && wanted.includes(call.name) && advise(call, source);
  });
}

/** Replaces `$0` to `$9` in `template`. */
export function fillIn(template: string, values: readonly (string | undefined)[]): string {
  return template.replace(/\$(\d)/g, (_, index) => values[Number(index)] ?? '…');
}

const MAX_ADVICE_CHARS = 88;

/** Starts the remedy of long advice on a second line, because Jupyter would wrap it in the middle of a word. */
export function breakAdvice(advice: string): string {
  return advice.length > MAX_ADVICE_CHARS ? advice.replace(/\. (?=[A-Z])/, '.\n  ') : advice;
}
