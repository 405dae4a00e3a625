/*
 * Solves a protocol with runs of unbounded length, such as one that resends until it is acknowledged, as an absorbing
 * Markov chain. `../propagate-probabilities.ts` hands over to it when it meets a configuration again at a later time.
 * It starts from the beginning, builds the chain (`build-chain.ts`), checks that every run can end, and computes the
 * probability of each final state (`expected-visits.ts`). That last stage has a work budget of its own, so that bounds
 * can still be computed if it fails.
 */
import { handlerName, type NodeEvent } from '../../../model/event.js';
import type { System } from '../../../model/system.js';
import { evaluate, isConstant, type Polynomial, ZERO } from '../algebra/polynomial.js';
import type { RationalFunction } from '../algebra/rational-function.js';
import type { Rational } from '../algebra/rational-number.js';
import { NoSolutionError } from '../errors.js';
import type { ChainLimit, Distribution, Resumable, SolverContext } from '../propagate-probabilities.js';
import type { Transitions } from '../transitions.js';
import { limitWork, WorkLimitError } from '../work-limit.js';
import { buildChain, type Chain, type Component, sortComponents } from './build-chain.js';
import { computeVisits } from './expected-visits.js';

/** Keeps exponents representable, even in a product of two polynomials. */
export const MAX_CHAIN_DRAWS = 10_000;

/**
 * @returns the distribution, the limit that the chain exceeds, or 'stop' if interrupted
 * @throws ArgumentError if a reachable state cannot reach a final state
 */
export function* solveChain(
  context: SolverContext,
  system: System,
): Resumable<Distribution | 'stop' | ChainLimit> {
  const chain = yield* buildChain(context, findLastPartitionChange(system));
  if (chain === null) return 'states';
  if (chain === 'stop') return chain;
  const components = sortComponents(chain);
  rejectClosedComponent(chain, components, context.steps);
  if (countDraws(chain, components) > MAX_CHAIN_DRAWS) return 'draws';
  const cycles = components.some(({ isCycle }) => isCycle);
  const progress = { states: chain.edges.length + chain.ends.length, waiting: 0, undecided: 1 };
  const work = limitWork(
    computeVisits(chain, components, context.counting),
    context.limits.work,
    system.name,
  );
  let done: ReturnType<typeof work.next>;
  try {
    for (done = work.next(); !done.done; done = work.next()) if ((yield progress) === 'stop') return 'stop';
  } catch (error) {
    if (error instanceof WorkLimitError) return 'work';
    throw error;
  }
  const { ends, steps } = done.value;
  return {
    ends: chain.ends.map((locals, i) => ({ locals, weight: ends[i] as RationalFunction })),
    steps,
    undecided: ZERO,
    states: progress.states,
    stopped: null,
    chainLimit: null,
    cycles,
    mayNotTerminate: (values) => cycles && mayNotTerminate(chain, values),
  };
}

/** The time at which the last partition ends, or begins if it never ends. After it, only relative times matter. */
export const findLastPartitionChange = ({ network: { partitions } }: System): number =>
  Math.max(0, ...partitions.map(({ from, until }) => (until === Infinity ? from : until)));

/** The number of random choices that depend on an unknown on the longest path, counting each state of a cycle once. */
function countDraws({ edges }: Chain, components: readonly Component[]): number {
  const before = new Map<number, number>();
  let max = 0;
  for (const { states } of components) {
    const own = states.filter((state) => edges[state]?.some(({ chance }) => !isConstant(chance))).length;
    const draws = own + states.reduce((all, state) => Math.max(all, before.get(state) ?? 0), 0);
    max = Math.max(max, draws);
    for (const state of states) {
      for (const { to } of edges[state] ?? []) before.set(to, Math.max(before.get(to) ?? 0, draws));
    }
  }
  return max;
}

function rejectClosedComponent(
  { edges }: Chain,
  components: readonly Component[],
  { causes, tables }: Transitions,
): void {
  const closed = components.find(({ isClosed }) => isClosed);
  if (closed === undefined) return;
  const steps = closed.states.flatMap((state) => edges[state]?.flatMap(({ step }) => step ?? []) ?? []);
  const looping = new Set(
    steps.flatMap((step) => {
      const { local, event } = causes[step] as Transitions['causes'][number];
      // A crashed node does nothing, so the message omits it.
      if (tables.locals[local]?.up === false) return [];
      return `node ${tables.to[event]} (${handlerName(tables.events[event] as NodeEvent)})`;
    }),
  );
  throw new NoSolutionError(
    'solve evaluates outcomes at the end of a run, but this protocol can enter a loop that never ends: ' +
      `${[...looping].join(', ')}. Make it stop once it has decided, for example by not setting the timer again, ` +
      'or compute bounds with limits: { states: 10_000, draws: 100 }.',
  );
}

/**
 * Whether a run may never terminate at these values of the unknowns. For example, a protocol that resends until it is
 * acknowledged terminates at every loss rate except 1.
 */
function mayNotTerminate({ edges }: Chain, values: readonly Rational[]): boolean {
  // Strictly between 0 and 1 every transition is possible, and the chain is known to be absorbing.
  if (values.every(({ numerator, denominator }) => numerator !== 0n && numerator !== denominator))
    return false;
  const cache = new Map<Polynomial, boolean>();
  const isPossible = (chance: Polynomial): boolean => {
    const possible = cache.get(chance) ?? evaluate(chance, values).numerator !== 0n;
    cache.set(chance, possible);
    return possible;
  };
  const reached = new Set([0]);
  const predecessors = new Map<number, number[]>();
  for (const state of reached) {
    for (const { to, chance } of edges[state] ?? []) {
      if (!isPossible(chance)) continue;
      const sources = predecessors.get(to) ?? [];
      predecessors.set(to, sources);
      sources.push(state);
      if (to >= 0) reached.add(to);
    }
  }
  const terminating = new Set([...predecessors.keys()].filter((to) => to < 0));
  for (const state of terminating)
    for (const earlier of predecessors.get(state) ?? []) terminating.add(earlier);
  return [...reached].some((state) => !terminating.has(state));
}
