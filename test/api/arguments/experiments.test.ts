/** The invalid arguments that the functions of `quorumlab/experiments` refuse. */
// @module-tag quick
import * as library from '../../../src/index.js';
import { paxosRound, role, run, system } from '../../../src/index.js';
import { few, labelPattern, one, parts, start, talk, watching } from './fixtures.js';
import { call, type Name, type Refusal, testRefusals } from './refusals.js';

const snapshotRun = run(system({ nodes: 2, role: library.snapshotting(role({ start }), watching) }));

const experimentRefusals = (name: Name, own: string): Refusal[] => [
  [() => call[name](3), /3/],
  [() => call[name]({ loss: 1.2 }), /`loss` of .* from 0 to 1, but is 1\.2/],
  [() => call[name]({ loss: '0.2' }), /'0\.2'/],
  [() => call[name]({ [own]: 0 }), new RegExp(`\`${own}\` of .*, but is 0`)],
  [() => call[name]({ bogus: 1 }), new RegExp(`no option 'bogus': it takes .*${own}`)],
  [() => call[name]({ delay: true }), /`delay` must be a number of ms, .*but is true/],
];
const judgeRefusals = (name: 'judge' | 'judgeSteps'): Refusal[] => {
  const begun = (...given: unknown[]) => {
    const made = call[name](...given);
    return name === 'judge' ? made : made.next();
  };
  return [
    [() => begun(), /^judge\(\) takes its options as an object, but was given undefined\.$/],
    [() => begun({}), /^judge\(\) was given no candidates\. Pass roles by name, such as .*\.$/],
    [() => begun(library.ownBit), /^The candidate 'start' must be a role, .*, but is a function\.$/],
    [() => begun({ mine: 3 }), /^The candidate 'mine' must be a role, .*, but is 3\.$/],
    [() => begun({ own: library.ownBit }, { nodes: 6 }), /^`nodes` of judge\(\) .* from 2 to 5, but is 6\.$/],
    [
      () => begun({ own: library.ownBit }, { limits: { states: 0 } }),
      /^`limits\.states` of judge\(\) .* at least 1, but is 0\.$/,
    ],
    [
      () => begun({ own: library.ownBit }, { state: 9 }),
      /^judge\(\) has no option 'state': it takes nodes, claims, limits\.$/,
    ],
    [
      () => begun({ own: library.ownBit }, { claims: ['safety'] }),
      /^A claim of judge\(\) must be one of agreement, .*, but is 'safety'\.$/,
    ],
    [
      () => begun({ own: library.ownBit }, { claims: [] }),
      /^`claims` of judge\(\) must be an array of at least one claim/,
    ],
  ];
};

const cutRefusals = (name: Name): Refusal[] => [
  [() => call[name](), new RegExp(`^${labelPattern(name)} takes a run.*undefined`)],
  [
    () => call[name](one),
    new RegExp(`^The cut passed to ${labelPattern(name)} must be an array, but is undefined`),
  ],
  [
    () => call[name](one, [1, 2]),
    new RegExp(`^The cut passed to ${labelPattern(name)} must have 3 entries, one per node, but has 2`),
  ],
  [
    () => call[name](one, [1, 'x', null]),
    new RegExp(`^The cut passed to ${labelPattern(name)} at node 1 must be .*, but is 'x'`),
  ],
];

