import { formatValue } from '../../util/arguments/argument-checks.js';

/**
 * Plain data: the type of states, messages, inputs and decisions. Values are compared structurally, so two objects with
 * the same entries are equal regardless of key order.
 */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [key: string]: Value };

const REPLACEMENTS = new Map([
  ['a Set', 'Keep its members in an array, with includes() and push(). '],
  ['a Map', 'Keep its entries in a plain object, such as votes[from] = value. '],
]);

/** Thrown for data that is not a {@link Value}. `path` locates the offending part and `problem` describes it. */
export class NotAValue extends Error {
  override readonly name = 'NotAValue';
  readonly path: string;
  readonly problem: string;

  constructor(path: string, problem: string) {
    super(
      `${path} is ${problem}. ${REPLACEMENTS.get(problem) ?? ''}Use only null, booleans, finite numbers, strings, arrays and plain objects.`,
    );
    this.path = path;
    this.problem = problem;
  }
}

export const MAX_DEPTH = 200;

/**
 * Returns a deeply frozen copy with sorted keys, whose JSON is therefore canonical. Parts that this function produced
 * earlier are shared, so only the changed parts of a new state are copied.
 *
 * @param path the value's name in errors, such as `state`
 * @param depth the nesting depth at which the value sits
 * @throws NotAValue if any part is not a {@link Value}; hidden properties are left to {@link rejectHiddenProperties}
 */
export function freezeCanonical(value: unknown, path: string, depth = 0): Value {
  return freezePart(value, depth, [path]);
}

/** The path to a part of a value. It is formatted only when an error is thrown. */
export type Path = (string | number)[];

function freezePart(value: unknown, depth: number, trail: Path): Value {
  switch (typeof value) {
    case 'number':
      // There is no negative zero in JSON.
      if (Number.isFinite(value)) return value === 0 ? 0 : value;
      throw new NotAValue(formatPath(trail), formatValue(value));
    case 'string':
    case 'boolean':
      return value;
    case 'undefined':
      throw new NotAValue(formatPath(trail), 'undefined (use null for "nothing")');
    case 'object':
      break;
    default:
      throw new NotAValue(formatPath(trail), `a ${typeof value}`);
  }
  if (value === null) return null;
  if (depth + HeightStamp.height(value) <= MAX_DEPTH) return value as Value;
  if (depth >= MAX_DEPTH)
    throw new NotAValue(
      `${formatPath(trail.slice(0, 5))}…`,
      `nested more than ${MAX_DEPTH} levels deep (is it circular?)`,
    );
  if (Array.isArray(value)) {
    if (!isPlainArray(value)) {
      throw new NotAValue(
        formatPath(trail),
        `an instance of an Array subclass (${value.constructor?.name || 'anonymous'})`,
      );
    }
    const copy = value.slice() as unknown[];
    let height = 0;
    for (let i = 0; i < copy.length; i++) {
      const given = copy[i];
      if (isCanonicalPrimitive(given)) continue;
      trail.push(i);
      const part = freezePart(given, depth + 1, trail);
      trail.pop();
      if (part !== given || part === 0) copy[i] = part;
      height = Math.max(height, getHeight(part));
    }
    return stampAndFreeze(copy, height + 1);
  }
  if (!isPlainObject(value)) throw new NotAValue(formatPath(trail), formatValue(value));
  const keys = Object.keys(value);
  const copy = isSorted(keys) ? { ...value } : copyInOrder(value, sortKeys(keys));
  let height = 0;
  for (const key of keys) {
    const given = copy[key];
    if (isCanonicalPrimitive(given)) continue;
    trail.push(key);
    const part = freezePart(given, depth + 1, trail);
    trail.pop();
    // Always write a zero, because −0 === 0.
    if (part !== given || part === 0) copy[key] = part;
    height = Math.max(height, getHeight(part));
  }
  return stampAndFreeze(copy, height + 1);
}

/**
 * Like {@link freezeCanonical}, for a value that a handler will receive without a further copy. The result shares a part only
 * with `previous`, and only at the same place. So no object occurs twice in a state, or in both a state and a message, which a
 * handler could observe with `===` or `structuredClone`.
 *
 * @throws NotAValue without a path, if any part is not a {@link Value}
 */
