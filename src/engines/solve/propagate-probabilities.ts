/*
 * The main loop of `solve`. It keeps the configurations (`configuration.ts`) that runs have reached, each with its
 * probability, or *weight*. It takes the earliest, and divides its weight among its successors (`transitions.ts`). A
 * configuration without pending events is final. A *draw* is an event with several successors.
 *
 * Equal configurations are merged, which is why the solver need not list every run. For example, send a message twice,
 * with the loss rate p, to a node that only notes that it has heard it. The four runs end in two final states, with the
 * weights 1 − p² and p².
 */
import { checkHeapCanGrow } from '../../util/resources/address-space.js';
import { add, evaluate, multiply, ONE, type Polynomial, ZERO } from './algebra/polynomial.js';
import { type RationalFunction, ratioOf } from './algebra/rational-function.js';
import { type Rational, toNumber } from './algebra/rational-number.js';
import { type Configuration, configurationKey } from './configuration.js';
import type { Symmetry } from './symmetry/detect-symmetry.js';
import type { Transitions } from './transitions.js';
import { chargeWork } from './work-limit.js';

/** The limits of `SolveOptions`, with their defaults applied. */
export type Limits = Readonly<Record<'states' | 'draws' | 'remainder' | 'work', number>>;

/** A limit that keeps a Markov chain from being solved. */
export type ChainLimit = 'states' | 'draws' | 'work';

/** The progress of `solveSteps`. */
export interface SolveProgress {
  /** The number of states visited. */
  readonly states: number;
  /** The number of states discovered but not yet visited. */
  readonly waiting: number;
  /** The approximate probability of the unfinished runs, at the system's own rates. */
  readonly undecided: number;
}

/** A computation that yields its progress and can be stopped at each yield. */
export type Resumable<Result> = Generator<SolveProgress, Result, 'stop' | undefined>;

/** The probability distribution over final states. */
export interface Distribution {
  /** Each final state, as the nodes' local states, with its probability. */
  readonly ends: readonly { readonly locals: readonly number[]; readonly weight: RationalFunction }[];
  /** The expected number of times that each step is taken, by step index. */
  readonly steps: ReadonlyMap<number, RationalFunction>;
  /** The probability of the runs that a limit cut off. */
  readonly undecided: Polynomial;
  readonly states: number;
  readonly stopped: keyof Limits | 'interrupted' | null;
  /** Set if the result has bounds because the Markov chain exceeded this limit. */
  readonly chainLimit: ChainLimit | null;
  /** Whether the state graph has cycles, so that runs have unbounded length. */
  readonly cycles: boolean;
  /** Whether a run may never terminate at these values of the unknowns. */
  readonly mayNotTerminate: (values: readonly Rational[]) => boolean;
}

export interface SolverContext {
  readonly steps: Transitions;
  readonly limits: Limits;
  readonly symmetry: Pick<Symmetry, 'represent'>;
  /** The values that the unknowns have in the system. */
  readonly values: () => readonly Rational[];
  /** Whether to compute `Distribution.steps`. */
  readonly counting: boolean;
}

/** The number of states between progress reports. */
const PROGRESS_INTERVAL = 256;

/**
 * Propagates probability forward in time from the initial configuration, through every random choice, to the final
 * states.
 *
 * @param isRepeated whether a configuration was already seen at another time
 * @param solveCyclic tried once, at the first repetition; returns a limit if it cannot solve the system
 */
export function* propagate(
  { steps, limits, symmetry: { represent }, values, counting }: SolverContext,
  isRepeated: (configuration: Configuration) => boolean,
  solveCyclic: () => Resumable<Distribution | 'stop' | ChainLimit>,
): Resumable<Distribution> {
  const frontier = new Frontier();
  const ends = new Map<string, { readonly locals: readonly number[]; weight: Polynomial }>();
  const stepCounts = new Map<number, Polynomial>();
  const evaluateChance = createEvaluator(values);
  let cutOff = ZERO;
  let open = 1;
  let states = 0;
  let stopped: Distribution['stopped'] = null;
  let exceeded: ChainLimit | null = null;

  const reach = (reached: Weighted): void => {
    const { configuration, weight, estimate } = reached;
    if (configuration.items.length > 0) {
      frontier.add(reached);
      return;
    }
    open -= estimate;
    const key = configuration.locals.join();
    const end = ends.get(key);
    if (end === undefined) ends.set(key, { locals: configuration.locals, weight });
    else end.weight = add(end.weight, weight);
  };

  const undecided = (): Polynomial =>
    [...frontier.all()].reduce((sum, { weight }) => add(sum, weight), cutOff);

  /** The float estimate accumulates rounding errors, so it is confirmed with an exact sum. */
  const isDecided = (): boolean => {
    if (limits.remainder === 0 || open >= limits.remainder) return false;
    open = toNumber(evaluate(undecided(), values()));
    return open < limits.remainder;
  };

  reach({ configuration: represent(steps.initial(), -1), weight: ONE, estimate: 1, draws: 0 });
  while (frontier.size > 0) {
    if (states + ends.size >= limits.states) stopped = 'states';
    else if (isDecided()) stopped = 'remainder';
    else if (states % PROGRESS_INTERVAL === PROGRESS_INTERVAL - 1) {
      checkHeapCanGrow('solve');
      const request = yield { states: states + ends.size, waiting: frontier.size, undecided: open };
      if (request === 'stop') stopped = 'interrupted';
    }
    if (stopped !== null && stopped !== 'draws') break;
    const first = frontier.take() as Weighted;
    if (exceeded === null && isRepeated(first.configuration)) {
      const found = yield* solveCyclic();
      if (found === 'stop') {
        stopped = 'interrupted';
        cutOff = add(cutOff, first.weight);
        break;
      }
      if (typeof found !== 'string') return found;
      exceeded = found;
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
      const estimate = first.estimate * evaluateChance(chance);
      if (counting && step !== null) stepCounts.set(step, add(stepCounts.get(step) ?? ZERO, weight));
      reach({ configuration: represent(what, now), weight, estimate, draws });
    }
  }
  // A cyclic protocol is bound to reach one of these two limits, so the cause is the one that stopped the chain.
  const chainLimit = stopped === 'states' || stopped === 'draws' ? exceeded : null;
  return {
    ends: Array.from(ends.values(), ({ locals, weight }) => ({ locals, weight: ratioOf(weight) })),
    steps: new Map(Array.from(stepCounts, ([step, weight]) => [step, ratioOf(weight)])),
    undecided: undecided(),
    states: states + ends.size,
    stopped: chainLimit ?? stopped,
    chainLimit,
    cycles: false,
    mayNotTerminate: () => false,
  };
}

