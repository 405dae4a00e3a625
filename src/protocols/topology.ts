import alea from 'seedrandom/lib/alea.js';
import {
  checkArray,
  checkChoice,
  checkInteger,
  checkOptionNames,
  checkProbability,
  formatValue,
} from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/*
 * Who has a channel to whom. A network carries messages between any two nodes; a topology says which of those
 * channels a protocol uses.
 */

/** Channels between nodes, one-way: `out[from]` are the nodes that `from` has a channel to. */
export interface Topology {
  readonly out: readonly (readonly number[])[];
}

/** The shapes that have a name. */
export type Shape = 'complete' | 'ring' | 'line' | 'star';

const shapes: { readonly [shape in Shape]: (node: number, nodes: number) => readonly number[] } = {
  complete: (node, nodes) => numbers(nodes).filter((other) => other !== node),
  ring: (node, nodes) => (nodes === 1 ? [] : [(node + 1) % nodes]),
  line: (node, nodes) => [node - 1, node + 1].filter((other) => other >= 0 && other < nodes),
  star: (node, nodes) => (node === 0 ? numbers(nodes).slice(1) : [0]),
};

const numbers = (count: number) => Array.from({ length: count }, (_, i) => i);

/**
 * The names of the shapes that `topology` makes.
 *
 * @example
 * topologyShapes   // ['complete', 'ring', 'line', 'star']
 */
export const topologyShapes = Object.freeze(Object.keys(shapes)) as readonly Shape[];

/**
 * A topology with a name: `complete` (everyone to everyone), `ring` (one way, each to the next), `line` (both ways) or
 * `star` (both ways, node 0 in the middle).
 *
 * @param nodes how many, 1 to 1000
 * @throws ArgumentError for another name, or a number out of range
 * @example
 * topology('ring', 3).out   // [[1], [2], [0]]
 * topology('star', 3).out   // [[1, 2], [0], [0]]
 */
export function topology(shape: Shape, nodes: number): Topology {
  checkChoice('shape of topology', shape, topologyShapes);
  checkInteger('nodes of topology', nodes, 1, 1000);
  return { out: numbers(nodes).map((node) => shapes[shape](node, nodes)) };
}

/**
 * A random digraph: each of the n (n − 1) possible channels is there with the same probability, for itself. It need not
 * lead everywhere: see `isStronglyConnected`.
 *
 * Source: E. N. Gilbert, "Random graphs", Annals of Mathematical Statistics 30 (1959), with directed edges.
 *
 * @param nodes how many, 1 to 1000
 * @param chance the probability of each channel
 * @param seed a number or a text; the same seed gives the same channels everywhere
 * @throws ArgumentError where one of them is out of range
 * @example
 * randomTopology(3, 1).out   // [[1, 2], [0, 2], [0, 1]]
 */
export function randomTopology(nodes: number, chance: number, seed: number | string = 1): Topology {
  checkInteger('nodes of randomTopology', nodes, 1, 1000);
  checkProbability('chance of randomTopology', chance);
  if (typeof seed !== 'string' && !Number.isFinite(seed)) {
    throw new ArgumentError(
      `seed of randomTopology must be a number or a text, but is ${formatValue(seed)}.`,
    );
  }
  const random = alea(`topology ${seed}`);
  return { out: numbers(nodes).map((node) => shapes.complete(node, nodes).filter(() => random() < chance)) };
}

/**
 * All channels of a topology, in the order of their senders.
 *
 * @throws ArgumentError for what is no topology
 * @example
 * channelsOf(topology('line', 3)).length   // 4
 * channelsOf(topology('ring', 2))          // [{ from: 0, to: 1 }, { from: 1, to: 0 }]
 */
export function channelsOf(given: Topology): { from: number; to: number }[] {
  return checkTopology('channelsOf', given).out.flatMap((out, from) => out.map((to) => ({ from, to })));
}

/**
 * How many channels a message crosses on a shortest way from one node to each; Infinity where none leads there. The
 * largest is the longest shortest path.
 *
 * @throws ArgumentError for what is no topology, or a node that it does not have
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
 * Whether a way leads from every node to every other.
 *
 * @throws ArgumentError for what is no topology
 * @example
 * isStronglyConnected(topology('ring', 5))    // true
 * isStronglyConnected({ out: [[1], []] })     // false
 */
export function isStronglyConnected(given: Topology): boolean {
  const { out } = checkTopology('isStronglyConnected', given);
  // From node 0 to everyone, and, against all arrows, from node 0 to everyone.
  const back = { out: out.map((_, to) => sendersTo(given, to)) };
  return [given, back].every((way) => !distancesFrom(way, 0).includes(Infinity));
}

/** The nodes that have a channel to this one: its incoming channels. */
export const sendersTo = ({ out }: Topology, node: number): number[] =>
  numbers(out.length).filter((from) => out[from]?.includes(node));

/**
 * `given` as a topology.
 *
 * @param what what was given it
 * @throws ArgumentError where it is none; it says which channel cannot be
 */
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
        const why = to === from ? 'a node needs no channel to itself' : 'it is there twice';
        throw new ArgumentError(`out[${from}] of a topology must not name node ${to}: ${why}.`);
      }
      seen.add(to);
    }
  }
  return given as Topology;
}
