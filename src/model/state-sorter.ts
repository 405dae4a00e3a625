import { copyInOrder, sortKeys } from './freeze-canonical.js';
import { type Fields, isObject } from './machine-data.js';
import { checkPrimitive, isOutOfOrder, leaveFastPath, SortingCopier } from './sorted-copy.js';
import { MAX_ENTRIES } from './step-limits.js';

/**
 * A longer list is skipped, and so is a field whose other parts have more entries together. Their keys stay in the
 * order of their insertion, so that the cost of a step does not grow with the state.
 */
const MAX_SORTED_ENTRIES = 24;

/**
 * Does for the small parts of a state that was changed in place what the checked path does between steps: it validates them,
 * sorts their keys, and replaces constants with copies. It copies nothing else.
 */
export class StateSorter {
  private readonly constants: ReadonlySet<object>;
  private readonly copier = new SortingCopier();
  /** The objects of the current state that have been found too large. */
  private large: object[] = [];
  /** The number of entries that the current field may still have. */
  private room = 0;
  /** Each object that was replaced in this step, followed by its replacement, so that places that shared one still do. */
  private replaced: Fields[] = [];

  /** @param constants the objects outside the machines that a state may hold */
  constructor(constants: ReadonlySet<object>) {
    this.constants = constants;
  }

  /**
   * Returns `me` or its replacement.
   *
   * @param large remembers the large objects of this state from step to step
   */
  sort(me: Fields, large: object[]): Fields {
    if (this.isConstant(me)) return this.copier.copy(me) as Fields;
    if (this.replaced.length > 0) this.replaced = [];
    this.large = large;
    let previous = '';
    let isSorted = true;
    for (const field in me) {
      const part = me[field];
      this.room = MAX_SORTED_ENTRIES;
      this.sortPart(me, field, part);
      if (this.room < 0) this.noteLarge(part as object);
      if (isOutOfOrder(previous, field)) isSorted = false;
      previous = field;
    }
    return isSorted ? me : this.replace(me);
  }

  private sortPart(owner: Fields, place: string | number, part: unknown): void {
    if (!isObject(part)) checkPrimitive(part);
    else if (this.isConstant(part)) owner[place] = this.copier.copy(part);
    else if (Array.isArray(part)) this.sortItems(part);
    else if (!this.large.includes(part) && !this.sortEntries(part)) owner[place] = this.replace(part);
  }

  private sortItems(items: unknown[]): void {
    if (items.length > MAX_ENTRIES) leaveFastPath();
    if (items.length > MAX_SORTED_ENTRIES || this.large.includes(items)) return;
    this.room -= items.length;
    for (let i = 0; i < items.length && this.room >= 0; i++) {
      const item = items[i];
      if (isObject(item)) this.sortPart(items as unknown as Fields, i, item);
    }
  }

  /** Sorts the parts of an object. Returns false if its own keys need sorting. */
  private sortEntries(object: Fields): boolean {
    let previous = '';
    let isSorted = true;
    for (const key in object) {
      if (--this.room < 0) return true;
      const part = object[key];
      if (isObject(part)) this.sortPart(object, key, part);
      if (previous !== '' && isOutOfOrder(previous, key)) isSorted = false;
      previous = key;
    }
    return isSorted;
  }

  private isConstant(object: object): boolean {
    return this.constants.size > 0 && this.constants.has(object);
  }

  private noteLarge(object: object): void {
    // A handler may replace a large object at every step.
    if (this.large.push(object) > MAX_SORTED_ENTRIES) this.large.shift();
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
