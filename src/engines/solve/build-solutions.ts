import type { Local } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import { buildEnd } from '../end-state.js';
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
import { CONDITION_KEY, type Condition, createClassifier, outcomeKey } from './condition.js';
import { type Counts, createStepCounter, type StepCounter } from './event-counts.js';
import { NoSolutionError } from './no-solution-error.js';
import type { Distribution, Limits } from './propagate-probabilities.js';
import { boundedSolution, exactSolution, type Solution } from './solution.js';
import type { Symmetry } from './symmetry/reduction.js';
import type { Transitions } from './transitions.js';
import { chargeWork } from './work-limit.js';

/** What is asked of a system. */
export interface Questions {
  readonly system: System;
  readonly given: Condition | undefined;
  readonly counts: Counts;
  /** By name. The index of each is its number in polynomials. */
  readonly unknowns: readonly string[];
}

/** What a walk answers. */
export interface Answers {
  readonly outcomes: { readonly [name: string]: Solution };
  readonly expected: { readonly [name: string]: Solution };
}

export function buildSolutions(
  questions: Questions,
  steps: Transitions,
  walked: Distribution,
  limits: Limits,
  symmetry: Symmetry,
): Answers {
  const why = reasonOf(walked, limits);
  return {
    outcomes: outcomesOf(questions, steps, walked, why, symmetry),
    expected: expectedOf(questions, steps, walked, why),
  };
}

function reasonOf({ stopped }: Distribution, limits: Limits): string | null {
  switch (stopped) {
    case null:
      return null;
    case 'states':
      return `stopped after ${limits.states} states, its limit (limits: { states })`;
    case 'draws':
      return `left off where chance had decided ${limits.draws} times, its limit (limits: { draws })`;
    case 'remainder':
      return `stopped where less than ${limits.remainder} was undecided, its limit (limits: { remainder })`;
    case 'interrupted':
      return 'was told to stop';
  }
}

function outcomesOf(
  { system, given, unknowns }: Questions,
  { tables }: Transitions,
  { ends, undecided, hasTrap }: Distribution,
  why: string | null,
  symmetry: Symmetry,
): Answers['outcomes'] {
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
  const left = ratioOf(undecided);
  const trap = (point: readonly Rational[]) => (hasTrap(point) ? NEVER_ENDS : null);
  if (given === undefined) {
    return named(Object.keys(system.outcomes), (name) => {
      const known = lowestTerms(sumOf(outcomeKey(name)));
      if (why === null) return exactSolution(known, { unknowns, trouble: trap });
      return boundedSolution(known, lowestTerms(plus(known, left)), why, { unknowns });
    });
  }
  const holds = lowestTerms(sumOf(CONDITION_KEY));
  if (why === null && holds.numerator.terms.size === 0) {
    throw new NoSolutionError(
      'given holds at no end that a run can come to, so nothing can be said of the runs in which it does.',
    );
  }
  const never = (point: readonly Rational[]) =>
    trap(point) ??
    (evaluate(holds.numerator, point).numerator === 0n ? 'the condition never holds there' : null);
  const most = plus(holds, left);
  return named(Object.keys(system.outcomes), (name) => {
    const both = sumOf(outcomeKey(name));
    if (why === null) return exactSolution(quotient(both, holds), { unknowns, trouble: never });
    // All undecided runs may meet the condition: none of them with the outcome (lower bound), or all of them (upper bound).
    return boundedSolution(quotient(both, most), quotient(plus(both, left), most), why, { unknowns });
  });
}

const NEVER_ENDS = 'there runs may never end';

function expectedOf(
  { system, counts, unknowns }: Questions,
  steps: Transitions,
  walked: Distribution,
  why: string | null,
): Answers['expected'] {
  const about = {
    unknowns,
    trouble: (point: readonly Rational[]) => (walked.hasTrap(point) ? NEVER_ENDS : null),
  };
  const tally: StepCounter = createStepCounter(system, steps, counts);
  const names = Object.keys(counts);
  return named(names, (name) => {
    const at = names.indexOf(name);
    let sum = ZERO_FUNCTION;
    let falls = false;
    for (const [step, often] of walked.steps) {
      const count = tally(step)[at];
      if (count === undefined || count.numerator === 0n) continue;
      if (count.numerator < 0n) falls = true;
      sum = plus(sum, times(often, ratioOf(constantPolynomial(count))));
    }
    const known = lowestTerms(sum);
    if (why === null) return exactSolution(known, about);
    return boundedSolution(falls ? null : known, null, why, about);
  });
}

const named = (names: readonly string[], solution: (name: string) => Solution): Answers['outcomes'] =>
  Object.fromEntries(names.map((name) => [name, solution(name)]));
