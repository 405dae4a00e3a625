/* Parses a function's source for `closure-serializer.node.ts`: the text that recreates it, and the outer variables that this text needs. */

import { type FreeVariables, findFreeVariables, type SyntaxNode } from '../../syntax/free-variables.js';
import { parseFunction } from '../../syntax/parse-function.js';
import { unwrapSource } from '../../util/side-effects/nondeterminism.js';
import { findHazards, type Hazards } from './find-hazards.node.js';
import { type Location, refuse } from './serialization-error.js';

/** The source of a function or class, and what it refers to. */
export interface Code extends Hazards {
  /** An expression that evaluates to the function. */
  readonly text: string;
  /** The name that the source declares. */
  readonly name: string | undefined;
  readonly references: FreeVariables;
  /** Every identifier and property name in the source, and possibly more. */
  readonly words: ReadonlySet<string>;
  /** The variable that a class extends. */
  readonly superclass: string | undefined;
  /** The names of a class's methods and accessors, by their source. */
  readonly methods: ReadonlyMap<string, string>;
}

/** By source: a protocol has the same handlers each time it is built. */
const cache = new Map<string, Code>();
const MAX_CACHED = 10_000;

/** @throws SerializationError if evaluating the function's source would not reproduce it */
export function analyseFunction(value: object, at: Location): Code {
  const source = Function.prototype.toString.call(unwrapSource(value));
  const code = cache.get(source) ?? analyse(source, at);
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(source, code);
  return code;
}

function analyse(source: string, at: Location): Code {
  if (source.endsWith('{ [native code] }')) refuse(at, 'is a native or bound function');
  const { text, tree } =
    parseFunction(source, 'module') ??
    refuse(at, 'uses super, a private field or syntax that a module does not allow');
  const parent = tree.superClass as SyntaxNode | null | undefined;
  if (parent && parent.type !== 'Identifier')
    refuse(at, 'is a class whose base class is not a plain identifier');
  const members =
    tree.type === 'ClassExpression' ? ((tree.body as SyntaxNode).body as readonly SyntaxNode[]) : [];
  const methods = new Map<string, string>();
  for (const member of members) {
    const isMethod = member.type === 'MethodDefinition';
    if (member.computed || member.type === 'StaticBlock' || (member.static && !isMethod))
      refuse(at, 'is a class with static state or computed keys');
    const method = text.slice(member.start, member.end).replace(/^static\s+/, '');
    if (isMethod) methods.set(method, (member.key as SyntaxNode).name as string);
  }
  return {
    ...findHazards(tree),
    text,
    name: (tree.id as SyntaxNode | null)?.name as string | undefined,
    // The serializer checks uses of the function's own name, and binds the superclass itself.
    references: findFreeVariables({ ...tree, id: null, superClass: null }),
    words: new Set(text.match(/[\p{ID_Continue}$]+/gu)),
    superclass: parent?.name as string | undefined,
    methods,
  };
}
