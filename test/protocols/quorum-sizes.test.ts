// @module-tag long
import { describe, expect, test } from 'vitest';
import { run } from '../../src/engines/simulate/run.js';
import { decide, send, setTimer } from '../../src/model/actions.js';
import { together } from '../../src/model/compose-roles.js';
import { constant } from '../../src/model/network.js';
import { type AnyRole, role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';
import * as protocols from '../../src/protocols/index.js';
import { listCells } from './parse-table.js';

/*
 * The votes that each protocol needs for a given number of nodes: a majority of all nodes; a majority of the n − 1
 * acceptors or lieutenants; all nodes; or 2k + 1 for reliable broadcast, where k < n/3. One vote fewer must not
 * suffice, even though voters vote twice if the protocol tolerates duplicates.
 */
const votesNeeded = `
| who counts         | 3 | 31 | 33 | 65 | 100 |
| leader             | 2 | 16 | 17 | 33 | 51  |
| referenceLeader    | 2 | 16 | 17 | 33 | 50  |
| paxosNode          | 2 | 16 | 17 | 33 | 51  |
| replicatedLog      | 2 | 16 | 17 | 33 | 51  |
| raft               | 2 | 16 | 17 | 33 | 51  |
| learner            | 2 | 16 | 17 | 33 | 51  |
| benOrNode          | 2 | 16 | 17 | 33 | 51  |
| majorityVoter      | 2 | 16 | 17 | 33 | 51  |
| majorityByDeadline | 2 | 16 | 17 | 33 | 51  |
| phaseKingNode      | 2 | 16 | 17 | 33 | 51  |
| oralGeneral        | 2 | 16 | 17 | 33 | 50  |
| brachaNode         | 1 | 21 | 21 | 43 | 67  |
| waitForAll         | 3 | 31 | 33 | 65 | 100 |
| coordinator        | 3 | 31 | 33 | 65 | 100 |
| commitByPaxos      | 3 | 31 | 33 | 65 | 100 |
`;

type Message = { readonly type: string; readonly round?: number };

/** Sends each message `times` times to node 0 on start. */
const sendToCounter = (times: number, ...messages: Message[]): AnyRole =>
  role<object, Message>({
    start: () => [{}, ...Array.from({ length: times }, () => messages.map((one) => send(0, one))).flat()],
  });
const sendToSelf = (message: Message) =>
  role<object, Message>({ start: ({ id }) => [{}, send(id, message)] });

/** The state of a Bracha node that has already sent everything and only receives. */
const listening = { input: null, echoed: true, ready: true, echoes: [[], []], readies: [[], []] } as const;

interface Counting {
  /** The role of node 0, which counts the votes, including its own. */
  readonly counts: (nodes: number) => AnyRole;
  /** The role of the voters. The remaining nodes have the role `others`, or are silent. */
  readonly votes: (nodes: number) => AnyRole;
  readonly others?: AnyRole;
  readonly input?: unknown;
  /** The expected decision, or the expected result of `is`. */
  readonly decides: unknown;
  readonly is?: (state: never) => unknown;
  /** The role of node 0 if the protocol has a commander. Node 1 then counts the votes. */
  readonly commander?: AnyRole;
  /** The counting node has no vote of its own. */
  readonly apart?: true;
}

const twice = 2;
const ATTACK = { type: 'Orders', orders: '1' };
const vote = (type: string, bit: number) => ({ type, bit });
const traitors = (nodes: number) => Math.ceil(nodes / 3) - 1;

const counting: { readonly [who: string]: Counting } = {
  leader: {
    counts: () => together({ leader: protocols.leader(1, 0), acceptor: protocols.acceptor }),
    votes: () => protocols.acceptor,
    input: 'tea',
    decides: 'tea',
  },
  referenceLeader: {
    counts: () => protocols.referenceLeader(1),
    votes: () => protocols.referenceAcceptor(),
    decides: 1,
    apart: true,
  },
  paxosNode: {
    counts: () =>
      together({
        wish: sendToSelf(protocols.Propose('tea')),
        paxos: protocols.paxosNode({ timeout: 9, rounds: 1 }),
      }),
    votes: () => protocols.paxosNode({ timeout: 9 }),
    decides: 'tea',
  },
  replicatedLog: {
    counts: () =>
      together({
        wish: sendToSelf(protocols.Append('tea')),
        log: protocols.replicatedLog({ timeout: 9, rounds: 1 }),
        reads: role<object, protocols.LogMessage>({
          start: () => ({}),
          on: { Entry: (me, { command }) => [me, decide(command)] },
        }),
      }),
    votes: () => protocols.replicatedLog({ timeout: 9 }),
    decides: 'tea',
  },
  raft: {
    counts: () => protocols.raftNode({ election: constant(0.5), terms: 1 }),
    votes: () => sendToCounter(twice, { type: 'Vote', term: 1, voteGranted: true } as Message),
    is: ({ role }: protocols.RaftNode) => role,
    decides: 'leader',
  },
  learner: {
    counts: () => together({ own: sendToSelf(protocols.Accept(1, 'tea')), learner: protocols.learner }),
    votes: () => sendToCounter(twice, protocols.Accept(1, 'tea')),
    decides: 'tea',
  },
  benOrNode: {
    counts: (nodes) => protocols.benOrNode({ tolerates: Math.ceil(nodes / 2) - 1, rounds: 1 }),
    votes: () =>
      sendToCounter(twice, { ...vote('Report', 1), round: 1 }, { ...vote('Proposal', 1), round: 1 }),
    input: 1,
    decides: 1,
  },
  majorityVoter: {
    counts: () => protocols.majorityVoter(2),
    votes: () => sendToCounter(twice, vote('Vote', 1)),
    input: 1,
    decides: 1,
  },
  majorityByDeadline: {
    counts: () => protocols.majorityByDeadline(2),
    votes: () => sendToCounter(1, vote('Vote', 1)),
    others: sendToCounter(1, vote('Vote', 0)),
    input: 1,
    decides: 1,
  },
  phaseKingNode: {
    counts: () => protocols.phaseKingNode(0, 2),
    votes: () => sendToCounter(twice, vote('Prefer', 1)),
    input: 1,
    decides: 1,
  },
  brachaNode: {
    counts: (nodes) =>
      together({
        own: sendToSelf(vote('Ready', 1)),
        node: { ...protocols.brachaNode(traitors(nodes)), start: () => listening },
      }),
    votes: () => sendToCounter(twice, vote('Ready', 1)),
    decides: 1,
  },
  // OM(1): the commander and all voting lieutenants send 1, and silence counts as 0.
  oralGeneral: {
    commander: role<object, Message>({ start: () => [{}, send(1, ATTACK)] }),
    counts: () => protocols.oralGeneral(1, 2),
    votes: () =>
      role<object, Message>({
        start: () => [{}, setTimer('second round', 2.5)],
        timer: { 'second round': (me) => [me, send(1, ATTACK), send(1, ATTACK)] },
      }),
    decides: 1,
  },
  waitForAll: {
    counts: () => protocols.waitForAll,
    votes: () => sendToCounter(1, vote('Vote', 1)),
    input: 1,
    decides: 1,
  },
  coordinator: {
    counts: () => protocols.coordinator(),
    votes: () => sendToCounter(twice, { type: 'Yes' }),
    decides: 'commit',
  },
  commitByPaxos: {
    counts: () => protocols.commitByPaxos({ timeout: 9, rounds: 1 }),
    votes: () => protocols.commitByPaxos({ timeout: 99 }),
    decides: 'commit',
  },
};

/** Returns the decision of the counting node when `voters` nodes vote. */
function runVote(who: string, nodes: number, voters: number): unknown {
  const {
    counts,
    votes,
    others = protocols.silent,
    input = null,
    apart,
    commander,
    is,
  } = counting[who] as Counting;
  const counter = counts(nodes);
  const voter = votes(nodes);
  const at = commander === undefined ? 0 : 1;
  const last = at + (apart ? voters : voters - 1);
  const one = system({
    nodes,
    role: (id) => (id === at ? counter : id < at ? (commander as AnyRole) : id <= last ? voter : others),
    inputs: Array.from({ length: nodes }, (_, id) => (id === 0 ? input : null)),
  });
  const end = run(one).end.nodes[at];
  return is ? is(end?.state as never) : end?.decided;
}

describe('the number of votes needed', () => {
  test.each(listCells(votesNeeded))('by the role `%s` with %s nodes is exactly %s', (who, nodes, needed) => {
    const { decides } = counting[who] as Counting;
    expect(runVote(who, Number(nodes), Number(needed))).toBe(decides);
    if (Number(needed) > 1) expect(runVote(who, Number(nodes), Number(needed) - 1)).not.toBe(decides);
  });
});

test("the phase king algorithm and Bracha's reliable broadcast decide 1 when all 64 nodes have input 1", () => {
  for (const role of [protocols.phaseKingNode(1, 2), protocols.brachaNode(21)]) {
    const { end } = run(system({ nodes: 64, role, inputs: Array.from({ length: 64 }, () => 1) }));
    expect(new Set(end.nodes.map(({ decided }) => decided))).toEqual(new Set([1]));
  }
});

test.each([
  [5, 1, 4],
  [6, 1, 5],
  [9, 2, 7],
  [10, 2, 8],
])(
  'among %i nodes with k = %i, it takes %i votes, more than n/2 + k, to ignore the king',
  (nodes, k, needed) => {
    // The last node counts, and the voters answer each of its votes with a 1. No king sends a bit, which counts as 0.
    const voter = role<object, Message>({
      start: () => ({}),
      on: { Prefer: (me, _, from) => [me, send(from, vote('Prefer', 1))] },
    });
    const decideWith = (votes: number) => {
      const counter = protocols.phaseKingNode(k, 3);
      const roleOf = (id: number): AnyRole =>
        id === nodes - 1 ? counter : id < votes - 1 ? voter : protocols.silent;
      return run(system({ nodes, role: roleOf, inputs: Array(nodes).fill(1) })).end.nodes.at(-1)?.decided;
    };
    expect(decideWith(needed)).toBe(1);
    expect(decideWith(needed - 1)).toBe(0);
  },
);
