import {
  checkArray,
  checkInteger,
  checkNumber,
  checkOptionNames,
  checkProbability,
  invalidArgument,
  isRecord,
} from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { type AnyRole, checkRole } from './role.js';

/**
 * A crash of one node, either `at` a time in ms or `afterEvents` events. The node's start counts as its first event.
 * Messages to itself belong to the preceding step and do not count.
 */
export type Crash = {
  readonly node: number;
  /** The time from the crash until the node restarts through its role's `recover`, in ms. Default: never. */
  readonly recoverAfter?: number;
  /** The probability that the crash happens, drawn independently for each run and each crash. Default: 1. */
  readonly chance?: number;
} & ({ readonly at: number } | { readonly afterEvents: number });

export interface FaultOptions {
  /** The crashes, at most one per node. */
  readonly crash?: readonly Crash[];
  /** Replacement roles by node id. A Byzantine strategy is an ordinary role that may send anything to anyone. */
  readonly byzantine?: { readonly [node: number]: AnyRole };
}

export interface Faults {
  readonly crash: readonly Crash[];
  readonly byzantine: { readonly [node: number]: AnyRole };
}

/**
 * Validates fault options and applies the defaults.
 *
 * @throws ArgumentError naming the invalid fault
 */
export function createFaults(options: FaultOptions, nodes: number): Faults {
  checkOptionNames('faults', options, ['crash', 'byzantine']);
  const { crash = [], byzantine = {} } = options;
  const crashes = Array.from(checkArray('crash', crash), (one) => checkCrash(one, nodes));
  const crashing = new Set<number>();
  for (const { node } of crashes) {
    if (crashing.has(node))
      throw new ArgumentError(`Node ${node} has two entries in \`faults.crash\`. Give at most one per node.`);
    crashing.add(node);
  }
  if (!isRecord(byzantine)) {
    throw invalidArgument(
      'byzantine',
      'an object that maps node ids to roles, such as { 2: liar }',
      byzantine,
    );
  }
  for (const [key, strategy] of Object.entries(byzantine)) {
    // A key such as '01' would never match a node id.
    if (String(Number(key)) !== key) {
      throw new ArgumentError(`The keys of \`byzantine\` must be node ids such as 1, but one is '${key}'.`);
    }
    checkInteger('The id of a Byzantine node', Number(key), 0, nodes - 1);
    checkRole(`The strategy of Byzantine node ${key}`, strategy);
  }
  return Object.freeze({ crash: Object.freeze(crashes), byzantine: Object.freeze({ ...byzantine }) });
}

/** Validates a crash. The result omits undefined keys, because engines test which keys are present. */
function checkCrash(given: unknown, nodes: number): Crash {
  checkOptionNames('A crash', given, ['node', 'at', 'afterEvents', 'recoverAfter', 'chance']);
  const one = given as {
    readonly [key in 'node' | 'at' | 'afterEvents' | 'recoverAfter' | 'chance']?: unknown;
  };
  const node = checkInteger('node of a crash', one.node, 0, nodes - 1);
  if ((one.at === undefined) === (one.afterEvents === undefined)) {
    throw new ArgumentError(
      `The crash of node ${node} needs exactly one of \`at\` (a time in ms) and \`afterEvents\`.`,
    );
  }
  const when =
    one.at !== undefined
      ? { at: checkNumber('at of a crash', one.at, 0) }
      : { afterEvents: checkInteger('afterEvents of a crash', one.afterEvents, 0) };
  const recovery =
    one.recoverAfter === undefined
      ? {}
      : { recoverAfter: checkNumber('recoverAfter of a crash', one.recoverAfter, 0) };
  const random =
    one.chance === undefined ? {} : { chance: checkProbability('chance of a crash', one.chance) };
  return Object.freeze({ node, ...when, ...recovery, ...random });
}
