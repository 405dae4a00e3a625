import { memoize } from '../../util/algorithms/memoize.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';

/*
 * The tree of relayed orders in the Byzantine generals algorithms. An order is identified by its relay path: [0, 1, 3]
 * means "3 says that 1 says that the commander said …". The paths of a round have a fixed order, so a string with one
 * character per path can hold the round's orders.
 */

/** The nodes that relayed an order, starting with the commander. */
export type Path = readonly number[];

/** The commander is node 0; all others are lieutenants. */
export const COMMANDER = 0;

/** Lists the lieutenants, except those in `excluded`. */
export function lieutenants(nodes: number, ...excluded: readonly number[]): number[] {
  const ids: number[] = [];
  for (let id = 1; id < nodes; id++) if (!excluded.includes(id)) ids.push(id);
  return ids;
}

/** Lists the paths of the orders that a lieutenant receives in a round. Round 0 has only the commander's order. */
export const pathsTo = memoize((lieutenant: number, nodes: number, round: number): readonly Path[] =>
  listPaths(lieutenants(nodes, lieutenant), round),
);

/** Lists paths ordered by their last node, then by the one before, and so on. */
function listPaths(relays: readonly number[], round: number): Path[] {
  if (round === 0) return [[COMMANDER]];
  return relays.flatMap((last) => {
    const earlier = relays.filter((one) => one !== last);
    return listPaths(earlier, round - 1).map((path) => [...path, last]);
  });
}

/** Returns the indexes in `pathsTo` of the orders sent by `from`. */
export const indexesFrom = memoize((lieutenant: number, nodes: number, round: number, from: number) =>
  pathsTo(lieutenant, nodes, round).flatMap((path, index) => (path.at(-1) === from ? [index] : [])),
);

/** Returns the indexes in `pathsTo` of the orders whose path does not include `other`. */
export const indexesWithout = memoize((lieutenant: number, nodes: number, round: number, other: number) =>
  pathsTo(lieutenant, nodes, round).flatMap((path, index) => (path.includes(other) ? [] : [index])),
);

/** Returns, for each order of a round, the indexes of its relayed copies in the next round. */
export const childIndexes = memoize((lieutenant: number, nodes: number, round: number) => {
  const next = new Map(
    pathsTo(lieutenant, nodes, round + 1).map((path, index) => [path.join(' '), index] as const),
  );
  return pathsTo(lieutenant, nodes, round).map((path) =>
    lieutenants(nodes, lieutenant, ...path).map((relay) => next.get([...path, relay].join(' ')) as number),
  );
});

/**
 * Computes the number of orders that OM(m) sends, including the commander's: the sum of (n − 1)(n − 2) … (n − 1 − k)
 * over the rounds k = 0 … m. A path cannot repeat a node, so m is at most n − 2.
 *
 * @throws ArgumentError unless `nodes` is an integer of at least 2 and `depth` an integer of at least 0
 * @example
 * [ordersSent(4, 1), ordersSent(7, 2), ordersSent(10, 3)]   // [9, 156, 3609]
 */
export function ordersSent(nodes: number, depth: number): number {
  checkInteger('nodes of ordersSent', nodes, 2);
  checkInteger('depth of ordersSent', depth, 0);
  let sum = 0;
  let orders = 1;
  for (let round = 0; round <= depth; round++) {
    orders *= nodes - 1 - round;
    sum += orders;
  }
  return sum;
}
