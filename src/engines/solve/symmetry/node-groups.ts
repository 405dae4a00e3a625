/*
 * The first stage of the symmetry reduction of `solve` (`detect-symmetry.ts`): guesses which nodes are interchangeable,
 * before any message is delivered. `anonymized-states.ts` defines the shapes by which it compares their starts.
 */
import type { System } from '../../../model/system.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import type { Transitions } from '../transitions.js';
import { NO_NODE, type Shapes } from './anonymized-states.js';

/** The groups of nodes that are assumed to be interchangeable. */
export class Groups {
  readonly groups: readonly (readonly number[])[];
  /** The group index of each node, or {@link NO_NODE} if it is in none. */
  readonly of: readonly number[];

  constructor(groups: readonly (readonly number[])[], nodes: number) {
    this.groups = groups;
    // NO_NODE is −1, like a failed search.
    this.of = Array.from({ length: nodes }, (_, node) =>
      groups.findIndex((members) => members.includes(node)),
    );
  }

  /** Returns the members of a node's group, or only the node if it is in none. */
  placesOf(node: number): readonly number[] {
    return this.groups[this.of[node] as number] ?? [node];
  }
}

/**
 * Groups the nodes that have the same role, start step and crash, if the network treats them equally. This is only a
 * guess, which is verified at every step.
 */
export function findCandidateGroups(system: System, steps: Transitions, shapes: Shapes): Groups {
  const { network, faults, nodes } = system;
  const { tables } = steps;
  const none = new Groups([], nodes);
  // Partitions distinguish nodes, and canonical forms do not track the event counts that `afterEvents` needs.
  if (network.partitions.length > 0 || faults.crash.some((crash) => 'afterEvents' in crash)) return none;
  const crashes = new Map(faults.crash.map(({ node, ...crash }) => [node, JSON.stringify(crash)]));
  const byStart = groupBy(system.roles.keys(), (node) => {
    const role = system.roles.indexOf(system.roles[node] as System['roles'][number]);
    const result = steps.resultOf(tables.unstarted(node), tables.event(node, { event: 'start' }));
    const effects = Array.from(
      tables.effects.subarray(tables.effectsFrom[result], tables.effectsFrom[result + 1]),
      (effect) => (effect >= 0 ? shapes.ofEvent(effect) : -1),
    );
    const after = shapes.ofLocal(tables.next[result] as number);
    return `${role} ${node in faults.byzantine} ${after} ${effects.join()} ${crashes.get(node)}`;
  });
  const groups = [...byStart.values()].filter(({ length }) => length > 1);
  return groups.every((members) => hasSymmetricLinks(system, members)) ? new Groups(groups, nodes) : none;
}

/** Whether swapping any two adjacent members preserves the loss rate of every link. */
function hasSymmetricLinks({ network: { loss } }: System, members: readonly number[]): boolean {
  if (typeof loss === 'number') return true;
  return members.slice(1).every((b, i) => {
    const a = members[i] as number;
    const swap = (node: number) => (node === a ? b : node === b ? a : node);
    return loss.every((row, from) =>
      row.every((rate, to) => from === to || rate === loss[swap(from)]?.[swap(to)]),
    );
  });
}
