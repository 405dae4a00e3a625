/*
 * A *history* lists the operations that clients have called, with their answers and the times of both. It is the input
 * of the linearizability checker (`linearize.ts`). This file extracts one from a run, and validates and sorts one
 * before each search.
 */
import { type Call, isAnswered } from '../../model/sequential-object.js';
import type { AnyState } from '../../model/system.js';
import { checkPlainValue, type Value } from '../../model/values/value.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  checkNumber,
  checkOptionNames,
  formatValue,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listStartedClients } from '../results/client-state.js';
import { type Run, requireRun, type Writable } from '../results/run-record.js';

/** An operation in a history: the calling node, the request, the answer, and their times. */
export interface TimedCall<Operation = Value> extends Omit<Call<Operation>, 'done'> {
  readonly node: number;
  /** The time of the call, in ms. */
  readonly called: number;
  /** The time of the answer, in ms. Null if the operation is pending, so it may or may not have taken effect. */
  readonly answered: number | null;
}

/**
 * Extracts the history of a run: all operations that its nodes called, in call order.
 *
 * @param run a run whose nodes record their calls in their states
 * @param callsOf returns the calls in a node's state. The list must be append-only, and an answer must not change once
 *   set. Byzantine nodes are skipped, as are the servers of an `observed` system.
 * @throws ArgumentError if `run` is not a run, or `callsOf` does not return such a list
 * @example
 * type Client = { calls: readonly Call[] };
 * const client = role<Client, { type: 'Read' } | { type: 'Value'; value: number }>({
 *   start: ({ id }) => (id === 0 ? { calls: [] } : [{ calls: [{ operation: 'read', answer: null }] }, send(0, { type: 'Read' })]),
 *   on: {
 *     Read: (me, _, from) => [me, send(from, { type: 'Value', value: 7 })],
 *     Value: (me, { value }) => ({ calls: [{ operation: 'read', answer: value }] }),
 *   },
 * });
 * const two = run(system({ nodes: 2, role: client }));
 * historyOf(two, ({ calls }: Client) => calls)   // [{ node: 1, operation: 'read', answer: 7, called: 0, answered: 2 }]
 */
export function historyOf<State = AnyState, Operation = Value>(
  run: Run,
  callsOf: (state: State) => readonly Call<Operation>[],
): TimedCall<Operation>[] {
  const { events, byzantine, end } = requireRun('historyOf', run);
  checkFunction('callsOf of historyOf', callsOf, "from a node's state to its calls");
  const history: Writable<TimedCall<Operation>>[] = [];
  const known = new Map<number, Writable<TimedCall<Operation>>[]>();
  const isObserved = end.nodes.some(({ state }) => listStartedClients(state) !== null);
  const callers = events.flatMap(({ node, time, after }) => {
    if (after === null || byzantine.includes(node)) return [];
    const states = isObserved ? (listStartedClients(after) ?? []) : [[node, after] as const];
    return states.map(([caller, state]) => ({ node: caller, time, state }));
  });
  for (const { node, time, state } of callers) {
    const own = known.get(node) ?? [];
    known.set(node, own);
    const calls = callsOf(state as State);
    if (!Array.isArray(calls)) {
      throw new ArgumentError(
        `\`callsOf\` of historyOf must return an array of calls, empty for a node that makes none, but returned ${formatValue(calls)} for node ${node}.`,
      );
    }
    if (calls.length < own.length) {
      throw new ArgumentError(
        `Node ${node} has made ${own.length} calls, but at ${time} ms its state lists only ${calls.length}. Keep every call in the state, even across a crash.`,
      );
    }
    for (const [i, given] of (calls as readonly Call<Operation>[]).entries()) {
      const { operation, answer, done } = given;
      const call = own[i] ?? { node, operation, answer: null, called: time, answered: null };
      if (own[i] === undefined) {
        own.push(call);
        history.push(call);
        if (done === undefined) markWithoutDone(call);
      }
      if (call.answered === null && isAnswered(given)) {
        call.answer = answer;
        call.answered = time;
      }
    }
  }
  return history;
}

/**
 * Validates a history, and sorts it by call time with the answered operations first. Among calls in the same ms, those that
 * take no time come first, so an operation is always listed after its predecessors.
 *
 * @param what names the calling function in errors
 */
export function sortHistory<Timed extends TimedCall<unknown>>(
  what: string,
  history: readonly Timed[],
): Timed[] {
  checkArray(`The history of ${what}`, history);
  for (const [i, call] of history.entries()) checkCall(`history[${i}]`, call);
  const takesTime = ({ called, answered }: Timed): number => Number(called !== answered);
  const byCall = [...history].sort((a, b) => a.called - b.called || takesTime(a) - takesTime(b));
  return [
    ...byCall.filter(({ answered }) => answered !== null),
    ...byCall.filter(({ answered }) => answered === null),
  ];
}

/** Whether a node called `second` in the ms in which `first` was answered. `first` must be listed first by `sortHistory`. */
export const precedesInTie = (first: TimedCall<unknown>, second: TimedCall<unknown>): boolean =>
  first.node === second.node && first.answered === second.called;

/** Marks a history entry that comes from a node's call without `done`, which cannot express an answer of null. */
export function markWithoutDone(call: TimedCall<unknown>): void {
  Object.defineProperty(call, 'withoutDone', { value: true });
}

/** Whether an entry that seems pending may instead have been answered with null. */
export const mayHideNull = (call: TimedCall<unknown>): boolean =>
  call.answered === null && 'withoutDone' in call;

function checkCall(what: string, given: unknown): void {
  checkOptionNames(what, given, ['node', 'operation', 'answer', 'called', 'answered']);
  const { node, operation, answer, called, answered } = given as {
    readonly [key in keyof TimedCall]: unknown;
  };
  checkInteger(`node of ${what}`, node, 0);
  checkPlainValue(`operation of ${what}`, operation);
  checkPlainValue(`answer of ${what}`, answer);
  checkNumber(`called of ${what}`, called, 0);
  if (answer !== null && answered === null) {
    throw new ArgumentError(
      `${what} has an answer, but no answer time. Set both \`answer\` and \`answered\`, or set both to null.`,
    );
  }
  if (answered === null) return;
  checkNumber(`answered of ${what}, which was called at ${called} ms,`, answered, called as number);
}
