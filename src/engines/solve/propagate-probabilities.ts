import { add, evaluate, multiply, ONE, type Polynomial, ZERO } from './algebra/polynomial.js';
import { type RationalFunction, ratioOf } from './algebra/rational-function.js';
import { type Rational, toNumber } from './algebra/rational-number.js';
import type { Configuration } from './configuration.js';
import { Frontier, type Weighted } from './frontier.js';
import type { Symmetry } from './symmetry/reduction.js';
import type { Transitions } from './transitions.js';

/** When to stop. */
export interface Limits {
  /** After so many states. */
  readonly states: number;
  /** Along a path on which chance has decided so many times. */
  readonly draws: number;
  /** When less probability than this is undecided, with the values that the unknowns have in the system. */
  readonly remainder: number;
}

/** How far `solve` has come. */
export interface SolveProgress {
  /** How many states have been visited. */
  readonly states: number;
  /** How many are known and not visited yet. */
  readonly waiting: number;
  /** The probability, about, of the runs that are not followed to their end yet, with the system's own values. */
  readonly undecided: number;
}

/** Work in pieces, which can be stopped between two of them. */
export type Resumable<Result> = Generator<SolveProgress, Result, 'stop' | undefined>;

/** An end: each node's last local state, and the probability that a run ends so. */
export interface WeightedEnd {
  readonly locals: readonly number[];
  readonly weight: RationalFunction;
}

/** What a walk has found. */
export interface Distribution {
  readonly ends: readonly WeightedEnd[];
  /** How often each step is taken in a run, on average; by its number. */
  readonly steps: ReadonlyMap<number, RationalFunction>;
  /** The probability of the runs that a limit cut off. */
  readonly undecided: Polynomial;
  readonly states: number;
  readonly stopped: keyof Limits | 'interrupted' | null;
  /** Whether some runs return to an earlier state, so that they may go on for any time. */
  readonly cycles: boolean;
  /** Whether runs may never end where the unknowns have these values. */
  readonly hasTrap: (values: readonly Rational[]) => boolean;
}

/** What a walk is to do. */
export interface SolverContext {
  readonly steps: Transitions;
  readonly limits: Limits;
  readonly symmetry: Pick<Symmetry, 'represent'>;
  /** The values that the unknowns have in the system. */
  readonly values: () => readonly Rational[];
  /** Whether to add up how often each step is taken. */
  readonly counting: boolean;
}

/** Progress is reported after so many states. */
const PIECE = 256;

/**
 * Goes forward in time from the beginning, along everything that chance may decide, and weighs each end with its
 * probability.
 * @param again whether a configuration was met before, at another time
 * @param otherwise what to try once when that happens; it returns null where it cannot solve the system, and 'stop'
 *   where it was stopped
 */
export function* propagate(
  { steps, limits, symmetry: { represent }, values, counting }: SolverContext,
  again: (configuration: Configuration) => boolean,
  otherwise: () => Resumable<Distribution | 'stop' | null>,
): Resumable<Distribution> {
  const frontier = new Frontier();
  const ends = new Map<string, { readonly locals: readonly number[]; weight: Polynomial }>();
  const taken = new Map<number, Polynomial>();
  const likelihood = likelihoods(values);
  let cutOff = ZERO;
  let open = 1;
  let states = 0;
  let stopped: Distribution['stopped'] = null;
  let tried = false;

  const reach = (reached: Weighted): void => {
    const { configuration, weight, likely } = reached;
    if (configuration.items.length > 0) {
      frontier.add(reached);
      return;
    }
    open -= likely;
    const key = configuration.locals.join();
    const end = ends.get(key);
    if (end === undefined) ends.set(key, { locals: configuration.locals, weight });
    else end.weight = add(end.weight, weight);
  };

  const undecided = (): Polynomial =>
    [...frontier.all()].reduce((sum, { weight }) => add(sum, weight), cutOff);

  /** Floats add up rounding errors, so the last word is an exact sum. */
  const isDecided = (): boolean => {
    if (limits.remainder === 0 || open >= limits.remainder) return false;
    open = toNumber(evaluate(undecided(), values()));
    return open < limits.remainder;
  };

  reach({ configuration: represent(steps.beginning(), -1), weight: ONE, likely: 1, draws: 0 });
  while (frontier.size > 0) {
    if (states + ends.size >= limits.states) stopped = 'states';
    else if (isDecided()) stopped = 'remainder';
    else if (states % PIECE === PIECE - 1) {
      const request = yield { states: states + ends.size, waiting: frontier.size, undecided: open };
      if (request === 'stop') stopped = 'interrupted';
    }
    if (stopped !== null && stopped !== 'draws') break;
    const first = frontier.take() as Weighted;
    if (!tried && again(first.configuration)) {
      tried = true;
      const found = yield* otherwise();
      if (found === 'stop') {
        stopped = 'interrupted';
        cutOff = add(cutOff, first.weight);
        break;
      }
      if (found !== null) return found;
    }
    states++;
    const next = steps.next(first.configuration);
    const draws = next.length > 1 ? first.draws + 1 : first.draws;
    if (draws > limits.draws) {
      stopped = 'draws';
      cutOff = add(cutOff, first.weight);
      continue;
    }
    const now = first.configuration.dues[0] as number;
    for (const { what, chance, step } of next) {
      const weight = multiply(first.weight, chance);
      const likely = first.likely * likelihood(chance);
      if (counting && step !== null) taken.set(step, add(taken.get(step) ?? ZERO, weight));
      reach({ configuration: represent(what, now), weight, likely, draws });
    }
  }
  return {
    ends: Array.from(ends.values(), ({ locals, weight }) => ({ locals, weight: ratioOf(weight) })),
    steps: new Map(Array.from(taken, ([step, weight]) => [step, ratioOf(weight)])),
    undecided: undecided(),
    states: states + ends.size,
    stopped,
    cycles: false,
    hasTrap: () => false,
  };
}

/** Turns a probability into a float, with these values of the unknowns. */
function likelihoods(values: () => readonly Rational[]): (chance: Polynomial) => number {
  const known = new WeakMap<Polynomial, number>();
  return (chance) => {
    const likely = known.get(chance) ?? toNumber(evaluate(chance, values()));
    known.set(chance, likely);
    return likely;
  };
}
