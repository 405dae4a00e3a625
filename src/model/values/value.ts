import { ArgumentError } from '../../util/arguments/errors.js';
import { chargeCopy } from '../step/step-limits.js';
import { freezeCanonical, NotAValue, rejectHiddenProperties, type Value } from './freeze-canonical.js';

export { NotAValue, type Value } from './freeze-canonical.js';

/** The starting depth for an engine's own records around a value, so that they do not count towards its depth limit. */
export const WRAPPER_DEPTH = -3;

/**
 * Serializes a value as JSON with sorted keys, so that two values have the same string exactly when they are equal.
 *
 * @param path the value's name in errors, such as `state`
 * @throws NotAValue if any part is not a {@link Value}
 * @example
 * canonicalJson({ b: 1, a: [null] }, 'state')   // '{"a":[null],"b":1}'
 */
export function canonicalJson(value: unknown, path: string, depth = 0): string {
  rejectHiddenProperties(value, path);
  return JSON.stringify(freezeCanonical(value, path, depth));
}

/**
 * Validates a user-supplied value and returns a frozen, canonical copy.
 *
 * @param what the value's name in errors, such as `inputs[0]`
 * @throws ArgumentError if any part is not a {@link Value}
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

/** Returns a mutable deep copy. This runs on every step of every node. */
export function deepCopy(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    // A loop is several times faster than spreading a frozen array or iterating over its keys.
    const list: Value[] = [];
    chargeCopy(value.length);
    for (const one of value) list.push(deepCopy(one));
    return list;
  }
  // Spread, because assigning to a key named __proto__ would add no entry.
  chargeCopy(0);
  const copy = { ...value } as { [key: string]: Value };
  const keys = Object.keys(copy);
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i] as string;
    const inner = copy[key] as Value;
    if (typeof inner === 'object' && inner !== null) copy[key] = deepCopy(inner);
  }
  return copy;
}

/** Returns the path to the first difference between two values, or null if they are equal. */
export function firstDifference(a: unknown, b: unknown, path: string): string | null {
  if (deepEqual(a, b)) return null;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return path;
  if (Array.isArray(a) !== Array.isArray(b)) return path;
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const place = Array.isArray(a) ? `${path}[${key}]` : `${path}.${key}`;
    const found = firstDifference(Reflect.get(a, key), Reflect.get(b, key), place);
    if (found !== null) return found;
  }
  return null;
}

/** Tests structural equality. This is a hot path, so it does not track where the values differ. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return Object.is(a, b);
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false;
    for (let i = 0; i < a.length; i++) if (!deepEqual(a[i], b[i])) return false;
    return true;
  }
  if (Array.isArray(b)) return false;
  let keyBalance = 0;
  for (const key in a) {
    keyBalance++;
    const own = (a as Record<string, unknown>)[key];
    const other = (b as Record<string, unknown>)[key];
    if (!deepEqual(own, other) || (own === undefined && !Object.hasOwn(b, key))) return false;
  }
  for (const _ in b) keyBalance--;
  return keyBalance === 0;
}
