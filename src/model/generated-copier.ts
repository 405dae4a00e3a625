import { freezeCanonical } from './freeze-canonical.js';
import type { Value } from './value.js';

/**
 * Copies the values that one place in a program makes, such as the states of a role. It does what {@link freezeCanonical} does, many times
 * faster: for each set of keys it generates a function, in which an access by name is a single instruction.
 *
 * A copy belongs to whoever asked for it, since only its large or deep parts are shared, and those are frozen.
 */
export class Copier {
  private readonly copies: Copy[] = [];

  /** @throws NotAValue for what is not a {@link Value}, at any depth */
  copy(value: unknown): Value {
    if (typeof value !== 'object' || value === null) return part(value);
    for (const copy of this.copies) {
      const copied = copy(value);
      if (copied !== undefined) return copied;
    }
    const checked = freezeCanonical(value, 'a value');
    if (canGenerate && this.copies.length < MOST_KINDS && isSmallRecord(checked)) {
      this.copies.push(copyOf(Object.keys(checked), Object.getPrototypeOf(value)));
    }
    return checked;
  }
}

/** A page may forbid code that is made from texts: there, `kept` copies everything. */
const canGenerate = ((): boolean => {
  try {
    return new Function('return true')() as boolean;
  } catch {
    return false;
  }
})();

/** Objects with other keys each time, such as votes by name, and large ones are left to `kept`. */
const MOST_KINDS = 8;
const MOST_PARTS = 32;

const isSmallRecord = (value: Value): value is { readonly [key: string]: Value } =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  Object.keys(value).length <= MOST_PARTS &&
  // In an object literal that name sets the prototype.
  !Object.hasOwn(value, '__proto__');

/** Copies an object that has certain keys and no others; undefined for any other object. */
type Copy = (value: object) => Value | undefined;

/** @param keys in the order that they have in a copy */
function copyOf(keys: readonly string[], prototype: unknown): Copy {
  const names = keys.map((key) => JSON.stringify(key));
  // The prototype is asked for last: the compiler knows it once it has looked at a property.
  return new Function(
    'part',
    'prototype',
    `return (value) => {
      let count = 0;
      for (const key in value) count++;
      if (count !== ${keys.length}) return undefined;
      ${names.map((name, i) => `const part${i} = value[${name}]; if (part${i} === undefined) return undefined;`).join('\n')}
      if (Object.getPrototypeOf(value) !== prototype) return undefined;
      return { ${names.map((name, i) => `${name}: part(part${i})`).join(', ')} };
    }`,
  )(part, prototype) as Copy;
}

const part = (value: unknown): Value =>
  isAsItIs(value) ? value : Array.isArray(value) ? list(value) : freezeCanonical(value, 'a value', 1);

/** A zero is not, since it may be a negative one. */
const isAsItIs = (value: unknown): value is Value =>
  typeof value === 'string' ||
  (typeof value === 'number' && value !== 0 && Number.isFinite(value)) ||
  typeof value === 'boolean' ||
  value === null;

const EMPTY: Value = freezeCanonical([], 'a value');

/** Short lists of numbers and texts are copied each time, which takes less than to freeze them once. */
function list(given: readonly unknown[]): Value {
  if (given === EMPTY) return EMPTY;
  if (given.length > MOST_PARTS || (given.constructor as unknown) !== Array)
    return freezeCanonical(given, 'a value', 1);
  if (given.length === 0) return EMPTY;
  const copy = given.slice();
  for (let i = 0; i < copy.length; i++) {
    if (copy[i] === 0) copy[i] = 0;
    else if (!isAsItIs(copy[i])) return freezeCanonical(given, 'a value', 1);
  }
  return copy as Value;
}
