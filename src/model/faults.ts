import {
  checkArray,
  checkInteger,
  checkNumber,
  checkOptionNames,
  checkProbability,
  checkRecord,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { checkNamesWithExamples, checkWithExamples } from './fault-examples.js';
import { type AnyRole, checkRole } from './role.js';

/**
 * A crash of one node, either `at` a time in ms or `afterEvents` events. The node's start counts as its first event.
 * Messages to itself belong to the preceding step and do not count. With `at: 0` and `recoverAfter`, a node starts late, and
 * is drawn as starting.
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

export type Faults = Required<FaultOptions>;

/** Validates fault options and applies the defaults. */
export function createFaults(options: FaultOptions, nodes: number): Faults {
  checkNamesWithExamples('`faults`', options, ['crash', 'byzantine'], ['crash', 'traitor']);
  const { crash = [], byzantine = {} } = options;
  const crashes = checkWithExamples(['crash'], () =>
    Array.from(checkArray('crash', crash), (one) => checkCrash(one, nodes)),
  );
  const crashing = new Set<number>();
  for (const { node } of crashes) {
    if (crashing.has(node))
      throw new ArgumentError(
        `Node ${node} has two entries in \`faults.crash\`. Give at most one per node, or use fuzz() for repeated random restarts.`,
      );
    crashing.add(node);
  }
  checkWithExamples(['traitor'], () => checkTraitors(byzantine, nodes));
  return Object.freeze({ crash: Object.freeze(crashes), byzantine: Object.freeze({ ...byzantine }) });
}

function checkTraitors(given: unknown, nodes: number): void {
  const byzantine = checkRecord('byzantine', given, 'an object that maps node ids to roles');
  for (const [key, strategy] of Object.entries(byzantine)) {
    // A key such as '01' would never match a node id.
    if (String(Number(key)) !== key) {
      throw new ArgumentError(`The keys of \`byzantine\` must be node ids such as 1, but one is '${key}'.`);
    }
    checkInteger('The id of a Byzantine node', Number(key), 0, nodes - 1);
    checkRole(`The strategy of Byzantine node ${key}`, strategy);
  }
}

/** Validates a crash. The result omits undefined keys, because engines test which keys are present. */
function checkCrash(given: unknown, nodes: number): Crash {
  const crash = checkOptionNames('A crash', given, ['node', 'at', 'afterEvents', 'recoverAfter', 'chance']);
  const { at, afterEvents, recoverAfter, chance } = crash;
  const node = checkInteger('node of a crash', crash.node, 0, nodes - 1);
  if ((at === undefined) === (afterEvents === undefined)) {
    throw new ArgumentError(
      `The crash of node ${node} needs exactly one of \`at\` (a time in ms) and \`afterEvents\`.`,
    );
  }
  return Object.freeze({
    node,
    ...(at !== undefined
      ? { at: checkNumber('at of a crash', at, 0) }
      : { afterEvents: checkInteger('afterEvents of a crash', afterEvents, 0) }),
    ...(recoverAfter !== undefined && {
      recoverAfter: checkNumber('recoverAfter of a crash', recoverAfter, 0),
    }),
    ...(chance !== undefined && { chance: checkProbability('chance of a crash', chance) }),
  });
}
