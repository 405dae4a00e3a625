import { type Action, setTimer } from '../model/actions.js';
import type { Self } from '../model/role.js';
import { checkArray, checkInteger, checkNumber, checkOptionNames } from '../util/argument-checks.js';

/** Who begins something of its own accord, and when: `at` so many ms after its node has started. */
export interface Initiator {
  readonly node: number;
  readonly at: number;
}

/**
 * The initiators given, checked.
 *
 * @param what the function that was given them
 * @param nodes how many nodes there are, where that is known
 * @throws ArgumentError for what is no list of them
 */
export function checkInitiators(what: string, initiators: unknown, nodes?: number): readonly Initiator[] {
  return checkArray(`initiators of ${what}`, initiators).map((given) => {
    checkOptionNames(`An initiator of ${what}`, given, ['node', 'at']);
    const { node, at } = given as { readonly node?: unknown; readonly at?: unknown };
    return {
      node: checkInteger('node of an initiator', node, 0, nodes === undefined ? undefined : nodes - 1),
      at: checkNumber('at of an initiator', at, 0),
    };
  });
}

/** How the timer is called on which the first, second, … initiator begins. */
export const initiatorTimerName = (name: string, number: number): string => `${name} ${number}`;

/**
 * The timers on which initiators begin: what a node sets at its start, and a handler for each.
 *
 * @param name what they begin, such as `snapshot`
 * @param begin the handler, by the initiator's number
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
