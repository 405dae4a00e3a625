/**
 * A set of node ids, such as those that have voted. It is a sorted array, so equal sets are equal values regardless of
 * arrival order.
 */
export type Voters = readonly number[];

/**
 * Adds a node to a set of voters. Returns the same array if the node is already in it.
 *
 * A protocol that only counts votes counts a duplicated message twice, and may mistake two of four nodes for a
 * majority. Tracking the set of voters avoids that.
 *
 * @example
 * withVoter([0, 3], 1)   // [0, 1, 3]
 * withVoter([0, 3], 3)   // [0, 3]
 */
export function withVoter(voters: Voters, node: number): Voters {
  let place = voters.length;
  while (place > 0 && (voters[place - 1] as number) >= node) place--;
  if (voters[place] === node) return voters;
  // A loop, because slicing and spreading the frozen array stood out in profiles of the built-in protocols.
  const result: number[] = [];
  for (let i = 0; i <= voters.length; i++)
    result.push(i === place ? node : (voters[i < place ? i : i - 1] as number));
  return result;
}
