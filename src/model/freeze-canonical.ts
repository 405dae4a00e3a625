import { formatValue } from '../util/argument-checks.js';

/**
 * What states, messages, inputs and decisions are made of. Values are compared by structure: two
 * objects with the same entries, in whatever order, are the same value.
 */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [key: string]: Value };

/** Something that is not a {@link Value}: `path` leads to it, `problem` says what it is. */
export class NotAValue extends Error {
  override readonly name = 'NotAValue';
  readonly path: string;
  readonly problem: string;

  constructor(path: string, problem: string) {
    super(
      `${path} is ${problem}; allowed are null, booleans, finite numbers, strings, arrays and plain objects.`,
    );
    this.path = path;
    this.problem = problem;
  }
}

const DEEPEST = 200;

/**
 * A value as engines keep it: frozen at every depth, with the keys of its objects in order, so that its JSON is its canonical
 * text. Parts that are kept already are not copied again: of a new state, only the changes are.
 *
 * @param path what to call the value in an error, such as `state`
 * @param depth how deep it is nested in something else
 * @throws NotAValue for anything that is not a {@link Value}, at any depth, but for what {@link rejectHiddenProperties} finds
 */
export function freezeCanonical(value: unknown, path: string, depth = 0): Value {
  return keptPart(value, depth, [path]);
}

/** The path from a value's name to a part of it. It becomes a text only in an error. */
type Way = (string | number)[];

function keptPart(value: unknown, depth: number, way: Way): Value {
  switch (typeof value) {
    case 'number':
      // There is no negative zero in JSON.
      if (Number.isFinite(value)) return value === 0 ? 0 : value;
      throw new NotAValue(pathOf(way), formatValue(value));
    case 'string':
    case 'boolean':
      return value;
    case 'undefined':
      throw new NotAValue(pathOf(way), 'undefined (use null for "nothing")');
    case 'object':
      break;
    default:
      throw new NotAValue(pathOf(way), typeof value === 'function' ? 'a function' : `a ${typeof value}`);
  }
  if (value === null) return null;
  if (depth + Kept.height(value) <= DEEPEST) return value as Value;
  if (depth >= DEEPEST)
    throw new NotAValue(pathOf(way), `nested more than ${DEEPEST} deep (does it contain itself?)`);
  if (Array.isArray(value)) {
    if (!isPlainArray(value)) {
      throw new NotAValue(
        pathOf(way),
        `an array of a class (${value.constructor?.name || 'without a name'})`,
      );
    }
    const copy = value.slice() as unknown[];
    let height = 0;
    for (let i = 0; i < copy.length; i++) {
      const given = copy[i];
      if (isAsItIs(given)) continue;
      way.push(i);
      const part = keptPart(given, depth + 1, way);
      way.pop();
      if (part !== given || part === 0) copy[i] = part;
      height = Math.max(height, heightOf(part));
    }
    return keep(copy, height + 1);
  }
  if (!isPlainObject(value)) throw new NotAValue(pathOf(way), formatValue(value));
  const keys = Object.keys(value);
  const copy = isSorted(keys) ? { ...value } : copyInOrder(value, sorted(keys));
  let height = 0;
  for (const key of keys) {
    const given = copy[key];
    if (isAsItIs(given)) continue;
    way.push(key);
    const part = keptPart(given, depth + 1, way);
    way.pop();
    // A zero is always written, since a negative zero is equal to the kept one.
    if (part !== given || part === 0) copy[key] = part;
    height = Math.max(height, heightOf(part));
  }
  return keep(copy, height + 1);
}

/** Most parts are texts and numbers. A zero is not, since it may be a negative one. */
const isAsItIs = (part: unknown): boolean =>
  typeof part === 'string' || (typeof part === 'number' && part !== 0 && Number.isFinite(part));

