import { handlerName, type NodeEvent } from '../../../model/event.js';
import type { System } from '../../../model/system.js';
import { ZERO } from '../algebra/polynomial.js';
import type { RationalFunction } from '../algebra/rational-function.js';
import { NoSolutionError } from '../no-solution-error.js';
import type { Distribution, Resumable, SolverContext } from '../propagate-probabilities.js';
import type { Transitions } from '../transitions.js';
import { buildChain, type Chain } from './build-chain.js';
import { type Component, sortedComponents } from './components.js';
import { computeVisits } from './expected-visits.js';
import { mayNotTerminate } from './termination.js';

/** A cycle with more states than this would take too long. */
const MOST_IN_CYCLE = 2000;

/** The degree of a polynomial is limited: with so many draws, a product of two stays below the limit. */
const MOST_DRAWS = 10_000;

/**
 * Solves a protocol that may go on for any time, as a Markov chain.
 *
 * @returns null where it is too large for that; 'stop' where it was stopped
 * @throws ArgumentError where a run may never end
 */
export function* solveChain(plan: SolverContext, system: System): Resumable<Distribution | 'stop' | null> {
  const chain = yield* buildChain(plan, lastPartitionEnd(system));
  if (chain === null || chain === 'stop') return chain;
  const parts = sortedComponents(chain);
  refuseClosed(chain, parts, plan.steps);
  if (parts.some(({ states, isCycle }) => isCycle && states.length > MOST_IN_CYCLE)) return null;
  if (drawsOf(chain, parts) > MOST_DRAWS) return null;
  const cycles = parts.some(({ isCycle }) => isCycle);
  const progress = { states: chain.edges.length + chain.ends.length, waiting: 0, undecided: 1 };
  const work = computeVisits(chain, parts, plan.counting);
  let done = work.next();
  while (!done.done) {
    if ((yield progress) === 'stop') return 'stop';
    done = work.next();
  }
  const { ends, steps } = done.value;
  return {
    ends: chain.ends.map((locals, i) => ({ locals, weight: ends[i] as RationalFunction })),
    steps,
    undecided: ZERO,
    states: progress.states,
    stopped: null,
    cycles,
    hasTrap: (values) => cycles && mayNotTerminate(chain, values),
  };
}

/** When the last partition has ended: from then on only the time between two events matters. */
export const lastPartitionEnd = ({ network: { partitions } }: System): number =>
  Math.max(0, ...partitions.map(({ until }) => until));

/** How often chance decides on the longest path to an end, where each state of a cycle counts once. */
function drawsOf({ edges }: Chain, parts: readonly Component[]): number {
  const before = new Map<number, number>();
  let most = 0;
  for (const { states } of parts) {
    const own = states.filter((one) => (edges[one]?.length ?? 0) > 1).length;
    const draws = own + states.reduce((all, one) => Math.max(all, before.get(one) ?? 0), 0);
    most = Math.max(most, draws);
    for (const one of states) {
      for (const { to } of edges[one] ?? []) before.set(to, Math.max(before.get(to) ?? 0, draws));
    }
  }
  return most;
}

function refuseClosed({ edges }: Chain, parts: readonly Component[], { causes, tables }: Transitions): void {
  const closed = parts.find(({ isClosed }) => isClosed);
  if (closed === undefined) return;
  const steps = closed.states.flatMap((one) => edges[one]?.flatMap(({ step }) => step ?? []) ?? []);
  const doing = new Set(
    steps.flatMap((step) => {
      const { local, event } = causes[step] as Transitions['causes'][number];
      // A node that is down does nothing, so it is not named.
      if (tables.locals[local]?.up === false) return [];
      return `node ${tables.to[event]} (${handlerName(tables.events[event] as NodeEvent)})`;
    }),
  );
  const [first, ...others] = doing;
  throw new NoSolutionError(
    `solve needs runs that end, since outcomes are asked at the end, but this protocol comes to where it never ends: ` +
      `${first}${others.length > 0 ? `, with ${others.join(', ')},` : ''} goes on for ever. Let it stop once all is ` +
      'decided, as by not setting the timer again; or take bounds, with limits: { states: 10_000, draws: 100 }.',
  );
}
