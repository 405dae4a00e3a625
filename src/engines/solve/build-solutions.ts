/*
 * The last stage of `solve`: turns the probabilities of the final states into a `Solution` for each outcome, and the
 * expected frequencies of the steps into one for each count (`event-counts.ts`). An outcome's probability is the sum
 * over the final states in which it holds. With symmetry, one state stands for several, and contributes the *share* of
 * them that have the outcome (`symmetry/outcome-fractions.ts`).
 *
 * If a limit has cut runs off, the result is a pair of bounds. For example, if the finished runs give an outcome the
 * probability 1 − p, and the unfinished ones have the probability p², the bounds are 1 − p and 1 − p + p².
 */
import type { Local } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import { buildEnd, callPredicate, evaluateOutcomes } from '../properties/end-state.js';
import { constantPolynomial, evaluate } from './algebra/polynomial.js';
import {
  lowestTerms,
  plus,
  quotient,
  type RationalFunction,
  ratioOf,
  times,
  ZERO_FUNCTION,
} from './algebra/rational-function.js';
import type { Rational } from './algebra/rational-number.js';
import { NoSolutionError } from './errors.js';
import { type Counts, createStepCounter } from './event-counts.js';
import { MAX_CHAIN_DRAWS } from './markov-chain/solve-chain.js';
import type { Distribution, Limits } from './propagate-probabilities.js';
import { buildBoundedSolution, buildExactSolution, type Solution } from './solution.js';
import type { Symmetry } from './symmetry/detect-symmetry.js';
import type { Classifier } from './symmetry/outcome-fractions.js';
import type { Transitions } from './transitions.js';
import { createLossCheck } from './unknowns.js';
import { chargeWork } from './work-limit.js';

/** A condition on the end of a run, for conditional probabilities. */
export type Condition = (end: End) => boolean;

/** The keys of a classification. The prefix keeps an outcome named 'given' distinct from the condition. */
const CONDITION_KEY = 'given';
const outcomeKey = (outcome: string): string => `outcome ${outcome}`;

/** Evaluates the condition and the outcomes on a final state. If the condition fails, every outcome is false. */
const createClassifier =
  (system: System, given: Condition | undefined): Classifier =>
  (end) => {
    const holds = given === undefined || callPredicate('The `given` condition', given, end);
    const outcomes = holds ? evaluateOutcomes(system, end) : {};
    const entries = Object.keys(system.outcomes).map((name) => [outcomeKey(name), outcomes[name] === true]);
    return { [CONDITION_KEY]: holds, ...Object.fromEntries(entries) };
  };

/** What the caller wants to know about a system. */
export interface Questions {
  readonly system: System;
  readonly given: Condition | undefined;
  readonly counts: Counts;
  /** The names of the unknowns, in the order that polynomials use. */
  readonly unknowns: readonly string[];
}

type Solutions = { readonly [name: string]: Solution };

export interface Answers {
  readonly outcomes: Solutions;
  readonly expected: Solutions;
}

export function buildSolutions(
  questions: Questions,
  steps: Transitions,
  distribution: Distribution,
  limits: Limits,
  symmetry: Symmetry,
): Answers {
  const why = describeStop(distribution, limits);
  return {
    outcomes: solveOutcomes(questions, steps, distribution, why, symmetry),
    expected: solveCounts(questions, steps, distribution, why),
  };
}

function describeStop({ stopped, chainLimit }: Distribution, limits: Limits): string | null {
  switch (stopped) {
    case null:
      return null;
    case 'states':
      return `stopped at the state limit (limits.states is ${limits.states})`;
    case 'work':
      return `stopped at the work limit while solving the protocol's cycles (limits.work is ${limits.work})`;
    case 'draws':
      if (chainLimit !== null)
        return `stopped because a run or a cycle has more than ${MAX_CHAIN_DRAWS} random choices that depend on an unknown`;
      return `stopped at the limit on random choices per run (limits.draws is ${limits.draws})`;
    case 'remainder':
      return `stopped once the unfinished runs were unlikely enough (limits.remainder is ${limits.remainder})`;
    case 'interrupted':
      return 'was interrupted';
  }
}

