import { checkInteger } from '../../util/argument-checks.js';
import { markAsCache } from '../../util/cache-marker.js';
/*
 * The tree of relayed orders of the Byzantine generals. An order is known by all who have passed it on: [0, 1, 3] is "3
 * says that 1 says that the commander said …". A lieutenant hears the orders of a round in one fixed order, so that a text
 * with a letter for each is enough.
 */

/** Who has passed an order on, the commander first. */
export type Path = readonly number[];

/** The commander is node 0; all others are lieutenants. */
export const COMMANDER = 0;

/** All lieutenants but some. */
export const lieutenants = (nodes: number, ...but: readonly number[]): number[] =>
  Array.from({ length: nodes - 1 }, (_, i) => i + 1).filter((one) => !but.includes(one));

/** The orders that a lieutenant hears in a round, from round 0, in which there is the commander's alone. */
export const pathsTo = remembered((lieutenant: number, nodes: number, round: number): readonly Path[] =>
  pathsAmong(lieutenants(nodes, lieutenant), round),
);

/** By who said it last, then by who said it before, and so on. */
function pathsAmong(tellers: readonly number[], round: number): Path[] {
  if (round === 0) return [[COMMANDER]];
  return tellers.flatMap((last) => {
    const earlier = tellers.filter((one) => one !== last);
    return pathsAmong(earlier, round - 1).map((path) => [...path, last]);
  });
}

/** The places, among the orders that a lieutenant hears in a round, of those that `from` tells it. */
export const indexesFrom = remembered((lieutenant: number, nodes: number, round: number, from: number) =>
  pathsTo(lieutenant, nodes, round).flatMap((path, place) => (path.at(-1) === from ? [place] : [])),
);

/** The places, among the orders that a lieutenant hears in a round, of those that have not gone through `other`. */
export const indexesWithout = remembered((lieutenant: number, nodes: number, round: number, other: number) =>
  pathsTo(lieutenant, nodes, round).flatMap((path, place) => (path.includes(other) ? [] : [place])),
);

/** For each order that a lieutenant hears in a round, the places in the next round of what others say about it. */
export const childIndexes = remembered((lieutenant: number, nodes: number, round: number) => {
  const next = new Map(
    pathsTo(lieutenant, nodes, round + 1).map((path, place) => [path.join(' '), place] as const),
  );
  return pathsTo(lieutenant, nodes, round).map((path) =>
    lieutenants(nodes, lieutenant, ...path).map((teller) => next.get([...path, teller].join(' ')) as number),
  );
});

/**
 * How many orders OM(m) sends, the commander's included: the sum of (n − 1)(n − 2) … (n − 1 − k) over the rounds k = 0 … m.
 * OM(m) ends where everybody has passed on what everybody else said: m is at most n − 2.
 *
 * @throws ArgumentError where these are no whole numbers, at least 2 nodes and a depth of at least 0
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

/** The same function, which works each answer out once. */
function remembered<Answer>(answer: (...given: number[]) => Answer) {
  const known = markAsCache(new Map<string, Answer>());
  return (...given: number[]): Answer => {
    const key = given.join();
    const found = known.get(key) ?? answer(...given);
    known.set(key, found);
    return found;
  };
}
