import { buildEnd } from '../../../src/engines/properties/end-state.js';
import {
  add,
  evaluate,
  multiply,
  ONE,
  type Polynomial,
  ZERO,
} from '../../../src/engines/solve/algebra/polynomial.js';
import { type Rational, rational } from '../../../src/engines/solve/algebra/rational-number.js';
import type { Configuration } from '../../../src/engines/solve/configuration.js';
import { Transitions } from '../../../src/engines/solve/transitions.js';
import { resolveUnknowns } from '../../../src/engines/solve/unknowns.js';
import type { Local } from '../../../src/model/step/local-step.js';
import type { System } from '../../../src/model/system.js';

/*
 * Computes the polynomials of a small system by summing over every path of the solver's transitions, without merging
 * states.
 */

export function polynomialsOf(one: System, names: readonly string[]): ReadonlyMap<string, Polynomial> {
  const { delay } = one.network;
  if (delay.law !== 'constant') throw new Error('a delay that is not constant');
  const unknowns = resolveUnknowns(one, names);
  const steps = new Transitions(one, delay.delay, unknowns);
  const sums = new Map(Object.keys(one.outcomes).map((name) => [name, ZERO]));
  const follow = (configuration: Configuration, weight: Polynomial): void => {
    if (configuration.items.length > 0) {
      for (const { what, chance } of steps.next(configuration)) follow(what, multiply(weight, chance));
      return;
    }
    const end = buildEnd(
      one,
      configuration.locals.map((local) => steps.tables.locals[local] as Local),
    );
    for (const [name, holds] of Object.entries(one.outcomes)) {
      if (holds(end)) sums.set(name, add(sums.get(name) as Polynomial, weight));
    }
  };
  follow(steps.initial(), ONE);
  unknowns.checkAllFlipsOccurred();
  return sums;
}

/** Returns a function that evaluates an outcome's polynomial at values given in hundredths. */
export function curveOf(one: System, names: readonly string[], outcome: string) {
  const polynomial = polynomialsOf(one, names).get(outcome) as Polynomial;
  return (...hundredths: number[]): Rational =>
    evaluate(
      polynomial,
      hundredths.map((number) => rational(BigInt(number), 100n)),
    );
}
