import { freezeChanges, isCanonicalPrimitive } from './freeze-canonical.js';
import type { Value } from './value.js';

/**
 * Copies the values produced at one site, such as the states of a role. Equivalent to {@link freezeChanges} but much
 * faster: it generates one function per set of keys, so that every property access is monomorphic.
 *
 * The caller owns the copy. Only large or deeply nested parts are shared, and those are frozen.
 */
export class Copier {
  private readonly copies: Copy[] = [];

  /**
   * @param previous the value that the copy replaces. Its equal frozen parts are reused.
   * @param ownsPrevious whether the caller has no further use for `previous`, so that any of it may be reused
   * @throws NotAValue if any part is not a {@link Value}
   */
  copy(value: unknown, previous: Value = null, ownsPrevious = true): Value {
    if (typeof value !== 'object' || value === null) return freezeChanges(value, null);
    for (const copy of this.copies) {
      const copied = copy(value, typeof previous === 'object' ? previous : null, ownsPrevious);
      if (copied !== undefined) return copied;
    }
    const checked = freezeChanges(value, previous);
    if (canGenerateCode && this.copies.length < MAX_SHAPES && isSmallRecord(checked)) {
      this.copies.push(generateCopy(Object.keys(checked), Object.getPrototypeOf(value)));
    }
    return checked;
  }
}

/** A page's Content Security Policy may forbid `new Function`. `freezeChanges` is the fallback. */
export const canGenerateCode = ((): boolean => {
  try {
    return new Function('return true')() as boolean;
  } catch {
    return false;
  }
})();

/** Large objects, and objects whose keys keep changing (such as votes by name), fall back to `freezeChanges`. */
const MAX_SHAPES = 8;
const MAX_ENTRIES = 32;

const isSmallRecord = (value: Value): value is { readonly [key: string]: Value } =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  Object.keys(value).length <= MAX_ENTRIES &&
  // In an object literal that name sets the prototype.
  !Object.hasOwn(value, '__proto__');

/** Copies an object that has exactly the expected keys. Returns undefined for any other object. */
type Copy = (value: object, previous: object | null, ownsPrevious: boolean) => Value | undefined;

/** @param keys the keys in canonical order */
function generateCopy(keys: readonly string[], prototype: unknown): Copy {
  const names = keys.map((key) => JSON.stringify(key));
  // Check the prototype last: after a property access, V8 already knows it.
  return new Function(
    'part',
    'prototype',
    `return (value, previous, ownsPrevious) => {
      let count = 0;
      for (const key in value) count++;
      if (count !== ${keys.length}) return undefined;
      ${names.map((name, i) => `const part${i} = value[${name}]; if (part${i} === undefined) return undefined;`).join('\n')}
      if (Object.getPrototypeOf(value) !== prototype) return undefined;
      if (previous === null) return { ${names.map((name, i) => `${name}: part(part${i})`).join(', ')} };
      ${names.map((name, i) => `const old${i} = previous[${name}], new${i} = part(part${i}, old${i}, ownsPrevious);`).join('\n')}
      if (ownsPrevious${names.map((_, i) => ` && new${i} === old${i}`).join('')}) {
        for (const key in previous) count--;
        if (count === 0) return previous;
      }
      return { ${names.map((name, i) => `${name}: new${i}`).join(', ')} };
    }`,
  )(copyPart, prototype) as Copy;
}

function copyPart(value: unknown, previous?: unknown, ownsPrevious = false): Value {
  if (value === 0) return 0;
  if (isCanonicalPrimitive(value)) return value;
  return Array.isArray(value) ? copyArray(value, previous, ownsPrevious) : freezeChanges(value, previous, 1);
}

/** Validates short arrays of primitives every time, which is faster than freezing them once. */
function copyArray(given: readonly unknown[], previous: unknown, ownsPrevious: boolean): Value {
  const { length } = given;
  const isFlat = length === 0 || typeof given[0] !== 'object' || given[0] === null;
  if (!isFlat || length > MAX_ENTRIES || (given.constructor as unknown) !== Array)
    return freezeChanges(given, previous, 1);
  const copy = ownsPrevious && given === previous ? (given as unknown[]) : given.slice();
  for (let i = 0; i < length; i++) {
    if (Object.is(copy[i], -0)) copy[i] = 0;
    else if (copy[i] !== 0 && !isCanonicalPrimitive(copy[i])) return freezeChanges(given, previous, 1);
  }
  return copy as Value;
}
