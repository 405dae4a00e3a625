import { broadcast, decide, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkInteger, checkNumber } from '../../util/argument-checks.js';
import type { Bit } from '../consensus/candidates.js';

/*
 * The phase king, in its simple form (P. Berman and J. A. Garay, 1989; as textbooks have it): consensus on a bit with k traitors
 * among more than 4k nodes, by messages of one bit.
 *
 * There are k + 1 phases of two rounds, each with a king: node 0, then node 1, and so on. So one king is loyal.
 *
 * 1. Everyone tells everyone its preference, and takes over what most say.
 * 2. The king tells everyone what most say to it. Who has heard its own from more than n/2 + k nodes keeps it; all others obey
 *    the king.
 */

export type PhaseKingMessage =
  | { readonly type: 'Prefer'; readonly bit: Bit }
  | { readonly type: 'King'; readonly bit: Bit };

export interface PhaseKingNode {
  readonly input: Bit;
  readonly preference: Bit;
  /** From 0: also the number of the king. */
  readonly phase: number;
  /** Who has said 1 in this phase, itself included. */
  readonly ones: Voters;
  /** Whether so many had the same preference that the king is not asked. */
  readonly sure: boolean;
  /** What the king has said. Who says nothing has said 0. */
  readonly king: Bit;
}

/**
 * A node of the simple phase king. Its input is its first preference; in the end it decides.
 *
 * @param traitors k: how many it is made for; there are k + 1 phases
 * @param round how long a round is, in ms: longer than a message takes
 * @throws ArgumentError where traitors is no whole number of at least 0, or round no number of at least 0
 * @example
 * const five = system({ nodes: 5, role: phaseKingNode(1, 2), inputs: [0, 1, 1, 0, 1] });
 * const { end, messages } = run(five);
 * end.nodes.map(({ decided }) => decided)   // [1, 1, 1, 1, 1]
 * messages.length                           // 48
 */
export function phaseKingNode(traitors: number, round: number): Role<PhaseKingNode, PhaseKingMessage, Bit> {
  checkInteger('traitors of phaseKingNode', traitors, 0);
  checkNumber('round of phaseKingNode', round, 0);
  const beginPhase = (me: PhaseKingNode, id: number) =>
    [
      { ...me, ones: me.preference === 1 ? [id] : [], sure: false, king: 0 },
      broadcast<PhaseKingMessage>({ type: 'Prefer', bit: me.preference }),
      setTimer('preferences', round),
    ] as const;
  return role<PhaseKingNode, PhaseKingMessage, Bit>({
    start: ({ id, input }) =>
      beginPhase({ input, preference: input, phase: 0, ones: [], sure: false, king: 0 }, id),
    on: {
      Prefer: (me, { bit }, from) => (bit === 1 ? { ...me, ones: withVoter(me.ones, from) } : me),
      King: (me, { bit }, from) => (from === me.phase ? { ...me, king: bit === 1 ? 1 : 0 } : me),
    },
    timer: {
      // 1. What most say, and how many they are.
      preferences: (me, { id, nodes }) => {
        const ones = me.ones.length;
        const preference = ones > nodes / 2 ? 1 : 0;
        const votes = preference === 1 ? ones : nodes - ones;
        const counted = { ...me, preference, sure: votes > nodes / 2 + traitors } as const;
        return id === me.phase
          ? [
              { ...counted, king: preference },
              broadcast({ type: 'King', bit: preference }),
              setTimer('king', round),
            ]
          : [counted, setTimer('king', round)];
      },
      // 2. Who is not sure obeys the king.
      king: (me, { id }) => {
        const preference = me.sure ? me.preference : me.king;
        const now = { ...me, preference, phase: me.phase + 1 };
        return now.phase > traitors ? [now, decide(preference)] : beginPhase(now, id);
      },
    },
  });
}
