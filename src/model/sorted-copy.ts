/* Copies and sorts the data of machines on their fast paths, so that it has the order of keys that the checked path gives it. */
import { copyInOrder, sortKeys } from './freeze-canonical.js';
import { canGenerateCode } from './generated-copier.js';
import { type Fields, isObject, MAX_COPY_DEPTH } from './machine-data.js';
import { chargeCopy } from './step-limits.js';
import type { Value } from './value.js';

/** Gives up a step or a trial. The checked path repeats it, and explains the mistake if there is one. */
export function leaveFastPath(): never {
  throw new RangeError('This step needs the checked path.');
}

/** Returns a primitive as the engines store it, with −0 as 0. */
export function checkPrimitive(value: unknown): Value {
  if (typeof value === 'number') return Number.isFinite(value) ? value + 0 : leaveFastPath();
  return typeof value === 'string' || typeof value === 'boolean' || value === null ? value : leaveFastPath();
}

/** JavaScript lists the keys that are array indexes first and by value, whatever the order of their insertion. */
const isIndex = (key: string): boolean =>
  key.charCodeAt(0) <= 57 && String(Number(key) >>> 0) === key && key !== '4294967295';

const isOutOfOrder = (previous: string, key: string): boolean => previous > key && !isIndex(previous);

const areSorted = (keys: readonly string[]): boolean =>
  isIndex(keys.at(-1) ?? '0') || !keys.some((key, i) => i > 0 && isOutOfOrder(keys[i - 1] as string, key));

/** The objects that the current call of `copyTree` has met. */
let visited: object[] = [];

const unsorted = { count: 0 };

/** Returns a number that changes whenever a copy has sorted the keys of an object. */
export const countUnsortedObjects = (): number => unsorted.count;

/** Copies an object that has exactly the expected keys, in the expected order. Returns undefined for any other. */
type CopyShape = (object: Fields) => Fields | undefined;

/** These limits leave out dictionaries, whose keys keep changing. */
const MAX_SHAPES = 4;
const MAX_SHAPE_KEYS = 24;

/** By their source. The same function serves every point of a sweep, so that V8 optimizes it once. */
const generated = new Map<string, (parts: readonly SortingCopier[]) => CopyShape>();
const MAX_GENERATED = 1_000;

interface CopierOptions {
  readonly freezes?: boolean;
  /** See {@link SortingCopier.copyTree}. */
  readonly refusesSharing?: boolean;
  /** Whether the values are known to be valid and sorted. Listing the keys of a dictionary takes longer than copying it. */
  readonly isTrusted?: boolean;
}

/**
 * Validates and copies the values that occur at one place, such as the messages of one type. They have few shapes, so each shape
 * gets a generated function, in which every property access is monomorphic.
 */
export class SortingCopier {
  private readonly shapes: CopyShape[] = [];
  /** Copies the items of arrays and dictionaries. */
  private items: SortingCopier | null = null;
  private isDictionary = false;
  private readonly options: Required<CopierOptions>;
  private readonly depth: number;

  constructor({ freezes = false, refusesSharing = false, isTrusted = false }: CopierOptions = {}, depth = 0) {
    if (depth > MAX_COPY_DEPTH) leaveFastPath();
    this.options = { freezes, refusesSharing, isTrusted };
    this.depth = depth;
  }

  copy(value: unknown): Value {
    if (!isObject(value)) return checkPrimitive(value);
    if (this.options.refusesSharing) visited.push(value);
    const copy = Array.isArray(value) ? this.copyArray(value) : this.copyObject(value);
    return (this.options.freezes ? Object.freeze(copy) : copy) as Value;
  }

  /** Like `copy`, but with `refusesSharing` it gives up if an object is in two places. */
  copyTree(value: unknown): Value {
    const objects: object[] = [];
    visited = objects;
    const copy = this.copy(value);
    const isTree =
      objects.length < 24
        ? objects.every((one, i) => objects.indexOf(one) === i)
        : new Set(objects).size === objects.length;
    return isTree ? copy : leaveFastPath();
  }

  private createPart(): SortingCopier {
    return new SortingCopier(this.options, this.depth + 1);
  }

  private copyItem(item: unknown): Value {
    if (!isObject(item)) return checkPrimitive(item);
    this.items ??= this.createPart();
    return this.items.copy(item);
  }

  private copyArray(array: readonly unknown[]): unknown[] {
    if ((array.constructor as unknown) !== Array) leaveFastPath();
    chargeCopy(array.length);
    const copy = new Array(array.length);
    for (let i = 0; i < array.length; i++) copy[i] = this.copyItem(array[i]);
    return copy;
  }

