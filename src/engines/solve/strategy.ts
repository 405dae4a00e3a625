import { ArgumentError, ProtocolError } from '../../util/errors.js';
import { toRational } from './algebra/rational-number.js';
import { type Answers, buildSolutions, type Questions } from './build-solutions.js';
import { type Configuration, hashConfiguration } from './configuration.js';
import { createStepCounter } from './event-counts.js';
import { lastPartitionEnd, solveChain } from './markov-chain/solve-chain.js';
import { shiftTime } from './markov-chain/time-shift.js';
import { NoSolutionError } from './no-solution-error.js';
import { type Distribution, type Limits, propagate, type Resumable } from './propagate-probabilities.js';
import { AsymmetryError } from './symmetry/node-groups.js';
import { detectSymmetry, noSymmetry, type Symmetry } from './symmetry/reduction.js';
import type { Transitions } from './transitions.js';
import type { Unknowns } from './unknowns.js';

/** The answers, and how they were found. */
export interface SolverResult extends Answers {
  readonly method: 'polynomial' | 'rational function' | 'bounds';
  readonly states: number;
  readonly complete: boolean;
  readonly stopped: Distribution['stopped'];
  readonly symmetry: readonly (readonly number[])[];
}

/**
 * Limits, and whether a protocol that may run for ever may be solved as a Markov chain, whatever its number of draws.
 */
export type SolverLimits = Limits & { readonly chains: boolean };

/**
 * Merges states that differ by an exchange of interchangeable nodes. Where the nodes prove different, it starts again
 * without.
 */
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
    // The check of symmetry also tries steps that never happen, and a handler may have failed there. Where the step
    // does happen, it fails again without symmetry; so does an outcome.
    const known = [AsymmetryError, ProtocolError, ArgumentError].some((kind) => error instanceof kind);
    if (!known || error instanceof NoSolutionError) throw error;
    steps.onNewStep = () => {};
    steps.onSameTime = () => {};
    return yield* solveWith(questions, steps, unknowns, limits, noSymmetry);
  }
}

/** Solves a system, with its symmetry or without: the answers are the same. */
export function* solveWith(
  questions: Questions,
  steps: Transitions,
  unknowns: Pick<Unknowns, 'values'>,
  limits: SolverLimits,
  symmetry: Symmetry,
): Resumable<SolverResult> {
  const { system, given, counts } = questions;
  const plan = {
    steps,
    limits,
    symmetry,
    values: () => unknowns.values.map((value) => toRational(value ?? 0)),
    counting: Object.keys(counts).length > 0,
  };
  const walked = yield* propagate(
    plan,
    limits.chains ? repetition(lastPartitionEnd(system)) : () => false,
    () => solveChain(plan, system),
  );
  const { states, stopped, cycles } = walked;
  return {
    ...buildSolutions(questions, steps, walked, limits, symmetry),
    method: stopped !== null ? 'bounds' : cycles || given !== undefined ? 'rational function' : 'polynomial',
    states,
    complete: stopped === null,
    stopped,
    symmetry: symmetry.groups,
  };
}

/**
 * Whether a configuration was met before, at another time. Hashes save most of the memory, and a collision is harmless: it
 * only makes the solver try a Markov chain, which is exact too.
 */
function repetition(since: number): (configuration: Configuration) => boolean {
  const met = new Set<number>();
  return (configuration) => {
    if ((configuration.dues[0] as number) < since) return false;
    const key = hashConfiguration(shiftTime(configuration, since));
    if (met.has(key)) return true;
    met.add(key);
    return false;
  };
}
