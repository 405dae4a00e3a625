/** Paxos with two leaders: its harmless variations, its fault ideas, and what a repair must keep. */

import type { Picker } from '../../shared/per-student-questions.js';
import {
  type FaultIdea,
  type ProblemFamily,
  type ProtocolFeature,
  type ProtocolVariant,
  selectLines,
} from '../family.js';

interface QuorumSystem {
  readonly acceptors: string;
  /** The body of the quorum function, and the minimal quorums. */
  readonly info: readonly [body: string, quorums: string];
  readonly accept: readonly [body: string, quorums: string];
}

const MAJORITY = 'return nodes.length > ACCEPTORS.length / 2;';
const WEIGHTED = `// A has two votes.
  const votes = nodes.length + (nodes.includes(A) ? 1 : 0);
  return votes >= 3;`;
const ROWS = `const rows = [[A, B], [C, D]];
  return rows.some((row) => row.every((id) => nodes.includes(id)));`;
const COLUMNS = `const columns = [[A, C], [B, D]];
  return columns.some((column) => column.every((id) => nodes.includes(id)));`;
const atLeast = (size: number): string => `return nodes.length >= ${size};`;

const QUORUM_SYSTEMS = {
  'majority of 3': { acceptors: 'ABC', info: [MAJORITY, 'AB AC BC'], accept: [MAJORITY, 'AB AC BC'] },
  'all, then 1 of 3': { acceptors: 'ABC', info: [atLeast(3), 'ABC'], accept: [atLeast(1), 'A B C'] },
  '1, then all of 3': { acceptors: 'ABC', info: [atLeast(1), 'A B C'], accept: [atLeast(3), 'ABC'] },
  'majority of 4': {
    acceptors: 'ABCD',
    info: [MAJORITY, 'ABC ABD ACD BCD'],
    accept: [MAJORITY, 'ABC ABD ACD BCD'],
  },
  '3, then 2 of 4': {
    acceptors: 'ABCD',
    info: [atLeast(3), 'ABC ABD ACD BCD'],
    accept: [atLeast(2), 'AB AC AD BC BD CD'],
  },
  '2, then 3 of 4': {
    acceptors: 'ABCD',
    info: [atLeast(2), 'AB AC AD BC BD CD'],
    accept: [atLeast(3), 'ABC ABD ACD BCD'],
  },
  weighted: { acceptors: 'ABCD', info: [WEIGHTED, 'AB AC AD BCD'], accept: [WEIGHTED, 'AB AC AD BCD'] },
  grid: { acceptors: 'ABCD', info: [ROWS, 'AB CD'], accept: [COLUMNS, 'AC BD'] },
} satisfies Record<string, QuorumSystem>;

export interface PaxosChoices {
  readonly quorums: keyof typeof QUORUM_SYSTEMS;
  /** Each variant has one of these complications. Two at once would make the search too large. */
  readonly setting: 'restarts' | 'retries' | 'resends';
  /** The acceptor that may restart, if the setting allows it. */
  readonly fragile: 'A' | 'B' | 'C';
  readonly rejects: boolean;
  readonly skips: boolean;
  readonly announces: boolean;
}

