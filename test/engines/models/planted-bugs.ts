/* Every test model, correct and with each of its planted bugs. */
import type { ExploreFaults, Property, System } from 'quorumlab';
import alternatingBit, { BIT_BUGS, properties as bitProperties } from './alternating-bit.ts';
import leases, { LEASE_BUGS, properties as leaseProperties } from './leases.ts';
import paxos, { PAXOS_BUGS, properties as paxosProperties } from './paxos.ts';
import raft, { RAFT_BUGS, properties as raftProperties } from './raft.ts';
import reliableBroadcast, {
  BROADCAST_BUGS,
  properties as broadcastProperties,
  faults,
} from './reliable-broadcast.ts';
import twoPhaseCommit, { COMMIT_BUGS, properties as commitProperties } from './two-phase-commit.ts';

export interface Model {
  readonly name: string;
  readonly system: System;
  readonly options: { readonly properties: readonly Property[]; readonly faults?: ExploreFaults };
}

/** No run is long enough to use it up. */
const UNLIMITED = 1_000_000;

/** The budget with every fault that the roles are written to tolerate. */
export function allowEveryFault({ roles }: System): ExploreFaults {
  const nodes = [...roles.keys()].filter((node) => roles[node]?.recover !== undefined);
  return {
    lose: 'any',
    ...(roles.every(({ needs }) => needs?.noDuplicates === undefined) && { duplicate: UNLIMITED }),
    ...(nodes.length > 0 && { crash: { nodes, atMost: UNLIMITED }, recover: UNLIMITED }),
  };
}

function listVariants<Bug extends string>(
  name: string,
  build: (parameters: { bug: Bug | 'none' }) => System,
  bugs: readonly Bug[],
  options: Model['options'],
): Model[] {
  return (['none', ...bugs] as const).map((bug) => {
    const system = build({ bug });
    return {
      name: bug === 'none' ? name : `${name}: ${bug}`,
      system,
      options: { faults: allowEveryFault(system), ...options },
    };
  });
}

const keys = <Key extends string>(table: Record<Key, string>) => Object.keys(table) as Key[];

const ALL = [
  ...listVariants('Paxos', paxos, keys(PAXOS_BUGS), { properties: paxosProperties }),
  // With three nodes, one acknowledgement is a majority, and a stale one has not been seen to do harm.
  ...listVariants(
    'Raft',
    raft,
    keys(RAFT_BUGS).filter((bug) => bug !== 'stale-ack'),
    { properties: raftProperties },
  ),
  ...listVariants('Raft, 5 nodes', ({ bug }) => raft({ nodes: 5, bug }), ['figure8', 'stale-ack'] as const, {
    properties: raftProperties,
  }),
  ...listVariants('two-phase commit', twoPhaseCommit, keys(COMMIT_BUGS), { properties: commitProperties }),
  ...listVariants('alternating bit', alternatingBit, keys(BIT_BUGS), { properties: bitProperties }),
  ...listVariants('reliable broadcast', reliableBroadcast, keys(BROADCAST_BUGS), {
    properties: broadcastProperties,
    faults,
  }),
  ...listVariants('leases', leases, keys(LEASE_BUGS), { properties: leaseProperties }),
];

export const CORRECT = ALL.filter(({ name }) => !name.includes(':'));
export const BUGGY = ALL.filter(({ name }) => name.includes(':'));
