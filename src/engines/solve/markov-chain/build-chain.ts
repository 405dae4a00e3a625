import type { Polynomial } from '../algebra/polynomial.js';
import { type Configuration, configurationKey } from '../configuration.js';
import type { Resumable, SolverContext } from '../propagate-probabilities.js';
import { shiftTime } from './time-shift.js';

/** A transition of the chain. */
export interface Edge {
  /** The number of a state, or `~i` for the end `ends[i]`. */
  readonly to: number;
  readonly chance: Polynomial;
  /** The number of the step that was taken; null where none was. */
  readonly step: number | null;
}

/**
 * A protocol that may run for ever, as an absorbing Markov chain. Configurations that differ only by the time are one
 * state, so the chain has cycles.
 */
export interface Chain {
  /** For each state its transitions. The first state is the initial one. */
  readonly edges: readonly (readonly Edge[])[];
  /** For each end the nodes' last local states. */
  readonly ends: readonly (readonly number[])[];
}

const PIECE = 1024;

/**
 * All states, and the probabilities of the transitions between them.
 *
 * @param since the time after which nothing depends on the clock any more: no partition begins or ends
 * @returns null where there are more states than the limit; 'stop' where it was stopped
 */
export function* buildChain(
  { steps, limits, symmetry: { represent } }: SolverContext,
  since: number,
): Resumable<Chain | 'stop' | null> {
  const edges: Edge[][] = [];
  const ends: (readonly number[])[] = [];
  const open: Configuration[] = [];
  const numbers = new Map<string, number>();

  const numberOf = (configuration: Configuration): number => {
    const isEnd = configuration.items.length === 0;
    const key = isEnd ? configuration.locals.join() : configurationKey(configuration);
    let number = numbers.get(key);
    if (number === undefined) {
      number = isEnd ? ~(ends.push(configuration.locals) - 1) : open.push(configuration) - 1;
      numbers.set(key, number);
    }
    return number;
  };

  numberOf(represent(steps.beginning(), -1));
  // The list grows during the loop. An expanded entry is deleted, to free memory.
  for (let number = 0; number < open.length; number++) {
    if (open.length + ends.length > limits.states) return null;
    if (number % PIECE === PIECE - 1) {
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
        return { to: numberOf(represent(moved, now - shift)), chance, step };
      }),
    );
  }
  return { edges, ends };
}
