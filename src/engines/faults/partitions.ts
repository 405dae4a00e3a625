import type { System } from '../../model/system.js';

/**
 * Returns a function that tests whether a partition separates two nodes at a given time, or null if the network has no
 * partitions. Nodes that a partition does not list form one more group.
 */
export function createPartitionTest({
  nodes,
  network,
}: Pick<System, 'nodes'> & { readonly network: Pick<System['network'], 'partitions'> }):
  | ((from: number, to: number, time: number) => boolean)
  | null {
  if (network.partitions.length === 0) return null;
  const partitions = network.partitions.map(({ from, until, groups }) => {
    const group = new Int32Array(nodes);
    for (const [i, members] of groups.entries()) for (const node of members) group[node] = i + 1;
    return { begin: from, until, group };
  });
  return (from, to, time) =>
    partitions.some(({ begin, until, group }) => time >= begin && time < until && group[from] !== group[to]);
}
