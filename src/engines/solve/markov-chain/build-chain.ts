import type { Polynomial } from '../algebra/polynomial.js';
import { type Configuration, configurationKey, shiftTime } from '../configuration.js';
import type { Resumable, SolverContext } from '../propagate-probabilities.js';

/** A transition of the chain. */
export interface Edge {
  /** The index of a transient state, or `~i` for the absorbing state `ends[i]`. */
  readonly to: number;
  readonly chance: Polynomial;
  /** The index of the step taken, or null if there is none. */
  readonly step: number | null;
}

/**
 * A protocol with runs of unbounded length, as an absorbing Markov chain. Configurations that differ only by a time
 * shift are one state, so the chain can have cycles.
 */
export interface Chain {
  /** The transitions of each transient state. State 0 is the initial state. */
  readonly edges: readonly (readonly Edge[])[];
  /** The nodes' local states in each absorbing state. */
  readonly ends: readonly (readonly number[])[];
}

const PROGRESS_INTERVAL = 1024;

/**
 * Builds the chain by breadth-first search.
 *
 * @param since the time after which no partition begins or ends, so that absolute time is irrelevant
 * @returns null if the state limit is exceeded, or 'stop' if interrupted
 */
export function* buildChain(
  { steps, limits, symmetry: { represent } }: SolverContext,
  since: number,
): Resumable<Chain | 'stop' | null> {
  const edges: Edge[][] = [];
  const ends: (readonly number[])[] = [];
  const open: Configuration[] = [];
  const indices = new Map<string, number>();

  const indexOf = (configuration: Configuration): number => {
    const isEnd = configuration.items.length === 0;
    const key = isEnd ? configuration.locals.join() : configurationKey(configuration);
    let number = indices.get(key);
    if (number === undefined) {
      number = isEnd ? ~(ends.push(configuration.locals) - 1) : open.push(configuration) - 1;
      indices.set(key, number);
    }
    return number;
  };

  indexOf(represent(steps.initial(), -1));
  // The list grows during the loop. An expanded entry is deleted, to free memory.
  for (let number = 0; number < open.length; number++) {
    if (open.length + ends.length > limits.states) return null;
    if (number % PROGRESS_INTERVAL === PROGRESS_INTERVAL - 1) {
      const request = yield { states: number + ends.length, waiting: open.length - number, undecided: 1 };
      if (request === 'stop') return 'stop';
    }
    const configuration = open[number] as Configuration;
    delete open[number];
    const now = configuration.dues[0] as number;
    edges.push(
      steps.next(configuration).map(({ what, chance, step }) => {
        const first = what.dues[0];
        const shift = first === undefined || first <= since ? 0 : first - since;
        const moved = shift === 0 ? what : shiftTime(what, since);
        return { to: indexOf(represent(moved, now - shift)), chance, step };
      }),
    );
  }
  return { edges, ends };
}
