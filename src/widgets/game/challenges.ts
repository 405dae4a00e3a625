import { always, consistency } from '../../engines/properties/properties.js';
import { referencePaxos, referencePaxosFaults } from '../../experiments/paxos/reference-paxos.js';
import { twoGenerals } from '../../experiments/two-generals.js';
import { broadcast, cancelTimer, decide, setTimer } from '../../model/actions.js';
import { role } from '../../model/role.js';
import { type System, system } from '../../model/system.js';
import { type Game, type GameOptions, gameOf, type Wording } from '../../play/game.js';
import type { ChallengeInfo } from '../../play/saved-game.js';
import type { Bit, Vote } from '../../protocols/consensus/naive-protocols.js';
import { Accept, Last } from '../../protocols/paxos/paxos.js';
import { type RaftNode, raftNode } from '../../protocols/raft/raft.js';
import { type Account, bank, type Transfer } from '../../protocols/snapshots/bank.js';
import type { Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { mutantSnapshotting } from '../../protocols/snapshots/chandy-lamport-mutants.js';
import { topology } from '../../protocols/topology.js';

/*
 * The properties below must be self-contained, because a page without a kernel restores them from their source text.
 */

export interface Challenge {
  readonly system: System;
  readonly options: GameOptions & { readonly goal: string };
  /** The length of the shortest solution, which a test verifies. */
  readonly fewest: number;
  /** What all ways to win have in common. It appears only after a win. */
  readonly why: string;
  /** What all ends without a win have in common, unless the safeguards of `wording` tell that. */
  readonly whyNot?: string;
  readonly wording?: Wording;
  /** A protocol with the same nodes and messages that cannot be beaten. `options` replace those of the challenge. */
  readonly repair?: {
    /** The label of the button that opens it. */
    readonly offer: string;
    readonly system: System;
    readonly options: GameOptions & { readonly goal: string };
  };
}

/** Leader 1 has round 1. */
const paxosNames = (acceptors: string): string[] => [
  'leader 1',
  'leader 2',
  ...[...acceptors].map((letter) => `acceptor ${letter}`),
];
/** The first notebook plays two games of Paxos before it introduces promises. */
const WITHOUT_PROMISES = { proposes: 'value', accepted: 'accepted.value' };
const WITH_PROMISES = { ...WITHOUT_PROMISES, promised: 'promised' };
/** As numbers, the values would look like the leaders and their rounds. */
const DRINKS = { 1: 'tea', 2: 'coffee' };
const PAXOS_WORDING: Wording = { values: DRINKS, gists: { accepted: 'value' }, safeguards: 'promise' };
const TOO_FEW_DECIDE = 'A message was lost, so at most one leader could decide.';
const forgetful = referencePaxos({ leaders: 2, acceptors: 3, mutant: 'forget-promise' });

/** A snapshot over channels that are not FIFO, so messages can overtake markers. */
const pair = topology('complete', 2);
const accounts = mutantSnapshotting(
  'none',
  bank({ topology: pair, balances: [2, 2], transfers: [{ at: 1, from: 0, to: 1, amount: 1 }] }),
  { topology: pair, initiators: [{ node: 0, at: 1 }] },
);

/** Waits for one vote from every node, and decides by majority. */
const voter = role<{ readonly votes: readonly (Bit | null)[] }, Vote, Bit>({
  start: ({ id, nodes, input }) => [
    { votes: Array.from({ length: nodes }, (_, node) => (node === id ? input : null)) },
    broadcast({ type: 'Vote', bit: input }),
  ],
  on: {
    Vote: (me, { bit }, from) => {
      if (me.votes[from] !== null) return me;
      const votes = me.votes.with(from, bit);
      const ones = votes.filter((vote) => vote === 1).length;
      return votes.includes(null) ? { votes } : [{ votes }, decide(ones > votes.length / 2 ? 1 : 0)];
    },
  },
});

type Announcement = { readonly type: 'Decision'; readonly bit: Bit };

/** Decides its input, and announces it. */
const announcer = role<Record<string, never>, Announcement, Bit>({
  start: ({ input }) => [{}, decide(input), broadcast({ type: 'Decision', bit: input })],
});

/** Follows the announcement, or decides its own input if the timeout comes first. */
const deputy = role<{ readonly waiting: boolean }, Announcement, Bit>({
  start: () => [{ waiting: true }, setTimer('wait', 3)],
  on: {
    Decision: (me, { bit }) => (me.waiting ? [{ waiting: false }, cancelTimer('wait'), decide(bit)] : me),
  },
  timer: { wait: (_, { input }) => [{ waiting: false }, decide(input)] },
});

/** Ordered from easiest to hardest. */
export const challenges = {
  'slow or dead': {
    system: system({ nodes: 2, role: (id) => (id === 0 ? announcer : deputy), inputs: [1, 0] }),
    options: {
      goal: 'No message is lost, and no node crashes. Make the leader and its deputy decide different values.',
      names: ['leader', 'deputy'],
      shows: {},
      faults: {},
      properties: [consistency],
    },
    fewest: 3,
    why: 'The leader was only slow, but to the deputy a slow message looks the same as a dead leader.',
    whyNot: 'The Decision arrived before the deputy stopped waiting, so the deputy followed its leader.',
    wording: { timers: { wait: 'stop waiting' } },
  },
  'lone attack': {
    system: twoGenerals({ messages: 3 }),
    options: {
      goal: 'A attacks after receiving one message, and B after two. Make one of them attack alone.',
      names: ['general A', 'general B'],
      shows: { received: 'arrived' },
      atRest: [always('both attack, or neither', ({ nodes: [a, b] }) => a?.decided === b?.decided)],
    },
    fewest: 4,
    why: 'A cannot know whether its last message arrives, so it attacks either way. B is still waiting for that message.',
    whyNot: 'Either every message arrived, or one was lost before anybody had decided to attack.',
    wording: { values: { attack: 'to attack' }, omits: ['number'], undecided: 'stays home' },
  },
  'money from nowhere': {
    system: system({ nodes: 2, role: accounts }),
    options: {
      goal: 'Two accounts hold 2 each, and messages may overtake each other. Make a snapshot whose total is not 4.',
      names: ['account A', 'account B'],
      // Nothing is ever recorded on a channel: B sends only its marker, and records A's channel as empty.
      shows: { balance: 'own.balance', recorded: 'snapshots.1.state.balance' },
      faults: {},
      properties: [
        always<Snapshotting<Account>>('the snapshot shows 4', ({ nodes }) => {
          const recorded = nodes.map(({ state }) => state?.snapshots[1]);
          if (!recorded.every((one) => one?.finished)) return true;
          const amounts = recorded.flatMap((one) => [
            one?.state.balance ?? 0,
            ...Object.values(one?.channels ?? {}).flatMap((sent) =>
              sent.map((transfer) => (transfer as unknown as Transfer).amount),
            ),
          ]);
          return amounts.reduce((sum, amount) => sum + amount, 0) === 4;
        }),
      ],
    },
    fewest: 5,
    why: 'The transfer and the marker changed places, so the coin is in both recorded balances (a total of 5), or in neither (a total of 3).',
    whyNot:
      'The transfer and the marker arrived in the order in which they were sent, so the coin is counted once.',
    wording: {
      timers: { 'transfer 1': 'pay B', 'snapshot 1': 'record' },
      omits: ['number', 'snapshot'],
      total: 'recorded',
      safeguards: 'order',
    },
    repair: {
      offer: 'Try it with ordered channels',
      system: system({ nodes: 2, role: accounts, network: { fifo: true } }),
      options: {
        goal: 'Now messages arrive in the order in which they were sent. Can the total still differ from 4?',
      },
    },
  },
  'a traitor counts twice': {
    system: system({ nodes: 3, role: voter, inputs: [1, 0, 0] }),
    options: {
      goal: 'Three nodes vote, and the majority wins. You speak for C, a traitor. Make A and B decide different values.',
      names: ['A', 'B', 'traitor C'],
      faults: { byzantine: { 2: [0, 1].map((bit) => ({ type: 'Vote', bit })) } },
      properties: [consistency],
    },
    fewest: 8,
    why: "The votes of A and B tie, so C's vote settles each count, and C told them different things.",
  },
  'two leaders': {
    system: system({
      nodes: 3,
      role: raftNode({ terms: 1, mutant: 'votes-twice' }),
      inputs: [null, null, null],
    }),
    options: {
      goal: 'In this Raft a server may vote for two candidates. Make two of them leaders in the same term.',
      names: ['server A', 'server B', 'server C'],
      shows: { role: 'role', term: 'currentTerm', supporters: 'votes', vote: 'votedFor' },
      properties: [
        always<RaftNode>('one leader in a term', ({ nodes }) => {
          const terms = nodes.flatMap(({ state }) => (state?.role === 'leader' ? state.currentTerm : []));
          return new Set(terms).size === terms.length;
        }),
      ],
    },
    fewest: 8,
    why: 'Each leader has a majority, because a server voted for both in the same term.',
    // The logs stay empty.
    wording: {
      timers: { election: 'stand for election' },
      omits: ['entries', 'lastLogIndex', 'lastLogTerm', 'leaderCommit', 'prevLogIndex', 'prevLogTerm'],
    },
  },
  'half is enough': {
    system: referencePaxos({ leaders: 2, acceptors: 2, mutant: 'half-quorum' }),
    options: {
      goal: 'Half of the votes are enough here. An acceptor that has answered leader 2 ignores leader 1. Make the leaders decide different values.',
      names: paxosNames('AB'),
      shows: WITHOUT_PROMISES,
      properties: [consistency],
    },
    fewest: 10,
    why: 'Leader 2 heard from one acceptor, and the other accepted tea. So nobody told leader 2 about tea.',
    whyNot: TOO_FEW_DECIDE,
    wording: { ...PAXOS_WORDING, omits: ['round'], safeguards: 'majority' },
    repair: {
      offer: 'Try it against real Paxos',
      system: referencePaxos({ leaders: 2, acceptors: 2 }),
      options: {
        goal: 'Real Paxos needs a majority, which here is both acceptors. The board begins with one leader after the other. Can any order make them disagree?',
      },
    },
  },
  'an overlap is not enough': {
    system: referencePaxos({ leaders: 2, acceptors: 1, mutant: 'literal-accept' }),
    options: {
      goal: 'Both leaders need the only acceptor, which accepts every Begin. Make them decide different values.',
      names: paxosNames('A'),
      shows: WITHOUT_PROMISES,
      properties: [consistency],
    },
    fewest: 10,
    why: 'The acceptor told leader 2 that it had accepted nothing, and afterwards accepted tea from the earlier round.',
    whyNot: TOO_FEW_DECIDE,
    wording: PAXOS_WORDING,
    repair: {
      offer: 'Try it against real Paxos',
      system: referencePaxos({ leaders: 2, acceptors: 1 }),
      options: {
        goal: 'In real Paxos, a Last is also a promise to ignore earlier rounds. Can the leaders still disagree?',
        shows: WITH_PROMISES,
      },
    },
  },
  'a traitor votes': {
    system: referencePaxos({ leaders: 2, acceptors: 3 }),
    options: {
      goal: 'You speak for acceptor C, a traitor. Make the leaders decide different values.',
      names: [...paxosNames('AB'), 'traitor C'],
      shows: WITH_PROMISES,
      faults: {
        lose: 'any',
        byzantine: { 4: [1, 2].flatMap((round) => [Last(round, null), Accept(round, round)]) },
      },
      properties: [consistency],
    },
    fewest: 18,
    why: 'The two majorities share only the traitor, which hid tea from leader 2.',
    wording: { values: DRINKS },
  },
  'the slide to the letter': {
    system: referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept' }),
    options: {
      goal: 'Acceptors accept every Begin, as step 4 of the slide says. Make the leaders decide different values.',
      names: paxosNames('ABC'),
      shows: WITH_PROMISES,
      properties: [consistency],
    },
    fewest: 18,
    why: 'An acceptor answered the Collect of round 2, and afterwards accepted the Begin of round 1.',
    whyNot: TOO_FEW_DECIDE,
    wording: PAXOS_WORDING,
  },
  'a promise forgotten': {
    system: forgetful,
    options: {
      goal: 'One acceptor may crash, and recovers without its promise. Make the leaders decide different values.',
      names: paxosNames('ABC'),
      shows: WITH_PROMISES,
      faults: { lose: 'any', ...referencePaxosFaults(forgetful) },
      properties: [consistency],
    },
    fewest: 20,
    why: 'An acceptor promised to ignore round 1, forgot that in its crash, and then accepted the Begin of round 1.',
    wording: PAXOS_WORDING,
  },
  'nobody decides': {
    system: referencePaxos({ leaders: 2, acceptors: 3 }),
    options: {
      goal: 'No message is lost, and no node stops: you only choose what arrives first. Keep both leaders from deciding, for 20 moves.',
      names: paxosNames('ABC'),
      shows: WITH_PROMISES,
      faults: {},
      properties: [
        always('nothing is decided', ({ nodes }) => nodes.every(({ decided }) => decided === undefined)),
      ],
      lasting: 20,
    },
    fewest: 20,
    why: 'Paxos never decides wrongly, but the network can delay its decision. Leaders that keep retrying can delay it forever.',
    wording: { values: DRINKS },
  },
} as const satisfies Readonly<Record<string, Challenge>>;

export type ChallengeName = keyof typeof challenges;

/** Returns the game of a challenge. Its goal states the length of the shortest solution. */
export function createChallengeGame(name: ChallengeName): Game {
  const { system, options, fewest, wording }: Challenge = challenges[name];
  const moves = options.lasting === undefined ? ` Fewest moves: ${fewest}.` : '';
  const game = gameOf(system, { ...options, goal: `${options.goal}${moves}` });
  return { ...game, isChallenge: true, ...(wording && { wording }) };
}

/** Returns the game of a challenge's repaired protocol, if it has one. */
export function createRepairGame(name: ChallengeName): Game | undefined {
  const { options, wording, repair }: Challenge = challenges[name];
  if (repair === undefined) return undefined;
  const game = gameOf(repair.system, { ...options, ...repair.options });
  return { ...game, isChallenge: true, isRepair: true, ...(wording && { wording }) };
}

/** Returns what the end of a challenge reports: the fewest moves, why the player has won or not, and the offer of a repair. */
export function describeChallenge(name: ChallengeName): ChallengeInfo {
  const { fewest, options, why, whyNot, repair }: Challenge = challenges[name];
  return {
    fewest,
    isLasting: options.lasting !== undefined,
    why,
    ...(whyNot && { whyNot }),
    ...(repair && { repair: repair.offer }),
  };
}
