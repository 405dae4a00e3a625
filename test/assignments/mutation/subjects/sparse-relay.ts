import type { Subject } from '../subject.ts';

type Rule = (id: number, nodes: number, losses: number) => number[];

/** Counts the paths from node 0 that share no message. By Menger's theorem, it takes that many losses to cut them all. */
function countPaths(graph: number[][], target: number): number {
  const edges = graph.flatMap((receivers, from) => receivers.map((to) => ({ from, to })));
  function augment(node: number, seen: Set<number>): boolean {
    if (node === target) return true;
    seen.add(node);
    const edge = edges.find(({ from, to }) => from === node && !seen.has(to) && augment(to, seen));
    if (edge) [edge.from, edge.to] = [edge.to, edge.from];
    return edge !== undefined;
  }
  let paths = 0;
  while (augment(0, new Set())) paths += 1;
  return paths;
}

function isSparseAndTolerant(rule: Rule): boolean {
  // Two sizes more than the check tries.
  for (let nodes = 3; nodes <= 10; nodes++) {
    const followers = [...Array(nodes).keys()].slice(1);
    for (let losses = 1; losses <= nodes - 2; losses++) {
      const graph = [followers, ...followers.map((id) => rule(id, nodes, losses))];
      if (graph.flat().length > (losses + 1) * (nodes - 1)) return false;
      if (followers.some((id) => countPaths(graph, id) <= losses)) return false;
    }
  }
  return true;
}

export const subjects: Subject[] = [
  {
    id: 'sparseRelay',
    designs: {
      'the next few':
        'const answer = (id, n, k) => Array.from({ length: k }, (_, i) => 1 + ((id + i) % (n - 1)));',
      'copies round a ring': 'const answer = (id, n, k) => Array(k).fill(id === 1 ? n - 1 : id - 1);',
    },
    oracle: isSparseAndTolerant,
  },
];
