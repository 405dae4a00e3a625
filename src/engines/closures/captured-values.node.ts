/* Records the values that a function can read from outer variables, so that a later record shows whether they have changed. */

import { types } from 'node:util';
import { unwrapHandler } from '../../model/role.js';
import type { Reference } from '../../syntax/free-variables.js';
import { isCache } from '../../util/algorithms/memoize.js';
import { removeScopePrefix } from '../../util/cells/cell-scope.js';
import { MUTATING_METHODS } from '../../util/side-effects/mutating-methods.js';
import { isNamespace } from './allowlist.node.js';
import { isObject } from './builtins.node.js';
import { readOwnGlobal } from './captured-constants.node.js';
import { analyseSource, isNodeModule, readMember } from './captured-functions.node.js';
import { type Scopes, withScopes } from './captured-variables.node.js';
import { listWorkerNames, type Names } from './library-names.node.js';
import { parseOuterState } from './mutated-variables.node.js';

/** Bounds the record of one function. It is filled breadth first, so a large table does not hide a variable beside it. */
const MAX_VALUES = 2_000;

interface CapturedValue {
  /** The variable and its members, as the code that reads it would write them. */
  readonly name: string;
  /** A primitive, the source of a function, or the size of a list or set. */
  readonly summary: unknown;
  /** For an object, itself and its keys. */
  readonly table?: { readonly object: object; readonly keys: string };
}

/** By the route from the function, through its helpers, to each value. */
export type CapturedValues = ReadonlyMap<string, CapturedValue>;

interface Place {
  readonly route: string;
  readonly name: string;
  readonly value: unknown;
  /** Whether the code only looks up single entries, and so does not notice further ones. */
  readonly isTable?: boolean;
  /** The list from which the code takes the value, as `inputs` in `inputs[0]`. */
  readonly list?: Pick<Place, 'name' | 'value'> | undefined;
}

interface Change extends Omit<Place, 'route'> {
  /** False for a method that is only named like one of a collection, as in `clock.add(1)`. */
  readonly isCertain: boolean;
}

interface Variables {
  readonly places: readonly Omit<Place, 'route'>[];
  readonly written: readonly Change[];
}

let libraryNames: Names | undefined;

/** Returns the name of a value that differs. A new entry counts only in a new object, because a table may grow with each build. */
export function findChange(before: CapturedValues, after: CapturedValues): string | undefined {
  for (const [route, { name, summary, table }] of before) {
    const now = after.get(route);
    if (now === undefined) continue;
    const isReplaced =
      table && now.table && now.table.object !== table.object && now.table.keys !== table.keys;
    if (isReplaced || !Object.is(now.summary, summary)) return name;
  }
  return undefined;
}

/** Leaves out the variables that any of the functions, or a helper, changes itself. Those are no parameters. */
export function readCapturedValues(functions: readonly object[]): Map<object, CapturedValues> {
  return withScopes((getScopes) => {
    // Functions share their helpers, and asking V8 is the slowest step.
    const known = new Map<object, Variables>();
    const getVariables = (owner: object): Variables => {
      if (!known.has(owner)) known.set(owner, readVariables(owner, getScopes));
      return known.get(owner) as Variables;
    };
    const records = new Map([...new Set(functions)].map((one) => [one, recordValues(one, getVariables)]));
    const written = [...known.values()].flatMap((variables) => variables.written);
    for (const values of records.values()) {
      for (const [route, { name }] of values)
        if (written.some((one) => `${name}.`.startsWith(`${one.name}.`))) values.delete(route);
    }
    return records;
  });
}

/** Returns the name of an outer variable that one of the functions, or a helper, changes. */
export function findWrittenVariable(functions: readonly object[]): string | undefined {
  return withScopes((getScopes) => {
    const written: string[] = [];
    recordValues(functions, (owner) => {
      const variables = readVariables(owner, getScopes);
      // Only the library's own functions fill its caches, so what they call is not the user's code either.
      if (variables.written.some(({ value }) => isObject(value) && isCache(value))) return NO_VARIABLES;
      written.push(...variables.written.filter(({ isCertain }) => isCertain).map(({ name }) => name));
      return variables;
    });
    return written[0];
  });
}

/** Returns the name under which a function, or a helper, reads the entries of one of these lists. */
export function findListVariable(reader: object, lists: readonly unknown[]): string | undefined {
  return withScopes((getScopes) => {
    let found: string | undefined;
    recordValues(reader, (owner) => {
      const variables = readVariables(owner, getScopes);
      const read = variables.places.flatMap((place) => (place.list ? [place.list, place] : place));
      found ??= read.find(({ value }) => lists.includes(value))?.name;
      return variables;
    });
    return found;
  });
}

/** Returns a summary of the contents of each outer variable that the functions, or their helpers, both change and read. */
export function readOuterState(functions: readonly object[]): Map<string, string> {
  return withScopes((getScopes) => {
    const written = new Map<string, unknown>();
    const read: string[] = [];
    recordValues(functions, (owner) => {
      const variables = readVariables(owner, getScopes);
      if (variables.written.some(({ value }) => isObject(value) && isCache(value))) return NO_VARIABLES;
      const changes = variables.written.filter(({ isCertain }) => isCertain);
      for (const { name, value } of changes) written.set(name, value);
      // The read in `calls = calls + 1` serves only the update, and the update in `if (calls++ < 3)` is also a read.
      if (changes.length > 0) read.push(...parseOuterState(Function.prototype.toString.call(owner)));
      read.push(
        ...variables.places
          .map(({ name }) => name)
          .filter((name) => !changes.some((one) => overlap(one.name, name))),
      );
      return variables;
    });
    const remembered = [...written].filter(([name]) => read.some((other) => overlap(name, other)));
    return new Map(remembered.map(([name, value]) => [name, summarizeContents(value)]));
  });
}

