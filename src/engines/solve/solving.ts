import { ArgumentError, ProtocolError } from '../../model/errors.js';
import { rationalOf } from './algebra/rational.js';
import { type Answers, answersOf, type Questions } from './answers.js';
import { type Configuration, hashConfiguration } from './configuration.js';
import { tallyOf } from './counts.js';
import { endless, lastChange } from './endless/endless.js';
import { relative } from './endless/relative.js';
import { NoAnswer } from './no-answer.js';
import type { Steps } from './steps.js';
import { NotAlike } from './symmetry/groups.js';
import { noSymmetry, type Symmetry, symmetryOf } from './symmetry/symmetry.js';
import type { Unknowns } from './unknowns.js';
import { type Limits, type Pieces, type Walked, walk } from './walk.js';

/** The answers, and how they were found. */
export interface Found extends Answers {
  readonly method: 'polynomial' | 'rational function' | 'bounds';
  readonly states: number;
  readonly complete: boolean;
  readonly stopped: Walked['stopped'];
  readonly symmetry: readonly (readonly number[])[];
}

/**
 * Limits, and whether a protocol that may run for ever may be solved as a Markov chain, whatever its number of draws.
 */
export type Bounds = Limits & { readonly chains: boolean };

/**
 * Merges states that differ by an exchange of interchangeable nodes. Where the nodes prove different, it starts again
 * without.
 */
export function* bySymmetry(
  questions: Questions,
  steps: Steps,
  unknowns: Unknowns,
  limits: Bounds,
): Pieces<Found> {
  try {
    const tally = tallyOf(questions.system, steps, questions.counts);
    const symmetry = symmetryOf(questions.system, steps, tally);
    return yield* solveWith(questions, steps, unknowns, limits, symmetry);
  } catch (error) {
    // The check of symmetry also tries steps that never happen, and a handler may have failed there. Where the step
    // does happen, it fails again without symmetry; so does an outcome.
    const known = [NotAlike, ProtocolError, ArgumentError].some((kind) => error instanceof kind);
    if (!known || error instanceof NoAnswer) throw error;
    steps.onNewStep = () => {};
    steps.onSameTime = () => {};
    return yield* solveWith(questions, steps, unknowns, limits, noSymmetry);
  }
}

/** Solves a system, with its symmetry or without: the answers are the same. */
export function* solveWith(
  questions: Questions,
  steps: Steps,
  unknowns: Pick<Unknowns, 'values'>,
  limits: Bounds,
  symmetry: Symmetry,
): Pieces<Found> {
  const { system, given, counts } = questions;
  const plan = {
    steps,
    limits,
    symmetry,
    values: () => unknowns.values.map((value) => rationalOf(value ?? 0)),
    counting: Object.keys(counts).length > 0,
  };
  const walked = yield* walk(plan, limits.chains ? repetition(lastChange(system)) : () => false, () =>
    endless(plan, system),
  );
  const { states, stopped, cycles } = walked;
  return {
    ...answersOf(questions, steps, walked, limits, symmetry),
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
    const key = hashConfiguration(relative(configuration, since));
    if (met.has(key)) return true;
    met.add(key);
    return false;
  };
}
