/* Copies the data of machines on their fast paths, so that it has the order of keys that the checked path gives it. */

import { chargeCopy } from '../step/step-limits.js';
import { type Fields, isObject, MAX_COPY_DEPTH } from './copy-data.js';
import { copyInOrder } from './freeze-canonical.js';
import { canGenerateCode } from './generated-copier.js';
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
export const isIndex = (key: string): boolean =>
  key.charCodeAt(0) <= 57 && String(Number(key) >>> 0) === key && key !== '4294967295';

const isOutOfOrder = (previous: string, key: string): boolean => previous > key && !isIndex(previous);

export const areSorted = (keys: readonly string[]): boolean =>
  isIndex(keys.at(-1) ?? '0') || !keys.some((key, i) => i > 0 && isOutOfOrder(keys[i - 1] as string, key));

/** A spread is several times slower once it has met dictionaries of many shapes, and so is adding the entries one by one. */
const copyDictionary = (object: Fields): Fields =>
  // An assignment to __proto__ would add no entry.
  Object.hasOwn(object, '__proto__') ? { ...object } : Object.assign({}, object);

/** The objects that the current call of `copyTree` has met. */
let visited: object[] = [];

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
  readonly isCanonical?: boolean;
  /** Whether to give up at a dictionary whose keys are out of order. A record, whose keys are fixed, is still sorted. */
  readonly refusesUnsorted?: boolean;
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

  constructor(
    {
      freezes = false,
      refusesSharing = false,
      isCanonical = false,
      refusesUnsorted = false,
    }: CopierOptions = {},
    depth = 0,
  ) {
    if (depth > MAX_COPY_DEPTH) leaveFastPath();
    this.options = { freezes, refusesSharing, isCanonical, refusesUnsorted };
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
    if (this.isDictionary && this.options.isCanonical) {
      const copy = copyDictionary(object);
      if (!Object.values(copy).some(isObject)) return copy;
    }
    const keys = Object.keys(object);
    if (Object.getPrototypeOf(object) !== Object.prototype || Object.hasOwn(object, '__proto__'))
      leaveFastPath();
    chargeCopy(keys.length);
    const isRecord = keys.length > 0 && keys.length <= MAX_SHAPE_KEYS && !isIndex(keys[0] as string);
    if (isRecord && canGenerateCode && this.shapes.length < MAX_SHAPES) {
      this.shapes.push(generateSortedCopy(keys)(keys.map(() => this.createPart())));
      return (this.shapes.at(-1) as CopyShape)(object) ?? leaveFastPath();
    }
    this.isDictionary ||= keys.length > 0;
    const isSorted = areSorted(keys);
    if (!isSorted && this.options.refusesUnsorted) leaveFastPath();
    const copy = isSorted ? copyDictionary(object) : copyInOrder(object, keys.toSorted());
    const values = Object.values(object);
    for (let i = 0; i < values.length; i++) {
      const item = this.copyItem(values[i]);
      if (!Object.is(item, values[i])) copy[keys[i] as string] = item;
    }
    return copy;
  }
}

function generateSortedCopy(keys: readonly string[]): (parts: readonly SortingCopier[]) => CopyShape {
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
    return { ${fields.join(', ')} };
  }`;
  const create =
    generated.get(source) ?? new Function('keys', 'checkPrimitive', source)(keys, checkPrimitive);
  if (generated.size < MAX_GENERATED) generated.set(source, create);
  return create;
}
