import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { sample } from '../../src/engines/simulate/sample.js';
import type { ExploreFaults } from '../../src/engines/state-space/fault-rules.js';
import { always, decisionsIn, sometimes } from '../../src/engines/state-space/properties.js';
import { together } from '../../src/model/compose-roles.js';
import type { Crash } from '../../src/model/faults.js';
import { type NetworkOptions, uniform } from '../../src/model/network.js';
import type { AnyRole } from '../../src/model/role.js';
import { type End, type System, system } from '../../src/model/system.js';
import * as protocols from '../../src/protocols/index.js';
import { cellsOf, tableOf } from './parse-table.js';

/*
 * Whoever claims that its nodes agree does so on every network, but for what its paper takes for granted. A cell says that it
 * holds; or that they disagree there, as synchronous protocols do where a message is lost; or why that network is refused, since
 * what is counted there would be wrong. A protocol that is new needs a row here, or a place among those that claim nothing.
 */
const claims = `
| protocol                                      | duplicates        | reorders | loses                    | a node crashes |
| acceptor, leader                              | it counts replies | holds    | holds                    | holds          |
| referenceAcceptor, referenceLeader            | holds             | holds    | holds                    | holds          |
| paxosNode                                     | holds             | holds    | holds                    | holds          |
| acceptorTelling, learner                      | holds             | holds    | holds                    | holds          |
| replicatedLog, replicated                     | holds             | holds    | holds                    | holds          |
| raftNode                                      | holds             | holds    | holds                    | holds          |
| commitByPaxos                                 | holds             | holds    | holds                    | holds          |
| coordinator, participant                      | holds             | holds    | holds                    | holds          |
| benOrNode                                     | holds             | holds    | holds                    | holds          |
| waitForAll                                    | it counts votes   | holds    | holds                    | holds          |
| leaderDecides                                 | holds             | holds    | holds                    | holds          |
| ringElection                                  | holds             | holds    | holds                    | holds          |
| bully                                         | holds             | holds    | disagrees                | holds          |
| floodSetNode                                  | holds             | holds    | disagrees                | holds          |
| majorityVoter                                 | holds             | holds    | disagrees                | holds          |
| phaseKingNode                                 | holds             | holds    | disagrees                | holds          |
| oralGeneral                                   | holds             | holds    | disagrees                | holds          |
| signedGeneral                                 | holds             | holds    | disagrees                | holds          |
| brachaNode                                    | holds             | holds    | holds                    | holds          |
`;

/** What is exported besides, and why it has no row. */
const others = `
| names                                                                   | why                                              |
| Accept, Append, Ask, Begin, Collect, Last, Marker, Propose, ProposeFirst | messages                                         |
| backoffs, exchanges, mutants, raftMutants, snapshotMutants, topologyShapes | names                                            |
| bullyMessages, fenced, majority, ordersSent, ringElectionMessages, startOfRound | formulas                                         |
| channelsOf, distancesFrom, isStronglyConnected, randomTopology, topology | who has a channel to whom                        |
| signingWith                                                             | signatures                                       |
| list, lock, register                                                    | objects on a single machine                      |
| alwaysZero, majorityByDeadline, ownBit                                  | candidates for consensus that give up what counts |
| acknowledgingGeneral, general, resendingGeneral                         | two generals, who cannot be sure of each other   |
| bank, diners, gossipNode, mutualExclusionNode, randomBank, tokenRing, workQueue  | computations: nothing is to be agreed on         |
| mutantSnapshotting, snapshotting                                        | look at a computation                            |
| heartbeatSender, failureDetectorNode, heart, watcher                    | say who is up, and may be wrong                  |
| asking, localCopies, lockUser, oneServer, store                         | one node decides for all, or each for itself     |
| anything, lying, silent                                                 | traitors                                         |
| paxosLedBy, raftDeciding                                                | paxosNode and raft, asked for one value          |
| timedLeader                                                             | leader, with a clock that starts its rounds      |
| proposing, writing                                                      | ask paxosNode and replicatedLog for something    |
| promising                                                               | look as if they worked                           |
| gossip, mutualExclusion, raft                                           | deprecated aliases                               |
`;