function writeSource(choices: PaxosChoices): string {
  const { acceptors, info, accept } = QUORUM_SYSTEMS[choices.quorums];
  const letters = [...acceptors].join(', ');
  const ids = [...acceptors].map((_, index) => index + 2).join(', ');
  // A leader that resends needs an answer to its repeated request.
  const outdated = choices.setting === 'resends' ? '<' : '<=';
  const template = `
import { machine, type Context } from 'quorumlab';

type Proposal = { round: number; value: string };
type Message =
#if rejects
  | { type: 'Reject'; round: number }
#end
#if announces
  | { type: 'Success'; value: string }
#end
  | { type: 'Collect'; round: number }
  | { type: 'Last'; round: number; accepted: Proposal | null }
  | { type: 'Begin'; round: number; value: string }
  | { type: 'Accept'; round: number; value: string };
type Acceptor = { promised: number; accepted: Proposal | null };
type Leader = {
  round: number;
  phase: 'idle' | 'collecting' | 'proposing';
  heard: number[];
  highest: Proposal | null;
};
type Node = Context<Message, string>;

// Leader 1 is node 0, and leader 2 is node 1.
const [${letters}] = [${ids}];
const ACCEPTORS = [${letters}];

function isInfoQuorum(nodes: number[]) {
  ${info[0]}
}

function isAcceptQuorum(nodes: number[]) {
  ${accept[0]}
}

const acceptor = machine<Acceptor, Message>({
  state: () => ({ promised: 0, accepted: null }),
  stable: ['promised', 'accepted'],
  on: {
    Collect(me, { round }, from, node) {
#if rejects
      if (round ${outdated} me.promised) {
        node.send(from, { type: 'Reject', round });
        return;
      }
#else
      if (round ${outdated} me.promised) return;
#end
      me.promised = round;
      node.send(from, { type: 'Last', round, accepted: me.accepted });
    },
    Begin(me, { round, value }, from, node) {
      if (round < me.promised) return;
      me.promised = round;
      me.accepted = { round, value };
      node.send(from, { type: 'Accept', round, value });
    },
  },
});

function collect(me: Leader, node: Node) {
  me.phase = 'collecting';
  me.heard = [];
  for (const to of ACCEPTORS) {
    node.send(to, { type: 'Collect', round: me.round });
  }
}

function propose(me: Leader, node: Node, value: string) {
  me.phase = 'proposing';
  me.heard = [];
  me.highest = null;
  for (const to of ACCEPTORS) {
    node.send(to, { type: 'Begin', round: me.round, value });
  }
}

const leader = machine<Leader, Message, string>({
  state: () => ({ round: 0, phase: 'idle', heard: [], highest: null }),
  start(me, node) {
    me.round = node.id + 1;
#if skips
    if (node.id === 0) propose(me, node, node.input);
    else collect(me, node);
#else
    collect(me, node);
#end
#if retries
    if (node.id === 0) node.setTimer('retry', 10);
#end
#if resends
    if (node.id === 1) node.setTimer('resend', 10);
#end
  },
#if retries
  timer: {
    retry(me, node) {
      if (me.round > 1) return;
      me.round = 3;
      me.highest = null;
      collect(me, node);
    },
  },
#end
#if resends
  timer: {
    resend(me, node) {
      if (me.phase !== 'collecting') return;
      for (const to of ACCEPTORS) {
        node.send(to, { type: 'Collect', round: me.round });
      }
    },
  },
#end
  on: {
    Last(me, { round, accepted }, from, node) {
      if (me.phase !== 'collecting' || round !== me.round) return;
      if (me.heard.includes(from)) return;
      me.heard = [...me.heard, from].sort();

      const highestRound = me.highest?.round ?? 0;
      if (accepted !== null && accepted.round > highestRound) {
        me.highest = accepted;
      }
      if (!isInfoQuorum(me.heard)) return;
      propose(me, node, me.highest?.value ?? node.input);
    },
    Accept(me, { round, value }, from, node) {
      if (me.phase !== 'proposing' || round !== me.round) return;
      if (me.heard.includes(from)) return;
      me.heard = [...me.heard, from].sort();

      if (!isAcceptQuorum(me.heard)) return;
      me.phase = 'idle';
      me.heard = [];
      node.decide(value);
#if retries
      node.cancelTimer('retry');
#end
#if announces
      node.send(1 - node.id, { type: 'Success', value });
#end
    },
#if rejects
    Reject(me, { round }) {
      if (me.phase !== 'collecting' || round !== me.round) return;
      me.phase = 'idle';
    },
#end
#if announces
    Success(me, { value }, from, node) {
      node.decide(value);
    },
#end
  },
});`;
  return selectLines(template, { ...choices, [choices.setting]: true });
}

const KEEP_QUORUMS = 'Do not change the quorums, unless they are the fault.';

