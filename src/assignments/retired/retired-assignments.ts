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
import { oralMany, oralOne, reliableBroadcast } from './byzantine-lab-stages.js';
import { paxosBasic, paxosLiveness, paxosRecovery, paxosSafety, paxosStore } from './paxos-lab-stages.js';
import { isLeftToTeacher, leaveToTeacher } from './removed-checks.js';
import { repairedKing } from './repair-phase-king.js';

/**
 * Assignments that no current notebook contains. Each keeps its id and its points, so that students' older copies still
 * run and grade. This folder also has the written answer `paxosReport`.
 */
export const RETIRED = {
  /** Retired. The marker rule. */
  markerRule: leaveToTeacher('markerRule', 5),
  /** Retired. Messages that cross a cut. */
  cutRole: leaveToTeacher('cutRole', 3),
  /** Retired. The vector clocks of a run. */
  lastClocks: leaveToTeacher('lastClocks', 3),
  /** Retired. The latest consistent cut within a cut. */
  recoveryLines: leaveToTeacher('recoveryLines', 3),
  /** Retired. Timeouts in two-phase commit. */
  onTimeout: leaveToTeacher('onTimeout', 3),
  /** Retired. The message count of a ring election. */
  ringMessages: leaveToTeacher('ringMessages', 3),
  /** Retired. Fencing tokens. */
  accepts: leaveToTeacher('accepts', 3),
  /** Retired. The probability that three voters agree. */
  allAgree: leaveToTeacher('allAgree', 2),
  /** Retired. Non-triviality. */
  nonTrivial: leaveToTeacher('nonTrivial', 3),
  /** Retired. The probability that both generals attack. */
  bothAttack: leaveToTeacher('bothAttack', 2),
  /** Retired. Acknowledging a proposal. */
  acknowledge: leaveToTeacher('acknowledge', 3),
  /** Retired. The number of crashes that a majority tolerates. */
  mayStop: leaveToTeacher('mayStop', 2),
  /** Retired. The probability that a message never arrives. */
  neverArrives: leaveToTeacher('neverArrives', 3),
  /** Retired. The value that a leader proposes. */
  proposal: leaveToTeacher('proposal', 4),
  /** Retired. Majority quorums. */
  isQuorum: leaveToTeacher('isQuorum', 2),
  /** Retired. The Paxos acceptor. */
  acceptor: leaveToTeacher('acceptor', 5),
  /** Retired. The loss rate above which more nodes do harm. */
  harmsFrom: leaveToTeacher('harmsFrom', 3),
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
  wronglySuspected: leaveToTeacher('wronglySuspected', 2),
  /** Retired. An adaptive failure detector. */
  learning: leaveToTeacher('learning', 4),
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
  roundsFor: leaveToTeacher('roundsFor', 3),
  /** Retired. The repair of an acceptor that answers retransmissions. */
  repairAcceptor: leaveToTeacher('repairAcceptor', 5),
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
  folded: leaveToTeacher('folded', 1),
  /** Retired. The vote of a lieutenant. */
  orderVote: leaveToTeacher('orderVote', 3),
  /** Retired. OM(1). */
  oralOne,
  /** Retired. OM(m), with points. */
  oralMany,
  /** Retired. Reliable broadcast, with points. */
  reliableBroadcast,
  /** Retired. A traitor among three generals. */
  breakThree: leaveToTeacher('breakThree', 2),
  /** Retired. The number of nodes for a required reliability. */
  nodesFor: leaveToTeacher('nodesFor', 4),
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

/** Whether an assignment is retired, and has lost its check. */
export const hasRemovedCheck = (id: string): boolean =>
  Object.values(RETIRED).some(({ definition }) => definition.id === id && isLeftToTeacher(definition));
