/*
 * The majority vote (slide "Byzantine Failures"; notebook 09).
 *
 * 1. Every node broadcasts its bit.
 * 2. It notes who has voted 1.
 * 3. At the deadline, it decides 1 if more than half of all nodes have, and otherwise 0.
 *
 * Among 2k + 1 nodes, the working ones outvote k that have crashed. But one traitor among three is too many:
 * if A votes 1 and B votes 0, it sends 1 to A and 0 to B, and each sees a majority for its own bit.
 */
import { broadcast, decide, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkNumber } from '../../util/arguments/argument-checks.js';
import type { Bit, Vote } from '../consensus/naive-protocols.js';

/** The state of a voter: its own bit, and the nodes that voted 1, including itself. */
export interface Voter {
  readonly input: Bit;
  readonly ones: Voters;
}

/**
 * Creates a role that broadcasts its bit and, at the deadline, decides 1 if more than half of all nodes voted 1, and 0
 * otherwise. A missing vote counts as 0.
 *
 * Source: the slide "Byzantine Failures".
 *
 * @param deadline in ms. Must exceed the longest message delay.
 * @throws ArgumentError unless `deadline` is a finite number of at least 0
 * @example
 * const faults = { crash: [{ node: 2, at: 0 }] };
 * const three = system({ nodes: 3, role: majorityVoter(2), inputs: [1, 1, 1], faults });
 * run(three).end.nodes.map(({ decided }) => decided)   // [1, 1, undefined]
 */
export function majorityVoter(deadline: number): Role<Voter, Vote, Bit> {
  checkNumber('deadline of majorityVoter', deadline, 0);
  return role<Voter, Vote, Bit>({
    // 1. Vote.
    start: ({ id, input }) => [
      { input, ones: input === 1 ? [id] : [] },
      broadcast({ type: 'Vote', bit: input }),
      setTimer('deadline', deadline),
    ],
    // 2. Note the voters, so that a repeated vote counts once.
    on: { Vote: (me, { bit }, from) => (bit === 1 ? { ...me, ones: withVoter(me.ones, from) } : me) },
    // 3. Decide.
    timer: { deadline: (me, { nodes }) => [me, decide(me.ones.length > nodes / 2 ? 1 : 0)] },
  });
}