function listFeatures(choices: PaxosChoices): ProtocolFeature[] {
  const { acceptors, info, accept } = QUORUM_SYSTEMS[choices.quorums];
  const list = (letters: string): string => [...letters].join(', ');
  const all = list(acceptors);
  const collect = (leader: string, quorum = acceptors): string[] => [
    `${leader} -> ${list(quorum)}: Collect`,
    `${list(quorum)} -> ${leader}: Last`,
  ];
  const propose = (leader: string, quorum = acceptors): string[] => [
    `${leader} -> ${list(quorum)}: Begin`,
    `${list(quorum)} -> ${leader}: Accept`,
  ];
  const fullRound = (leader: string): string[] => [...collect(leader), ...propose(leader)];
  const firstRound = choices.skips ? propose('leader 1') : fullRound('leader 1');
  const firstRequest = choices.skips ? 'Begin' : 'Collect';

  const features: ProtocolFeature[] = [];
  const add = (text: string, ...script: string[]): void => void features.push({ text, script });

  if (choices.skips) add('Leader 1 skips the first phase of its first round.', ...firstRound);
  add('Each leader can decide alone.', ...firstRound);
  add('Each leader can decide alone.', ...fullRound('leader 2'));
  const succession = 'Leader 2 can complete a round after leader 1.';
  add(succession, ...firstRound, ...fullRound('leader 2'));
  // With two rounds, all reported proposals are the same, so any rule for adopting one is safe. A third leader gets the
  // reports of two rounds, in both orders.
  // It has no choice if one report is a quorum, and all values are the same if one acceptance is.
  const hasChoice = [info, accept].every(([, quorums]) => !quorums.split(' ').includes('A'));
  for (const order of hasChoice ? ['AB', 'BA'] : []) {
    const script = [
      ...(choices.skips ? [] : collect('leader 1')),
      'leader 1 -> A: Begin',
      ...collect('leader 2', acceptors.slice(1)),
      'leader 2 -> B: Begin',
      ...collect('leader 3', order + acceptors.slice(2)),
      'leader 3 -> C: Begin',
    ];
    features.push({
      text: succession,
      script,
      extraNodes: [{ name: 'leader 3', role: 'leader', input: 'tea' }],
    });
  }
  // In every round, because a larger quorum in just one of them hides most faults.
  const retry = [`leader 1 -x ${all}: ${firstRequest}`, 'leader 1 times out'];
  const rounds = [
    { leader: 'leader 1', before: [], skips: choices.skips },
    { leader: 'leader 2', before: [], skips: false },
    ...(choices.setting === 'retries' ? [{ leader: 'leader 1', before: retry, skips: false }] : []),
  ];
  for (const { leader, before, skips } of rounds) {
    for (const quorum of skips ? [] : info[1].split(' '))
      add(KEEP_QUORUMS, ...before, ...collect(leader, quorum), ...propose(leader));
    for (const quorum of accept[1].split(' '))
      add(KEEP_QUORUMS, ...before, ...(skips ? [] : collect(leader)), ...propose(leader, quorum));
  }
  if (choices.announces) {
    add('A leader that decides tells the other.', ...firstRound, 'leader 1 -> leader 2: Success');
  }
  if (choices.rejects) {
    const overtaken = ['leader 2 -> A: Collect', 'leader 1 -> A: Collect', 'A -> leader 1: Reject'];
    const overtakenByRetry = [
      'leader 1 times out',
      'leader 1 -> A: Collect',
      'leader 2 -> A: Collect',
      'A -> leader 2: Reject',
    ];
    add('An outdated Collect is answered with Reject.', ...(choices.skips ? overtakenByRetry : overtaken));
  }
  if (choices.setting === 'restarts') {
    const restart = [`${choices.fragile} crashes`, `${choices.fragile} recovers`];
    add('An acceptor still answers after a restart.', ...restart, ...fullRound('leader 2'));
  }
  if (choices.setting === 'retries') {
    add(
      'The retry of leader 1 can complete after leader 2.',
      ...fullRound('leader 2'),
      ...retry,
      ...fullRound('leader 1'),
    );
  }
  if (choices.setting === 'resends') {
    const loss = [`leader 2 -> ${all}: Collect`, `${all} -x leader 2: Last`, 'leader 2 times out'];
    add('A repeated Collect makes up for a lost Last.', ...loss, ...fullRound('leader 2'));
  }
  return features;
}

