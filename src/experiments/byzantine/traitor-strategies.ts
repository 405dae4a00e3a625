import type { AnyRole } from '../../model/role.js';
import { anything, lying, silent } from '../../protocols/byzantine/traitors.js';

/** What traitors do, but for the worst, which has to be searched for. */
export const plainStrategies = ['silent', 'liar', 'random', 'equivocate', 'split', 'collude'] as const;
export type PlainStrategy = (typeof plainStrategies)[number];

export const strategies = [...plainStrategies, 'worst'] as const;
export type Strategy = (typeof strategies)[number];

/**
 * A traitor made from a loyal node's role:
 *
 * - `silent` says nothing
 * - `liar` says the opposite of the truth, to everyone
 * - `random` tosses a coin for each bit it says
 * - `equivocate` tells the truth to nodes with an even number, and the opposite to the others
 * - `split` is two-faced by half: it tells the truth to the first half of the nodes, and the opposite to the rest
 * - `collude`: traitors know each other, and have agreed on two stories. The first half of the loyal nodes hears 0 from all of
 *   them, whatever it is about, and the rest hears 1
 *
 * @param traitors the numbers of all of them
 */
export function createTraitor(
  strategy: PlainStrategy,
  loyal: AnyRole,
  nodes: number,
  traitors: readonly number[],
): AnyRole {
  switch (strategy) {
    case 'silent':
      return silent;
    case 'liar':
      return lying(loyal, (bit) => 1 - bit);
    case 'random':
      return anything(loyal);
    case 'equivocate':
      return lying(loyal, (bit, to) => (to % 2 === 0 ? bit : 1 - bit));
    case 'split':
      return lying(loyal, (bit, to) => (to < nodes / 2 ? bit : 1 - bit));
    case 'collude': {
      const others = Array.from({ length: nodes }, (_, id) => id).filter((id) => !traitors.includes(id));
      const first = others.slice(0, Math.ceil(others.length / 2));
      return lying(loyal, (_, to) => (first.includes(to) ? 0 : 1));
    }
  }
}