export function freezeChanges(value: unknown, previous: unknown, depth = 0): Value {
  if (value === 0) return 0;
  if (isCanonicalPrimitive(value)) return value;
  if (typeof value === 'object' && depth < MAX_DEPTH) {
    const old = typeof previous === 'object' ? previous : null;
    const isReusable = old !== null && HeightStamp.height(old) < Infinity;
    if (isReusable && value === old) return value as Value;
    if (Array.isArray(value)) {
      if (isPlainArray(value))
        return freezeChangedItems(value, Array.isArray(old) ? old : null, isReusable, depth);
    } else if (isPlainObject(value as object)) {
      const entries = Array.isArray(old) ? null : (old as Entries | null);
      return freezeChangedEntries(value as Entries, entries, isReusable, depth);
    }
  }
  throw new NotAValue('a part of a value', formatValue(value));
}

function freezeChangedItems(
  value: readonly unknown[],
  old: readonly unknown[] | null,
  isReusable: boolean,
  depth: number,
): Value {
  // A log usually grows at its end. The height of the unchanged items need not be exact, so that of `old` serves.
  const reusable = isReusable && old !== null ? Math.min(old.length, value.length) : 0;
  let height = reusable > 0 ? HeightStamp.height(old as object) - 1 : 0;
  let isSame = isReusable && old?.length === value.length;
  const copy = value.slice() as unknown[];
  for (let i = 0; i < copy.length; i++) {
    const given = copy[i];
    const before = old !== null && i < old.length ? old[i] : undefined;
    if (given === before && i < reusable && given !== 0) continue;
    const part = freezeChanges(given, before, depth + 1);
    if (part !== given || part === 0) copy[i] = part;
    if (part === before && i < reusable) continue;
    isSame = false;
    height = Math.max(height, getHeight(part));
  }
  return isSame ? (old as Value) : stampAndFreeze(copy, height + 1);
}

function freezeChangedEntries(
  value: Entries,
  old: Entries | null,
  isReusable: boolean,
  depth: number,
): Value {
  if (isReusable && old !== null && haveSameEntries(value, old)) return old as Value;
  const keys = Object.keys(value);
  const copy = isSorted(keys) ? { ...value } : copyInOrder(value, sortKeys(keys));
  let height = 0;
  for (const key of keys) {
    const given = copy[key];
    if (isCanonicalPrimitive(given)) continue;
    const part = freezeChanges(given, old?.[key], depth + 1);
    if (part !== given || part === 0) copy[key] = part;
    height = Math.max(height, getHeight(part));
  }
  if (isReusable && old !== null && haveSameEntries(copy, old)) return old as Value;
  return stampAndFreeze(copy, height + 1);
}

/** Compares the entries with `===`. */
function haveSameEntries(value: Entries, old: Entries): boolean {
  const keys = Object.keys(value);
  for (let i = 0; i < keys.length; i++) {
    const given = value[keys[i] as string];
    if (given !== old[keys[i] as string] || given === undefined) return false;
  }
  return keys.length === Object.keys(old).length;
}

/** Tests for a primitive that needs no normalization. Zero is excluded because it may be −0. */
export const isCanonicalPrimitive = (value: unknown): value is Value =>
  typeof value === 'string' ||
  (typeof value === 'number' && value !== 0 && Number.isFinite(value)) ||
  typeof value === 'boolean' ||
  value === null;

/** Uses insertion sort for short key lists, where it takes a third of the time. */
export function sortKeys(keys: string[]): string[] {
  if (keys.length > 16) return keys.sort();
  for (let i = 1; i < keys.length; i++) {
    const key = keys[i] as string;
    let at = i;
    for (; at > 0 && (keys[at - 1] as string) > key; at--) keys[at] = keys[at - 1] as string;
    keys[at] = key;
  }
  return keys;
}

function isSorted(keys: readonly string[]): boolean {
  for (let i = 1; i < keys.length; i++) if ((keys[i - 1] as string) > (keys[i] as string)) return false;
  return true;
}

export function copyInOrder(value: Entries, keys: readonly string[]): Entries {
  const copy: Entries = {};
  for (const key of keys) {
    // An assignment to __proto__ would add no entry.
    if (key === '__proto__') return Object.fromEntries(keys.map((name) => [name, value[name]]));
    copy[key] = value[key];
  }
  return copy;
}

