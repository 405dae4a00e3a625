/* Finds the objects outside the handlers that a trial in place could change: directly, or after storing them in a state. */
import { types } from 'node:util';
import { isCache } from '../../util/algorithms/memoize.js';
import { isNamespace } from './allowlist.node.js';
import { isObject } from './builtins.node.js';
import { analyseSource, isNodeModule, readMember } from './captured-functions.node.js';
import { withScopes } from './captured-variables.node.js';
import { listWorkerNames, type Names } from './library-names.node.js';

/** With more than this, reading the functions or comparing the objects after each trial would cost more than it saves. */
const LIMITS = { functions: 200, objects: 10_000 };

let libraryNames: Names | undefined;

/**
 * Lists the objects with contents that the functions can reach. Returns null if some might be hidden, as in a class instance,
 * or if a function assigns to an outer variable: that could not be undone, so an audit would not see what the trial saw.
 */
export function listCapturedConstants(functions: readonly object[]): object[] | null {
  libraryNames ??= listWorkerNames();
  const library = libraryNames;
  const found = new Set<unknown>(functions);
  const add = (value: unknown): void => {
    if (isObject(value) && !isCache(value) && !(typeof value === 'function' && library.has(value)))
      found.add(value);
  };
  return withScopes((getScopes) => {
    const constants: object[] = [];
    let functionCount = 0;
    // The set grows during the loop.
    for (const value of found as Set<object>) {
      if (types.isProxy(value) || isNamespace(value as unknown) || found.size > LIMITS.objects) return null;
      if (types.isRegExp(value)) continue;
      if (types.isTypedArray(value)) {
        constants.push(value);
        continue;
      }
      if (typeof value === 'function') {
        if (++functionCount > LIMITS.functions || value.name.startsWith('bound ')) return null;
        const { variables } = analyseSource(value);
        const scopes = variables.size === 0 ? [] : getScopes(value);
        if (isNodeModule(scopes.at(-1))) continue;
        if (Object.keys(value).length > 0) constants.push(value);
        for (const [name, references] of variables) {
          if (name === 'globalThis' || references.some(({ access }) => access === 'write')) return null;
          const scope = scopes.find(({ object }) => Object.hasOwn(object, name))?.object;
          const captured = scope === undefined ? readOwnGlobal(name) : scope[name];
          for (const { members } of references) add(readVariable(captured, members));
        }
      } else if (types.isMap(value) || types.isSet(value)) {
        constants.push(value);
        for (const entry of value.entries()) entry.forEach(add);
      } else if (![Object.prototype, Array.prototype, null].includes(Object.getPrototypeOf(value)))
        return null;
      else constants.push(value);
      for (const key of Object.keys(value)) {
        const descriptor = Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor;
        if (!('value' in descriptor)) return null;
        add(descriptor.value);
      }
    }
    return constants;
  });
}

/** Built-in globals are not enumerable, or are getters or Node's own functions. */
export function readOwnGlobal(name: string): unknown {
  const descriptor = Object.getOwnPropertyDescriptor(globalThis, name);
  return descriptor?.enumerable ? descriptor.value : undefined;
}

/** Follows a reference into modules and the cells' scope, whose members stand for variables. */
function readVariable(value: unknown, [member, ...rest]: readonly (string | null)[]): unknown {
  return isNamespace(value) && typeof member === 'string'
    ? readVariable(readMember(value, member)[0], rest)
    : value;
}