const INFO = 'function isInfoQuorum(nodes: number[]) {\n  ';
const ACCEPT = 'function isAcceptQuorum(nodes: number[]) {\n  ';
const ACCEPTING = 'if (round < me.promised) return;\n      me.promised = round;\n      me.accepted =';
const ADOPTING = `const highestRound = me.highest?.round ?? 0;
      if (accepted !== null && accepted.round > highestRound) {
        me.highest = accepted;
      }`;
const REPORTING = "node.send(from, { type: 'Last', round, accepted: me.accepted });";
const PROMISING = `me.promised = round;\n      ${REPORTING}`;

const hasRestart = ({ faults }: ProtocolVariant): boolean => faults?.crash !== undefined;
const skipsFirstPhase = ({ source }: ProtocolVariant): boolean =>
  source.includes('if (node.id === 0) propose(');
const hasResend = ({ source }: ProtocolVariant): boolean => source.includes("'resend'");
/** A break with three rounds is short enough only with three acceptors. */
const hasThirdRound = ({ source, nodes }: ProtocolVariant): boolean =>
  source.includes("'retry'") && nodes.length === 5;

const KEEPS_LAST_REPORT: FaultIdea = {
  fault: 'The leader lets each report replace the one before.',
  effect: 'An empty or older report erases that of the chosen value, so the leader proposes another.',
  edits: [[ADOPTING, 'me.highest = accepted;']],
  // Rules out the variants in which no two reports can differ, so that any repair would pass. Those that skip the first phase
  // have too short a break anyway. They stay in the draw, because the numbers of practice problems depend on it.
  suits: (variant) => !variant.quorums?.startsWith('all, then 1') || skipsFirstPhase(variant),
};

