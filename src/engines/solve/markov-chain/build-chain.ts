/*
 * The first stage of `solve-chain.ts`: lists all configurations (`../configuration.ts`) of a protocol as the states of
 * a Markov chain, and sorts its strongly connected components. A state is *absorbing* if no event is pending, so that
 * the run has ended, and otherwise *transient*.
 *
 * For example, a node resends a request every 10 ms until it is answered. After one loss only its timer is pending, due
 * at 10 ms. After two, all is the same except that it is due at 20 ms. Both become one state, which lies on a cycle.
 */
import { addTime } from '../../../model/time.js';
import { stronglyConnectedComponents } from '../../../util/algorithms/strongly-connected-components.js';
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
        const shift = first === undefined || first <= since ? 0 : addTime(first, -since);
        const moved = shift === 0 ? what : shiftTime(what, since);
        return { to: indexOf(represent(moved, addTime(now, -shift))), chance, step };
      }),
    );
  }
  return { edges, ends };
}

/** A strongly connected component of a chain. */
export interface Component {
  readonly states: readonly number[];
  /** Whether it contains a cycle: it has several states or a self-loop. */
  readonly isCycle: boolean;
  /** Whether no edge leaves it, so that a run that enters it never terminates. */
  readonly isClosed: boolean;
}

/** Returns the strongly connected components of a chain in topological order. */
export function sortComponents({ edges }: Chain): Component[] {
  const successors = edges.map((those) => those.flatMap(({ to }) => (to >= 0 ? to : [])));
  const found = stronglyConnectedComponents(successors);
  const partOf: number[] = [];
  for (const [part, states] of found.entries()) for (const one of states) partOf[one] = part;
  const partsAfter = found.map((states) =>
    states.flatMap((one) => (successors[one] as number[]).map((to) => partOf[to] as number)),
  );
  /** How many edges lead to each part from others that are not in the order yet. */
  const leading = found.map(() => 0);
  const others = partsAfter.map((parts, part) => parts.filter((other) => other !== part));
  for (const other of others.flat()) leading[other] = (leading[other] as number) + 1;
  // The initial state is in the first part, from which all others are reached.
  const order = [0];
  for (const part of order) {
    for (const other of others[part] as number[]) {
      leading[other] = (leading[other] as number) - 1;
      if (leading[other] === 0) order.push(other);
    }
  }
  return order.map((part) => {
    const states = found[part] as number[];
    const ends = states.some((one) => edges[one]?.some(({ to }) => to < 0));
    return {
      states,
      isCycle: partsAfter[part]?.includes(part) === true,
      isClosed: !ends && others[part]?.length === 0,
    };
  });
}
