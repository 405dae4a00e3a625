/** The questions that the teacher grades, with their rubrics. One that continues a checked assignment is in that file. */
import { writtenAnswer } from './authoring/assignment.js';

/** Snapshots without FIFO channels. */
export const snapshotWithoutFifo = writtenAnswer({
  id: 'snapshot-without-fifo',
  points: 2,
  rubric:
    'A message sent after its sender recorded carries the flag, so its receiver records before handling it: the receive is outside the cut, and there is no orphan (1). The transfers in transit are the unflagged ones that arrive after the receiver recorded, but without FIFO a marker does not show that the last has arrived; a count of the messages sent on the channel before recording would (1).',
});

/** The questions on commit and replication that the teacher grades. */
export const CONSENSUS_PROBLEM_WRITTEN = [
  writtenAnswer({
    id: 'unstored-decision',
    points: 2,
    rubric:
      'Gives a run: all vote yes, the coordinator sends commit to a bank, crashes before storing it, recovers without a decision and announces abort, which another node adopts (1). Names the step of the proof that fails: a decision that has been announced is stored, so the coordinator never announces a different one (1).',
  }),
  writtenAnswer({
    id: 'local-reads',
    points: 2,
    rubric:
      'Gives a history: the old leader is cut off, the majority elects another and completes a write, and a later read at the old leader returns the old value; no order fits, because the write precedes the read in real time (1). Repairs it: the read goes through the log, or the leader confirms its term with a majority after the read was called; a lease counts only with a stated bound on clock drift (1).',
  }),
];

/** Safety or liveness. */
export const classifyProperties = writtenAnswer({
  id: 'classify-properties',
  points: 2,
  rubric:
    '(a) is safety: a run in which a node is up and undecided at 10 ms has violated it, and no later event repairs that (1). (b) is liveness: an undecided node may still decide. A complete run that violates it: A decides, its message to B is lost, and nothing remains in transit (1).',
});

/** Coordinated attack with a bound on the number of losses. */
export const boundedLosses = writtenAnswer({
  id: 'bounded-losses',
  points: 2,
  rubric:
    'Each general sends its input at least four times, so one copy arrives in each direction. Both then know both inputs and apply the same rule, such as attacking if both are 1, which gives agreement and validity (1). The repetition in step 3 fails: it leads to runs with more than three losses, which the model excludes, so agreement need not hold in them (1). Accept step 2 with the same reason.',
});

/** What a leader can conclude from conflicting reports. */
export const conflictingReports = writtenAnswer({
  id: 'conflicting-reports',
  points: 2,
  rubric:
    'Had tea been chosen in round 2, the majority of round 4 would have included one of its acceptors, so that rounds 3 and 4 would have proposed tea, not coffee (1). The two silent acceptors may have accepted coffee in round 4, which with C is a majority, and the leader cannot distinguish that run from one in which they did not (1).',
});

/** Why a cluster's size affects a round differently under loss and under crashes. */
export const clusterSize = writtenAnswer({
  id: 'cluster-size',
  points: 2,
  rubric:
    'At 40% loss a node replies with probability 0.36, which is below one half, so a majority of 101 is almost impossible; retries or retransmission help instead (1). Without loss, a node that is down 40% of the time replies with probability 0.6, which is above one half, so a majority of 101 is almost certain, while quick retries meet the same crashed nodes (1).',
});

/** The safety proof when the first leader skips phase 1. */
export const skipFirstPhase = writtenAnswer({
  id: 'skip-first-phase',
  points: 3,
  rubric:
    'The proof uses phase 1 only of the higher round s > r, and round 1 is never that round (1). Of round r it needs only a single proposal and an accept-quorum that obeys the promise rule, and both still hold for round 1 (1). For round 2, step 1 has no info-quorum; gives a run such as: x is chosen in round 1, and then a majority accepts the Begin of y in round 2 (1).',
});

