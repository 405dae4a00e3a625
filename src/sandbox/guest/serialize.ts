/*
 * The guest's half of the serialization format: JSON, in which values that JSON cannot represent are objects tagged
 * with the key `$`. The host's half is ../host-serializer.ts.
 */

/** Far more than any correct answer needs. */
const MAX_VALUES = 200_000;
const MAX_FUNCTIONS = 10_000;
const MAX_DEPTH = 200;

/** Guest functions by id, their ids, and the ids of proxies for host functions. */
const functions: unknown[] = [];
const functionIds = new Map<unknown, number>();
const hostFunctionIds = new Map<unknown, number>();
/** Frozen values that the host sends only once. */
const cache: unknown[] = [];

export const getFunction = (number: number): unknown => functions[number];

let valueCount = 0;

/** Serializes a value. Throws a RangeError if it is too large. */
export function serialize(value: unknown): string {
  valueCount = 0;
  if (isPlain(value, 0)) return JSON.stringify(value);
  valueCount = 0;
  return JSON.stringify(encode(value, 0));
}

/**
 * Whether plain JSON represents the value exactly, which is usual and much faster. This file uses loops instead of
 * callbacks to save the sandbox's small stack.
 */
function isPlain(value: unknown, depth: number): boolean {
  count();
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return true;
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== 'object' || depth > MAX_DEPTH || !(Array.isArray(value) || isRecord(value)))
    return false;
  const record = value as { readonly [key: string]: unknown };
  const keys = Reflect.ownKeys(value);
  if (Array.isArray(value) && keys.length !== value.length + 1) return false;
  for (const key of keys) {
    if (typeof key === 'symbol' || key === '$' || key === 'then' || key === 'toJSON') return false;
    if (!isPlain(record[key], depth + 1)) return false;
  }
  return true;
}

function encode(value: unknown, depth: number): unknown {
  count();
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      if (Object.is(value, -0)) return { $: '-0' };
      return Number.isFinite(value) ? value : { $: String(value) };
    case 'undefined':
    case 'symbol':
      return { $: typeof value };
    case 'bigint':
      return { $: 'bigint', text: String(value).slice(0, 60) };
    case 'function':
      return hostFunctionIds.has(value)
        ? { $: 'outside', id: hostFunctionIds.get(value) }
        : { $: 'function', id: registerFunction(value) };
  }
  if (typeof value !== 'object' || value === null) return null;
  if (depth > MAX_DEPTH) return { $: 'deep' };
  if (Array.isArray(value)) {
    const encoded: unknown[] = [];
    for (const part of value) encoded.push(encode(part, depth + 1));
    return encoded;
  }
  if (typeof (value as { then?: unknown }).then === 'function') return { $: 'promise' };
  if (!isRecord(value)) return { $: 'class', name: String(value.constructor?.name).slice(0, 60) };
  const keys = Object.keys(value);
  if (Reflect.ownKeys(value).length !== keys.length) return { $: 'hidden' };
  const record = value as { readonly [key: string]: unknown };
  const encoded: { [key: string]: unknown } = {};
  for (const key of keys) encoded[key] = encode(record[key], depth + 1);
  return Object.hasOwn(encoded, '$') ? { $: 'object', of: encoded } : encoded;
}

function count(): void {
  if (++valueCount > MAX_VALUES) throw new RangeError('too much');
}

function isRecord(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function registerFunction(value: unknown): number {
  const known = functionIds.get(value);
  if (known !== undefined) return known;
  if (functions.length >= MAX_FUNCTIONS) throw new RangeError('too much');
  functionIds.set(value, functions.length);
  return functions.push(value) - 1;
}

/** Deserializes a value. `callHost` calls a host function by id. */
export function deserialize(text: string, callHost: (id: number, given: string) => string): unknown {
  const decode = (encoded: unknown): unknown => {
    if (typeof encoded !== 'object' || encoded === null) return encoded;
    if (Array.isArray(encoded)) return encoded.map(decode);
    const { $, id, of } = encoded as { readonly $?: string; readonly id: number; readonly of?: unknown };
    switch ($) {
      case undefined:
        return Object.fromEntries(Object.entries(encoded).map(([key, part]) => [key, decode(part)]));
      case 'undefined':
        return undefined;
      case 'function':
        return functions[id];
      case 'kept':
        if (of !== undefined) cache[id] = decode(of);
        return cache[id];
      case 'outside': {
        const proxy = (...given: unknown[]): unknown => {
          const { value, error } = deserialize(callHost(id, serialize(given)), callHost) as {
            value: unknown;
            error?: string;
          };
          if (error !== undefined) throw new Error(error);
          return value;
        };
        hostFunctionIds.set(proxy, id);
        return proxy;
      }
      default:
        return Number($);
    }
  };
  const encoded: unknown = JSON.parse(text);
  return text.includes('"$"') ? decode(encoded) : encoded;
}
