import { coinArgument, roundOutcomes } from './asynchronous-consensus/ben-or-outcomes.js';
import { crashArgument } from './asynchronous-consensus/classify-valence.js';
import { chain } from './asynchronous-consensus/flood-set-crash-chain.js';
import type { WrittenAnswer } from './authoring/definition.js';
import { breakEagerKings } from './byzantine-failures/break-eager-kings.js';
import { broadcastInRounds } from './byzantine-failures/design-a-broadcast.js';
import { fastPath } from './byzantine-lab/fast-path.js';
import { gradecast, multivaluedAgreement } from './byzantine-lab/gradecast.js';
import { warmUpOral } from './byzantine-lab/oral-messages.js';
import { warmUpBroadcast } from './byzantine-lab/reliable-broadcast.js';
import { splitVote } from './byzantine-lab/split-vote.js';
import { breakThresholds } from './byzantine-without-clocks/break-thresholds.js';
import { quorumSize } from './byzantine-without-clocks/mixed-fault-quorums.js';
import { isJustified } from './byzantine-without-clocks/view-change-rule.js';
import { clusterPlan } from './cluster-plan.js';
import { historyWitnesses } from './consensus-problem/judge-histories.js';
import { EXPERIMENT_QUESTIONS } from './experiment-questions.js';
import { breakRelayVote } from './fault-tolerance/break-the-relay-vote.js';
import { sparseRelay } from './fault-tolerance/design-a-sparse-relay.js';
import { phaseSuccess } from './paxos-algorithm/repeated-requests.js';
import { resumeRound } from './paxos-algorithm/resume-a-round.js';
import { PAXOS_EXPERIMENTS } from './paxos-experiments.js';
import { breakTwoReports } from './paxos-idea/break-two-reports.js';
import {
  storeCompaction,
  storeExperiment,
  storeFailover,
  storePartitions,
  storeRecovery,
} from './paxos-lab/store-stage.js';
import { warmUpBasic, warmUpLiveness, warmUpRecovery, warmUpSafety } from './paxos-lab/warm-ups.js';
import { breakSingleCounter } from './paxos-rounds/break-single-counter.js';
import { decidedValue } from './paxos-rounds/decided-value.js';
import { PRACTICE } from './practice-exercises.js';
import { noOpArgument } from './replicated-log/log-takeover.js';
import { paxosReport } from './retired/paxos-lab-stages.js';
import { RETIRED } from './retired/retired-assignments.js';
import { splitEarlyStopping } from './signatures-and-synchrony/break-early-stopping.js';
import { slowChains } from './signatures-and-synchrony/slow-chains.js';
import { splitSix } from './signatures-and-synchrony/split-six-generals.js';
import { oralVotes } from './signatures-and-synchrony/trace-oral-messages.js';
import { allRecorded } from './snapshots/completion-probability.js';
import { recordedSnapshot } from './snapshots/trace-markers.js';
import { ringAttack } from './three-generals/ring-attack.js';
import { commitInRounds } from './three-phase-commit/design-a-commit.js';
import { plan } from './two-generals/design-an-attack-plan.js';
import { indistinguishableRuns } from './two-generals/indistinguishable-runs.js';
import { addVoter, countMessages, liveIds, readTimeout } from './typescript-primer/language-exercises.js';
import { rollCall } from './typescript-primer/roll-call.js';
import {
  BYZANTINE_LAB_WRITTEN,
  boundedLosses,
  broadcastRing,
  CONSENSUS_PROBLEM_WRITTEN,
  classifyProperties,
  clusterSize,
  conflictingReports,
  skipFirstPhase,
  snapshotWithoutFifo,
  staleCertificate,
  toleranceReport,
} from './written-answers.js';

