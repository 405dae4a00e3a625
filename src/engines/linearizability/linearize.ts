import type { SequentialObject } from '../../model/sequential-object.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { sortHistory, type TimedCall } from './history.js';
import { MemoizedObject } from './memoized-object.js';

export interface LinearizeOptions {
  /** How many operations to try on the object, in whatever order, before giving up. Default 200,000: some seconds at most. */
  readonly mostSteps?: number;
}

/**
 * Looks for an order of a history's operations in which a single machine would have given the same answers, each
 * operation at some moment between its call and its answer. Where there is one, nobody can tell the object from one on
 * a single machine: it is linearizable.
 *
 * An operation comes before another one if it was answered earlier than the other was called. An answer and a call in the
 * very same ms overlap, but for a node that asks for the next thing when it has the answer to the last. An operation
 * without an answer may have taken effect at any time after its call, or not at all: it is in the order only where
 * somebody's answer needs it.
 *
 * Source: M. Herlihy and J. Wing, "Linearizability: a correctness condition for concurrent objects", ACM TOPLAS 12
 * (1990), for what it is; J. Wing and C. Gong, "Testing and verifying concurrent objects", Journal of Parallel and
 * Distributed Computing 17 (1993), for the search; G. Lowe, "Testing for linearizability", Concurrency and Computation 29
 * (2017), for remembering where it has been.
 *
 * @param history operations in any order, such as `historyOf` gives; a node may have several under way
 * @param object what a single machine would do
 * @returns the history's own entries in such an order, or null where there is none
 * @throws ArgumentError for what is no history or no object, and where the search takes more than `mostSteps`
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
 * linearize([write, early, late], register)                      // null: 5 was there already
 */
export function linearize<Timed extends TimedCall<unknown>>(
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: a history out of a run knows its operations as plain data only
  object: SequentialObject<any, any>,
  options: LinearizeOptions = {},
): Timed[] | null {
  return findLinearization('linearize', history, object, options);
}

/** The same, for another function to call: errors name it as `what`. */
export function findLinearization<Timed extends TimedCall<unknown>>(
  what: string,
  history: readonly Timed[],
  // biome-ignore lint/suspicious/noExplicitAny: as above
  object: SequentialObject<any, any>,
  options: LinearizeOptions,
): Timed[] | null {
  // Those with an answer have the numbers below `answered`, in the order of their calls; the rest follow.
  const { calls, answered } = sortHistory(what, history);
  checkOptionNames(what, options, ['mostSteps']);
  const mostSteps = checkInteger(`mostSteps of ${what}`, options.mostSteps ?? 200_000, 1);
  const machine = new MemoizedObject(object, calls);

  // Depth first, but with an operation that has no answer only when all goes wrong without it. So an order holds none that
  // could be left out. Beginnings with the same answered operations that leave the object in the same state go on alike, but
  // for those without an answer: one that has used none but what another has used can do all that the other can.
  let open: Beginning[] = [{ state: machine.first, until: 0, beyond: [], pending: [], last: null }];
  let later: Beginning[] = [];
  const seen = new Map<string, (readonly number[])[]>();
  let steps = 0;
  for (;;) {
    if (open.length === 0) [open, later] = [later.reverse(), open];
    const beginning = open.pop();
    if (beginning === undefined) return null;
    const { state, until, beyond, pending } = beginning;
    if (until === answered) return operationsOf(beginning).map((one) => calls[one] as Timed);
    const key = `${state} ${until} ${beyond.join()}`;
    const used = seen.get(key) ?? [];
    if (used.some((others) => others.every((one) => pending.includes(one)))) continue;
    seen.set(key, [...used, pending]);
    const { last } = beginning;
    const withoutLast = (operation: number) =>
      last !== null && last.operation >= answered ? machine.after(last.before.state, operation) : null;
    // What is put there last is gone on with first: of several, the one called first.
    for (const operation of mayBeNext(calls, answered, beginning, machine).reverse()) {
      steps += 1;
      if (steps > mostSteps) throw tooLong(what, calls.length, mostSteps);
      const next = machine.after(state, operation);
      if (next === null) continue;
      if (operation < answered) open.push(extended(beginning, operation, next, answered));
      // Without an answer, and without an effect: nobody needs it. Nor the last one, where nothing of it is left now.
      else if (next !== state && next !== withoutLast(operation)) {
        later.push({
          ...beginning,
          state: next,
          pending: [...pending, operation],
          last: { operation, before: beginning },
        });
      }
    }
  }
}

const tooLong = (what: string, calls: number, mostSteps: number) =>
  new ArgumentError(
    `${what} has tried ${mostSteps} steps and knows no answer: of the ${calls} operations, too many overlap. Give it a shorter history, or more mostSteps.`,
  );

/** The operations with which an order begins, by their numbers in what `checkedHistory` gives. */
interface Beginning {
  /** The object's state after them. */
  readonly state: number;
  /** All answered operations below this number are among them, … */
  readonly until: number;
  /** … and these, in order. */
  readonly beyond: readonly number[];
  /** Those among them without an answer. */
  readonly pending: readonly number[];
  /** The last one, and what was before it. */
  readonly last: { readonly operation: number; readonly before: Beginning } | null;
}

function extended(before: Beginning, operation: number, state: number, answered: number): Beginning {
  const beyond = [...before.beyond, operation].sort((a, b) => a - b);
  let { until } = before;
  while (until < answered && beyond[0] === until) {
    beyond.shift();
    until += 1;
  }
  return { state, until, beyond, pending: before.pending, last: { operation, before } };
}

function operationsOf(beginning: Beginning): number[] {
  const operations: number[] = [];
  for (let { last } = beginning; last !== null; { last } = last.before) operations.push(last.operation);
  return operations.reverse();
}

/**
 * Which operations may come next: those that nothing comes before but what is among the beginning's already.
 *
 * @param answered how many of the operations have an answer; those come first
 */
function mayBeNext(
  calls: readonly TimedCall<unknown>[],
  answered: number,
  { until, beyond, pending }: Beginning,
  machine: MemoizedObject,
): number[] {
  const next: number[] = [];
  // Of those that are not among them, the first that was over. What was called later comes after it.
  let over = Infinity;
  for (let i = until; i < answered; i++) {
    const call = calls[i] as TimedCall<unknown>;
    if (call.called > over) break;
    if (beyond.includes(i)) continue;
    if (!next.some((other) => isNext(calls[other] as TimedCall<unknown>, call))) next.push(i);
    over = Math.min(over, call.answered as number);
  }
  const others = [...next];
  const asked = new Set<number>();
  for (let i = answered; i < calls.length; i++) {
    const call = calls[i] as TimedCall<unknown>;
    if (call.called > over) break;
    // Of several that ask for the same, the one called first will do.
    const kind = machine.kindOf(i);
    if (asked.has(kind) || pending.includes(i)) continue;
    if (others.some((other) => isNext(calls[other] as TimedCall<unknown>, call))) continue;
    asked.add(kind);
    next.push(i);
  }
  return next;
}

/** Whether a node asked for the second in the very ms in which it had the answer to the first. */
const isNext = (first: TimedCall<unknown>, second: TimedCall<unknown>): boolean =>
  first.node === second.node && first.answered === second.called && first.called < second.called;