function solveOutcomes(
  { system, given, unknowns }: Questions,
  { tables }: Transitions,
  { ends, undecided, mayNotTerminate }: Distribution,
  why: string | null,
  symmetry: Symmetry,
): Solutions {
  const sums = new Map<string, RationalFunction>();
  const sharesOf = symmetry.shares(createClassifier(system, given));
  for (const { locals, weight } of ends) {
    chargeWork(20 + 4 * locals.length);
    const end = buildEnd(
      system,
      locals.map((local) => tables.locals[local] as Local),
    );
    for (const [name, share] of Object.entries(sharesOf(end))) {
      sums.set(
        name,
        plus(sums.get(name) ?? ZERO_FUNCTION, times(weight, ratioOf(constantPolynomial(share)))),
      );
    }
  }
  const sumOf = (name: string) => sums.get(name) ?? ZERO_FUNCTION;
  const unfinished = ratioOf(undecided);
  const whyNonTerminating = (point: readonly Rational[]) => (mayNotTerminate(point) ? NEVER_ENDS : null);
  const probability = { unknowns, checkLoss: createLossCheck(system), isProbability: true };
  if (given === undefined) {
    return mapNames(Object.keys(system.outcomes), (name) => {
      const known = lowestTerms(sumOf(outcomeKey(name)));
      if (why === null) return buildExactSolution(known, { ...probability, whyUndefined: whyNonTerminating });
      return buildBoundedSolution(known, lowestTerms(plus(known, unfinished)), why, probability);
    });
  }
  const holds = lowestTerms(sumOf(CONDITION_KEY));
  if (why === null && holds.numerator.terms.size === 0) {
    throw new NoSolutionError(
      'The `given` condition is false at the end of every run, so conditional probabilities are undefined. Check the condition.',
    );
  }
  const whyUndefined = (point: readonly Rational[]) =>
    whyNonTerminating(point) ??
    (evaluate(holds.numerator, point).numerator === 0n ? 'the given condition has probability 0' : null);
  const maxHolds = plus(holds, unfinished);
  return mapNames(Object.keys(system.outcomes), (name) => {
    const both = sumOf(outcomeKey(name));
    if (why === null) return buildExactSolution(quotient(both, holds), { ...probability, whyUndefined });
    // The extremes: all unfinished runs meet the condition, and none (lower bound) or all (upper bound) have the
    // outcome.
    return buildBoundedSolution(
      quotient(both, maxHolds),
      quotient(plus(both, unfinished), maxHolds),
      why,
      probability,
    );
  });
}

const NEVER_ENDS = 'runs may never terminate';

function solveCounts(
  { system, counts, unknowns }: Questions,
  steps: Transitions,
  distribution: Distribution,
  why: string | null,
): Solutions {
  const context = {
    unknowns,
    checkLoss: createLossCheck(system),
    whyUndefined: (point: readonly Rational[]) => (distribution.mayNotTerminate(point) ? NEVER_ENDS : null),
  };
  const tally = createStepCounter(system, steps, counts);
  return mapNames(Object.keys(counts), (_, at) => {
    let sum = ZERO_FUNCTION;
    let decreases = false;
    for (const [step, frequency] of distribution.steps) {
      const count = tally(step)[at];
      if (count === undefined || count.numerator === 0n) continue;
      if (count.numerator < 0n) decreases = true;
      sum = plus(sum, times(frequency, ratioOf(constantPolynomial(count))));
    }
    const known = lowestTerms(sum);
    if (why === null) return buildExactSolution(known, context);
    return buildBoundedSolution(decreases ? null : known, null, why, context);
  });
}

const mapNames = (names: readonly string[], solution: (name: string, index: number) => Solution): Solutions =>
  Object.fromEntries(names.map((name, i) => [name, solution(name, i)]));
