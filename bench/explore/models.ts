/* Models that use different parts of the search: losses, symmetry, FIFO channels, timers, many local states. */
import { consistency, type ExploreOptions, referencePaxos, type System } from 'quorumlab';
import alternatingBit, { properties as inOrder } from '../../examples/alternating-bit.ts';
import mutualExclusion, { properties as oneAtATime } from '../../examples/mutual-exclusion.ts';
import raft, { properties as oneLeader } from '../../examples/raft.ts';

const paxos = (acceptors: number) => () => referencePaxos({ leaders: 2, acceptors });
const withFifo = (system: System): System => ({ ...system, network: { ...system.network, fifo: true } });
const properties = [consistency];
const faults = { lose: 'any' } as const;

export const MODELS: readonly { name: string; system: () => System; options: ExploreOptions }[] = [
  { name: 'Paxos, 3 acceptors, any message lost', system: paxos(3), options: { properties, faults } },
  { name: 'Paxos, 3 acceptors', system: paxos(3), options: { properties } },
  { name: 'Paxos, 4 acceptors', system: paxos(4), options: { properties } },
  {
    name: 'Paxos, 4 acceptors, any message lost, symmetry',
    system: paxos(4),
    options: { properties, faults, reduce: { symmetry: true } },
  },
  { name: 'Paxos, 4 acceptors, FIFO', system: () => withFifo(paxos(4)()), options: { properties } },
  {
    name: "Lamport's mutual exclusion, 3 nodes, FIFO",
    system: () => mutualExclusion({ nodes: 3 }),
    options: { properties: oneAtATime },
  },
  {
    name: 'alternating bit, 30 items, any message lost, FIFO',
    system: () => alternatingBit({ items: 30, tries: 12 }),
    options: { properties: inOrder, faults },
  },
  {
    name: "Raft's election, 3 nodes, 2 terms, 15 moves deep",
    system: () => raft({ maxTerm: 2, heartbeats: false }),
    options: { properties: oneLeader, limits: { depth: 15 } },
  },
];