/** Returns a cached function that evaluates a probability as a float. */
function createEvaluator(values: () => readonly Rational[]): (chance: Polynomial) => number {
  const cache = new WeakMap<Polynomial, number>();
  return (chance) => {
    const estimate = cache.get(chance) ?? toNumber(evaluate(chance, values()));
    cache.set(chance, estimate);
    return estimate;
  };
}

/** A configuration, and the probability that a run passes through it. */
export interface Weighted {
  readonly configuration: Configuration;
  weight: Polynomial;
  /** `weight` as a float, evaluated at the system's own rates. */
  estimate: number;
  /** The largest number of random choices on any path to this configuration. */
  draws: number;
}

/**
 * A priority queue of configurations that are reached but not yet expanded. Equal ones are merged by adding their
 * probabilities.
 *
 * They are ordered by the time of their next event, and then by the number of events due at that time, most first. That
 * way nearly all predecessors of a configuration are expanded before it.
 */
class Frontier {
  /** Indexed by time, then by the number of events due at that time, then by key. */
  private readonly waiting = new Map<number, Map<string, Weighted>[]>();
  /** The keys of `waiting`, in descending order. */
  private readonly times: number[] = [];
  /** One iterator for each level: a new one would scan all deleted entries again, which takes quadratic time. */
  private readonly cursors = new WeakMap<object, Iterator<[string, Weighted], undefined>>();
  private peakSize = 0;
  size = 0;

  add({ configuration, weight, estimate, draws }: Weighted): void {
    const time = configuration.dues[0] as number;
    const due = configuration.dues.filter((other) => other === time).length;
    const levels = this.levelsAt(time);
    levels[due] ??= new Map();
    const key = configurationKey(configuration);
    const known = levels[due].get(key);
    if (known === undefined) {
      levels[due].set(key, { configuration, weight, estimate, draws });
      this.size++;
      if (this.size > this.peakSize) {
        // Memory that stays in use is charged on top of the time.
        this.peakSize = this.size;
        chargeWork(80 + 2 * (configuration.locals.length + configuration.items.length + weight.terms.size));
      }
    } else {
      known.weight = add(known.weight, weight);
      known.estimate += estimate;
      known.draws = Math.max(known.draws, draws);
    }
  }

  private levelsAt(time: number): Map<string, Weighted>[] {
    let levels = this.waiting.get(time);
    if (levels === undefined) {
      levels = [];
      this.waiting.set(time, levels);
      chargeWork(this.times.length / 16);
      const at = this.times.findIndex((other) => other < time);
      this.times.splice(at < 0 ? this.times.length : at, 0, time);
    }
    return levels;
  }

  /** Removes and returns the first configuration, or undefined if the queue is empty. */
  take(): Weighted | undefined {
    for (;;) {
      const time = this.times.at(-1);
      if (time === undefined) return undefined;
      const levels = this.waiting.get(time) as Map<string, Weighted>[];
      while (levels.length > 0) {
        const level = levels.at(-1);
        if (level !== undefined && level.size > 0) {
          const cursor = this.cursors.get(level) ?? level.entries();
          this.cursors.set(level, cursor);
          const [key, first] = cursor.next().value as [string, Weighted];
          level.delete(key);
          this.size--;
          return first;
        }
        levels.pop();
      }
      this.waiting.delete(time);
      this.times.pop();
    }
  }

  *all(): Generator<Weighted> {
    for (const levels of this.waiting.values()) for (const level of levels) yield* level?.values() ?? [];
  }
}