const IDEAS: FaultIdea[] = [
  {
    fault: 'An info-quorum and an accept-quorum need not intersect.',
    effect: 'A later leader can hear only from acceptors that know nothing of the chosen value.',
    edits: [
      [INFO + atLeast(3), INFO + atLeast(2)],
      [ACCEPT + atLeast(3), ACCEPT + atLeast(2)],
      [INFO + WEIGHTED, INFO + WEIGHTED.replace('>= 3', '>= 2')],
      [ACCEPT + WEIGHTED, ACCEPT + atLeast(2)],
      ['[[A, C], [B, D]]', '[[A, C], [C, D]]'],
    ],
    waives: [KEEP_QUORUMS],
  },
  {
    fault: 'An acceptor accepts a proposal below its promise.',
    effect: 'An old round can still succeed after a newer leader was told that nothing is accepted.',
    edits: [
      [ACCEPTING, ACCEPTING.replace('me.promised)', '(me.accepted?.round ?? 0))')],
      [ACCEPTING, 'me.promised = Math.max(me.promised, round);\n      me.accepted ='],
    ],
  },
  {
    fault: 'An outdated request lowers the promise.',
    effect: 'The acceptor then accepts an old round that it had promised a newer leader to refuse.',
    edits: [
      [`if (round < me.promised) return;\n      ${PROMISING}`, PROMISING],
      [
        `if (round <= me.promised) return;\n      ${PROMISING}`,
        `if (round === me.promised) return;\n      ${PROMISING}`,
      ],
      ["{ type: 'Reject', round });\n        return;\n", "{ type: 'Reject', round });\n"],
    ],
    suits: (variant) => !skipsFirstPhase(variant),
  },
  {
    fault: 'Accepting a proposal does not raise the promise.',
    effect: 'A delayed older proposal can overwrite the chosen one, and a later leader adopts it.',
    edits: [['me.promised = round;\n      me.accepted =', 'me.accepted =']],
    suits: hasThirdRound,
  },
  {
    fault: 'The promise does not survive a restart.',
    effect: 'The restarted acceptor accepts an old round that it had promised to refuse.',
    edits: [["stable: ['promised', 'accepted']", "stable: ['accepted']"]],
    suits: hasRestart,
  },
  {
    fault: 'The accepted proposal does not survive a restart.',
    effect: 'The only acceptor in both quorums reports nothing, so the later leader uses its own value.',
    edits: [["stable: ['promised', 'accepted']", "stable: ['promised']"]],
    suits: hasRestart,
  },
  {
    fault: 'An acceptor keeps its first proposal, although it acknowledges later ones.',
    effect: 'It reports an outdated proposal instead of the chosen one, and a later leader adopts that.',
    edits: [['me.accepted = { round, value };', 'if (me.accepted === null) me.accepted = { round, value };']],
    suits: hasThirdRound,
  },
  {
    fault: 'An acceptor forgets its proposal once it has reported it.',
    effect: 'The next request finds no trace of the chosen value, so its leader uses its own.',
    edits: [[REPORTING, `${REPORTING}\n      me.accepted = null;`]],
    suits: (variant) => hasResend(variant) || hasThirdRound(variant),
  },
  KEEPS_LAST_REPORT,
  {
    fault: 'The leader selects a reported proposal by its arrival, not by its round.',
    effect: 'The report of the chosen value loses to an older one.',
    edits: [
      [ADOPTING, 'if (accepted !== null) me.highest = accepted;'],
      [ADOPTING, 'if (me.highest === null) me.highest = accepted;'],
    ],
    suits: hasThirdRound,
  },
  {
    fault: 'The leader counts one acceptor twice.',
    effect: 'It proposes without a real info-quorum, and so misses the chosen value.',
    edits: [
      [
        'if (me.heard.includes(from)) return;\n      me.heard = [...me.heard, from].sort();\n\n      const',
        'me.heard = [...me.heard, from].sort();\n\n      const',
      ],
    ],
    suits: hasResend,
  },
  {
    fault: 'The leader counts replies to its earlier round.',
    effect: 'Such a reply says nothing about the round that the other leader has completed since.',
    edits: [
      [
        "me.phase !== 'collecting' || round !== me.round) return;\n      if",
        "me.phase !== 'collecting') return;\n      if",
      ],
      ["me.phase !== 'proposing' || round !== me.round", "me.phase !== 'proposing'"],
    ],
    suits: hasThirdRound,
  },
  {
    fault: 'Both leaders use the same round.',
    effect: 'A promise to one does not exclude the other, so one round has two values.',
    edits: [['me.round = node.id + 1;', 'me.round = 1;']],
  },
  {
    fault: 'A round that is not the lowest skips the first phase.',
    effect: 'Its leader proposes its own value without learning that a lower round has chosen another.',
    edits: [
      ['if (node.id === 0) propose(', 'if (me.round <= 2) propose('],
      ['me.highest = null;\n      collect(me, node);', 'propose(me, node, node.input);'],
    ],
  },
  {
    fault: 'The leader counts promises as acceptances.',
    effect: 'It decides a value that no accept-quorum holds, which a later leader can miss.',
    edits: [["me.phase = 'proposing';\n  me.heard = [];", "me.phase = 'proposing';"]],
  },
];

function describeModel({ setting, fragile }: PaxosChoices): string {
  const complications = {
    restarts: `Acceptor ${fragile} may crash and restart, once; only its stable fields survive.`,
    retries: 'Nobody crashes. Leader 1 may time out once, at any moment, and start another round.',
    resends: 'Nobody crashes. Leader 2 may time out once, at any moment, and repeat its Collect.',
  };
  return `Leader 1 has the input tea, and leader 2 has coffee. ${complications[setting]}`;
}

function choose(pick: Picker): PaxosChoices {
  for (;;) {
    const choices = {
      quorums: pick(Object.keys(QUORUM_SYSTEMS) as PaxosChoices['quorums'][]),
      setting: pick(['restarts', 'retries', 'resends']),
      fragile: pick(['A', 'B', 'C']),
      rejects: pick([false, true]),
      skips: pick([false, true]),
      announces: pick([false, true]),
    };
    // Without an optimisation, the textbook protocol could be a repair.
    const isPlain = !choices.rejects && !choices.skips && !choices.announces;
    // If leader 1 never collects, no request of the first phase is ever outdated.
    const isIdle = choices.rejects && choices.skips && choices.setting !== 'retries';
    // Rejections keep outdated requests alive, which multiplies the states.
    const isLarge = choices.rejects && QUORUM_SYSTEMS[choices.quorums].acceptors.length > 3;
    if (!isPlain && !isIdle && !isLarge) return choices;
  }
}

