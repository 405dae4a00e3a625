/** OM(2) as a function of the traitors' choices, for the assignments that students work out by hand. */

import { listNodes } from '../../util/algorithms/collections.js';

export type Path = readonly number[];

/** The bit that arrives at a node along a path. */
export type Receive = (path: Path, to: number) => number;

const ROUNDS = 3;

/** A tie counts as 0. */
export const takeMajority = (votes: readonly number[]): number =>
  2 * votes.filter((vote) => vote === 1).length > votes.length ? 1 : 0;

/** Lists the lieutenants who relay an order with this path to `receiver`. */
export const listRelays = (nodes: number, path: Path, receiver: number): number[] =>
  listNodes(nodes).filter((node) => node !== receiver && !path.includes(node));

/** @param alter returns what the last node of `path` sends to `to`, if a loyal node would send `bit` */
export function relayOrders(order: number, alter: (path: Path, to: number, bit: number) => number): Receive {
  const receive: Receive = (path, to) =>
    alter(path, to, path.length === 1 ? order : receive(path.slice(0, -1), path.at(-1) as number));
  return receive;
}

/** Lists a lieutenant's votes on a path: what arrived along it, and then the result of each relay. */
export function listVotes(nodes: number, receive: Receive, lieutenant: number, path: Path = [0]): number[] {
  const relays = path.length === ROUNDS ? [] : listRelays(nodes, path, lieutenant);
  const results = relays.map((relay) =>
    takeMajority(listVotes(nodes, receive, lieutenant, [...path, relay])),
  );
  return [receive(path, lieutenant), ...results];
}
