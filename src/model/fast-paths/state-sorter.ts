import { MAX_ENTRIES } from '../step/step-limits.js';
import { type Fields, isObject } from '../values/copy-data.js';
import { copyInOrder, sortKeys } from '../values/freeze-canonical.js';
import {
  areSorted,
  checkPrimitive,
  isIndex,
  leaveFastPath,
  SortingCopier,
} from '../values/sorting-copier.js';

/**
 * A list or a dictionary with integer keys is skipped if it has more entries than this, including those of its parts, so that
 * the cost of a step does not grow with a log. The objects inside it keep their keys in the order of insertion.
 */
const MAX_SORTED_ENTRIES = 24;

/** Integer keys below this are found by counting. */
const MAX_COUNTED_KEY = 64;

/** What the sorter remembers about the objects of one state, from step to step. */
export class KnownParts {
  /** The fields of `me` when it was last sorted. */
  fields: readonly string[] = [];
  readonly large: object[] = [];
  /** The dictionaries with integer keys. Listing such keys would take longer than most handlers. */
  readonly indexed: object[] = [];
}

/** A handler may replace an object at every step, so only the latest are remembered. */
function remember(list: object[], item: object): void {
  if (list.push(item) > MAX_SORTED_ENTRIES) list.shift();
}

/**
 * Does for the small parts of a state that was changed in place what the checked path does between steps: it validates them,
 * sorts their keys, and replaces constants with copies. It copies nothing else.
 */
export class StateSorter {
  private readonly constants: ReadonlySet<object>;
  private readonly copier = new SortingCopier();
  private known = new KnownParts();
  /** The number of entries that the current list or dictionary with integer keys may still have. */
  private room = 0;
  /** The keys of the last object in a list that had them in order. */
  private recordKeys: readonly string[] = [];
  /** Each object that was replaced in this step, followed by its replacement, so that places that shared one still do. */
  private replaced: Fields[] = [];

  /** @param constants the objects outside the machines that a state may hold */
  constructor(constants: ReadonlySet<object>) {
    this.constants = constants;
  }

  /** Returns `me` or its replacement. */
  sort(me: Fields, known: KnownParts): Fields {
    if (this.isConstant(me)) return this.copier.copy(me) as Fields;
    if (this.replaced.length > 0) this.replaced = [];
    this.known = known;
    const { fields } = known;
    let count = 0;
    let isSorted = true;
    for (const field in me) {
      const part = me[field];
      if (count === fields.length || field !== fields[count++]) isSorted = false;
      this.sortField(me, field, part);
    }
    if (isSorted) return me;
    const sorted = this.replace(me);
    known.fields = Object.keys(sorted);
    return sorted;
  }

  /** Sorts a part that is in no list and no dictionary with integer keys. An object with string keys is sorted whatever its size. */
  private sortField(owner: Fields, field: string, part: unknown): void {
    const keys = this.listStringKeys(part);
    if (keys === null) {
      this.room = MAX_SORTED_ENTRIES;
      this.sortPart(owner, field, part);
      if (this.room < 0) remember(this.known.large, part as object);
      return;
    }
    const object = part as Fields;
    let isSorted = true;
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i] as string;
      if (isObject(object[key])) this.sortField(object, key, object[key]);
      if (i > 0 && (keys[i - 1] as string) > key) isSorted = false;
    }
    if (!isSorted) owner[field] = this.replace(object);
  }

  /** Returns null for anything but an object of the state whose first key is no integer. */
  private listStringKeys(part: unknown): string[] | null {
    if (!isObject(part) || Array.isArray(part) || this.isConstant(part)) return null;
    if (this.known.indexed.includes(part) || this.known.large.includes(part)) return null;
    const keys = Object.keys(part);
    return keys.length > 0 && isIndex(keys[0] as string) ? null : keys;
  }

  private sortPart(owner: Fields, place: string | number, part: unknown): void {
    if (!isObject(part)) checkPrimitive(part);
    else if (this.isConstant(part)) owner[place] = this.copier.copy(part);
    else if (Array.isArray(part)) this.sortItems(part);
    else if (!this.known.large.includes(part) && !this.sortEntries(part, Array.isArray(owner)))
      owner[place] = this.replace(part);
  }

  private sortItems(items: unknown[]): void {
    if (items.length > MAX_ENTRIES) leaveFastPath();
    if (items.length > MAX_SORTED_ENTRIES || this.known.large.includes(items)) return;
    this.room -= items.length;
    for (let i = 0; i < items.length && this.room >= 0; i++) {
      const item = items[i];
      if (!isObject(item)) continue;
      if (this.isKnownRecord(item)) this.room -= this.recordKeys.length;
      else this.sortPart(items as unknown as Fields, i, item);
    }
  }

  /** Whether an item of a list has the sorted keys of the last record, and no parts. That is quicker to see than its keys are to list. */
  private isKnownRecord(item: Fields): boolean {
    const keys = this.recordKeys;
    if (keys.length === 0 || Array.isArray(item) || this.isConstant(item)) return false;
    let count = 0;
    for (const key in item) if (key !== keys[count++] || isObject(item[key])) return false;
    return count === keys.length;
  }

  /** Sorts the parts of an object. Returns false if its own keys need sorting. */
  private sortEntries(object: Fields, isItem: boolean): boolean {
    if (this.known.indexed.includes(object)) return this.sortIndexed(object);
    // V8 keeps discarding the optimized code of a `for…in` that meets integer keys.
    const keys = Object.keys(object);
    if (keys.length > 0 && isIndex(keys[0] as string)) {
      remember(this.known.indexed, object);
      return this.sortIndexed(object);
    }
    this.room -= keys.length;
    let isSorted = true;
    for (let i = 0; i < keys.length && this.room >= 0; i++) {
      const key = keys[i] as string;
      const part = object[key];
      if (isObject(part)) this.sortPart(object, key, part);
      if (i > 0 && (keys[i - 1] as string) > key) isSorted = false;
    }
    if (isSorted && this.room >= 0 && isItem) this.recordKeys = keys;
    return isSorted;
  }

  /** Like `sortEntries`, for a dictionary by node or round. It lists the keys only if it must. */
  private sortIndexed(object: Fields): boolean {
    const parts = Object.values(object);
    this.room -= parts.length;
    if (this.room < 0) return true;
    let counted = 0;
    for (let key = 0; key < MAX_COUNTED_KEY && counted < parts.length; key++) {
      const part = object[key];
      if (part !== undefined) counted++;
      if (isObject(part)) this.sortPart(object, key, part);
    }
    if (counted === parts.length) return true;
    const others = Object.keys(object).slice(counted);
    for (const key of others) this.sortPart(object, key, object[key]);
    return areSorted(others);
  }

  private isConstant(object: object): boolean {
    return this.constants.size > 0 && this.constants.has(object);
  }

  private replace(object: Fields): Fields {
    const known = this.replaced.indexOf(object);
    if (known >= 0) return this.replaced[known + 1] as Fields;
    if (Object.getPrototypeOf(object) !== Object.prototype) leaveFastPath();
    const sorted = copyInOrder(object, sortKeys(Object.keys(object)));
    this.replaced.push(object, sorted);
    return sorted;
  }
}
