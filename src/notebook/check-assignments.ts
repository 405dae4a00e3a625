import { learning } from '../assignments/asynchronous-consensus/adaptive-failure-detector.js';
import { wronglySuspected } from '../assignments/asynchronous-consensus/false-suspicion-probability.js';
import { chain } from '../assignments/asynchronous-consensus/flood-set-crash-chain.js';
import { breakThree } from '../assignments/byzantine-failures/break-three-generals.js';
import { orderVote } from '../assignments/byzantine-failures/lieutenant-vote.js';
import { nodesFor } from '../assignments/byzantine-failures/nodes-needed.js';
import { folded } from '../assignments/byzantine-failures/order-tree-majorities.js';
import { accepts } from '../assignments/consensus-problem/fencing-tokens.js';
import { ringMessages } from '../assignments/consensus-problem/ring-election-messages.js';
import { onTimeout } from '../assignments/consensus-problem/two-phase-commit-timeouts.js';
import { allAgree } from '../assignments/fault-tolerance/agreement-probability.js';
import { candidate } from '../assignments/fault-tolerance/design-a-consensus-protocol.js';
import { nonTrivial } from '../assignments/fault-tolerance/non-triviality.js';
import { acceptorHandlers } from '../assignments/paxos-algorithm/acceptor-handlers.js';
import { harmsFrom } from '../assignments/paxos-algorithm/break-even-loss-rate.js';
import { isQuorum } from '../assignments/paxos-algorithm/majority-quorum.js';
import { roundsFor } from '../assignments/paxos-algorithm/rounds-needed.js';
import { proposal } from '../assignments/paxos-idea/choose-proposal.js';
import { neverArrives } from '../assignments/paxos-idea/message-loss-probability.js';
import { mayStop } from '../assignments/paxos-idea/tolerated-crashes.js';
import { stillDuelling } from '../assignments/paxos-leaders/duelling-leaders-probability.js';
import { nextRound } from '../assignments/paxos-leaders/next-round-number.js';
import { steadyMessages } from '../assignments/paxos-leaders/stable-leader-message-count.js';
import { oneValue } from '../assignments/paxos-rounds/consistency-property.js';
import { decidedValue } from '../assignments/paxos-rounds/decided-value.js';
import { safeQuorums } from '../assignments/paxos-rounds/flexible-quorums.js';
import { survives } from '../assignments/shared/impossibility-challenges.js';
import { allRecorded } from '../assignments/snapshots/completion-probability.js';
import { markerRule } from '../assignments/snapshots/marker-rule.js';
import { cutRole } from '../assignments/snapshots/messages-across-a-cut.js';
import { acknowledge } from '../assignments/two-generals/acknowledgement-handler.js';
import { bothAttack } from '../assignments/two-generals/attack-probability.js';
import { plan } from '../assignments/two-generals/design-an-attack-plan.js';
import { withDisplay } from './display-feedback.js';

/**
 * The checks of the notebooks' assignments. Each takes a student's answer and returns displayable feedback with one of
 * five verdicts: 'not started', 'wrong shape', 'known mistake', 'wrong' or 'right'. A check never throws.
 *
 * @example
 * const more = (voices: number, nodes: number) => voices >= nodes / 2;
 * check.isQuorum(more).verdict   // 'known mistake'
 */
export const check = Object.freeze({
  /** 1.1: the probability that a snapshot finishes. */
  allRecorded: withDisplay(allRecorded),
  /** 1.2: the marker rule. */
  markerRule: withDisplay(markerRule),
  /** 1.3: messages that cross a cut. */
  cutRole: withDisplay(cutRole),
  /** 2.1: timeouts in two-phase commit. */
  onTimeout: withDisplay(onTimeout),
  /** 2.2: the message count of a ring election. */
  ringMessages: withDisplay(ringMessages),
  /** 2.3: fencing tokens. */
  accepts: withDisplay(accepts),
  /** 3.1: the probability that three voters agree. */
  allAgree: withDisplay(allAgree),
  /** 3.2: non-triviality. */
  nonTrivial: withDisplay(nonTrivial),
  /** 3.3: a consensus protocol that tolerates one lost message. */
  candidate: withDisplay(candidate),
  /** 4.1: the probability that both generals attack. */
  bothAttack: withDisplay(bothAttack),
  /** 4.2: acknowledging a proposal. */
  acknowledge: withDisplay(acknowledge),
  /** 4.3: an attack plan with six messages. */
  plan: withDisplay(plan),
  /** 5.1: the number of crashes that a majority tolerates. */
  mayStop: withDisplay(mayStop),
  /** 5.2: the probability that a message never arrives. */
  neverArrives: withDisplay(neverArrives),
  /** 5.3: the value that a leader proposes. */
  proposal: withDisplay(proposal),
  /** 6.1: majority quorums. */
  isQuorum: withDisplay(isQuorum),
  /** 6.2: the Paxos acceptor. */
  acceptor: withDisplay(acceptorHandlers),
  /** 6.3: the loss rate above which more nodes do harm. */
  harmsFrom: withDisplay(harmsFrom),
  /** 6.4: the number of rounds for a required probability. */
  roundsFor: withDisplay(roundsFor),
  /** 7.1: consistency as a property. */
  oneValue: withDisplay(oneValue),
  /** 7.2: the decided value, from Accept messages. */
  decidedValue: withDisplay(decidedValue),
  /** 7.3: flexible quorums. */
  safeQuorums: withDisplay(safeQuorums),
  /** 7b.1: the probability that two leaders are still duelling. */
  stillDuelling: withDisplay(stillDuelling),
  /** 7b.2: a node's next round number. */
  nextRound: withDisplay(nextRound),
  /** 7b.3: the message count with a stable leader. */
  steadyMessages: withDisplay(steadyMessages),
  /** 8.1: the probability that a live node is suspected. */
  wronglySuspected: withDisplay(wronglySuspected),
  /** 8.2: two crashes that break FloodSet. */
  chain: withDisplay(chain),
  /** 8.3: an adaptive failure detector. */
  learning: withDisplay(learning),
  /** 9.1: majorities in a tree of orders. */
  folded: withDisplay(folded),
  /** 9.2: the vote of a lieutenant. */
  orderVote: withDisplay(orderVote),
  /** 9.3: a traitor among three generals. */
  breakThree: withDisplay(breakThree),
  /** 9.4: the number of nodes for a required reliability. */
  nodesFor: withDisplay(nodesFor),
  /** 4.4, 8.5 and 9.6: a protocol that escapes the named impossibility theorem. */
  survives: withDisplay(survives),
});