type Entries = { [key: string]: unknown };

function stampAndFreeze(object: object, height: number): Value {
  new HeightStamp(object, height);
  return Object.freeze(object) as Value;
}

const getHeight = (part: Value): number =>
  typeof part === 'object' && part !== null ? HeightStamp.height(part) : 0;

/** A base class whose constructor returns its argument, so that a subclass can add a private field to any object. */
export const Identity = class {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: see above
    return object;
  }
} as new (
  object: object,
) => object;

/** Stamps each object made by {@link freezeCanonical} with its nesting height. A WeakMap would take ten times as long. */
class HeightStamp extends Identity {
  readonly #height: number;

  constructor(object: object, height: number) {
    super(object);
    this.#height = height;
  }

  /** Returns Infinity for an unstamped object. */
  static height(object: object): number {
    return #height in object ? object.#height : Infinity;
  }
}

/**
 * Rejects properties that a copy would silently lose: symbol keys, non-enumerable properties, and non-index properties
 * of arrays.
 *
 * @param path the value's name in errors
 * @throws NotAValue naming the property
 */
export function rejectHiddenProperties(value: unknown, path: string): void {
  checkHidden(value, [path]);
}

function checkHidden(value: unknown, trail: Path): void {
  // `freezeCanonical` rejects values that are too deep.
  if (
    typeof value !== 'object' ||
    value === null ||
    trail.length > MAX_DEPTH ||
    HeightStamp.height(value) < Infinity
  )
    return;
  const keys = Object.keys(value);
  const hidden = Array.isArray(value) ? findNonIndexKey(value, keys) : findHiddenKey(value, keys);
  if (hidden !== undefined) {
    // Report a RegExp as a RegExp, not by its hidden `lastIndex`.
    if (!Array.isArray(value) && !isPlainObject(value))
      throw new NotAValue(formatPath(trail), formatValue(value));
    const what = Array.isArray(value)
      ? 'an array with the extra property'
      : 'an object with the non-enumerable or symbol property';
    throw new NotAValue(formatPath(trail), `${what} ${String(hidden)}`);
  }
  for (const key of keys) {
    const inner = (value as Entries)[key];
    if (typeof inner !== 'object') continue;
    trail.push(Array.isArray(value) ? Number(key) : key);
    checkHidden(inner, trail);
    trail.pop();
  }
}

/** Finds a non-index property of an array. Indexes come first among the keys, so checking the last key suffices. */
const findNonIndexKey = (value: readonly unknown[], keys: readonly string[]) =>
  Object.getOwnPropertySymbols(value)[0] ??
  (keys.at(-1) === (value.length > 0 ? String(value.length - 1) : undefined)
    ? undefined
    : keys.find((key) => !/^\d+$/.test(key)));

/** Finds a symbol or non-enumerable property. A single Reflect.ownKeys call would take five times as long. */
const findHiddenKey = (value: object, keys: readonly string[]) =>
  Object.getOwnPropertySymbols(value)[0] ??
  (Object.getOwnPropertyNames(value).length === keys.length
    ? undefined
    : Object.getOwnPropertyNames(value).find((name) => !keys.includes(name)));

/** Formats a path, such as `state.rounds[2]["a key"]`. */
export function formatPath([name, ...trail]: Path): string {
  const steps = trail.map((step) =>
    typeof step === 'string' && /^[A-Za-z_$][\w$]*$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`,
  );
  return [name, ...steps].join('');
}

/** Tests for an object literal from any realm, because a notebook cell may run in its own context. */
function isPlainObject(value: object): value is Record<string, unknown> {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || isObjectPrototype(prototype);
}

function isObjectPrototype(prototype: unknown): boolean {
  return (
    prototype === Object.prototype ||
    (prototype !== null &&
      Object.getPrototypeOf(prototype) === null &&
      Object.hasOwn(prototype as object, 'isPrototypeOf'))
  );
}

/** Tests for an array literal from any realm. Array.prototype is itself an array, while a subclass's prototype is not. */
function isPlainArray(value: readonly unknown[]): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return (
    prototype === Array.prototype ||
    (Array.isArray(prototype) && isObjectPrototype(Object.getPrototypeOf(prototype)))
  );
}
