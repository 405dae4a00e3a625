/* Makes an error about a crash, a partition or a traitor show how to write one, because their shapes are hard to guess. */
import { checkOptionNames, isRecord } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';

/** `names` matches the option, and what users call it. */
const FAULTS = {
  crash: {
    names: /crash/i,
    example: 'To crash a node, write faults: { crash: [{ node: 1, at: 0 }] }.',
  },
  partition: {
    names: /partition/i,
    example:
      'To partition the network, write network: { partitions: [{ from: 0, until: 5, groups: [[0], [1]] }] }.',
  },
  traitor: {
    names: /byzantine|traitor|liar/i,
    example: 'To make a node a traitor, give it a role, as in faults: { byzantine: { 1: ownBit } }.',
  },
};

type Fault = keyof typeof FAULTS;

/** Runs a check, and adds the examples of these faults to its error. */
export function checkWithExamples<Result>(faults: readonly Fault[], check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    if (!(error instanceof ArgumentError) || faults.length === 0) throw error;
    throw new ArgumentError([error.message, ...faults.map((fault) => FAULTS[fault].example)].join(' '));
  }
}

/**
 * Checks the names of some options of a system. If the unknown one names a fault, the error shows where that belongs.
 *
 * @param otherwise the faults to show for any other mistake
 */
export function checkNamesWithExamples(
  what: string,
  options: unknown,
  allowed: readonly string[],
  otherwise: readonly Fault[] = [],
): void {
  const unknown = Object.keys(isRecord(options) ? options : {}).find((name) => !allowed.includes(name));
  const named = (Object.keys(FAULTS) as Fault[]).filter((fault) => unknown?.match(FAULTS[fault].names));
  checkWithExamples(named.length > 0 ? named : otherwise, () => checkOptionNames(what, options, allowed));
}
