/*
 * Turns a value, usually a system with its handlers, into the source of a module that a worker can evaluate. A function becomes its
 * own source, beside a copy of each variable that it uses. The library's exports are imported instead (`library-names.node.ts`).
 * Whatever might not copy exactly is refused with a `SerializationError`.
 */

import { types } from 'node:util';
import { findCombinedParts } from '../../model/compose-roles.js';
import { findProtocolOfMachine } from '../../model/in-rounds.js';
import { findMachineOrigin, type MachineOrigin } from '../../model/machine/machine.js';
import { LEXICAL_KEYWORDS, type Reference } from '../../syntax/free-variables.js';
import { formatEmptyCache, isCache } from '../../util/algorithms/memoize.js';
import { rewrittenRoles } from '../built-ins/changed-copies.js';
import { classifyObject, isCellScope, isMutation, isNamespace, listFunctionKeys } from './allowlist.node.js';
import { analyseFunction, type Code } from './analyse-function.node.js';
import { inspectBuiltins, isObject, PORTABLE_GLOBALS } from './builtins.node.js';
import { type Scopes, withScopes } from './captured-variables.node.js';
import { LIBRARY_MODULES } from './library-modules.js';
import { listPublicNames, type Names } from './library-names.node.js';
import {
  extendPath,
  formatLocation,
  type Location,
  refuse,
  SerializationError,
} from './serialization-error.js';

export interface SerializedClosure {
  /** The source of an ES module whose default export is a copy of the value. */
  readonly program: string;
  /** Names a variable that has changed since the copy was made. This finds writes through an alias, which no syntax shows. */
  readonly findChange: () => string | undefined;
}

/**
 * Serializes a value for another thread or machine, with its functions and the variables that they capture.
 *
 * @param others further exports of the module
 * @param known library values that the module imports instead of copying
 * @throws SerializationError unless everything is known to copy exactly; see `allowlist.node.ts`
 */
export function serializeClosure(
  value: unknown,
  others: { readonly [name: string]: unknown } = {},
  known: Names = listPublicNames(),
): SerializedClosure {
  const serialize = (): Serialized =>
    withScopes((scopesOf) => new Serializer(scopesOf, known).serializeModule({ ...others, default: value }));
  const { program, contents } = serialize();
  const findChange = (): string | undefined => {
    try {
      const changed = serialize().contents.find(({ text }, i) => text !== contents[i]?.text);
      return changed && `${formatLocation(changed.at)} was modified during the simulation`;
    } catch (error) {
      if (error instanceof SerializationError) return error.message;
      throw error;
    }
  };
  return { program, findChange };
}

interface Serialized {
  readonly program: string;
  /** The serialized content of each object and variable, in traversal order. */
  readonly contents: readonly { readonly at: Location; readonly text: string }[];
}

/** Captured variables are bound last, so that functions can refer to each other and to the objects that hold them. */
const PRELUDE = [
  'const q$bindings = [];',
  'const q$label = (f, name, length) => Object.defineProperties(f, { name: { value: name }, length: { value: length } });',
];

/** Keeps the recursion well within the stack. */
const MAX_DEPTH = 500;

/** A module with more elements than this takes longer to compile than workers usually save. */
const MAX_ELEMENTS = 2_000_000;

class Serializer {
  private readonly scopesOf: (one: object) => Scopes;
  private readonly known: Names;
  private readonly builtins = inspectBuiltins();
  private readonly names = new Map<object, string>();
  /** The objects that contain the one being serialized. */
  private readonly ancestors = new Set<object>();
  /** In dependency order. A function reserves its place, and is filled in when its variables are serialized. */
  private readonly declarations: string[] = [];
  private readonly pending: (() => void)[] = [];
  /** The handlers of machines. They wait until all that is reachable in another way has been serialized. */
  private readonly pendingInMachines: (() => void)[] = [];
  /** Whether the functions found now run only inside a machine, whose handlers never get frozen arguments. */
  private isInMachine = false;
  /** The variable of each machine's role, by its definition. */
  private readonly machines = new Map<object, string>();
  private readonly contents: Serialized['contents'][number][] = [];
  private elements = 0;
  /** The first function that may throw only as a copy, and the first that could hide such an error. */
  private thrower: { readonly at: Location; readonly reason: string } | undefined;
  private catcher: Location | undefined;

  constructor(scopesOf: (one: object) => Scopes, known: Names) {
    this.scopesOf = scopesOf;
    this.known = known;
  }

  serializeModule(exported: { readonly [name: string]: unknown }): Serialized {
    const exports = Object.entries(exported).map(([name, value]) =>
      name === 'default'
        ? `export default ${this.serialize(value, { path: 'protocol' })};`
        : `export const ${name} = ${this.serialize(value, { path: name })};`,
    );
    // The lists grow during the loops.
    for (const finish of this.pending) finish();
    this.isInMachine = true;
    for (const finish of this.pendingInMachines) finish();
    const bind = 'for (const bind of q$bindings) bind();';
    const body = [...PRELUDE, ...this.declarations, bind, ...exports, ''].join('\n');
    const imports = Object.entries(LIBRARY_MODULES)
      .filter(([name]) => body.includes(`${name}$.`))
      .map(([name, { specifier }]) => `import * as ${name}$ from '${specifier}';\n`);
    return { program: imports.join('') + body, contents: this.contents };
  }

