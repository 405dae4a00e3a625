/** The numbers of one notebook's assignments, by id. An exercise with a check but without points may have none. */
export interface Numbering {
  readonly [id: string]: string | null;
}

/** The numbering of each notebook, by its file's name without `.ipynb`. */
export interface Edition {
  readonly [notebook: string]: Numbering;
}

/**
 * The released editions, oldest first, each with the notebooks in which it differs from the one before. Stored copies,
 * courses and marks depend on these numbers, so never change them.
 */
export const RELEASED_EDITIONS: { readonly [commit: string]: Edition } = {
  '123d65d': {
    '01-snapshots': { allRecorded: '1.1', markerRule: '1.2', cutRole: '1.3' },
    '02-consensus-problem': { onTimeout: '2.1', ringMessages: '2.2', accepts: '2.3' },
    '03-fault-tolerance': { allAgree: '3.1', nonTrivial: '3.2', candidate: '3.3' },
    '04-two-generals': { bothAttack: '4.1', acknowledge: '4.2', plan: '4.3' },
    '05-paxos-idea': { mayStop: '5.1', neverArrives: '5.2', proposal: '5.3' },
    '06-paxos-algorithm': { isQuorum: '6.1', acceptor: '6.2', harmsFrom: '6.3', roundsFor: '6.4' },
    '07-paxos-rounds': { oneValue: '7.1' },
    '07b-paxos-leaders': { stillDuelling: '7b.1' },
    '08-asynchronous-consensus': { wronglySuspected: '8.1', chain: '8.2', learning: '8.3' },
    '09-byzantine-failures': { folded: '9.1', orderVote: '9.2', breakThree: '9.3', nodesFor: '9.4' },
  },
  d3982ea: {
    '04-two-generals': { bothAttack: '4.1', acknowledge: '4.2', plan: '4.3', 'survives-last-message': '4.4' },
    '07-paxos-rounds': { oneValue: '7.1', decidedValue: '7.2', safeQuorums: '7.3' },
    '07b-paxos-leaders': { stillDuelling: '7b.1', nextRound: '7b.2', steadyMessages: '7b.3' },
    '08-asynchronous-consensus': {
      wronglySuspected: '8.1',
      chain: '8.2',
      learning: '8.3',
      'survives-bivalence': '8.5',
    },
    '09-byzantine-failures': {
      folded: '9.1',
      orderVote: '9.2',
      breakThree: '9.3',
      nodesFor: '9.4',
      'survives-covering': '9.6',
    },
  },
  '448cc3d1': {
    'lab-1-paxos': {
      paxosBasic: 'L1.1',
      paxosSafety: 'L1.2',
      paxosRecovery: 'L1.3',
      paxosLiveness: 'L1.4',
      paxosStore: 'L1.5',
      'paxos-report': 'L1.6',
    },
    'lab-2-byzantine': {
      splitVote: 'L2.1',
      oralOne: 'L2.2',
      oralMany: 'L2.3',
      reliableBroadcast: 'L2.4',
      'broadcast-thresholds': 'L2.5',
      'broadcast-tolerance': 'L2.6',
      'broadcast-under-loss': 'L2.7',
    },
  },
  '5e66c656': {
    '00-start-here': {
      countMessages: '0.1',
      liveIds: '0.2',
      addVoter: '0.3',
      readTimeout: '0.4',
      rollCall: '0.5',
    },
    '01-snapshots': {
      allRecorded: '1.1',
      lastClocks: '1.5',
      recoveryLines: '1.6',
      'snapshot-without-fifo': '1.7',
    },
    '02-consensus-problem': { afterAsking: '2.5', arrivalOrder: '2.6', 'unstored-decision': '2.7' },
    '02b-replication': { linearizations: '2b.1', 'local-reads': '2b.2' },
    '03-fault-tolerance': {
      nonTrivial: '3.2',
      candidate: '3.3',
      breakRelayVote: '3.5',
      'classify-properties': '3.6',
    },
    '04-two-generals': {
      plan: '4.3',
      'survives-last-message': '4.4',
      indistinguishableRuns: '4.5',
      'bounded-losses': '4.6',
    },
    '05-paxos-idea': { mustPropose: '5.5', breakTwoReports: '5.6', 'conflicting-reports': '5.7' },
    '06-paxos-algorithm': { roundsFor: '6.4', repairAcceptor: '6.5', 'cluster-size': '6.6' },
    '07-paxos-rounds': {
      oneValue: '7.1',
      decidedValue: '7.2',
      safeQuorums: '7.3',
      breakSingleCounter: '7.5',
      'skip-first-phase': '7.6',
    },
    '07b-paxos-leaders': {
      stillDuelling: '7b.1',
      nextRound: '7b.2',
      steadyMessages: '7b.3',
      takeOver: '7b.5',
      'no-op-argument': '7b.6',
    },
    '08-asynchronous-consensus': {
      wronglySuspected: '8.1',
      chain: '8.2',
      'survives-bivalence': '8.5',
      valencesOf: '8.6',
      'crash-argument': '8.7',
    },
    '08b-circumventing-flp': { roundOutcomes: '8b.1', 'coin-argument': '8b.2', learning: '8.3' },
    '09-byzantine-failures': {
      oralTrace: '9.7',
      splitSix: '9.8',
      'broadcast-ring': '9.9',
      'survives-covering': '9.6',
    },
    '09b-signatures-and-synchrony': {
      breakEarlyStopping: '9b.1',
      repairedKing: '9b.2',
      'tolerance-report': '9b.3',
    },
    '09c-byzantine-without-clocks': { quorumSize: '9c.1', isJustified: '9c.2', 'stale-certificate': '9c.3' },
  },
  '303dc9c1': {
    '01-snapshots': {
      recordedSnapshot: '1.1',
      allRecorded: '1.2',
      'snapshot-without-fifo': '1.3',
    },
    '02-consensus-problem': {
      'unstored-decision': '2.1',
      practiceAsking: null,
      practiceArrivals: null,
    },
    '02b-replication': {
      historyWitnesses: '2b.1',
      'local-reads': '2b.2',
      practiceHistories: null,
    },
    '03-fault-tolerance': {
      breakRelayVote: '3.1',
      'classify-properties': '3.2',
      brokenLink: null,
    },
    '04-two-generals': {
      plan: '4.1',
      indistinguishableRuns: '4.2',
      'bounded-losses': '4.3',
      'survives-last-message': null,
    },
    '05-paxos-idea': {
      breakTwoReports: '5.1',
      'conflicting-reports': '5.2',
      practiceProposals: null,
    },
    '06-paxos-algorithm': {
      phaseSuccess: '6.1',
      'cluster-size': '6.2',
    },
    '07-paxos-rounds': {
      decidedValue: '7.1',
      breakSingleCounter: '7.2',
      'skip-first-phase': '7.3',
      practiceInvariant: null,
      practiceQuorums: null,
    },
    '07b-paxos-leaders': {
      nextRound: '7b.1',
      practiceDuel: null,
    },
    '07c-replicated-log': {
      'no-op-argument': '7c.1',
      practiceTakeover: null,
      practiceMessages: null,
    },
    '08-asynchronous-consensus': {
      chain: '8.1',
      'crash-argument': '8.2',
      practiceValences: null,
    },
    '08b-circumventing-flp': {
      roundOutcomes: '8b.1',
      'coin-argument': '8b.2',
      'survives-bivalence': null,
    },
    '09-byzantine-failures': {
      oralVotes: '9.1',
      splitSix: '9.2',
    },
    '09a-three-generals': {
      ringAttack: '9a.1',
      'broadcast-ring': '9a.2',
      'survives-covering': null,
    },
    '09b-signatures-and-synchrony': {
      repairedKing: '9b.1',
      splitEarlyStopping: null,
    },
    '09c-byzantine-without-clocks': {
      quorumSize: '9c.1',
      breakThresholds: null,
    },
    '09d-tendermint': {
      isJustified: '9d.1',
      'stale-certificate': '9d.2',
    },
    '10-practice': {},
    'lab-1-paxos': {
      warmUpBasic: null,
      warmUpSafety: null,
      warmUpRecovery: null,
      warmUpLiveness: null,
      storeFailover: 'L1.1',
      storePartitions: 'L1.2',
      storeRecovery: 'L1.3',
      storeCompaction: 'L1.4',
      'store-experiment': 'L1.5',
    },
    'lab-2-byzantine': {
      splitVote: 'L2.1',
      warmUpOral: null,
      warmUpBroadcast: null,
      gradecast: 'L2.2',
      multivaluedAgreement: 'L2.3',
      fastPath: 'L2.4',
      'rule-proofs': 'L2.5',
      'fast-path-proof': 'L2.6',
      'fast-path-experiment': 'L2.7',
    },
  },
  '66877d8b': {
    '01-snapshots': {
      recordedSnapshot: '1.1',
      allRecorded: '1.2',
      'snapshot-without-fifo': '1.3',
      'snapshot-experiment': '1.4',
    },
    '02-consensus-problem': {
      'unstored-decision': '2.1',
      'commit-experiment': '2.2',
      practiceAsking: null,
      practiceArrivals: null,
    },
    '03-fault-tolerance': {
      breakRelayVote: '3.1',
      'classify-properties': '3.2',
      'deputy-experiment': '3.3',
      brokenLink: null,
    },
    '04-two-generals': {
      plan: '4.1',
      indistinguishableRuns: '4.2',
      'bounded-losses': '4.3',
      'retransmission-experiment': '4.4',
      'survives-last-message': null,
    },
    '05-paxos-idea': {
      breakTwoReports: '5.1',
      'conflicting-reports': '5.2',
      'voting-again-experiment': '5.3',
      practiceProposals: null,
    },
    '06-paxos-algorithm': {
      phaseSuccess: '6.1',
      'cluster-size': '6.2',
      'crashed-node-experiment': '6.3',
    },
    '07-paxos-rounds': {
      decidedValue: '7.1',
      breakSingleCounter: '7.2',
      'skip-first-phase': '7.3',
      'waiting-experiment': '7.4',
      practiceInvariant: null,
      practiceQuorums: null,
    },
    '07b-paxos-leaders': {
      'back-off-experiment': '7b.1',
      practiceNextRound: null,
      practiceDuel: null,
    },
    '08-asynchronous-consensus': {
      chain: '8.1',
      'crash-argument': '8.2',
      'flood-set-experiment': '8.3',
      practiceValences: null,
    },
    '09-byzantine-failures': {
      oralVotes: '9.1',
      splitSix: '9.2',
      'oral-messages-experiment': '9.3',
    },
    'lab-2-byzantine': {
      splitVote: 'L2.1',
      gradecast: 'L2.2',
      multivaluedAgreement: 'L2.3',
      fastPath: 'L2.4',
      'rule-proofs': 'L2.5',
      'fast-path-proof': 'L2.6',
      'fast-path-experiment': 'L2.7',
      warmUpOral: null,
      warmUpBroadcast: null,
    },
  },
  // A key of digits alone would be ordered first, so this hash is longer.
  '64177268f': {
    '09a-three-generals': {
      ringAttack: '9a.1',
      'broadcast-ring': '9a.2',
      'tolerance-experiment': '9a.3',
      'survives-covering': null,
    },
  },
  b5914b42: {},
  d158a301: {
    '0-one-sitting': {
      clusterPlan: 'S.1',
    },
  },
  '2e1f1040': {},
  ebcab089: {
    '06-paxos-algorithm': {
      phaseSuccess: '6.1',
      'cluster-size': '6.2',
      'crashed-node-experiment': '6.3',
      resumeRound: '6.4',
    },
    '09-byzantine-failures': {
      breakEagerKings: '9.1',
      broadcastInRounds: '9.2',
      'spare-nodes-experiment': '9.3',
    },
    '09a-three-generals': {
      ringAttack: '9a.1',
      'broadcast-ring': '9a.2',
      'survives-covering': null,
    },
    '09b-signatures-and-synchrony': {
      oralVotes: '9b.1',
      splitSix: '9b.2',
      'oral-messages-experiment': '9b.3',
      slowChains: '9b.4',
      splitEarlyStopping: null,
    },
  },
  '1492f71f': {
    '03b-three-phase-commit': {
      commitInRounds: '3b.1',
      'more-deputies-experiment': '3b.2',
    },
  },
  '83156bf6': {
    '03-fault-tolerance': {
      breakRelayVote: '3.1',
      'classify-properties': '3.2',
      'deputy-experiment': '3.3',
      sparseRelay: null,
    },
  },
  '766dd7e3': {},
  '3cd7bee9': {},
  e9f1177c: {},
  '1c8770e7': {},
  '8c1652e5': {},
  cae8a302: {},
  f9403d18: {},
};
