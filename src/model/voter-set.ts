/**
 * A set of nodes: those that have voted, answered or acknowledged something. It is a list of their numbers, ascending,
 * so that it does not depend on the order in which they came, and equal sets are equal values.
 */
export type Voters = readonly number[];

/**
 * Adds a voter; returns the very same array where it is in the set already.
 *
 * A network may deliver a message twice. A protocol that only counts votes then counts a voter twice, and may take two nodes
 * of four for a majority. One that keeps the set of voters does not.
 *
 * @example
 * withVoter([0, 3], 1)   // [0, 1, 3]
 * withVoter([0, 3], 3)   // [0, 3]
 */
export function withVoter(voters: Voters, node: number): Voters {
  let place = voters.length;
  while (place > 0 && (voters[place - 1] as number) >= node) place--;
  return voters[place] === node ? voters : [...voters.slice(0, place), node, ...voters.slice(place)];
}
