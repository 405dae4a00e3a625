/*
 * Finds reasons to distrust a search of `fuzz` that has found no violation. For example, `consistency` passes trivially
 * if no node ever decides. `fuzz` calls `findCaveats` after the search. The exact search and the searches in
 * `worst-case/` reuse parts of this file.
 */

import { formatList } from '../../../util/text/format-text.js';
import type { PurityMonitor } from '../../explore/diagnostics/purity-monitor.js';
import { isAgreement, obedience, type Property, unanimity, validity } from '../../properties/properties.js';
import type { Problem } from '../../question/problem.js';
import type { FuzzSearch, Stop } from '../search.js';
import { dependsOnInputs } from './fault-free-runs.js';

/**
 * Why finding no violation means little. The result's `warning` says what to change.
 *
 * - 'few runs': the limits allowed fewer than 10; with traitors, fewer than 100 under synchronous timing and 300 otherwise.
 *   These are floors: a deep bug can take many thousands. It is also given if the steps were too few for one whole run of a
 *   protocol in rounds, and no node decided.
 * - 'no decisions', 'few decisions', 'one decider': the properties had hardly any decisions to judge. 'few' means that
 *   the runs with a decision were fewer than a quarter of that floor.
 * - 'no inputs', 'inputs ignored': the search could not vary the inputs.
 * - 'one input': the system gives only one, and there are no `values`. Only `tolerance` reports this; `fuzz` just warns.
 * - 'no timers': the timing was synchronous, although the protocol cannot rely on that. Only `tolerance` reports this.
 * - 'handler failed': a loyal handler threw on a traitor's message, which was then left out. Only `tolerance` reports this;
 *   `fuzz` has `handlerFailure`.
 */
export type Caveat =
  | 'few runs'
  | 'no decisions'
  | 'few decisions'
  | 'one decider'
  | 'no inputs'
  | 'inputs ignored'
  | 'one input'
  | 'no timers'
  | 'handler failed';

/** A caveat with its warning. The warnings name no size or count of a search, so that a map needs each only once. */
export type Finding = readonly [caveat: Caveat, warning: string];

const quoteNames = (properties: readonly Property[]): string =>
  formatList(properties.map(({ name }) => `'${name}'`));

export const describeNoDecisions = (properties: readonly Property[]): Finding => [
  'no decisions',
  `No loyal node decided in any run, so ${quoteNames(properties)} had nothing to judge. Check that the nodes reach decide(); \`termination\` shows a run in which they do not.`,
];

export const ONE_DECIDER: Finding = [
  'one decider',
  "No two loyal nodes decided in the same run, so 'consistency' had nothing to compare. Check that the others reach decide(); `termination` shows a run in which they do not.",
];

export const INPUTS_IGNORED: Finding = [
  'inputs ignored',
  'Without faults, the nodes reach the same result whichever of `values` they are given, so they seem to ignore the inputs that the search chooses. ' +
    "Read each node's input from node.input instead of tossing or fixing it, and check that `values` has the type that the handlers expect. " +
    "If the protocol needs no inputs, set values: 'fixed'.",
];

export const MIN_SYNCHRONOUS_RUNS = 100;

/** The fewest runs that count as a search. Traitors have many choices, and more still if they also delay messages. */
export function getMinimumRuns({ timed }: Problem): number {
  if (!timed?.traitors) return 10;
  return timed.timing === 'synchronous' ? MIN_SYNCHRONOUS_RUNS : 300;
}

/** @param open the properties without a counterexample */
export function* findCaveats(
  problem: Problem,
  search: FuzzSearch,
  stopped: Stop,
  open: readonly PurityMonitor<Property>[],
): Generator<Finding> {
  if (stopped === 'violated' || stopped === 'interrupted') return;
  const inputs = stopped === 'seconds' ? null : findInputCaveat(problem);
  if (inputs !== null) yield inputs;

  const limit = stopped === 'steps' || stopped === 'seconds' ? stopped : null;
  const minimum = getMinimumRuns(problem);
  const advice = `Raise \`limits.${limit}\` (on the command line, --max-${limit}).`;
  if (limit !== null && search.decidedRuns === 0 && search.steps < problem.declared.events) {
    yield [
      'few runs',
      `The search had too few steps for a run through all of the protocol's rounds. ${advice}`,
    ];
    return;
  }
  if (limit !== null && search.runs < minimum) {
    yield ['few runs', `The search ended after fewer than ${minimum} runs, too few to rely on. ${advice}`];
    // In so few runs, a lack of decisions is no sign of a mistake.
    if (search.runs < 3) return;
  }
  const hasTraitors = typeof problem.timed?.traitors === 'number';
  const judging = open.filter(
    (one) => isAboutDecisions(one.predicate) || (hasTraitors && one.readsDecisions),
  );
  if (judging.length > 0 && search.decidedRuns === 0) {
    yield describeNoDecisions(judging.map(({ predicate }) => predicate));
  } else if (
    hasTraitors &&
    search.mostDeciders === 1 &&
    open.some(({ predicate }) => isAgreement(predicate))
  ) {
    yield ONE_DECIDER;
  } else if (
    judging.length > 0 &&
    limit !== null &&
    search.runs >= minimum &&
    search.decidedRuns < minimum / 4
  ) {
    yield [
      'few decisions',
      `A loyal node decided in fewer than ${Math.ceil(minimum / 4)} of the runs, so ${quoteNames(judging.map(({ predicate }) => predicate))} had little to judge. ${advice}`,
    ];
  }
}

/** Whether a property is a built-in one that compares decisions with inputs. Each `obedienceTo` is a new function. */
export const isAboutInputs = ({ name, holds }: Property): boolean =>
  name === obedience.name || holds === unanimity.holds || holds === validity.holds;

const isAboutDecisions = (property: Property): boolean => isAgreement(property) || isAboutInputs(property);

/** Finds out whether the inputs that a search is meant to vary have any effect. */
export function findInputCaveat(problem: Problem): Finding | null {
  const values = problem.timed?.values;
  if (values?.length === 0 && (problem.properties.some(isAboutInputs) || dependsOnInputs(problem, [0, 1]))) {
    return [
      'no inputs',
      'The nodes have no inputs: node.input is null in every run. List the possible inputs in `values`, such as [0, 1].',
    ];
  }
  // Two of many values may well have the same effect, so the first is compared with several others.
  const [first, ...others] = values?.slice(0, 4) ?? [];
  if (first === undefined || others.length === 0) return null;
  if (!others.every((other) => dependsOnInputs(problem, [first, other]) === false)) return null;
  return INPUTS_IGNORED;
}
