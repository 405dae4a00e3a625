/* Says which globals a serialized function may use without a copy, and finds the built-ins that this program has changed, which a worker would lack. */

import { runInNewContext } from 'node:vm';
import { unwrapSource } from '../../util/side-effects/nondeterminism.js';

export const TYPED_ARRAYS = [
  ...['Int8Array', 'Uint8Array', 'Uint8ClampedArray', 'Int16Array', 'Uint16Array', 'Int32Array'],
  ...['Uint32Array', 'Float32Array', 'Float64Array', 'BigInt64Array', 'BigUint64Array'],
];

const LANGUAGE_GLOBALS = [
  ...['Object', 'Array', 'String', 'Number', 'Boolean', 'BigInt', 'Symbol', 'Math', 'JSON', 'Reflect'],
  ...['Map', 'Set', 'WeakMap', 'WeakSet', 'RegExp', 'Promise', 'Proxy', 'ArrayBuffer', 'DataView'],
  ...['Error', 'TypeError', 'RangeError', 'SyntaxError', 'ReferenceError'],
  ...['parseInt', 'parseFloat', 'isNaN', 'isFinite', 'encodeURIComponent', 'decodeURIComponent'],
  ...TYPED_ARRAYS,
];

/** Globals that behave the same in every thread and on every machine. */
export const PORTABLE_GLOBALS: ReadonlySet<string> = new Set([
  ...LANGUAGE_GLOBALS,
  ...['undefined', 'NaN', 'Infinity', 'console', 'structuredClone', 'TextEncoder', 'TextDecoder'],
]);

export interface Builtins {
  /** The unmodified built-ins, each with an expression that yields it in a worker. */
  readonly names: ReadonlyMap<unknown, string>;
  /** Members that this program added, changed or deleted: `sum` maps to `Array.prototype.sum`. */
  readonly patched: ReadonlyMap<string, string>;
}

let pristineGlobal: object | undefined;

/** Compares this thread's built-ins with those of a fresh context, which is what a worker starts with. */
export function inspectBuiltins(): Builtins {
  pristineGlobal ??= runInNewContext('globalThis') as object;
  const names = new Map<unknown, string>();
  const patched = new Map<string, string>();
  const compare = (ours: object, pristine: object, keys: Iterable<string>, prefix: string): void => {
    for (const key of keys) {
      const original = Object.getOwnPropertyDescriptor(pristine, key);
      // `node --frozen-intrinsics` makes the same values read-only, and puts those of prototypes behind accessors.
      const current =
        original?.writable && Object.isFrozen(ours)
          ? { value: Reflect.get(ours, key), writable: true }
          : Object.getOwnPropertyDescriptor(ours, key);
      const value: unknown = current?.value;
      if (original === undefined || summarize(current) !== summarize(original)) {
        patched.set(key, prefix + key);
      } else if (isObject(value) && value !== Math.random && !names.has(value)) {
        names.set(value, prefix + key);
        // Of a method, only the properties that were assigned to it are compared.
        const listKeys = prefix === '' || key === 'prototype' ? Object.getOwnPropertyNames : Object.keys;
        compare(
          value,
          original.value,
          new Set([value, original.value].flatMap((one) => listKeys(one))),
          `${prefix}${key}.`,
        );
      }
    }
  };
  compare(globalThis, pristineGlobal, LANGUAGE_GLOBALS, '');
  return { names, patched };
}

/** Reduces a property of a built-in to something that is equal across contexts. */
function summarize({ value, get, writable }: PropertyDescriptor = {}): string {
  const held = unwrapSource(get ?? value);
  if (typeof held === 'function') return `${writable} ${Function.prototype.toString.call(held)}`;
  return `${writable} ${typeof held} ${isObject(held) ? '' : String(held)}`;
}

export const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);
