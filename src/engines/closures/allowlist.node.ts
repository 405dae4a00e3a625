/** The allowlist of the closure serializer: the shapes of objects and functions that it copies exactly. */
import { types } from 'node:util';
import type { Reference } from '../../syntax/free-variables.js';
import { isCache } from '../../util/algorithms/memoize.js';
import { MUTATING_METHODS } from '../../util/side-effects/mutating-methods.js';
import type { Code } from './analyse-function.node.js';
import { isObject, TYPED_ARRAYS } from './builtins.node.js';
import { extendPath, type Location, refuse } from './serialization-error.js';

/** Keyed by exact prototype, which excludes subclasses. */
const CONSTRUCTORS = new Map<unknown, string>(
  ['Object', 'Array', 'Map', 'Set', 'RegExp', ...TYPED_ARRAYS].map((name) => [
    Reflect.get(globalThis, name).prototype,
    name,
  ]),
);

/**
 * Returns the name of the built-in constructor that rebuilds an object.
 *
 * @throws SerializationError if the object has a shape that is not on the allowlist
 */
export function classifyObject(value: object, at: Location): string {
  const prototype = Object.getPrototypeOf(value) as object | null;
  const kind = prototype === null ? 'Object' : CONSTRUCTORS.get(prototype);
  if (kind === undefined) {
    const name = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value?.name;
    refuse(at, name ? `is an instance of ${name}` : 'has a custom prototype');
  }
  const keys = listDataKeys(value, at, { Array: ['length'], RegExp: ['lastIndex'] }[kind]);
  if (Object.prototype.toString.call(value) !== `[object ${kind}]`) refuse(at, 'has a replaced prototype');
  if (kind === 'Object') return kind;

  const length = Array.isArray(value) || types.isTypedArray(value) ? value.length : 0;
  const extra = keys.find((key) => !(/^(0|[1-9]\d*)$/.test(key) && Number(key) < length));
  if (extra !== undefined) refuse(extendPath(at, `.${extra}`), `is an extra property on a built-in ${kind}`);
  if (
    kind === 'Array' &&
    !Object.isFrozen(value) &&
    !Object.getOwnPropertyDescriptor(value, 'length')?.writable
  )
    refuse(extendPath(at, '.length'), 'is a read-only property');
  if (keys.length < length) refuse(at, 'is a sparse array');
  if (types.isRegExp(value) && (value.global || value.sticky || value.lastIndex !== 0))
    refuse(at, 'is a regular expression with the g or y flag');
  if (types.isTypedArray(value)) {
    const isWhole = types.isArrayBuffer(value.buffer) && value.byteLength === value.buffer.byteLength;
    if (!isWhole) refuse(at, 'is a view of a shared buffer');
  }
  return kind;
}

/**
 * Returns the properties that were assigned to a function or class.
 *
 * @throws SerializationError if it differs from its source code in any other way
 */
export function listFunctionKeys(value: object, code: Code, at: Location): string[] {
  const listMethods = (holder: object): string[] =>
    Object.entries(Object.getOwnPropertyDescriptors(holder)).flatMap(([key, { value, get, set }]) => {
      const isDeclared = (one: unknown): boolean =>
        one === undefined || (typeof one === 'function' && code.methods.get(String(one)) === key);
      return (value ?? get ?? set) !== undefined && [value, get, set].every(isDeclared) ? [key] : [];
    });
  const { prototype } = value as { readonly prototype?: unknown };
  if (isObject(prototype)) {
    const inside = extendPath(at, '.prototype');
    const [added] = listDataKeys(prototype, inside, ['constructor', ...listMethods(prototype)]);
    if (added !== undefined) refuse(extendPath(inside, `.${added}`), 'was added to a prototype');
    if (!Object.isExtensible(prototype)) refuse(inside, 'is not extensible');
  }
  if (code.superclass === undefined) {
    const isOrdinary = !types.isAsyncFunction(value) && !types.isGeneratorFunction(value);
    const inherits =
      Object.getPrototypeOf(value) !== Function.prototype ||
      (isObject(prototype) && Object.getPrototypeOf(prototype) !== Object.prototype);
    if (isOrdinary && inherits) refuse(at, 'has a custom prototype');
  }
  return listDataKeys(value, at, [
    'name',
    'length',
    'prototype',
    'arguments',
    'caller',
    ...listMethods(value),
  ]);
}

/** Lists an object's own keys apart from `intrinsic`, and refuses any but ordinary data properties. Only a whole object can be locked. */
function listDataKeys(value: object, at: Location, intrinsic: readonly string[] = []): string[] {
  const isFrozen = Object.isFrozen(value);
  const isSealed = Object.isSealed(value);
  return Reflect.ownKeys(value).filter((key): key is string => {
    if (typeof key === 'symbol') refuse(at, `has the symbol key ${String(key)}`);
    if (intrinsic.includes(key)) return false;
    const descriptor = Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor;
    if (!('value' in descriptor)) refuse(extendPath(at, `.${key}`), 'is a getter or setter');
    if (!descriptor.enumerable) refuse(extendPath(at, `.${key}`), 'is a non-enumerable property');
    if (!descriptor.writable && !isFrozen) refuse(extendPath(at, `.${key}`), 'is a read-only property');
    if (!descriptor.configurable && !isSealed)
      refuse(extendPath(at, `.${key}`), 'is a non-configurable property');
    return true;
  });
}

/** Whether a value holds the variables of a notebook's earlier cells. Compiled cells read them as its properties. */
export const isCellScope = (value: unknown): boolean =>
  isObject(value) && value === Reflect.get(globalThis, '__tslab__')?.exports;

/** Whether a value is a module or cell scope. Its getters stand for variables, so reading each once is exact. */
export function isNamespace(value: unknown): value is object {
  if (isCellScope(value)) return true;
  if (typeof value !== 'object' || value === null || types.isProxy(value)) return false;
  const read = (key: PropertyKey): unknown => Object.getOwnPropertyDescriptor(value, key)?.value;
  // The last two are what compilers make of a module, and of `import * as name`, in CommonJS.
  return (
    read(Symbol.toStringTag) === 'Module' ||
    read('__esModule') === true ||
    types.isModuleNamespaceObject(read('default'))
  );
}

/** Whether a reference visibly modifies the captured `value`. Each worker would modify only its own copy. */
export function isMutation(value: unknown, { members, access }: Reference): boolean {
  if (access !== 'call') return access === 'write';
  if (!MUTATING_METHODS.includes(members.at(-1) ?? '')) return false;
  let receiver = value;
  for (const member of members.slice(0, -1)) {
    if (member === null) return true;
    receiver = Object.getOwnPropertyDescriptor(Object(receiver), member)?.value;
  }
  // An own method is the user's function of the same name, and is analysed separately.
  return isObject(receiver) && !isCache(receiver) && !Object.hasOwn(receiver, members.at(-1) as string);
}
