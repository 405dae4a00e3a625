/**
 * What the assignment cells of the notebooks start from.
 *
 * @packageDocumentation
 */

export type { AcceptorHandlers } from './paxos-algorithm/acceptor-handlers.js';
export { todo } from './shared/feedback.js';
export type { Plan } from './two-generals/design-an-attack-plan.js';
