import { runInNewContext } from 'node:vm';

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
  /** Members that this program added or replaced: `sum` maps to `Array.prototype.sum`. */
  readonly patched: ReadonlyMap<string, string>;
}

let pristineGlobal: object | undefined;

/** Compares this thread's built-ins with those of a fresh context, which is what a worker starts with. */
export function inspectBuiltins(): Builtins {
  pristineGlobal ??= runInNewContext('globalThis') as object;
  const names = new Map<unknown, string>();
  const patched = new Map<string, string>();
  const compare = (ours: object, pristine: object, keys: readonly string[], prefix: string): void => {
    for (const key of keys) {
      const value: unknown = Object.getOwnPropertyDescriptor(ours, key)?.value;
      const original = Object.getOwnPropertyDescriptor(pristine, key);
      if (original === undefined || summarize(value) !== summarize(original.value)) {
        patched.set(key, prefix + key);
      } else if (isObject(value) && value !== Math.random && !names.has(value)) {
        names.set(value, prefix + key);
        if (prefix === '' || key === 'prototype')
          compare(value, original.value, Object.getOwnPropertyNames(value), `${prefix}${key}.`);
      }
    }
  };
  compare(globalThis, pristineGlobal, LANGUAGE_GLOBALS, '');
  return { names, patched };
}

/** Reduces a built-in to something that is equal across contexts. */
const summarize = (value: unknown): string =>
  typeof value === 'function' ? Function.prototype.toString.call(value) : typeof value;

export const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);
