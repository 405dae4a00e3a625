import { valencesOf } from '../asynchronous-consensus/classify-valence.js';
import { arrivalOrder } from '../consensus-problem/break-write-fencing.js';
import { afterAsking } from '../consensus-problem/cooperative-termination.js';
import { linearizations } from '../consensus-problem/judge-histories.js';
import { brokenLink, candidate } from '../fault-tolerance/design-a-consensus-protocol.js';
import { mustPropose } from '../paxos-idea/name-the-proposal.js';
import { stillDuelling } from '../paxos-leaders/duelling-leaders-probability.js';
import { nextRound } from '../paxos-leaders/next-round-number.js';
import { oneValue } from '../paxos-rounds/consistency-property.js';
import { safeQuorums } from '../paxos-rounds/flexible-quorums.js';
import { takeOver } from '../replicated-log/log-takeover.js';
import { steadyMessages } from '../replicated-log/stable-leader-message-count.js';
import { breakEarlyStopping } from '../signatures-and-synchrony/break-early-stopping.js';
import { oralTrace } from '../signatures-and-synchrony/trace-oral-messages.js';
import { acceptorHandlers } from './acceptor-handlers.js';
import { acknowledge } from './acknowledgement-handler.js';
import { learning } from './adaptive-failure-detector.js';
import { allAgree } from './agreement-probability.js';
import { bothAttack } from './attack-probability.js';
import { harmsFrom } from './break-even-loss-rate.js';
import { breakThree } from './break-three-generals.js';
import { oralMany, oralOne, reliableBroadcast } from './byzantine-lab-stages.js';
import { proposal } from './choose-proposal.js';
import { wronglySuspected } from './false-suspicion-probability.js';
import { accepts } from './fencing-tokens.js';
import { orderVote } from './lieutenant-vote.js';
import { isQuorum } from './majority-quorum.js';
import { markerRule } from './marker-rule.js';
import { neverArrives } from './message-loss-probability.js';
import { cutRole } from './messages-across-a-cut.js';
import { nodesFor } from './nodes-needed.js';
import { nonTrivial } from './non-triviality.js';
import { folded } from './order-tree-majorities.js';
import { paxosBasic, paxosLiveness, paxosRecovery, paxosSafety, paxosStore } from './paxos-lab-stages.js';
import { recoveryLines } from './recovery-line.js';
import { repairAcceptor } from './repair-acceptor.js';
import { repairedKing } from './repair-phase-king.js';
import { ringMessages } from './ring-election-messages.js';
import { roundsFor } from './rounds-needed.js';
import { lastClocks } from './stamp-vector-clocks.js';
import { mayStop } from './tolerated-crashes.js';
import { onTimeout } from './two-phase-commit-timeouts.js';

/**
 * Assignments that no current notebook contains. Each keeps its check and its id, so that students' older copies still
 * run and grade. This folder also has the written answer `paxosReport`, and the public type `AcceptorHandlers`.
 */
export const RETIRED = {
  /** Retired. The marker rule. */
  markerRule,
  /** Retired. Messages that cross a cut. */
  cutRole,
  /** Retired. The vector clocks of a run. */
  lastClocks,
  /** Retired. The latest consistent cut within a cut. */
  recoveryLines,
  /** Retired. Timeouts in two-phase commit. */
  onTimeout,
  /** Retired. The message count of a ring election. */
  ringMessages,
  /** Retired. Fencing tokens. */
  accepts,
  /** Retired. The probability that three voters agree. */
  allAgree,
  /** Retired. Non-triviality. */
  nonTrivial,
  /** Retired. The probability that both generals attack. */
  bothAttack,
  /** Retired. Acknowledging a proposal. */
  acknowledge,
  /** Retired. The number of crashes that a majority tolerates. */
  mayStop,
  /** Retired. The probability that a message never arrives. */
  neverArrives,
  /** Retired. The value that a leader proposes. */
  proposal,
  /** Retired. Majority quorums. */
  isQuorum,
  /** Retired. The Paxos acceptor. */
  acceptor: acceptorHandlers,
  /** Retired. The loss rate above which more nodes do harm. */
  harmsFrom,
  /** Retired. Paxos with one proposer. */
  paxosBasic,
  /** Retired. Paxos with competing proposers. */
  paxosSafety,
  /** Retired. Paxos with restarts. */
  paxosRecovery,
  /** Retired. Termination of Paxos. */
  paxosLiveness,
  /** Retired. A replicated key-value store. */
  paxosStore,
  /** Retired. The probability that a live node is suspected. */
  wronglySuspected,
  /** Retired. An adaptive failure detector. */
  learning,
  /** Retired. What an uncertain participant may conclude from the others. */
  afterAsking,
  /** Retired. Linearizations of four histories. */
  linearizations,
  /** Retired. A consensus protocol that tolerates one lost message. */
  candidate,
  /** Retired. A consensus protocol that tolerates a broken link. */
  brokenLink,
  /** Retired. What a leader proposes in five situations. */
  mustPropose,
  /** Retired. The number of rounds for a required probability. */
  roundsFor,
  /** Retired. The repair of an acceptor that answers retransmissions. */
  repairAcceptor,
  /** Retired. Consistency as a property. */
  oneValue,
  /** Retired. Flexible quorums. */
  safeQuorums,
  /** Retired. The proposals of a new Multi-Paxos leader. */
  takeOver,
  /** Retired. The valence of configurations. */
  valencesOf,
  /** Retired. A lieutenant's results in OM(2). */
  oralTrace,
  /** Retired. An attack on signed broadcast that stops early. */
  breakEarlyStopping,
  /** Retired. Majorities in a tree of orders. */
  folded,
  /** Retired. The vote of a lieutenant. */
  orderVote,
  /** Retired. OM(1). */
  oralOne,
  /** Retired. OM(m), with points. */
  oralMany,
  /** Retired. Reliable broadcast, with points. */
  reliableBroadcast,
  /** Retired. A traitor among three generals. */
  breakThree,
  /** Retired. The number of nodes for a required reliability. */
  nodesFor,
  /** Retired. A schedule that breaks a store that fences only writes. */
  arrivalOrder,
  /** Retired. A node's next round number. */
  nextRound,
  /** Retired. The probability that two leaders are still duelling. */
  stillDuelling,
  /** Retired. The message count with a stable leader. */
  steadyMessages,
  /** Retired. A repaired phase king for n > 3k. */
  repairedKing,
};
