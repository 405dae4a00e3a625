import fc from 'fast-check';
import type { TimedCall } from '../../../src/engines/linearizability/history.js';
import type { SequentialObject } from '../../../src/model/sequential-object.js';
import type { Value } from '../../../src/model/values/value.js';

/* Scripted and random histories of a register and a queue, and a brute-force definition of linearizability. */

export type Use = { readonly write: number } | 'read';

export const register: SequentialObject<number, Use> = {
  name: 'register',
  first: 0,
  apply: (value, use) => (use === 'read' ? [value, value] : [use.write, 'ok']),
};

export const queue: SequentialObject<readonly Value[], { readonly enqueue: Value } | 'dequeue'> = {
  name: 'queue',
  first: [],
  apply: (items, use) =>
    use === 'dequeue' ? [items.slice(1), items[0] ?? 'empty'] : [[...items, use.enqueue], 'ok'],
};

/** Parses a history with one event per ms. `A E(x)` is a call, and `A ok` or `A x` answers A's open call. */
export function parseHistory(...events: readonly string[]): TimedCall[] {
  const history: { -readonly [key in keyof TimedCall]: TimedCall[key] }[] = [];
  for (const [time, event] of events.entries()) {
    const [, name = '', letter, operand, answer] = /^(\w) (?:([EDWR])\((\w?)\)|(\w+))$/.exec(event) ?? [];
    const node = 'ABCD'.indexOf(name);
    if (letter === undefined) {
      const open = history.find((call) => call.node === node && call.answered === null);
      Object.assign(open as object, {
        answer: /\d/.test(answer as string) ? Number(answer) : answer,
        answered: time,
      });
    } else {
      const uses = { E: { enqueue: operand }, D: 'dequeue', W: { write: Number(operand) }, R: 'read' };
      const operation = uses[letter as keyof typeof uses] as Value;
      history.push({ node, operation, answer: null, called: time, answered: null });
    }
  }
  return history;
}

/** All permutations of a list. */
export const orders = <One>(list: readonly One[]): One[][] =>
  list.length === 0
    ? [[]]
    : list.flatMap((one, i) => orders(list.filter((_, j) => j !== i)).map((rest) => [one, ...rest]));

/** All subsets of a list. */
export const choices = <One>([one, ...others]: readonly One[]): One[][] =>
  one === undefined ? [[]] : choices(others).flatMap((some) => [some, [one, ...some]]);

/** Whether an order produces every answer and respects the real-time order of the calls. */
export function isValidOrder(
  order: readonly TimedCall<never>[],
  object: SequentialObject<never, never>,
  history: readonly TimedCall<never>[],
) {
  const isListedFirst = (a: TimedCall<never>, b: TimedCall<never>) => history.indexOf(a) < history.indexOf(b);
  const isBefore = (a: TimedCall<never>, b: TimedCall<never>) =>
    a.answered !== null &&
    (a.answered < b.called ||
      (a.answered === b.called && a.node === b.node && (b.answered !== a.called || isListedFirst(a, b))));
  if (order.some((b, i) => order.slice(i + 1).some((a) => isBefore(a, b)))) return false;
  let state: unknown = object.first;
  return order.every(({ operation, answer, answered }) => {
    const [next, result] = object.apply(state as never, operation);
    state = next;
    return answered === null || answer === result;
  });
}

const times = { node: fc.nat(2), called: fc.nat(5), took: fc.option(fc.nat(4), { freq: 3 }) };
const historiesOf = (uses: fc.Arbitrary<{ operation: unknown; answer: Value }>) =>
  fc.array(fc.record({ ...times, use: uses }), { maxLength: 6 }).map((calls) =>
    calls.map(({ node, called, took, use: { operation, answer } }) => ({
      node,
      operation,
      called,
      answer: took === null ? null : answer,
      answered: took === null ? null : called + took,
    })),
  );
export const registers = historiesOf(
  fc.oneof(
    fc.nat(2).map((write) => ({ operation: { write }, answer: 'ok' })),
    fc.nat(2).map((value) => ({ operation: 'read', answer: value })),
  ),
);
export const queues = historiesOf(
  fc.oneof(
    fc.constantFrom('x', 'y').map((enqueue) => ({ operation: { enqueue }, answer: 'ok' })),
    fc.constantFrom('x', 'y', 'empty').map((item) => ({ operation: 'dequeue', answer: item })),
  ),
);

/** Whether some order of all answered calls, and any subset of the others, is valid. */
export function hasOrder(
  history: readonly TimedCall<never>[],
  object: SequentialObject<never, never>,
): boolean {
  const answered = history.filter((call) => call.answered !== null);
  const pending = history.filter((call) => call.answered === null);
  return choices(pending).some((some) =>
    orders([...answered, ...some]).some((one) => isValidOrder(one, object, history)),
  );
}
