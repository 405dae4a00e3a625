import { broadcast, decide, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkNumber } from '../../util/argument-checks.js';
import type { Bit, Vote } from '../consensus/candidates.js';

/*
 * The majority vote of the slide "Byzantine Failures": what the nodes that work say is imposed upon the whole system, as they
 * are more than half of it. That is right where nodes only stop: with k that stop, 2k + 1 nodes are enough.
 */

/** A voter: its own bit, and who has said 1, itself included. */
export interface Voter {
  readonly input: Bit;
  readonly ones: Voters;
}

/**
 * "Tell everyone your bit. When time is up, decide 1 if more than half of the whole system say 1, and else 0." Who says
 * nothing counts as a 0.
 *
 * Source: the slide "Byzantine Failures".
 *
 * @param deadline in ms: longer than a message takes
 * @throws ArgumentError where that is no number of at least 0
 * @example
 * const faults = { crash: [{ node: 2, at: 0 }] };
 * const three = system({ nodes: 3, role: majorityVoter(2), inputs: [1, 1, 1], faults });
 * run(three).end.nodes.map(({ decided }) => decided)   // [1, 1, undefined]
 */
export function majorityVoter(deadline: number): Role<Voter, Vote, Bit> {
  checkNumber('deadline of majorityVoter', deadline, 0);
  return role<Voter, Vote, Bit>({
    start: ({ id, input }) => [
      { input, ones: input === 1 ? [id] : [] },
      broadcast({ type: 'Vote', bit: input }),
      setTimer('deadline', deadline),
    ],
    on: { Vote: (me, { bit }, from) => (bit === 1 ? { ...me, ones: withVoter(me.ones, from) } : me) },
    timer: { deadline: (me, { nodes }) => [me, decide(me.ones.length > nodes / 2 ? 1 : 0)] },
  });
}
