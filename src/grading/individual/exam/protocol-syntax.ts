/** Parses a protocol's source, and finds the parameters that its pseudocode can leave out. */
import {
  type AnyNode,
  type Comment,
  type FunctionDeclaration,
  type Identifier,
  type Program,
  type Property,
  parse,
} from 'acorn';
import { transform } from 'sucrase';
import { mapParents, type SyntaxNode } from '../../../syntax/free-variables.js';

export interface Syntax {
  /** JavaScript, to which all positions refer. */
  readonly code: string;
  readonly program: Program;
  readonly comments: readonly Comment[];
  readonly parents: ReadonlyMap<AnyNode, AnyNode | undefined>;
}

export type FunctionNode = Extract<AnyNode, { params: unknown }>;

/** A handler of a machine. `name` is that of its message or timer. */
export interface Handler {
  readonly kind: 'start' | 'recover' | 'on' | 'timer';
  readonly name: string;
  readonly definition: FunctionNode;
}

/** Avoids "send Vote to from" and "send Vote to to". A protocol may have a node that is called the sender. */
const READABLE_NAMES = new Map([
  ['from', 'peer'],
  ['to', 'target'],
]);

export function parseProtocol(source: string): Syntax {
  const { code } = transform(source.replaceAll('\r\n', '\n'), {
    transforms: ['typescript'],
    disableESTransforms: true,
  });
  return parseCode(renameVariables(parseCode(code)));
}

function parseCode(code: string): Syntax {
  const comments: Comment[] = [];
  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module', onComment: comments });
  const parents = mapParents(program as unknown as SyntaxNode) as unknown as Syntax['parents'];
  return { code, program, comments, parents };
}

/** Lists every declaration and use of a variable, but no names of fields. */
function listVariables({ parents }: Syntax): Identifier[] {
  return [...parents].flatMap(([node, parent]) => {
    if (node.type !== 'Identifier') return [];
    const isField =
      parent &&
      'computed' in parent &&
      !parent.computed &&
      node === ('key' in parent ? parent.key : parent.property);
    return isField ? [] : node;
  });
}

function renameVariables(syntax: Syntax): string {
  const variables = listVariables(syntax).sort((a, b) => b.start - a.start);
  const nodes = [...syntax.parents.keys()];
  let { code } = syntax;
  for (const { name, start, end } of variables) {
    const readable = READABLE_NAMES.get(name);
    if (readable === undefined || variables.some((other) => other.name === readable)) continue;
    const isShorthand = nodes.some(
      (node) => node.type === 'Property' && node.shorthand && node.start === start,
    );
    code = code.slice(0, start) + (isShorthand ? `${name}: ${readable}` : readable) + code.slice(end);
  }
  return code;
}

export const isNamed = (node: AnyNode | null | undefined, name: string): boolean =>
  node?.type === 'Identifier' && node.name === name;

export const isPlainFunction = (node: AnyNode): node is FunctionNode =>
  'params' in node && !node.async && !node.generator;

/** Returns the name of an ordinary property, and undefined for a spread, an accessor or a computed one. */
export function getKey(node: AnyNode): string | undefined {
  if (node.type !== 'Property' || node.computed || node.kind !== 'init') return undefined;
  return node.key.type === 'Literal' ? String(node.key.value) : (node.key as Identifier).name;
}

/** Matches `const name = machine({ … })`. */
export function matchMachine(node: AnyNode): { name: string; parts: readonly AnyNode[] } | undefined {
  if (node.type !== 'VariableDeclarator' || node.id.type !== 'Identifier') return undefined;
  if (node.init?.type !== 'CallExpression' || !isNamed(node.init.callee, 'machine')) return undefined;
  const [definition] = node.init.arguments;
  return definition?.type === 'ObjectExpression'
    ? { name: node.id.name, parts: definition.properties }
    : undefined;
}

/** Returns the handlers in one property of a machine, or undefined if it holds anything else. */
export function matchHandlers(part: AnyNode): Handler[] | undefined {
  const kind = getKey(part);
  const { value } = part as Property;
  if (kind === 'start' || kind === 'recover')
    return isPlainFunction(value) ? [{ kind, name: '', definition: value }] : undefined;
  if ((kind !== 'on' && kind !== 'timer') || value.type !== 'ObjectExpression') return undefined;
  const handlers = value.properties.flatMap((entry): Handler[] => {
    const name = getKey(entry);
    const definition = (entry as Property).value;
    return name !== undefined && isPlainFunction(definition) ? [{ kind, name, definition }] : [];
  });
  return handlers.length === value.properties.length ? handlers : undefined;
}

/**
 * Finds the occurrences of `me` or `node` as a parameter or an argument. There are none unless the name always means
 * the running node's own: handlers receive it, functions pass it on under that name, and the rest only use its members.
 */
export function findImplicit(syntax: Syntax, name: 'me' | 'node'): AnyNode[] {
  const { parents, program } = syntax;
  const variables = listVariables(syntax);
  const handlers = [...parents.keys()]
    .flatMap((node) => matchMachine(node)?.parts ?? [])
    .flatMap((part) => matchHandlers(part) ?? []);
  const received = handlers.map(
    ({ kind, definition }) => definition.params[name === 'me' ? 0 : kind === 'on' ? 3 : 1],
  );
  const listPassed = ({ id, params }: FunctionDeclaration): (AnyNode | undefined)[] => {
    const position = params.findIndex((parameter) => isNamed(parameter, name));
    const passed = variables
      .filter((use) => use !== id && use.name === id.name)
      .map((use) => {
        const call = parents.get(use);
        const isDirect =
          call?.type === 'CallExpression' &&
          call.callee === use &&
          call.arguments.every(({ type }) => type !== 'SpreadElement');
        return isDirect ? call.arguments[position] : undefined;
      });
    return passed.every((argument) => isNamed(argument, name)) ? [params[position], ...passed] : [];
  };
  const functions = program.body
    .filter((node) => node.type === 'FunctionDeclaration')
    .filter(isPlainFunction);
  const implicit = new Set([...received, ...functions.flatMap(listPassed)]);
  const uses = variables.filter((use) => use.name === name && parents.get(use)?.type !== 'MemberExpression');
  return uses.every((use) => implicit.has(use)) ? uses : [];
}
