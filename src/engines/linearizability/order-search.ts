/*
 * The core of the linearizability checker: searches for a valid order of the calls of one object or one key, for
 * `linearize.ts` and `interleave-keys.ts`. It extends a *prefix* of the order by one operation at a time. That must be
 * one whose predecessors in time are all in the prefix, and to which the object gives the recorded answer.
 *
 * The search is depth first. It defers *pending* operations, which have no answer, until all else fails, so the order
 * contains no unnecessary ones. Among prefixes with the same answered operations and the same state, one that uses a
 * subset of another's pending operations dominates it. For example, if a history begins with overlapping writes of 1, 2
 * and 3, the prefixes 1, 2, 3 and 2, 1, 3 both leave a register at 3, so only one is continued.
 *
 * A read can be taken as soon as its answer fits, without trying other orders. The object does not say which operations
 * are reads, so the search assumes it of those that it has never seen change a state, and checks that before it
 * concludes that there is no order.
 */
import { precedesInTie, type TimedCall } from './history.js';
import type { MemoizedObject } from './memoized-object.js';
import type { SearchBudget } from './search-budget.js';

type AnyCall = TimedCall<unknown>;

/** Requires that `second` comes after the answered call `first`, if it takes effect at all. */
export interface Constraint {
  readonly first: AnyCall;
  readonly second: AnyCall;
}

/** After this many searches with a wrong assumption about reads, the next one assumes nothing. */
const MAX_ATTEMPTS = 3;

/** The approximate size of a prefix, and of its entry in the table of those seen, besides their lists and keys. */
const PREFIX_BYTES = 320;
const SEEN_BYTES = 320;

const estimateBytes = ({ beyond, pending }: Prefix): number =>
  PREFIX_BYTES + 12 * (beyond.length + pending.length);

export class OrderSearch {
  /** Answered operations have the indices below `answered`, in call order. Pending ones follow. */
  private readonly calls: readonly AnyCall[];
  private readonly answered: number;
  private readonly machine: MemoizedObject;
  private readonly budget: SearchBudget;
  /** The memory that the current attempt holds. */
  private bytes = 0;

  /** @param calls sorted by `sortHistory`, as the machine has them */
  constructor(calls: readonly AnyCall[], machine: MemoizedObject, budget: SearchBudget) {
    this.calls = calls;
    this.answered = calls.filter(({ answered }) => answered !== null).length;
    this.machine = machine;
    this.budget = budget;
  }

  /** Returns the calls in a valid order, or null if there is none. */
  findOrder(constraints: readonly Constraint[]): AnyCall[] | null {
    for (let attempt = 0; ; attempt++) {
      const assumed: Assumptions = { reads: new Set(), results: this.calls.map(() => new Set()) };
      const order = this.search(constraints, attempt < MAX_ATTEMPTS ? assumed : null);
      this.hold(-this.bytes);
      // A wrong assumption can hide an order, or make a pending operation seem necessary.
      const isCertain = order?.every((operation) => operation < this.answered) || this.confirm(assumed);
      if (isCertain) return order?.map((operation) => this.calls[operation] as AnyCall) ?? null;
    }
  }

  private hold(bytes: number): void {
    this.bytes += bytes;
    this.budget.countBytes(bytes);
  }

  /** Tests that no assumed read could have changed a state that an overlapping operation produced. */
  private confirm({ reads, results }: Assumptions): boolean {
    const { calls, machine } = this;
    const writes = [...calls.keys()].filter((operation) => results[operation]?.size);
    for (const read of reads) {
      const { called, answered } = calls[read] as AnyCall;
      for (const write of writes) {
        const other = calls[write] as AnyCall;
        if (other.called > (answered as number) || (other.answered ?? Infinity) < called) continue;
        for (const state of results[write] as Set<number>) machine.after(state, read);
      }
    }
    return ![...reads].some((read) => machine.isKnownWrite(read));
  }

