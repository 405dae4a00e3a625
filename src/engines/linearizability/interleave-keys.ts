/*
 * Checks a history for `linearize.ts` if its object has independent keys (`per-key.ts`). It first finds an order for
 * the calls of each key (`order-search.ts`), and then merges these orders into one.
 *
 * The merge can fail only if timestamps tie. For example, let x and y be registers that hold 0. Within one ms, node 0
 * writes 1 to x and then reads 0 from y, while node 1 writes 1 to y and then reads 0 from x. Each key has an order,
 * with the read first. But each node wrote before it read, so the four calls form a cycle, and the history is not
 * linearizable.
 */
import { groupBy } from '../../util/algorithms/collections.js';
import { precedesInTie, type TimedCall } from './history.js';
import type { Constraint, OrderSearch } from './order-search.js';
import type { Keyed } from './per-key.js';
import { type MemoryUse, SearchLimitError } from './search-budget.js';

type AnyCall = TimedCall<unknown>;

/** Returns a new search for the calls of one key. */
export type CreateSearch = (
  calls: readonly AnyCall[],
  key: string,
  maxSteps: number,
  memory?: MemoryUse,
) => OrderSearch;

/** A key's allowance in the first round, which is enough for most, and its growth from round to round. */
const STEPS_PER_OPERATION = 64;
const GROWTH = 8;

/**
 * Finds a linearization of a history with independent keys, or returns null if there is none.
 *
 * The keys take turns with a growing number of steps, so that a hard key cannot hide a violation on another. Each turn
 * starts afresh, which repeats some work but keeps only one search in memory.
 *
 * @param sorted the whole history, sorted by `sortHistory`
 * @throws SearchLimitError if a key reaches a limit, and the others are linearizable
 */
export function linearizeKeys(
  sorted: readonly AnyCall[],
  { keyOf }: Keyed,
  maxSteps: number,
  createSearch: CreateSearch,
): AnyCall[] | null {
  // Calls are told apart by identity, so an entry that is listed again needs a copy.
  const distinct = new Set<AnyCall>();
  for (const call of sorted) distinct.add(distinct.has(call) ? { ...call } : call);
  const calls = [...distinct];
  const open = groupBy(calls, ({ operation }) => keyOf(operation));
  const solved: KeyOrder[] = [];
  const mergeMemory = { bytes: 0 };
  const failures: SearchLimitError[] = [];
  for (let allowance = STEPS_PER_OPERATION; open.size > 0; allowance *= GROWTH) {
    for (const [key, own] of open) {
      const steps = open.size === 1 ? maxSteps : Math.min(maxSteps, allowance * own.length);
      try {
        const order = createSearch(own, key, steps).findOrder([]);
        if (order === null) return null;
        solved.push({ calls: own, order, createSearch: () => createSearch(own, key, maxSteps, mergeMemory) });
      } catch (error) {
        if (!(error instanceof SearchLimitError)) throw error;
        if (error.limit === 'steps' && steps < maxSteps) continue;
        failures.push(error);
      }
      open.delete(key);
    }
  }
  // Even without the hard keys, the orders of the others may contradict each other.
  const order = mergeKeys(calls, solved);
  const [first] = failures;
  if (order === null || first === undefined) return order;
  throw new SearchLimitError(
    first.message,
    first.limit,
    failures.flatMap(({ keys }) => keys),
  );
}

/** A linearization of the calls of one key. */
export interface KeyOrder {
  readonly calls: readonly AnyCall[];
  readonly order: readonly AnyCall[];
  /** Returns a search for other linearizations. */
  readonly createSearch: () => OrderSearch;
}

/**
 * Finds a linearization of a history from linearizations of its keys.
 *
 * If timestamps never tie, these can always be merged (Herlihy and Wing's locality theorem). But a node's own order
 * within one ms is not shared by the other nodes, so two keys may need opposite orders. The merge then finds a cycle, and
 * at least one key on it must change. The search tries each change in turn, and jumps back over those that played no
 * part in a failure.
 *
 * @param sorted the whole history, sorted by `sortHistory`. Calls of other keys than those in `orders` are left out.
 */
