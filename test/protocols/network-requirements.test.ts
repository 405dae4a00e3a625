// @module-tag long
import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { always, decisionsIn, sometimes } from '../../src/engines/properties/properties.js';
import { sample } from '../../src/engines/simulate/sample.js';
import type { ExploreFaults } from '../../src/engines/state-space/fault-rules.js';
import { together } from '../../src/model/compose-roles.js';
import type { Crash } from '../../src/model/faults.js';
import { type NetworkOptions, uniform } from '../../src/model/network.js';
import type { AnyRole } from '../../src/model/role.js';
import { type End, type System, system } from '../../src/model/system.js';
import * as protocols from '../../src/protocols/index.js';
import { listCells, parseTable } from './parse-table.js';

/*
 * How each agreement protocol behaves under each network fault. A cell is "holds", "disagrees" (as synchronous
 * protocols do under message loss), or the reason why the system is rejected. A new protocol needs a row here or in
 * `others`.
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

/** The remaining exports, and why they have no row above. */
const others = `
| names                                                                   | why                                              |
| Accept, Append, Ask, Begin, Collect, Last, Marker, Propose, ProposeFirst | messages                                         |
| backoffs, exchanges, mutants, raftMutants, snapshotMutants, topologyShapes | names                                            |
| bullyMessages, fenced, majority, ordersSent, ringElectionMessages, startOfRound | formulas                                         |
| channelsOf, distancesFrom, isStronglyConnected, randomTopology, topology | who has a channel to whom                        |
| signingWith, votingWith                                                 | signatures                                       |
| list, lock, register                                                    | objects on a single machine                      |
| alwaysZero, majorityByDeadline, ownBit                                  | candidates for consensus that give up what counts |
| acknowledgingGeneral, general, resendingGeneral                         | two generals, who cannot be sure of each other   |
| bank, diners, gossipNode, mutualExclusionNode, randomBank, tokenRing, workQueue  | computations: nothing is to be agreed on         |
| mutantSnapshotting, snapshotting                                        | look at a computation                            |
| heartbeatSender, failureDetectorNode                                    | say who is up, and may be wrong                  |
| asking, localCopies, lockUser, oneServer, store                         | one node decides for all, or each for itself     |
| anything, lying, silent                                                 | traitors                                         |
| paxosLedBy, raftDeciding                                                | paxosNode and raft, asked for one value          |
| timedLeader                                                             | leader, with a clock that starts its rounds      |
| proposing, writing                                                      | ask paxosNode and replicatedLog for something    |
| promising                                                               | look as if they worked                           |
`;

interface Setup {
  readonly nodes: number;
  readonly role: AnyRole | ((id: number) => AnyRole);
  readonly inputs?: readonly unknown[];
  /** The values that the nodes must agree on. Defaults to their decisions. */
  readonly results?: (end: End) => readonly unknown[];
  /**
   * Explore exhaustively instead of sampling, for small protocols that do not depend on timing. Dead messages are
   * dropped only if there are many, because finding them takes longer than most of these searches.
   */
  readonly small?: true | 'without what is dead';
}

const proposer = protocols.proposing();
const leading = together({ leader: protocols.leader(1, 0), acceptor: protocols.acceptor });
const telling = protocols.acceptorTelling([4]);
const learning = together({ learner: protocols.learner, acceptor: telling });
const members = { user: protocols.asking([0, 1, 2].map((node) => ({ node, at: 0, operation: node }))) };
const bit = (nodes: number) => Array.from({ length: nodes }, (_, id) => id % 2);
const leaders = ({ nodes }: End) =>
  nodes.flatMap(({ state, crashed }) =>
    crashed ? [] : ((state as { leader: number | null } | null)?.leader ?? []),
  );

/** Returns the entries at the first position where the logs differ. */
const firstDifference = (logs: readonly (readonly unknown[])[]): readonly unknown[] => {
  const places = [0, 1, 2].map((place) => [...new Set(logs.flatMap((log) => log[place] ?? []))]);
  return places.find(({ length }) => length > 1) ?? places[0] ?? [];
};

/** Protocols with timeouts assume message delays of at most 1 ms. */
const setups: { readonly [protocol: string]: Setup } = {
  'acceptor, leader': {
    nodes: 3,
    inputs: ['tea', null, null],
    small: true,
    role: (id) => (id === 0 ? leading : protocols.acceptor),
  },
  'referenceAcceptor, referenceLeader': {
    nodes: 4,
    small: true,
    role: (id) => (id < 2 ? protocols.referenceLeader(2) : protocols.referenceAcceptor()),
  },
  paxosNode: {
    nodes: 3,
    inputs: ['tea', 'coffee', null],
    small: true,
    role: together({ wish: proposer, paxos: protocols.paxosNode({ timeout: 6, rounds: 1 }) }),
  },
  // Two leaders and three acceptors, the last of which is also a learner.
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
    nodes: 3,
    inputs: ['tea', 'coffee', 'milk'],
    small: true,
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
    nodes: 3,
    small: true,
    role: (id) => (id === 0 ? protocols.coordinator({ timeout: 1 }) : protocols.participant({ timeout: 1 })),
  },
  benOrNode: {
    nodes: 3,
    inputs: [0, 1, 1],
    small: 'without what is dead',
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

describe('under a network or node fault, each protocol keeps agreement, loses it, or is rejected with a reason:', () => {
  test.each(listCells(claims))(
    'the protocol "%s" with the fault "%s" has the result "%s"',
    (protocol, column, cell) => {
      const { results = decisionsIn, small, ...parts } = setups[protocol] as Setup;
      const { network, faults } = networks[column] as (typeof networks)[string];
      const createSystem = (more: NetworkOptions, crash: readonly Crash[] = []): System =>
        system({ ...parts, network: more, faults: { crash } });
      if (cell !== 'holds' && cell !== 'disagrees') {
        expect(() => createSystem(network)).toThrow(cell);
        return;
      }
      const agree = (end: End) => new Set(results(end)).size < 2;
      const some = (end: End) => results(end).length > 0;
      if (small) {
        const properties = [always('they agree', agree), sometimes('on something', some)];
        const found = explore(createSystem({}), { faults, properties, reduce: { dropDead: small !== true } });
        expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found']);
        return;
      }
      // The first nodes are the leaders. Crash each of them at several points.
      const crashes: (readonly Crash[])[] =
        column === 'a node crashes'
          ? [0, 1].flatMap((node) => [0, 1, 2, 3, 5, 8, 12].map((afterEvents) => [{ node, afterEvents }]))
          : [[]];
      for (const crash of crashes) {
        const outcomes = { agree, some };
        const trials = Math.ceil(150 / crashes.length);
        const counted = sample(
          { ...createSystem({ ...network, delay: uniform(0, 1) }, crash), outcomes },
          { trials },
        );
        if (cell === 'holds') expect(counted.agree?.count).toBe(trials);
        else expect(counted.agree?.count).toBeLessThan(trials);
        if (crash.length === 0) expect(counted.some?.count).toBeGreaterThan(0);
      }
    },
  );
});

test('every export of the protocols module is either in the fault table or listed as exempt', () => {
  const named = [claims, others].flatMap((table) =>
    parseTable(table).rows.flatMap(({ name }) => name.split(', ')),
  );
  expect(named.sort()).toEqual(Object.keys(protocols).sort());
});