  private search(constraints: readonly Constraint[], assumed: Assumptions | null): number[] | null {
    const { answered, machine } = this;
    let open: Prefix[] = [{ state: machine.first, until: 0, beyond: [], pending: [], last: null }];
    let deferred: Prefix[] = [];
    const seen = new Map<string, (readonly number[])[]>();
    const add = (stack: Prefix[], prefix: Prefix): void => {
      this.hold(estimateBytes(prefix));
      stack.push(prefix);
    };
    for (;;) {
      if (open.length === 0) [open, deferred] = [deferred.reverse(), open];
      const prefix = open.pop();
      if (prefix === undefined) return null;
      const { state, until, beyond, pending, last } = prefix;
      if (until === answered) return listOperations(prefix);
      const key = `${state} ${until} ${beyond.join()}`;
      const used = seen.get(key) ?? [];
      if (used.some((others) => others.every((one) => pending.includes(one)))) {
        this.hold(-estimateBytes(prefix));
        continue;
      }
      this.hold(SEEN_BYTES + key.length);
      seen.set(key, [...used, pending]);
      const candidates = this.listCandidates(prefix, constraints);
      const isRead = (operation: number) =>
        operation < answered && !machine.isKnownWrite(operation) && machine.after(state, operation) === state;
      const read = assumed ? candidates.find(isRead) : undefined;
      if (read !== undefined) {
        assumed?.reads.add(read);
        add(open, extendPrefix(prefix, read, state, answered));
        continue;
      }
      const withoutLast = (operation: number) =>
        last !== null && last.operation >= answered ? machine.after(last.before.state, operation) : null;
      // Reversed, so that the earliest call is popped first.
      for (const operation of candidates.reverse()) {
        const next = machine.after(state, operation);
        if (next === null) continue;
        if (next !== state) assumed?.results[operation]?.add(next);
        if (operation < answered) add(open, extendPrefix(prefix, operation, next, answered));
        // Skip a pending operation that has no effect, or that overwrites the pending one before it.
        else if (next !== state && next !== withoutLast(operation)) {
          add(deferred, {
            ...prefix,
            state: next,
            pending: [...pending, operation],
            last: { operation, before: prefix },
          });
        }
      }
    }
  }

  /** Lists the operations whose predecessors are all in the prefix. */
  private listCandidates({ until, beyond, pending }: Prefix, constraints: readonly Constraint[]): number[] {
    const { calls, answered, machine } = this;
    /** The answered operations outside the prefix that were called no later than the earliest of their answers. */
    const waiting: AnyCall[] = [];
    const next: number[] = [];
    let firstAnswer = Infinity;
    const isFree = (call: AnyCall): boolean => !waiting.some((other) => precedesInTie(other, call));
    const isAllowed = (operation: number): boolean =>
      constraints.every(({ first, second }) => {
        if (second !== calls[operation]) return true;
        const index = calls.indexOf(first);
        return index < until || beyond.includes(index);
      });
    for (let i = until; i < answered; i++) {
      const call = calls[i] as AnyCall;
      if (call.called > firstAnswer) break;
      if (beyond.includes(i)) continue;
      if (isFree(call) && isAllowed(i)) next.push(i);
      waiting.push(call);
      firstAnswer = Math.min(firstAnswer, call.answered as number);
    }
    const asked = new Set<number>();
    for (let i = answered; i < calls.length; i++) {
      const call = calls[i] as AnyCall;
      if (call.called > firstAnswer) break;
      // Of several identical pending operations, the earliest is enough.
      const kind = machine.kindOf(i);
      if (asked.has(kind) || pending.includes(i) || !isFree(call) || !isAllowed(i)) continue;
      asked.add(kind);
      next.push(i);
    }
    return next;
  }
}

/** The operations that a search took for reads, and for each operation the changed states that it produced. */
interface Assumptions {
  readonly reads: Set<number>;
  readonly results: readonly Set<number>[];
}

/** A prefix of a linearization. Operations are indices into the result of `sortHistory`. */
interface Prefix {
  /** The object's state after them. */
  readonly state: number;
  /** The prefix contains every answered operation below this index. */
  readonly until: number;
  /** Its other answered operations, in ascending order. */
  readonly beyond: readonly number[];
  /** Its pending operations. */
  readonly pending: readonly number[];
  /** Its last operation, and the prefix before that. */
  readonly last: { readonly operation: number; readonly before: Prefix } | null;
}

function extendPrefix(before: Prefix, operation: number, state: number, answered: number): Prefix {
  const beyond = [...before.beyond, operation].sort((a, b) => a - b);
  let { until } = before;
  while (until < answered && beyond[0] === until) {
    beyond.shift();
    until += 1;
  }
  return { state, until, beyond, pending: before.pending, last: { operation, before } };
}

function listOperations(prefix: Prefix): number[] {
  const operations: number[] = [];
  for (let { last } = prefix; last !== null; { last } = last.before) operations.push(last.operation);
  return operations.reverse();
}
