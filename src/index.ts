// The public names, and nothing else.

export type { Bivalence, Undecided, UndecidedSchedule, Valences } from './adversaries/bivalence/answers.js';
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
export type { AcceptorHandlers } from './assignments/acceptor.js';
export { todo } from './assignments/feedback.js';
export type { Plan } from './assignments/plan.js';
export { conflictIn } from './engines/conflict.js';
export { type EveryRun, type EveryRunOptions, everyRun } from './engines/every-run.js';
export type { Coverage } from './engines/explore/coverage.js';
export {
  type Exploration,
  type ExploreOptions,
  type ExploreProgress,
  explore,
  exploreSteps,
  type Verdict,
} from './engines/explore/explore.js';
export { type Minimized, minimize } from './engines/explore/minimize.js';
export type { Move } from './engines/explore/move.js';
export { possibleMoves } from './engines/explore/possible-moves.js';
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
} from './engines/explore/properties.js';
export type { ReduceOptions } from './engines/explore/reduce.js';
export { replay } from './engines/explore/replay.js';
export type { ExploreFaults } from './engines/explore/rules.js';
export { historyOf, type TimedCall } from './engines/history.js';
export type { RunLimits } from './engines/limits.js';
export { type LinearizeOptions, linearize } from './engines/linearize.js';
export { type MeasureOptions, measure } from './engines/measure.js';
export { linearizable, type ObservedOptions, observed } from './engines/observed.js';
export type { Seed } from './engines/random.js';
export { type Rare, type RareOptions, rare } from './engines/rare.js';
export { type Run, type RunEvent, type RunMessage, type RunOptions, run } from './engines/run.js';
export { type Sample, type SampleOptions, sample, sampleSteps } from './engines/sample.js';
export type { Tally } from './engines/simulation.js';
export { type Counts, type Happening, messagesSent } from './engines/solve/counts.js';
export type { Crossing } from './engines/solve/crossings.js';
export type { CurveTerm, CurveValue, ExactCurve, Solution } from './engines/solve/solution.js';
export {
  type Solved,
  type SolveOptions,
  solve,
  solveSteps,
} from './engines/solve/solve.js';
export type { SolveProgress } from './engines/solve/walk.js';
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
} from './engines/sweep.js';
export { benOr, benOrRounds } from './experiments/ben-or.js';
export { bracha } from './experiments/bracha.js';
export { IC1, IC2 } from './experiments/byzantine/interactive-consistency.js';
export {
  type UnderAttack,
  type UnderAttackOptions,
  underAttack,
  type WithTraitors,
} from './experiments/byzantine/under-attack.js';
export {
  type Claim,
  type Fault,
  type Judgement,
  type JudgeOptions,
  judge,
  judgeSteps,
} from './experiments/candidates/judge.js';
export { candidates } from './experiments/candidates.js';
export { commit } from './experiments/commit.js';
export { duel } from './experiments/duel.js';
export { type Experiment, type ExperimentParts, experiment } from './experiments/experiment.js';
export { failureDetector, slowerThan } from './experiments/failure-detector.js';
export { floodSet } from './experiments/floodset.js';
export { lockTimes } from './experiments/lock-times.js';
export { type LockedCounterOptions, lockedCounter } from './experiments/locked-counter.js';
export { majorityVote } from './experiments/majority-vote.js';
export {
  type GeneralsOptions,
  type GeneralsTraitor,
  generals,
  oralMessages,
} from './experiments/oral-messages.js';
export { paxos, paxosCrash, paxosRound } from './experiments/paxos.js';
export { paxosCosts } from './experiments/paxos-costs.js';
export { phaseKing } from './experiments/phase-king.js';
export { type RecordedPoint, type RecordedSweep, recorded } from './experiments/recorded.node.js';
export type { RecordedDetails } from './experiments/recorded-sweep.js';
export {
  type ReferenceFaults,
  referencePaxos,
  referencePaxosFaults,
} from './experiments/reference-paxos.js';
export { experimentNamed, experiments } from './experiments/registry.js';
export { replicas } from './experiments/replicas.js';
export { signedMessages } from './experiments/signed-messages.js';
export { snapshot } from './experiments/snapshot.js';
export { booksAgree, moneyIn } from './experiments/snapshots/books.js';
export {
  type ChosenCut,
  type Cut,
  consistentCut,
  crossing,
  cutAt,
  cutWhen,
  orphans,
  type TimedCut,
} from './experiments/snapshots/cut.js';
export { type Reordered, reordered } from './experiments/snapshots/reordered.js';
export {
  type SmallSnapshotBankOptions,
  type SnapshotBankOptions,
  smallSnapshotBank,
  snapshotBank,
} from './experiments/snapshots/snapshot-bank.js';
export {
  type ChannelState,
  type Holdings,
  type PlacedSnapshot,
  type Snapshot,
  snapshotIn,
  snapshotOf,
  totalIn,
} from './experiments/snapshots/snapshot-of.js';
export { traitorProbability } from './experiments/traitor-probability.js';
export { twoGenerals, twoGeneralsResend } from './experiments/two-generals.js';
export { type ChainedRun, type ChainOfRunsOptions, chainOfRuns } from './figures/chain-of-runs.js';
export type { ChartOptions, FigureOptions } from './figures/chart/options.js';
export { type Covered, type CoveringRingOptions, coveringRing } from './figures/covering-ring.js';
export { type CurveOptions, curve, type Exactly } from './figures/curve.js';
export { Figure, type FigureParts, type PlotlyPart, type Row } from './figures/figure.js';
export { type HeatMapOptions, heatMap } from './figures/heat-map.js';
export { type JudgedRunOptions, judgedRun } from './figures/judged-run.js';
export { type LossCurveOptions, lossCurve } from './figures/loss-curve.js';
export { type OrderTreeOptions, orderTree } from './figures/order-tree.js';
export { type PanelsOptions, panels } from './figures/panels.js';
export type { FigureProvenance, FigureSource, Relayout, Size } from './figures/parts.js';
export { type SameViewOptions, sameView } from './figures/same-view.js';
export type { SaveOptions } from './figures/save-options.js';
export { saveSweep } from './figures/save-sweep.js';
export { type SpaceTimeOptions, spaceTime } from './figures/space-time.js';
export { type StateGraphOptions, stateGraph } from './figures/state-graph.js';
export { type TimelineOptions, timeline } from './figures/timeline.js';
export { type ValencesOptions, valences, type WithValences } from './figures/valences.js';
export { type VerdictMatrixOptions, verdictMatrix } from './figures/verdict-matrix.js';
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
export { ArgumentError, ProtocolError } from './model/errors.js';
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
export { type Perhaps, perhaps } from './model/perhaps.js';
export { type AnyRole, type Role, role, type Self, type Step } from './model/role.js';
export type { Call, SequentialObject } from './model/sequential.js';
export { type Stopping, type StoppingOptions, stopping } from './model/stopping.js';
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
export { together } from './model/together.js';
export type { Value } from './model/value.js';
export { challenge } from './notebook/challenge.js';
export { check } from './notebook/check.js';
export { openComm, registerComm } from './notebook/comm.js';
export { counterexample } from './notebook/counterexample.js';
export { decisions } from './notebook/decisions.js';
export {
  clearOutput,
  type Display,
  type Displayable,
  html,
  markdown,
  newDisplay,
  show,
} from './notebook/display.js';
export { type EventList, type EventListOptions, eventList } from './notebook/events.js';
export { type ExplainOptions, type Explanation, explain } from './notebook/explain.js';
export { type GuessedOptions, guessed } from './notebook/guessed.js';
export type { Comm, CommMessage } from './notebook/kernel.js';
export { myPoints } from './notebook/my-points.js';
export { type Play, type PlayOptions, play } from './notebook/play.js';
export { type PlayedGenerals, type PlayGeneralsOptions, playGenerals } from './notebook/play-generals.js';
export { withProgress } from './notebook/progress.js';
export { type Sliders, type SlidersOptions, sliders } from './notebook/sliders.js';
export { percent, type Table, type TableRow, table } from './notebook/table.js';
export { type Widget, type WidgetOptions, widget } from './notebook/widget.js';
export {
  type Account,
  type BankOptions,
  bank,
  type RandomAccount,
  type RandomBankOptions,
  randomBank,
  type ScheduledTransfer,
  type Transfer,
} from './protocols/bank.js';
export {
  type BenOrMessage,
  type BenOrNode,
  type BenOrOptions,
  type BitCount,
  benOrNode,
  type HalfRound,
  type ProposalMessage,
  type ReportMessage,
} from './protocols/ben-or.js';
export { type BrachaMessage, type BrachaNode, brachaNode } from './protocols/bracha.js';
export {
  type BullyMessage,
  type BullyNode,
  type BullyOptions,
  bully,
  bullyMessages,
} from './protocols/bully.js';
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
} from './protocols/candidates.js';
export {
  Marker,
  type MarkerMessage,
  type Recording,
  type SnapshotOptions,
  type Snapshotting,
  snapshotting,
} from './protocols/chandy-lamport.js';
export {
  mutantSnapshotting,
  type SnapshotMutant,
  snapshotMutants,
} from './protocols/chandy-lamport-mutants.js';
export { type CommitByPaxos, commitByPaxos } from './protocols/commit-by-paxos.js';
export { type Diner, type DinersOptions, type Doing, diners, type ForkMessage } from './protocols/diners.js';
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
export {
  type FloodSetNode,
  type FloodSetOptions,
  floodSetNode,
  type KnownMessage,
} from './protocols/flood-set.js';
export type { Initiator } from './protocols/initiators.js';
export { acceptorTelling, type Learner, learner } from './protocols/learner.js';
export { majorityVoter, type Voter } from './protocols/majority-vote.js';
export { type OralGeneral, type OrdersMessage, oralGeneral } from './protocols/oral-messages.js';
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
} from './protocols/paxos.js';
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
} from './protocols/paxos-node.js';
export { type PhaseKingMessage, type PhaseKingNode, phaseKingNode } from './protocols/phase-king.js';
export type { Promising } from './protocols/promising/idea.js';
export { paxosLedBy, raftDeciding } from './protocols/promising/one-value.js';
export { promising } from './protocols/promising/promising.js';
export { proposing } from './protocols/proposing.js';
export {
  type KeptLast,
  type Mutant,
  mutants,
  type ReferenceLeader,
  referenceAcceptor,
  referenceLeader,
} from './protocols/reference-paxos.js';
export { ordersSent } from './protocols/relayed-orders.js';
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
} from './protocols/replicated-log.js';
export {
  type RingElectionOptions,
  type RingMessage,
  type RingNode,
  ringElection,
  ringElectionMessages,
} from './protocols/ring-election.js';
export { asking, type Question } from './protocols/services/asking.js';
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
} from './protocols/services/lock-user.js';
export { type Lock, type LockOperation, list, lock, register } from './protocols/services/objects.js';
export { oneServer, type ServerMessage } from './protocols/services/one-server.js';
export { replicated } from './protocols/services/replicated.js';
export { type AnswerMessage, Ask, type AskMessage, type Service } from './protocols/services/service.js';
export { type SignedGeneral, type SignedOrder, signedGeneral } from './protocols/signed-messages.js';
export { type TimedLeaderOptions, timedLeader } from './protocols/timed-leader.js';
export { type Token, type TokenHolder, type TokenRingOptions, tokenRing } from './protocols/token-ring.js';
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
export { anything, type Listeners, lying, silent, type Tale } from './protocols/traitors.js';
export {
  acknowledgingGeneral,
  type General,
  general,
  type Letter,
  type Resender,
  type ResentLetter,
  resendingGeneral,
} from './protocols/two-generals.js';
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
} from './protocols/two-phase-commit.js';
export { type Job, type QueueWorker, type WorkQueueOptions, workQueue } from './protocols/work-queue.js';
export { type WritingOptions, writing } from './protocols/writing.js';
export { type Estimate, wilson } from './stats/interval.js';
export type { Measured } from './stats/measured.js';