/** Few keys are sorted by insertion, which takes a third of the time. */
function sorted(keys: string[]): string[] {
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

function copyInOrder(value: Parts, keys: readonly string[]): Parts {
  const copy: Parts = {};
  for (const key of keys) {
    // An assignment to __proto__ would add no entry.
    if (key === '__proto__') return Object.fromEntries(keys.map((name) => [name, value[name]]));
    copy[key] = value[key];
  }
  return copy;
}

type Parts = { [key: string]: unknown };

function keep(made: object, height: number): Value {
  new Kept(made, height);
  return Object.freeze(made) as Value;
}

const heightOf = (part: Value): number => (typeof part === 'object' && part !== null ? Kept.height(part) : 0);

/** Its constructor returns the given object, so that a class that extends it can put a private field on any object. */
const Any = class {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: see above
    return object;
  }
} as new (
  object: object,
) => object;

/**
 * A private mark on each object that {@link freezeCanonical} has made: how deep it is nested. A WeakMap would do the same, and take ten
 * times as long.
 */
class Kept extends Any {
  readonly #height: number;

  constructor(object: object, height: number) {
    super(object);
    this.#height = height;
  }

  /** Infinity for an object that is not kept. */
  static height(object: object): number {
    return #height in object ? object.#height : Infinity;
  }
}

/**
 * Refuses properties that a copy would silently lose: symbols, properties of an object that are not enumerable, and
 * those that an array has beside its elements.
 *
 * @param path what to call the value in an error
 * @throws NotAValue naming the property
 */
export function rejectHiddenProperties(value: unknown, path: string): void {
  lookInto(value, [path]);
}

function lookInto(value: unknown, way: Way): void {
  // A value that is too deep is refused by `kept`.
  if (typeof value !== 'object' || value === null || way.length > DEEPEST || Kept.height(value) < Infinity)
    return;
  const keys = Object.keys(value);
  const hidden = Array.isArray(value) ? besideElements(value, keys) : hiddenIn(value, keys);
  if (hidden !== undefined) {
    // A regular expression is refused for what it is, and not for its hidden property.
    if (!Array.isArray(value) && !isPlainObject(value)) throw new NotAValue(pathOf(way), formatValue(value));
    const what = Array.isArray(value) ? 'an array with the property' : 'an object with the hidden property';
    throw new NotAValue(pathOf(way), `${what} ${String(hidden)}`);
  }
  for (const key of keys) {
    const inner = (value as Parts)[key];
    if (typeof inner !== 'object') continue;
    way.push(Array.isArray(value) ? Number(key) : key);
    lookInto(inner, way);
    way.pop();
  }
}

/** A property that an array has beside its elements. Elements come first among the keys, so the last key tells. */
const besideElements = (value: readonly unknown[], keys: readonly string[]) =>
  Object.getOwnPropertySymbols(value)[0] ??
  (keys.at(-1) === (value.length > 0 ? String(value.length - 1) : undefined)
    ? undefined
    : keys.find((key) => !/^\d+$/.test(key)));

/** A hidden property of an object. Reflect.ownKeys would need one call, but take five times as long. */
const hiddenIn = (value: object, keys: readonly string[]) =>
  Object.getOwnPropertySymbols(value)[0] ??
  (Object.getOwnPropertyNames(value).length === keys.length
    ? undefined
    : Object.getOwnPropertyNames(value).find((name) => !keys.includes(name)));

/** `state`, `rounds`, 2 and `a key` as `state.rounds[2]["a key"]`. */
function pathOf([name, ...way]: Way): string {
  const steps = way.map((step) =>
    typeof step === 'string' && /^[A-Za-z_$][\w$]*$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`,
  );
  return [name, ...steps].join('');
}

/** Whether an object was made by `{ }`, in this realm or another: a notebook's cell may run in a context of its own. */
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

/**
 * Whether an array was made by `[ ]`, in any realm: Array.prototype is itself an array, and the prototype of a subclass
 * is not.
 */
function isPlainArray(value: readonly unknown[]): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return (
    prototype === Array.prototype ||
    (Array.isArray(prototype) && isObjectPrototype(Object.getPrototypeOf(prototype)))
  );
}
