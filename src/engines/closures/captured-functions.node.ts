/** Follows the functions that a function refers to, through the variables that it captures. */
import { types } from 'node:util';
import {
  type FreeVariables,
  findFreeVariables,
  mapParents,
  type SyntaxNode,
} from '../../syntax/free-variables.js';
import { analyseOuterWrites, type OuterWrites } from '../../syntax/outer-writes.js';
import { parseFunction } from '../../syntax/parse-function.js';
import { isCellScope, isNamespace } from './allowlist.node.js';
import type { Scopes } from './captured-variables.node.js';

/** Bounds a search through large captured tables. */
export const MAX_FUNCTIONS = 500;

type GetScopes = (one: object) => Scopes;

interface SourceAnalysis {
  readonly variables: FreeVariables;
  /** The names of the members that it reads or destructures, with the `#` of a private one. */
  readonly members: ReadonlySet<string>;
  /** The names of the members that it reads from `super`. */
  readonly superMembers: readonly string[];
  /** The events that it names in a call such as `bus.emit('drop')`. */
  readonly events: readonly string[];
  /** The names that it calls or constructs without arguments. */
  readonly bareCalls: ReadonlySet<unknown>;
  readonly usesThis: boolean;
  readonly writes: OuterWrites;
}

const NATIVE_CODE: SourceAnalysis = {
  variables: new Map(),
  members: new Set(),
  superMembers: [],
  events: [],
  bareCalls: new Set(),
  usesThis: true,
  writes: { generated: [], reset: [] },
};

/** By source: a protocol has the same handlers each time it is built. */
const analyses = new Map<string, SourceAnalysis>();
const MAX_CACHED = 10_000;

/** @param skipped the name of a function whose arguments are left out of the analysis */
export function analyseSource(owner: object, skipped?: string): SourceAnalysis {
  const source = Function.prototype.toString.call(owner);
  const key = skipped === undefined ? source : `${skipped} ${source}`;
  const analysis = analyses.get(key) ?? parseAndAnalyse(source, skipped);
  if (analyses.size >= MAX_CACHED) analyses.clear();
  analyses.set(key, analysis);
  return analysis;
}

/** Returns a number that changes whenever code is analysed for the first time. */
export const countAnalyses = (): number => analyses.size;

function parseAndAnalyse(source: string, skipped: string | undefined): SourceAnalysis {
  const tree = parseFunction(source, 'script', {
    checkPrivateFields: false,
    allowSuperOutsideMethod: true,
  })?.tree;
  if (tree === undefined) return NATIVE_CODE;
  if (skipped !== undefined) {
    for (const node of mapParents(tree).keys())
      if (getCalleeName(node) === skipped) (node.arguments as SyntaxNode[]).length = 0;
  }
  const parents = mapParents(tree);
  const nodes = [...parents.keys()];
  const readMemberName = (node: SyntaxNode): string | [] => {
    const isDestructured = parents.get(node)?.type === 'ObjectPattern';
    const member = (isDestructured ? node.key : node.property) as SyntaxNode | undefined;
    if (member?.type === 'PrivateIdentifier') return `#${member.name}`;
    const name = node.computed ? member?.value : member?.name;
    return typeof name === 'string' ? name : [];
  };
  const onSuper = nodes.filter((node) => (node.object as SyntaxNode | undefined)?.type === 'Super');
  const events = nodes
    .filter((node) => getCalleeName(node) === 'emit')
    .map((node) => (node.arguments as SyntaxNode[])[0]?.value);
  const bareCalls = nodes.filter((node) => (node.arguments as unknown[] | undefined)?.length === 0);
  return {
    variables: findFreeVariables(tree),
    members: new Set(nodes.flatMap(readMemberName)),
    superMembers: onSuper.flatMap(readMemberName),
    events: events.filter((event) => typeof event === 'string'),
    bareCalls: new Set(bareCalls.map(getCalleeName)),
    usesThis: nodes.some(({ type }) => type === 'ThisExpression' || type === 'Super'),
    writes: analyseOuterWrites(tree),
  };
}

/** Returns `f` for `f()`, `a.f()` and `new f()`, and for the `(0, a.f)()` that compilers make of an import. */
function getCalleeName(node: SyntaxNode): unknown {
  let callee = node.callee as SyntaxNode | undefined;
  callee = (callee?.expressions as SyntaxNode[] | undefined)?.at(-1) ?? callee;
  return ((callee?.property as SyntaxNode | undefined) ?? callee)?.name;
}

/** How many elements stand for a computed member, as in `generators[id]`. */
const MAX_ELEMENTS = 16;

/**
 * Reads a variable of a module or an earlier cell, or else a data property or a method, so that no getter of the user's runs.
 *
 * @param name null for a computed member
 */
