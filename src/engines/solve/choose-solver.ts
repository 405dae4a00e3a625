import { ArgumentError, ProtocolError } from '../../util/errors.js';
import { toRational } from './algebra/rational-number.js';
import { type Answers, buildSolutions, type Questions } from './build-solutions.js';
import { type Configuration, hashConfiguration, shiftTime } from './configuration.js';
import { AsymmetryError, NoSolutionError } from './errors.js';
import { createStepCounter } from './event-counts.js';
import { findLastPartitionEnd, solveChain } from './markov-chain/solve-chain.js';
import { type Distribution, type Limits, propagate, type Resumable } from './propagate-probabilities.js';
import { detectSymmetry, noSymmetry, type Symmetry } from './symmetry/detect-symmetry.js';
import type { Transitions } from './transitions.js';
import type { Unknowns } from './unknowns.js';

/** The solutions and the method that produced them. */
export interface SolverResult extends Answers {
  readonly method: 'polynomial' | 'rational function' | 'bounds';
  readonly states: number;
  readonly complete: boolean;
  readonly stopped: Distribution['stopped'];
  readonly symmetry: readonly (readonly number[])[];
}

/** `chains` allows runs of unbounded length to be solved as a Markov chain, regardless of the `draws` limit. */
export type SolverLimits = Limits & { readonly chains: boolean };

/** Solves with symmetry reduction, and starts again without it if the nodes turn out not to be interchangeable. */
export function* solveWithSymmetryFallback(
  questions: Questions,
  steps: Transitions,
  unknowns: Unknowns,
  limits: SolverLimits,
): Resumable<SolverResult> {
  try {
    const tally = createStepCounter(questions.system, steps, questions.counts);
    const symmetry = detectSymmetry(questions.system, steps, tally);
    return yield* solveWith(questions, steps, unknowns, limits, symmetry);
  } catch (error) {
    // The symmetry check also tries unreachable steps, so a handler's error may be spurious. A real error in a handler
    // or an outcome is thrown again by the second attempt.
    const known = [AsymmetryError, ProtocolError, ArgumentError].some((kind) => error instanceof kind);
    if (!known || error instanceof NoSolutionError) throw error;
    steps.onNewStep = () => {};
    steps.onSameTime = () => {};
    return yield* solveWith(questions, steps, unknowns, limits, noSymmetry);
  }
}

/** Solves a system. `symmetry` affects the number of states, but not the solutions. */
export function* solveWith(
  questions: Questions,
  steps: Transitions,
  unknowns: Pick<Unknowns, 'values'>,
  limits: SolverLimits,
  symmetry: Symmetry,
): Resumable<SolverResult> {
  const { system, given, counts } = questions;
  const context = {
    steps,
    limits,
    symmetry,
    values: () => unknowns.values.map((value) => toRational(value ?? 0)),
    counting: Object.keys(counts).length > 0,
  };
  const distribution = yield* propagate(
    context,
    limits.chains ? createCycleDetector(findLastPartitionEnd(system)) : () => false,
    () => solveChain(context, system),
  );
  const { states, stopped, cycles } = distribution;
  return {
    ...buildSolutions(questions, steps, distribution, limits, symmetry),
    method: stopped !== null ? 'bounds' : cycles || given !== undefined ? 'rational function' : 'polynomial',
    states,
    complete: stopped === null,
    stopped,
    symmetry: symmetry.groups,
  };
}

/**
 * Returns a test for whether a configuration was already seen at another time. It stores only hashes to save memory. A
 * collision is harmless: it makes the solver try a Markov chain, which is also exact.
 */
function createCycleDetector(since: number): (configuration: Configuration) => boolean {
  const seen = new Set<number>();
  return (configuration) => {
    if ((configuration.dues[0] as number) < since) return false;
    const key = hashConfiguration(shiftTime(configuration, since));
    if (seen.has(key)) return true;
    seen.add(key);
    return false;
  };
}