  /** Returns an expression for the value, after declaring what it depends on. */
  private serialize(value: unknown, at: Location): string {
    if (typeof value === 'string') return JSON.stringify(value);
    if (typeof value === 'bigint') return `${value}n`;
    if (typeof value === 'symbol') refuse(at, 'is a symbol');
    if (!isObject(value)) return Object.is(value, -0) ? '-0' : String(value);
    if (this.ancestors.has(value)) refuse(at, 'is a circular reference');
    const known = this.names.get(value) ?? this.known.get(value) ?? this.builtins.names.get(value);
    if (known !== undefined) return known;
    const origin = findMachineOrigin(value);
    if (origin !== undefined) return this.serializeMachineHandler(origin, at);
    if (types.isProxy(value)) refuse(at, 'is a Proxy');
    if (this.ancestors.size > MAX_DEPTH)
      refuse({ ...at, path: `${at.path.slice(0, 40)}…` }, 'is nested too deeply');

    const name = `q$${this.names.size}`;
    this.names.set(value, name);
    this.ancestors.add(value);
    const parts = findCombinedParts(value);
    // A copy that `together` has made again can run in place.
    if (parts !== undefined)
      this.declarations.push(`const ${name} = quorumlab$.together(${this.serialize(parts, at)});`);
    else if (typeof value === 'function') this.declareFunction(name, value, at);
    else this.declarations.push(`const ${name} = ${this.record(at, this.serializeObject(value, at))};`);
    this.ancestors.delete(value);
    if (!Object.isExtensible(value)) {
      const lock = Object.isFrozen(value) ? 'freeze' : Object.isSealed(value) ? 'seal' : 'preventExtensions';
      this.declarations.push(`Object.${lock}(${name});`);
    }
    return name;
  }

  /** The copy calls the library's `machine` or `inRounds` again, because the adapter has state that must not be copied. */
  private serializeMachineHandler({ definition, path }: MachineOrigin, at: Location): string {
    let role = this.machines.get(definition);
    if (role === undefined) {
      const wasInMachine = this.isInMachine;
      this.isInMachine = true;
      const suffix = `.${path.join('.')}`;
      const inside = at.path.endsWith(suffix) ? { ...at, path: at.path.slice(0, -suffix.length) } : at;
      const rounds = findProtocolOfMachine(definition);
      const copy = this.serialize(rounds?.options ?? definition, inside);
      // `inRounds` reads the values at once, before the variables of a copied function are bound.
      const call = rounds
        ? `inRounds({ ...${copy}, values: (round) => ${this.serialize(rounds.values, inside)}[round - 1] })`
        : `machine(${copy})`;
      this.isInMachine = wasInMachine;
      role = `${copy}$role`;
      this.machines.set(definition, role);
      this.declarations.push(`const ${role} = quorumlab$.${call};`);
    }
    return role + path.map((key) => `[${JSON.stringify(key)}]`).join('');
  }

  private record(at: Location, text: string): string {
    this.contents.push({ at, text });
    return text;
  }

  private serializeObject(value: object, at: Location): string {
    if (isCache(value)) return formatEmptyCache(types.isWeakMap(value) ? 'WeakMap' : 'Map');
    if (rewrittenRoles.has(value))
      refuse(at, 'belongs to a built-in system whose copy has new inputs, which a worker must build itself');
    if (Array.isArray(value) || types.isTypedArray(value)) this.elements += value.length;
    if (this.elements > MAX_ELEMENTS) refuse(at, 'is too large');
    const kind = classifyObject(value, at);
    if (kind === 'RegExp') return String(value);
    if (kind === 'Object') {
      const literal = this.serializeProperties(value, Object.keys(value), at);
      return Object.getPrototypeOf(value) === null ? `Object.setPrototypeOf(${literal}, null)` : literal;
    }
    const items = Array.from(value as unknown[], (item, i) => this.serialize(item, extendPath(at, `[${i}]`)));
    return kind === 'Array' ? `[${items.join(', ')}]` : `new ${kind}([${items.join(', ')}])`;
  }

  private serializeProperties(value: object, keys: readonly string[], at: Location): string {
    return formatObject(keys, (key) => this.serialize(Reflect.get(value, key), extendPath(at, `.${key}`)));
  }

