/*
 * Values as texts that cross the boundary: JSON, in which whatever JSON has no word for is an object with the key `$`
 * (../host-serializer.ts has the other side).
 */

/** A right answer tells far less at once. */
const MOST_PARTS = 200_000;
const MOST_FUNCTIONS = 10_000;
const DEEPEST = 200;

/** The functions that the outside may call, by number; and those of the outside that are called here. */
const functions: unknown[] = [];
const numbers = new Map<unknown, number>();
const outside = new Map<unknown, number>();
/** What the outside sends once, since it comes again. */
const kept: unknown[] = [];

export const getFunction = (number: number): unknown => functions[number];

let parts = 0;

/** @throws RangeError where it is more than any right answer has to say */
export function serialize(value: unknown): string {
  parts = 0;
  if (isPlain(value, 0)) return JSON.stringify(value);
  parts = 0;
  return JSON.stringify(toldOf(value, 0));
}

/**
 * Whether JSON says all of it. Nearly everything is plain, and then JSON alone is much faster. (Here and below loops, since each
 * call of a function takes some of the box's small stack.)
 */
function isPlain(value: unknown, depth: number): boolean {
  count();
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return true;
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== 'object' || depth > DEEPEST || !(Array.isArray(value) || isRecord(value)))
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

function toldOf(value: unknown, depth: number): unknown {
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
      return outside.has(value)
        ? { $: 'outside', id: outside.get(value) }
        : { $: 'function', id: idOf(value) };
  }
  if (typeof value !== 'object' || value === null) return null;
  if (depth > DEEPEST) return { $: 'deep' };
  if (Array.isArray(value)) {
    const told: unknown[] = [];
    for (const part of value) told.push(toldOf(part, depth + 1));
    return told;
  }
  if (typeof (value as { then?: unknown }).then === 'function') return { $: 'promise' };
  if (!isRecord(value)) return { $: 'class', name: String(value.constructor?.name).slice(0, 60) };
  const keys = Object.keys(value);
  if (Reflect.ownKeys(value).length !== keys.length) return { $: 'hidden' };
  const record = value as { readonly [key: string]: unknown };
  const told: { [key: string]: unknown } = {};
  for (const key of keys) told[key] = toldOf(record[key], depth + 1);
  return Object.hasOwn(told, '$') ? { $: 'object', of: told } : told;
}

function count(): void {
  if (++parts > MOST_PARTS) throw new RangeError('too much');
}

function isRecord(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function idOf(value: unknown): number {
  const known = numbers.get(value);
  if (known !== undefined) return known;
  if (functions.length >= MOST_FUNCTIONS) throw new RangeError('too much');
  numbers.set(value, functions.length);
  return functions.push(value) - 1;
}

/** @param ask calls a function of the outside */
export function deserialize(text: string, ask: (id: number, given: string) => string): unknown {
  const read = (told: unknown): unknown => {
    if (typeof told !== 'object' || told === null) return told;
    if (Array.isArray(told)) return told.map(read);
    const { $, id, of } = told as { readonly $?: string; readonly id: number; readonly of?: unknown };
    switch ($) {
      case undefined:
        return Object.fromEntries(Object.entries(told).map(([key, part]) => [key, read(part)]));
      case 'undefined':
        return undefined;
      case 'function':
        return functions[id];
      case 'kept':
        if (of !== undefined) kept[id] = read(of);
        return kept[id];
      case 'outside': {
        const asking = (...given: unknown[]): unknown => {
          const { value, error } = deserialize(ask(id, serialize(given)), ask) as {
            value: unknown;
            error?: string;
          };
          if (error !== undefined) throw new Error(error);
          return value;
        };
        outside.set(asking, id);
        return asking;
      }
      default:
        return Number($);
    }
  };
  const told: unknown = JSON.parse(text);
  return text.includes('"$"') ? read(told) : told;
}
