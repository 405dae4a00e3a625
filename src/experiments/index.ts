/**
 * Named systems with parameters, and their closed forms.
 *
 * @packageDocumentation
 */

export type { Unproven } from '../engines/built-ins/unproven-results.js';
export { recorded } from '../sweep-files/load-sweep.node.js';
export { type FileRow, type ReadRowsOptions, readRows } from '../sweep-files/read-rows.node.js';
export type { RecordedDetails, RecordedPoint, RecordedSweep } from '../sweep-files/recorded-types.js';
export { bracha } from './byzantine/bracha-broadcast.js';
export { IC1, IC2 } from './byzantine/interactive-consistency.js';
export { majorityVote } from './byzantine/majority-vote.js';
export {
  type GeneralsOptions,
  type GeneralsTraitor,
  generals,
  oralMessages,
} from './byzantine/oral-messages.js';
export { phaseKing } from './byzantine/phase-king.js';
export { signedMessages } from './byzantine/signed-messages.js';
export {
  type UnderAttack,
  type UnderAttackOptions,
  underAttack,
  type WithTraitors,
} from './byzantine/tolerance-table.js';
export { traitorProbability } from './byzantine/traitor-probability.js';
export { commit, lockTimes } from './commit/atomic-commit.js';
export { benOr, benOrRounds } from './consensus/ben-or.js';
export { floodSet } from './consensus/flood-set.js';
export {
  type Claim,
  type Fault,
  type Judgement,
  type JudgeOptions,
  judge,
  judgeSteps,
} from './consensus/judge-candidates.js';
export { candidates } from './consensus/naive-protocols.js';
export { type Experiment, type ExperimentParts, experiment } from './define-experiment.js';
export { type LockedCounterOptions, lockedCounter } from './distributed-lock-counter.js';
export { failureDetector, slowerThan } from './failure-detector.js';
export { gossip } from './gossip.js';
export { mutualExclusion } from './mutual-exclusion.js';
export { duel } from './paxos/leader-duel.js';
export { paxos, paxosCosts, paxosCrash, paxosRound } from './paxos/paxos.js';
export {
  type ReferenceFaults,
  referencePaxos,
  referencePaxosFaults,
} from './paxos/reference-paxos.js';
export { raft } from './raft/raft.js';
export { type RaftHistory, raftSafety, withHistory } from './raft/raft-safety.js';
export { experimentNamed, experiments } from './registry.js';
export { replicas } from './replicated-service.js';
export {
  type ChannelState,
  type Holdings,
  type PlacedSnapshot,
  type Snapshot,
  snapshotIn,
  snapshotOf,
  totalIn,
} from './snapshots/assemble-snapshot.js';
export { booksAgree, moneyIn } from './snapshots/bank-audit.js';
export {
  type ChosenCut,
  type Cut,
  consistentCut,
  crossing,
  cutAt,
  cutWhen,
  orphans,
  type TimedCut,
} from './snapshots/consistent-cut.js';
export { type Reordered, reordered } from './snapshots/reorder-run.js';
export {
  type SmallSnapshotBankOptions,
  type SnapshotBankOptions,
  smallSnapshotBank,
  snapshotBank,
} from './snapshots/snapshot-bank.js';
export { snapshot } from './snapshots/snapshot-experiment.js';
export { twoGenerals, twoGeneralsResend } from './two-generals.js';
