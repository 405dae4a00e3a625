/**
 * The interface for writing assignments, and the placeholder and types that assignment cells use.
 *
 * @packageDocumentation
 */

export { assignment, writtenAnswer } from './authoring/assignment.js';
export type {
  Assignment,
  AssignmentDefinition,
  Check,
  KnownMistake,
  WrittenAnswer,
} from './authoring/definition.js';
export { type VerifyOptions, verify } from './authoring/verify.js';
export { type StoreClusterOptions, storeCluster } from './paxos-lab/store-cluster.js';
export {
  type FaultIdea,
  type ProblemFamily,
  type ProtocolFeature,
  type ProtocolVariant,
  problemFamily,
} from './problems/family.js';
export type { AcceptorHandlers } from './retired/removed-checks.js';
export { type Feedback, type Finding, todo } from './shared/feedback.js';
export type { Picker } from './shared/per-student-questions.js';
export type { Plan } from './two-generals/design-an-attack-plan.js';
