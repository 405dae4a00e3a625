import { type Action, setTimer } from '../model/actions.js';
import type { Self } from '../model/role.js';
import {
  checkArray,
  checkInteger,
  checkNumber,
  checkOptionNames,
} from '../util/arguments/argument-checks.js';

/** A node that starts something spontaneously, `at` ms after its own start. */
export interface Initiator {
  readonly node: number;
  readonly at: number;
}

/** Validates the initiators passed to the function `what`. Their ids are checked against `nodes` if it is known. */
export function checkInitiators(what: string, initiators: unknown, nodes?: number): readonly Initiator[] {
  return checkArray(`initiators of ${what}`, initiators).map((given) => {
    const { node, at } = checkOptionNames(`An initiator of ${what}`, given, ['node', 'at']);
    return {
      node: checkInteger('node of an initiator', node, 0, nodes === undefined ? undefined : nodes - 1),
      at: checkNumber('at of an initiator', at, 0),
    };
  });
}

/** Returns the timer name of the initiator with a 1-based `number`. */
export const initiatorTimerName = (name: string, number: number): string => `${name} ${number}`;

/**
 * Creates one timer per initiator. `set` returns a node's start actions, and `timer` holds the handlers.
 *
 * @param name the prefix of the timer names, such as `snapshot`
 * @param begin creates the handler for an initiator's number
 */
export function createInitiatorTimers<Handler>(
  name: string,
  initiators: readonly Initiator[],
  begin: (number: number) => Handler,
): { readonly set: (self: Self) => Action<never>[]; readonly timer: { readonly [name: string]: Handler } } {
  const numbered = initiators.map((initiator, i) => ({ ...initiator, number: i + 1 }));
  return {
    set: ({ id }) =>
      numbered.flatMap(({ node, at, number }) =>
        node === id ? [setTimer(initiatorTimerName(name, number), at)] : [],
      ),
    timer: Object.fromEntries(
      numbered.map(({ number }) => [initiatorTimerName(name, number), begin(number)]),
    ),
  };
}