/** The ring argument for Byzantine broadcast. */
export const broadcastRing = writtenAnswer({
  id: 'broadcast-ring',
  points: 3,
  rubric:
    'Picks three overlapping pairs, such as A0 B0, B0 C0 and C0 A1, and names the traitor of each (1). Says why a pair cannot tell the ring from a real run: the traitor sends each node what its other neighbour in the ring sends it (1). Applies IC2 to the two pairs with a commander and IC1 to the pair of lieutenants, and derives the contradiction (1).',
});

/** Retired: a report on the tolerance map of the repaired phase king. */
export const toleranceReport = writtenAnswer({
  id: 'tolerance-report',
  points: 3,
  rubric:
    'States the boundary n > 3k and compares the map with it; the search can miss the attack that must exist with 6 nodes and 2 traitors. Explains one attack on a broken size in terms of the thresholds (1). Says that a broken cell is a proof and "no attack found" is not, and that the control shows that the search can find some faults at these sizes (1). Proves that loyal nodes never propose different bits in a phase: two sets of n - k voters share n - 2k > k nodes, so a loyal one, which votes once; any threshold above (n + k) / 2 and at most n - k will do (1).',
});

/** A run that breaks Tendermint if an old certificate can override a lock. */
export const staleCertificate = writtenAnswer({
  id: 'stale-certificate',
  points: 3,
  rubric:
    'In an early round, a prevote certificate for x forms without x being decided, and the traitor keeps it (1). In a later round, two loyal nodes lock y, and one node decides y while its certificate is delayed (1). In a third round, a proposal of x with the old certificate gets a quorum, and another loyal node decides x; the proof fails where it says that only a certificate from round r or later overrides the lock (1).',
});

/** The Byzantine lab's questions for the teacher. */
export const BYZANTINE_LAB_WRITTEN = [
  writtenAnswer({
    id: 'rule-proofs',
    points: 6,
    rubric:
      'Loyal nodes support at most one value, since two echo quorums share a loyal node; a positive grade needs a loyal supporter, which gives consistency (2). Two nodes count within k of each other, so grade 2 at one implies grade 1 at all; the n - k loyal nodes reach every threshold alone, which gives validity (2). A vote for 1 implies more than k loyal supporters, so every node chooses their value (2). Accept any sound proof of other rules.',
  }),
  writtenAnswer({
    id: 'fast-path-proof',
    points: 4,
    rubric:
      'The votes of a node are the loyal inputs with at most k missing and at most k added, which changes a lead by at most 2k; so a lead above 4k at one node is a positive lead at all (2). A loyal lead above 6k is above 4k at every node (2). Accept any sound proof of other rules.',
  }),
  writtenAnswer({
    id: 'fast-path-experiment',
    points: 5,
    rubric:
      'Asks a question, with a reasoned prediction that the experiment could refute (1). Own code runs the own rule, varies one parameter, and states the trials and the seed (1). A control differs in one respect, and shows that the measurement can detect the effect (1). A figure with intervals has a caption that states the finding with numbers from it (1). Explains the result by the rule, repeats it with another seed or size, and says what sampling against this traitor cannot show (1).',
  }),
  // The remaining questions are retired.
  writtenAnswer({
    id: 'broadcast-thresholds',
    points: 3,
    rubric:
      'Agreement: two echo quorums share a loyal node, which echoes one value, and the traitors alone reach neither A nor D, so every delivery goes back to an echo quorum (1). Totality: a delivery implies enough loyal Ready messages to make every loyal node send Ready (1). Validity: the n - k loyal nodes reach every threshold alone, which needs n > 3k (1).',
  }),
  writtenAnswer({
    id: 'broadcast-tolerance',
    points: 2,
    rubric:
      'Reads the boundary n > 3k from the map, and says that finding no attack is no proof (1). Names the violated condition, and the other run that a loyal node cannot distinguish from the one shown (1).',
  }),
  writtenAnswer({
    id: 'broadcast-under-loss',
    points: 2,
    rubric:
      'Compares the curves with numbers, and explains by the thresholds why 7 nodes do better than 4 at low loss and worse at high loss; the lead at low loss is small, so accept that the sample does not show it (1). Says that loss makes OM(m) decide wrongly, but only stops the broadcast from delivering, and proposes retransmission (1).',
  }),
];