  private declareFunction(name: string, value: object, at: Location): void {
    const code = analyseFunction(value, at);
    const keys = listFunctionKeys(value, code, at);
    const label = ['name', 'length'].map((key) => this.serialize(Reflect.get(value, key), at));
    // A superclass is needed when the class is defined, before other variables are bound.
    const parent = code.superclass === undefined ? '' : this.serialize(Object.getPrototypeOf(value), at);
    const place = this.declarations.push('') - 1;
    if (keys.length > 0) {
      const properties = this.record(at, this.serializeProperties(value, keys, at));
      this.declarations.push(`Object.assign(${name}, ${properties});`);
    }
    (this.isInMachine ? this.pendingInMachines : this.pending).push(() => {
      const variables = this.serializeVariables(value, code, at.path);
      this.checkHazards(value, code, at);
      const declare = [...variables.keys()].map((variable) => `var ${variable}; `).join('');
      const assign = [...variables].map(([variable, text]) => `${variable} = ${text}; `).join('');
      const factory = `(${code.superclass ?? ''}) => { ${declare}q$bindings.push(() => { ${assign}}); return ${code.text}; }`;
      this.declarations[place] = `const ${name} = q$label((${factory})(${parent}), ${label.join(', ')});`;
    });
  }

  private checkHazards(value: object, code: Code, at: Location): void {
    if (code.usesConstructor) refuse(at, "uses 'constructor', which can reach globals");
    if (code.catches) this.catcher ??= at;
    const difference = code.differsIfStrict ?? (this.isInMachine ? undefined : code.modifiesParameter);
    const construct = difference ?? code.throwsIfStrict;
    // An ES module is certainly strict, like the copy.
    if (construct && !this.scopesOf(value).some(({ description }) => description === 'Module')) {
      const reason = `${construct} and may not be in strict mode (start its body with 'use strict')`;
      if (difference) refuse(at, reason);
      this.thrower ??= { at, reason };
    }
    if (this.thrower && this.catcher)
      refuse(this.thrower.at, `${this.thrower.reason}, while '${this.catcher.path}' catches errors`);
  }

  /** Returns an expression for each variable that a function captures. */
  private serializeVariables(value: object, code: Code, owner: string): Map<string, string> {
    for (const [member, path] of this.builtins.patched)
      if (code.words.has(member)) refuse({ path, owner }, 'is a modified built-in');
    // Asking V8 is the slowest step, so skip it where possible.
    const scopes = code.references.size === 0 ? [] : this.scopesOf(value);
    const variables = new Map<string, string>();
    for (const [variable, references] of code.references) {
      const at = { path: variable, owner };
      if (LEXICAL_KEYWORDS.has(variable)) refuse(at, 'is lexically bound to the enclosing scope');
      const scope = scopes.find(({ object }) => Object.hasOwn(object, variable))?.object;
      if (variable === code.name) {
        // In the copy, a function's own name always means the function itself.
        if (scope !== undefined && scope[variable] !== value) refuse(at, 'was reassigned');
        this.serializeVariable(value, references, at);
      } else if (scope === undefined) checkGlobal(variable, references, at);
      else variables.set(variable, this.serializeVariable(scope[variable], references, at));
    }
    return variables;
  }

  private serializeVariable(value: unknown, references: readonly Reference[], at: Location): string {
    if (isNamespace(value)) return this.serializeNamespace(value, references, at);
    if (references.some((reference) => isMutation(value, reference))) refuse(at, 'is modified');
    const readsStack = references.some(
      ({ members }) => members[0] === 'arguments' || members[0] === 'caller',
    );
    if (typeof value === 'function' && readsStack) refuse(at, "is asked for its 'arguments' or 'caller'");
    return this.record(at, this.serialize(value, at));
  }

  /** Copies only the members that the function names. */
  private serializeNamespace(namespace: object, references: readonly Reference[], at: Location): string {
    const keys = references.map(
      ({ members }) => members[0] ?? refuse(at, 'is a module namespace object, not a named import'),
    );
    return formatObject([...new Set(keys)], (key) => {
      const inside = isCellScope(namespace) ? { ...at, path: key } : extendPath(at, `.${key}`);
      const uses = references
        .filter(({ members }) => members[0] === key)
        .map(({ members, access }) => ({ members: members.slice(1), access }));
      let member: unknown;
      try {
        member = Reflect.get(namespace, key);
      } catch {
        refuse(inside, 'is not initialized');
      }
      return this.serializeVariable(member, uses, inside);
    });
  }
}

/** Keys are computed so that `__proto__` is an ordinary key. */
const formatObject = (keys: readonly string[], serialize: (key: string) => string): string =>
  `{ ${keys.map((key) => `[${JSON.stringify(key)}]: ${serialize(key)}`).join(', ')} }`;

/** `RegExp.$1` and its relatives hold the thread's latest match. */
const STATEFUL_MEMBERS = /^(Math\.random$|RegExp\.(?!prototype$|escape$))/;

function checkGlobal(name: string, references: readonly Reference[], at: Location): void {
  for (const { members, access } of references) {
    const inside = members[0] ? extendPath(at, `.${members[0]}`) : at;
    if (!PORTABLE_GLOBALS.has(name) || STATEFUL_MEMBERS.test(inside.path))
      refuse(inside, 'is a global that may differ between threads');
    if (members[0] === null) refuse(at, 'is a global that is read with a computed key');
    if (access === 'write') refuse(inside, 'is modified');
  }
}