/** An experiment with traitors: what it calls the first node, and the parameter that says whether it is one. */
const withTraitors = (name: Name, first?: readonly [parameter: string, called: string]): Refusal[] => [
  [() => call[name](3), /3/],
  [() => call[name]({ nodes: 1 }), /^`nodes` of .* from 2 to (30|100), but is 1\.$/],
  [() => call[name]({ bogus: 1 }), /no option 'bogus': it takes nodes/],
  [() => call[name]({ delay: true }), /`delay` must be a number of ms, .*but is true/],
  [
    () => call[name]({ strategy: 'nice' }),
    /^`strategy` of .* silent, liar, random, .*, worst, but is 'nice'\.$/,
  ],
  [
    () => call[name]({ nodes: 5, traitors: 6 }),
    /^`traitors` of .* must be at most the number of nodes \(5\), but is 6\.$/,
  ],
  [
    () =>
      call[name]({ nodes: 12, traitors: 5, strategy: 'worst', ...(name !== 'majorityVote' && { depth: 1 }) }),
    /^Cannot search for the worst strategy of .* there are 2\^\d+( = [\d,]+)? strategies/,
  ],
  ...(first === undefined
    ? []
    : ([
        [
          () => call[name]({ nodes: 5, traitors: 5 }),
          new RegExp(`must be at most 4 when the ${first[1]} is loyal, but is 5\\.$`),
        ],
      ] as Refusal[])),
];
const attacked = (sizes: object, options?: object) => call.underAttack(library.oralMessages, sizes, options);

/** Every experiment refuses these, so it needs an entry below only for checks of its own. */
const commonRefusals = (Object.keys(library) as Name[])
  .filter((name) => library.experiments.some((one) => one === call[name]))
  .map((name): [Name, Refusal[]] => [
    name,
    [
      [() => call[name](3), /takes its options as an object, but was given 3/],
      [() => call[name]({ loss: 1.2 }), /`loss` of .* from 0 to 1, but is 1\.2/],
      [() => call[name]({ bogus: 1 }), /no option 'bogus': it takes /],
    ],
  ]);

