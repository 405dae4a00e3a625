import type { SequentialObject } from '../../model/sequential-object.js';
import { ArgumentError } from '../../util/errors.js';
import { resolveLimitOptions } from '../limit-options.js';
import { sortHistory, type TimedCall } from './history.js';
import { MemoizedObject } from './memoized-object.js';

export interface LinearizeOptions {
  /** `steps` is the number of operations that the search may try before it gives up. Default: 200,000, a few seconds at most. */
  readonly limits?: { readonly steps?: number | undefined } | undefined;
  /** Equivalent to `limits.steps`. */
  readonly maxSteps?: number | undefined;
  /** @deprecated Use `limits.steps`. */
  readonly mostSteps?: number | undefined;
}

/**
 * Checks whether a history is linearizable. It searches for an order in which a single machine would have given the
 * same answers, with each operation taking effect between its call and its answer.
 *
 * One operation precedes another if it was answered before the other was called. An answer and a call in the same ms
 * overlap, unless the same node makes its next call on receiving the answer. A pending operation may take effect at any
 * time after its call, or never. It appears in the order only if another operation's answer requires it.
 *
 * Sources: M. Herlihy and J. Wing, "Linearizability: a correctness condition for concurrent objects", ACM TOPLAS 12
 * (1990), for the definition; J. Wing and C. Gong, "Testing and verifying concurrent objects", Journal of Parallel and
 * Distributed Computing 17 (1993), for the search; G. Lowe, "Testing for linearizability", Concurrency and Computation
 * 29 (2017), for memoization.
 *
 * @param history operations in any order, such as the result of `historyOf`. A node may have several in progress.
 * @param object the sequential specification
 * @returns the entries of `history` in a valid order, or null if there is none
 * @throws ArgumentError if the history or the object is malformed, or the search exceeds `limits.steps`
 * @example
 * const register: SequentialObject<number, number | 'read'> = {
 *   name: 'register',
 *   first: 0,
 *   apply: (value, operation) => (operation === 'read' ? [value, value] : [operation, 'written']),
 * };
 * const write = { node: 0, operation: 5, answer: 'written', called: 0, answered: 4 };
 * const early = { node: 1, operation: 'read' as const, answer: 5, called: 1, answered: 2 };
 * const late = { node: 1, operation: 'read' as const, answer: 0, called: 3, answered: 6 };
 * linearize([write, early], register)?.map(({ node }) => node)   // [0, 1]: the write took effect before 2 ms
 * linearize([write, early, late], register)                      // null: 5 had already been read
 */
export function linearize<Timed extends TimedCall<unknown>>(
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: the operations of a recorded history are untyped
  object: SequentialObject<any, any>,
  options: LinearizeOptions = {},
): Timed[] | null {
  return findLinearization('linearize', history, object, options);
}

/** Implements `linearize`. `what` names the calling function in errors. */
export function findLinearization<Timed extends TimedCall<unknown>>(
  what: string,
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: as above
  object: SequentialObject<any, any>,
  options: LinearizeOptions,
): Timed[] | null {
  // Answered operations have the indices below `answered`, in call order. Pending ones follow.
  const { calls, answered } = sortHistory(what, history);
  const { maxSteps = 200_000 } = resolveLimitOptions(what, options, [], ['steps']);
  const machine = new MemoizedObject(object, calls);

  // Depth-first search that defers pending operations until all else fails, so the order contains no unnecessary ones.
  // Among prefixes with the same answered operations and the same state, one that uses a subset of another's pending
  // operations dominates it.
  let open: Prefix[] = [{ state: machine.first, until: 0, beyond: [], pending: [], last: null }];
  let deferred: Prefix[] = [];
  const seen = new Map<string, (readonly number[])[]>();
  let steps = 0;
  for (;;) {
    if (open.length === 0) [open, deferred] = [deferred.reverse(), open];
    const prefix = open.pop();
    if (prefix === undefined) return null;
    const { state, until, beyond, pending } = prefix;
    if (until === answered) return listOperations(prefix).map((one) => calls[one] as Timed);
    const key = `${state} ${until} ${beyond.join()}`;
    const used = seen.get(key) ?? [];
    if (used.some((others) => others.every((one) => pending.includes(one)))) continue;
    seen.set(key, [...used, pending]);
    const { last } = prefix;
    const withoutLast = (operation: number) =>
      last !== null && last.operation >= answered ? machine.after(last.before.state, operation) : null;
    // Reversed, so that the earliest call is popped first.
    for (const operation of listCandidates(calls, answered, prefix, machine).reverse()) {
      steps += 1;
      if (steps > maxSteps) {
        throw new ArgumentError(
          `${what} gave up after ${maxSteps} steps, because too many of the ${calls.length} operations overlap. Use a shorter history, or raise limits.steps.`,
        );
      }
      const next = machine.after(state, operation);
      if (next === null) continue;
      if (operation < answered) open.push(extendPrefix(prefix, operation, next, answered));
      // Skip a pending operation that has no effect, or that overwrites the pending one before it.
      else if (next !== state && next !== withoutLast(operation)) {
        deferred.push({
          ...prefix,
          state: next,
          pending: [...pending, operation],
          last: { operation, before: prefix },
        });
      }
    }
  }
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

/**
 * Lists the operations whose predecessors are all in the prefix.
 *
 * @param answered the number of answered operations, which come first in `calls`
 */
function listCandidates(
  calls: readonly TimedCall<unknown>[],
  answered: number,
  { until, beyond, pending }: Prefix,
  machine: MemoizedObject,
): number[] {
  const next: number[] = [];
  // The earliest answer outside the prefix. Any operation called after it has to wait.
  let firstAnswer = Infinity;
  for (let i = until; i < answered; i++) {
    const call = calls[i] as TimedCall<unknown>;
    if (call.called > firstAnswer) break;
    if (beyond.includes(i)) continue;
    if (!next.some((other) => followsDirectly(calls[other] as TimedCall<unknown>, call))) next.push(i);
    firstAnswer = Math.min(firstAnswer, call.answered as number);
  }
  const others = [...next];
  const asked = new Set<number>();
  for (let i = answered; i < calls.length; i++) {
    const call = calls[i] as TimedCall<unknown>;
    if (call.called > firstAnswer) break;
    // Of several identical pending operations, the earliest is enough.
    const kind = machine.kindOf(i);
    if (asked.has(kind) || pending.includes(i)) continue;
    if (others.some((other) => followsDirectly(calls[other] as TimedCall<unknown>, call))) continue;
    asked.add(kind);
    next.push(i);
  }
  return next;
}

/** Whether a node called `second` in the same ms in which it received the answer to `first`. */
const followsDirectly = (first: TimedCall<unknown>, second: TimedCall<unknown>): boolean =>
  first.node === second.node && first.answered === second.called && first.called < second.called;
