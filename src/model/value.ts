import { ArgumentError } from '../util/errors.js';
import { freezeCanonical, NotAValue, rejectHiddenProperties, type Value } from './freeze-canonical.js';

export { NotAValue, type Value } from './freeze-canonical.js';

/**
 * The depth at which an engine's own records around a value begin, so that they do not count towards the limit on its depth.
 */
export const WRAPPER_DEPTH = -3;

/**
 * One text for each value: equal values, and no others, have the same text, whatever the order of
 * their keys. It is JSON, so `JSON.parse` gives the value back.
 *
 * @param path what to call the value in an error, such as `state`
 * @throws NotAValue for anything that is not a {@link Value}, at any depth
 * @example
 * canonicalText({ b: 1, a: [null] }, 'state')   // '{"a":[null],"b":1}'
 */
export function canonicalJson(value: unknown, path: string, depth = 0): string {
  rejectHiddenProperties(value, path);
  return JSON.stringify(freezeCanonical(value, path, depth));
}

/** The value behind a canonical text, {@link freezeCanonical}. */
export function parseCanonical(text: string): Value {
  return freezeCanonical(JSON.parse(text), 'the text');
}

/**
 * A value that a user gave, copied and frozen.
 *
 * @param what what to call it in an error, such as `inputs[0]`
 * @throws ArgumentError for anything that is not a {@link Value}, at any depth
 */
export function checkPlainValue(what: string, given: unknown): Value {
  try {
    rejectHiddenProperties(given, what);
    return freezeCanonical(given, what);
  } catch (error) {
    if (error instanceof NotAValue) throw new ArgumentError(error.message);
    throw error;
  }
}

/** A copy of a value that may be changed. Every step of every node asks for one. */
export function deepCopy(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    // One by one: to spread a frozen list, or to go through its keys, takes several times as long.
    const list: Value[] = [];
    for (const one of value) list.push(deepCopy(one));
    return list;
  }
  // Spread, as an assignment to a key called __proto__ would make no entry.
  const copy = { ...value } as { [key: string]: Value };
  for (const key in copy) {
    const inner = copy[key] as Value;
    if (typeof inner === 'object' && inner !== null) copy[key] = deepCopy(inner);
  }
  return copy;
}

/**
 * The path to the first place where two values differ, or null where they are equal.
 * Used to say *what* a handler changed or answered differently.
 */
export function firstDifference(a: unknown, b: unknown, path: string): string | null {
  return deepEqual(a, b) ? null : difference(a, b, path);
}

/** Whether two values are equal. This is asked very often, so it does not note where they differ. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return Object.is(a, b);
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false;
    for (let i = 0; i < a.length; i++) if (!deepEqual(a[i], b[i])) return false;
    return true;
  }
  if (Array.isArray(b)) return false;
  let more = 0;
  for (const key in a) {
    more++;
    const mine = (a as Record<string, unknown>)[key];
    const other = (b as Record<string, unknown>)[key];
    if (!deepEqual(mine, other) || (mine === undefined && !Object.hasOwn(b, key))) return false;
  }
  for (const _ in b) more--;
  return more === 0;
}

function difference(a: unknown, b: unknown, path: string): string | null {
  if (Object.is(a, b) || (a === 0 && b === 0)) return null;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return path;
  if (Array.isArray(a) !== Array.isArray(b)) return path;
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const place = Array.isArray(a) ? `${path}[${key}]` : `${path}.${key}`;
    const found = difference((a as Record<string, unknown>)[key], (b as Record<string, unknown>)[key], place);
    if (found !== null) return found;
  }
  return null;
}
