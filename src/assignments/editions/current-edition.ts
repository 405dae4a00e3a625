import type { Edition } from './released-editions.js';

/** The assignments of today's notebooks, in the order in which they appear. docs/contributing/extending.md says how to change them. */
export const CURRENT_EDITION: Edition = {
  '0-one-sitting': {
    clusterPlan: 'S.1',
  },

  '00-start-here': {
    countMessages: '0.1',
    liveIds: '0.2',
    addVoter: '0.3',
    readTimeout: '0.4',
    rollCall: '0.5',
  },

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

  '02b-replication': {
    historyWitnesses: '2b.1',
    'local-reads': '2b.2',
    practiceHistories: null,
  },

  '03-fault-tolerance': {
    breakRelayVote: '3.1',
    'classify-properties': '3.2',
    'deputy-experiment': '3.3',
    sparseRelay: null,
  },

  '03b-three-phase-commit': {
    commitInRounds: '3b.1',
    'more-deputies-experiment': '3b.2',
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
    resumeRound: '6.4',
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
  '07c-replicated-log': {
    'no-op-argument': '7c.1',
    practiceTakeover: null,
    practiceMessages: null,
  },

  '08-asynchronous-consensus': {
    chain: '8.1',
    'crash-argument': '8.2',
    'flood-set-experiment': '8.3',
    practiceValences: null,
  },

  '08b-circumventing-flp': {
    roundOutcomes: '8b.1',
    'coin-argument': '8b.2',
    'survives-bivalence': null,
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
    gradecast: 'L2.2',
    multivaluedAgreement: 'L2.3',
    fastPath: 'L2.4',
    'rule-proofs': 'L2.5',
    'fast-path-proof': 'L2.6',
    'fast-path-experiment': 'L2.7',
    warmUpOral: null,
    warmUpBroadcast: null,
  },
};
