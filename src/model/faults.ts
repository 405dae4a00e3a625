import {
  checkArray,
  checkInteger,
  checkNumber,
  checkOptionNames,
  checkProbability,
  formatValue,
} from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { type AnyRole, checkRole } from './role.js';

/**
 * A node stops: at a time, or after it has seen so many events. Its start is the first. A message to itself
 * belongs to the step before it and is not counted.
 */
export type Crash = {
  readonly node: number;
  /** How many ms after the crash the node comes back, by its role's `recover`. Default: never. */
  readonly recoverAfter?: number;
  /**
   * The probability that this crash happens at all, from 0 to 1: drawn independently for each run and each crash. Default: 1.
   */
  readonly chance?: number;
} & ({ readonly at: number } | { readonly afterEvents: number });

export interface FaultOptions {
  /** At most one for each node. */
  readonly crash?: readonly Crash[];
  /** The strategy that stands in for a node: a role like any other, that may send anything to anyone. */
  readonly byzantine?: { readonly [node: number]: AnyRole };
}

export interface Faults {
  readonly crash: readonly Crash[];
  readonly byzantine: { readonly [node: number]: AnyRole };
}

/**
 * Fills in the defaults and refuses what is not possible.
 *
 * @throws ArgumentError naming the fault and what is allowed
 */
export function createFaults(options: FaultOptions, nodes: number): Faults {
  checkOptionNames('faults', options, ['crash', 'byzantine']);
  const { crash = [], byzantine = {} } = options;
  const crashes = Array.from(checkArray('crash', crash), (one) => checkedCrash(one, nodes));
  const crashing = new Set<number>();
  for (const { node } of crashes) {
    if (crashing.has(node)) throw new ArgumentError(`Node ${node} has two crashes; it can have one.`);
    crashing.add(node);
  }
  if (typeof byzantine !== 'object' || byzantine === null || Array.isArray(byzantine)) {
    throw new ArgumentError(
      `byzantine must give a strategy by node, such as { 2: liar }, but is ${formatValue(byzantine)}.`,
    );
  }
  for (const [key, strategy] of Object.entries(byzantine)) {
    // The strategy of '01' would never be found: nodes have names such as '1'.
    if (String(Number(key)) !== key) {
      throw new ArgumentError(`byzantine goes by numbers of nodes, such as 1, but names '${key}'.`);
    }
    checkInteger('A Byzantine node', Number(key), 0, nodes - 1);
    checkRole(`The strategy of Byzantine node ${key}`, strategy);
  }
  return Object.freeze({ crash: Object.freeze(crashes), byzantine: Object.freeze({ ...byzantine }) });
}

/** A checked crash. It has no keys without a value, since engines ask which keys there are. */
function checkedCrash(given: unknown, nodes: number): Crash {
  checkOptionNames('A crash', given, ['node', 'at', 'afterEvents', 'recoverAfter', 'chance']);
  const one = given as {
    readonly [key in 'node' | 'at' | 'afterEvents' | 'recoverAfter' | 'chance']?: unknown;
  };
  const node = checkInteger('node of a crash', one.node, 0, nodes - 1);
  if ((one.at === undefined) === (one.afterEvents === undefined)) {
    throw new ArgumentError(`The crash of node ${node} needs either at (ms) or afterEvents.`);
  }
  const when =
    one.at !== undefined
      ? { at: checkNumber('at of a crash', one.at, 0) }
      : { afterEvents: checkInteger('afterEvents of a crash', one.afterEvents, 0) };
  const back =
    one.recoverAfter === undefined
      ? {}
      : { recoverAfter: checkNumber('recoverAfter of a crash', one.recoverAfter, 0) };
  const random =
    one.chance === undefined ? {} : { chance: checkProbability('chance of a crash', one.chance) };
  return Object.freeze({ node, ...when, ...back, ...random });
}
