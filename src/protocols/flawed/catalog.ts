import type { AnyRole } from '../../model/role.js';
import { asynchronousAttempts } from './asynchronous-consensus.js';
import { byzantineAttempts } from './byzantine-agreement.js';
import { twoGeneralsAttempts } from './two-generals-plans.js';

/** A plausible protocol for a problem that is provably unsolvable. */
export interface Promising {
  readonly name: string;
  /** The idea in a sentence. */
  readonly idea: string;
  /** The role of all nodes, or a function from a node id to its role. */
  readonly role: AnyRole | ((node: number) => AnyRole);
}

/**
 * Plausible but flawed protocols, grouped by the impossibility argument that defeats them.
 *
 * - `last-message`: two generals whose messages may be lost.
 * - `bivalence`: three asynchronous nodes, one of which may crash.
 * - `covering`: three synchronous nodes, one of which is a traitor.
 *
 * @example
 * promising['last-message'].every(({ role }) => lastMessage(role).verdict === 'defeated')   // true
 * promising.covering[0].name                                                                // 'the majority'
 */
export const promising: {
  readonly [theorem in 'last-message' | 'bivalence' | 'covering']: readonly Promising[];
} = { 'last-message': twoGeneralsAttempts, bivalence: asynchronousAttempts, covering: byzantineAttempts };
