import { broadcast, decide, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkInteger, checkNumber } from '../../util/arguments/argument-checks.js';
import type { Bit } from '../consensus/naive-protocols.js';

/*
 * The one-vote phase king, which is the form in most textbooks (P. Berman and J. A. Garay, 1989): binary consensus with k
 * traitors among more than 4k nodes, using one-bit messages.
 *
 * There are k + 1 phases of two rounds. Node i is the king of phase i, so at least one king is loyal.
 *
 * 1. Every node broadcasts its preference and adopts the majority.
 * 2. The king broadcasts its majority. A node keeps its preference if more than n/2 + k nodes voted for it, and
 *    otherwise adopts the king's.
 */

export type PhaseKingMessage =
  | { readonly type: 'Prefer'; readonly bit: Bit }
  | { readonly type: 'King'; readonly bit: Bit };

export interface PhaseKingNode {
  readonly input: Bit;
  readonly preference: Bit;
  /** The phase, from 0. It is also the id of the king. */
  readonly phase: number;
  /** The nodes that voted 1 in this phase, including itself. */
  readonly ones: Voters;
  /** Whether the majority was large enough to ignore the king. */
  readonly sure: boolean;
  /** The king's bit. Silence counts as 0. */
  readonly king: Bit;
}

/**
 * Creates a node of the one-vote phase king, which needs n > 4k. Its input is its initial preference, and it decides
 * after the last phase.
 *
 * @param traitors k, the number of traitors to tolerate. There are k + 1 phases.
 * @param round the length of a round, in ms. Must exceed the longest message delay.
 * @throws ArgumentError if `traitors` or `round` is out of range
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
      // 1. Adopt the majority and note its size.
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
      // 2. Without a large majority, adopt the king's bit.
      king: (me, { id }) => {
        const preference = me.sure ? me.preference : me.king;
        const now = { ...me, preference, phase: me.phase + 1 };
        return now.phase > traitors ? [now, decide(preference)] : beginPhase(now, id);
      },
    },
  });
}
