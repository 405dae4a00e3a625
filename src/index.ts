// The public names, and nothing else.

export type { Bivalence, Undecided, UndecidedSchedule, Valences } from './adversaries/bivalence/results.js';
export { type BivalenceOptions, bivalence } from './adversaries/bivalence.js';
export {
  type CoveredNode,
  type Covering,
  type CoveringOptions,
  covering,
  type Scenario,
} from './adversaries/covering.js';
export { type Defeat, type DefeatOptions, defeat } from './adversaries/defeat.js';
export {
  type LastMessage,
  type LastMessageOptions,
  type Link,
  lastMessage,
} from './adversaries/last-message.js';
export {
  type Condition,
  type Refutation,
  type Roles,
  rerun,
  type Witness,
} from './adversaries/refutation.js';
export type { AcceptorHandlers } from './assignments/paxos-algorithm/acceptor-handlers.js';
export { todo } from './assignments/shared/feedback.js';
export type { Plan } from './assignments/two-generals/design-an-attack-plan.js';
export type { Coverage } from './engines/explore/diagnostics/coverage.js';
export {
  type Exploration,
  type ExploreOptions,
  type ExploreProgress,
  explore,
  exploreSteps,
  type Verdict,
} from './engines/explore/explore.js';
export { type Minimized, minimize } from './engines/explore/minimize.js';
export type { ReduceOptions } from './engines/explore/reduction/plan-reductions.js';
export { historyOf, type TimedCall } from './engines/linearizability/history.js';
export { type LinearizeOptions, linearize } from './engines/linearizability/linearize.js';
export { conflictIn } from './engines/linearizability/minimal-conflict.js';
export { linearizable, type ObservedOptions, observed } from './engines/linearizability/observed.js';
export { type EveryRun, type EveryRunOptions, everyRun } from './engines/simulate/every-run.js';
export { type MeasureOptions, measure } from './engines/simulate/measure.js';
export type { Seed } from './engines/simulate/random-streams.js';
export { type Rare, type RareOptions, rare } from './engines/simulate/rare.js';
export { type Run, type RunEvent, type RunMessage, type RunOptions, run } from './engines/simulate/run.js';
export type { RunLimits } from './engines/simulate/run-limits.js';
export { type Sample, type SampleOptions, sample, sampleSteps } from './engines/simulate/sample.js';
export type { Tally } from './engines/simulate/simulation.js';
export {
  type Build,
  type Grid,
  gridPoints,
  range,
  type Sweep,
  type SweepOptions,
  type SweepPoint,
  type SweepProgress,
  sweep,
  sweepSteps,
} from './engines/simulate/sweep.js';
export type { Crossing } from './engines/solve/curve-crossings.js';
export { type Counts, type Happening, messagesSent } from './engines/solve/event-counts.js';
export type { SolveProgress } from './engines/solve/propagate-probabilities.js';
export type { CurveTerm, CurveValue, ExactCurve, Solution } from './engines/solve/solution.js';
export {
  type Solved,
  type SolveOptions,
  solve,
  solveSteps,
} from './engines/solve/solve.js';
export type { ExploreFaults } from './engines/state-space/fault-rules.js';
export type { Move } from './engines/state-space/moves.js';
export { possibleMoves } from './engines/state-space/possible-moves.js';
export {
  always,
  consistency,
  decides,
  decisionsIn,
  eventually,
  type Property,
  sometimes,
  termination,
  validity,
} from './engines/state-space/properties.js';
export { replay } from './engines/state-space/replay.js';
export { bracha } from './experiments/byzantine/bracha-broadcast.js';
export { IC1, IC2 } from './experiments/byzantine/interactive-consistency.js';
export { majorityVote } from './experiments/byzantine/majority-vote.js';
export {
  type GeneralsOptions,
  type GeneralsTraitor,
  generals,
  oralMessages,
} from './experiments/byzantine/oral-messages.js';
export { phaseKing } from './experiments/byzantine/phase-king.js';
export { signedMessages } from './experiments/byzantine/signed-messages.js';
export {
  type UnderAttack,
  type UnderAttackOptions,
  underAttack,
  type WithTraitors,
} from './experiments/byzantine/tolerance-table.js';
export { traitorProbability } from './experiments/byzantine/traitor-probability.js';
export { commit } from './experiments/commit/atomic-commit.js';
export { lockTimes } from './experiments/commit/lock-times.js';
export { benOr, benOrRounds } from './experiments/consensus/ben-or.js';
export { candidates } from './experiments/consensus/candidates.js';
export { floodSet } from './experiments/consensus/flood-set.js';
export {
  type Claim,
  type Fault,
  type Judgement,
  type JudgeOptions,
  judge,
  judgeSteps,
} from './experiments/consensus/judge-candidates.js';
export { type Experiment, type ExperimentParts, experiment } from './experiments/define-experiment.js';
export { failureDetector, slowerThan } from './experiments/failure-detector.js';
export { type LockedCounterOptions, lockedCounter } from './experiments/locked-counter.js';
export { duel } from './experiments/paxos/leader-duel.js';
export { paxos, paxosCrash, paxosRound } from './experiments/paxos/paxos.js';
export { paxosCosts } from './experiments/paxos/paxos-costs.js';
export {
  type ReferenceFaults,
  referencePaxos,
  referencePaxosFaults,
} from './experiments/paxos/reference-paxos.js';
export { experimentNamed, experiments } from './experiments/registry.js';
export { replicas } from './experiments/replicas.js';
export {
  type ChannelState,
  type Holdings,
  type PlacedSnapshot,
  type Snapshot,
  snapshotIn,
  snapshotOf,
  totalIn,
} from './experiments/snapshots/assemble-snapshot.js';
export { booksAgree, moneyIn } from './experiments/snapshots/bank-audit.js';
export {
  type ChosenCut,
  type Cut,
  consistentCut,
  crossing,
  cutAt,
  cutWhen,
  orphans,
  type TimedCut,
} from './experiments/snapshots/consistent-cut.js';
export { type Reordered, reordered } from './experiments/snapshots/reorder-run.js';
export {
  type SmallSnapshotBankOptions,
  type SnapshotBankOptions,
  smallSnapshotBank,
  snapshotBank,
} from './experiments/snapshots/snapshot-bank.js';
export { snapshot } from './experiments/snapshots/snapshot-experiment.js';
export { twoGenerals, twoGeneralsResend } from './experiments/two-generals.js';
export { type CurveOptions, curve, type Exactly } from './figures/charts/curve.js';
export { type HeatMapOptions, heatMap } from './figures/charts/heat-map/heat-map.js';
export { type LossCurveOptions, lossCurve } from './figures/charts/loss-curve/loss-curve.js';
export { type PanelsOptions, panels } from './figures/charts/panels/panels.js';
export { Figure, type FigureParts, type PlotlyPart, type Row } from './figures/core/figure.js';
export type { FigureProvenance, FigureSource, Relayout, Size } from './figures/core/figure-types.js';
export type { ChartOptions, FigureOptions } from './figures/core/options.js';
export { type JudgedRunOptions, judgedRun } from './figures/diagrams/judged-run.js';
export { type OrderTreeOptions, orderTree } from './figures/diagrams/order-tree.js';
export {
  type ChainedRun,
  type ChainOfRunsOptions,
  chainOfRuns,
} from './figures/diagrams/proofs/chain-of-runs.js';
export {
  type Covered,
  type CoveringRingOptions,
  coveringRing,
} from './figures/diagrams/proofs/covering-ring.js';
export { type ValencesOptions, valences, type WithValences } from './figures/diagrams/proofs/valences.js';
export { type SameViewOptions, sameView } from './figures/diagrams/same-view.js';
export { type SpaceTimeOptions, spaceTime } from './figures/diagrams/space-time/space-time.js';
export { type StateGraphOptions, stateGraph } from './figures/diagrams/state-graph/state-graph.js';
export { type TimelineOptions, timeline } from './figures/diagrams/timeline/timeline.js';
export { type VerdictMatrixOptions, verdictMatrix } from './figures/diagrams/verdict-matrix.js';
export type { SaveOptions } from './figures/saving/save-options.js';
export { saveSweep } from './figures/saving/save-sweep.js';
export {
  clearOutput,
  type Display,
  type Displayable,
  html,
  markdown,
  newDisplay,
  show,
} from './jupyter/display.js';
export type { Comm, CommMessage } from './jupyter/kernel-bridge.js';
export {
  type Action,
  broadcast,
  cancelTimer,
  decide,
  flip,
  send,
  setTimer,
  toEveryone,
  toss,
} from './model/actions.js';
export { together } from './model/compose-roles.js';
export type { NodeEvent } from './model/event.js';
export type { Crash, FaultOptions } from './model/faults.js';
export {
  constant,
  type Delay,
  exponential,
  longestDelay,
  type NetworkOptions,
  type Partition,
  pareto,
  uniform,
} from './model/network.js';
export { type Perhaps, perhaps } from './model/random-traitor.js';
export { type AnyRole, type Role, role, type Self, type Step } from './model/role.js';
export type { Call, SequentialObject } from './model/sequential-object.js';
export { type Stopping, type StoppingOptions, stopping } from './model/stop-after-sends.js';
export {
  type End,
  type Measures,
  type NodeEnd,
  type Outcomes,
  type Parameters,
  type System,
  type SystemOptions,
  system,
} from './model/system.js';
export type { Value } from './model/value.js';
export { check } from './notebook/check-assignments.js';
export { type GuessedOptions, guessed } from './notebook/compare-guess.js';
export { counterexample } from './notebook/counterexample.js';
export { type EventList, type EventListOptions, eventList } from './notebook/event-list.js';
export { type ExplainOptions, type Explanation, explain } from './notebook/explain-run.js';
export { myPoints } from './notebook/my-points.js';
export { decisions } from './notebook/node-decisions.js';
export { withProgress } from './notebook/progress-bar.js';
export { percent, type Table, type TableRow, table } from './notebook/table.js';
export { type BrachaMessage, type BrachaNode, brachaNode } from './protocols/byzantine/bracha-broadcast.js';
export { majorityVoter, type Voter } from './protocols/byzantine/majority-vote.js';
export { type OralGeneral, type OrdersMessage, oralGeneral } from './protocols/byzantine/oral-messages.js';
export {
  type PhaseKingMessage,
  type PhaseKingNode,
  phaseKingNode,
} from './protocols/byzantine/phase-king.js';
export { ordersSent } from './protocols/byzantine/relay-paths.js';
export {
  type SignedGeneral,
  type SignedOrder,
  signedGeneral,
} from './protocols/byzantine/signed-messages.js';
export { anything, type Listeners, lying, silent, type Tale } from './protocols/byzantine/traitors.js';
export { type CommitByPaxos, commitByPaxos } from './protocols/commit/commit-by-paxos.js';
export {
  type Awaited,
  type CommitMessage,
  type CommitOptions,
  type CommitVote,
  type Coordinator,
  coordinator,
  type Decision,
  type Participant,
  participant,
} from './protocols/commit/two-phase-commit.js';
export {
  type BenOrMessage,
  type BenOrNode,
  type BenOrOptions,
  type BitCount,
  benOrNode,
  type HalfRound,
  type ProposalMessage,
  type ReportMessage,
} from './protocols/consensus/ben-or.js';
export {
  alwaysZero,
  type Bit,
  type Forgetful,
  leaderDecides,
  majorityByDeadline,
  ownBit,
  type Vote,
  type Votes,
  waitForAll,
} from './protocols/consensus/candidates.js';
export {
  type FloodSetNode,
  type FloodSetOptions,
  floodSetNode,
  type KnownMessage,
} from './protocols/consensus/flood-set.js';
export { paxosLedBy, raftDeciding } from './protocols/consensus/single-value-paxos-raft.js';
export {
  type BullyMessage,
  type BullyNode,
  type BullyOptions,
  bully,
  bullyMessages,
} from './protocols/election/bully.js';
export {
  type RingElectionOptions,
  type RingMessage,
  type RingNode,
  ringElection,
  ringElectionMessages,
} from './protocols/election/ring-election.js';
export {
  type FailureDetectorNode,
  type FailureDetectorNodeOptions,
  failureDetectorNode,
  type Heart,
  type HeartbeatMessage,
  type HeartbeatSender,
  type HeartbeatSenderOptions,
  type HeartOptions,
  heart,
  heartbeatSender,
  type Watcher,
  type WatcherOptions,
  watcher,
} from './protocols/failure-detector.js';
export { promising } from './protocols/flawed/catalog.js';
export type { Promising } from './protocols/flawed/promising-type.js';
export type { Initiator } from './protocols/initiators.js';
export { acceptorTelling, type Learner, learner } from './protocols/paxos/learner.js';
export { type WritingOptions, writing } from './protocols/paxos/log-writer.js';
export {
  Accept,
  type Accepted,
  type Acceptor,
  acceptor,
  Begin,
  Collect,
  Last,
  type Leader,
  leader,
  majority,
  type PaxosMessage,
  startOfRound,
} from './protocols/paxos/paxos.js';
export {
  type Backoff,
  backoffs,
  type PaxosNode,
  type PaxosNodeMessage,
  type PaxosNodeOptions,
  Propose,
  ProposeFirst,
  type ProposeMessage,
  paxosNode,
  type SuccessMessage,
  type WouldBeLeader,
} from './protocols/paxos/paxos-node.js';
export { proposing } from './protocols/paxos/proposing-client.js';
export {
  type KeptLast,
  type Mutant,
  mutants,
  type ReferenceLeader,
  referenceAcceptor,
  referenceLeader,
} from './protocols/paxos/reference-paxos.js';
export {
  Append,
  type AppendMessage,
  type Entry,
  type EntryMessage,
  type LogMessage,
  type ReplicatedLog,
  type ReplicatedLogOptions,
  replicatedLog,
  type SlotMessage,
} from './protocols/paxos/replicated-log.js';
export { type TimedLeaderOptions, timedLeader } from './protocols/paxos/timed-leader.js';
export { type CopyMessage, localCopies } from './protocols/services/local-copies.js';
export {
  fenced,
  type LockUser,
  type LockUserOptions,
  lockUser,
  type Store,
  type StoreMessage,
  type StoreOptions,
  store,
} from './protocols/services/lock-client-and-store.js';
export { oneServer, type ServerMessage } from './protocols/services/one-server.js';
export { asking, type Question } from './protocols/services/scripted-client.js';
export {
  type Lock,
  type LockOperation,
  list,
  lock,
  register,
} from './protocols/services/sequential-objects.js';
export {
  type AnswerMessage,
  Ask,
  type AskMessage,
  type Service,
} from './protocols/services/service-interface.js';
export { replicated } from './protocols/services/state-machine-replication.js';
export {
  type Account,
  type BankOptions,
  bank,
  type RandomAccount,
  type RandomBankOptions,
  randomBank,
  type ScheduledTransfer,
  type Transfer,
} from './protocols/snapshots/bank.js';
export {
  Marker,
  type MarkerMessage,
  type Recording,
  type SnapshotOptions,
  type Snapshotting,
  snapshotting,
} from './protocols/snapshots/chandy-lamport.js';
export {
  mutantSnapshotting,
  type SnapshotMutant,
  snapshotMutants,
} from './protocols/snapshots/chandy-lamport-mutants.js';
export {
  type Diner,
  type DinersOptions,
  type Doing,
  diners,
  type ForkMessage,
} from './protocols/snapshots/dining-philosophers.js';
export {
  type Token,
  type TokenHolder,
  type TokenRingOptions,
  tokenRing,
} from './protocols/snapshots/token-ring.js';
export {
  type Job,
  type QueueWorker,
  type WorkQueueOptions,
  workQueue,
} from './protocols/snapshots/work-queue.js';
export {
  channelsOf,
  distancesFrom,
  isStronglyConnected,
  randomTopology,
  type Shape,
  type Topology,
  topology,
  topologyShapes,
} from './protocols/topology.js';
export {
  acknowledgingGeneral,
  type General,
  general,
  type Letter,
  type Resender,
  type ResentLetter,
  resendingGeneral,
} from './protocols/two-generals.js';
export { type Estimate, wilson } from './stats/confidence-interval.js';
export type { Measured } from './stats/histogram.js';
export { type RecordedPoint, type RecordedSweep, recorded } from './sweep-files/recorded.node.js';
export type { RecordedDetails } from './sweep-files/recorded-types.js';
export { ArgumentError, ProtocolError } from './util/errors.js';
export { openComm, registerComm } from './widgets/comm.js';
export { challenge } from './widgets/game/challenges.js';
export { type Play, type PlayOptions, play } from './widgets/game/play.js';
export {
  type PlayedGenerals,
  type PlayGeneralsOptions,
  playGenerals,
} from './widgets/generals/play-generals.js';
export { type Sliders, type SlidersOptions, sliders } from './widgets/sliders/sliders.js';
export { type Widget, type WidgetOptions, widget } from './widgets/widget.js';
