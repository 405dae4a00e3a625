/**
 * The placeholder and the types that the assignment cells of the notebooks use.
 *
 * @packageDocumentation
 */

export type { AcceptorHandlers } from './paxos-algorithm/acceptor-handlers.js';
export { todo } from './shared/feedback.js';
export type { Plan } from './two-generals/design-an-attack-plan.js';