const CURRENT = {
  /** The sizes of two clusters, and a success rate. */
  clusterPlan,
  /** A function with a template string. */
  countMessages,
  /** `filter` and `map`. */
  liveIds,
  /** Spread syntax. */
  addVoter,
  /** `?.` and `??`. */
  readTimeout,
  /** A first handler. */
  rollCall,
  /** The probability that a snapshot finishes. */
  allRecorded,
  /** The snapshot that the marker rule records in a run. */
  recordedSnapshot,
  /** A linearization or the conflicting reads of four histories. */
  historyWitnesses,
  /** A relaying rule that tolerates lost messages within a budget. */
  sparseRelay,
  /** The lost messages that break a vote in two rounds. */
  breakRelayVote,
  /** Non-blocking atomic commit in few rounds. */
  commitInRounds,
  /** An attack plan with six messages. */
  plan,
  /** Two runs that a general cannot distinguish. */
  indistinguishableRuns,
  /** A run that breaks a leader that wants two reports. */
  breakTwoReports,
  /** The probability that a phase with repeated requests succeeds. */
  phaseSuccess,
  /** A leader that resumes its round after a restart. */
  resumeRound,
  /** The decided value, from Accept messages. */
  decidedValue,
  /** A run that breaks an acceptor with a single round number. */
  breakSingleCounter,
  /** Two crashes that break FloodSet. */
  chain,
  /** The outcomes of a round of Ben-Or's protocol. */
  roundOutcomes,
  /** An attack on a phase king that decides early. */
  breakEagerKings,
  /** A protocol in rounds for Byzantine broadcast. */
  broadcastInRounds,
  /** A lieutenant's votes in OM(2). */
  oralVotes,
  /** An attack on OM(2) among six generals. */
  splitSix,
  /** The attack that the ring construction yields. */
  ringAttack,
  /** An attack on signed broadcast that stops early. */
  splitEarlyStopping,
  /** Signed broadcast with slow messages. */
  slowChains,
  /** Quorums for traitors and crashes. */
  quorumSize,
  /** A traitor's messages against a broadcast with wrong thresholds. */
  breakThresholds,
  /** The rule of a view change. */
  isJustified,
  /** Paxos with one proposer. */
  warmUpBasic,
  /** Paxos with competing proposers. */
  warmUpSafety,
  /** Paxos with restarts. */
  warmUpRecovery,
  /** Termination of Paxos. */
  warmUpLiveness,
  /** A key-value store that survives a crash. */
  storeFailover,
  /** The store on an asynchronous network. */
  storePartitions,
  /** The store with restarts. */
  storeRecovery,
  /** The store with a bounded state. */
  storeCompaction,
  /** A traitor that splits a majority vote. */
  splitVote,
  /** The oral messages algorithm OM(m). */
  warmUpOral,
  /** Reliable broadcast. */
  warmUpBroadcast,
  /** The rules of gradecast. */
  gradecast,
  /** Agreement on three values from binary agreement. */
  multivaluedAgreement,
  /** A decision after one exchange of votes. */
  fastPath,
};

/**
 * The workbook's assignments that have a check, by name. `survives` selects one of three, so the catalog adds it.
 * The type is spelled out because the declaration of a spread would lose the comments that editors show.
 */
export const BUILT_IN: typeof CURRENT & typeof PRACTICE & typeof RETIRED = {
  ...CURRENT,
  ...PRACTICE,
  ...RETIRED,
};

/** The workbook's questions that the teacher grades. */
export const BUILT_IN_WRITTEN: readonly WrittenAnswer[] = [
  snapshotWithoutFifo,
  ...CONSENSUS_PROBLEM_WRITTEN,
  conflictingReports,
  clusterSize,
  skipFirstPhase,
  ...PAXOS_EXPERIMENTS,
  noOpArgument,
  crashArgument,
  coinArgument,
  classifyProperties,
  boundedLosses,
  broadcastRing,
  toleranceReport,
  staleCertificate,
  storeExperiment,
  paxosReport,
  ...BYZANTINE_LAB_WRITTEN,
  ...EXPERIMENT_QUESTIONS,
];
