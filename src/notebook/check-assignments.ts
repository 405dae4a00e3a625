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
import { shown } from './display-feedback.js';

/**
 * The checks under the assignment cells, by what they check. Each says at once: not started; wrong shape;
 * known mistake, named; wrong, with a run or a story that shows it; or right. It never throws.
 *
 * @example
 * const more = (voices: number, nodes: number) => voices >= nodes / 2;
 * check.isQuorum(more).verdict   // 'known mistake'
 */
export const check = Object.freeze({
  /** 1.1 */
  allRecorded: shown(allRecorded),
  /** 1.2 */
  markerRule: shown(markerRule),
  /** 1.3 */
  cutRole: shown(cutRole),
  /** 2.1 */
  onTimeout: shown(onTimeout),
  /** 2.2 */
  ringMessages: shown(ringMessages),
  /** 2.3 */
  accepts: shown(accepts),
  /** 3.1 */
  allAgree: shown(allAgree),
  /** 3.2 */
  nonTrivial: shown(nonTrivial),
  /** 3.3 */
  candidate: shown(candidate),
  /** 4.1 */
  bothAttack: shown(bothAttack),
  /** 4.2 */
  acknowledge: shown(acknowledge),
  /** 4.3 */
  plan: shown(plan),
  /** 5.1 */
  mayStop: shown(mayStop),
  /** 5.2 */
  neverArrives: shown(neverArrives),
  /** 5.3 */
  proposal: shown(proposal),
  /** 6.1 */
  isQuorum: shown(isQuorum),
  /** 6.2 */
  acceptor: shown(acceptorHandlers),
  /** 6.3 */
  harmsFrom: shown(harmsFrom),
  /** 6.4 */
  roundsFor: shown(roundsFor),
  /** 7.1 */
  oneValue: shown(oneValue),
  /** 7.2 */
  decidedValue: shown(decidedValue),
  /** 7.3 */
  safeQuorums: shown(safeQuorums),
  /** 7b.1 */
  stillDuelling: shown(stillDuelling),
  /** 7b.2 */
  nextRound: shown(nextRound),
  /** 7b.3 */
  steadyMessages: shown(steadyMessages),
  /** 8.1 */
  wronglySuspected: shown(wronglySuspected),
  /** 8.2 */
  chain: shown(chain),
  /** 8.3 */
  learning: shown(learning),
  /** 9.1 */
  folded: shown(folded),
  /** 9.2 */
  orderVote: shown(orderVote),
  /** 9.3 */
  breakThree: shown(breakThree),
  /** 9.4 */
  nodesFor: shown(nodesFor),
  /** 4.4, 8.5, 9.6: against which theorem, and with which protocol */
  survives: shown(survives),
});
