/**
 * Named systems with parameters, and their closed forms.
 *
 * @packageDocumentation
 */

export { benOr, benOrRounds } from './ben-or.js';
export { bracha } from './bracha.js';
export { IC1, IC2 } from './byzantine/interactive-consistency.js';
export {
  type UnderAttack,
  type UnderAttackOptions,
  underAttack,
  type WithTraitors,
} from './byzantine/under-attack.js';
export {
  type Claim,
  type Fault,
  type Judgement,
  type JudgeOptions,
  judge,
  judgeSteps,
} from './candidates/judge.js';
export { candidates } from './candidates.js';
export { commit } from './commit.js';
export { duel } from './duel.js';
export { type Experiment, type ExperimentParts, experiment } from './experiment.js';
export { failureDetector, slowerThan } from './failure-detector.js';
export { floodSet } from './floodset.js';
export { gossip } from './gossip.js';
export { lockTimes } from './lock-times.js';
export { type LockedCounterOptions, lockedCounter } from './locked-counter.js';
export { majorityVote } from './majority-vote.js';
export { mutualExclusion } from './mutual-exclusion.js';
export {
  type GeneralsOptions,
  type GeneralsTraitor,
  generals,
  oralMessages,
} from './oral-messages.js';
export { paxos, paxosCrash, paxosRound } from './paxos.js';
export { paxosCosts } from './paxos-costs.js';
export { phaseKing } from './phase-king.js';
export { raft } from './raft.js';
export { type RaftHistory, raftSafety, withHistory } from './raft-safety.js';
export { type RecordedPoint, type RecordedSweep, recorded } from './recorded.node.js';
export type { RecordedDetails } from './recorded-sweep.js';
export {
  type ReferenceFaults,
  referencePaxos,
  referencePaxosFaults,
} from './reference-paxos.js';
export { experimentNamed, experiments } from './registry.js';
export { replicas } from './replicas.js';
export { signedMessages } from './signed-messages.js';
export { snapshot } from './snapshot.js';
export { booksAgree, moneyIn } from './snapshots/books.js';
export {
  type ChosenCut,
  type Cut,
  consistentCut,
  crossing,
  cutAt,
  cutWhen,
  orphans,
  type TimedCut,
} from './snapshots/cut.js';
export { type Reordered, reordered } from './snapshots/reordered.js';
export {
  type SmallSnapshotBankOptions,
  type SnapshotBankOptions,
  smallSnapshotBank,
  snapshotBank,
} from './snapshots/snapshot-bank.js';
export {
  type ChannelState,
  type Holdings,
  type PlacedSnapshot,
  type Snapshot,
  snapshotIn,
  snapshotOf,
  totalIn,
} from './snapshots/snapshot-of.js';
export { traitorProbability } from './traitor-probability.js';
export { twoGenerals, twoGeneralsResend } from './two-generals.js';