export function readMember(value: unknown, name: string | null): unknown[] {
  if (Object(value) !== value) return [];
  if (isNamespace(value)) {
    try {
      return name === null ? [] : [Reflect.get(value, name)];
    } catch {
      // The variable is not initialized yet.
      return [];
    }
  }
  // Only a list stands for its elements. Of a table of named functions, a handler may use just one.
  if (name === null) return Array.isArray(value) ? value.slice(0, MAX_ELEMENTS) : [];
  for (let owner = value; owner !== null; owner = Object.getPrototypeOf(owner)) {
    const descriptor = Object.getOwnPropertyDescriptor(owner, name);
    if (descriptor !== undefined) return [descriptor.value];
  }
  return [];
}

/** Bounds a search through large captured data. */
export const MAX_ENTRIES = 256;

/** Lists the first values of a collection, or of another object's own data properties. */
export function listEntries(table: object): unknown[] {
  // The global object would lead into whatever Node has loaded so far, such as the random numbers of `fetch`.
  if (types.isProxy(table) || ArrayBuffer.isView(table) || table === globalThis) return [];
  if (!types.isMap(table) && !types.isSet(table)) {
    const keys = Array.isArray(table)
      ? Array.from({ length: Math.min(table.length, MAX_ENTRIES) }, (_, i) => String(i))
      : Object.keys(table).slice(0, MAX_ENTRIES);
    return keys.flatMap((key) => readMember(table, key));
  }
  const entries: unknown[] = [];
  const { values } = types.isMap(table) ? Map.prototype : Set.prototype;
  for (const entry of Reflect.apply(values, table, [])) if (entries.push(entry) === MAX_ENTRIES) break;
  return entries;
}

/** Node's own modules are recognized by their private copies of the built-ins. */
const NODE_PRIMORDIAL = /^((Array|Function|Object|String)Prototype[A-Z]|ObjectDefinePropert|ReflectApply$)/;

export const isNodeModule = (scope: Scopes[number] | undefined): boolean =>
  scope?.description.startsWith('Closure') === true &&
  Object.keys(scope.object).some((name) => NODE_PRIMORDIAL.test(name));

const isClass = (value: object): boolean => /^class\b/.test(Function.prototype.toString.call(value));

export interface CapturedFunctions {
  /** Each function, with the name by which it is referred to, and whether it is called on an object. */
  readonly functions: ReadonlyMap<object, { readonly name: string; readonly isMethod: boolean }>;
  /** What it may use besides: an object that it passes on or calls a method of, and the entries of a table that it indexes. */
  readonly others: ReadonlyMap<unknown, string>;
  /** Whether a variable of a notebook's cells is referred to. */
  readonly usesCellScope: boolean;
  /** Whether the function itself is part of Node. */
  readonly isPartOfNode: boolean;
}

/**
 * Lists the functions that a function names: `helper`, `helpers.vote`, and both `rng` and `rng.int32` for `rng.int32()`.
 *
 * @param skipped as in {@link analyseSource}
 */
export function listCapturedFunctions(
  owner: object,
  getScopes: GetScopes,
  skipped?: string,
): CapturedFunctions {
  const { variables } = analyseSource(owner, skipped);
  const scopes = variables.size === 0 ? [] : getScopes(owner);
  const functions = new Map<object, { name: string; isMethod: boolean }>();
  const others = new Map<unknown, string>();
  const follow = (
    value: unknown,
    name: string,
    isMember: boolean,
    members: readonly (string | null)[],
  ): void => {
    if (Object(value) !== value) return;
    if (typeof value === 'function' && !functions.has(value))
      functions.set(value, { name, isMethod: isMember && !isClass(value) });
    const [member, ...rest] = members;
    if (member === undefined) return void others.set(value, name);
    if (member === null) for (const entry of listEntries(value as object)) others.set(entry, `${name}[…]`);
    const isObject = typeof value === 'object' && !isNamespace(value);
    for (const inner of readMember(value, member)) {
      // A getter has no value here.
      const usesOwner = typeof inner === 'function' ? analyseSource(inner).usesThis : inner === undefined;
      if (isObject && usesOwner) others.set(value, name);
      follow(inner, member ?? `${name}[…]`, isObject, rest);
    }
  };

  let usesCellScope = false;
  for (const [variable, references] of variables) {
    const scope = scopes.find(({ object }) => Object.hasOwn(object, variable))?.object;
    const captured = scope === undefined ? readFrozenGlobal(variable) : scope[variable];
    usesCellScope ||= isCellScope(captured);
    for (const { members } of references) follow(captured, variable, false, members);
  }
  return { functions, others, usesCellScope, isPartOfNode: isNodeModule(scopes.at(-1)) };
}

/** Under `node --frozen-intrinsics` these cannot be watched, so they are followed like captured variables. */
function readFrozenGlobal(name: string): unknown {
  const value = name === 'Math' ? Math : name === 'Date' ? Date : undefined;
  return Object.isFrozen(value) ? value : undefined;
}