  private copyObject(object: Fields): Fields {
    chargeCopy(0);
    for (let i = 0; i < this.shapes.length; i++) {
      const copy = (this.shapes[i] as CopyShape)(object);
      if (copy !== undefined) return copy;
    }
    if (this.isDictionary && this.options.isTrusted) {
      const copy = { ...object };
      if (!Object.values(copy).some(isObject)) return copy;
    }
    const keys = Object.keys(object);
    if (Object.getPrototypeOf(object) !== Object.prototype || Object.hasOwn(object, '__proto__'))
      leaveFastPath();
    chargeCopy(keys.length);
    const isRecord = keys.length > 0 && keys.length <= MAX_SHAPE_KEYS && !isIndex(keys[0] as string);
    if (isRecord && canGenerateCode && this.shapes.length < MAX_SHAPES) {
      this.shapes.push(generateCopy(keys)(keys.map(() => this.createPart())));
      return (this.shapes.at(-1) as CopyShape)(object) ?? leaveFastPath();
    }
    this.isDictionary ||= keys.length > 0;
    const isSorted = areSorted(keys);
    if (!isSorted) unsorted.count++;
    // A spread is much faster than adding the entries one by one.
    const copy = isSorted ? { ...object } : copyInOrder(object, keys.toSorted());
    const values = Object.values(object);
    for (let i = 0; i < values.length; i++) {
      const item = this.copyItem(values[i]);
      if (!Object.is(item, values[i])) copy[keys[i] as string] = item;
    }
    return copy;
  }
}

function generateCopy(keys: readonly string[]): (parts: readonly SortingCopier[]) => CopyShape {
  const names = keys.map((key) => JSON.stringify(key));
  const fields = keys.toSorted().map((key) => {
    const i = keys.indexOf(key);
    return `${names[i]}: typeof part${i} === 'object' ? parts[${i}].copy(part${i}) : checkPrimitive(part${i})`;
  });
  // The prototype is checked last: after a property access, V8 already knows it.
  const source = `return (parts) => (object) => {
    let count = 0;
    for (const key in object) if (key !== keys[count++]) return undefined;
    if (count !== ${keys.length}) return undefined;
    const ${names.map((name, i) => `part${i} = object[${name}]`).join(', ')};
    if (Object.getPrototypeOf(object) !== Object.prototype) return undefined;
    ${areSorted(keys) ? '' : 'unsorted.count++;'}
    return { ${fields.join(', ')} };
  }`;
  const create =
    generated.get(source) ??
    new Function('keys', 'checkPrimitive', 'unsorted', source)(keys, checkPrimitive, unsorted);
  if (generated.size < MAX_GENERATED) generated.set(source, create);
  return create;
}

/** Sorts the keys in small values, and copies only the objects that are not sorted yet. */
export class KeySorter {
  /** The number of entries that the current value may still have. */
  private room = 0;
  /** Each object that was replaced in this step, followed by its replacement, so that places that shared one still do. */
  private replaced: Fields[] = [];

  beginStep(): void {
    if (this.replaced.length > 0) this.replaced = [];
  }

  /** Returns false, having sorted only some of it, if a field has more than `maxEntries` at all its levels together. */
  sortField(owner: Fields, field: string, maxEntries: number): boolean {
    this.room = maxEntries;
    const part = owner[field];
    if (isObject(part)) this.sortPart(owner, field, part);
    return this.room >= 0;
  }

  private sortPart(owner: Fields, place: string | number, part: Fields): void {
    if (Array.isArray(part)) {
      this.room -= part.length;
      for (let i = 0; i < part.length && this.room >= 0; i++)
        if (isObject(part[i])) this.sortPart(part, i, part[i]);
      return;
    }
    let previous = '';
    let isSorted = true;
    for (const key in part) {
      if (--this.room < 0) return;
      const inner = part[key];
      if (isObject(inner)) this.sortPart(part, key, inner);
      if (previous !== '' && isOutOfOrder(previous, key)) isSorted = false;
      previous = key;
    }
    if (isSorted) return;
    const known = this.replaced.indexOf(part);
    if (known < 0) this.replaced.push(part, sortEntries(part));
    owner[place] = known < 0 ? this.replaced.at(-1) : this.replaced[known + 1];
  }
}

/** Returns an object with the same parts under sorted keys. */
export function sortEntries(object: Fields): Fields {
  if (Object.getPrototypeOf(object) !== Object.prototype) leaveFastPath();
  return copyInOrder(object, sortKeys(Object.keys(object)));
}