function mergeKeys(sorted: readonly AnyCall[], orders: readonly KeyOrder[]): AnyCall[] | null {
  const keys = new Map<AnyCall, Key>();
  for (const { calls, order, createSearch } of orders) {
    const key = { createSearch, order, constraints: [] };
    for (const call of calls) keys.set(call, key);
  }
  const merge = createMerger(
    sorted.filter((call) => keys.has(call)),
    keys,
  );

  /** Returns a linearization, or else the constraints that together rule one out. */
  function resolve(): AnyCall[] | Set<Constraint> {
    const merged = merge();
    if ('order' in merged) return merged.order;
    const blamed = new Set<Constraint>();
    for (const constraint of merged.alternatives) {
      const result = resolveWith(constraint);
      if (Array.isArray(result) || !result.delete(constraint)) return result;
      for (const other of result) blamed.add(other);
    }
    return blamed;
  }

  function resolveWith(constraint: Constraint): AnyCall[] | Set<Constraint> {
    const key = keys.get(constraint.first) as Key;
    key.search ??= key.createSearch();
    const { search, order, constraints } = key;
    const all = [...constraints, constraint];
    const changed = search.findOrder(all);
    if (changed === null) {
      const failsAlone = constraints.length === 0 || search.findOrder([constraint]) === null;
      return new Set(failsAlone ? [constraint] : all);
    }
    Object.assign(key, { order: changed, constraints: all });
    const result = resolve();
    Object.assign(key, { order, constraints });
    return result;
  }

  const result = resolve();
  return Array.isArray(result) ? result : null;
}

interface Key {
  readonly createSearch: () => OrderSearch;
  search?: OrderSearch;
  /** Its current linearization, and the constraints under which that was found. */
  order: readonly AnyCall[];
  constraints: readonly Constraint[];
}

/** The merged order, or else constraints of which every linearization satisfies at least one. */
type Merged = { readonly order: AnyCall[] } | { readonly alternatives: readonly Constraint[] };

/** Returns a function that merges the keys' current orders by a depth-first topological sort. */
function createMerger(calls: readonly AnyCall[], keys: ReadonlyMap<AnyCall, Key>): () => Merged {
  const ranks = new Map(calls.map((call, rank) => [call, rank]));
  const byAnswer = calls
    .filter(({ answered }) => answered !== null)
    .sort((a, b) => (a.answered as number) - (b.answered as number));
  const byMoment = groupBy(byAnswer, ({ node, answered }) => `${node} ${answered}`);
  const isTiedBefore = (a: AnyCall, b: AnyCall) =>
    precedesInTie(a, b) && (ranks.get(a) as number) < (ranks.get(b) as number);

  return () => {
    const merged = new Set<AnyCall>();
    const positions = new Map<Key, number>();
    const keyOf = (call: AnyCall) => keys.get(call) as Key;
    const nextOf = (key: Key) => key.order[positions.get(key) ?? 0] as AnyCall;
    // In order of their answers, so the calls of earlier milliseconds never hold up another one.
    for (const call of byAnswer) {
      // Each goal must precede the next call in the key of the goal before it.
      const goals = [call];
      for (let goal = goals.at(-1); goal !== undefined; goal = goals.at(-1)) {
        if (merged.has(goal)) {
          goals.pop();
          continue;
        }
        const key = keyOf(goal);
        const next = nextOf(key);
        const blocker = byMoment
          .get(`${next.node} ${next.called}`)
          ?.find((other) => !merged.has(other) && isTiedBefore(other, next));
        if (blocker === undefined) {
          merged.add(next);
          positions.set(key, (positions.get(key) ?? 0) + 1);
          continue;
        }
        const start = goals.findIndex((other) => keyOf(other) === keyOf(blocker));
        goals.push(blocker);
        if (start < 0) continue;
        const cycle = goals.slice(start + 1).map((first) => ({ first, second: nextOf(keyOf(first)) }));
        return {
          alternatives: cycle.filter(({ first, second }) => first !== second && !isTiedBefore(second, first)),
        };
      }
    }
    return { order: [...merged] };
  };
}