testRefusals('experiments', {
  ...Object.fromEntries(commonRefusals),
  raft: experimentRefusals('raft', 'nodes'),
  gossip: experimentRefusals('gossip', 'nodes'),
  mutualExclusion: [
    [() => call.mutualExclusion({ nodes: 0 }), /^`nodes` of mutual-exclusion .*, but is 0\.$/],
    [() => call.mutualExclusion({ channels: 'lifo' }), /one of fifo, unordered, but is 'lifo'\.$/],
  ],
  withHistory: [
    [() => call.withHistory(), /^The role passed to withHistory must be a role, .*, but is undefined\.$/],
    [() => call.withHistory(library.raftNode), /must be a role, .*, but is a function\.$/],
  ],
  raftSafety: 'a list of properties',
  bracha: withTraitors('bracha', ['sender', 'sender']),
  IC1: 'a property',
  IC2: 'a property',
  majorityVote: withTraitors('majorityVote'),
  generals: [
    [
      () => call.generals({ nodes: 4, depth: 1, traitors: 3 }),
      /^`traitors` .* but is 3\. .*compare\(oralMessages/,
    ],
    [() => call.generals(), /^generals\(\) takes its options as an object, but was given undefined\.$/],
    [() => call.generals({ nodes: 1, depth: 0 }), /^`nodes` of generals\(\) .* from 2 to 30, but is 1\.$/],
    [() => call.generals({ nodes: 4 }), /^`depth` of generals\(\) .* at least 0, but is undefined\.$/],
    [() => call.generals({ nodes: 4, depth: 3 }), /^`depth` of .* must be at most 2 with 4 nodes, but is 3/],
    [
      () => call.generals({ nodes: 20, depth: 9 }),
      /^OM\(9\) on 20 nodes would send [\d,]+ orders, but the limit is 300,000/,
    ],
    [
      () => call.generals({ nodes: 4, depth: 1, order: 2 }),
      /^`order` of generals\(\) .* from 0 to 1, but is 2\.$/,
    ],
    [
      () => call.generals({ nodes: 4, depth: 1, loss: 2 }),
      /^`loss` must be a number from 0 to 1, but is 2\. For 2%, write 0\.02\.$/,
    ],
    [() => call.generals({ nodes: 4, depth: 1, traitors: { 7: library.silent } }), /from 0 to 3, but is 7/],
    [
      () => call.generals({ nodes: 4, depth: 1, traitors: { 3: 'liar' } }),
      /strategy of Byzantine node 3.*'liar'/,
    ],
  ],
  oralMessages: [
    ...withTraitors('oralMessages', ['commander', 'commander']),
    [
      () => call.oralMessages({ nodes: 4, depth: 3 }),
      /^`depth` of oral-messages must be at most 2 with 4 nodes, but is 3\. /,
    ],
  ],
  underAttack: [
    [
      () => call.underAttack(),
      /^underAttack takes an experiment with traitors, .*, but was given undefined\.$/,
    ],
    [() => call.underAttack(paxosRound, {}), /^underAttack takes an experiment with traitors/],
    [() => attacked({ nodes: 4 }), /^`traitors` of underAttack must be an array, but is undefined\.$/],
    [
      () => attacked({ nodes: [4], traitors: [0.5] }),
      /^`traitors` of underAttack must be .*, but is 0\.5\.$/,
    ],
    [() => attacked({ nodes: ['4'], traitors: [1] }), /^`nodes` of underAttack must be .*, but is '4'\.$/],
    [() => attacked(few, { strategy: 'nice' }), /^`strategy` of underAttack .* but is 'nice'\.$/],
    [() => attacked(few, { strategy: 'random', trials: 0 }), /^`trials` of underAttack .*, but is 0\.$/],
    [() => attacked(few, { trial: 1 }), /^underAttack has no option 'trial': it takes strategy, /],
  ],
  phaseKing: [
    ...withTraitors('phaseKing', ['king', 'first king']),
    [
      () => call.phaseKing({ nodes: 3, depth: 3 }),
      /^`depth` of phase-king must be at most 2 with 3 nodes, but is 3/,
    ],
  ],
  signedMessages: withTraitors('signedMessages', ['commander', 'commander']),
  traitorProbability: [
    [
      () => call.traitorProbability({ nodes: 1 }),
      /^`nodes` of traitor-probability .* from 2 to 30, but is 1\.$/,
    ],
    [
      () => call.traitorProbability({ probability: 2 }),
      /^`probability` of .* from 0 to 1, but is 2\. For 2%, write 0\.02\.$/,
    ],
    [
      () => call.traitorProbability({ protocol: 'none' }),
      /^`protocol` of .* one of oral-messages, .*, but is 'none'/,
    ],
    [() => call.traitorProbability({ nodes: 30 }), /^OM\(9\) on 30 nodes would send .* Use fewer nodes/],
  ],
  experiment: [
    [() => call.experiment(), /experiment.*undefined/],
    [() => call.experiment({}), /`name` of an experiment must be a non-empty string, but is undefined/],
    [() => call.experiment({ ...parts, bogus: 1 }), /'bogus'.*parameters/],
    [() => call.experiment({ ...parts, exact: 3 }), /`exact` of experiment 'greeting'.*3/],
    [() => call.experiment({ ...parts, means: 3 }), /`means` of experiment 'greeting'.*3/],
    [() => call.experiment({ ...parts, system: undefined }), /`system` of experiment 'greeting'.*undefined/],
    [
      () => call.experiment({ ...parts, parameters: 'loss' }),
      /`parameters` of experiment 'greeting'.*'loss'/,
    ],
    [() => call.experiment({ ...parts, parameters: { n: 3 } }), /'n' of experiment 'greeting'.*3/],
    [() => call.experiment({ ...parts, parameters: { n: { kind: 'real' } } }), /kind 'real'/],
    [
      () =>
        call.experiment({
          ...parts,
          parameters: { n: { kind: 'whole', least: 1, most: 3, default: 7, about: 'how many' } },
        }),
      /'n'.*default.*from 1 to 3, but is 7/,
    ],
    [
      () =>
        call.experiment({
          ...parts,
          parameters: { who: { kind: 'word', choices: ['A', 'B'], default: 'C', about: 'who' } },
        }),
      /'who' of experiment 'greeting': `default` must be one of A, B, but is 'C'/,
    ],
    [
      () =>
        call.experiment({
          ...parts,
          parameters: { who: { kind: 'word', choices: 'A', default: 'A', about: 'who' } },
        }),
      /'who' of experiment 'greeting': `choices` must be an array, but is 'A'/,
    ],
    [
      () => call.experiment({ ...parts, parameters: { who: { kind: 'word', least: 1 } } }),
      /'who' of experiment 'greeting' has no option 'least': it takes kind, choices/,
    ],
    [
      () => call.experiment({ ...parts, parameters: { delay: parts.parameters.loss } }),
      /'delay'.*reserved for the message delay/,
    ],
    [
      () => call.experiment({ ...parts, parameters: { late: { kind: 'delay', default: 'constant:1' } } }),
      /'late' .* cannot have kind 'delay', .* named 'delay'\./,
    ],
    [
      () =>
        call.experiment({
          ...parts,
          parameters: { delay: { kind: 'delay', default: 'slow', about: 'how slow' } },
        }),
      /^`delay` must be a number of ms, constant:MS, .*, but is 'slow'\.$/,
    ],
    [
      () =>
        call.experiment({
          ...parts,
          parameters: { wait: { kind: 'number', least: 0, default: -1, about: 'how long' } },
        }),
      /'wait' of experiment 'greeting': `default` must be a number of at least 0, but is -1\.$/,
    ],
    [() => call.experiment({ ...parts, exact: () => 3 })(), /`exact` of experiment 'greeting'.*returned 3/],
    [() => call.experiment({ ...parts, system: () => null })(), /`system` of .*returned null/],
    [() => call.experiment({ ...parts, exact: () => ({ herad: 1 }) })(), /'herad'.*heard/],
  ],
  paxos: experimentRefusals('paxos', 'rounds'),
  paxosRound: experimentRefusals('paxosRound', 'nodes'),
  paxosCrash: [
    ...experimentRefusals('paxosCrash', 'nodes'),
    [
      () => call.paxosCrash({ nodes: 3, down: 3 }),
      /^`down` of paxos-crash must be at most 2 with 3 nodes, but is 3\. The leader stays up\.$/,
    ],
  ],
  duel: [
    [() => call.duel(3), /^duel takes its options.*3\.$/],
    [() => call.duel({ rounds: 0 }), /^`rounds` of duel must be .* from 1 to 100, but is 0\.$/],
    [() => call.duel({ backoff: 'some' }), /^`backoff` of duel must be one of none, .*, but is 'some'\.$/],
    [
      () => call.duel({ leaders: 4, nodes: 3 }),
      /^`leaders` of duel must be at most the number of nodes \(3\), but is 4\.$/,
    ],
    [() => call.duel({ delay: library.exponential(1) }), /delay must have a bound/],
  ],
  benOr: [
    [() => call.benOr({ nodes: 1 }), /^`nodes` of ben-or must be a whole number from 2 to 50, but is 1\.$/],
    [
      () => call.benOr({ nodes: 3, crashed: 4 }),
      /^`crashed` of ben-or must be at most the number of nodes \(3\), but is 4\.$/,
    ],
    [
      () => call.benOr({ nodes: 21, crashed: 10 }),
      /^ben-or with 21 nodes and a depth of 10 takes about 1,024 rounds on average, which is too many to simulate/,
    ],
  ],
  benOrRounds: [
    [() => call.benOrRounds(), /^benOrRounds takes its options as an object, but was given undefined\.$/],
    [() => call.benOrRounds({ nodes: 5 }), /^`crashed` of benOrRounds .*, but is undefined\.$/],
    [
      () => call.benOrRounds({ nodes: 5, crashed: 3 }),
      /^`crashed` of benOrRounds .* from 0 to 2, but is 3\.$/,
    ],
  ],
  failureDetector: [
    [
      () => call.failureDetector({ timeout: -1 }),
      /^`timeout` of failure-detector must be a number of at least 0, but is -1\.$/,
    ],
    [() => call.failureDetector({ timeout: '3' }), /^`timeout` of failure-detector .*, but is '3'\.$/],
    [() => call.failureDetector({ delay: -3 }), /^A constant delay must be .*but is -3\.$/],
    [
      () => call.failureDetector({ delay: 'normal:3' }),
      /^`delay` must be a number of ms, constant:MS, .*, but is 'normal:3'\.$/,
    ],
    [
      () => call.failureDetector({ delay: 'uniform:3' }),
      /^`delay` must be .*uniform:FROM:TO.*'uniform:3'\.$/,
    ],
    [
      () => call.failureDetector({ delay: 'uniform:3:1' }),
      /^The upper bound of a uniform delay .* at least 3, but is 1\.$/,
    ],
    [() => call.failureDetector({ delay: 'exponential:' }), /^`delay` must be .*'exponential:'\.$/],
    [
      () => call.failureDetector({ delay: 'pareto:0:1' }),
      /^The shape of a Pareto delay must be a number of at least 0\.1, but is 0\.$/,
    ],
    [
      () => call.failureDetector({ delay: 'pareto:2:0' }),
      /^The minimum of a Pareto delay .* above 0, but is 0\.$/,
    ],
  ],
  slowerThan: [
    [() => call.slowerThan(), /^`delay` must be a number of ms, constant\(ms\).*, but is undefined\.$/],
    [() => call.slowerThan(library.constant(1), -1), /^`time` of slowerThan .* at least 0, but is -1\.$/],
  ],
  floodSet: [
    [
      () => call.floodSet({ rounds: 0 }),
      /^`rounds` of floodset must be a whole number from 1 to 100, but is 0\.$/,
    ],
    [
      () => call.floodSet({ nodes: 3, crashed: 4 }),
      /^`crashed` of floodset must be at most the number of nodes \(3\), but is 4\.$/,
    ],
    [() => call.floodSet({ step: -1 }), /^`step` of floodset must be a number of at least 0, but is -1\.$/],
    [() => call.floodSet({ lost: 0.1 }), /no option 'lost': it takes nodes, rounds, crashed, step, delay/],
  ],
  referencePaxos: [
    ...experimentRefusals('referencePaxos', 'acceptors'),
    [
      () => call.referencePaxos({ mutant: 'half' }),
      /`mutant` of reference-paxos must be one of none, .*'half'/,
    ],
    [() => call.referencePaxos({ mutant: 3 }), /`mutant` of reference-paxos must be one of none, .*3/],
  ],
  referencePaxosFaults: [
    [() => call.referencePaxosFaults(), /a system created by referencePaxos.*undefined/],
    [() => call.referencePaxosFaults(paxosRound()), /a system created by referencePaxos.*'paxos-round'/],
    [() => call.referencePaxosFaults(call.referencePaxos), /a system created by referencePaxos/],
  ],
  twoGenerals: experimentRefusals('twoGenerals', 'messages'),
  twoGeneralsResend: experimentRefusals('twoGeneralsResend', 'tries'),
  readRows: [
    [() => call.readRows(), /`path` of readRows\(\) must be a non-empty string/],
    [() => call.readRows('absent.csv'), /'absent\.csv' cannot be read: there is no such file/],
    [() => call.readRows('a.csv', { sep: ';' }), /no option 'sep': it takes decimal, text/],
    [() => call.readRows('a.csv', { decimal: ';' }), /`decimal` of readRows\(\) must be '\.' or ','/],
    [() => call.readRows('a.csv', { text: 'id' }), /`text` of readRows\(\) must be an array/],
  ],
  recorded: [
    [() => call.recorded(), /no recorded sweep undefined\. The built-in ones are .*paxos/],
    [() => call.recorded('../package'), /'\.\.\/package'/],
  ],
  experimentNamed: [
    [() => call.experimentNamed(), /no experiment undefined; there are .*paxos/],
    [() => call.experimentNamed(Symbol('s')), /Symbol\(s\)/],
  ],
  experiments: 'a constant',
  replicas: [
    [
      () => call.replicas({ nodes: 1 }),
      /^`nodes` of replicas must be a whole number from 2 to 50, but is 1\.$/,
    ],
    [() => call.replicas({ ordered: true }), /^`ordered` of replicas must be one of no, yes, but is true\.$/],
    [
      () => call.replicas({ lost: 0.1 }),
      /no option 'lost': it takes nodes, updates, ordered, loss, delay\.$/,
    ],
    [
      () => call.replicas({ ordered: 'yes', delay: library.exponential(1) }),
      /^replicas derives its timeouts from the longest delay, so the delay must have a bound/,
    ],
  ],
  candidates: [
    ...experimentRefusals('candidates', 'nodes'),
    [
      () => call.candidates({ candidate: 'own' }),
      /^`candidate` of candidates must be one of always-zero, own-bit, wait-for-all, majority-by-deadline, leader-decides, but is 'own'\.$/,
    ],
    [
      () => call.candidates({ nodes: 3, crashed: 4 }),
      /^`crashed` of candidates must be at most the number of nodes \(3\), but is 4\.$/,
    ],
    [
      () => call.candidates({ candidate: 'majority-by-deadline', delay: library.exponential(1) }),
      /majority-by-deadline.* the delay must have a bound/,
    ],
  ],
  judge: judgeRefusals('judge'),
  judgeSteps: judgeRefusals('judgeSteps'),
  commit: [
    [() => call.commit(3), /^commit takes its options.*3\.$/],
    [() => call.commit({ participants: 1 }), /^`participants` of commit must be .* 2 to 50, but is 1\.$/],
    [
      () => call.commit({ crash: '0.2' }),
      /^`crash` of commit must be a number from 0 to 1, but is '0\.2'\.$/,
    ],
    [
      () => call.commit({ protocol: 'raft' }),
      /^`protocol` of commit must be one of two-phase, paxos, but is 'raft'\.$/,
    ],
    [
      () => call.commit({ lost: 0.1 }),
      /^commit has no option 'lost': it takes participants, crash, protocol/,
    ],
  ],
  lockTimes: [
    [() => call.lockTimes(), /^lockTimes takes a run.*undefined\.$/],
    [() => call.lockTimes(library.commit()), /^lockTimes takes a run.*an object\.$/],
  ],
  snapshot: [
    ...experimentRefusals('snapshot', 'nodes'),
    [
      () => call.snapshot({ topology: 'mesh' }),
      /^`topology` of snapshot must be one of complete, ring, line, star, but is 'mesh'\.$/,
    ],
    [
      () => call.snapshot({ nodes: 3, initiators: 4 }),
      /^`initiators` of snapshot must be at most the number of nodes \(3\), but is 4\.$/,
    ],
  ],
  snapshotIn: [
    [
      () => call.snapshotIn(),
      /^`number` of a snapshot must be a whole number of at least 1, but is undefined\.$/,
    ],
    [() => call.snapshotIn(3, 1), /^snapshotIn takes the states of the nodes, .*, but was given 3\.$/],
    [
      () => call.snapshotIn(one.end, 1),
      /^Node 0 takes no snapshots: its state, an object, contains no snapshot data\. Wrap its role in snapshotting\(…\)\.$/,
    ],
  ],
  snapshotOf: [
    [() => call.snapshotOf(), /^snapshotOf takes a run, such as run\(system\), but was given undefined\.$/],
    [() => call.snapshotOf(one), /^`number` of a snapshot .* undefined\.$/],
    [() => call.snapshotOf(one, 1), /^Node 0 takes no snapshots/],
  ],
  totalIn: [
    [
      () => call.totalIn(),
      /^totalIn takes a snapshot, such as snapshotOf\(run, 1\), but was given undefined\.$/,
    ],
    [
      () => call.totalIn({ states: [], channels: [] }, { state: () => 1 }),
      /^totalIn takes the functions \{ state, message \} .*, but was given an object\.$/,
    ],
  ],
  booksAgree: [
    [() => call.booksAgree(), /^booksAgree takes a snapshot of a bank.*undefined\.$/],
    [() => call.booksAgree({ states: 3 }), /^booksAgree takes a snapshot of a bank.*an object\.$/],
  ],
  moneyIn: [
    [() => call.moneyIn(), /^moneyIn takes a snapshot of a bank.*undefined\.$/],
    [() => call.moneyIn(one), /^moneyIn takes a snapshot of a bank.*an object\.$/],
  ],
  orphans: cutRefusals('orphans'),
  crossing: cutRefusals('crossing'),
  consistentCut: cutRefusals('consistentCut'),
  cutAt: [
    [() => call.cutAt(), /^cutAt takes a run, such as run\(system\), but was given undefined\.$/],
    [
      () => call.cutAt(snapshotRun, [1]),
      /^The array of times passed to cutAt must have 2 entries, one per node, but has 1\.$/,
    ],
    [() => call.cutAt(snapshotRun, [1, 'noon']), /^Each time passed to cutAt must be .*, but is 'noon'\.$/],
    [
      () => call.cutAt(snapshotRun),
      /^The array of times passed to cutAt must be an array, but is undefined\.$/,
    ],
  ],
  cutWhen: [
    [() => call.cutWhen(), /^cutWhen takes a run, such as run\(system\), but was given undefined\.$/],
    [() => call.cutWhen(snapshotRun, 3), /^`holds` of cutWhen must be a function .*, but is 3\.$/],
  ],
  snapshotBank: [
    [() => call.snapshotBank({ loss: 1 }), /no option 'loss'/],
    [() => call.snapshotBank({ snapshots: 3 }), /^`snapshots` of snapshotBank must be an array, but is 3\.$/],
    [() => call.snapshotBank({ snapshots: [{ node: 3, at: 1 }] }), /^`node` of an initiator .* but is 3\.$/],
    [() => call.snapshotBank({ balance: -1 }), /but is -1\.$/],
    [() => call.snapshotBank({ delay: true }), /`delay` .* but is true/],
  ],
  smallSnapshotBank: [
    [() => call.smallSnapshotBank({ shape: 'ring' }), /no option 'shape'/],
    [() => call.smallSnapshotBank({ channels: 'square' }), /^`shape` of topology\(\) .*'square'/],
    [() => call.smallSnapshotBank({ mutant: 'late' }), /^`mutant` of mutantSnapshotting .*'late'/],
  ],
  reordered: [
    [() => call.reordered(), /^reordered\(\) takes a run.*undefined\.$/],
    [
      () => call.reordered(snapshotRun, 2, talk),
      /^Snapshot 2 is incomplete: node 0 has not recorded its state\.$/,
    ],
    [() => call.reordered(snapshotRun, 1, paxosRound), /^reordered\(\) takes a system.*a function/],
    [
      () => call.reordered(snapshotRun, 1, paxosRound()),
      /^The run passed to reordered\(\) has 2 nodes, but the computation has 5\./,
    ],
  ],
  lockedCounter: [
    [
      () => call.lockedCounter({ kept: 'safe' }),
      /^`kept` of lockedCounter must be one of server, log, but is 'safe'\.$/,
    ],
    [() => call.lockedCounter({ timeout: -1 }), /^`timeout` of lockedCounter must be .*, but is -1\.$/],
  ],
  paxosCosts: 'measures of a run, no function',
});
