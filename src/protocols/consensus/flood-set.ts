/*
 * FloodSet (slide "Consensus in Asynchronous Systems"; notebook 08) shows what bounded delays make possible.
 *
 * 1. In each round, a node broadcasts all values that it knows, starting with its input.
 * 2. It adds the values that it receives.
 * 3. After f + 1 rounds, where f is the number of crashes to tolerate, it decides the smallest.
 *
 * One round is too few for one crash. If the only node with a 0 crashes after sending it to A but not to B, A
 * would decide 0 and B would decide 1. In a second round, A passes the 0 on.
 */
import { broadcast, decide, setTimer } from '../../model/actions.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import {
  checkInteger,
  checkNumber,
  checkOptionNames,
  invalidArgument,
} from '../../util/arguments/argument-checks.js';

/** A message with all values known to the sender, in ascending order. */
export interface KnownMessage {
  readonly type: 'Known';
  readonly values: readonly number[];
}

export interface FloodSetNode {
  /** From 1. */
  readonly round: number;
  /** The known values, in ascending order. */
  readonly known: readonly number[];
}

export interface FloodSetOptions {
  /** The number of rounds: f + 1 to tolerate f crashes. */
  readonly rounds: number;
  /** The length of a round, in ms. Must exceed the longest message delay. */
  readonly step: number;
}

/**
 * Creates a node of FloodSet, a consensus protocol for synchronous systems (slide "Consensus in Asynchronous Systems").
 * In each round, every node broadcasts all values it knows. After the last round it decides the smallest.
 *
 * With f + 1 rounds it tolerates any f crashes: some round has no crash, and after it all nodes know the same values.
 * This requires long enough rounds, because a node advances on its timer even if messages are still in transit.
 *
 * Source: N. A. Lynch, "Distributed Algorithms" (1996), chapter 6.
 *
 * @param options `rounds`: the number of rounds; `step`: the length of each, in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const three = system({ nodes: 3, role: floodSetNode({ rounds: 2, step: 2 }), inputs: [1, 0, 1] });
 * run(three).end.nodes.map(({ decided }) => decided)                     // [0, 0, 0]
 * run(three, { lose: [3, 4] }).end.nodes.map(({ decided }) => decided)   // [0, 0, 0]: resent in round 2
 */
export function floodSetNode(options: FloodSetOptions): Role<FloodSetNode, KnownMessage> {
  checkOptionNames('floodSetNode', options, ['rounds', 'step']);
  const rounds = checkInteger('rounds of floodSetNode', options.rounds, 1);
  const step = checkNumber('step of floodSetNode', options.step, 0);

  // 1. Broadcast the known values.
  const beginRound = (me: FloodSetNode): Step<FloodSetNode, KnownMessage> => [
    me,
    broadcast({ type: 'Known', values: me.known }),
    setTimer('end of round', step),
  ];
  return role<FloodSetNode, KnownMessage>({
    start: (self) => beginRound({ round: 1, known: [readInput(self)] }),
    // 2. Add the received values.
    on: { Known: (me, { values }) => ({ ...me, known: union(me.known, values) }) },
    timer: {
      'end of round': (me) => {
        if (me.round < rounds) return beginRound({ ...me, round: me.round + 1 });
        // 3. Decide the smallest.
        return [me, decide(Math.min(...me.known))];
      },
    },
  });
}

const union = (some: readonly number[], more: readonly number[]): number[] =>
  [...new Set([...some, ...more])].sort((a, b) => a - b);

function readInput({ input }: Self): number {
  if (typeof input === 'number') return input;
  throw invalidArgument(
    "The node's input",
    'a number',
    input,
    'Give the system one input per node, such as inputs: [0, 1, 1].',
  );
}
