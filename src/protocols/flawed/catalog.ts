import { asynchronousAttempts } from './asynchronous-consensus.js';
import { byzantineAttempts } from './byzantine-agreement.js';
import type { Promising } from './promising-type.js';
import { twoGeneralsAttempts } from './two-generals-plans.js';

/**
 * Protocols that look promising, by the theorem that says they cannot work: plans for two generals, whose messengers may be caught;
 * votes of three nodes without a clock, of which one may crash; and councils of three, of whom one is a traitor.
 *
 * @example
 * promising['last-message'].every(({ role }) => lastMessage(role).verdict === 'defeated')   // true
 * promising.covering[0].name                                                                // 'the majority'
 */
export const promising: {
  readonly [theorem in 'last-message' | 'bivalence' | 'covering']: readonly Promising[];
} = { 'last-message': twoGeneralsAttempts, bivalence: asynchronousAttempts, covering: byzantineAttempts };
