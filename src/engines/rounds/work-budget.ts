/*
 * Limits the time and the memory of the exact search (`exact-search.ts`). Its parts pay for their work at the prices in
 * `COST`. When the budget is used up, `NoProof` ends the search without a verdict.
 */

import { isHeapNearlyFull } from '../../util/resources/heap.js';
import { NoProof, TOO_MANY_STATES } from '../question/round-model.js';

/** The cost of each kind of work, in units of one look-up. It reflects both the time and the memory that the work keeps. */
export const COST = { lookup: 1, world: 15, property: 20, call: 40, entry: 100, state: 500 };

/** The most items in one list or table, whatever the limit on work, because they are all in memory at once. */
const MAX_ITEMS = 250_000;

/** The search reports its progress after this much work. */
const WORK_PER_PAUSE = 200_000;

/** Leaves room for the work until the next pause. */
const MAX_HEAP_SHARE = 0.9;

/** Counts work instead of seconds, so that a verdict is the same on every machine. */
export class WorkBudget {
  private readonly limit: number;
  private spent = 0;
  private pausedAt = 0;

  constructor(limit: number) {
    this.limit = limit;
  }

  /** The share of the limit that is spent. */
  get progress(): number {
    return this.spent / this.limit;
  }

  /** @throws NoProof if the limit is exceeded */
  spend(work: number): void {
    this.spent += work;
    if (this.spent > this.limit) throw new NoProof(TOO_MANY_STATES);
  }

  /** @throws NoProof if so many items would take too much memory */
  checkSize(items: number): void {
    if (items > MAX_ITEMS) throw new NoProof(TOO_MANY_STATES);
  }

  /** @throws NoProof if the heap is nearly full, as a raised limit allows */
  shouldPause(): boolean {
    if (this.spent < this.pausedAt + WORK_PER_PAUSE) return false;
    this.pausedAt = this.spent;
    if (isHeapNearlyFull(MAX_HEAP_SHARE)) throw new NoProof(TOO_MANY_STATES);
    return true;
  }

  /** Pays for every way to take one item from each list, and returns their number. */
  payForCombinations(lists: readonly (readonly unknown[])[], costOfEach: number): number {
    const count = lists.reduce((product, { length }) => product * length, 1);
    this.checkSize(count);
    this.spend(count * costOfEach);
    return count;
  }

  /** Lists every way to take one item from each list. It pays first, so that a huge product is never built. */
  combine<Item>(lists: readonly (readonly Item[])[], costOfEach: number): Item[][] {
    const count = this.payForCombinations(lists, costOfEach);
    const combinations: Item[][] = [];
    for (let index = 0; index < count; index++) {
      const items = new Array<Item>(lists.length);
      // The index is a number whose digits choose the items. The last list changes fastest.
      for (let i = lists.length - 1, rest = index; i >= 0; i--) {
        const list = lists[i] as readonly Item[];
        items[i] = list[rest % list.length] as Item;
        rest = Math.floor(rest / list.length);
      }
      combinations.push(items);
    }
    return combinations;
  }
}
