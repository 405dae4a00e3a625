/* Finds the nodes of a system that take no part in its runs. */

import type { Crash } from '../../model/faults.js';
import { type AnyRole, listEventHandlers } from '../../model/role.js';
import { localStep, UNSTARTED } from '../../model/step/local-step.js';
import { type Stopping, stoppingRoles } from '../../model/stop-after-sends.js';
import type { End, System } from '../../model/system.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';

const isDownAtStart = (crash: Crash): boolean => 'at' in crash && crash.at === 0 && (crash.chance ?? 1) === 1;

export const isDownThroughout = (crash: Crash): boolean =>
  isDownAtStart(crash) && crash.recoverAfter === undefined;

export const delaysStart = (crash: Crash): boolean =>
  isDownAtStart(crash) && crash.recoverAfter !== undefined;

/** Lists the nodes that are neither Byzantine nor down throughout. */
export const listLiveNodes = ({ roles, faults }: System): number[] =>
  [...roles.keys()].filter(
    (id) =>
      !(id in faults.byzantine) &&
      !faults.crash.some((crash) => crash.node === id && isDownThroughout(crash)),
  );

/** Lists the nodes whose role imitates a crash, as `stopping` and `silent` do. Other engines consider them correct. */
export function listStoppingNodes(system: System): number[] {
  const { roles, faults } = system;
  return roles.flatMap((role, id) =>
    !(id in faults.byzantine) &&
    (stoppingRoles.has(role) ||
      (listEventHandlers(role).length === 0 &&
        !roles.some((other, node) => other === role && actsAtStart(system, node)))) &&
    !faults.crash.some(({ node }) => node === id)
      ? id
      : [],
  );
}

const stoppingNodes = markAsCache(new WeakMap<System, readonly number[]>());

/** Marks as crashed the nodes that are `silent`, or that `stopping` has stopped. */
export function markStoppedNodes(system: System, end: End): End {
  if (!stoppingNodes.has(system)) stoppingNodes.set(system, listStoppingNodes(system));
  const stopping = stoppingNodes.get(system) as readonly number[];
  if (stopping.length === 0) return end;
  const hasStopped = (id: number, state: unknown): boolean =>
    stopping.includes(id) &&
    (!stoppingRoles.has(system.roles[id] as AnyRole) || (state as Stopping | null)?.left === 0);
  return {
    nodes: end.nodes.map((node, id) => (hasStopped(id, node.state) ? { ...node, crashed: true } : node)),
  };
}

/** The sender of a broadcast may need no handler but `start`. One that fails does not imitate a crash, and its run reports the error. */
function actsAtStart(system: System, node: number): boolean {
  try {
    const { after, effects } = runMuted(() => localStep(system, node, UNSTARTED, { event: 'start' }));
    return effects.length > 0 || after.decisions.length > 0;
  } catch (error) {
    if (error instanceof ProtocolError) return true;
    throw error;
  }
}
