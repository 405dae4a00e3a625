/** The invalid arguments that the functions of `quorumlab/protocols` refuse. */
// @module-tag quick
import * as library from '../../../src/index.js';
import { labelPattern, rich, ring, start, watching } from './fixtures.js';
import { call, type Name, type Refusal, testRefusals } from './refusals.js';

const withoutObject = (name: Name): Refusal[] => [
  [
    () => call[name](),
    new RegExp(`^\`apply\` of the object passed to ${labelPattern(name)} must be a function.*undefined`),
  ],
  [
    () => call[name]({ first: 0, apply: 3 }),
    new RegExp(`^\`apply\` of the object passed to ${labelPattern(name)} .*, but is 3`),
  ],
];
const message = 'makes a message: plain data; types are enough';

testRefusals('protocols', {
  promising: 'a constant',
  paxosLedBy: [
    [() => call.paxosLedBy(0), /^`leaders` of paxosLedBy .* at least 1, but is 0\.$/],
    [() => call.paxosLedBy(1, 'long'), /^`timeout` of paxosLedBy .* but is 'long'\.$/],
  ],
  raftNode: [
    [() => call.raftNode({ term: 1 }), /^raftNode has no option 'term'/],
    [() => call.raftNode({ mutant: 'lazy' }), /^`mutant` of raftNode must be one of none, .*'lazy'\.$/],
  ],
  gossipNode: [
    [() => call.gossipNode({}), /^`fanout` of gossipNode .*, but is undefined\.$/],
    [
      () => call.gossipNode({ fanout: 1, exchange: 'shout' }),
      /one of push, pull, push-pull, but is 'shout'\.$/,
    ],
  ],
  mutualExclusionNode: [
    [() => call.mutualExclusionNode({ use: -1 }), /^`use` of mutualExclusionNode .*, but is -1\.$/],
    [
      () => call.mutualExclusionNode({ use: 1, initiators: 3 }),
      /^`initiators` .* must be an array, but is 3\.$/,
    ],
  ],
  signingWith: [
    [() => call.signingWith(), /^`kind` of signingWith .*, but is undefined\.$/],
    [() => call.signingWith('rsa'), /one of ed25519, symbolic, but is 'rsa'\.$/],
  ],
  votingWith: [
    [() => call.votingWith('rsa'), /^`kind` of votingWith .*one of ed25519, symbolic, but is 'rsa'\.$/],
    [() => call.votingWith(), /^`kind` of votingWith .*, but is undefined\.$/],
  ],
  exchanges: 'a list of words',
  raftMutants: 'a list of words',
  raftDeciding: [
    [() => call.raftDeciding({ term: 3 }), /^raftNode has no option 'term'/],
    [() => call.raftDeciding({ heartbeat: -1 }), /^`heartbeat` of raftNode .* but is -1\.$/],
  ],
  ordersSent: [
    [() => call.ordersSent(), /^`nodes` of ordersSent must be .* at least 2, but is undefined\.$/],
    [() => call.ordersSent(4, -1), /^`depth` of ordersSent must be .* at least 0, but is -1\.$/],
  ],
  brachaNode: [
    [() => call.brachaNode(), /^`traitors` of brachaNode .* at least 0, but is undefined\.$/],
    [() => call.brachaNode(-1), /^`traitors` of brachaNode .* at least 0, but is -1\.$/],
    [() => call.brachaNode(1, { amplify: 2 }), /^`amplify` of brachaNode must be true or false, but is 2\.$/],
  ],
  majorityVoter: [
    [() => call.majorityVoter(), /^`deadline` of majorityVoter .* at least 0, but is undefined\.$/],
    [() => call.majorityVoter('2'), /^`deadline` of majorityVoter .* at least 0, but is '2'\.$/],
  ],
  oralGeneral: [
    [() => call.oralGeneral(-1, 2), /^`depth` of oralGeneral .* at least 0, but is -1\.$/],
    [() => call.oralGeneral(1), /^`round` of oralGeneral .* at least 0, but is undefined\.$/],
  ],
  phaseKingNode: [
    [() => call.phaseKingNode(-1, 2), /^`traitors` of phaseKingNode .* at least 0, but is -1\.$/],
    [() => call.phaseKingNode(1), /^`round` of phaseKingNode .* at least 0, but is undefined\.$/],
  ],
  signedGeneral: [
    [() => call.signedGeneral(-1, 2), /^`depth` of signedGeneral .* at least 0, but is -1\.$/],
    [() => call.signedGeneral(1), /^`round` of signedGeneral .* at least 0, but is undefined\.$/],
    [
      () => call.signedGeneral(1, 2, 'rsa'),
      /^`signatures` of signedGeneral .* ed25519, symbolic, but is 'rsa'\.$/,
    ],
  ],
  anything: [
    [() => call.anything(), /^The role passed to anything\(\) must be a role, .*, but is undefined\.$/],
    [() => call.anything(library.ownBit, 2), /^`to` of anything\(\) must be an array, but is 2\.$/],
  ],
  lying: [
    [() => call.lying(), /^The role passed to lying\(\) must be a role, .*, but is undefined\.$/],
    [() => call.lying(library.ownBit), /^`tale` of lying\(\) must be a function .*, but is undefined\.$/],
  ],
  silent: 'a role',
  Accept: message,
  Begin: message,
  Collect: message,
  Last: message,
  acceptor: 'a role',
  mutants: 'a constant',
  referenceAcceptor: [
    [() => call.referenceAcceptor('literal'), /`mutant` must be one of none, literal-accept.*'literal'/],
    [() => call.referenceAcceptor('toString'), /`mutant` .*, but is 'toString'/],
  ],
  referenceLeader: [
    [() => call.referenceLeader(), /`leaders` of referenceLeader.*undefined/],
    [() => call.referenceLeader(0), /`leaders` of referenceLeader.*is 0/],
    [() => call.referenceLeader(2, 'half'), /`mutant` must be one of none, literal-accept.*'half'/],
    [() => call.referenceLeader(2, null), /`mutant` .*, but is null/],
  ],
  Marker: message,
  snapshotting: [
    [() => call.snapshotting(), /^The role passed to snapshotting\(\) must be a role.*undefined/],
    [
      () => call.snapshotting({ start, on: { Marker: start } }, {}),
      /^The role passed to snapshotting\(\) handles a message type 'Marker', .* Rename it\.$/,
    ],
    [
      () => call.snapshotting({ start, timer: { 'snapshot 1': start } }, {}),
      /a timer 'snapshot 1', a name that snapshotting\(\) reserves/,
    ],
    [() => call.snapshotting({ start }), /^snapshotting\(\) takes its options.*undefined/],
    [
      () => call.snapshotting({ start }, { topology: 'ring' }),
      /^snapshotting\(\) takes a topology.*'ring'\.$/,
    ],
    [
      () => call.snapshotting({ start }, { topology: ring }),
      /^`initiators` of snapshotting\(\) must be an array, but is undefined/,
    ],
    [
      () => call.snapshotting({ start }, { topology: ring, initiators: [{ node: 3, at: 0 }] }),
      /^`node` of an initiator must be a whole number from 0 to 2, but is 3\.$/,
    ],
    [
      () => call.snapshotting({ start }, { topology: ring, initiators: [{ node: 0, at: -1 }] }),
      /^`at` of an initiator must be a number of at least 0, but is -1\.$/,
    ],
    [
      () => call.snapshotting({ start }, { topology: ring, initiators: [{ node: 0, when: 1 }] }),
      /^An initiator of snapshotting\(\) has no option 'when': it takes node, at\.$/,
    ],
  ],
  topology: [
    [
      () => call.topology('mesh', 3),
      /^`shape` of topology\(\) must be one of complete, ring, line, star, but is 'mesh'\.$/,
    ],
    [() => call.topology('toString', 3), /^`shape` of topology\(\).*'toString'\.$/],
    [
      () => call.topology('ring'),
      /^`nodes` of topology\(\) must be a whole number from 1 to 1000, but is undefined\.$/,
    ],
    [() => call.topology('ring', 0), /^`nodes` of topology\(\).*is 0\.$/],
  ],
  topologyShapes: 'a constant',
  randomTopology: [
    [() => call.randomTopology(0, 0.5), /^`nodes` of randomTopology.*is 0\.$/],
    [
      () => call.randomTopology(3),
      /^`chance` of randomTopology must be a number from 0 to 1, but is undefined\.$/,
    ],
    [
      () => call.randomTopology(3, 0.5, null),
      /^`seed` of randomTopology must be a number or a string, but is null\.$/,
    ],
  ],
  channelsOf: [
    [
      () => call.channelsOf(),
      /^channelsOf takes a topology, such as topology\('ring', 3\), but was given undefined\.$/,
    ],
    [
      () => call.channelsOf({ out: [[1], [2]] }),
      /^A node in out\[1\] of a topology must be .* from 0 to 1, but is 2\.$/,
    ],
    [() => call.channelsOf({ out: [[0], []] }), /^`out\[0\]` of a topology lists the node itself\./],
    [() => call.channelsOf({ out: [[1, 1], []] }), /^`out\[0\]` .* lists node 1 twice\./],
    [() => call.channelsOf({ out: [[1], 0] }), /^`out\[1\]` of a topology must be an array, but is 0\.$/],
    [() => call.channelsOf({ out: [] }), /^The number of nodes of a topology .* at least 1, but is 0\.$/],
    [() => call.channelsOf({ ...ring, into: [] }), /^A topology has no option 'into': it takes out\.$/],
  ],
  distancesFrom: [
    [() => call.distancesFrom(), /^distancesFrom takes a topology.*undefined\.$/],
    [
      () => call.distancesFrom(ring, 3),
      /^`from` of distancesFrom must be a whole number from 0 to 2, but is 3\.$/,
    ],
  ],
  isStronglyConnected: [
    [() => call.isStronglyConnected(), /^isStronglyConnected takes a topology.*undefined\.$/],
    [
      () => call.isStronglyConnected([[1], [0]]),
      /^isStronglyConnected takes a topology.*an array of length 2\.$/,
    ],
  ],
  alwaysZero: 'a role',
  ownBit: 'a role',
  waitForAll: 'a role',
  leaderDecides: 'a role',
  majorityByDeadline: [
    [
      () => call.majorityByDeadline(),
      /^`deadline` of majorityByDeadline must be a number of at least 0, but is undefined\.$/,
    ],
    [() => call.majorityByDeadline(-1), /`deadline` of majorityByDeadline .* is -1/],
  ],
  snapshotMutants: 'a constant',
  mutantSnapshotting: [
    [
      () => call.mutantSnapshotting('late', { start }, watching),
      /^`mutant` of mutantSnapshotting must be one of none, late-marker.*'late'/,
    ],
    [() => call.mutantSnapshotting('none', { start }), /^snapshotting\(\) takes its options.*undefined/],
    [
      () => call.mutantSnapshotting('literal', 3, watching),
      /^The role passed to snapshotting\(\) must be a role.*3/,
    ],
  ],
  bank: [
    [() => call.bank(), /^bank\(\) takes its options.*undefined\.$/],
    [() => call.bank({ topology: 3 }), /^bank\(\) takes a topology.*given 3\.$/],
    [() => call.bank({ topology: ring }), /^`balances` of bank\(\) must be an array, but is undefined\.$/],
    [
      () => call.bank({ topology: ring, balances: [5, -1, 0], transfers: [] }),
      /^`balances\[1\]` of bank\(\) must be a whole number of at least 0, but is -1\.$/,
    ],
    [
      () => call.bank({ topology: ring, balances: [5], transfers: [] }),
      /^`balances` of bank\(\) must have one entry per node of the topology \(3\), but has 1\.$/,
    ],
    [
      () => call.bank({ ...rich, transfers: [{ at: 1, from: 0, to: 1, amount: -4 }] }),
      /^`amount` of a transfer must be a whole number of at least 0, but is -4\.$/,
    ],
    [
      () => call.bank({ ...rich, transfers: [{ at: 1, from: 0, to: 2, amount: 4 }] }),
      /^A transfer goes from 0 to 2, but the topology has no such channel\.$/,
    ],
    [
      () => call.bank({ ...rich, transfers: [{ at: 1, from: 3 }] }),
      /^`from` of a transfer .* 0 to 2, but is 3\.$/,
    ],
  ],
  randomBank: [
    [
      () => call.randomBank({ ...rich, transfers: [] }),
      /^randomBank has no option 'transfers': it takes .*every/,
    ],
    [() => call.randomBank(rich), /^`payments` of randomBank .*undefined\.$/],
    [() => call.randomBank({ ...rich, payments: 2, every: -1 }), /^`every` of randomBank .* -1\.$/],
    [() => call.randomBank({ ...rich, payments: 2, every: 1, most: 0 }), /^`most` of randomBank .* is 0\.$/],
  ],
  diners: [
    [() => call.diners(), /^diners\(\) takes its options.*undefined\.$/],
    [() => call.diners({ meals: -1 }), /^`meals` of diners\(\) .*-1\.$/],
    [() => call.diners({ meals: 1, rest: 1, eat: '2' }), /^`eat` of diners\(\) .*'2'\.$/],
  ],
  ProposeFirst: message,
  acceptorTelling: [
    [() => call.acceptorTelling([2, 1, 2]), /^`learners` of acceptorTelling lists node 2 twice\./],
    [() => call.acceptorTelling(), /^`learners` of acceptorTelling must be an array, but is undefined\.$/],
    [() => call.acceptorTelling([-1]), /^The id of a learner must be .*, but is -1\.$/],
  ],
  learner: 'a role',
  backoffs: 'a list of words',
  Append: message,
  replicatedLog: [
    [() => call.replicatedLog(), /^replicatedLog takes its options as an object.*undefined/],
    [
      () => call.replicatedLog({ timeout: 5, steady: 1 }),
      /^`steady` of replicatedLog must be .*, but is 1\.$/,
    ],
    [() => call.replicatedLog({ timeout: -1 }), /^`timeout` of paxosNode must be .*, but is -1\.$/],
  ],
  Ask: message,
  asking: [
    [() => call.asking(), /^`questions` of asking\(\) must be an array, but is undefined\.$/],
    [() => call.asking([{ node: 0, at: 1 }]), /^questions\[0\]\.operation is undefined/],
    [
      () => call.asking([{ node: 0, at: -1, operation: 'read' }]),
      /^`at` of an initiator must be .*, but is -1\.$/,
    ],
  ],
  oneServer: [
    ...withoutObject('oneServer'),
    [() => call.oneServer(library.list, -1), /^`server` of oneServer must be .*, but is -1\.$/],
  ],
  localCopies: withoutObject('localCopies'),
  replicated: withoutObject('replicated'),
  register: 'an object, which takes nothing',
  list: 'an object',
  lock: 'an object',
  lockUser: [
    [() => call.lockUser(), /^lockUser takes its options as an object.*undefined/],
    [
      () => call.lockUser({ store: 0, at: 0, work: 'hard', timeout: 1 }),
      /^`work` of lockUser must be .*, but is 'hard'\.$/,
    ],
  ],
  fenced: 'compares two numbers; types are enough',
  store: [
    [() => call.store({ fence: true }), /^store\(\) has no option 'fence': it takes accepts\.$/],
    [() => call.store({ accepts: true }), /^`accepts` of store\(\) must be a function .*, but is true\.$/],
  ],
  tokenRing: [
    [() => call.tokenRing(), /^tokenRing takes its options.*undefined\.$/],
    [() => call.tokenRing({ topology: 'ring' }), /^tokenRing takes a topology.*'ring'\.$/],
    [
      () => call.tokenRing({ topology: { out: [[1], []] }, hold: 1, passes: 1 }),
      /^Node 1 has no outgoing channel, so tokenRing cannot pass the token on\./,
    ],
    [() => call.tokenRing({ topology: ring, hold: 1, passes: 0.5 }), /^`passes` of tokenRing .*0\.5\.$/],
  ],
  workQueue: [
    [() => call.workQueue({ topology: ring }), /^`work` of workQueue .*undefined\.$/],
    [() => call.workQueue({ topology: ring, work: 3, each: -1 }), /^`each` of workQueue .*-1\.$/],
  ],
  ringElection: [
    [() => call.ringElection(3), /^ringElection takes its options as an object, but was given 3\.$/],
    [() => call.ringElection({ nodes: 3 }), /^ringElection has no option 'nodes': it takes initiators\.$/],
    [
      () => call.ringElection({ initiators: 0 }),
      /^`initiators` of ringElection must be an array, but is 0\.$/,
    ],
    [() => call.ringElection({ initiators: [{ node: 0 }] }), /^`at` of an initiator .*, but is undefined\.$/],
  ],
  ringElectionMessages: [
    [() => call.ringElectionMessages(), /^`nodes` of ringElectionMessages .*, but is undefined\.$/],
    [() => call.ringElectionMessages(1), /^`nodes` of ringElectionMessages .* of at least 2, but is 1\.$/],
  ],
  heartbeatSender: [
    [
      () => call.heartbeatSender({ beat: 3 }),
      /^heartbeatSender has no option 'beat': it takes beats, every\.$/,
    ],
    [() => call.heartbeatSender({ beats: 0 }), /^`beats` of heartbeatSender .* at least 1, but is 0\.$/],
    [() => call.heartbeatSender({ every: -1 }), /^`every` of heartbeatSender .* at least 0, but is -1\.$/],
  ],
  failureDetectorNode: [
    [
      () => call.failureDetectorNode(),
      /^failureDetectorNode takes its options as an object, .* undefined\.$/,
    ],
    [
      () => call.failureDetectorNode({}),
      /^`timeout` of failureDetectorNode must be .* at least 0, but is undefined\.$/,
    ],
    [
      () => call.failureDetectorNode({ timeout: 3, beats: 0 }),
      /^`beats` of failureDetectorNode .*, but is 0\.$/,
    ],
    [
      () => call.failureDetectorNode({ timeout: 3, grows: -1 }),
      /^`grows` of failureDetectorNode .*, but is -1\.$/,
    ],
  ],
  floodSetNode: [
    [() => call.floodSetNode(2), /^floodSetNode takes its options as an object, but was given 2\.$/],
    [() => call.floodSetNode({ rounds: 0, step: 2 }), /^`rounds` of floodSetNode .* at least 1, but is 0\.$/],
    [() => call.floodSetNode({ rounds: 1 }), /^`step` of floodSetNode .* at least 0, but is undefined\.$/],
  ],
  benOrNode: [
    [() => call.benOrNode(1), /^benOrNode takes its options as an object, but was given 1\.$/],
    [() => call.benOrNode({}), /^`tolerates` of benOrNode .* at least 0, but is undefined\.$/],
    [() => call.benOrNode({ tolerates: 1, rounds: 0 }), /^`rounds` of benOrNode .* at least 1, but is 0\.$/],
    [
      () => call.benOrNode({ tolerates: 1, otherwise: 'guess' }),
      /^`otherwise` of benOrNode must be one of toss, keep, but is 'guess'\.$/,
    ],
    [
      () => call.benOrNode({ tolerates: 1, recurring: 3 }),
      /^`recurring` of benOrNode must be true or false, but is 3\.$/,
    ],
  ],
  bully: [
    [() => call.bully(), /^bully\(\) takes its options as an object, but was given undefined\.$/],
    [() => call.bully({}), /^`timeout` of bully\(\) must be a number of at least 0, but is undefined\.$/],
    [() => call.bully({ timeout: 3, initiators: [0] }), /^An initiator of bully\(\) .*, but was given 0\.$/],
  ],
  bullyMessages: [
    [() => call.bullyMessages(), /^`nodes` of bullyMessages .*, but is undefined\.$/],
    [() => call.bullyMessages(5, 5), /^`first` of bullyMessages .* from 0 to 4, but is 5\.$/],
    [() => call.bullyMessages(5, 0, 6), /^`up` of bullyMessages .* from 1 to 5, but is 6\.$/],
  ],
  acknowledgingGeneral: 'a role',
  startOfRound: 'makes a state: plain data; types are enough',
  majority: 'compares two numbers; types are enough',
  leader: [
    [() => call.leader(), /`rounds` of leader\(\).*undefined/],
    [() => call.leader(0, -5), /`rounds` of leader\(\).*is 0/],
    [() => call.leader(1, -5), /`timeout` of leader\(\).*-5/],
    [() => call.leader(1, Infinity), /`timeout` of leader\(\).*Infinity/],
    [() => call.leader(1, 5, 3), /`isQuorum` of leader\(\).*3/],
  ],
  Propose: message,
  timedLeader: [
    [() => call.timedLeader(), /^timedLeader takes its options.*undefined\.$/],
    [() => call.timedLeader({ leaders: 0, wait: 3 }), /^`leaders` of timedLeader.*at least 1, but is 0\.$/],
    [() => call.timedLeader({ leaders: 2, wait: -1 }), /^`wait` of timedLeader must be .*, but is -1\.$/],
    [() => call.timedLeader({ leaders: 2, wait: 3, spread: 'a' }), /^`spread` of timedLeader.*'a'\.$/],
  ],
  proposing: [
    [() => call.proposing(3), /^`after` of proposing\(\) must be .*3\.$/],
    [() => call.proposing([0, -1]), /^`after\[1\]` of proposing\(\) must be .*, but is -1\.$/],
  ],
  writing: [
    [() => call.writing({ entries: 0, every: 6 }), /^`entries` of writing\(\).*at least 1, but is 0\.$/],
    [() => call.writing({ entries: 2 }), /^`every` of writing\(\) must be .*undefined\.$/],
    [() => call.writing({ entries: 2, every: 6, by: 1 }), /'by'/],
  ],
  paxosNode: [
    [() => call.paxosNode(), /^paxosNode takes its options.*undefined\.$/],
    [() => call.paxosNode({}), /^`timeout` of paxosNode must be a number.*undefined\.$/],
    [() => call.paxosNode({ timeout: 5, rounds: 0 }), /^`rounds` of paxosNode.*at least 1, but is 0\.$/],
    [
      () => call.paxosNode({ timeout: 5, backoff: 'some' }),
      /^`backoff` of paxosNode must be one of none, random, exponential, but is 'some'\.$/,
    ],
  ],
  commitByPaxos: [
    [() => call.commitByPaxos(), /takes its options.*undefined\.$/],
    [() => call.commitByPaxos({ timeout: Infinity }), /^`timeout` of .*Infinity\.$/],
  ],
  coordinator: [
    [() => call.coordinator(3), /^coordinator\(\) takes its options.*3\.$/],
    [() => call.coordinator({ timeout: '5' }), /^`timeout` of coordinator\(\) must be a number.*'5'\.$/],
  ],
  participant: [
    [() => call.participant({ vote: 'no' }), /^participant\(\) has no option 'vote'/],
    [
      () => call.participant({ onTimeout: 'abort' }),
      /^`onTimeout` of participant\(\) must be a function.*'abort'/,
    ],
  ],
  general: [
    [() => call.general(), /`messages` of general\(\).*undefined/],
    [() => call.general(-1.5), /`messages` of general\(\).*-1\.5/],
    [() => call.general(0), /`messages` of general\(\).*is 0/],
  ],
  resendingGeneral: [
    [() => call.resendingGeneral(0, -1), /`tries` of resendingGeneral.*is 0/],
    [() => call.resendingGeneral(1, -1), /`timeout` of resendingGeneral.*-1/],
    [() => call.resendingGeneral(1), /`timeout` of resendingGeneral.*undefined/],
  ],
});
