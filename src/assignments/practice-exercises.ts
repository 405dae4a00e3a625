import { valencesOf } from './asynchronous-consensus/classify-valence.js';
import { assignment } from './authoring/assignment.js';
import type { Assignment } from './authoring/definition.js';
import { arrivalOrder } from './consensus-problem/break-write-fencing.js';
import { afterAsking } from './consensus-problem/cooperative-termination.js';
import { linearizations } from './consensus-problem/judge-histories.js';
import { mustPropose } from './paxos-idea/name-the-proposal.js';
import { stillDuelling } from './paxos-leaders/duelling-leaders-probability.js';
import { nextRound } from './paxos-leaders/next-round-number.js';
import { oneValue } from './paxos-rounds/consistency-property.js';
import { safeQuorums } from './paxos-rounds/flexible-quorums.js';
import { takeOver } from './replicated-log/log-takeover.js';
import { steadyMessages } from './replicated-log/stable-leader-message-count.js';

const copyWithoutPoints = <Answer, More extends unknown[]>(
  name: string,
  { definition }: Assignment<Answer, More>,
): Assignment<Answer, More> => assignment({ ...definition, name, id: name, points: 0 });

/**
 * Exercises whose answers can be pasted, or read off their feedback. Each has its own id, because the retired original
 * keeps its points in students' older copies.
 */
export const PRACTICE = {
  /** What an uncertain participant may conclude from the others. */
  practiceAsking: copyWithoutPoints('practiceAsking', afterAsking),
  /** Linearizations of four histories. */
  practiceHistories: copyWithoutPoints('practiceHistories', linearizations),
  /** What a leader proposes in five situations. */
  practiceProposals: copyWithoutPoints('practiceProposals', mustPropose),
  /** Consistency as a property. */
  practiceInvariant: copyWithoutPoints('practiceInvariant', oneValue),
  /** Flexible quorums. */
  practiceQuorums: copyWithoutPoints('practiceQuorums', safeQuorums),
  /** The proposals of a new Multi-Paxos leader. */
  practiceTakeover: copyWithoutPoints('practiceTakeover', takeOver),
  /** The valence of configurations. */
  practiceValences: copyWithoutPoints('practiceValences', valencesOf),
  /** A schedule that breaks a store that fences only writes. */
  practiceArrivals: copyWithoutPoints('practiceArrivals', arrivalOrder),
  /** A node's next round number. */
  practiceNextRound: copyWithoutPoints('practiceNextRound', nextRound),
  /** The probability that two leaders are still duelling. */
  practiceDuel: copyWithoutPoints('practiceDuel', stillDuelling),
  /** The message count with a stable leader. */
  practiceMessages: copyWithoutPoints('practiceMessages', steadyMessages),
};
