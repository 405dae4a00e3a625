import alea from 'seedrandom/lib/alea.js';
import { listNodes } from '../util/algorithms/collections.js';
import {
  checkArray,
  checkChoice,
  checkInteger,
  checkOptionNames,
  checkProbability,
  formatValue,
  invalidArgument,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';

/*
 * The network connects every pair of nodes. A topology selects the channels that a protocol uses.
 */

/** A directed graph of channels: `out[from]` lists the nodes that `from` can send to. */
export interface Topology {
  readonly out: readonly (readonly number[])[];
}

/** The predefined topologies. */
export type Shape = 'complete' | 'ring' | 'line' | 'star';

const shapes: { readonly [shape in Shape]: (node: number, nodes: number) => readonly number[] } = {
  complete: (node, nodes) => listNodes(nodes).filter((other) => other !== node),
  ring: (node, nodes) => (nodes === 1 ? [] : [(node + 1) % nodes]),
  line: (node, nodes) => [node - 1, node + 1].filter((other) => other >= 0 && other < nodes),
  star: (node, nodes) => (node === 0 ? listNodes(nodes).slice(1) : [0]),
};

/**
 * The names of the shapes that `topology` makes.
 *
 * @example
 * topologyShapes   // ['complete', 'ring', 'line', 'star']
 */
export const topologyShapes = Object.freeze(Object.keys(shapes)) as readonly Shape[];

/**
 * Creates a predefined topology: `complete` (all pairs), `ring` (one way, each node to the next), `line` (both ways) or
 * `star` (both ways, centred on node 0).
 *
 * @param nodes the number of nodes, 1 to 1000
 * @throws ArgumentError for another name, or a number out of range
 * @example
 * topology('ring', 3).out   // [[1], [2], [0]]
 * topology('star', 3).out   // [[1, 2], [0], [0]]
 */
export function topology(shape: Shape, nodes: number): Topology {
  checkChoice('shape of topology()', shape, topologyShapes);
  checkInteger('nodes of topology()', nodes, 1, 1000);
  return { out: listNodes(nodes).map((node) => shapes[shape](node, nodes)) };
}

/**
 * Creates a random directed graph in which each of the n (n − 1) possible channels exists independently with the same
 * probability. It may be disconnected: see `isStronglyConnected`.
 *
 * Source: E. N. Gilbert, "Random graphs", Annals of Mathematical Statistics 30 (1959), with directed edges.
 *
 * @param nodes the number of nodes, 1 to 1000
 * @param chance the probability of each channel
 * @param seed a number or a string. The same seed gives the same channels on every platform.
 * @throws ArgumentError if an argument is out of range
 * @example
 * randomTopology(3, 1).out   // [[1, 2], [0, 2], [0, 1]]
 */
export function randomTopology(nodes: number, chance: number, seed: number | string = 1): Topology {
  checkInteger('nodes of randomTopology', nodes, 1, 1000);
  checkProbability('chance of randomTopology', chance);
  if (typeof seed !== 'string' && !Number.isFinite(seed)) {
    throw invalidArgument('seed of randomTopology', 'a number or a string', seed);
  }
  const random = alea(`topology ${seed}`);
  return {
    out: listNodes(nodes).map((node) => shapes.complete(node, nodes).filter(() => random() < chance)),
  };
}

/**
 * Lists the channels of a topology, ordered by sender.
 *
 * @throws ArgumentError if the topology is invalid
 * @example
 * channelsOf(topology('line', 3)).length   // 4
 * channelsOf(topology('ring', 2))          // [{ from: 0, to: 1 }, { from: 1, to: 0 }]
 */
export function channelsOf(given: Topology): { from: number; to: number }[] {
  return checkTopology('channelsOf', given).out.flatMap((out, from) => out.map((to) => ({ from, to })));
}

/**
 * Computes the number of hops on a shortest path from node `from` to each node, or Infinity if it is unreachable.
 *
 * @throws ArgumentError if the topology is invalid or does not contain `from`
 * @example
 * distancesFrom(topology('ring', 4), 1)                // [3, 0, 1, 2]
 * Math.max(...distancesFrom(topology('star', 9), 5))   // 2
 */
export function distancesFrom(given: Topology, from: number): number[] {
  const { out } = checkTopology('distancesFrom', given);
  checkInteger('from of distancesFrom', from, 0, out.length - 1);
  const distances = out.map((_, node) => (node === from ? 0 : Infinity));
  const reached = [from];
  for (const node of reached) {
    for (const next of out[node] as readonly number[]) {
      if (distances[next] !== Infinity) continue;
      distances[next] = (distances[node] as number) + 1;
      reached.push(next);
    }
  }
  return distances;
}

/**
 * Tests whether every node can reach every other node.
 *
 * @throws ArgumentError if the topology is invalid
 * @example
 * isStronglyConnected(topology('ring', 5))    // true
 * isStronglyConnected({ out: [[1], []] })     // false
 */
export function isStronglyConnected(given: Topology): boolean {
  const { out } = checkTopology('isStronglyConnected', given);
  // Node 0 must reach every node, both in the graph and in its reverse.
  const reversed = { out: out.map((_, to) => sendersTo(given, to)) };
  return [given, reversed].every((graph) => !distancesFrom(graph, 0).includes(Infinity));
}

/** Lists the nodes that have a channel to `node`. */
export const sendersTo = ({ out }: Topology, node: number): number[] =>
  listNodes(out.length).filter((from) => out[from]?.includes(node));

/** Validates a topology that was passed to the function `what`, and returns it. */
export function checkTopology(what: string, given: unknown): Topology {
  if (!Array.isArray((given as Topology | null | undefined)?.out)) {
    throw new ArgumentError(
      `${what} takes a topology, such as topology('ring', 3), but was given ${formatValue(given)}.`,
    );
  }
  checkOptionNames('A topology', given, ['out']);
  const { out } = given as Topology;
  checkInteger('The number of nodes of a topology', out.length, 1);
  for (const [from, targets] of out.entries()) {
    const seen = new Set([from]);
    for (const to of checkArray(`out[${from}] of a topology`, targets) as readonly number[]) {
      checkInteger(`A node in out[${from}] of a topology`, to, 0, out.length - 1);
      if (seen.has(to)) {
        const problem = to === from ? 'the node itself' : `node ${to} twice`;
        throw new ArgumentError(`\`out[${from}]\` of a topology lists ${problem}. Remove that entry.`);
      }
      seen.add(to);
    }
  }
  return given as Topology;
}
