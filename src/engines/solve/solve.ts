import { withPrintOnce } from '../../model/local-step.js';
import { checkSystem, type End, type Outcomes, type Parameters, type System } from '../../model/system.js';
import { checkFunction, checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { drain } from '../../util/drain.js';
import { ArgumentError } from '../../util/errors.js';
import { describeGrowth } from '../unbounded-growth.js';
import type { Questions } from './build-solutions.js';
import type { Condition } from './condition.js';
import { type Counts, validateCounts } from './event-counts.js';
import type { Resumable, SolveProgress } from './propagate-probabilities.js';
import type { Solution } from './solution.js';
import { type SolverLimits, solveWithSymmetryFallback } from './strategy.js';
import { Transitions } from './transitions.js';
import { resolveUnknowns } from './unknowns.js';
import { DEFAULT_WORK_LIMIT, limitWork } from './work-limit.js';

export interface SolveOptions<
  Outcome extends string = string,
  State = unknown,
  Counted extends string = string,
> {
  /** The outcomes whose probabilities are asked for. Default: the system's own. */
  readonly outcomes?: Outcomes<Outcome, State>;
  /**
   * The unknowns, by name, such as 'loss', 'loss 0.02', 'duplication', 'crash' or 'toss coin'; up to three. Default: the loss
   * rate, if all links have the same.
   */
  readonly unknowns?: readonly string[];
  /** What to add up over the events of a run, such as `messagesSent`; the averages are in `expected`. Default: nothing. */
  readonly counts?: Counts<Counted, State>;
  /** A condition on the end of a run: all probabilities are conditional on it. Default: none. */
  readonly given?: (end: End<State>) => boolean;
  /**
   * When to stop: after so many `states` (default 500,000); along a path on which chance has decided `draws` times (default
   * 1,000; where it is given, runs without an end are cut off there); when the probability of all undecided runs is below
   * `remainder`, with the system's own values (default 0). These three give bounds.
   *
   * A system that needs more than `work` units of computation is refused. Default: 150 million, and proportionally more where
   * `states` is above its default. `Infinity` turns this limit off.
   */
  readonly limits?: {
    readonly states?: number;
    readonly draws?: number;
    readonly remainder?: number;
    readonly work?: number;
  };
}

/** The result of `solve`. */
export interface Solved<Outcome extends string = string, Counted extends string = string> {
  readonly system: string;
  readonly parameters: Parameters;
  /** The unknowns, by name. */
  readonly unknowns: readonly string[];
  readonly outcomes: { readonly [name in Outcome]: Solution };
  /** The average of each count over all runs. */
  readonly expected: { readonly [name in Counted]: Solution };
  /**
   * What the solutions are: polynomials; one polynomial over another, where runs may go on for any time or outcomes are
   * conditional; or bounds, where a limit was reached.
   */
  readonly method: 'polynomial' | 'rational function' | 'bounds';
  /** How many states were visited, ends included. */
  readonly states: number;
  /** Whether every run was followed to its end. */
  readonly complete: boolean;
  /** The limit that cut runs off. */
  readonly stopped: 'states' | 'draws' | 'remainder' | 'interrupted' | null;
  /**
   * Where runs are left: the number in a node's state that seems to grow without a bound, such as 'term of node 2 keeps
   * growing: 1, 2, 3, 4, …'; null where there is none.
   */
  readonly growth: string | null;
  /** Groups of interchangeable nodes that were found and used: states that only exchange these were visited once. */
  readonly symmetry: readonly (readonly number[])[];
}

const MOST_STATES = 500_000;
const DRAWS = 1000;
/** The degree of a polynomial is limited: each random choice adds 2 at most, for both copies of a message. */
const MOST_DRAWS = 30_000;

/**
 * Works out the exact probability of each outcome, as a polynomial in the loss rate, from the protocol itself: it follows
 * every random choice, and merges equal states.
 *
 * Delays have to be constant; then only losses, duplicates, tosses and random crashes are left to chance. Everything
 * happens as in `run`: all nodes start at time 0, in the order of their numbers; of events due at the same time, the one
 * caused first happens first. The loss rate of the network is the unknown, whatever it is in the system. All other
 * probabilities are taken from the system, except those that `unknowns` names; so are the loss rates where links differ.
 *
 * A protocol that may go on for any time, such as one that resends until it is acknowledged, is solved as a Markov chain:
 * then a solution is one polynomial over another. Where runs may never end, as at a loss rate of 1, it has no value.
 *
 * A protocol that is too large for that is followed up to the limits. Then each outcome has a `lower` and an `upper` curve,
 * and its probability lies between them at every loss rate. Of a count only `lower` is known, and only if it never falls.
 *
 * Source: the chain is that of J. Kemeny and J. Snell, "Finite Markov chains" (1960), chapter 3.
 *
 * @throws ArgumentError for a system whose delays are random, or that has no outcome, or that has runs that never end; for
 *   an option that is unknown or out of range, or an unknown that appears nowhere; for a condition that never holds; for a
 *   system that exceeds the work limit
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const { success } = solve(paxosRound({ nodes: 3 })).outcomes;
 * success.coefficients    // ['1', '0', '-8', '8', '14', '-32', '24', '-8', '1']
 * success.at(0.5).value   // 0.19140625
 */
export function solve<Outcome extends string, Asked extends string = Outcome, Counted extends string = never>(
  system: System<Outcome>,
  // biome-ignore lint/suspicious/noExplicitAny: an outcome may name the type of the states it looks at
  options: SolveOptions<Asked, any, Counted> = {},
): Solved<Asked, Counted> {
  return drain(solving(system, options)) as Solved<Asked, Counted>;
}

/**
 * {@link solve} in pieces, for whoever shows how far it has come: yields that every few milliseconds, and returns the
 * result. `withProgress(steps)` draws it in a cell. Told `'stop'`, it returns the bounds that it has so far.
 *
 * @throws as {@link solve}
 * @example
 * const steps = solveSteps(paxosRound({ nodes: 9 }));
 * steps.next();
 * const { done } = steps.next('stop');
 * done   // true: so far and no further
 */
export function* solveSteps<
  Outcome extends string,
  Asked extends string = Outcome,
  Counted extends string = never,
>(
  system: System<Outcome>,
  // biome-ignore lint/suspicious/noExplicitAny: an outcome may name the type of the states it looks at
  options: SolveOptions<Asked, any, Counted> = {},
): Generator<SolveProgress, Solved<Asked, Counted>, 'stop' | undefined> {
  return (yield* solving(system, options)) as Solved<Asked, Counted>;
}

// biome-ignore lint/suspicious/noExplicitAny: as above
function* solving(system: System, options: SolveOptions<string, any, string>): Resumable<Solved> {
  checkSystem('solve', system);
  checkOptionNames('solve', options, ['outcomes', 'unknowns', 'counts', 'given', 'limits']);
  if (system.until !== undefined) {
    throw new ArgumentError(
      `solve follows each run to its end, but ${system.name} is judged at ${system.until} ms: use sample.`,
    );
  }
  const counts = validateCounts(options.counts ?? {});
  const given = checkedGiven(options.given, Object.keys(counts));
  const unknowns = resolveUnknowns(system, options.unknowns);
  const outcomes = askedOutcomes(options.outcomes ?? system.outcomes, Object.keys(counts).length > 0);
  const questions: Questions = {
    system: withPrintOnce({ ...system, outcomes }),
    given,
    counts,
    unknowns: unknowns.names,
  };
  const steps = new Transitions(questions.system, constantDelay(system), unknowns);
  const { work, ...limits } = limitsOf(options.limits ?? {});
  const found = yield* limitWork(
    solveWithSymmetryFallback(questions, steps, unknowns, limits),
    work,
    system.name,
  );
  if (found.complete) unknowns.checkAllMet();
  const growth = found.complete ? null : describeGrowth(steps.tables.statesByNode());
  return { system: system.name, parameters: system.parameters, unknowns: unknowns.names, growth, ...found };
}

function limitsOf(given: NonNullable<SolveOptions['limits']>): SolverLimits & { readonly work: number } {
  checkOptionNames('limits of solve', given, ['states', 'draws', 'remainder', 'work']);
  const { states = MOST_STATES, draws, remainder = 0, work } = given;
  return {
    states: checkInteger('states of limits', states, 1),
    draws: checkInteger('draws of limits', draws ?? (remainder > 0 ? MOST_DRAWS : DRAWS), 1, MOST_DRAWS),
    remainder: checkNumber('remainder of limits', remainder, 0, 1),
    chains: draws === undefined,
    work: resolveWorkLimit(work, states),
  };
}

function resolveWorkLimit(work: number | undefined, states: number): number {
  if (work === undefined) return Math.round(DEFAULT_WORK_LIMIT * Math.max(1, states / MOST_STATES));
  return work === Infinity ? work : checkInteger('work of limits', work, 1);
}

/** @throws ArgumentError where delays are random */
function constantDelay({ network: { delay } }: System): number {
  if (delay.law === 'constant') return delay.delay;
  throw new ArgumentError(
    `solve needs messages that all take the same time: delay: constant(ms). Those of this system have ` +
      `${delay.law === 'uniform' ? 'a uniform' : delay.law === 'pareto' ? 'a Pareto' : 'an exponential'} delay; sample can draw that.`,
  );
}

function askedOutcomes(outcomes: Outcomes<string, unknown>, counting: boolean): System['outcomes'] {
  checkOptionNames('outcomes of solve', outcomes, Object.keys(outcomes ?? {}));
  const named = Object.entries(outcomes);
  for (const [name, holds] of named) checkFunction(`The outcome '${name}'`, holds, 'of how the run ended');
  if (named.length > 0 || counting) return outcomes as System['outcomes'];
  throw new ArgumentError(
    'solve needs an outcome: what to give the probability of, such as outcomes: { agreed: ({ nodes }) => … }.',
  );
}

function checkedGiven(given: unknown, counted: readonly string[]): Condition | undefined {
  if (given === undefined) return undefined;
  checkFunction('given of solve', given, 'of how the run ended');
  if (counted.length === 0) return given as Condition;
  throw new ArgumentError(
    `solve averages counts over all runs, not over those that end as given says: ask for ${counted.join(', ')} without given.`,
  );
}