interface Played {
  readonly nodes: number;
  readonly role: AnyRole | ((id: number) => AnyRole);
  readonly inputs?: readonly unknown[];
  /** What the nodes have come to: at most one thing, if they agree. Default: what they have decided. */
  readonly results?: (end: End) => readonly unknown[];
  /**
   * Small enough to look at all that can happen, and no clock in it; else runs are sampled. What is dead is left out only where
   * there is much of it: to find it takes longer than most of these searches.
   */
  readonly small?: true | 'without what is dead';
}

const wish = protocols.proposing();
const leading = together({ leader: protocols.leader(1, 0), acceptor: protocols.acceptor });
const telling = protocols.acceptorTelling([4]);
const learning = together({ learner: protocols.learner, acceptor: telling });
const members = { user: protocols.asking([0, 1, 2].map((node) => ({ node, at: 0, operation: node }))) };
const bit = (nodes: number) => Array.from({ length: nodes }, (_, id) => id % 2);
const leaders = ({ nodes }: End) =>
  nodes.flatMap(({ state, crashed }) =>
    crashed ? [] : ((state as { leader: number | null } | null)?.leader ?? []),
  );

/** What stands in the first place where two logs differ. */
const firstDifference = (logs: readonly (readonly unknown[])[]): readonly unknown[] => {
  const places = [0, 1, 2].map((place) => [...new Set(logs.flatMap((log) => log[place] ?? []))]);
  return places.find(({ length }) => length > 1) ?? places[0] ?? [];
};

/** Messages take up to 1 ms, where there is a clock. */
const played: { readonly [protocol: string]: Played } = {
  'acceptor, leader': {
    ...{ nodes: 3, inputs: ['tea', null, null], small: true },
    role: (id) => (id === 0 ? leading : protocols.acceptor),
  },
  'referenceAcceptor, referenceLeader': {
    ...{ nodes: 4, small: true },
    role: (id) => (id < 2 ? protocols.referenceLeader(2) : protocols.referenceAcceptor()),
  },
  paxosNode: {
    ...{ nodes: 3, inputs: ['tea', 'coffee', null], small: true },
    role: together({ wish, paxos: protocols.paxosNode({ timeout: 6, rounds: 1 }) }),
  },
  // Two leaders, three acceptors, and the last of these is a learner, too.
  'acceptorTelling, learner': {
    nodes: 5,
    role: (id) => (id < 2 ? protocols.referenceLeader(2) : id < 4 ? telling : learning),
  },
  'replicatedLog, replicated': {
    nodes: 3,
    role: together({
      ...members,
      service: protocols.replicated(protocols.list),
      log: protocols.replicatedLog({ timeout: 6 }),
    }),
    results: ({ nodes }) =>
      firstDifference(
        nodes.map(
          ({ state }) => (state as { service: protocols.Service<number[]> } | null)?.service.copy ?? [],
        ),
      ),
  },
  raftNode: {
    ...{ nodes: 3, inputs: ['tea', 'coffee', 'milk'], small: true },
    role: protocols.raftNode({ terms: 1 }),
    results: ({ nodes }) =>
      firstDifference(
        nodes.map(({ state }) => {
          const { log = [], commitIndex = 0 } = (state as protocols.RaftNode | null) ?? {};
          return log.slice(0, commitIndex).map(({ command }) => command);
        }),
      ),
  },
  commitByPaxos: { nodes: 3, role: protocols.commitByPaxos({ timeout: 3 }) },
  'coordinator, participant': {
    ...{ nodes: 3, small: true },
    role: (id) => (id === 0 ? protocols.coordinator({ timeout: 1 }) : protocols.participant({ timeout: 1 })),
  },
  benOrNode: {
    ...{ nodes: 3, inputs: [0, 1, 1], small: 'without what is dead' },
    role: protocols.benOrNode({ tolerates: 1, rounds: 1 }),
  },
  waitForAll: { nodes: 3, inputs: bit(3), role: protocols.waitForAll, small: true },
  leaderDecides: { nodes: 3, inputs: bit(3), role: protocols.leaderDecides, small: true },
  ringElection: { nodes: 3, role: protocols.ringElection(), results: leaders, small: true },
  bully: { nodes: 4, role: protocols.bully({ timeout: 2.5 }), results: leaders },
  floodSetNode: { nodes: 4, inputs: bit(4), role: protocols.floodSetNode({ rounds: 2, step: 1.5 }) },
  majorityVoter: { nodes: 3, inputs: [1, 0, 1], role: protocols.majorityVoter(1.5) },
  phaseKingNode: { nodes: 5, inputs: [1, 0, 1, 0, 1], role: protocols.phaseKingNode(1, 1.5) },
  oralGeneral: { nodes: 4, inputs: [1, null, null, null], role: protocols.oralGeneral(1, 1.5) },
  signedGeneral: {
    nodes: 4,
    inputs: [1, null, null, null],
    role: protocols.signedGeneral(1, 1.5, 'symbolic'),
  },
  brachaNode: { nodes: 4, inputs: [1, null, null, null], role: protocols.brachaNode(1) },
};