export function createPaxosVariant(choices: PaxosChoices): ProtocolVariant {
  const letters = [...QUORUM_SYSTEMS[choices.quorums].acceptors];
  const restart = { crash: { nodes: [2 + letters.indexOf(choices.fragile)], atMost: 1 }, recover: 1 };
  // Progress is checked for the leader without a timer, whose search is the smaller one.
  const [steady, rival] = choices.setting === 'resends' ? ['leader 1', 'leader 2'] : ['leader 2', 'leader 1'];
  return {
    source: writeSource(choices),
    model: describeModel(choices),
    nodes: [
      { name: 'leader 1', role: 'leader', input: 'tea' },
      { name: 'leader 2', role: 'leader', input: 'coffee' },
      ...letters.map((name) => ({ name, role: 'acceptor' })),
    ],
    faults: choices.setting === 'restarts' ? restart : {},
    values: ['tea', 'coffee'],
    features: listFeatures(choices),
    progress: { deciders: [steady], silent: [rival] },
    quorums: `${choices.quorums} acceptors`,
    notation: 'That is the round, as in `Begin 2`. To add the second, write `Begin 2, tea`.',
  };
}

/** An exam keeps to the rules that notebook 07 teaches: quorums are majorities, and every round has both phases. */
function chooseForExam(pick: Picker): PaxosChoices {
  const quorums = pick(['majority of 3', 'majority of 4']);
  return {
    quorums,
    setting: pick(['restarts', 'retries', 'resends']),
    fragile: pick(['A', 'B', 'C']),
    rejects: quorums === 'majority of 3' && pick([false, true]),
    skips: false,
    announces: pick([false, true]),
  };
}

const MAJORITIES = `${MAJORITY}\n}\n\n${ACCEPT}${MAJORITY}`;

const EXAM_IDEAS: FaultIdea[] = [
  {
    ...(IDEAS[0] as FaultIdea),
    edits: [[MAJORITIES, MAJORITIES.replaceAll(' > ', ' >= ')]],
    suits: ({ nodes }) => nodes.length === 6,
  },
  // With majorities, a break of three rounds is too long to draw. And on paper, no third leader tests how a report is selected.
  ...IDEAS.slice(1).filter((idea) => idea.suits !== hasThirdRound && idea !== KEEPS_LAST_REPORT),
];

const VOCABULARIES = [
  ['Collect', 'Last', 'Begin', 'Accept', 'Reject', 'Success', 'tea', 'coffee'],
  ['Prepare', 'Promise', 'Propose', 'Accepted', 'Refuse', 'Chosen', 'north', 'south'],
  ['Query', 'Report', 'Write', 'Written', 'Stale', 'Final', 'red', 'blue'],
  ['Poll', 'Pledge', 'Offer', 'Vote', 'Decline', 'Result', 'train', 'ferry'],
  ['Claim', 'Grant', 'Store', 'Stored', 'Deny', 'Settled', 'apple', 'pear'],
  ['Open', 'Join', 'Suggest', 'Agree', 'Outdated', 'Done', 'piano', 'violin'],
];

export const paxosFamily: ProblemFamily = {
  name: 'paxos',
  title: 'Paxos',
  variant: (pick) => createPaxosVariant(choose(pick)),
  ideas: IDEAS,
  moves: [12, 20],
  vocabularies: VOCABULARIES,
  exam: {
    variant: (pick) => createPaxosVariant(chooseForExam(pick)),
    ideas: EXAM_IDEAS,
    // In handwriting, Stored looks like Store, and Written like Write.
    vocabularies: VOCABULARIES.map((words) => words.map((word) => word.replace(/Stored|Written/, 'Kept'))),
  },
};
