/**
 * Executable impossibility proofs: each takes a protocol and constructs an execution that breaks it.
 *
 * @packageDocumentation
 */

export type { Bivalence, Undecided, UndecidedSchedule, Valences } from './bivalence/build-results.js';
export { type BivalenceOptions, bivalence } from './bivalence.js';
export {
  type CoveredNode,
  type Covering,
  type CoveringOptions,
  covering,
  type Scenario,
} from './covering.js';
export { type Defeat, type DefeatOptions, defeat } from './defeat.js';
export { type LastMessage, type LastMessageOptions, type Link, lastMessage } from './last-message.js';
export { type Condition, type Refutation, type Roles, rerun, type Witness } from './refutation.js';
