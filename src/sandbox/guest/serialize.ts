/*
 * The guest's half of the serialization format: JSON, in which values that JSON cannot represent are objects tagged
 * with the key `$`. The host's half is ../host-serializer.ts.
 */
import { callHost } from './host.js';
import { findRoundHandler, readWithheld } from './rounds.js';

/** Far more than any correct answer needs. */
const MAX_VALUES = 200_000;
const MAX_REFERENCES = 200_000;
const MAX_DEPTH = 200;

// Captured now, because a cell may replace them.
export const { parse, stringify } = JSON;
const { getPrototypeOf, prototype: OBJECT } = Object;
const { ownKeys } = Reflect;
const { isArray } = Array;

type Fields = { [key: string]: unknown };
type Call = (...given: unknown[]) => unknown;

/** The functions, and the objects with methods, that the host refers to by index. */
export const references: unknown[] = [];
const referenceIds = new Map<unknown, number>();
const hostFunctionIds = new WeakMap<object, number>();
/** Frozen values that the host sends only once. */
const cache: unknown[] = [];

export function releaseReferences(): void {
  references.length = 0;
  referenceIds.clear();
}

let remaining = 0;

/** Serializes an array. Throws a RangeError if it is too large. */
export function serialize(values: readonly unknown[]): string {
  remaining = MAX_VALUES;
  if (isPlain(values, 0)) return stringify(values);
  remaining = MAX_VALUES;
  return stringify(encode(values, 0));
}

/**
 * Whether JSON represents an object exactly, which is usual. This runs for every result of every handler in an
 * interpreter, so it makes no call for a primitive.
 */
function isPlain(value: object, depth: number): boolean {
  const keys = isArray(value) ? null : ownKeys(value);
  const { length } = keys ?? (value as unknown[]);
  remaining -= length + 1;
  if (remaining < 0 || depth > MAX_DEPTH) return false;
  if (keys !== null) {
    if (getPrototypeOf(value) !== OBJECT || '$' in value || Object.keys(value).length !== length)
      return false;
  }
  for (let i = 0; i < length; i++) {
    const part = (value as Fields)[keys === null ? i : (keys[i] as string)];
    if (typeof part === 'number') {
      if (part === 0 ? 1 / part < 0 : part - part !== 0) return false;
    } else if (typeof part === 'object') {
      if (part !== null && !isPlain(part, depth + 1)) return false;
    } else if (typeof part !== 'string' && typeof part !== 'boolean') return false;
  }
  return true;
}

function encode(value: unknown, depth: number): unknown {
  if (--remaining < 0) throw new RangeError('too much');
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
    case 'function': {
      if (hostFunctionIds.has(value)) return { $: 'outside', id: hostFunctionIds.get(value) };
      const id = register(value);
      const handler = findRoundHandler(value);
      if (handler === undefined)
        return { $: 'function', id, length: value.length, isLibrary: isFromLibrary(value) };
      const { kind, role, sources } = handler;
      return { $: 'rounds', id, kind, of: encode(role, depth), isLibrary: sources.every(isFromLibrary) };
    }
  }
  if (typeof value !== 'object' || value === null) return null;
  if (depth > MAX_DEPTH) return { $: 'deep' };
  if (value instanceof Promise) return { $: 'promise' };
  if (value instanceof Set) return { $: 'set', of: encode([...value], depth) };
  if (value instanceof Map) return { $: 'map', of: encode([...value], depth) };
  if (!isArray(value)) return encodeObject(value as Fields, depth);
  const encoded: unknown[] = [];
  for (const part of value) encoded.push(encode(part, depth + 1));
  return encoded;
}

/** QuickJS records the script that defined a function. */
const isFromLibrary = (code: object): boolean => (code as { fileName?: string }).fileName === 'quorumlab';

function encodeObject(value: Fields, depth: number): unknown {
  const keys = Object.keys(value);
  const of: Fields = Object.create(null);
  for (const key of keys) of[key] = encode(value[key], depth + 1);
  const prototype: unknown = getPrototypeOf(value);
  const iterate = Symbol.iterator in value ? encode(value[Symbol.iterator], depth) : undefined;
  if (prototype !== OBJECT && prototype !== null) {
    const [methods, getters]: [Fields, Fields] = [Object.create(null), Object.create(null)];
    for (let owner = prototype; owner !== OBJECT && owner !== null; owner = getPrototypeOf(owner)) {
      for (const [key, { value: method, get }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
        if (key === 'constructor' || key in methods || key in getters) continue;
        if (typeof method === 'function') methods[key] = encode(method, depth);
        else if (get !== undefined) getters[key] = encode(get, depth);
      }
    }
    return {
      $: 'class',
      name: String(value.constructor?.name).slice(0, 60),
      id: register(value),
      of,
      methods,
      getters,
      iterate,
    };
  }
  const hasHidden = ownKeys(value).length !== keys.length;
  // A method needs the original object as `this`.
  if (iterate !== undefined || keys.some((key) => typeof value[key] === 'function'))
    return { $: 'object', id: register(value), of, hasHidden, iterate };
  return hasHidden || '$' in of ? { $: 'object', of, hasHidden } : of;
}

function register(value: unknown): number {
  const known = referenceIds.get(value);
  if (known !== undefined) return known;
  if (references.length >= MAX_REFERENCES) throw new RangeError('too much');
  referenceIds.set(value, references.length);
  return references.push(value) - 1;
}

export const hasTags = (text: string): boolean => text.includes('"$"');

export const deserialize = (text: string): unknown => (hasTags(text) ? decode(parse(text)) : parse(text));

function decode(encoded: unknown): unknown {
  if (typeof encoded !== 'object' || encoded === null) return encoded;
  if (isArray(encoded)) return encoded.map(decode);
  const { $, id, of } = encoded as { readonly $?: string; readonly id: number; readonly of?: object };
  switch ($) {
    case undefined:
      return decodeFields(encoded);
    case 'object':
      return decodeFields(of as object);
    case 'watched':
      return Object.defineProperty(decodeFields(of as object), 'state', {
        enumerable: true,
        get: readWithheld,
      });
    case 'frozen':
      return Object.freeze(decode(of));
    case 'cached':
      if (of !== undefined) cache[id] = decode(of);
      return cache[id];
    case 'set':
      return new Set(decode(of) as unknown[]);
    case 'map':
      return new Map(decode(of) as [unknown, unknown][]);
    case 'undefined':
      return undefined;
    case 'bigint':
      return BigInt(String(of));
    case 'reference':
      return references[id];
    case 'outside': {
      const proxy: Call = (...given) => request('call', [id, given]);
      hostFunctionIds.set(proxy, id);
      return proxy;
    }
    default:
      return Number($);
  }
}

const decodeFields = (fields: object): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, part]) => [key, decode(part)]));

/** Sends values to the host, and returns its result or throws its error. */
export function request(kind: string, values: readonly unknown[]): unknown {
  const { value, error } = deserialize(callHost(kind, serialize(values))) as {
    value: unknown;
    error?: Error;
  };
  if (error !== undefined) throw Object.assign(new Error(error.message), { name: error.name });
  return value;
}

export function serializeError(error: unknown): string {
  try {
    const [name, message] = error instanceof Error ? [error.name, error.message] : ['', error];
    return stringify({ name: String(name).slice(0, 60), message: String(message).slice(0, 500) });
  } catch {
    return stringify({ name: '', message: 'a value that cannot be converted to a string' });
  }
}
