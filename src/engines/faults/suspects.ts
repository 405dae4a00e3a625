/*
 * Which nodes a search may make faulty. It never picks one in the system's `loyal`, and picks no other before all in `faulty`.
 *
 * Among five nodes with `loyal: [0]` and `faulty: [1]`, one traitor is node 1, and two are node 1 and any of nodes 2 to 4.
 */

import type { Parameters, System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listLiveNodes } from './faulty-nodes.js';

/** The lists of a system that say who may fail. */
export type Restriction = Pick<System, 'loyal' | 'faulty'>;

export const isRestricted = ({ loyal, faulty }: Restriction): boolean =>
  Boolean(loyal?.length || faulty?.length);

/**
 * Returns the fields of a result that name the restriction. A node that the user has made faulty is not called loyal.
 *
 * @param crashing the nodes that a budget lets crash, if it replaces the system's own crashes
 */
export function readRestriction(
  { loyal = [], faulty = [], faults }: System,
  crashing: readonly number[] = faults.crash.map(({ node }) => node),
): Restriction {
  const spared = loyal.filter((id) => !(id in faults.byzantine) && !crashing.includes(id));
  return { ...(spared.length > 0 && { loyal: spared }), ...(faulty.length > 0 && { faulty }) };
}

export const POSITION_ADVICE =
  'A grid says how many nodes fail. To say which, give the system a list: system({ ...old, faulty: [3] }) or system({ ...old, loyal: [0] }). To try several, write ({ position }) => system({ …, faulty: [position] }), and put `position` into the grid.';

/** Says how to choose the faulty nodes, if a grid has a name that tries to. */
export const adviseOnList = (name: string): string | undefined =>
  ['loyal', 'faulty', 'traitor', 'byzantine', 'position', 'positions'].includes(name)
    ? POSITION_ADVICE
    : undefined;

/** The names that the Byzantine experiments have for node 0. */
export const LEADER_PARAMETERS = ['commander', 'king', 'sender'];

/** Returns the lists that `commander`, `king` or `sender` sets, if it is 'loyal' or 'traitor'. */
export function restrictLeader(given: { readonly [name: string]: unknown }): Restriction {
  // The searches watch which names a protocol reads, so an absent one must not be looked up.
  const values = Object.entries(given).flatMap(([name, value]) =>
    LEADER_PARAMETERS.includes(name) ? value : [],
  );
  return {
    ...(values.includes('loyal') && { loyal: [0] }),
    ...(values.includes('traitor') && { faulty: [0] }),
  };
}

/** Lists the leader's parameters at a point of a grid that a protocol has left to the search. */
export const listOpenLeaders = (point: Parameters, taken: ReadonlySet<unknown>): string[] =>
  LEADER_PARAMETERS.filter(
    (name) => !taken.has(name) && ['loyal', 'traitor', 'worst'].includes(String(point[name])),
  );

/** Adds to a system's own lists what these parameters of a grid say about node 0. */
export function applyLeaders(system: System, point: Parameters, names: readonly string[]): System {
  const added = restrictLeader(Object.fromEntries(names.map((name) => [name, point[name]])));
  const isListed = (list: keyof Restriction): boolean => !added[list] || system[list]?.includes(0) === true;
  const isConsistent = !(system.loyal?.includes(0) && system.faulty?.includes(0));
  if (isListed('loyal') && isListed('faulty') && isConsistent) return system;
  const merge = (list: keyof Restriction): number[] => [
    ...new Set([...(added[list] ?? []), ...(system[list] ?? [])]),
  ];
  const [loyal, faulty] = [merge('loyal'), merge('faulty')];
  if (loyal.includes(0) && faulty.includes(0))
    throw new ArgumentError(
      `With ${names.map((name) => `${name}: '${point[name]}'`).join(' and ')} in the grid, node 0 would be in both \`loyal\` and \`faulty\`. Say whether it may fail either in the grid or in the system, and only once.`,
    );
  return { ...system, ...(loyal.length > 0 && { loyal }), ...(faulty.length > 0 && { faulty }) };
}

let restrictionsApplied = 0;

/** Counts how often a search has obeyed a system's `loyal` or `faulty`. A caller that compares two counts learns whether one did in between. */
export const countRestrictions = (): number => restrictionsApplied;

/** Divides the live nodes that may fail into those in `faulty`, and the others. */
function listCandidates(system: System): { first: number[]; others: number[] } {
  const { loyal = [], faulty = [] } = system;
  if (isRestricted(system)) restrictionsApplied++;
  const live = listLiveNodes(system).filter((node) => !loyal.includes(node));
  return {
    first: live.filter((node) => faulty.includes(node)),
    others: live.filter((node) => !faulty.includes(node)),
  };
}

/** A choice of up to `most` faulty nodes has all the `certain` ones, and any of the `possible` ones. */
export function listSuspects(system: System, most: number): { certain: number[]; possible: number[] } {
  const { first, others } = listCandidates(system);
  if (first.length > most) return { certain: [], possible: first };
  return { certain: first, possible: first.length === most ? [] : others };
}

/**
 * Refuses more faulty nodes than `loyal` leaves, because a result for them would claim too much.
 *
 * @param count the nodes to pick, besides those that the system makes faulty itself
 */
export function checkFaultyFit(system: System, count: number): void {
  const { loyal = [], nodes } = system;
  const { first, others } = listCandidates(system);
  const left = first.length + others.length;
  if (loyal.length === 0 || count <= left) return;
  throw new ArgumentError(
    `With loyal: [${loyal.join(', ')}], only ${left} of the ${nodes} nodes can still fail, but the call asks for ${count}. Use fewer faulty nodes, more nodes, or a shorter list in \`loyal\`.`,
  );
}

/** Whether a search for up to `most` faulty nodes may let these fail. A certain node that never does still counts. */
export function mayFailTogether(system: System, nodes: readonly number[], most: number): boolean {
  if (!isRestricted(system)) return true;
  const { certain, possible } = listSuspects(system, most);
  const others = nodes.filter((node) => !certain.includes(node));
  return others.every((node) => possible.includes(node)) && certain.length + new Set(others).size <= most;
}

/** Returns the allowed choice of faulty nodes that is nearest to the one that a search has drawn. An allowed one is unchanged. */
export function placeFaulty(system: System, drawn: readonly number[], most: number): number[] {
  if (!isRestricted(system)) return [...drawn];
  const { certain, possible } = listSuspects(system, most);
  // A node that may not fail yields to its next neighbour, so that the draws still reach every position.
  const place = [...certain, ...drawn.filter((node) => possible.includes(node))];
  const from = drawn.find((node) => !place.includes(node)) ?? 0;
  const preferred = new Set([...place, ...possible.filter((node) => node > from), ...possible]);
  return [...preferred].slice(0, Math.max(certain.length, drawn.length)).sort((a, b) => a - b);
}

/**
 * Chooses the nodes that are down from the start. They are the last ones, because node 0 usually leads, and few protocols can replace it.
 *
 * @param searched the number of nodes that a search picks besides. It has the first claim on `faulty`.
 */
export function chooseDownNodes(system: System, down: number, searched: number): number[] {
  const { first, others } = listCandidates(system);
  return [...first.slice(0, searched), ...others, ...first.slice(searched)].slice(-down);
}