const NO_VARIABLES: Variables = { places: [], written: [] };

/** Whether two paths, such as `totals` and `totals.sent`, share a value. */
const overlap = (a: string, b: string): boolean => `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);

function summarizeContents(value: unknown): string {
  const parts = isObject(value) && !types.isProxy(value) ? listParts(value).map(([, part]) => part) : [];
  return [value, ...parts].map((one) => String(summarize(one, false))).join();
}

function recordValues(root: object, getVariables: (owner: object) => Variables): Map<string, CapturedValue> {
  libraryNames ??= listWorkerNames();
  const values = new Map<string, CapturedValue>();
  const visited = new Set<object>();
  const places: Place[] = [{ route: '', name: '', value: root }];
  // The list grows during the loop.
  for (const { route, name, value, isTable } of places) {
    const summary = summarize(value, isTable === true);
    values.set(route, { name, summary });
    if (!isObject(value) || visited.has(value) || types.isProxy(value) || isCache(value)) continue;
    if (libraryNames.has(value) || places.length > MAX_VALUES) continue;
    visited.add(value);
    if (typeof value === 'function') {
      for (const [i, inner] of unwrapHandler(value).entries()) {
        for (const place of getVariables(inner).places)
          places.push({ ...place, route: `${route}(${i})${place.name}${place.isTable ? '[]' : ''}` });
      }
    } else {
      const parts = listParts(value);
      const table = { object: value, keys: parts.map(([key]) => key).join() };
      values.set(route, { name, summary, table });
      for (const [key, part] of parts)
        places.push({ route: `${route}.${key}`, name: `${name}.${key}`, value: part });
    }
  }
  return values;
}

const AN_OBJECT = Symbol('an object');

function summarize(value: unknown, isTable: boolean): unknown {
  if (!isObject(value)) return value;
  if (types.isProxy(value)) return AN_OBJECT;
  if (typeof value === 'function')
    return unwrapHandler(value)
      .map((inner) => Function.prototype.toString.call(inner))
      .join();
  if (types.isSet(value)) return value.size;
  return Array.isArray(value) && !isTable ? value.length : AN_OBJECT;
}

/** Lists the first entries of plain data and collections. A class instance has none, because it may be the library's own state. */
function listParts(object: object): [key: string, part: unknown][] {
  const parts: [string, unknown][] = [];
  if (types.isMap(object) || types.isSet(object) || Array.isArray(object) || types.isTypedArray(object)) {
    for (const [key, part] of object.entries()) {
      const isNamed = types.isMap(object) && !isObject(key);
      if (parts.push([String(isNamed ? key : parts.length), part]) === MAX_VALUES) break;
    }
  } else if (!isNamespace(object) && [Object.prototype, null].includes(Object.getPrototypeOf(object))) {
    for (const key of Object.keys(object).slice(0, MAX_VALUES)) parts.push([key, readMember(object, key)[0]]);
  }
  return parts;
}

function readVariables(owner: object, getScopes: (one: object) => Scopes): Variables {
  const { variables } = analyseSource(owner);
  const scopes = variables.size === 0 ? [] : getScopes(owner);
  const places: Omit<Place, 'route'>[] = [];
  const written: Change[] = [];
  for (const [variable, references] of isNodeModule(scopes.at(-1)) ? [] : variables) {
    const scope = scopes.find(({ object }) => Object.hasOwn(object, variable))?.object;
    const global = variable === 'globalThis' ? globalThis : readOwnGlobal(variable);
    for (const reference of references) {
      const place = followReference(variable, scope === undefined ? global : scope[variable], reference);
      const isCertain = reference.access === 'write' || place.isTable === true || isCollection(place.value);
      if (isChange(reference)) written.push({ ...place, isCertain });
      else places.push(place);
    }
  }
  return { places, written };
}

const isChange = ({ access, members }: Reference): boolean =>
  access === 'write' || (access === 'call' && MUTATING_METHODS.includes(members.at(-1) as string));

const isCollection = (value: unknown): boolean =>
  Array.isArray(value) || types.isMap(value) || types.isSet(value) || types.isTypedArray(value);

/** Follows the fixed members of a reference, so that `config.limit` does not stand for the rest of `config`. */
function followReference(variable: string, captured: unknown, { members }: Reference): Omit<Place, 'route'> {
  let name = variable;
  let value = captured;
  let list: Place['list'];
  for (const member of members) {
    if (member === null) return { name, value, list, isTable: true };
    if (!isObject(value) || types.isProxy(value)) break;
    const [inner] = readMember(value, member);
    const holdsVariables = isNamespace(value) || value === globalThis;
    // A method or a getter may read any part of its object.
    const usesOwner =
      typeof inner === 'function' ? analyseSource(inner).usesThis : inner === undefined && member in value;
    if (usesOwner && !holdsVariables) break;
    if (Array.isArray(value) && member !== 'length') list ??= { name, value };
    name = holdsVariables ? removeScopePrefix(`${name}.${member}`) : `${name}.${member}`;
    value = inner;
  }
  return { name, value, list };
}