const networks: {
  readonly [column: string]: { readonly network: NetworkOptions; readonly faults: ExploreFaults };
} = {
  duplicates: { network: { duplication: 0.5 }, faults: { duplicate: 1 } },
  reorders: { network: {}, faults: {} },
  loses: { network: { loss: 0.2 }, faults: { lose: 'any' } },
  'a node crashes': { network: {}, faults: { crash: 1 } },
};

describe('on a network that', () => {
  test.each(cellsOf(claims))('%s: %s: %s', (protocol, column, cell) => {
    const { results = decisionsIn, small, ...parts } = played[protocol] as Played;
    const { network, faults } = networks[column] as (typeof networks)[string];
    const made = (more: NetworkOptions, crash: readonly Crash[] = []): System =>
      system({ ...parts, network: more, faults: { crash } });
    if (cell !== 'holds' && cell !== 'disagrees') {
      expect(() => made(network)).toThrow(cell);
      return;
    }
    const agree = (end: End) => new Set(results(end)).size < 2;
    const some = (end: End) => results(end).length > 0;
    if (small) {
      const properties = [always('they agree', agree), sometimes('on something', some)];
      const found = explore(made({}), { faults, properties, reduce: { dropDead: small !== true } });
      expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found']);
      return;
    }
    // The first nodes are those that lead. A crash comes after each of their events in turn.
    const crashes: (readonly Crash[])[] =
      column === 'a node crashes'
        ? [0, 1].flatMap((node) => [0, 1, 2, 3, 5, 8, 12].map((afterEvents) => [{ node, afterEvents }]))
        : [[]];
    for (const crash of crashes) {
      const outcomes = { agree, some };
      const trials = Math.ceil(150 / crashes.length);
      const counted = sample({ ...made({ ...network, delay: uniform(0, 1) }, crash), outcomes }, { trials });
      if (cell === 'holds') expect(counted.agree?.count).toBe(trials);
      else expect(counted.agree?.count).toBeLessThan(trials);
      if (crash.length === 0) expect(counted.some?.count).toBeGreaterThan(0);
    }
  });
});

test('whatever is exported has a row, or a reason to have none', () => {
  const named = [claims, others].flatMap((table) =>
    tableOf(table).rows.flatMap(({ name }) => name.split(', ')),
  );
  expect(named.sort()).toEqual(Object.keys(protocols).sort());
});
